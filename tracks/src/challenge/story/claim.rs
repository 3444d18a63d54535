//! The facts that a story can state. `wording` turns them into sentences, and the tests compare each with the trace.
//!
//! A claim is about the process and the time of its step, and about the story's request, unless it names others.

use trace::{EventId, ProcessId, Time};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StoryClaim {
    // The user's request begins and ends.
    Sends,
    GetsResponse {
        wait: Time,
    },
    GetsError {
        wait: Time,
    },
    GivesUp {
        wait: Time,
    },

    // A message is lost.
    /// The process is down when the message of the event `sent` arrives.
    IsDown {
        sent: EventId,
        from: ProcessId,
        cargo: MessageCargo,
    },
    /// The message of the event `sent` meets a cut link.
    IsCutOff {
        sent: EventId,
        to: ProcessId,
        cargo: MessageCargo,
    },
    /// The other processes of the tier are down too.
    SharesPower,
    /// The sender sends none of the day's requests to the spare.
    IgnoresSpare {
        sender: ProcessId,
        spare: ProcessId,
    },
    CrashesUnanswered,

    // The request waits.
    IsFar {
        sender: ProcessId,
        ms: u32,
    },
    IsStalled,
    IsSlow,
    AnswersPings,
    WaitsForMajority {
        wait: Time,
    },
    WaitsForFarMajority {
        ms: u32,
    },
    HoldsBatch {
        wait: Time,
    },
    /// The process responds or passes the request on after this time.
    Needs {
        wait: Time,
    },
    /// The process does neither before the user's request ends.
    NeverFinishes,
    WaitsBehind {
        others: usize,
    },

    // These describe a queue, as the arena draws it.
    OthersWait {
        others: usize,
    },
    HaveTimedOut(QueueShare),
    WereHedged(QueueShare),
    ShareKey {
        share: QueueShare,
        idle: ProcessId,
    },
    ShortestQueue {
        others: usize,
    },

    // A process turns the request away.
    Refuses,
    DropsExpired,
    IsSoldOut,
    PeerSellsNone {
        peer: ProcessId,
    },
    PeerHasSeats {
        peer: ProcessId,
    },
    KnowsNoLeader,
    RespondsWithError {
        text: String,
    },

    // A process stops waiting, or makes another attempt.
    /// It has sent an attempt this long ago.
    After {
        wait: Time,
    },
    /// It has sent an attempt this long ago, and that has no response.
    AfterSilence {
        wait: Time,
    },
    Retries {
        to: ProcessId,
    },
    Hedges {
        to: ProcessId,
    },
    RestartsAndResends {
        to: ProcessId,
    },
    RetriesOften {
        attempts: usize,
    },
    TimesOut {
        wait: Time,
    },
    StillWaits {
        timeout_ms: u32,
    },
    DoesNotRetry,
    NothingIsLost,
    KeyIsNew {
        receiver: ProcessId,
    },
    HasNoResponse {
        receiver: ProcessId,
    },
    ChecksKeysOnEntry,

    // An order is stored or lost.
    Stores,
    StoresAgain,
    Confirms,
    CrashesBeforeCopy,
    CrashesWithOnlyCopy,
    CrashesAfterConfirming,
    TurnsTo {
        to: ProcessId,
    },
    StopsTrying {
        attempts: usize,
    },
    NeverResends,
    /// With `is_alone`, only this database counts after the day.
    EndsWithoutOrder {
        is_alone: bool,
    },
    EndsWithOrderTwice,

    // A price is old. A replica that has never got a copy has none.
    ConfirmsPrice {
        price: u32,
    },
    RespondsWithPrice {
        price: Option<i64>,
    },
    /// `change` is the number of the request that has changed the price.
    LacksChange {
        change: usize,
        price: Option<i64>,
    },
    FillsCache {
        cache: ProcessId,
        price: Option<i64>,
    },
    RepeatsFill {
        price: Option<i64>,
    },
    IsBypassed {
        change: usize,
        through: ProcessId,
        price: Option<i64>,
    },
    KeepsPrice {
        store: ProcessId,
        price: Option<i64>,
    },

    // A seat is sold twice. A buyer is the number of an order.
    Sells {
        seat: i64,
        buyer: usize,
    },
    SellsAgain {
        seat: i64,
        buyer: usize,
    },
    /// No message about the first buyer has arrived before the order of the second one.
    IsUnaware {
        first_buyer: usize,
        second_buyer: usize,
    },
    CrashesAndForgetsSeats,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MessageCargo {
    Request,
    Response,
    /// A database sends its changes to another one.
    Copy,
}

/// Some of the other requests in a queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QueueShare {
    pub count: usize,
    pub of: usize,
}
