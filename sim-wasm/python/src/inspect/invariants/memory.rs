//! Counts the memory of a file of invariants apart, so that the nodes have as much with it as without it.

use engine::{StepObserver, World};
use metering::MemoryAccount;
use std::ops::ControlFlow;
use trace::{EventId, HeldInvariants, ProcessId};

pub struct AccountedObserver {
    pub account: MemoryAccount,
    /// This is `None` once it has ended. Its memory must go back to the account, and not to the run.
    pub inner: Option<Box<dyn StepObserver>>,
}

impl StepObserver for AccountedObserver {
    fn observe(&mut self, world: &mut World, node: ProcessId, event: Option<EventId>) -> ControlFlow<()> {
        self.account
            .charge(|| drop(self.inner.take_if(|inner| inner.observe(world, node, event).is_break())));
        if self.inner.is_some() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    }

    fn held(&self) -> HeldInvariants {
        self.inner.as_ref().map(|inner| inner.held()).unwrap_or_default()
    }

    fn fork(&self) -> Option<Box<dyn StepObserver>> {
        let mut account = MemoryAccount::default();
        let inner = account.charge(|| self.inner.as_ref()?.fork())?;
        Some(Box::new(Self { account, inner: Some(inner) }))
    }
}
