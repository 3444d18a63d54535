//! Links to the pages of the site.

use super::{Address, Route};
use yew::html::IntoPropValue;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LinkProps {
    pub to: Address,
    #[prop_or_default]
    pub classes: Classes,
    pub children: Html,
}

impl IntoPropValue<Address> for Route {
    fn into_prop_value(self) -> Address {
        self.into()
    }
}

#[component]
pub fn Link(LinkProps { to, classes, children }: &LinkProps) -> Html {
    html! { <a href={to.to_string()} class={classes.clone()}>{ children.clone() }</a> }
}

/// The target of a link, with its title.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Destination {
    pub to: Address,
    pub title: AttrValue,
}

impl Destination {
    pub fn new(to: impl Into<Address>, title: &str) -> Self {
        Self { to: to.into(), title: title.to_owned().into() }
    }
}
