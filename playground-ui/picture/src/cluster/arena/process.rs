//! Draws one process: a disc for a node, and a box for a client or a service. Each state has a shape or a word, so none depends
//! on colour.

use super::ArenaPainter;
use super::pen::{ArenaPen, SYMBOL_ROOM, hue_class};
use super::signs::CornerSign;
use super::words::WordPlacer;
use crate::cluster::colors::ProcessFill;
use crate::cluster::layout::{NAMED_RADIUS_MIN, QueueTray};
use crate::cluster::size::WordWeight;
use crate::{Badge, DowntimeReason, DrawnPoint, Hue, ProcessLoad, ProcessPicture, Seat, text_width};
use trace::{EventKind, NodeRank, OpOutcome, ProcessKind, error_codes};

/// A smaller process has no room for a second line.
const VALUE_RADIUS_MIN: f64 = 17.0;
/// A smaller process has a word only for a fault or for a leader.
const WORD_RADIUS_MIN: f64 = 12.0;
/// Around more nodes, their values would be a cloud of words.
const WORDY_NODES_MAX: usize = 8;
const NUMBER_RADIUS_MIN: f64 = 8.0;
/// A longer line of a badge is shortened.
const BADGE_WIDTH_MAX: f64 = 130.0;

/// The texts of a process. Each list has the ways to write one thing, the longest first.
struct ProcessTexts {
    value: Vec<String>,
    word: Vec<String>,
    /// The role that the page has given it. It takes whichever place is free.
    role: Option<String>,
    hue: Option<Hue>,
}

