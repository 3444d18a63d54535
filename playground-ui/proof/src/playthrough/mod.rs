//! Plays a demo once, like a viewer who follows all steps, moves a slider with `do`, and then presses every button.

mod controls;
mod detour;
mod marks;
mod moment;
mod problems;

pub use marks::{MarkFate, PlayedMark};

use crate::drawable_run::{ArenaSetting, DrawableRun};
use crate::{AddressedRun, DrawableMoment, Simulator};
use picture::{PictureHistory, RunCursor, Sentence};
use std::rc::Rc;
use trace::template::UNKNOWN_VALUE;
use trace::{Diagnostic, Time, Value};
use tracks::demo::{
    Demo, DemoAction, DemoButton, DemoCaption, DemoStep, FilledCaption, Guide, StepMoment, StepOutcome,
    StepScene,
};
use worker_api::failure::RunPlan;
use worker_api::live::{LiveRun, LiveSetup, Place, ScenarioStart, SessionRecord, ViewTransition};
use worker_api::{PictureFrame, Request, Response};

const SLICE: Time = Time::from_ms(100);

/// Returns the demo's setup with the starter on its first `count` nodes.
pub fn with_starter(demo: &Demo, setup: &LiveSetup, count: usize) -> LiveSetup {
    setup.with_program(&demo.starter, |name| demo.editable.iter().take(count).any(|node| node == name))
}

pub struct Playthrough {
    pub lines: Vec<String>,
    pub problems: Vec<String>,
    /// The picture at the end of each step that reached its goal.
    pub pictures: Vec<Option<Value>>,
    /// The result of each of these steps.
    pub results: Vec<String>,
    pub marks: Vec<PlayedMark>,
    ends: Vec<Place>,
    /// The sentence of each step's end, with the words that its author marks.
    sentences: Vec<Sentence>,
    setting: ArenaSetting,
    /// The frames of a task's picture function.
    frames: PictureHistory,
    simulator: Simulator<'static>,
    run: LiveRun,
    demo: Rc<Demo>,
    guide: Guide,
    place: Place,
    /// Whether the setup is the demo's own. Other setups get a shorter transcript, and need not show everything.
    pub is_original: bool,
    unseen_captions: Vec<DemoCaption>,
    unusable_buttons: Vec<DemoButton>,
}

impl Playthrough {
    fn new(simulator: &Simulator<'static>, demo: &Rc<Demo>, record: SessionRecord) -> Self {
        Self {
            lines: Vec::new(),
            problems: Vec::new(),
            pictures: Vec::new(),
            results: Vec::new(),
            marks: Vec::new(),
            ends: Vec::new(),
            sentences: Vec::new(),
            setting: ArenaSetting::of_cluster(demo),
            frames: PictureHistory::default(),
            simulator: Rc::clone(simulator),
            is_original: record.start.cluster() == demo.cluster() && record.steps.is_empty(),
            run: LiveRun::new(record),
            demo: Rc::clone(demo),
            guide: Guide::new(Rc::clone(demo)),
            place: Place::default(),
            unseen_captions: demo.captions.clone(),
            unusable_buttons: demo.buttons.clone(),
        }
    }

    pub async fn play(simulator: &Simulator<'static>, demo: &Rc<Demo>, setup: LiveSetup) -> Self {
        let mut this = Self::new(simulator, demo, SessionRecord::new(setup));
        this.wait(Time::ZERO).await;
        this.follow(demo).await
    }

    #[must_use]
    pub const fn run(&self) -> &LiveRun {
        &self.run
    }

    /// Starts the nodes, and returns what they report.
    pub async fn start_diagnostics(
        simulator: &Simulator<'static>,
        demo: &Rc<Demo>,
        setup: LiveSetup,
    ) -> Vec<Diagnostic> {
        let mut this = Self::new(simulator, demo, SessionRecord::new(setup));
        this.wait(Time::ZERO).await;
        this.run.diagnostics
    }

