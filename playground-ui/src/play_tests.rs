//! Plays every kind of content in every host, without a browser.

use crate::address::{Address, Parameter, Route};
use crate::app::begin_visit;
use crate::host::HostChrome;
use crate::pages::challenge::ChallengeGame;
use crate::pages::puzzle::PuzzleGame;
use crate::play::{
    ClusterPlay, FrameAction, LectureSeat, PlayFrame, PlayOutcome, PlayPlace, Playable, WinCredit,
};
use crate::prerender::{PageSource, stand_in};
use crate::services::AppServices;
use crate::session::{LiveSession, SessionOptions};
use crate::store::TaskProgress;
use crate::store::model::ModelBrowser;
use live::LiveSimulator;
use std::cell::{Cell, RefCell};
use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;
use tracks::demo::{Demo, DemoKind, PuzzleAttempt};
use worker_api::{Request, Response};
use yew::Callback;

const CLUSTER: &str = "gossip";
const PUZZLE: &str = "charged-twice";
const CHALLENGE: &str = "last-seat";
const PRESSES_MAX: usize = 60;

/// `SLUG` stands for the demo. Each host comes with whether a player's own win earns a tick there.
const HOSTS: [(&str, bool); 8] = [
    ("#/demo/SLUG", true),
    ("#/demo/SLUG?road=short", true),
    ("#/demo/SLUG?view=embed", true),
    ("#/demo/SLUG?view=embed&controls=full", true),
    ("#/demo/SLUG?view=present", false),
    ("#/lecture?items=SLUG&slide=1&view=present", false),
    ("#/demo?file=1x", false),
    ("#/make?from=SLUG", false),
];

static DEMOS: LazyLock<Vec<Demo>> = LazyLock::new(|| {
    let course = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks");
    tracks::scan_demos(&course).demos
});

struct NativeWorker(RefCell<LiveSimulator>);

impl PageSource for NativeWorker {
    fn file(&self, _: &str) -> Option<Vec<u8>> {
        None
    }

    fn respond(&self, request: &Request) -> Option<Response> {
        Some(match request {
            Request::Slice(request) => {
                Response::Slice(Box::new(self.0.borrow_mut().slice((**request).clone())))
            }
            Request::Puzzle(request) => Response::Slice(Box::new(self.0.borrow().play_puzzle(request))),
            Request::Run { program, plan } => {
                Response::Report(Box::new(judge::run_plan(program, plan).unwrap()))
            }
            _ => unreachable!("these demos need no other request"),
        })
    }
}

enum OpenContent {
    Cluster,
    Puzzle(PuzzleGame),
    Challenge(ChallengeGame),
}

struct OpenPage {
    content: OpenContent,
    frame: PlayFrame,
    /// The address and the place after each action.
    trail: RefCell<Vec<(Address, PlayPlace)>>,
}

/// Opens a demo at an address, as a link or a reload does.
fn visit<T>(slug: &str, fragment: &str, act: impl FnOnce(&OpenPage) -> T) -> T {
    let worker = Rc::new(NativeWorker(RefCell::new(judge::live_simulator())));
    stand_in(&fragment.replace("SLUG", slug), worker, || act(&OpenPage::new(slug))).result
}

fn in_new_browser<T: Send>(act: impl Fn() -> T + Sync) -> T {
    ModelBrowser::reliable().open(1, |_| act()).remove(0)
}

fn has_tick(slug: &str) -> bool {
    TaskProgress::load(&format!("demo/{slug}")).is_some_and(TaskProgress::is_solved)
}

impl OpenPage {
    fn new(slug: &str) -> Self {
        let address = begin_visit().address.clone();
        let demo = Rc::new(DEMOS.iter().find(|demo| demo.card.slug == slug).unwrap().clone());
        let services = AppServices::start();
        let (content, playable): (_, Rc<dyn Playable>) = match demo.card.kind {
            DemoKind::Puzzle(_) => {
                let game = PuzzleGame::open(&demo, &address, services, Callback::noop());
                (OpenContent::Puzzle(game.clone()), Rc::new(game))
            }
            DemoKind::Challenge(_) => {
                let game = ChallengeGame::open(&demo, &address, services, Callback::noop());
                (OpenContent::Challenge(game.clone()), Rc::new(game))
            }
            _ => {
                let session = LiveSession::open(demo, &SessionOptions::of(&address), services);
                (OpenContent::Cluster, Rc::new(ClusterPlay::new(&session)))
            }
        };
        let seat = LectureSeat {
            place: "1 / 1".into(),
            steps: None,
            on_leave: Callback::noop(),
            on_exit: Callback::noop(),
        };
        let lecture = (address.route == Route::Lecture).then_some(seat);
        let is_presenting =
            Rc::new(Cell::new(crate::host::PageHost::current().chrome == HostChrome::Presenter));
        let frame = PlayFrame::new(playable, Route::demo(slug), lecture, is_presenting, Callback::noop());
        let page = Self { content, frame, trail: RefCell::default() };
        page.render();
        page
    }

