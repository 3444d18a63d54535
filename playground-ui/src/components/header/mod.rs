//! The header of every page, with navigation and the menu.

pub mod backup;
pub mod footer;
pub mod help;
pub mod hunts;
mod report;
pub mod unsaved;

use super::controls::dom::{find_in_page, focus, targets};
use super::controls::icon::{Icon, IconKind, MAGNIFIER};
use super::controls::more::{InMenu, MenuGroup, MoreMenu, with_menu};
use crate::address::{Address, Link, Route, use_address, use_visit};
use crate::components::controls::keys::shortcut;
use crate::components::lazy::{AppPart, lazy};
use crate::hooks::{HEADING_ID, Theme, ThemeChoice, use_event_count};
use crate::host::PageHost;
use crate::strings::session::{demos, sandbox};
use crate::strings::{self, common};
use backup::BackupMenu;
use gloo::events::EventListener;
use help::Help;
use hunts::HuntMenu;
use report::ReportMenu;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct HeaderProps {
    /// Page-specific content for the middle of the header. It replaces the links to the sections.
    #[prop_or_default]
    pub children: Children,
    /// Receives the menu's element, for a page that puts its own controls there.
    #[prop_or_default]
    pub menu: Option<NodeRef>,
    /// The page's main controls, which stand before the menu.
    #[prop_or_default]
    pub tools: Html,
    /// The label and the action of the skip link, if it shouldn't lead to the page's heading.
    #[prop_or_default]
    pub skip: Option<(&'static str, Callback<()>)>,
}

/// Returns the element for the menu of the page's header. An embed has no menu.
#[hook]
pub fn use_page_menu() -> Option<NodeRef> {
    let menu = use_node_ref();
    (!PageHost::current().is_embed()).then_some(menu)
}

#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let help = use_state(|| false);
    let set_help = use_callback(help.setter(), |is_open, help| help.set(is_open));
    use_help_shortcut(&help);
    use_visit();
    let host = PageHost::current();
    let own_menu = use_node_ref();
    let menu = props.menu.as_ref().unwrap_or(&own_menu);
    if host.is_embed() {
        return embed_bar(html! { <>{ props.children.clone() }<HuntMenu />{ props.tools.clone() }</> });
    } else if !host.has_site {
        return html! { <header class="bar"><span class="bar-home"><Logo />{ strings::NAME }</span><div class="bar-middle" /><ThemeSwitch /></header> };
    }
    let bar = html! {
        <header class="bar">
            if !crate::prerender::IS_ACTIVE { { skip_link(props) } }
            <Link to={Route::Home} classes="bar-home">
                <Logo />
                <span class="bar-name">{ strings::NAME }</span>
            </Link>
            <div class="bar-middle">
                if props.children.is_empty() {
                    <nav class="bar-links" aria-label={common::SECTIONS}><SectionLinks /></nav>
                } else {
                    { props.children.clone() }
                }
            </div>
            if props.children.is_empty() { { search_link() } }
            <HuntMenu />
            { props.tools.clone() }
            <MoreMenu node={menu.clone()} />
            <BackupMenu />
            if !crate::prerender::IS_ACTIVE { <ReportMenu /> }
            <InMenu group={MenuGroup::Site}>
                <button type="button" class="button" onclick={set_help.reform(|_| true)}>{ common::HELP }</button>
                <div class="more-sections"><SectionLinks /><Link to={Route::Search}>{ strings::search::TITLE }</Link></div>
                <ThemeSwitch />
            </InMenu>
            <Help open={*help} on_close={set_help.reform(|()| false)} />
        </header>
    };
    with_menu(Some(menu), bar)
}

/// The address holds the route, so the link can't name its target there.
fn skip_link(props: &HeaderProps) -> Html {
    let to_heading = Callback::from(|()| focus(find_in_page(&format!("#{HEADING_ID}"))));
    let (label, skip) = props.skip.clone().unwrap_or((common::SKIP, to_heading));
    let onclick = skip.reform(|event: MouseEvent| event.prevent_default());
    html! { <a class="skip-link" href={Address::current().to_string()} {onclick}>{ label }</a> }
}

/// Shows the header of a page that the player has too. An embed then needs none of the site's menus.
pub fn player_header(content: Option<Html>) -> Html {
    html! { <PlayerHeader children={Children::new(Vec::from_iter(content))} /> }
}

