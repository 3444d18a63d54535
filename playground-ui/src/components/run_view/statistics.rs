//! The footer of the run view, with the statistics and the digest of the run.

use crate::components::controls::copy::CopyButton;
use crate::state::IndexedRun;
use crate::strings::task::{statistics as labels, view as texts};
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
                { entry(labels::DURATION, statistics.duration.to_string()) }
                { entry(labels::EVENTS, group_digits(statistics.events)) }
                { entry(labels::MESSAGES, group_digits(statistics.sent)) }
                { entry(labels::LOST, group_digits(statistics.dropped)) }
                { entry(labels::OPERATIONS, group_digits(statistics.operations)) }
                { entry(labels::SUCCEEDED, group_digits(statistics.succeeded)) }
            </dl>
            <p class="digest" title={texts::DIGEST_TITLE}>
                <span>{ texts::DIGEST }</span><code data-test="digest">{ digest.clone() }</code>
                <CopyButton text={digest} label={texts::COPY} />
            </p>
        </footer>
    }
}

/// Separates thousands with narrow spaces.
pub fn group_digits(number: u64) -> String {
    trace::with_commas(number).replace(',', "\u{202f}")
}

#[cfg(test)]
mod tests {
    use super::group_digits;

    #[test]
    fn thousands_are_separated() {
        assert_eq!(group_digits(7), "7");
        assert_eq!(group_digits(1_234), "1\u{202f}234");
        assert_eq!(group_digits(1_234_567), "1\u{202f}234\u{202f}567");
    }
}
