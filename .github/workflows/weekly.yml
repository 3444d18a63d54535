# Runs the tests that the quick tier leaves out. GitHub turns schedules off in forks and after 60 idle days, so
# publishing doesn't rely on this workflow.
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      all: true
      site: true

  macos:
    runs-on: macos-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: tests/cpython/version.txt
      - run: ./dev unit

  windows:
    runs-on: windows-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Compile the program before a release needs it
        shell: bash
        run: |
          rustup toolchain install --no-self-update
          cargo check --locked --package netsplit --features compiler

  oldest-rust:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Compile everything with the version that Cargo.toml promises
        run: |
          oldest=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install "$oldest" --profile minimal --target wasm32-unknown-unknown --no-self-update
          cargo "+$oldest" check --locked --workspace --all-targets --features netsplit/compiler
          cargo "+$oldest" check --locked --package netsplit-app --package netsplit-worker --all-features --target wasm32-unknown-unknown
