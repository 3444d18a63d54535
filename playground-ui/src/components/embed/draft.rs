//! Turns the run on screen into a draft for the demo editor.

use super::EmbedFormProps;
use crate::address::{Address, Parameter, Route};
use crate::session::LiveSession;
use crate::store::demos;
use crate::strings::embed as texts;
use tracks::RunAddress;
use tracks::demo::{
    DemoText, RESULT_PROMPT, StepMoment, record_sentence, settings_of_run, settings_of_setup,
};

/// Returns the address at which the editor has this run. `start` is the place that the dialog has chosen.
pub fn editor_address(props: &EmbedFormProps, start: Option<&Address>) -> Result<Address, &'static str> {
    let text = match (&props.route, &props.session) {
        (Route::Demo { slug }, _) => return Ok(Address::parse(&demos::draft_id(slug))),
        (Route::SharedDemo, _) => shared_file().ok_or(texts::NO_DRAFT)?,
        (_, Some(session)) => of_session(session)?,
        (_, None) => {
            let start = start.expect("a task can always be embedded");
            let run =
                start.clone().with(Parameter::Program, start.get(Parameter::Program).unwrap_or("solution"));
            let address = RunAddress::parse(&run.to_string());
            settings_of_run(&props.title, &address.expect("the address names a task and a program"))
        }
    };
    DemoText::check_size(text.len()).or(Err(texts::NO_DRAFT))?;
    Ok(demos::add(&text))
}

fn shared_file() -> Option<String> {
    DemoText::decode(&links::decode_bytes(Address::current().get(Parameter::File)?).ok()?).ok()
}

/// The viewer's actions become the first step.
fn of_session(session: &LiveSession) -> Result<String, &'static str> {
    let state = session.state();
    let title = &session.demo.card.title;
    let mut text = DemoText::default();
    let settings = match state.start().cluster() {
        Some(_) if state.module().is_some() => None,
        Some(setup) => {
            text.program = setup.program.clone().unwrap_or_default();
            settings_of_setup(title, setup, session.animator.slowdown())
        }
        None => state
            .source()
            .and_then(|source| source.address.as_ref())
            .map(|address| settings_of_run(title, address)),
    };
    text.settings = settings.ok_or(texts::NO_DRAFT)?;
    let actions = &state.run.record().actions;
    if let Some(last) = actions.last() {
        let end = StepMoment::of_place(&state.run.trace, state.place().max(last.place));
        text.settings +=
            &record_sentence(&state.run.trace, actions, state.first_place(), end, RESULT_PROMPT)?;
    }
    Ok(text.join())
}
