//! The library below the roads: all tracks by category, the puzzles, and the links to everything else.

use crate::address::{Link, Route};
use crate::components::{Icon, IconKind};
use crate::pages::course::cases::cases;
use crate::pages::course::tasks::link;
use crate::pages::demo_list::THEORY_TOPIC;
use crate::state::CourseProgress;
use crate::strings::{home, linearizable, puzzle, roads as texts};
use tracks::demo::DemoCard;
use tracks::{BUG_ROUNDS, Category, INCIDENTS, TrackCard};
use yew::prelude::*;

pub fn section(progress: &CourseProgress) -> Html {
    let mut categories = Vec::new();
    for track in progress.tracks() {
        if !categories.contains(&track.category) {
            categories.push(track.category);
        }
    }
    html! {
        <section data-test="library">
            <div class="library-head">
                <h2>{ texts::LIBRARY }</h2><p>{ texts::library_size(progress.tracks().count(), progress.tasks.len()) }</p>
                { collections(progress) }
            </div>
            <div class="library">
                { for categories.into_iter().map(|category| tracks_of(progress, category)) }
                { puzzles(progress) }{ theory(progress) }
            </div>
        </section>
    }
}

fn collections(progress: &CourseProgress) -> Html {
    let offer =
        |to, count: usize, label: fn(usize) -> String| (count > 0).then(|| link(to, "", &label(count)));
    let cases_in = |track: &str| cases(progress).filter(|steps| steps[0].track == track).count();
    html! {
        <p class="link-row">
            { offer(Route::Challenges, progress.course.challenges().count(), texts::challenges) }
            { offer(Route::Puzzles, progress.course.puzzles().count(), texts::puzzles) }
            { offer(Route::Projects, progress.projects.len(), texts::projects) }
            { offer(Route::track(INCIDENTS), cases_in(INCIDENTS), texts::incidents) }
            { offer(Route::track(BUG_ROUNDS), cases_in(BUG_ROUNDS), texts::bugs) }
            { offer(Route::Demos, progress.course.plain_demo_count(), texts::demos) }
        </p>
    }
}

fn tracks_of(progress: &CourseProgress, category: Category) -> Html {
    let tracks = progress.tracks().filter(|track| track.category == category);
    html! { <div><h3>{ home::category(category) }</h3><ul>{ for tracks.map(|track| track_row(progress, track)) }</ul></div> }
}

fn track_row(progress: &CourseProgress, track: &TrackCard) -> Html {
    let tasks = progress.of_track(&track.slug);
    let solved = tasks.iter().filter(|task| task.progress.is_solved()).count();
    html! {
        <li data-track={track.slug.clone()} title={track.summary.clone()}>
            <Link to={Route::track(&track.slug)}>
                <svg class="library-ring" viewBox="0 0 16 16" aria-hidden="true">
                    <circle cx="8" cy="8" r="6" />
                    if solved > 0 {
                        <circle cx="8" cy="8" r="6" pathLength={tasks.len().to_string()} stroke-dasharray={format!("{solved} {}", tasks.len())} />
                    }
                </svg>
                { &track.title }{ " " }
                <small class="numeric" data-solved-count={solved.to_string()}>
                    { texts::track_count(solved, tasks.len()) }<span class="visually-hidden">{ texts::track_unit(solved) }</span>
                </small>
            </Link>
        </li>
    }
}

fn puzzles(progress: &CourseProgress) -> Option<Html> {
    let row = |demo: &DemoCard| {
        let is_solved = progress.has_solved_demo(&demo.slug);
        html! {
            <li title={demo.summary.clone()}>
                <Link to={Route::demo(&demo.slug)}>
                    <span class="library-puzzle">if is_solved { <Icon icon={IconKind::Pass} /> }</span>{ &demo.title }
                    if is_solved { <span class="visually-hidden">{ " " }{ puzzle::SOLVED }</span> }
                </Link>
            </li>
        }
    };
    shelf("puzzles", puzzle::TITLE, progress.course.puzzles().map(row).collect())
}

fn theory(progress: &CourseProgress) -> Option<Html> {
    let row =
        |to: Route, title: &str| html! { <li><Link {to}><Icon icon={IconKind::Play} />{ title }</Link></li> };
    let demos = progress.course.demos.iter().filter(|demo| demo.topic == THEORY_TOPIC);
    let mut rows = Vec::from_iter(demos.map(|demo| row(Route::demo(&demo.slug), &demo.title)));
    if !rows.is_empty() {
        rows.push(row(Route::Linearizable, linearizable::TITLE));
    }
    shelf("theory", texts::THEORY, rows)
}

/// A shelf takes the library's whole width. Without rows, it renders nothing.
fn shelf(test_id: &'static str, title: &str, rows: Vec<Html>) -> Option<Html> {
    (!rows.is_empty())
        .then(|| html! { <div class="library-shelf" data-test={test_id}><h3>{ title }</h3><ul>{ for rows }</ul></div> })
}