impl ArenaPainter<'_> {
    pub(super) fn body(&self, process: &ProcessPicture) -> ArenaPen {
        let seat = self.layout.seat(process.id);
        let fill = self.colors.fill(process);
        let is_waiting = process.call.is_some_and(|call| call.returned.is_none());
        let look = match (process.status, fill) {
            (Some(DowntimeReason::Paused), _) => "glyph-paused",
            (Some(_), _) => "glyph-down",
            _ if is_waiting => "glyph-waiting",
            _ if process.kind == ProcessKind::Client => "glyph-client",
            (_, ProcessFill::Empty) if self.tint_of(process).is_none() => "glyph-empty",
            (_, ProcessFill::Empty | ProcessFill::Pale(_)) => "glyph-pale",
            (_, ProcessFill::Solid(_)) => "glyph-solid",
        };
        let dim = if self.is_dimmed(process) { "d-dim" } else { "" };
        let timer = if process.look.timer.is_some() { "has-timer" } else { "" };
        let shaped = if process.shape.is_some() { "has-shape" } else { "" };
        let tiered = if self.layout.tier_flow.is_some() { "in-tier" } else { "" };
        let load = if process.status.is_none() { process.load.class() } else { "" };
        let classes = ["glyph", look, hue_class(self.hue_of(process)), dim, timer, shaped, tiered, load];
        let mut pen = ArenaPen::new(process.id.0.to_string(), &classes, seat.centre);
        let own = seat.at(DrawnPoint::default());
        if self.is_steaming(process) {
            let is_above = |tray: &QueueTray| tray.server == process.id && tray.turns == 0.0;
            pen.overload(own, self.layout.trays.iter().any(is_above));
        }
        if let Some(shape) = process.shape {
            pen.shape(shape, own.radius);
        } else {
            // A dimmed body is translucent, and nothing must shine through it.
            pen.outline("d-paper", own);
            pen.outline("glyph-body", own);
        }
        if let Some(sign) = self.sign(process) {
            let Seat { centre, radius, .. } = sign_seat(own);
            pen.draw(sign.class(), |path| path.circle(centre, radius));
            pen.draw("glyph-figure", |path| sign.add_figure(path, centre, radius));
        }
        pen
    }

    pub(super) fn is_steaming(&self, process: &ProcessPicture) -> bool {
        process.load == ProcessLoad::Overloaded && process.status.is_none()
    }

    /// A client has the colour of its request.
    pub(super) fn hue_of(&self, process: &ProcessPicture) -> Option<Hue> {
        match process.call {
            Some(call) => self
                .colors
                .call(self.trace, call)?
                .hue
                .or(self.colors.fill(process).hue())
                .or(self.colors.plain()),
            None => self.colors.fill(process).hue().or_else(|| self.tint_of(process)),
        }
    }

    pub(super) fn sign(&self, process: &ProcessPicture) -> Option<CornerSign> {
        match process.status {
            Some(DowntimeReason::Paused) => Some(CornerSign::Bars),
            Some(_) => Some(CornerSign::Cross),
            None if self.error_of(process).is_some() => Some(CornerSign::Cross),
            // Many stars would be clutter, so there the solid fill has to do.
            None if self.colors.plain().is_some()
                && process.look.own.color.is_empty()
                && self.is_usual_highlight(process) =>
            {
                None
            }
            None => process.look.highlight.as_ref().map(|_| CornerSign::Star),
        }
    }

    fn error_of(&self, client: &ProcessPicture) -> Option<i64> {
        match self.trace.events.get(client.call?.returned?.index())?.kind {
            EventKind::Return {
                outcome: OpOutcome::Refused { code, .. } | OpOutcome::Unknown { code },
                ..
            } => Some(code),
            _ => None,
        }
    }

    fn has_got_response(&self, client: &ProcessPicture) -> bool {
        let cause = client.call.and_then(|call| self.trace.events.get(call.returned?.index())?.cause);
        cause.is_some_and(|cause| matches!(self.trace.events[cause.index()].kind, EventKind::Deliver { .. }))
    }

    fn texts(&self, process: &ProcessPicture) -> ProcessTexts {
        let look = &process.look;
        let call = process.call.and_then(|call| self.colors.call(self.trace, call));
        let badge = look.badges.first().filter(|badge| badge.name != "queue");
        let value = match &call {
            Some(call) => vec![call.label.clone()],
            None if !look.own.label.is_empty() => vec![look.own.label.clone()],
            None if !look.shows_badge => Vec::new(),
            None => badge.map(Badge::texts).unwrap_or_default(),
        };
        let hue = call
            .map_or(self.colors.fill(process).hue(), |call| call.hue)
            .filter(|_| self.colors.palette.needs_shapes());
        let role = process.role.clone().filter(|role| look.role.as_ref() != Some(role));
        let has_value = value.iter().any(|text| !text.is_empty());
        let role = role.or_else(|| {
            (process.kind == ProcessKind::Client
                && !has_value
                && process.shape.is_none()
                && !self.state.merged_clients.contains(&process.id))
            .then(|| "client".to_owned())
        });
        ProcessTexts {
            value: value.into_iter().filter(|text| !text.is_empty()).collect(),
            word: self.word(process),
            role,
            hue,
        }
    }

    fn word(&self, process: &ProcessPicture) -> Vec<String> {
        let look = &process.look;
        let is_in_tier = self.layout.tier_flow.is_some();
        let is_told = !is_in_tier && self.layout.trays.iter().any(|tray| tray.server == process.id);
        let queue = Some(process.queue_length).filter(|length| *length > 0 && !is_told);
        let share = format!("{} of {}", look.votes, self.state.voters());
        match (process.status, self.error_of(process), self.own_word(process)) {
            (Some(reason), ..) => vec![reason.word().to_owned()],
            (_, Some(code), _) => {
                // "No response" would be wrong for a response that says "outcome unknown".
                let is_answered = code == error_codes::OUTCOME_UNKNOWN && self.has_got_response(process);
                let meaning = error_codes::meaning(code)
                    .map(|meaning| if is_answered { meaning.full } else { meaning.short }.to_owned());
                meaning.into_iter().chain([format!("error {code}")]).collect()
            }
            (.., word) if look.votes > 0 => {
                let whole = word.map(|word| format!("{word}: {share}"));
                whole.into_iter().chain([format!("{share} votes"), share]).collect()
            }
            _ if let Some(length) = queue => {
                let texts =
                    [format!("{length} in the queue"), format!("{length} waiting"), length.to_string()];
                if is_in_tier { texts[1..].to_vec() } else { texts[..2].to_vec() }
            }
            (.., role) => {
                let reason = look
                    .highlight
                    .as_deref()
                    .filter(|reason| !reason.is_empty() && !self.is_usual_highlight(process));
                role.into_iter().chain(reason).map(str::to_owned).collect()
            }
        }
    }

    /// The size of a collection says too little, and a client's request is a click away.
    fn has_value_worth_a_word(&self, process: &ProcessPicture) -> bool {
        let look = &process.look;
        let is_size = look.own.label.is_empty() && look.badges.first().is_some_and(Badge::is_collection);
        let is_listed = look.own.label.is_empty() && look.badges.first().is_some_and(|badge| badge.is_listed);
        !is_size && !is_listed && process.call.is_none() && self.state.nodes().count() <= WORDY_NODES_MAX
    }

    /// The same word outside many processes would be clutter.
    fn has_rare_role(&self, process: &ProcessPicture) -> bool {
        process.role.is_some() && self.state.shown().filter(|other| other.role == process.role).count() <= 3
    }

    /// A process without a colour takes a tint while a sentence marks it, as its word does.
    fn tint_of(&self, process: &ProcessPicture) -> Option<Hue> {
        self.colors
            .plain()
            .filter(|_| self.emphasis.is_some_and(|emphasis| emphasis.marks(&process.name, None)))
    }

    fn is_usual_highlight(&self, process: &ProcessPicture) -> bool {
        self.state.nodes().filter(|node| node.look.highlight == process.look.highlight).nth(2).is_some()
    }

    /// Followers are pale, and everybody expects them. A role without a rank that three nodes share says little about each.
    fn own_word<'a>(&self, process: &'a ProcessPicture) -> Option<&'a str> {
        let look = &process.look;
        let is_telling = |role: &&str| match look.rank {
            _ if *role == process.name => false,
            Some(NodeRank::Leader | NodeRank::Coordinator | NodeRank::Candidate) => true,
            Some(NodeRank::Follower) => false,
            Some(NodeRank::Observer) | None => !self.is_usual_role(look.role.as_deref()),
        };
        let word = look.word.as_deref().filter(|word| !word.is_empty());
        if look.word.is_some() { word } else { look.role.as_deref().filter(is_telling) }
    }

    /// A crashed node has no role, but its crash mustn't make that of its peers stand out.
    fn is_usual_role(&self, role: Option<&str>) -> bool {
        let peers = self.state.nodes().filter(|node| node.look.role.as_deref() == role).count();
        let has_crash = self.state.nodes().any(|node| node.status.is_some() && node.look.role.is_none());
        peers > 2 || (peers == 2 && has_crash)
    }

    /// Returns the text inside the process.
    pub(super) fn add_texts(
        &self,
        pen: &mut ArenaPen,
        process: &ProcessPicture,
        placer: &mut WordPlacer,
    ) -> Option<String> {
        let seat = self.layout.seat(process.id);
        let font = self.layout.size.value_font();
        let ProcessTexts { value, mut word, mut role, hue } = self.texts(process);
        let symbol = hue.filter(|_| process.status.is_none());
        if process.shape.is_some() {
            word.extend(role.filter(|_| self.has_rare_role(process) && word.is_empty()));
            word.retain(|word| !self.is_tier_title(process, word));
            self.add_outer_texts(pen, process, [&word, &value], symbol, placer);
            return value.into_iter().next();
        }
        let offset = (seat.radius * 0.33).max(8.0);
        let room = if seat.radius >= VALUE_RADIUS_MIN { seat.width_at(offset + 3.5) - 4.0 } else { 0.0 };
        let width = |text: &str| text_width(text, font.size());
        let mut inner = value.iter().find(|text| width(text) <= room).cloned();
        // A colour stands for a value that doesn't fit.
        let color = &process.look.own.color;
        let is_shown_by_color = !color.is_empty() && value.iter().any(|text| text.contains(color));
        let is_spelled_out = inner.is_none() && !is_shown_by_color && self.has_value_worth_a_word(process);
        if inner.is_none() {
            inner = role.take_if(|role| width(role) <= room && !is_shown_by_color);
        }
        // An author's label matters enough to stand beside a word.
        let is_second_word = is_spelled_out && !word.is_empty() && !process.look.own.label.is_empty();
        let second_word = if is_second_word { value.clone() } else { Vec::new() };
        if word.is_empty() {
            word = if is_spelled_out && !value.is_empty() {
                value
            } else {
                Vec::from_iter(role.filter(|_| self.has_rare_role(process)))
            };
        }
        let has_second_line = inner.is_some() || (symbol.is_some() && seat.radius >= VALUE_RADIUS_MIN);
        add_name(pen, process, seat, if has_second_line { -offset * 0.8 } else { 0.0 }, symbol);
        let middle = DrawnPoint::new(0.0, offset);
        match (&inner, symbol) {
            (Some(text), _) => {
                pen.text(font, middle, text, symbol.filter(|_| width(text) + SYMBOL_ROOM <= room))
            }
            (None, Some(hue)) if has_second_line => {
                pen.draw("d-symbol", |path| hue.add_shape(path, middle, 3.2))
            }
            (None, _) => {}
        }
        self.add_word(pen, process, &word, placer);
        placer.add_word(
            pen,
            self.layout.size.word_font(WordWeight::Plain),
            &second_word,
            self.outer_seat(process),
        );
        inner
    }

    /// Writes the listed badges beside the process, except the one that is `inner`.
    pub(super) fn add_badges(
        &self,
        pen: &mut ArenaPen,
        process: &ProcessPicture,
        inner: Option<&String>,
        placer: &mut WordPlacer,
    ) {
        let font = self.layout.size.word_font(WordWeight::Plain);
        let is_inside = |badge: &Badge| {
            let is_value = process.look.own.label.is_empty() && process.look.badges.first() == Some(badge);
            inner.is_some_and(|text| *text == badge.line() || (is_value && badge.texts().contains(text)))
        };
        let outside = process.look.listed_badges().filter(|badge| !is_inside(badge));
        let lines = Vec::from_iter(outside.map(|badge| font.shorten(&badge.line(), BADGE_WIDTH_MAX)));
        placer.add_lines(pen, font, &lines, self.outer_seat(process));
    }

    fn add_word(
        &self,
        pen: &mut ArenaPen,
        process: &ProcessPicture,
        word: &[String],
        placer: &mut WordPlacer,
    ) {
        let weight = self.word_weight(process);
        if self.layout.seat(process.id).radius >= WORD_RADIUS_MIN || weight != WordWeight::Plain {
            placer.add_word(pen, self.layout.size.word_font(weight), word, self.outer_seat(process));
        }
    }

    pub(super) fn word_weight(&self, process: &ProcessPicture) -> WordWeight {
        match self.sign(process) {
            Some(CornerSign::Cross) => WordWeight::Failure,
            _ if self.is_steaming(process) => WordWeight::Failure,
            _ if process.status.is_some() || process.look.leads() => WordWeight::Strong,
            _ => WordWeight::Plain,
        }
    }

    /// Returns the seat with the room for a timer, whether that runs or not. So a word stays in place when it starts.
    pub(super) fn outer_seat(&self, process: &ProcessPicture) -> Seat {
        self.layout.seat(process.id).grown(if process.kind == ProcessKind::Node { 4.0 } else { 1.0 })
    }
}