    fn place(&self) -> PlayPlace {
        self.frame.content.place().unwrap()
    }

    fn render(&self) {
        self.frame.follow();
        self.frame.save();
        self.trail.borrow_mut().push((Address::current(), self.place()));
    }

    fn press(&self, action: FrameAction) {
        assert!(self.frame.perform(action));
        self.render();
    }

    /// Follows the script until it has won, or has no more to show.
    fn press_on(&self) {
        while self.place().outcome != PlayOutcome::Done && self.frame.next_label().is_some() {
            assert!(self.trail.borrow().len() < PRESSES_MAX, "the script has no end");
            self.press(FrameAction::NEXT);
        }
    }

    fn win_by_hand(&self) {
        match &self.content {
            OpenContent::Cluster => self.press_on(),
            OpenContent::Puzzle(game) => {
                for (name, kind) in &game.puzzle().solution {
                    game.change(|state| state.kind = *kind);
                    game.latest().tap(name.clone());
                    self.render();
                }
            }
            OpenContent::Challenge(game) => {
                let solution = game.challenge.named_setting(&game.challenge.solution);
                for (slot, option) in solution.0.into_iter().enumerate() {
                    game.choose(slot, option);
                    self.render();
                }
                game.latest().press();
                self.render();
            }
        }
        assert_eq!(self.place().outcome, PlayOutcome::Done);
    }

    fn win(&self) -> Vec<(Address, PlayPlace)> {
        if self.frame.is_presenting() {
            self.press_on()
        } else {
            self.win_by_hand()
        }
        self.trail.take()
    }
}

fn play_in_every_host(slug: &str) {
    for (host, counts) in HOSTS {
        let (trail, is_ticked) = in_new_browser(|| (visit(slug, host, OpenPage::win), has_tick(slug)));
        assert_eq!(is_ticked, counts, "{slug} at {host}");
        assert!(trail.len() > 1, "{slug} at {host}");
        let opened = Address::parse(&host.replace("SLUG", slug));
        in_new_browser(|| {
            for (address, place) in &trail {
                assert_eq!(Address::parse(&address.to_string()), *address);
                if opened.route == Route::MakeDemo {
                    assert_eq!(*address, opened, "the editor keeps its address");
                    continue;
                }
                assert!(
                    opened.parameters().all(|(parameter, value)| address.get(parameter) == Some(value)),
                    "{address}"
                );
                let shown = visit(slug, &address.to_string(), OpenPage::place);
                assert_eq!(shown.parameters, place.parameters, "a friend opens {address}");
            }
            let (last, place) = trail.last().unwrap();
            if opened.embed_controls().is_some() {
                assert_eq!(visit(slug, &last.on_site().to_string(), OpenPage::place), *place);
            }
            assert!(!has_tick(slug), "a friend has only followed links to {slug} at {host}");
        });
    }
}

#[test]
fn a_cluster_keeps_its_place_and_follows_the_rule_in_every_host() {
    play_in_every_host(CLUSTER);
}

#[test]
fn a_puzzle_keeps_its_place_and_follows_the_rule_in_every_host() {
    play_in_every_host(PUZZLE);
}

#[test]
fn a_challenge_keeps_its_place_and_follows_the_rule_in_every_host() {
    play_in_every_host(CHALLENGE);
}

