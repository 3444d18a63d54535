//! The panel beside a task's live run, which chooses its scenario and its programs. Each choice is another address.

use super::address::{label, saved_program, shared_link};
use crate::address::{Address, Link, Route};
use crate::components::form::{labelled, select_option};
use crate::components::render_code_spans;
use crate::store::assignment;
use crate::strings::live_run as texts;
use crate::strings::session::guide;
use std::rc::Rc;
use trace::{ScenarioReport, capitalize};
use tracks::{ProgramName, RunAddress, Task};
use web_sys::HtmlSelectElement;
use worker_api::ScenarioInfo;
use yew::prelude::*;

pub fn choices(
    task: &Rc<Task>,
    address: &RunAddress,
    scenarios: &[ScenarioInfo],
    shown: &ScenarioReport,
) -> Html {
    let select = |name, options: Html, change: fn(&mut RunAddress, &str)| {
        let task = Rc::clone(task);
        let onchange = move |event: Event| {
            let value = event.target_unchecked_into::<HtmlSelectElement>().value();
            change_address(&task, |address| change(address, &value));
        };
        labelled(
            name,
            html! { <select class="field" id={name.replace(' ', "-")} {onchange}>{ options }</select> },
        )
    };
    let nothing = select_option("", texts::NOTHING, address.programs.len() == 1);
    let second = Html::from_iter([nothing, program_options(task, address, 1)]);
    let mistakes = address
        .programs
        .iter()
        .filter_map(|name| task.mistake(name))
        .filter(|_| assignment::offers_hints(&task.id));
    html! {
        <form class="run-choices" aria-label={texts::CHOICES}>
            { select(texts::SCENARIO, scenario_options(scenarios, shown), choose_scenario) }
            { select(texts::PROGRAM, program_options(task, address, 0), choose_first_program) }
            { select(texts::BESIDE, second, choose_second_program) }
            { for mistakes.map(|mistake| html! { <p><span class="quiet">{ texts::ABOUT_MISTAKE }</span>{ " " }{ render_code_spans(&mistake.explanation) }</p> }) }
            <Link to={Route::parse(&task.id)}>{ guide::BUILD }</Link>
        </form>
    }
}

/// A choice changes the browser's address, because the run in view can still be that of the choice before.
fn change_address(task: &Task, change: impl FnOnce(&mut RunAddress)) {
    // If the viewer has just typed a wrong address, the page is about to explain that.
    let Some(mut address) = Address::current().run_of(&task.id) else { return };
    change(&mut address);
    Address::from(&address).open();
}

fn choose_scenario(address: &mut RunAddress, name: &str) {
    address.scenario = Some(name.to_owned());
    address.seed = None;
}

fn choose_first_program(address: &mut RunAddress, name: &str) {
    if let Some(first) = address.programs.first_mut() {
        *first = ProgramName::parse(name);
    }
}

/// The choice "nothing" has an empty name.
fn choose_second_program(address: &mut RunAddress, name: &str) {
    address.programs.truncate(1);
    address.programs.extend((!name.is_empty()).then(|| ProgramName::parse(name)));
}

/// A hunt is listed only while its run is shown.
fn scenario_options(scenarios: &[ScenarioInfo], shown: &ScenarioReport) -> Html {
    let is_hunt = scenarios.iter().all(|info| info.name != shown.scenario);
    let listed =
        scenarios.iter().map(|info| select_option(&info.name, &info.title, info.name == shown.scenario));
    listed.chain(is_hunt.then(|| select_option(&shown.scenario, &shown.title, true))).collect()
}

fn program_options(task: &Task, address: &RunAddress, side: usize) -> Html {
    let link = shared_link(address).expect("the run has opened with this link");
    let saved = saved_program(task);
    let shared = link.as_ref().and_then(|link| link.program.as_ref());
    let own = (shared.is_some() || saved != task.starter).then_some(ProgramName::Own);
    let option = |name: ProgramName| {
        let is_shared = name == ProgramName::Own && shared.is_some_and(|program| *program != saved);
        let text = if is_shared { texts::SHARED.to_owned() } else { label(&name) };
        select_option(&name.to_string(), &capitalize(&text), address.programs.get(side) == Some(&name))
    };
    own.into_iter().chain(task.program_names()).map(option).collect()
}
