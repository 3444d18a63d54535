//! Runs the function of a search, and reads what it has described.

use crate::programs::prepared::PreparedTask;
use crate::programs::provider::scenario_error;
use engine::{Engine, Limits, Random, World};
use python::ScriptDirector;
use search::PropertyKind;
use std::sync::Arc;
use trace::{Diagnostic, Payload, ProcessId, ProcessKind, Value};

/// A move that a run may make only a few times.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MoveBudget {
    Crashes,
    Drops,
    Duplicates,
    Timers,
}

#[derive(Debug, Clone)]
pub struct SearchRequest {
    pub client: ProcessId,
    pub node: ProcessId,
    pub payload: Arc<Payload>,
    pub is_first: bool,
}

#[derive(Clone, Debug)]
pub struct SearchProperty {
    pub kind: PropertyKind,
    pub name: String,
}

#[derive(Debug, Clone)]
pub struct SearchSetup {
    pub title: String,
    /// The nodes and services come first, and the clients last.
    pub names: Vec<String>,
    pub server_count: usize,
    pub nodes: Vec<ProcessId>,
    /// The limits, indexed by [`MoveBudget`].
    pub budgets: [u8; 4],
    pub moves_max: u32,
    pub remembered_types: Vec<Value>,
    pub requests: Vec<SearchRequest>,
    pub properties: Vec<SearchProperty>,
}

pub struct LoadedSearch {
    pub setup: SearchSetup,
    /// No process has started in it. Its director evaluates the properties.
    pub property_judge: Engine<ScriptDirector>,
}

pub fn load(task: &PreparedTask, name: &str) -> Result<LoadedSearch, Vec<Diagnostic>> {
    let mut engine = task.engine(name, Box::new(Random { seed: 1 }), Limits::default());
    engine.run_to(0);
    let declaration = engine
        .director
        .declarations()
        .iter()
        .find(|found| found.name == name && found.kind == python::ScenarioKind::Search);
    let title = declaration.map(|declaration| declaration.title.clone());
    let description = engine.director.take_search_setup();
    let (Some(title), Some(description)) = (title, description) else {
        let mut diagnostics = engine.world.recorder().diagnostics.clone();
        diagnostics.extend(diagnostics.is_empty().then(|| scenario_error(format!("{name} is not a search"))));
        return Err(diagnostics);
    };
    let setup = read(title, &description, &mut engine.world);
    Ok(LoadedSearch {
        setup: setup.map_err(|message| vec![scenario_error(format!("search {name}: {message}"))])?,
        property_judge: engine,
    })
}

fn items<'a>(description: &'a Value, key: &str) -> &'a [Value] {
    match description.get(key) {
        Some(Value::List(items)) => items,
        _ => &[],
    }
}

fn read(title: String, description: &Value, world: &mut World) -> Result<SearchSetup, String> {
    let bounds = items(description, "bounds").iter().map(|bound| u8::try_from(bound.as_int()?).ok());
    let Some([crashes, drops, duplicates, timers, moves]) =
        bounds.collect::<Option<Vec<u8>>>().and_then(|bounds| <[u8; 5]>::try_from(bounds).ok())
    else {
        return Err("each bound must be a whole number from 0 to 255".to_owned());
    };
    let server_count = world.directory().names().len();
    let mut listed = items(description, "requests").to_vec();
    listed.sort_by_key(|request| request.get("first") != Some(&Value::Bool(true)));
    let mut requests = Vec::new();
    for request in &listed {
        requests.push(read_request(request, &requests, server_count, world)?);
    }
    Ok(SearchSetup {
        title,
        names: world.directory().names().to_vec(),
        server_count,
        nodes: world.directory().nodes.clone(),
        budgets: [crashes, drops, duplicates, timers],
        moves_max: moves.into(),
        remembered_types: items(description, "remember").to_vec(),
        requests,
        properties: items(description, "properties").iter().map(read_property).collect::<Result<_, _>>()?,
    })
}

fn read_request(
    request: &Value,
    earlier: &[SearchRequest],
    server_count: usize,
    world: &mut World,
) -> Result<SearchRequest, String> {
    let text = |key| request.get(key).and_then(Value::as_text).unwrap_or_default();
    let node = world.directory().id(text("node")).filter(|node| node.index() < server_count);
    let node =
        node.ok_or_else(|| format!("a request goes to {:?}, which is no node or service", text("node")))?;
    let client = world
        .directory()
        .id(text("client"))
        .or_else(|| world.join(text("client"), ProcessKind::Client, None));
    let client = client.filter(|client| client.index() >= server_count && !text("client").is_empty());
    let client = client.ok_or("the client of a request must be a new name, such as \"c1\"")?;
    let Some(Value::Map(mut body)) = request.get("body").cloned() else {
        return Err("the body of a request must be a dict".to_owned());
    };
    let number = earlier.iter().filter(|request| request.client == client).count() + 1;
    body.retain(|(key, _)| key != "msg_id");
    body.push(("msg_id".to_owned(), Value::Int(number as i64)));
    let is_first = request.get("first") == Some(&Value::Bool(true));
    Ok(SearchRequest { client, node, payload: Arc::new(Payload::Body(Value::Map(body))), is_first })
}

fn read_property(property: &Value) -> Result<SearchProperty, String> {
    let kind = match property.get("kind").and_then(Value::as_text) {
        Some("always") => PropertyKind::Always,
        Some("sometimes") => PropertyKind::Sometimes,
        _ => PropertyKind::Eventually,
    };
    let name =
        property.get("name").and_then(Value::as_text).ok_or("the name of a property must be a text")?;
    Ok(SearchProperty { kind, name: name.to_owned() })
}

impl SearchSetup {
    pub fn servers(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..self.server_count as u32).map(ProcessId)
    }

    pub const fn is_client(&self, process: ProcessId) -> bool {
        process.index() >= self.server_count
    }

    pub fn name(&self, process: ProcessId) -> &str {
        &self.names[process.index()]
    }

    pub fn describe_bounds(&self) -> String {
        let nouns = [
            ("crash", "crashes"),
            ("lost message", "lost messages"),
            ("duplicate", "duplicates"),
            ("timer", "timers"),
        ];
        let phrase = |(count, (one, many)): (u8, (&str, &str))| {
            format!("{count} {}", if count == 1 { one } else { many })
        };
        let limits: Vec<_> =
            self.budgets.into_iter().zip(nouns).filter(|(count, _)| *count > 0).map(phrase).collect();
        if limits.is_empty() {
            return "Messages arrive in any order. No node crashes, and no timer fires.".to_owned();
        }
        format!("Messages arrive in any order. A run has at most {}.", trace::join_with_and(&limits))
    }
}

impl SearchRequest {
    pub fn is_answered_by(&self, from: ProcessId, to: ProcessId, response: &Payload) -> bool {
        from == self.node
            && to == self.client
            && body_of(response).get("in_reply_to") == body_of(&self.payload).get("msg_id")
    }
}

/// Only a scenario's client can send raw text, and a search has no such client.
pub fn body_of(payload: &Payload) -> &Value {
    match payload {
        Payload::Body(body) => body,
        Payload::Text(_) => &Value::Null,
    }
}