#[test]
fn a_presented_win_counts_neither_after_escape_nor_after_a_reload() {
    for slug in [CLUSTER, PUZZLE, CHALLENGE] {
        in_new_browser(|| {
            let address = visit(slug, "#/demo/SLUG", |page| {
                page.frame.present(true);
                page.press_on();
                assert!(
                    !page.frame.start().unwrap().to_string().contains('?'),
                    "the room's code has an answer"
                );
                page.frame.present(false);
                page.render();
                assert_eq!(
                    (page.place().outcome, page.frame.credit()),
                    (PlayOutcome::Done, WinCredit::Uncounted)
                );
                Address::current()
            });
            assert!(!address.has(Parameter::View));
            assert_eq!(visit(slug, &address.to_string(), |page| page.frame.credit()), WinCredit::Uncounted);
            assert!(!has_tick(slug));
        });
    }
}

#[test]
fn a_design_of_the_player_wins_after_a_reload_before_its_day_has_ended() {
    let won = in_new_browser(|| visit(CHALLENGE, "#/demo/SLUG", OpenPage::win));
    let playing = won[won.len() - 2].0.to_string();
    let finish = |page: &OpenPage| {
        let OpenContent::Challenge(game) = &page.content else { unreachable!() };
        page.press(FrameAction::TogglePlay);
        game.latest().press();
        page.render();
        (page.place().outcome, has_tick(CHALLENGE))
    };
    assert_eq!(in_new_browser(|| visit(CHALLENGE, &playing, finish)), (PlayOutcome::Done, false));
    in_new_browser(|| {
        visit(CHALLENGE, "#/demo/SLUG", |page| {
            let OpenContent::Challenge(game) = &page.content else { unreachable!() };
            for (slot, option) in
                game.challenge.named_setting(&game.challenge.solution).0.into_iter().enumerate()
            {
                game.choose(slot, option);
                page.render();
            }
        });
        assert!(!has_tick(CHALLENGE));
        assert_eq!(visit(CHALLENGE, &playing, finish), (PlayOutcome::Done, true));
    });
}

#[test]
fn a_tap_on_the_win_of_a_friend_earns_nothing_but_a_new_start_does() {
    let won = in_new_browser(|| visit(PUZZLE, "#/demo/SLUG", OpenPage::win));
    in_new_browser(|| {
        visit(PUZZLE, &won.last().unwrap().0.to_string(), |page| {
            let OpenContent::Puzzle(game) = &page.content else { unreachable!() };
            let set_mended = |is_mended| {
                game.set_attempt(PuzzleAttempt { is_mended, ..game.latest().attempt.clone() });
                page.render();
            };
            set_mended(true);
            let last = game.latest().run.ready().unwrap().messages().last().unwrap().name.clone();
            game.latest().tap(last);
            page.render();
            set_mended(false);
            assert_eq!(
                (page.place().outcome, page.frame.credit()),
                (PlayOutcome::Done, WinCredit::Uncounted)
            );
            game.set_attempt(PuzzleAttempt::default());
            page.render();
            assert!(!has_tick(PUZZLE));
            page.win_by_hand();
            assert!(has_tick(PUZZLE));
        });
    });
}

#[test]
fn page_up_shows_each_result_of_the_way_forward_again() {
    for slug in [CLUSTER, PUZZLE, CHALLENGE] {
        in_new_browser(|| {
            visit(slug, "#/demo/SLUG?view=present", |page| {
                let forward = page.win();
                while page.frame.content.advance_label(false, page.frame.stage()).is_some() {
                    assert!(page.trail.borrow().len() < PRESSES_MAX, "the script has no beginning");
                    page.press(FrameAction::BACK);
                }
                let back = page.trail.take();
                let (_, earlier) = forward.split_last().unwrap();
                let results =
                    earlier.iter().filter(|(address, _)| address.has(Parameter::Result) || slug == PUZZLE);
                for (address, place) in results.chain(forward.first()) {
                    assert!(back.iter().any(|(_, seen)| seen == place), "Page Up skips {address}");
                }
            });
        });
    }
}

#[test]
fn a_crash_at_the_start_of_a_step_reopens_at_that_step() {
    in_new_browser(|| {
        let (address, place) = visit(CLUSTER, "#/demo/SLUG?step=2", |page| {
            page.press(FrameAction::Number(1));
            page.press(FrameAction::Pause);
            (Address::current(), page.place())
        });
        assert!(address.has(Parameter::Session));
        assert_eq!(visit(CLUSTER, &address.to_string(), OpenPage::place), place);
    });
}
