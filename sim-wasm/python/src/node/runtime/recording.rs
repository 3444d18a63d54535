//! Lets the debugger record the lines of a handler.

use super::NodeRuntime;
use engine::Context;
use monty_types::MontyException;

impl NodeRuntime {
    /// Runs a handler, and records it if this is a replay of the debugger that asks for its event.
    pub fn recorded(
        &mut self,
        context: &mut Context<'_>,
        handler: impl FnOnce(&mut Self, &mut Context<'_>) -> Result<(), MontyException>,
    ) -> Result<(), MontyException> {
        let wanted = self.state.recorder.clone().zip(context.event);
        let Some((recorder, event)) = wanted.filter(|(recorder, event)| recorder.wants(*event)) else {
            return handler(self, context);
        };
        // This request makes statements report themselves, and passes on the reports that are still waiting.
        self.inspect("trace", context)?;
        recorder.begin(event);
        let result = handler(self, context).and_then(|()| self.inspect("trace", context));
        let has_failed = !self.state.failures.is_empty() || (result.is_err() && !self.state.has_exited);
        recorder.end(context.effects, has_failed);
        result
    }
}
