//! Plays a demo that may show two programs side by side.

use super::{Playthrough, with_starter};
use crate::live_run;
use crate::staged_run::StagedRun;
use picture::ClusterCast;
use std::rc::Rc;
use tracks::CourseSource;
use tracks::demo::{Demo, DemoStart};

/// Plays the steps once for each side of the demo. A side of a task's run has the name of its program.
pub fn play_sides(
    source: &CourseSource,
    demo: &Rc<Demo>,
    runs_starter: bool,
) -> Result<Vec<(String, Playthrough)>, String> {
    let address = match &demo.start {
        DemoStart::Run(address) => address,
        DemoStart::Cluster(setup) => {
            let setup = if runs_starter { with_starter(demo, setup, usize::MAX) } else { setup.clone() };
            return Ok(vec![(String::new(), Playthrough::play(demo, setup))]);
        }
    };
    let runs = live_run::open(&live_run::find_task(source, address)?, address)?;
    let mut sides =
        Vec::from_iter(runs.first().map(|run| (run.program.to_string(), Playthrough::play_run(demo, run))));
    for run in &runs[1..] {
        let follower = Rc::new(sides[0].1.as_follower(demo));
        sides.push((run.program.to_string(), Playthrough::play_run(&follower, run)));
    }
    Ok(sides)
}

/// Returns the cluster of each side. The second one takes the colours of the first.
#[must_use]
pub fn stage_sides(sides: &[(String, Playthrough)]) -> Vec<StagedRun> {
    let mut staged = Vec::from_iter(sides.iter().map(|(_, played)| played.staged()));
    if let [first, second] = &mut staged[..] {
        let cast = ClusterCast { colors_beside: first.index.palette(), ..second.index.cast().clone() };
        second.index.set_cast(&second.trace, cast);
    }
    staged
}
