//! Lists literature references, as links if they have a URL.

use tracks::Citation;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SourceListProps {
    pub list: Vec<Citation>,
}

#[component]
pub fn SourceList(props: &SourceListProps) -> Html {
    let source = |reading: &Citation| {
        let has_url = reading.url.starts_with("https://") || reading.url.starts_with("http://");
        html! {
            <li key={reading.title.clone()}>
                if has_url {
                    <a href={reading.url.clone()} target="_blank" rel="noopener noreferrer">
                        { reading.title.clone() }
                    </a>
                } else {
                    { reading.title.clone() }
                }
            </li>
        }
    };
    html! { <ul class="sources">{ for props.list.iter().map(source) }</ul> }
}
