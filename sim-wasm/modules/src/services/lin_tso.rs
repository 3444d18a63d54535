//! `lin-tso`: a linearizable timestamp oracle. Each `ts` request returns the next integer.

use crate::services::rpc::{RpcService, ServiceError, ServiceRequest, ServiceResponse};
use engine::Context;
use trace::Value;

#[derive(Debug, Clone, Default)]
pub(super) struct LinTso {
    next: i64,
}

impl RpcService for LinTso {
    fn serve(
        &mut self,
        request: &ServiceRequest<'_>,
        _context: &mut Context<'_>,
    ) -> Result<ServiceResponse, ServiceError> {
        if request.kind != "ts" {
            return Err(request.not_supported("ts"));
        }
        let ts = self.next;
        self.next += 1;
        Ok(ServiceResponse { kind: "ts_ok", field: Some(("ts", Value::Int(ts))) })
    }
}
