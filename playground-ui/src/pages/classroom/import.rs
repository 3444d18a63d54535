//! The import for Canvas or Moodle: the choice of its column, the students whom it leaves out, and its button.

use crate::components::form::{labelled, select_option};
use crate::components::{Notice, NoticeLevel, file_stem, save_or_alert};
use crate::strings::classroom::import as texts;
use grading::{ColumnChoice, Gradebook, Roster};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The teacher's own choice. Until there is one, the title of the assignment decides.
type ChosenColumn = UseStateHandle<Option<ColumnChoice>>;

pub fn import_card(
    file: &str,
    roster: &Roster,
    book: &Gradebook,
    title: &str,
    chosen: &ChosenColumn,
) -> Html {
    let choice = (**chosen).clone().unwrap_or_else(|| roster.default_column(title));
    let column = roster.column(&choice, book.tasks.len());
    let selected = column.as_ref().map_or(&choice, |column| &column.choice);
    let is_done = book.waiting().is_empty();
    let onclick = column.as_ref().ok().filter(|_| is_done).map(|column| {
        let name = file_stem(&format!("{} {title}", roster.platform())) + ".csv";
        let csv = roster.to_csv(book, column);
        Callback::from(move |_| _ = save_or_alert(&name, csv.as_bytes()))
    });
    let status = match &column {
        Ok(column) => html! {
            <>
                <p>{ roster.import_summary(book, column) }</p>
                { for roster.import_notes(book, column).into_iter().map(|note| html! { <p class="quiet">{ note }</p> }) }
            </>
        },
        Err(reason) => html! { <Notice level={NoticeLevel::Warning} title={reason.clone()} /> },
    };
    html! {
        <div class="card grade-import" data-test="import">
            <h3>{ texts::title(roster.platform()) }</h3>
            <div class="field-row">
                { labelled(&texts::column(file), column_select(roster.column_choices(title), selected, chosen)) }
                <button type="button" class="button" disabled={onclick.is_none()} {onclick}>{ texts::save(roster.platform()) }</button>
            </div>
            { status }{ left_out(book) }
        </div>
    }
}

fn column_select(choices: Vec<ColumnChoice>, selected: &ColumnChoice, chosen: &ChosenColumn) -> Html {
    let label = |choice: &ColumnChoice| match choice {
        ColumnChoice::Existing(heading) => heading.clone(),
        ColumnChoice::New(title) => texts::new_column(title),
    };
    let value = if choices.contains(selected) { label(selected) } else { String::new() };
    let options: Html =
        choices.iter().map(label).map(|text| select_option(&text, &text, text == value)).collect();
    let chosen = chosen.setter();
    let onchange = move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        chosen.set(choices.iter().find(|choice| label(choice) == value).cloned());
    };
    html! {
        <select class="field" {onchange} ~value={value.clone()}>
            <option value="" disabled=true selected={value.is_empty()}>{ texts::CHOOSE }</option>{ options }
        </select>
    }
}

fn left_out(book: &Gradebook) -> Html {
    let rows = book.rows.iter().filter(|row| book.left_out_note(row).is_some());
    let names: Vec<String> = rows.map(|row| row.hand_in.label()).collect();
    html! { if !names.is_empty() { <p class="quiet">{ texts::left_out(&names) }</p> } }
}
