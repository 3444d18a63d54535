//! Stateright's own examples, which `build.rs` copies from its package. Each module adds only a constructor.

#![allow(warnings, clippy::all, reason = "the included code belongs to Stateright")]

pub mod two_phase_commit {
    include!(concat!(env!("OUT_DIR"), "/2pc.rs"));

    pub fn model(manager_count: usize) -> impl crate::ExampleModel {
        TwoPhaseSys { rms: 0..manager_count }
    }
}

pub mod paxos {
    include!(concat!(env!("OUT_DIR"), "/paxos.rs"));

    pub fn model(client_count: usize) -> impl crate::ExampleModel {
        let network = Network::new_unordered_nonduplicating([]);
        PaxosModelCfg { client_count, server_count: 3, network }.into_model()
    }
}

pub mod single_copy {
    include!(concat!(env!("OUT_DIR"), "/single-copy-register.rs"));

    pub fn model(client_count: usize) -> impl crate::ExampleModel {
        let network = Network::new_unordered_nonduplicating([]);
        SingleCopyModelCfg { client_count, server_count: 1, network }.into_model()
    }
}

pub mod abd {
    include!(concat!(env!("OUT_DIR"), "/linearizable-register.rs"));

    pub fn model(server_count: usize, is_ordered: bool) -> impl crate::ExampleModel {
        let network =
            if is_ordered { Network::new_ordered([]) } else { Network::new_unordered_nonduplicating([]) };
        AbdModelCfg { client_count: 2, server_count, network }.into_model()
    }
}
