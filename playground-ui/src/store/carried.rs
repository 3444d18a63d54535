//! Carries a reader's program from an embed to the site, because browsers give a frame its own storage. The parameter
//! has the form `draft=TASK:PROGRAM`. Anyone can write such an address, so the program never replaces a stored one.

use super::{DraftVersions, local};
use crate::address::{Address, Parameter, amend};

pub fn encode(task: &str, program: &str) -> String {
    format!("{task}:{}", links::encode_bytes(program.as_bytes()))
}

struct CarriedProgram<'a> {
    task: &'a str,
    program: String,
}

fn decode(value: &str) -> Option<CarriedProgram<'_>> {
    let (task, program) = value.split_once(':')?;
    let is_id = task.chars().all(|letter| letter.is_ascii_alphanumeric() || "/-_".contains(letter));
    let program = String::from_utf8(links::decode_bytes(program).ok()?).ok()?;
    is_id.then_some(CarriedProgram { task, program })
}

/// Moves the program from the address into the storage. As with other parameters, a damaged one is ignored.
pub fn receive() {
    if let Some(CarriedProgram { task, program }) = Address::current().get(Parameter::Draft).and_then(decode)
    {
        DraftVersions::keep(task, &program, Some(local::storage().now_ms()));
        amend(Parameter::Draft, "");
    }
}
