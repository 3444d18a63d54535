//! The Python interpreter: the published `monty` crate, with the changes in `patches/`. Each patch starts with its reason.
//!
//! To change a patch, copy the crate from Cargo's registry into a new Git repository. Apply and commit the earlier
//! patches, edit, and save the output of `git diff` below the reason. Delete a patch once monty has its change.

#![allow(warnings, reason = "Cargo hides the warnings of a published crate, too")]

include!(concat!(env!("OUT_DIR"), "/src/lib.rs"));
