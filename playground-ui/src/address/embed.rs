//! The address of an embed, which is the same page with `view=embed`. `www/embed.js` runs in the page around it, and
//! `www/browser/embedded.js` exchanges messages with that (`docs/embedding.md`).

use super::{Address, Parameter, ParameterRole, SHOWN};
use std::ops::RangeInclusive;

const EMBED: &str = "embed";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EmbedControls {
    Full,
    /// Shows the guided steps of a demo, or the lesson of a task.
    Steps,
    /// Leaves all explaining to the article.
    None,
    /// Shows only the scene, the sentence of a step, and this control.
    Figure(FigureControl),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FigureControl {
    Play,
    /// The figure plays by itself while it is in view, and has Pause.
    Loop,
    /// The figure loops until the first touch. Then it runs without end, with the demo's buttons and slider.
    Live,
    Slider,
    /// The figure has no control, because the page around it sets the step.
    Host,
}

impl Address {
    /// Returns `None` unless this is the address of an embed.
    #[must_use]
    pub fn embed_controls(&self) -> Option<EmbedControls> {
        (self.get(Parameter::View) == Some(EMBED)).then(|| match self.get(Parameter::Controls) {
            Some("full") => EmbedControls::Full,
            Some("none") => EmbedControls::None,
            Some("play") => EmbedControls::Figure(FigureControl::Play),
            Some("loop") => EmbedControls::Figure(FigureControl::Loop),
            Some("live") => EmbedControls::Figure(FigureControl::Live),
            Some("slider") => EmbedControls::Figure(FigureControl::Slider),
            Some("host") => EmbedControls::Figure(FigureControl::Host),
            _ => EmbedControls::Steps,
        })
    }

    /// Returns the indices of the steps that a small figure shows.
    #[must_use]
    pub fn figure_steps(&self) -> Option<RangeInclusive<usize>> {
        matches!(self.embed_controls()?, EmbedControls::Figure(_))
            .then(|| self.get(Parameter::Steps).and_then(step_range).unwrap_or(0..=usize::MAX))
    }

    /// Returns the index of the step at which a demo opens. Addresses count from 1.
    #[must_use]
    pub fn step(&self) -> usize {
        let step = self.get(Parameter::Step).and_then(step_index).unwrap_or(0);
        self.figure_steps().map_or(step, |range| step.clamp(*range.start(), *range.end()))
    }

    /// Returns the address of an embed of this page.
    #[must_use]
    pub fn embedded(&self) -> Self {
        let embed = Self::from(self.route.clone()).with(Parameter::View, EMBED);
        self.parameters().fold(embed, |embed, (parameter, value)| embed.with(parameter, value))
    }

    /// Returns the address at which the site shows what this embed shows.
    #[must_use]
    pub fn on_site(&self) -> Self {
        let roles = [ParameterRole::Content, ParameterRole::Place, ParameterRole::Page];
        let address = Self::from(self.route.clone()).with_all(self, &roles);
        match self.embed_controls() {
            // Its `step` is a position of the slider.
            Some(EmbedControls::Figure(FigureControl::Slider)) => address.with(Parameter::Step, ""),
            Some(EmbedControls::Figure(_)) => address
                .with_number(Parameter::Step, Some((self.step() as u64).saturating_add(1)))
                .with(Parameter::Result, SHOWN),
            _ => address,
        }
    }
}

fn step_index(number: &str) -> Option<usize> {
    Some(number.trim().parse::<u64>().ok()?.saturating_sub(1).try_into().unwrap_or(usize::MAX))
}

/// Reads "3" or "2-4".
fn step_range(text: &str) -> Option<RangeInclusive<usize>> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    Some(step_index(first)?..=step_index(last)?).filter(|range| !range.is_empty())
}
