//! Request in, reply out: what all services have in common. Each request gets exactly one reply, an
//! answer or an error with Maelstrom's code and a sentence.

use engine::{Context, Effect, Input, Process};
use std::sync::Arc;
use trace::{Payload, ProcessId, Value};

/// What a service does beyond reading requests and writing replies. Its default is its empty state.
pub(super) trait RpcService: Clone + Default + Send + 'static {
    /// Answers one request, or refuses it; one that is refused has changed no value.
    fn serve(
        &mut self,
        request: &ServiceRequest<'_>,
        context: &mut Context<'_>,
    ) -> Result<ServiceResponse, ServiceError>;
}

/// A service as a process.
#[derive(Debug, Clone, Default)]
pub(super) struct ServiceProcess<S>(S);

impl<S: RpcService> Process for ServiceProcess<S> {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        let Input::Message(delivery) = input else { return };
        let Payload::Body(body) = &**delivery.payload else { return };
        let outcome =
            ServiceRequest::parse(delivery.from, body).and_then(|request| self.0.serve(&request, context));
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

/// A request: a body with a type.
#[derive(Debug, Clone, Copy)]
pub(super) struct ServiceRequest<'a> {
    /// Who asks.
    pub from: ProcessId,
    /// Its type.
    pub kind: &'a str,
    body: &'a Value,
}

impl<'a> ServiceRequest<'a> {
    fn parse(from: ProcessId, body: &'a Value) -> Result<Self, ServiceError> {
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
        match body.get("msg_id") {
            None | Some(Value::Int(_)) => Ok(Self { from, kind, body }),
            Some(other) => {
                Err(malformed(format!(r#"a "msg_id" is a whole number, and this is {}"#, quote(other))))
            }
        }
    }

    /// The value of a field that must be there; it may be null.
    pub fn field(&self, name: &str) -> Result<&'a Value, ServiceError> {
        self.body.get(name).ok_or_else(|| malformed(format!(r#"a {} needs a "{name}""#, self.kind)))
    }

    /// The value of a field that is true or false, and false when it is not there.
    pub fn flag(&self, name: &str) -> Result<bool, ServiceError> {
        match self.body.get(name) {
            None => Ok(false),
            Some(Value::Bool(flag)) => Ok(*flag),
            Some(other) => {
                Err(malformed(format!(r#""{name}" is true or false, and this is {}"#, quote(other))))
            }
        }
    }

    /// Refuses it for its type, where the service knows only these.
    pub fn not_supported(&self, supported: &str) -> ServiceError {
        let kind = quote(&Value::text(self.kind));
        ServiceError {
            code: ServiceErrorCode::NotSupported,
            text: format!("there is no request of type {kind} here, only {supported}"),
        }
    }
}

/// What a request gets when all is well.
#[derive(Debug, Clone)]
pub(super) struct ServiceResponse {
    /// The type of the reply.
    pub kind: &'static str,
    /// What the reply holds besides.
    pub field: Option<(&'static str, Value)>,
}

/// What a request gets otherwise.
#[derive(Debug, Clone)]
pub(super) struct ServiceError {
    /// What went wrong, for programs.
    pub code: ServiceErrorCode,
    /// What went wrong, in a sentence.
    pub text: String,
}

/// The error codes of Maelstrom that services use. All of them are definite: what was asked for has not
/// happened and never will.
#[derive(Debug, Clone, Copy)]
pub(super) enum ServiceErrorCode {
    /// This service has no such request.
    NotSupported = 10,
    /// The body is not what a request of its type looks like.
    MalformedRequest = 12,
    /// The request was for a key that does not exist.
    KeyDoesNotExist = 20,
    /// The key does not hold what the request expects of it.
    PreconditionFailed = 22,
}

fn malformed(text: impl Into<String>) -> ServiceError {
    ServiceError { code: ServiceErrorCode::MalformedRequest, text: text.into() }
}

fn response_body(msg_id: Option<&Value>, outcome: Result<ServiceResponse, ServiceError>) -> Value {
    let (kind, fields) = match outcome {
        Ok(response) => (response.kind, Vec::from_iter(response.field)),
        Err(ServiceError { code, text }) => {
            ("error", vec![("code", Value::Int(code as i64)), ("text", Value::Text(text))])
        }
    };
    let in_reply_to = msg_id.map(|msg_id| ("in_reply_to", msg_id.clone()));
    Value::map([("type", Value::text(kind))].into_iter().chain(in_reply_to).chain(fields))
}

/// The longest value that an error quotes, in characters.
const QUOTED_CHARS_MAX: usize = 60;

/// A value as an error quotes it.
pub(super) fn quote(value: &Value) -> String {
    let json = value.to_json();
    match json.char_indices().nth(QUOTED_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &json[..end]),
        None => json,
    }
}
