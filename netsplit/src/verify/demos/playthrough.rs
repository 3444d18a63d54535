//! Plays a demo once, like a viewer who follows all steps and then presses every button.

use crate::report::diagnostic_line;
use crate::verify::pictures::check_drawing;
use live::LiveSimulator;
use picture::PictureHistory;
use protocol::PICTURE_FIELD;
use protocol::live::{LiveRun, LiveSetup, Place, SessionRecord};
use std::rc::Rc;
use trace::{CurrentViews, ProcessId, Severity, Time, Value};
use tracks::demo::{Demo, DemoAction, DemoButton, DemoCaption, DemoStep, Guide, StepOutcome, UNKNOWN_VALUE};

const SLICE: Time = Time::from_ms(100);
/// The cluster gets this time to react to a button.
const BUTTON_PAUSE: Time = Time::from_ms(500);

pub struct Playthrough {
    pub lines: Vec<String>,
    pub problems: Vec<String>,
    /// The picture at the end of each step that reached its goal.
    pub pictures: Vec<Option<Value>>,
    simulator: LiveSimulator,
    run: LiveRun,
    guide: Guide,
    place: Place,
    /// Whether the setup is the demo's own. Other setups get a shorter transcript, and need not show everything.
    is_original: bool,
    unseen_captions: Vec<DemoCaption>,
    unusable_buttons: Vec<DemoButton>,
}

impl Playthrough {
    fn new(demo: &Rc<Demo>, record: SessionRecord) -> Self {
        Self {
            lines: Vec::new(),
            problems: Vec::new(),
            pictures: Vec::new(),
            simulator: judge::live_simulator(),
            is_original: record.setup == demo.setup && record.steps.is_empty(),
            run: LiveRun::new(record),
            guide: Guide::new(Rc::clone(demo)),
            place: Place::default(),
            unseen_captions: demo.captions.clone(),
            unusable_buttons: demo.buttons.clone(),
        }
    }

    pub fn play(demo: &Rc<Demo>, setup: LiveSetup) -> Self {
        let mut this = Self::new(demo, SessionRecord::new(setup));
        this.wait(Time::ZERO);
        if this.run.end.is_none()
            && demo.steps.iter().enumerate().all(|(index, step)| this.play_step(index, step))
        {
            demo.buttons.iter().for_each(|button| this.press(button));
            this.report_unused();
        }
        this.report_errors(demo);
        this
    }

    /// Plays the run of one position of the slider.
    pub fn slide(demo: &Rc<Demo>, setup: LiveSetup, position: usize) -> Self {
        let record = demo.slider_record(setup, position).expect("the caller counts the positions");
        let mut this = Self::new(demo, record);
        this.wait(Time::ZERO);
        this.read_texts(&demo.slider[position].step);
        this.finish_step(demo.steps.len() + position, 1);
        this.report_errors(demo);
        this
    }

    fn report_errors(&mut self, demo: &Demo) {
        let frames = self.run.diagnostics.iter_mut().flat_map(|diagnostic| &mut diagnostic.frames);
        frames.for_each(|frame| frame.line += demo.starter_offset);
        let errors = self.run.diagnostics.iter().filter(|diagnostic| diagnostic.severity != Severity::Note);
        self.problems.extend(errors.map(diagnostic_line).chain(self.run.end.clone()));
        self.problems.extend(self.run.skipped().map(|skipped| format!("{:?} is impossible", skipped.action)));
    }

    /// Returns whether the step reached its goal.
    fn play_step(&mut self, index: usize, step: &DemoStep) -> bool {
        let number = index + 1;
        self.read_texts(step);
        if let Err(error) = self.guide.start_step(&mut self.run, self.place) {
            self.problems.push(format!("step {number} can't start: {error}"));
            return false;
        }
        let start = self.run.record().steps.get(index);
        let acts = step.all_actions().any(|action| !matches!(action, DemoAction::WaitMs(_)));
        if start.is_none_or(|start| start.actions.is_empty() && acts) {
            self.problems.push(format!("the actions of step {number} do nothing at {}", self.place.at));
            return false;
        }
        let is_reached = self.finish_step(index, number);
        let scene = self.guide.scene(&self.run, index);
        if is_reached && step.has_scene() && scene.is_none_or(|scene| scene.place.at >= self.place.at) {
            self.problems.push(format!("the scene of step {number} doesn't end before the step does"));
        }
        is_reached
    }

