//! Parses requests and builds responses for all Maelstrom services. Each request gets exactly one response: a
//! result, or an error with a code and an explanation.

use crate::kit::ModuleProcess;
use engine::{Context, Effect, Input, Process};
use std::sync::Arc;
use trace::{Payload, ProcessId, Value};

/// The logic of a service. `Default` must return its empty state.
pub(super) trait RpcService: Clone + Default + Send + 'static {
    /// Handles one request. A request that fails must not change any stored value.
    fn serve(
        &mut self,
        request: &ServiceRequest<'_>,
        context: &mut Context<'_>,
    ) -> Result<ServiceResponse, ServiceError>;

    /// Returns the part of a picture that the service with this name gives in live sessions.
    fn picture(&self, _name: &str) -> Option<Value> {
        None
    }
}

/// Adapts an [`RpcService`] to the engine's [`Process`] trait.
#[derive(Debug, Clone, Default)]
pub(super) struct ServiceProcess<S>(S);

impl<S: RpcService> Process for ServiceProcess<S> {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        let Input::Message(delivery) = input else { return };
        let Payload::Body(body) = &**delivery.payload else { return };
        let request = ServiceRequest::parse(delivery.from, body, context.limits.follows_maelstrom);
        let outcome = request.and_then(|request| self.0.serve(&request, context));
        let payload = Arc::new(Payload::Body(response_body(body.get("msg_id"), outcome)));
        context.effects.push(Effect::Send { to: delivery.from, payload });
    }

    fn on_crash(&mut self) {
        self.0 = S::default();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }
}

impl<S: RpcService> ModuleProcess for ServiceProcess<S> {
    fn picture(&self, context: &mut Context<'_>) -> Option<Value> {
        self.0.picture(context.directory.name(context.me))
    }

    fn boxed_clone(&self) -> Box<dyn ModuleProcess> {
        Box::new(self.clone())
    }
}

#[derive(Debug, Clone, Copy)]
pub(super) struct ServiceRequest<'a> {
    pub from: ProcessId,
    /// The `type` field of the body.
    pub kind: &'a str,
    body: &'a Value,
    /// Maelstrom takes any `msg_id` and any flag, and reads a missing field as null. The course names such mistakes instead.
    is_lenient: bool,
}

impl<'a> ServiceRequest<'a> {
    pub fn parse(from: ProcessId, body: &'a Value, is_lenient: bool) -> Result<Self, ServiceError> {
        if !matches!(body, Value::Map(_)) {
            return Err(malformed(format!("a request is a map, and this is {}", quote(body))));
        }
        let kind = body.get("type").ok_or_else(|| malformed(r#"a request needs a "type""#))?;
        let Some(kind) = kind.as_text() else {
            return Err(malformed(format!(
                r#"the "type" of a request is text, and this is {}"#,
                quote(kind)
            )));
        };
        match body.get("msg_id").filter(|_| !is_lenient) {
            None | Some(Value::Int(_)) => Ok(Self { from, kind, body, is_lenient }),
            Some(other) => {
                Err(malformed(format!(r#"a "msg_id" is a whole number, and this is {}"#, quote(other))))
            }
        }
    }

    /// Returns a required field, whose value may be null.
    pub fn field(&self, name: &str) -> Result<&'a Value, ServiceError> {
        let value = self.body.get(name).or(self.is_lenient.then_some(&Value::Null));
        value.ok_or_else(|| malformed(format!(r#"a {} needs a "{name}""#, self.kind)))
    }

    /// Returns an optional boolean field, which defaults to false.
    pub fn flag(&self, name: &str) -> Result<bool, ServiceError> {
        match self.body.get(name) {
            None => Ok(false),
            Some(Value::Bool(flag)) => Ok(*flag),
            Some(other) if self.is_lenient => Ok(*other != Value::Null),
            Some(other) => {
                Err(malformed(format!(r#""{name}" is true or false, and this is {}"#, quote(other))))
            }
        }
    }

    /// Returns the error for an unknown request type. `supported` lists the valid types.
    pub fn not_supported(&self, supported: &str) -> ServiceError {
        let kind = quote(&Value::text(self.kind));
        ServiceError {
            code: ServiceErrorCode::NotSupported,
            text: format!("there is no request of type {kind} here, only {supported}"),
        }
    }
}

#[derive(Debug, Clone)]
pub(super) struct ServiceResponse {
    /// The `type` field of the body.
    pub kind: &'static str,
    /// The name and value of the result, if there is one.
    pub field: Option<(&'static str, Value)>,
}

#[derive(Debug, Clone)]
pub(super) struct ServiceError {
    pub code: ServiceErrorCode,
    pub text: String,
}

/// The Maelstrom error codes that services use. All are definite: the request had no effect and never will.
#[derive(Debug, Clone, Copy)]
pub(super) enum ServiceErrorCode {
    NotSupported = 10,
    MalformedRequest = 12,
    KeyDoesNotExist = 20,
    /// The key does not have the value that a cas expects.
    PreconditionFailed = 22,
}

fn malformed(text: impl Into<String>) -> ServiceError {
    ServiceError { code: ServiceErrorCode::MalformedRequest, text: text.into() }
}

pub(super) fn response_body(msg_id: Option<&Value>, outcome: Result<ServiceResponse, ServiceError>) -> Value {
    let (kind, fields) = match outcome {
        Ok(response) => (response.kind, Vec::from_iter(response.field)),
        Err(ServiceError { code, text }) => {
            ("error", vec![("code", Value::Int(code as i64)), ("text", Value::Text(text))])
        }
    };
    let in_reply_to = msg_id.map(|msg_id| ("in_reply_to", msg_id.clone()));
    Value::map([("type", Value::text(kind))].into_iter().chain(in_reply_to).chain(fields))
}

const QUOTED_CHARS_MAX: usize = 60;

/// Returns a value as JSON for an error text, shortened if necessary.
pub(super) fn quote(value: &Value) -> String {
    let json = value.to_json();
    match json.char_indices().nth(QUOTED_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &json[..end]),
        None => json,
    }
}
