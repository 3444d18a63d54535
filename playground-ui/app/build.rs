//! The splitter needs the relocations of the app.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if cfg!(feature = "split") {
        println!("cargo::rustc-link-arg-bin=netsplit-playground-ui=--emit-relocs");
    }
}
