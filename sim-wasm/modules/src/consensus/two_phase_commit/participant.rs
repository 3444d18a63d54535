//! A participant of two-phase commit. After a yes it keeps the account locked until it learns the decision,
//! however long that takes. Its records are `{txn, vote, account, delta}` and `{txn, decision}`.

use super::coordinator_id;
use super::payments::{AccountChange, CommitDecision, Payment, PaymentTable};
use crate::kit::bodies::{field, int, reject_unknown, text_or_null};
use crate::kit::{Fields, Item, Message, NodeContext, Picture, Save, Tone};
use settings::Settings;
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

const INITIAL_BALANCE: i64 = 100;

#[derive(Debug, Clone, Default)]
struct ParticipantState {
    vote: Option<&'static str>,
    /// The change that the node voted on. Only the picture reads this.
    delta: Option<i64>,
    /// The locked account and its change, between a yes and the decision.
    prepared: Option<AccountChange>,
}

#[derive(Debug, Clone, Default)]
pub struct CommitParticipant {
    retry_ms: u64,
    doubt_ms: u64,
    balances: BTreeMap<String, i64>,
    locked: BTreeSet<String>,
    in_doubt: BTreeSet<u64>,
    payments: PaymentTable<ParticipantState>,
}

fn read_change(body: &Value) -> Option<AccountChange> {
    Some(AccountChange {
        account: body.get("account")?.as_text()?.to_owned(),
        delta: body.get("delta")?.as_int()?,
    })
}

impl CommitParticipant {
    pub fn new(settings: &Settings) -> Self {
        Self {
            retry_ms: settings.count("retry_ms"),
            doubt_ms: settings.count("doubt_ms"),
            balances: (0..settings.count("accounts"))
                .map(|number| (format!("a{number}"), INITIAL_BALANCE))
                .collect(),
            ..Self::default()
        }
    }

    pub fn apply(&mut self, record: &Value) {
        let payment = self.payments.change(record);
        payment.decision = CommitDecision::read(record);
        if payment.decision.is_none() {
            let prepared = read_change(record).filter(|_| field(record, "vote").as_text() == Some("yes"));
            self.locked.extend(prepared.iter().map(|change| change.account.clone()));
            let vote = Some(if prepared.is_some() { "yes" } else { "no" });
            payment.state = ParticipantState { vote, delta: field(record, "delta").as_int(), prepared };
        } else if let Some(AccountChange { account, delta }) = payment.state.prepared.take() {
            self.locked.remove(&account);
            self.in_doubt.remove(&payment.number);
            if payment.decision == Some(CommitDecision::Commit) {
                *self.balances.entry(account).or_default() += delta;
            }
        }
    }

    pub fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.payments.numbers().for_each(|number| self.inquire(number, context));
    }

    pub fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match message.kind {
            "prepare" => return self.on_prepare(message, context),
            "decide" | "inquire_ok" => return self.on_decision(message, context),
            "inquire" => self.payments.respond_to_inquiry(message, context),
            "balances" => {
                let balances = self.balances.iter().map(|(account, balance)| (account, Value::Int(*balance)));
                context.reply(message, "balances_ok", [("balances", Value::map(balances))]);
            }
            _ => reject_unknown(message, "balances and inquire; send payments to the first node", context),
        }
        None
    }

    fn can_change(&self, account: &str, delta: i64) -> bool {
        let new_balance = self.balances.get(account).and_then(|balance| balance.checked_add(delta));
        !self.locked.contains(account) && new_balance.is_some_and(|balance| balance >= 0)
    }

    fn on_prepare(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let Some(payment) = self.payments.find(message.body) else {
            let is_yes = read_change(message.body)
                .is_some_and(|change| self.can_change(&change.account, change.delta));
            let change = ["txn", "account", "delta"].map(|name| (name, field(message.body, name)));
            let vote = ("vote", Value::text(if is_yes { "yes" } else { "no" }));
            return Some(Save::ThenRepeat(Value::map(change.into_iter().chain([vote]))));
        };
        if payment.state.prepared.is_some() {
            context.set_timer(payment.number, self.doubt_ms);
        }
        // There is no vote if the abort has overtaken this request.
        let vote = Value::text(payment.state.vote.unwrap_or("no"));
        context.reply(message, "vote", [("txn", payment.txn.clone()), ("vote", vote)]);
        None
    }

    fn on_decision(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let decision = CommitDecision::read(message.body)?;
        let txn = message.get("txn")?;
        let Some(payment) = self.payments.find(message.body).filter(|payment| payment.decision.is_some())
        else {
            return Some(Save::ThenRepeat(Value::map(decision.fields(txn))));
        };
        context.cancel_timer(payment.number);
        context.reply(message, "ack", payment.decision?.fields(txn));
        None
    }

    /// Asks the coordinator for the decision, if this payment holds a lock.
    pub fn inquire(&mut self, number: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(payment) =
            self.payments.numbered(number).filter(|payment| payment.state.prepared.is_some())
            && let Some(coordinator) = coordinator_id(context)
        {
            self.in_doubt.insert(number);
            context.send(coordinator, "inquire", [("txn", payment.txn.clone())]);
            context.set_timer(number, self.retry_ms);
        }
    }

    fn total_balance(&self) -> i64 {
        self.balances.values().copied().fold(0, i64::saturating_add)
    }

    pub fn view(&self) -> Fields {
        let payment = self.payments.last_changed();
        vec![
            ("role", Value::text("participant")),
            ("balance", Value::Int(self.total_balance())),
            ("vote", text_or_null(payment.and_then(|payment| payment.state.vote))),
            (
                "decision",
                text_or_null(payment.and_then(|payment| payment.decision).map(CommitDecision::word)),
            ),
            ("transaction", payment.map_or(Value::Null, |payment| payment.txn.clone())),
            ("locks", int(self.locked.len())),
            ("in_doubt", int(self.in_doubt.len())),
            ("highlight", text_or_null(self.locked.first().map(|_| "holds a lock"))),
        ]
    }

    pub fn draw(&self, table: Picture, me: &str) -> Picture {
        let is_locked = !self.locked.is_empty();
        let balance = Item::new(self.total_balance());
        let balance = if is_locked { balance.with("note", "locked").tone(Tone::Marked) } else { balance };
        let mut cells = vec![("balance", Some(balance))];
        let mut note = None;
        if let Some(Payment { number, decision, state, .. }) = self.payments.last_changed() {
            let is_blocked = self.in_doubt.contains(number);
            let (label, tone) = if is_blocked { ("blocked", Tone::Bad) } else { ("waiting", Tone::Dashed) };
            let vote = |vote| Item::new(vote).tone(if vote == "no" { Tone::Bad } else { Tone::Plain });
            let change = |delta: i64| {
                let item = Item::new(format!("{delta:+}"));
                match decision {
                    Some(CommitDecision::Commit) => item.with("note", "applied"),
                    Some(CommitDecision::Abort) => item.with("note", "dropped").tone(Tone::Faded),
                    None => item.with("note", "planned").tone(Tone::Dashed),
                }
            };
            let decision = decision.map_or_else(|| Item::new(label).tone(tone), CommitDecision::item);
            cells.extend([
                ("change", state.delta.map(change)),
                ("vote", state.vote.map(vote)),
                ("decision", Some(decision)),
            ]);
            note = state.prepared.as_ref().map(|_| match is_blocked {
                true => "No decision arrives, and a bank that voted yes can't decide alone.",
                false => "A bank that votes yes locks its account until the decision.",
            });
        }
        table.table_row(me, cells).entry("notes", me, "bank").with("note", note)
    }
}