pub(super) fn sign_seat(seat: Seat) -> Seat {
    let inset = seat.corner * 0.24;
    let centre =
        DrawnPoint::new(seat.centre.x + seat.half_width - inset, seat.centre.y - seat.radius + inset);
    Seat::default().at(centre).grown((seat.radius * 0.3).clamp(5.5, 9.0))
}

/// A small node keeps only its shape, or else its number.
fn add_name(pen: &mut ArenaPen, process: &ProcessPicture, seat: Seat, y: f64, symbol: Option<Hue>) {
    let font = Seat::name_font(&process.name, seat.radius);
    let middle = DrawnPoint::new(0.0, y);
    let is_named = seat.radius >= NAMED_RADIUS_MIN || process.kind != ProcessKind::Node;
    let number = process.name.trim_start_matches(char::is_alphabetic);
    let room = 2.0 * seat.half_width - 2.0;
    match symbol {
        _ if is_named && text_width(&process.name, font.size()) <= room => {
            pen.text(font, middle, &process.name, None)
        }
        _ if is_named && process.name.len() > 4 => {
            pen.text(font, middle, &font.shorten(&process.name, room - 6.0), None)
        }
        Some(hue) if !is_named => {
            pen.draw("d-symbol", |path| hue.add_shape(path, middle, seat.radius * 0.36))
        }
        _ if seat.radius >= NUMBER_RADIUS_MIN && font.width(number) <= room => {
            pen.text(font, middle, number, None)
        }
        _ => {}
    }
}
