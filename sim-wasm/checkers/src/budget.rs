//! Limits the cost of a search. The limit counts steps, so that the verdict is the same on every machine.

use trace::pluralize;

/// The number of steps that a search may still take.
#[derive(Debug, Clone, Copy)]
pub struct Budget {
    remaining: u64,
    limit: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BudgetExhausted {
    pub limit: u64,
}

impl Budget {
    #[must_use]
    pub const fn new(steps: u64) -> Self {
        Self { remaining: steps, limit: steps }
    }

    #[must_use]
    pub const fn remaining(&self) -> u64 {
        self.remaining
    }

    /// Subtracts the steps that a nested search has used from its own budget, `other`.
    pub const fn charge(&mut self, other: Self) {
        self.remaining = self.remaining.saturating_sub(other.limit - other.remaining);
    }

    /// Uses one step, or fails if none remains.
    pub const fn step(&mut self) -> Result<(), BudgetExhausted> {
        match self.remaining.checked_sub(1) {
            Some(remaining) => {
                self.remaining = remaining;
                Ok(())
            }
            None => Err(BudgetExhausted { limit: self.limit }),
        }
    }
}

impl BudgetExhausted {
    /// Explains to the user why the verdict is unknown.
    #[must_use]
    pub fn reason(self) -> String {
        let steps = pluralize(self.limit, "step");
        format!(
            "the search reached its limit of {steps} before it found an answer; a higher `budget` allows more"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::Budget;

    #[test]
    fn a_budget_of_two_allows_two_steps() {
        let mut budget = Budget::new(2);
        assert!(budget.step().is_ok() && budget.step().is_ok());
        assert!(budget.step().unwrap_err().reason().contains("its limit of 2 steps"));
    }

    #[test]
    fn steps_of_a_nested_budget_are_charged_to_the_outer_budget() {
        let mut budget = Budget::new(5);
        let mut nested = Budget::new(3);
        assert!(nested.step().is_ok() && nested.step().is_ok());
        budget.charge(nested);
        assert_eq!(budget.remaining(), 3);
    }
}
