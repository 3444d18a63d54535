//! Draws markers for single events, failed checks and the selection. Each kind has its own shape, so the
//! diagram doesn't depend on colour.

use crate::hit::HitTarget;
use crate::renderer::Renderer;
use crate::scene::StrokeKind;
use crate::{DrawnPoint, transmissions};
use trace::{EventId, EventKind, StreamEvent};

pub fn draw(renderer: &mut Renderer<'_>) {
    draw_point_events(renderer);
    draw_violations(renderer);
    draw_highlights(renderer);
}

fn draw_point_events(renderer: &mut Renderer<'_>) {
    for id in &renderer.trace_index.point_events {
        let point = renderer.point(*id);
        if !renderer.is_visible(point.x) {
            continue;
        }
        if let Some(event) = renderer.trace.events.get(id.index()) {
            let position = draw_marker(renderer, point, &event.kind);
            renderer.hits.push(HitTarget::at(position, *id));
        }
    }
}

/// Returns the position of the marker, for hit testing.
fn draw_marker(renderer: &mut Renderer<'_>, point: DrawnPoint, kind: &EventKind) -> DrawnPoint {
    let DrawnPoint { x, y } = point;
    match kind {
        EventKind::Timer { .. } => {
            renderer.path(StrokeKind::Timer).line(DrawnPoint::new(x, y - 4.0), DrawnPoint::new(x, y + 4.0))
        }
        EventKind::Start { .. } => {
            renderer.path(StrokeKind::Start).polygon(&[
                DrawnPoint::new(x - 3.0, y - 5.0),
                DrawnPoint::new(x + 5.0, y),
                DrawnPoint::new(x - 3.0, y + 5.0),
            ]);
        }
        EventKind::ProgramError { .. } => {
            renderer.path(StrokeKind::ProgramError).polygon(&[
                DrawnPoint::new(x, y - 8.0),
                DrawnPoint::new(x + 6.5, y + 3.5),
                DrawnPoint::new(x - 6.5, y + 3.5),
            ]);
        }
        EventKind::Disk { .. } | EventKind::Synced { .. } => return draw_disk_marker(renderer, point, kind),
        EventKind::Stream { detail, .. } => draw_stream_marker(renderer, point, detail),
        EventKind::Log { .. } | EventKind::Metric { .. } => {
            renderer.path(StrokeKind::Log).diamond(point, 3.5)
        }
        // These events are drawn as bars or lines elsewhere.
        EventKind::Kill { .. }
        | EventKind::Exit { .. }
        | EventKind::Leave { .. }
        | EventKind::Pause { .. }
        | EventKind::Resume { .. }
        | EventKind::Send { .. }
        | EventKind::Copy { .. }
        | EventKind::Deliver { .. }
        | EventKind::Drop { .. }
        | EventKind::Invoke { .. }
        | EventKind::Return { .. }
        | EventKind::FaultStart { .. }
        | EventKind::FaultEnd { .. }
        | EventKind::Phase(_)
        | EventKind::Violation { .. } => {}
    }
    point
}

/// Disk markers are below the lane, so that they don't cover the message that caused them.
fn draw_disk_marker(renderer: &mut Renderer<'_>, point: DrawnPoint, kind: &EventKind) -> DrawnPoint {
    let DrawnPoint { x, y } = point;
    match kind {
        EventKind::Synced { ok: true, .. } => {
            let left = x - 2.5;
            let right = x + 2.5;
            let top = y + 3.0;
            let bottom = y + 8.0;
            let square = [
                DrawnPoint::new(left, top),
                DrawnPoint::new(right, top),
                DrawnPoint::new(right, bottom),
                DrawnPoint::new(left, bottom),
            ];
            renderer.path(StrokeKind::Synced).polygon(&square);
        }
        EventKind::Synced { ok: false, .. } => {
            renderer.path(StrokeKind::SyncFailed).cross(DrawnPoint::new(x, y + 5.5), 3.0)
        }
        _ => renderer.path(StrokeKind::Disk).line(point, DrawnPoint::new(x, y + 6.0)),
    }
    DrawnPoint::new(x, y + 5.5)
}

/// Draws a connection event that has no arrow.
fn draw_stream_marker(renderer: &mut Renderer<'_>, point: DrawnPoint, detail: &StreamEvent) {
    let DrawnPoint { x, y } = point;
    match detail {
        StreamEvent::Handle { .. } => renderer
            .path(StrokeKind::Notification)
            .line(DrawnPoint::new(x, y - 3.0), DrawnPoint::new(x, y + 3.0)),
        StreamEvent::Reset { .. } | StreamEvent::Refuse => {
            renderer.path(StrokeKind::ConnectionFailure).cross(point, 4.0)
        }
        StreamEvent::End { .. } => renderer
            .path(StrokeKind::EndOfStream)
            .line(DrawnPoint::new(x, y - 5.0), DrawnPoint::new(x, y + 5.0)),
        StreamEvent::Connect { .. } | StreamEvent::Accept | StreamEvent::Arrive { .. } => {
            renderer.path(StrokeKind::SegmentHead).arrowhead(DrawnPoint::new(x - 9.0, y), point);
        }
    }
}

fn draw_violations(renderer: &mut Renderer<'_>) {
    for event in &renderer.trace_index.violations {
        let x = renderer.x(*event);
        if renderer.is_visible(x) {
            let top = renderer.grid.top;
            let bottom = renderer.grid.height;
            let path = renderer.path(StrokeKind::Violation);
            path.line(DrawnPoint::new(x, top), DrawnPoint::new(x, bottom));
            path.polygon(&[
                DrawnPoint::new(x - 6.0, top - 4.0),
                DrawnPoint::new(x + 6.0, top - 4.0),
                DrawnPoint::new(x, top + 5.0),
            ]);
            renderer.hits.push(HitTarget {
                from: DrawnPoint::new(x, top),
                to: DrawnPoint::new(x, bottom),
                first: *event,
                last: *event,
            });
        }
    }
}

fn draw_highlights(renderer: &mut Renderer<'_>) {
    for event in renderer.options.witness {
        draw_outline(renderer, *event, StrokeKind::WitnessMark, 6.0);
    }
    if let Some(event) = renderer.options.selected {
        draw_outline(renderer, event, StrokeKind::SelectedMark, 7.5);
        let x = renderer.x(event);
        renderer.scene.cursor = renderer.is_visible(x).then_some(x);
    }
}

fn draw_outline(renderer: &mut Renderer<'_>, event: EventId, kind: StrokeKind, radius: f64) {
    let point = transmissions::cross_position(renderer, event).unwrap_or_else(|| renderer.point(event));
    if renderer.is_visible(point.x) {
        renderer.path(kind).diamond(point, radius);
    }
}