    /// Begins with the judged run, as the page does.
    pub async fn play_run(simulator: &Simulator<'static>, demo: &Rc<Demo>, addressed: &AddressedRun) -> Self {
        let AddressedRun { start, report, .. } = addressed;
        let mut this = Self::new(simulator, demo, SessionRecord::new(start.clone()));
        this.run.adopt(report.trace.clone());
        this.place = Place::scenario_start(&report.trace);
        let plan =
            RunPlan::Seeded { scenario: start.name.clone(), seed: start.seed, parts: start.parts.clone() };
        let exact = demo.fixed_events(&report.trace);
        let ScenarioStart { program, events, picture, .. } = start.clone();
        let request = Request::Badges { program, plan, events, picture, sentence: None, exact };
        let Response::Badges(badges) = simulator(request).await else {
            unreachable!("the simulator sends the badges")
        };
        this.setting = ArenaSetting::of_run(demo, addressed, &badges);
        this.add_frames(badges.pictures);
        let views = this.run.adopt_views(badges.views);
        this.note_captions(&views);
        this.follow(demo).await
    }

    /// Plays a session up to a place, and draws it there.
    pub async fn picture_at(
        simulator: &Simulator<'static>,
        demo: &Rc<Demo>,
        record: SessionRecord,
        place: Place,
    ) -> Option<Value> {
        let mut this = Self::new(simulator, demo, record);
        this.advance(place.at).await;
        this.place = place;
        this.picture()
    }

    /// Returns the demo for the second run of a pair, which only shares the clock. So it stops where this one has.
    #[must_use]
    pub fn as_follower(&self, demo: &Demo) -> Demo {
        let stop = |(step, end): (&DemoStep, &Place)| DemoStep {
            stop_at: step.stop_at.or(Some(StepMoment::of_place(&self.run.trace, *end))),
            until: Vec::new(),
            for_ms: 0,
            result: String::new(),
            is_literal: true,
            ..step.clone()
        };
        let steps = demo.steps.iter().zip(&self.ends).map(stop).collect();
        Demo { steps, captions: Vec::new(), buttons: Vec::new(), ..demo.clone() }
    }

    /// Returns the cluster at the end of each step that reached its goal.
    #[must_use]
    pub fn drawable(&self) -> DrawableRun {
        let cursor = |end: &Place| RunCursor { at: end.at, events: end.event_count(&self.run.trace) };
        let moments = self.ends.iter().map(cursor).zip(self.sentences.clone());
        let moments = moments.map(|(cursor, sentence)| DrawableMoment { cursor, sentence }).collect();
        self.setting.prepare(&self.run, &self.frames, moments)
    }

    /// Returns a problem for each role and each hidden name that belongs to no process of the run.
    pub fn unknown_names(&self, demo: &Demo) -> Vec<String> {
        let roles = demo.cast.roles.iter().chain(demo.steps.iter().flat_map(|step| &step.roles));
        let is_unknown =
            |name: &&String| self.run.trace.processes.iter().all(|process| process.name != **name);
        let names = roles
            .map(|(name, _)| name)
            .chain(&demo.cast.hidden)
            .chain(&demo.cast.looks.queues)
            .filter(is_unknown);
        names.map(|name| format!("the run has no process {name}")).collect()
    }

    async fn follow(mut self, demo: &Demo) -> Self {
        let mut goes_on = self.run.end.is_none();
        for (index, step) in demo.steps.iter().enumerate() {
            goes_on = goes_on && self.play_step(index, step).await;
        }
        if goes_on {
            if let Some(slider) = &demo.live_slider {
                self.set_each_value(slider).await;
            }
            for button in &demo.buttons {
                self.press(button).await;
            }
            self.report_unused();
        }
        self.report_errors();
        self
    }

    /// Plays the run of one position of the slider.
    pub async fn slide(
        simulator: &Simulator<'static>,
        demo: &Rc<Demo>,
        setup: LiveSetup,
        position: usize,
    ) -> Self {
        let record = demo.slider_record(setup, position).expect("the caller counts the positions");
        let mut this = Self::new(simulator, demo, record);
        this.wait(Time::ZERO).await;
        let step = &demo.slider[position].step;
        let index = demo.steps.len() + position;
        this.read_texts(step);
        if this.finish_step(index, 1).await {
            this.note_marks(index, step, this.place, "");
        }
        this.report_errors();
        this
    }

