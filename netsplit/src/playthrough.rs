//! Lets the crate `proof` play demos with this program's own simulator. All of this must run on a judge's thread.

use crate::live_run;
use judge::PictureOptions;
use picture::ClusterCast;
use proof::{AddressedRun, DrawableRun, LabelledPlay, Playthrough, Simulator, with_starter};
use std::cell::RefCell;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use tracks::CourseSource;
use tracks::demo::Demo;
use worker_api::{Request, Response};

/// Responds as the page's worker does.
pub fn responder() -> impl Fn(Request) -> Response {
    let simulator = RefCell::new(judge::live_simulator());
    move |request| match request {
        Request::Slice(request) => Response::Slice(Box::new(simulator.borrow_mut().slice(*request))),
        Request::Puzzle(request) => Response::Slice(Box::new(simulator.borrow().play_puzzle(&request))),
        Request::Badges { program, plan, events, picture, exact, .. } => {
            let options =
                PictureOptions { spec: picture.as_ref(), exact: &exact, ..PictureOptions::default() };
            Response::Badges(
                judge::badges(&program, &plan, events, options).expect("the run has started before"),
            )
        }
        Request::Run { program, plan } => match judge::run_plan(&program, &plan) {
            Ok(report) => Response::Report(Box::new(report)),
            Err(diagnostics) => Response::LoadFailed { diagnostics },
        },
        _ => unreachable!("a proof needs no other request"),
    }
}

#[must_use]
pub fn simulator() -> Simulator<'static> {
    let respond = responder();
    Rc::new(move |request| Box::pin(std::future::ready(respond(request))))
}

/// Finishes work that waits for nothing but a [`simulator`].
pub fn at_once<T>(work: impl Future<Output = T>) -> T {
    match std::pin::pin!(work).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => unreachable!("the simulator responds at once"),
    }
}

/// Returns the judged runs that the demo starts from. The demo of a cluster has none.
pub fn runs_of(source: &CourseSource, demo: &Demo) -> Result<Vec<AddressedRun>, String> {
    let Some(address) = demo.run() else { return Ok(Vec::new()) };
    live_run::open(&live_run::find_task(source, address)?, address)
}

/// Plays the steps once for each side of the demo. A side of a task's run has the name of its program.
pub fn play_sides(
    source: &CourseSource,
    demo: &Rc<Demo>,
    runs_starter: bool,
) -> Result<Vec<LabelledPlay>, String> {
    let Some(setup) = demo.cluster() else {
        return Ok(at_once(proof::play_sides(&simulator(), demo, &runs_of(source, demo)?)));
    };
    let setup = if runs_starter { with_starter(demo, setup, usize::MAX) } else { setup.clone() };
    let played = at_once(Playthrough::play(&simulator(), demo, setup));
    Ok(vec![LabelledPlay { label: String::new(), played }])
}

/// Returns the cluster of each side. The second one takes the colours of the first.
#[must_use]
pub fn drawable_sides(sides: &[LabelledPlay]) -> Vec<DrawableRun> {
    let mut drawable = Vec::from_iter(sides.iter().map(|side| side.played.drawable()));
    if let [first, second] = &mut drawable[..] {
        let cast = ClusterCast { colors_beside: first.index.palette(), ..second.index.cast().clone() };
        second.index.set_cast(&second.trace, cast);
    }
    drawable
}
