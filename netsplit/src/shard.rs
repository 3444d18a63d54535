//! The option `--shard`, which splits the tasks, seeds or hand-ins of a command between machines.

/// One machine's part of the work: every `count`-th job, beginning with the `index`-th.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Shard {
    /// The index starts at 1.
    pub index: usize,
    pub count: usize,
}

impl Default for Shard {
    fn default() -> Self {
        Self { index: 1, count: 1 }
    }
}

impl Shard {
    /// Parses `i/n`, where `i` is between 1 and `n`.
    pub fn parse(text: &str) -> Result<Self, String> {
        let numbers = text.split_once('/').and_then(|(i, n)| Some((i.parse().ok()?, n.parse().ok()?)));
        match numbers {
            Some((index, count)) if (1..=count).contains(&index) => Ok(Self { index, count }),
            _ => Err("write i/n, with i from 1 to n".to_owned()),
        }
    }

    #[must_use]
    pub const fn contains(self, position: usize) -> bool {
        position % self.count == self.index - 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_job_belongs_to_exactly_one_shard() {
        let shards = [1, 2, 3].map(|index| Shard { index, count: 3 });
        for position in 0..10 {
            assert_eq!(shards.iter().filter(|shard| shard.contains(position)).count(), 1);
        }
    }

    #[test]
    fn a_shard_index_must_be_between_one_and_the_count() {
        assert_eq!(Shard::parse("2/3"), Ok(Shard { index: 2, count: 3 }));
        for invalid in ["0/3", "4/3", "1", "a/b", "1/0"] {
            assert!(Shard::parse(invalid).is_err(), "{invalid}");
        }
    }
}
