//! Draws messages and segments as arrows from sender to receiver. A lost one ends in a cross.

use crate::hit::HitTarget;
use crate::labels::LabelKind;
use crate::renderer::Renderer;
use crate::scene::StrokeKind;
use crate::{
    DrawnPoint, DrawnSegment, Transmission, TransmissionKind, TransmissionOutcome, printable_text, to_hex,
};
use trace::{DropReason, EventId, EventKind, Payload, ProcessKind, StreamEvent};

/// If more transmissions than this are visible, only every n-th one is drawn.
const TRANSMISSIONS_MAX: usize = 1_500;
/// If more transmissions than this are visible, only highlighted ones get a label.
const LABELLED_MAX: usize = 90;
/// The label of a binary segment shows this many bytes.
const LABEL_BYTES_MAX: usize = 5;
/// The line of a lost message covers this fraction of the distance to the receiver.
const LOST_LINE_FRACTION: f64 = 0.55;

pub fn draw(renderer: &mut Renderer<'_>) {
    let visible: Vec<Transmission> = renderer
        .trace_index
        .transmissions
        .iter()
        .filter(|transmission| is_visible(renderer, transmission))
        .copied()
        .collect();
    let (highlighted, plain): (Vec<_>, Vec<_>) =
        visible.iter().partition(|transmission| is_highlighted(renderer, transmission));
    // Labels that are placed first win if they overlap, so highlighted messages come first.
    for transmission in &highlighted {
        place_label(renderer, transmission, LabelKind::Selected);
        draw_highlight(renderer, transmission);
    }
    let stride = plain.len().div_ceil(TRANSMISSIONS_MAX).max(1);
    renderer.scene.hidden_count = plain.len() - plain.len().div_ceil(stride);
    for transmission in plain.iter().step_by(stride).chain(&highlighted) {
        draw_arrow(renderer, transmission);
    }
    if visible.len() <= LABELLED_MAX {
        for transmission in &plain {
            let is_lost = matches!(
                transmission.outcome,
                TransmissionOutcome::Dropped(_)
                    | TransmissionOutcome::Refused
                    | TransmissionOutcome::TimedOut
            );
            place_label(renderer, transmission, if is_lost { LabelKind::Lost } else { LabelKind::Message });
        }
    }
}

/// Returns the position of the cross if the event is a dropped message or a refused connection.
pub fn cross_position(renderer: &Renderer<'_>, event: EventId) -> Option<DrawnPoint> {
    let is_loss = |transmission: &&Transmission| {
        transmission.ended == event
            && matches!(transmission.outcome, TransmissionOutcome::Dropped(_) | TransmissionOutcome::Refused)
    };
    renderer
        .trace_index
        .transmissions
        .iter()
        .find(is_loss)
        .map(|transmission| endpoints(renderer, transmission).to)
}

fn is_visible(renderer: &Renderer<'_>, transmission: &Transmission) -> bool {
    let left = renderer.x(transmission.sent);
    let right = renderer.x(transmission.ended);
    right >= -20.0 && left <= renderer.options.width + 20.0
}

fn is_highlighted(renderer: &Renderer<'_>, transmission: &Transmission) -> bool {
    let is_end = |event: &EventId| *event == transmission.sent || *event == transmission.ended;
    renderer.options.selected.iter().any(is_end) || renderer.options.witness.iter().any(is_end)
}

