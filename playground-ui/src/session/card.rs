//! The open step of a demo as the page shows it.

use super::SessionState;
use super::steps::OpenStep;
use picture::Sentence;
use worker_api::live::Place;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum StepPhase {
    /// The scene is set, and the step waits for the viewer.
    #[default]
    Ready,
    /// The step speaks of something that doesn't exist now, such as a leader that the viewer has crashed.
    OffScript,
    Running,
    /// Holds the text that explains the result.
    Reached(String),
    Missed,
    /// All steps are over.
    Finished,
    /// The slider's run has taken the place of the step. Holds its result, which is empty before its end.
    Slider(String),
}

/// The open step, with all placeholders filled in.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StepCard {
    pub index: usize,
    pub phase: StepPhase,
    pub text: String,
    pub question: String,
    pub choices: Vec<String>,
    pub answer: Option<usize>,
    pub prediction: Option<usize>,
    pub button: String,
    pub roles: Vec<(String, String)>,
    /// The caption of the poster, as long as that stands in for the picture.
    pub preview: String,
    /// The words that the author has chosen to mark.
    pub marks: Option<Vec<String>>,
    /// The viewer has acted, and hasn't gone back to the steps yet.
    pub is_experiment: bool,
}

impl StepCard {
    /// Returns the sentence whose things the scene emphasises.
    pub fn sentence(&self) -> Sentence {
        let text = match &self.phase {
            _ if self.is_experiment => String::new(),
            _ if !self.preview.is_empty() => self.preview.clone(),
            StepPhase::Ready | StepPhase::Running => format!("{} {}", self.text, self.question),
            StepPhase::Reached(result) => self
                .answer
                .map_or_else(|| result.clone(), |answer| format!("{result} {}", self.choices[answer])),
            StepPhase::Slider(result) => result.clone(),
            StepPhase::OffScript | StepPhase::Missed | StepPhase::Finished => String::new(),
        };
        let in_text =
            |marks: &Vec<String>| marks.iter().filter(|mark| text.contains(*mark)).cloned().collect();
        Sentence { marks: self.marks.as_ref().map(in_text), text }
    }

    pub fn is_prediction_right(&self) -> Option<bool> {
        Some(self.prediction? == self.answer?)
    }
}

impl SessionState {
    pub fn step_card(&self) -> StepCard {
        let OpenStep { index, phase } = self.steps.open.clone();
        let has_acted = !self.actions_by_hand().is_empty();
        let is_experiment = self.is_experiment();
        let slider = self.slider_position().map(|position| &self.demo.slider[position].step);
        let Some(step) = slider.or(self.demo.steps.get(index)) else {
            return StepCard { index, phase: StepPhase::Finished, is_experiment, ..StepCard::default() };
        };
        // A text names the nodes as they were before the scene, which may have crashed them.
        let start = self.run.record().steps.get(index).filter(|start| start.place <= self.place());
        let place = start.map_or(self.place(), |start| start.place);
        let fill = |template: &String| {
            if step.is_literal {
                template.clone()
            } else {
                self.steps.guide.borrow_mut().text(&self.run, place, template)
            }
        };
        let text = fill(&step.text);
        let button = fill(&step.button);
        let question = step.question.as_ref().map(fill).unwrap_or_default();
        let mut templates = step.question.iter().chain([&step.text, &step.button]);
        let has_gap = !step.is_literal
            && !templates.all(|text| self.steps.guide.borrow_mut().applies(&self.run, place, text));
        StepCard {
            index,
            phase: if has_gap && phase == StepPhase::Ready { StepPhase::OffScript } else { phase },
            text,
            question,
            choices: step.choices.iter().map(fill).collect(),
            answer: step.choices.iter().position(|choice| Some(choice) == step.answer.as_ref()),
            prediction: self.steps.prediction.filter(|(step, _)| *step == index).map(|(_, choice)| choice),
            button,
            marks: step.marks.as_ref().map(|marks| {
                marks.iter().map(|mark| self.guide.borrow_mut().text(&self.run, self.place(), mark)).collect()
            }),
            is_experiment,
            // A step's role can state a fact, such as a clock's skew, that the viewer has changed since.
            roles: if has_acted { Vec::new() } else { step.roles.clone() },
            preview: self.preview().map(|preview| preview.poster.caption.clone()).unwrap_or_default(),
        }
    }

    fn is_experiment(&self) -> bool {
        !self.actions_by_hand().is_empty() && !self.steps.has_resumed
    }

    /// Returns the latest place of the open step that is known before it plays, so it is the same from the question to the
    /// result. For the slider, that is the end of its run. Returns `None` while the viewer follows no step.
    pub fn known_place_of_step(&self) -> Option<Place> {
        let index = self.open_step().filter(|_| !self.is_experiment() && !self.has_left_fixed_run())?;
        if self.slider_position().is_some() {
            return self.last_end();
        }
        let end = self.demo.steps.get(index)?.stop_at.filter(|_| self.judged.is_some());
        let start = self.run.record().steps.get(index);
        end.map(|end| end.0).or(start.map(|start| start.place)).or(self.last_end())
    }

    /// Returns `None` unless the session shows a run of the demo's slider.
    pub fn slider_position(&self) -> Option<usize> {
        self.demo.slider_position(self.run.record())
    }
}
