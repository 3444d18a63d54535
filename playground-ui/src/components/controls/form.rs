//! Fields for forms. The browser keeps and validates their values, and [`FormValues`] reads them by name.

use std::ops::RangeInclusive;
use web_sys::{FormData, HtmlFormElement};
use yew::prelude::*;

/// A tablet's keyboard types one of these for `"`, depending on its language.
pub const CURLY_QUOTES: [char; 5] = ['“', '”', '„', '«', '»'];

pub struct FormValues(FormData);

impl FormValues {
    /// Returns `None` if a field is invalid. The browser then tells the user why.
    pub fn read(form: &NodeRef) -> Option<Self> {
        form.cast::<HtmlFormElement>().filter(HtmlFormElement::report_validity)?;
        Self::read_unchecked(form)
    }

    /// Also returns invalid values, so that the page can say what is wrong with them.
    pub fn read_unchecked(form: &NodeRef) -> Option<Self> {
        FormData::new_with_form(&form.cast()?).ok().map(Self)
    }

    /// Returns `None` for a field that is missing, empty or not checked.
    pub fn text(&self, name: &str) -> Option<String> {
        self.0.get(name).as_string().filter(|text| !text.trim().is_empty())
    }

    pub fn number<T: TryFrom<i64>>(&self, name: &str) -> Option<T> {
        // Browsers also accept whole numbers such as `1e3`.
        T::try_from(js_sys::parse_float(&self.text(name)?) as i64).ok()
    }
}

pub fn labelled(label: &str, field: Html) -> Html {
    html! { <label class="form-field"><span>{ label }</span>{ field }</label> }
}

/// The label is also the name of the field.
pub fn number_field(label: &'static str, value: i64, range: RangeInclusive<i64>) -> Html {
    let field = html! {
        <input class="field" type="number" name={label} required=true min={range.start().to_string()}
            max={range.end().to_string()} ~defaultValue={value.to_string()} />
    };
    labelled(label, field)
}

/// The label is also the name of the field.
pub fn select_field(label: &'static str, options: Html) -> Html {
    labelled(label, html! { <select class="field" name={label}>{ options }</select> })
}

pub fn select_option(value: &str, label: &str, selected: bool) -> Html {
    html! { <option value={value.to_owned()} {selected}>{ label }</option> }
}

pub fn checkbox(name: &str, is_checked: bool) -> Html {
    html! {
        <label class="form-check">
            <input type="checkbox" name={name.to_owned()} ~defaultChecked={is_checked} />{ name }
        </label>
    }
}
