//! The reference of `sim` and the comparison of two programs. The editor's bundle draws both, so that the page
//! itself doesn't grow by their data and code.

use super::{BundleStatus, use_bundle};
use crate::components::controls::code::CodeBlock;
use crate::editor::BundleWidget;
use crate::strings::widgets as texts;
use web_sys::Element;
use worker_api::Submission;
use yew::prelude::*;

#[derive(Properties, PartialEq, Eq)]
pub struct ApiReferenceProps {
    /// A fault schedule imports other names than a node's program.
    #[prop_or_default]
    pub submission: Submission,
}

/// The reference scrolls inside its parent, if that has a height.
#[component]
pub fn ApiReference(props: &ApiReferenceProps) -> Html {
    html! {
        <Widget widget={BundleWidget::Reference(props.submission)} name="api-reference">
            <p class="editor-note">{ texts::NO_REFERENCE }</p>
        </Widget>
    }
}

#[derive(Properties, PartialEq, Eq)]
pub struct SolutionDiffProps {
    pub own: AttrValue,
    pub reference: AttrValue,
}

#[component]
pub fn SolutionDiff(SolutionDiffProps { own, reference }: &SolutionDiffProps) -> Html {
    let widget = BundleWidget::Diff { own: own.to_string(), reference: reference.to_string() };
    html! {
        <Widget {widget} name="solution-diff">
            <p class="editor-note">{ texts::NO_DIFF }</p>
            <CodeBlock text={reference} python=true />
        </Widget>
    }
}

#[derive(Properties, PartialEq, Eq)]
pub struct VersionDiffProps {
    pub current: AttrValue,
    pub version: AttrValue,
}

/// Shows the lines in which another version differs from the current program.
#[component]
pub fn VersionDiff(VersionDiffProps { current, version }: &VersionDiffProps) -> Html {
    let widget = BundleWidget::VersionDiff { own: current.to_string(), reference: version.to_string() };
    html! { <Widget {widget} name="version-diff"><CodeBlock text={version} python=true /></Widget> }
}

#[derive(Properties, PartialEq)]
struct WidgetProps {
    widget: BundleWidget,
    /// The class and the `data-test` attribute.
    name: &'static str,
    /// These show instead of the widget if the bundle doesn't load.
    children: Html,
}

#[component]
fn Widget(props: &WidgetProps) -> Html {
    let host = use_node_ref();
    let bundle = use_bundle();
    let element = host.clone();
    let set_bundle = bundle.setter();
    use_effect_with((props.widget.clone(), *bundle), move |(widget, bundle)| {
        let host = element.cast::<Element>().filter(|_| *bundle == BundleStatus::Loaded);
        let remove = host.as_ref().and_then(|host| widget.mount(host));
        if host.is_some() && remove.is_none() {
            set_bundle.set(BundleStatus::Failed);
        }
        move || remove.into_iter().for_each(|remove| remove())
    });
    html! {
        <div class={props.name} data-test={props.name}>
            <div ref={host} class="editor-host" hidden={*bundle != BundleStatus::Loaded} />
            if *bundle == BundleStatus::Loading {
                <p class="editor-note" role="status">{ texts::LOADING }</p>
            } else if *bundle == BundleStatus::Failed {
                { props.children.clone() }
            }
        </div>
    }
}
