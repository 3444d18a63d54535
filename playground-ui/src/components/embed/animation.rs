//! Records the steps of a session as an animation. It plays them on screen, at the size of a blog's column, and then
//! puts the session back as it was.

use super::gif::GifWriter;
use super::picture::{draw, shown_frame};
use crate::session::{LiveSession, SessionCommand, StepPhase};
use crate::strings::embed as texts;
use gloo::timers::callback::Timeout;
use picture::{Hurry, RunCursor};
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::JsFuture;
use web_sys::ImageData;

const FRAME_MS: u32 = 100;
/// The motion of one step takes at most this long.
const MOTION_MS_MAX: f64 = 4_000.0;
/// A text stays for this long per word, and a little longer.
const WORD_MS: u32 = 230;
const PAUSE_MS: u32 = 1_200;
/// The stage needs this long to take a new size, and its nodes to glide to other seats.
const LAYOUT_MS: u32 = 500;
/// `embed-menu.css` gives a frame with this attribute the size of the animation.
const RECORDED: &str = "data-recorded";

/// `goes_on` gets the progress in words. If it returns `false`, there is no animation.
pub async fn record(
    session: &LiveSession,
    goes_on: &dyn Fn(String) -> bool,
) -> Result<Option<Vec<u8>>, &'static str> {
    let frame = shown_frame()?;
    let before =
        SessionCommand::Restore(Box::new(session.state().run.record().clone()), session.state().place());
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
    /// Returns `false` if the viewer has stopped the recording.
    async fn record_steps(&mut self) -> Result<bool, &'static str> {
        let total = self.session.demo.steps.len();
        for index in 0..total {
            let progress = texts::recording(index + 1, total);
            (self.goes_on)(progress.clone());
            self.perform(SessionCommand::ReturnToScript(index)).await?;
            let start = self.session.player.cursor();
            if self.session.demo.steps[index].has_introduction() {
                self.hold().await?;
            }
            self.perform(SessionCommand::Proceed).await?;
            self.perform(SessionCommand::ShowResult(index)).await?;
            if !self.play(start, self.session.player.cursor(), &progress).await? {
                return Ok(false);
            }
            self.hold().await?;
        }
        Ok(true)
    }

    async fn perform(&self, command: SessionCommand) -> Result<(), &'static str> {
        self.session.send(command);
        while !self.session.state().is_settled() || self.session.player.is_picture_pending() {
            if self.session.state().worker.failure.is_some() {
                return Err(texts::GIF_FAILED);
            }
            sleep(FRAME_MS).await;
        }
        Ok(())
    }

    async fn play(&mut self, start: RunCursor, end: RunCursor, progress: &str) -> Result<bool, &'static str> {
        let player = &self.session.player;
        player.seek_cursor(start, false);
        let mut playhead = player.playback().playhead;
        let mut hurry =
            Hurry::new(player.read(|trace, index| playhead.duration_ms(trace, index, end)), MOTION_MS_MAX);
        while playhead.cursor < end {
            player.read(|trace, index| playhead.advance(trace, index, hurry.pass(FRAME_MS.into()), end));
            player.mirror(playhead);
            if !(self.goes_on)(progress.to_owned()) {
                return Ok(false);
            }
            sleep(0).await;
            self.add_frame(FRAME_MS).await?;
        }
        Ok(true)
    }

    /// Shows the open step for as long as its text takes to read.
    async fn hold(&mut self) -> Result<(), &'static str> {
        sleep(LAYOUT_MS).await;
        let card = self.session.state().step_card();
        if card.phase == StepPhase::Missed {
            return Err(texts::GIF_FAILED);
        }
        self.add_frame(PAUSE_MS + WORD_MS * card.subject().split_whitespace().count() as u32).await
    }

    async fn add_frame(&mut self, duration_ms: u32) -> Result<(), &'static str> {
        let image: ImageData = draw("", "frame").await?.unchecked_into();
        self.writer.add(&image.data(), image.width() as u16, duration_ms);
        Ok(())
    }
}

async fn sleep(ms: u32) {
    let wait = &mut |resolve: js_sys::Function, _| {
        drop(Timeout::new(ms, move || drop(resolve.call0(&resolve))).forget())
    };
    JsFuture::from(js_sys::Promise::new(wait)).await.expect("nothing rejects this promise");
}
