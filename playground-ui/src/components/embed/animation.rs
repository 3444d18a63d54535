//! Records the steps of a session as an animation. It plays them on screen, at the size of a blog's column, and then
//! puts the session back as it was.

use super::gif::GifWriter;
use super::picture::{drawn, shown_frame};
use crate::session::{LiveSession, SessionCommand, StepPhase};
use crate::strings::embed as texts;
use gloo::timers::callback::Timeout;
use picture::{PaceLimits, RunCursor, StepPace, rest_ms};
use std::ops::Range;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, ImageData};

const FRAME_MS: u32 = 100;
/// The motion of one step takes at most this long.
const MOTION_MS_MAX: f64 = 4_000.0;
/// The arena needs this long to take a new size, and its nodes to glide to other seats.
const LAYOUT_MS: u32 = 500;
/// `embed-menu.css` gives a frame with this attribute the size of the animation.
const RECORDED: &str = "data-recorded";

#[wasm_bindgen]
extern "C" {
    /// The promise gives a list of frames. A long caption takes several, unless the button is pressed.
    #[wasm_bindgen(catch, js_name = netsplitFrames)]
    fn draw_frames(
        frame: &Element,
        caption: &JsValue,
        button: &str,
        is_pressed: bool,
    ) -> Result<js_sys::Promise, JsValue>;

    /// The promise gives the sentence that is on screen, with its styles.
    #[wasm_bindgen(catch, js_name = netsplitCaption)]
    fn read_caption(frame: &Element) -> Result<js_sys::Promise, JsValue>;

    type CaptionedFrame;
    #[wasm_bindgen(method, getter)]
    fn image(this: &CaptionedFrame) -> ImageData;
    #[wasm_bindgen(method, getter)]
    fn text(this: &CaptionedFrame) -> String;
}

/// `goes_on` gets the progress in words. If it returns `false`, there is no animation.
pub async fn record(
    session: &LiveSession,
    goes_on: &dyn Fn(String) -> bool,
) -> Result<Option<Vec<u8>>, &'static str> {
    let frame = shown_frame()?;
    let before = SessionCommand::Restore(Box::new(session.state().bookmark()));
    frame.set_attribute(RECORDED, "").expect("the name is valid");
    let mut recorder = AnimationRecorder { session, goes_on, writer: GifWriter::default() };
    let is_complete = recorder.record_steps().await;
    frame.remove_attribute(RECORDED).expect("the name is valid");
    session.send(before);
    Ok(is_complete?.then(|| recorder.writer.finish()))
}

struct AnimationRecorder<'a> {
    session: &'a LiveSession,
    goes_on: &'a dyn Fn(String) -> bool,
    writer: GifWriter,
}

impl AnimationRecorder<'_> {
    /// Returns `false` if the viewer has stopped the export.
    async fn record_steps(&mut self) -> Result<bool, &'static str> {
        let total = self.session.demo.steps.len();
        for index in 0..total {
            let progress = texts::export_progress(index + 1, total);
            (self.goes_on)(progress.clone());
            self.perform(SessionCommand::ReturnToScript(index)).await?;
            let start = self.session.animator.cursor();
            let step = &self.session.demo.steps[index];
            let button =
                if step.has_own_button() { self.session.state().step_card().button } else { String::new() };
            if step.has_introduction() || step.has_own_button() {
                self.hold(&button).await?;
            }
            let introduction = shown_caption().await?;
            self.perform(SessionCommand::Proceed).await?;
            self.perform(SessionCommand::ShowResult(index)).await?;
            // The author's sentence stays while the step moves.
            let caption = if step.has_introduction() { introduction } else { shown_caption().await? };
            if !self.play(start..self.session.animator.cursor(), &caption, &button, &progress).await? {
                return Ok(false);
            }
            self.hold("").await?;
        }
        Ok(true)
    }

    async fn perform(&self, command: SessionCommand) -> Result<(), &'static str> {
        self.session.send(command);
        while !self.session.state().is_settled() || self.session.animator.is_picture_pending() {
            if self.session.state().worker.failure.is_some() {
                return Err(texts::GIF_FAILED);
            }
            sleep(FRAME_MS).await;
        }
        Ok(())
    }

    async fn play(
        &mut self,
        Range { start, end }: Range<RunCursor>,
        caption: &JsValue,
        button: &str,
        progress: &str,
    ) -> Result<bool, &'static str> {
        let animator = &self.session.animator;
        animator.seek_cursor(start, false);
        let mut playhead = animator.playback().playhead;
        let limits = if animator.playback().has_own_speed() {
            PaceLimits::at_most(MOTION_MS_MAX)
        } else {
            PaceLimits::of_step("", MOTION_MS_MAX)
        };
        let mut pace = animator.read(|trace, index| StepPace::new(trace, index, playhead, end, limits));
        while playhead.cursor < end {
            animator.read(|trace, index| playhead.advance(trace, index, pace.pass(FRAME_MS.into()), end));
            animator.mirror(playhead);
            if !(self.goes_on)(progress.to_owned()) {
                return Ok(false);
            }
            sleep(0).await;
            for frame in frames(caption, button, true).await? {
                self.add(&frame, FRAME_MS);
            }
        }
        Ok(true)
    }

    /// Shows the open step for as long as its text takes to read.
    async fn hold(&mut self, button: &str) -> Result<(), &'static str> {
        sleep(LAYOUT_MS).await;
        if self.session.state().step_card().phase == StepPhase::Missed {
            return Err(texts::GIF_FAILED);
        }
        for frame in frames(&shown_caption().await?, button, false).await? {
            self.add(&frame, rest_ms(&frame.text()));
        }
        Ok(())
    }

    fn add(&mut self, frame: &CaptionedFrame, duration_ms: u32) {
        let image = frame.image();
        self.writer.add(&image.data(), image.width() as u16, duration_ms);
    }
}

async fn shown_caption() -> Result<JsValue, &'static str> {
    // The page must render the last command first.
    sleep(0).await;
    drawn(read_caption(&shown_frame()?)).await
}

async fn frames(
    caption: &JsValue,
    button: &str,
    is_pressed: bool,
) -> Result<Vec<CaptionedFrame>, &'static str> {
    let list: js_sys::Array =
        drawn(draw_frames(&shown_frame()?, caption, button, is_pressed)).await?.unchecked_into();
    Ok(list.iter().map(JsCast::unchecked_into).collect())
}

async fn sleep(ms: u32) {
    let wait = &mut |resolve: js_sys::Function, _| {
        drop(Timeout::new(ms, move || drop(resolve.call0(&resolve))).forget())
    };
    JsFuture::from(js_sys::Promise::new(wait)).await.expect("nothing rejects this promise");
}
