//! The footer of the run view, with the statistics and the digest of the run.

use crate::components::controls::copy::CopyButton;
use crate::state::IndexedRun;
use crate::strings::task::{statistics as labels, view as texts};
use trace::with_commas;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct StatisticsProps {
    pub run: IndexedRun,
}

#[component]
pub fn StatisticsLine(props: &StatisticsProps) -> Html {
    let report = &props.run.report;
    let statistics = &report.statistics;
    let digest = report.digest.to_string();
    let entry = |name: &'static str, value: String| html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> };
    html! {
        <footer class="statistics" data-test="statistics">
            <dl>
                { entry(labels::DURATION, statistics.duration.label()) }
                { entry(labels::EVENTS, with_commas(statistics.events)) }
                { entry(labels::MESSAGES, with_commas(statistics.sent)) }
                { entry(labels::LOST, with_commas(statistics.dropped)) }
                { entry(labels::OPERATIONS, with_commas(statistics.operations)) }
                { entry(labels::SUCCEEDED, with_commas(statistics.succeeded)) }
            </dl>
            <p class="digest" title={texts::DIGEST_TITLE}>
                <span>{ texts::DIGEST }</span><code data-test="digest">{ digest.clone() }</code>
                <CopyButton text={digest} label={texts::COPY} />
            </p>
        </footer>
    }
}