/// Returns the start and the end of the line, in pixels.
fn endpoints(renderer: &Renderer<'_>, transmission: &Transmission) -> DrawnSegment {
    let lane = |process| renderer.grid.lane_y(renderer.trace_index.row(process));
    let from = DrawnPoint::new(renderer.x(transmission.sent), lane(transmission.from));
    let mut to = DrawnPoint::new(renderer.x(transmission.ended), lane(transmission.to));
    match transmission.outcome {
        TransmissionOutcome::Delivered | TransmissionOutcome::Altered => {}
        // These messages are lost on the link, so the line ends between the lanes.
        TransmissionOutcome::Dropped(DropReason::Loss | DropReason::Overflow | DropReason::Intercepted) => {
            to = DrawnPoint::new(to.x.max(from.x + 12.0), from.y + (to.y - from.y) * LOST_LINE_FRACTION);
        }
        TransmissionOutcome::Dropped(DropReason::Cut | DropReason::ReceiverDown | DropReason::Corrupted)
        | TransmissionOutcome::Refused
        | TransmissionOutcome::TimedOut => {
            let offset = if to.y > from.y { -9.0 } else { 9.0 };
            to = DrawnPoint::new(to.x.max(from.x + 4.0), to.y + offset);
        }
        TransmissionOutcome::InFlight => to = DrawnPoint::new(renderer.options.width + 20.0, to.y),
    }
    // A message from a process to itself would be hidden by the lane, so it is drawn slightly higher.
    if transmission.from == transmission.to {
        return DrawnSegment::new(
            DrawnPoint::new(from.x, from.y - 3.0),
            DrawnPoint::new(to.x.max(from.x + 8.0), to.y - 3.0),
        );
    }
    DrawnSegment::new(from, to)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ArrowTip {
    Head(StrokeKind),
    /// An arrowhead followed by a bar, which marks the end of a stream.
    Bar(StrokeKind),
    Cross(StrokeKind),
    None,
}

struct ArrowStyle {
    line: StrokeKind,
    tip: ArrowTip,
}

fn arrow_style(renderer: &Renderer<'_>, transmission: &Transmission) -> ArrowStyle {
    let (line, tip) = match (transmission.kind, transmission.outcome) {
        (_, TransmissionOutcome::InFlight) => (StrokeKind::InFlight, ArrowTip::None),
        (_, TransmissionOutcome::Dropped(_) | TransmissionOutcome::TimedOut) => {
            (StrokeKind::Lost, ArrowTip::Cross(StrokeKind::Cross))
        }
        (_, TransmissionOutcome::Refused) | (TransmissionKind::Reset, _) => {
            (StrokeKind::Segment, ArrowTip::Cross(StrokeKind::ConnectionFailure))
        }
        (TransmissionKind::Connect | TransmissionKind::Bytes, _) => {
            (StrokeKind::Segment, ArrowTip::Head(StrokeKind::SegmentHead))
        }
        (TransmissionKind::End, _) => (StrokeKind::Segment, ArrowTip::Bar(StrokeKind::SegmentHead)),
        (TransmissionKind::Message, TransmissionOutcome::Altered) => {
            (StrokeKind::Duplicate, ArrowTip::Head(StrokeKind::AlteredHead))
        }
        (TransmissionKind::Message, TransmissionOutcome::Delivered) if transmission.copy > 0 => {
            (StrokeKind::Duplicate, ArrowTip::Head(StrokeKind::MessageHead))
        }
        (TransmissionKind::Message, TransmissionOutcome::Delivered)
            if involves_client(renderer, transmission) =>
        {
            (StrokeKind::Request, ArrowTip::Head(StrokeKind::RequestHead))
        }
        (TransmissionKind::Message, TransmissionOutcome::Delivered) => {
            (StrokeKind::Message, ArrowTip::Head(StrokeKind::MessageHead))
        }
    };
    ArrowStyle { line, tip }
}

fn involves_client(renderer: &Renderer<'_>, transmission: &Transmission) -> bool {
    [transmission.from, transmission.to].into_iter().any(|process| {
        renderer
            .trace_index
            .lanes
            .get(renderer.trace_index.row(process))
            .is_some_and(|lane| lane.kind == ProcessKind::Client)
    })
}

fn draw_arrow(renderer: &mut Renderer<'_>, transmission: &Transmission) {
    let DrawnSegment { from, to } = endpoints(renderer, transmission);
    let ArrowStyle { line, tip } = arrow_style(renderer, transmission);
    renderer.path(line).line(from, to);
    match tip {
        ArrowTip::Head(kind) => renderer.path(kind).arrowhead(from, to),
        ArrowTip::Bar(kind) => {
            renderer.path(kind).arrowhead(from, to);
            renderer
                .path(StrokeKind::EndOfStream)
                .line(DrawnPoint::new(to.x + 1.0, to.y - 5.0), DrawnPoint::new(to.x + 1.0, to.y + 5.0));
        }
        ArrowTip::Cross(kind) => renderer.path(kind).cross(to, 4.0),
        ArrowTip::None => {}
    }
    // A segment has no send event, so both ends of its line select the arrival.
    let first = match transmission.kind {
        TransmissionKind::Message | TransmissionKind::Connect => transmission.sent,
        TransmissionKind::Bytes | TransmissionKind::End | TransmissionKind::Reset => transmission.ended,
    };
    renderer.hits.push(HitTarget { from, to, first, last: transmission.ended });
}

fn draw_highlight(renderer: &mut Renderer<'_>, transmission: &Transmission) {
    let DrawnSegment { from, to } = endpoints(renderer, transmission);
    let selected = renderer
        .options
        .selected
        .is_some_and(|event| event == transmission.sent || event == transmission.ended);
    renderer.path(if selected { StrokeKind::Selected } else { StrokeKind::Witness }).line(from, to);
}

fn place_label(renderer: &mut Renderer<'_>, transmission: &Transmission, kind: LabelKind) {
    let DrawnSegment { from, to } = endpoints(renderer, transmission);
    if (to.x - from.x).abs() + (to.y - from.y).abs() < 24.0 {
        return;
    }
    let middle = DrawnPoint::new((from.x + to.x) / 2.0, (from.y + to.y) / 2.0 - 2.0);
    if middle.x < 0.0 || middle.x > renderer.options.width {
        return;
    }
    let text = match transmission.kind {
        TransmissionKind::Message => message_type(renderer, transmission),
        TransmissionKind::Bytes => segment_label(renderer, transmission),
        TransmissionKind::Connect | TransmissionKind::End | TransmissionKind::Reset => None,
    };
    if let Some(text) = text {
        renderer.labels.place(kind, middle, &text);
    }
}

/// Returns the `type` field of the message's body.
fn message_type(renderer: &Renderer<'_>, transmission: &Transmission) -> Option<String> {
    let sent = renderer.trace.events.get(transmission.sent.index())?;
    let payload = match &sent.kind {
        EventKind::Send { payload, .. } => payload,
        EventKind::Copy { message, .. } => {
            let original = renderer.trace_index.send_event(*message)?;
            match &renderer.trace.events.get(original.index())?.kind {
                EventKind::Send { payload, .. } => payload,
                _ => return None,
            }
        }
        _ => return None,
    };
    match payload.as_ref() {
        Payload::Body(body) => body.get("type")?.as_text().map(str::to_owned),
        Payload::Text(text) => type_in_line(text),
    }
}

/// Returns the first non-empty line of a text segment, or the first bytes of a binary one in hexadecimal.
fn segment_label(renderer: &Renderer<'_>, transmission: &Transmission) -> Option<String> {
    match &renderer.trace.events.get(transmission.ended.index())?.kind {
        EventKind::Stream { detail: StreamEvent::Arrive { data, .. }, .. } => Some(preview(data)),
        _ => None,
    }
}

fn preview(data: &[u8]) -> String {
    let line = printable_text(data).map(|text| text.lines().map(str::trim).find(|line| !line.is_empty()));
    match line {
        Some(line) => line.unwrap_or_default().to_owned(),
        None if data.len() > LABEL_BYTES_MAX => format!("{} …", to_hex(&data[..LABEL_BYTES_MAX])),
        None => to_hex(data),
    }
}

/// Extracts the `type` field from a raw line, which may not be valid JSON.
fn type_in_line(text: &str) -> Option<String> {
    let rest =
        text.split_once("\"type\"")?.1.trim_start().strip_prefix(':')?.trim_start().strip_prefix('"')?;
    rest.split_once('"').map(|(name, _)| name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::{preview, type_in_line};

    #[test]
    fn a_preview_is_the_first_line_or_the_first_bytes() {
        assert_eq!(preview(b"\r\nGET / HTTP/1.1\r\nHost: n1\r\n"), "GET / HTTP/1.1");
        assert_eq!(preview(&[0, 1, 2, 3, 4, 5]), "00 01 02 03 04 …");
        assert_eq!(preview(&[0xff, 0]), "ff 00");
    }

    #[test]
    fn finds_the_type_in_a_raw_line() {
        let line = r#"{"src": "c1", "dest": "n1", "body": {"type": "echo", "echo": "type"}}"#;
        assert_eq!(type_in_line(line).as_deref(), Some("echo"));
        assert_eq!(type_in_line("{\"type\": 5}"), None);
        assert_eq!(type_in_line("no json"), None);
    }
}
