//! The coordinator of two-phase commit. It saves nothing before its decision, and presumes that a payment without
//! a record has aborted. It does save each abort before it tells anybody. Otherwise a client could repeat the
//! payment after a crash and have it committed, while the abort is still on its way to a participant.
//!
//! Its records are `{txn, decision, unacked}`. Once all participants have the decision, `unacked` is empty.

use super::payments::{AccountChange, CommitDecision, Payment, PaymentTable};
use crate::kit::bodies::{field, names, reject_unknown, text_or_null};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{Fields, Item, Message, NodeContext, Picture, ReplyTo, Save, Tone};
use settings::Settings;
use std::collections::{BTreeMap, BTreeSet};
use trace::{ProcessId, Value};

/// The change for each participant.
type AccountChanges = BTreeMap<ProcessId, AccountChange>;

#[derive(Debug, Clone, Default)]
struct CoordinatorState {
    /// The changes that haven't got a yes yet.
    unprepared: AccountChanges,
    unacked: BTreeSet<ProcessId>,
    deadline_ms: u64,
    clients: Vec<ReplyTo>,
    /// Whether the payment aborted because an inquiry found no record of it.
    is_presumed: bool,
}

impl Payment<CoordinatorState> {
    fn save(&self, decision: CommitDecision, context: &NodeContext<'_, '_>) -> Save {
        let unacked = ("unacked", names(&self.state.unacked, context));
        Save::ThenContinue(Value::map(decision.fields(&self.txn).into_iter().chain([unacked])))
    }
}

#[derive(Debug, Clone)]
pub struct CommitCoordinator {
    retry_ms: u64,
    vote_timeout_ms: u64,
    payments: PaymentTable<CoordinatorState>,
}

fn read_changes(request: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<AccountChanges> {
    let Value::Map(changes) = request.get("changes")? else { return None };
    let read = |(name, change): &(String, Value)| {
        let participant = context.lookup(name).filter(|node| context.peers().contains(node))?;
        let Value::List(parts) = change else { return None };
        let [Value::Text(account), Value::Int(delta)] = parts.as_slice() else { return None };
        Some((participant, AccountChange { account: account.clone(), delta: *delta }))
    };
    changes.iter().map(read).collect()
}

impl CommitCoordinator {
    pub fn new(settings: &Settings) -> Self {
        let retry_ms = settings.count("retry_ms");
        let vote_timeout_ms = settings.count("vote_timeout_ms");
        Self { retry_ms, vote_timeout_ms, payments: PaymentTable::default() }
    }

    pub fn apply(&mut self, record: &Value, context: &NodeContext<'_, '_>) {
        let payment = self.payments.change(record);
        payment.decision = CommitDecision::read(record);
        payment.state.is_presumed = record.get("unacked").is_none();
        if let Some(Value::List(names)) = record.get("unacked") {
            payment.state.unacked = names.iter().filter_map(|name| context.lookup(name.as_text()?)).collect();
        }
    }

    pub fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        // All recovered payments are decided, so there is nothing to save.
        for number in self.payments.numbers() {
            self.advance(number, context);
        }
    }

    pub fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match message.kind {
            "pay" => return self.on_pay(message, context),
            "vote" => return self.on_vote(message, context),
            "ack" => return self.on_ack(message, context),
            "inquire" if self.payments.find(message.body).is_none() => {
                let record = CommitDecision::Abort.fields(&field(message.body, "txn"));
                return Some(Save::ThenRepeat(Value::map(record)));
            }
            "inquire" => self.payments.respond_to_inquiry(message, context),
            _ => reject_unknown(message, "pay and inquire", context),
        }
        None
    }

    fn on_pay(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let is_complete = |changes: &AccountChanges| !changes.is_empty() && request.get("txn").is_some();
        let Some(changes) = read_changes(request, context).filter(is_complete) else {
            let text =
                r#"a payment needs a `txn`, and `changes` for participants, such as {"n2": ["a0", -30]}"#;
            context.reply_error(request, MALFORMED, text);
            return None;
        };
        let is_new = self.payments.find(request.body).is_none();
        let payment = self.payments.change(request.body);
        if is_new {
            payment.state.unacked = changes.keys().copied().collect();
            payment.state.unprepared = changes;
            payment.state.deadline_ms = context.now_ms() + self.vote_timeout_ms;
        }
        payment.state.clients.push(ReplyTo::new(request));
        let number = payment.number;
        self.advance(number, context)
    }

    fn on_vote(&mut self, message: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Save> {
        let payment = self.payments.find(message.body).filter(|payment| payment.decision.is_none())?;
        payment.state.unprepared.remove(&message.from)?;
        if message.text("vote") != Some("yes") {
            return Some(payment.save(CommitDecision::Abort, context));
        }
        payment.state.unprepared.is_empty().then(|| payment.save(CommitDecision::Commit, context))
    }

    fn on_ack(&mut self, message: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Save> {
        let payment = self.payments.find(message.body)?;
        let decision = payment.decision?;
        let was_last = payment.state.unacked.remove(&message.from) && payment.state.unacked.is_empty();
        was_last.then(|| payment.save(decision, context))
    }

    pub fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let number = self.payments.find(record)?.number;
        self.advance(number, context)
    }

    /// Sends the messages that a payment needs now, and sets a timer to repeat them.
    pub fn advance(&mut self, number: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let payment = self.payments.numbered(number)?;
        let txn = ("txn", payment.txn.clone());
        if let Some(decision) = payment.decision {
            let outcome = if decision == CommitDecision::Commit { "committed" } else { "aborted" };
            for client in payment.state.clients.drain(..) {
                client.reply("pay_ok", [txn.clone(), ("outcome", Value::text(outcome))], context);
            }
            for participant in &payment.state.unacked {
                context.send(*participant, "decide", decision.fields(&payment.txn));
            }
            if !payment.state.unacked.is_empty() {
                context.set_timer(number, self.retry_ms);
            }
        } else if context.now_ms() < payment.state.deadline_ms {
            for (participant, AccountChange { account, delta }) in &payment.state.unprepared {
                let fields = [txn.clone(), ("account", Value::text(account)), ("delta", Value::Int(*delta))];
                context.send(*participant, "prepare", fields);
            }
            context.set_timer(number, self.retry_ms.min(payment.state.deadline_ms - context.now_ms()));
        } else {
            return Some(payment.save(CommitDecision::Abort, context));
        }
        None
    }

    pub fn view(&self) -> Fields {
        let payment = self.payments.last_changed();
        vec![
            ("role", Value::text("coordinator")),
            (
                "decision",
                text_or_null(payment.and_then(|payment| payment.decision).map(CommitDecision::word)),
            ),
            ("transaction", payment.map_or(Value::Null, |payment| payment.txn.clone())),
        ]
    }

    pub fn draw(&self, table: Picture, me: &str) -> Picture {
        let payment = self.payments.last_changed();
        let note = payment.and_then(|payment| {
            Some(match payment.decision? {
                CommitDecision::Commit => format!("All banks voted yes, so {me} commits."),
                _ if payment.state.is_presumed => {
                    format!("{me} finds no decision on its disk, so it aborts.")
                }
                CommitDecision::Abort => format!("Not all banks voted yes, so {me} aborts."),
            })
        });
        let undecided = || Item::new("undecided").tone(Tone::Dashed);
        let decision = payment.map(|payment| payment.decision.map_or_else(undecided, CommitDecision::item));
        table.table_row(me, [("decision", decision)]).entry("notes", me, "coordinator").with("note", note)
    }
}
