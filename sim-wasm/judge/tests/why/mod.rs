//! Tests the trails of "Why?". A client adds 11 and 22 on n1, which then restarts, adds 33, and is read.

mod losses;
mod trails;

use judge::WhySession;
use trace::{EventId, EventKind, FailureSubject, Outcome};
use worker_api::debug::{CodeLine, DebugAnswer, DebugQuery, DebugRequest, LinePhase, RepeatedRun};
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::why::{HandlerPoint, TrailEnd, ValueRoot, WhyAnswer, WhyHop, WhyQuestion, WhyTopic};

const SCENARIOS: &str = r#"
from sim import activity, client, cluster, constant, fault, scenario, service, sleep

@scenario("A client adds numbers", checks=[])
async def adds():
    cluster(nodes=2, latency=constant(5))
    service("lin-kv")
    c = client()
    for value in [11, 22, 33]:
        await c.call("n1", {"type": "add", "value": value}, timeout=100)
        await sleep(50)
        if value == 22:
            fault.kill("n1")
            fault.restart("n1")
    await c.call("n1", {"type": "read"}, timeout=100)
    activity(True, "")
"#;

const HANDLERS: &str = r#"from sim import disk, mailbox, node, reply, rpc, send, sleep
@node.on("add")
async def on_add(msg):
    await add(msg["body"]["value"])
    reply(msg, {"type": "add_ok"})
@node.on("read")
async def on_read(msg):
    reply(msg, {"type": "read_ok", "value": await read()})
"#;

const FROM_CLIENT: [&str; 3] =
    [r#"Copied await add(msg["body"]["value"])"#, "Received async def on_add(msg):", "Outside"];

struct QuestionedRun {
    run: RepeatedRun,
    session: WhySession,
    returns: Vec<EventId>,
    /// The line behind the end of the read.
    response: WhyHop,
}

impl QuestionedRun {
    fn new(source: &str) -> Self {
        Self::in_scenario(SCENARIOS, source)
    }

    /// Also asserts that recording doesn't change the run, and that it agrees with the debugger's steps.
    fn in_scenario(scenarios: &str, source: &str) -> Self {
        let program =
            TaskProgram { spec: crate::common::spec(scenarios), source: format!("{HANDLERS}{source}") };
        let report = judge::run(&program.spec, &program.source, "adds", 1).unwrap();
        assert_eq!(crate::common::first_error(&report.diagnostics), None);
        let events = (0..).map(EventId).zip(&report.trace.events);
        let returns: Vec<_> = events
            .filter(|(_, event)| matches!(event.kind, EventKind::Return { .. }))
            .map(|(id, _)| id)
            .collect();
        let run = RepeatedRun::planned(program, RunPlan::whole("adds", 1));
        let mut session = WhySession::default();
        let question = WhyQuestion::of_failure(&Outcome::fail(vec![returns[3]], String::new())).unwrap();
        let mut answer = session.answer(&run, &question).unwrap();
        assert_eq!(
            judge::recorded_events(&run, returns[3]).unwrap()[..returns[3].index()],
            report.trace.events[..returns[3].index()]
        );
        let mut questioned = Self { run, session, returns, response: answer.hops.remove(0) };
        questioned.assert_agrees_with_steps();
        questioned
    }

    /// Asks about every number in the variables of every step.
    fn assert_agrees_with_steps(&mut self) {
        let query = DebugQuery::Handlers((0..self.returns[3].0).map(EventId).collect());
        let request = DebugRequest { run: self.run.clone(), events: u64::MAX, query };
        let DebugAnswer::Handlers(handlers) = judge::debug(&request).unwrap() else { panic!() };
        for (handler, step) in
            handlers.iter().flat_map(|handler| handler.steps.iter().map(move |step| (handler, step)))
        {
            let point =
                if step.phase == LinePhase::Begin { HandlerPoint::Before } else { HandlerPoint::After };
            for (name, value) in step.locals.iter().chain(&step.globals) {
                let shown = &handler.texts[*value as usize];
                let entries = shown.entries.iter().enumerate();
                let parts =
                    entries.map(|(index, entry)| (shown.path(index), &shown.text[entry.start..entry.end]));
                for (path, text) in parts.chain([(Vec::new(), shown.text.as_str())]) {
                    let Ok(number) = text.rsplit([' ', '=']).next().unwrap().parse::<i64>() else { continue };
                    let topic =
                        WhyTopic::Value { root: ValueRoot::Variable(handler.text(*name).to_owned()), path };
                    let question = WhyQuestion {
                        event: handler.event,
                        point: point(step.place.clone(), step.visit),
                        topic,
                    };
                    let subject = self.ask(&question).subject;
                    assert!(
                        subject.ends_with(&format!(" = {number}")),
                        "{subject} isn't {number}: {question:?}"
                    );
                }
            }
        }
    }

    fn ask(&mut self, question: &WhyQuestion) -> WhyAnswer {
        self.session.answer(&self.run, question).unwrap()
    }

    /// Asks about a part of the value that was read.
    fn why(&mut self, path: &[&str]) -> WhyAnswer {
        let path = ["\"value\""].iter().chain(path).map(ToString::to_string).collect();
        self.ask(&self.response.question(WhyTopic::Value { root: ValueRoot::Sent(0), path }))
    }

    fn why_input(&mut self, hop: &WhyHop, label: &str) -> WhyAnswer {
        let input = hop.inputs.iter().find(|input| input.label == label);
        self.ask(&input.unwrap_or_else(|| panic!("{:?}", hop.inputs)).question(Vec::new()))
    }

    fn why_not(&mut self, code: &str) -> Vec<String> {
        let index = self.run.source().unwrap().lines().position(|line| line.contains(code)).unwrap();
        let line = CodeLine { file: None, line: index as u32 + 1 };
        trail(&self.ask(&self.response.question(WhyTopic::NotRan(line))))
    }
}

fn describe(hop: &WhyHop) -> String {
    format!("{} {}", format!("{:?}", hop.role).split('(').next().unwrap(), hop.code)
}

/// Returns the lines from the landing on, and an unusual end.
fn trail(answer: &WhyAnswer) -> Vec<String> {
    let hops = answer.hops[answer.landing..].iter().filter(|hop| !hop.role.is_related());
    let end = match answer.end {
        TrailEnd::Complete => None,
        TrailEnd::Outside(_) => Some("Outside".to_owned()),
        other => Some(format!("{other:?}")),
    };
    hops.map(describe).chain(end).collect()
}

fn related(answer: &WhyAnswer) -> Vec<String> {
    answer.hops.iter().filter(|hop| hop.role.is_related()).map(describe).collect()
}

fn landing(answer: &WhyAnswer) -> &WhyHop {
    &answer.hops[answer.landing]
}