    /// Returns whether the step reached its goal.
    async fn play_step(&mut self, index: usize, step: &DemoStep) -> bool {
        let number = index + 1;
        self.read_texts(step);
        if let Err(error) = self.guide.start_step(&mut self.run, self.place) {
            self.problems.push(format!("step {number} can't start: {error}"));
            return false;
        }
        let start = self.run.record().steps.get(index);
        let acts = step
            .all_actions()
            .any(|action| !matches!(action, DemoAction::WaitMs(_) | DemoAction::WaitUntil(_)));
        if start.is_none_or(|start| start.actions.is_empty() && acts) {
            self.problems.push(format!("the actions of step {number} do nothing at {}", self.place.at));
            return false;
        }
        let start = self.place;
        let introduction = self.introduction(step);
        let is_reached = self.finish_step(index, number).await;
        if let Some(text) = self.results.get(index).cloned() {
            let fill = |mark: &String| self.guide.text(&self.run, self.place, mark);
            let marks = step
                .marks
                .as_ref()
                .map(|marks| marks.iter().map(fill).filter(|mark| text.contains(mark)).collect());
            self.sentences.push(Sentence { text, marks });
            self.note_marks(index, step, start, &introduction);
        }
        let scene = self.guide.scene(&self.run, index);
        let ends_late = |scene: StepScene| match step.stop_at {
            Some(_) => scene.place >= self.place,
            None => scene.place.at >= self.place.at,
        };
        if is_reached && step.has_scene() && scene.is_none_or(ends_late) {
            self.problems.push(format!("the scene of step {number} doesn't end before the step does"));
        }
        is_reached
    }

    /// Returns whether a started step reaches its goal. Messages call it by its `number`.
    async fn finish_step(&mut self, index: usize, number: usize) -> bool {
        let (place, result) = loop {
            match self.guide.outcome(&self.run, index) {
                StepOutcome::Pending => self.advance(self.run.known_until() + SLICE).await,
                StepOutcome::Reached { place, result } => break (place, Some(result)),
                StepOutcome::Missed { place } => break (place, None),
            }
        };
        self.move_to(place);
        self.draw(number);
        self.results.extend(result.clone());
        self.ends.push(place);
        match &result {
            Some(_) => self.check_result(index),
            None => self.problems.push(format!("step {number} hasn't reached its goal by {}", place.at)),
        }
        self.lines.push(format!(
            "  Step {number} ends at {}: {}",
            place.at,
            result.as_deref().unwrap_or("MISSED")
        ));
        if self.is_original || result.is_none() {
            self.write_views();
        }
        result.is_some()
    }

    fn read_texts(&mut self, step: &DemoStep) {
        let templates =
            [&step.text].into_iter().chain(&step.question).chain(&step.choices).chain([&step.button]);
        for template in templates.filter(|_| step.has_introduction() && !step.is_literal) {
            let text = self.checked_text(template);
            if self.is_original {
                self.lines.push(format!("  > {text}"));
            }
        }
    }

    async fn wait(&mut self, duration: Time) {
        let until = self.place.at + duration;
        self.advance(until).await;
        self.move_to(Place::after(&self.run.trace, until));
    }

    /// Also notes the buttons that are enabled at some event on the way.
    fn move_to(&mut self, place: Place) {
        let trace = &self.run.trace;
        for index in self.place.event_count(trace)..place.event_count(trace) {
            let passed = Place::new(trace, trace.events[index].at, index + 1);
            self.unusable_buttons.retain(|button| !self.guide.is_enabled(&self.run, passed, button));
        }
        self.place = place;
    }

    async fn advance(&mut self, until: Time) {
        while let Some(request) =
            self.run.request(until).filter(|_| !self.run.is_known(until) || !self.run.is_current())
        {
            let Response::Slice(mut slice) = (self.simulator)(Request::Slice(Box::new(request))).await else {
                unreachable!("the simulator sends the slice")
            };
            self.frames.truncate(slice.kept_events);
            self.add_frames(
                slice
                    .scenario
                    .as_mut()
                    .map(|part| std::mem::take(&mut part.badges.pictures))
                    .unwrap_or_default(),
            );
            let views = self.run.apply(*slice).views;
            self.note_captions(&views);
        }
    }

    fn add_frames(&mut self, frames: Vec<PictureFrame>) {
        for PictureFrame { event, at, source, part } in frames {
            self.frames.add(event, at, source, part);
        }
    }

    fn note_captions(&mut self, views: &[ViewTransition]) {
        let is_complete = |FilledCaption { title, text }| !(title + &text).contains(UNKNOWN_VALUE);
        for view in views {
            self.unseen_captions
                .retain(|caption| !caption.describe(&self.run.trace, view).is_some_and(is_complete));
        }
    }
}