    /// Returns whether a started step reaches its goal. Messages call it by its `number`.
    fn finish_step(&mut self, index: usize, number: usize) -> bool {
        let (place, result) = loop {
            match self.guide.outcome(&self.run, index) {
                StepOutcome::Pending => self.advance(self.run.known_until() + SLICE),
                StepOutcome::Reached { place, result } => break (place, Some(result)),
                StepOutcome::Missed { place } => break (place, None),
            }
        };
        self.move_to(place);
        self.draw(number);
        match &result {
            Some(result) => self.check_text(result),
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
        for template in templates {
            let text = self.guide.text(&self.run, self.place, template);
            self.check_text(&text);
            if self.is_original {
                self.lines.push(format!("  > {text}"));
            }
        }
    }

    fn press(&mut self, button: &DemoButton) {
        if self.guide.is_enabled(&self.run, self.place, button) {
            let label = self.guide.text(&self.run, self.place, &button.label);
            self.check_text(&label);
            let pressed = self.guide.press(&mut self.run, self.place, button);
            self.problems.extend(pressed.err().map(|error| error.to_string()));
            self.wait(BUTTON_PAUSE);
        }
    }

    fn wait(&mut self, duration: Time) {
        let until = self.place.at + duration;
        self.advance(until);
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

    fn advance(&mut self, until: Time) {
        while let Some(request) = self.run.request(until) {
            for view in self.run.apply(self.simulator.slice(request)).views {
                let is_complete = |(title, text): (String, String)| !(title + &text).contains(UNKNOWN_VALUE);
                self.unseen_captions
                    .retain(|caption| !caption.describe(&self.run.trace, &view).is_some_and(is_complete));
            }
        }
    }

    fn check_text(&mut self, text: &str) {
        if text.contains(UNKNOWN_VALUE) {
            self.problems.push(format!("a placeholder names nothing in {text:?}"));
        }
    }

    fn report_unused(&mut self) {
        if !self.is_original {
            return;
        }
        for DemoCaption { title, .. } in &self.unseen_captions {
            self.problems.push(format!("the caption {title:?} never appears with all placeholders filled"));
        }
        for DemoButton { label, .. } in &self.unusable_buttons {
            self.problems.push(format!("the button {label:?} is never enabled"));
        }
    }

    fn draw(&mut self, step: usize) {
        let (mut views, mut history) = (CurrentViews::default(), PictureHistory::default());
        for view in &self.run.views {
            views.apply(view);
            let part = views.get(view.process).and_then(|view| view.get(PICTURE_FIELD));
            history.add(view.event, view.at, Some(view.process), part.cloned());
        }
        let data = history.data(&self.run.trace, self.place.event_count(&self.run.trace));
        let flaw = data.as_ref().and_then(|data| check_drawing(data).err());
        self.problems.extend(flaw.map(|flaw| format!("the picture after step {step} has a flaw: {flaw}")));
        self.pictures.push(data);
    }

    fn write_views(&mut self) {
        let (mut views, count) = (CurrentViews::default(), self.place.event_count(&self.run.trace));
        for view in self.run.views.iter().take_while(|view| view.event.index() < count) {
            views.apply(view);
        }
        for (id, process) in (0..).zip(&self.run.trace.processes) {
            let Some(mut view) = views.get(ProcessId(id)).cloned() else { continue };
            if let Value::Map(fields) = &mut view {
                fields.retain(|(name, _)| name != PICTURE_FIELD);
            }
            self.lines.push(format!("      {} {view}", process.name));
        }
    }
}
