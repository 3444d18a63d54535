//! The contract of a runtime. Every test holds for each runtime that this build has.

use crate::{FUEL_PER_INPUT, InterpretedModule};
use wasi::Errno;
use wasi::runtime::{Guest, GuestEnd, Runtime};

const PAGES_MAX: u32 = 100;

fn module(body: &str) -> Vec<u8> {
    let text = format!(
        r#"(module
        (import "wasi_snapshot_preview1" "show" (func $show (param i32)))
        (import "wasi_snapshot_preview1" "ask" (func $ask (param i32 i64) (result i32)))
        (memory (export "memory") 1) (table 1 funcref)
        (func $recurse (call $recurse) (call $recurse))
        (func (export "_start") {body}))"#
    );
    wat::parse_str(text).unwrap()
}

fn guests(body: &str) -> impl Iterator<Item = Box<dyn Guest>> {
    let guests = [
        InterpretedModule::new(&module(body)).unwrap().instantiate(PAGES_MAX),
        #[cfg(feature = "compiler")]
        crate::CompiledModule::new(&module(body)).unwrap().instantiate(PAGES_MAX),
    ];
    guests.into_iter().map(|guest| {
        let mut guest = guest.unwrap();
        guest.refuel();
        guest
    })
}

/// Returns the first argument of each call, and how the guest ends.
fn shown(guest: &mut dyn Guest) -> (Vec<i32>, GuestEnd) {
    let mut numbers = Vec::new();
    loop {
        match guest.resume(0) {
            Ok(call) => numbers.push(call.arguments[0] as i32),
            Err(end) => return (numbers, end),
        }
    }
}

#[test]
fn a_call_carries_arguments_and_a_result_and_opens_the_memory() {
    let body = "(i32.store (i32.const 8) (i32.const 513))
        (call $show (i32.add (call $ask (i32.const 7) (i64.const -2)) (i32.load (i32.const 65532))))";
    for mut guest in guests(body) {
        let call = guest.resume(0).unwrap();
        assert_eq!((call.import, &call.arguments[..2]), (1, &[7, u64::MAX - 1][..]));
        assert_eq!(guest.read_bytes(8, 2), Ok(vec![1, 2]));
        assert_eq!(guest.read_bytes(65_535, 2), Err(Errno::BadAddress));
        assert_eq!(guest.write_size(65_533, 1), Err(Errno::BadAddress));
        guest.write_size(65_532, 40).unwrap();
        assert_eq!(guest.resume(2).unwrap().arguments[0], 42);
        assert_eq!(guest.resume(0).unwrap_err(), GuestEnd::Exit(0));
    }
}

#[test]
fn a_guest_ends_with_its_cause() {
    let grows = "(call $show (memory.grow (i32.const 99))) (call $show (memory.size))
        (call $show (i32.load (i32.const 6553596))) (call $show (memory.grow (i32.const 1)))";
    let cases = [
        (grows, vec![1, 100, 0], GuestEnd::OutOfMemory),
        ("(call $show (memory.grow (i32.const -1)))", vec![], GuestEnd::OutOfMemory),
        ("(call $show (table.grow (ref.null func) (i32.const 9))) (unreachable)", vec![-1], GuestEnd::Trap),
        ("(call $recurse)", vec![], GuestEnd::StackOverflow),
    ];
    for (body, numbers, end) in cases {
        for mut guest in guests(body) {
            assert_eq!(shown(&mut *guest), (numbers.clone(), end), "{body}");
        }
    }
}

#[test]
fn a_loop_ends_when_the_fuel_since_the_last_input_is_used_up() {
    let body = "(loop (memory.fill (i32.const 0) (i32.const 0) (i32.const 65536)) (call $show (i32.const 0)) (br 0))";
    for mut guest in guests(body) {
        (0..10).for_each(|_| _ = guest.resume(0).unwrap());
        guest.refuel();
        let (rounds, end) = shown(&mut *guest);
        assert_eq!((rounds.len() as i32, end), (FUEL_PER_INPUT / (1 + 65_536 / 64), GuestEnd::EndlessLoop));
    }
}

#[test]
fn a_module_cannot_name_the_counters() {
    let refusal = InterpretedModule::new(&module("(global.set 0 (i32.const 1))")).err().unwrap();
    assert!(refusal.contains("unknown global"), "{refusal}");
}