#[component]
fn PlayerHeader(HeaderProps { children, .. }: &HeaderProps) -> Html {
    use_visit();
    let host = PageHost::current();
    if host.is_embed() {
        return embed_bar(children.iter().collect());
    }
    lazy(AppPart::SiteHeader, yew::props!(HeaderProps { children: children.clone() }))
}

fn embed_bar(content: Html) -> Html {
    html! { <header class="bar">{ content }<SiteLink /></header> }
}

/// It follows all that the reader does.
#[component]
fn SiteLink() -> Html {
    use_event_count(&["netsplit-amended", "popstate"]);
    html! { <Link to={Address::current().on_site()} classes="bar-home"><Logo /><span>{ strings::embed::OPEN }</span></Link> }
}

/// As a link, the search works before the app has started. Its page puts the focus into the field.
fn search_link() -> Html {
    html! {
        <Link to={Route::Search} classes="bar-search">
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={MAGNIFIER} /></svg>
            <span>{ strings::search::TITLE }</span>
        </Link>
    }
}

/// The context that names the section of the site in which the open demo is listed.
#[derive(Clone, PartialEq, Eq)]
pub struct DemoSection(pub Route);

#[component]
fn SectionLinks() -> Html {
    let of_demo = use_context::<DemoSection>().map_or(Route::Demos, |section| section.0);
    let section = match use_address().route {
        Route::Demo { .. } | Route::MakeDemo => of_demo,
        Route::Puzzles => Route::Challenges,
        Route::Assign | Route::Grade | Route::Lecture => Route::Teach,
        Route::Chapter { .. } => Route::Manual,
        Route::Path { .. } | Route::Track { .. } | Route::Task { .. } => Route::Course,
        other => other,
    };
    let link = |(route, label): (Route, &str)| {
        let current = (section == route).then_some("true");
        html! { <a href={format!("#{}", route.to_path())} aria-current={current}>{ label }</a> }
    };
    let sections = [
        (Route::Course, common::COURSE),
        (Route::Challenges, strings::challenge::SECTION),
        (Route::Projects, strings::project::TITLE),
        (Route::Demos, demos::TITLE),
        (Route::Sandbox, sandbox::TITLE),
        (Route::Teach, common::TEACH),
        (Route::Manual, strings::manual::TITLE),
    ];
    Html::from_iter(sections.map(link))
}

/// Opens the help on `?`, but only while the run view has the focus. A global single-key shortcut would
/// disturb typing and speech input.
#[hook]
fn use_help_shortcut(help: &UseStateHandle<bool>) {
    let help = help.clone();
    use_effect_with((), move |()| {
        let document = crate::browser::document();
        let listener = document.map(|document| {
            EventListener::new(&document, "keydown", move |event| {
                let is_help_key =
                    event.dyn_ref::<KeyboardEvent>().is_some_and(|event| shortcut(event) == "?");
                if is_help_key
                    && targets(event, "[data-shortcuts]")
                    && !targets(event, "input, select, textarea, dialog")
                    && !event.default_prevented()
                {
                    help.set(true);
                }
            })
        });
        move || drop(listener)
    });
}

/// The logo shows a partitioned cluster.
#[component]
fn Logo() -> Html {
    html! {
        <svg class="logo" width="26" viewBox="0 0 32 32" aria-hidden="true" focusable="false">
            <path class="logo-link" d="M8 8v16M8 8l9 3M8 24l9-3" />
            <path class="logo-cut" d="M21 3l-4 9 5 4-5 5 3 8" />
            <circle cx="8" cy="8" r="4" /><circle cx="8" cy="24" r="4" /><circle cx="26" cy="16" r="4" />
        </svg>
    }
}

#[component]
fn ThemeSwitch() -> Html {
    let Some(theme) = use_context::<Theme>() else { return Html::default() };
    let option = |choice: ThemeChoice| {
        let (name, icon) = match choice {
            ThemeChoice::Auto => (common::THEME_AUTO, IconKind::Auto),
            ThemeChoice::Light => (common::THEME_LIGHT, IconKind::Sun),
            ThemeChoice::Dark => (common::THEME_DARK, IconKind::Moon),
        };
        let on_click = theme.set_choice.reform(move |_: MouseEvent| choice);
        html! {
            <button key={choice.slug()} type="button" aria-pressed={(theme.choice == choice).to_string()}
                aria-label={name} title={name} data-theme-choice={choice.slug()} onclick={on_click}>
                <Icon {icon} />
            </button>
        }
    };
    html! {
        <div class="switch" role="group" aria-label={common::THEME}>{ for ThemeChoice::ALL.map(option) }</div>
    }
}
