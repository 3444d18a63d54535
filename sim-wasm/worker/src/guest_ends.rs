//! How the end of a guest passes through JavaScript.

use wasi::runtime::GuestEnd;

/// `resume` returns the position of the import that the guest calls, or `!index` of its end. `www/worker/compiled.js` has the same order.
pub const ENDS: [GuestEnd; 5] = [
    GuestEnd::Exit(0),
    GuestEnd::Trap,
    GuestEnd::StackOverflow,
    GuestEnd::OutOfMemory,
    GuestEnd::EndlessLoop,
];
