//! Presses a demo's buttons and moves its slider with `do`, in the cluster that the steps have left.

use super::Playthrough;
use trace::{EventKind, Payload, ProcessId, ProcessKind, Time, Value};
use tracks::demo::{DemoButton, LiveSlider};

/// The cluster gets this time to react to a button or a value.
const BUTTON_PAUSE: Time = Time::from_ms(500);

impl Playthrough {
    pub(super) async fn press(&mut self, button: &DemoButton) {
        if self.guide.is_enabled(&self.run, self.place, button) {
            self.checked_text(&button.label);
            let pressed = self.guide.press(&mut self.run, self.place, button);
            self.problems.extend(pressed.err().map(|error| error.to_string()));
            self.wait(BUTTON_PAUSE).await;
        }
    }

    pub(super) async fn set_each_value(&mut self, slider: &LiveSlider) {
        for (index, position) in slider.positions.iter().enumerate() {
            let shown = &position.label;
            let first_event = self.place.event_count(&self.run.trace);
            if !self.guide.is_enabled(&self.run, self.place, position) {
                return self
                    .problems
                    .push(format!("the slider does nothing at {shown}, after the last step"));
            }
            let pressed = self.guide.press(&mut self.run, self.place, position);
            self.problems.extend(pressed.err().map(|error| error.to_string()));
            if self.guide.knob(&self.run, self.place, slider) != Some(index) {
                return self.problems.push(format!("the slider's `do` sets no value of its own for {shown}"));
            }
            self.wait(BUTTON_PAUSE).await;
            if let Some(error) = self.error_response(first_event) {
                return self.problems.push(format!("the slider's request for {shown} got {error}"));
            }
            if self.is_original {
                self.lines.push(format!("  The slider has been at {shown} for {BUTTON_PAUSE}:"));
                self.write_views();
            }
        }
    }

    /// Returns the first error that responds to a request of the viewer from this event on.
    fn error_response(&self, first_event: usize) -> Option<&Value> {
        let trace = &self.run.trace;
        let clients = (0..).zip(&trace.processes).filter(|(_, info)| info.kind == ProcessKind::Client);
        let count = self.run.record().start.cluster().map_or(0, |setup| setup.clients.into());
        let viewers = Vec::from_iter(clients.map(|(id, _)| ProcessId(id)).take(count));
        let mut requests = Vec::new();
        for event in &trace.events[first_event..] {
            let EventKind::Send { from, to, payload, .. } = &event.kind else { continue };
            let Payload::Body(body) = &**payload else { continue };
            if viewers.contains(from) {
                requests.extend(body.get("msg_id"));
            }
            let responds = body.get("in_reply_to").is_some_and(|id| requests.contains(&id));
            if responds && viewers.contains(to) && body.get("type") == Some(&Value::text("error")) {
                return Some(body);
            }
        }
        None
    }
}
