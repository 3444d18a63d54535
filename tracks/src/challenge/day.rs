//! The day of a challenge: its load, and what goes wrong.

use serde::{Deserialize, Serialize};

/// Two thirds of the reads ask for this key, and it is the one whose price changes.
/// Of two, four or eight shards, the first one owns it, so that a fault of `database1` has an effect.
pub(super) const CHANGING_KEY: &str = "boot";
pub(super) const STEADY_KEY: &str = "hat";
pub(super) const FIRST_PRICE: u32 = 50;
/// The first key is the hot one.
pub(super) const ORDER_KEYS: [&str; 9] =
    ["post0", "post1", "post2", "post3", "post4", "post5", "post6", "post7", "post8"];

/// Multiples of these fractions of 100,000 spread evenly, and fall into step with no rotation of a router.
const ORDER_STRIDE: usize = 61_803;
const KEY_STRIDE: usize = 41_421;
const CITY_STRIDE: usize = 73_205;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChallengeDay {
    pub load: Vec<DayPhase>,
    /// A user gives up after this time.
    pub patience_ms: u32,
    /// The other requests read a price.
    #[serde(default)]
    pub orders_percent: u8,
    /// This share of the orders has the same key. Without it, all have.
    #[serde(default)]
    pub hot_percent: Option<u8>,
    /// This share of the requests comes from the second group of users.
    #[serde(default)]
    pub far_percent: u8,
    #[serde(default)]
    pub events: Vec<DayEvent>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DayPhase {
    pub until: u32,
    pub per_second: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DayEvent {
    pub at: u32,
    /// The fault ends here, or else with the day.
    #[serde(default)]
    pub until: Option<u32>,
    /// The strip of the day has this text, or `short` if there is little room.
    pub text: String,
    pub short: String,
    /// The next request sets this price.
    #[serde(default)]
    pub price: Option<u32>,
    #[serde(default)]
    pub fault: Option<DayFault>,
}

/// A fault of a process that the design lacks doesn't happen.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase", deny_unknown_fields)]
pub enum DayFault {
    Crash(String),
    Stall(String),
    Slow {
        process: String,
        percent: u32,
    },
    /// No message arrives in this direction.
    Cut {
        from: String,
        to: String,
    },
    /// The processes that stand far away can't reach the others.
    Partition,
}

impl DayFault {
    pub(super) fn processes(&self) -> Vec<&String> {
        match self {
            Self::Crash(process) | Self::Stall(process) | Self::Slow { process, .. } => vec![process],
            Self::Cut { from, to } => vec![from, to],
            Self::Partition => Vec::new(),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestKind {
    Read { key: &'static str },
    PriceChange { price: u32 },
    Order { key: &'static str },
}

/// The request is sent at a random moment of its gap. Times are ms of the day.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ScheduledRequest {
    /// The numbers begin with 1.
    pub number: usize,
    pub at: f64,
    pub gap: f64,
    pub is_far: bool,
    pub kind: RequestKind,
}

fn is_in_share(number: usize, stride: usize, percent: u8) -> bool {
    number * stride % 100_000 < usize::from(percent) * 1_000
}

impl ChallengeDay {
    #[must_use]
    pub fn length_ms(&self) -> u32 {
        self.load.last().map_or(0, |phase| phase.until)
    }

    #[must_use]
    pub fn requests(&self) -> Vec<ScheduledRequest> {
        let mut requests = Vec::new();
        let mut changes = self.events.iter().filter(|event| event.price.is_some()).peekable();
        let mut begin = 0;
        for phase in &self.load {
            let gap = 1_000.0 / f64::from(phase.per_second);
            for position in 0..(phase.until - begin) * phase.per_second / 1_000 {
                let number = requests.len() + 1;
                let at = f64::from(begin) + f64::from(position) * gap;
                let price = changes.next_if(|event| f64::from(event.at) <= at).and_then(|event| event.price);
                let kind =
                    price.map_or_else(|| self.usual_kind(number), |price| RequestKind::PriceChange { price });
                let is_far = is_in_share(number, CITY_STRIDE, self.far_percent);
                requests.push(ScheduledRequest { number, at, gap, is_far, kind });
            }
            begin = phase.until;
        }
        requests
    }

    fn usual_kind(&self, number: usize) -> RequestKind {
        if !is_in_share(number, ORDER_STRIDE, self.orders_percent) {
            return RequestKind::Read { key: if number % 3 == 1 { STEADY_KEY } else { CHANGING_KEY } };
        }
        let is_hot = is_in_share(number, KEY_STRIDE, self.hot_percent.unwrap_or(100));
        let position = if is_hot { 0 } else { 1 + number % (ORDER_KEYS.len() - 1) };
        RequestKind::Order { key: ORDER_KEYS[position] }
    }

    /// Returns the keys that orders can have.
    pub(super) fn order_keys(&self) -> &'static [&'static str] {
        match (self.orders_percent, self.hot_percent) {
            (0, _) => &[],
            (_, None) => &ORDER_KEYS[..1],
            (_, Some(_)) => &ORDER_KEYS,
        }
    }
}
