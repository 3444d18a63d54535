# Runs the quick tier for a change. With `all`, it runs every test, and keeps the site that passed them. The other
# workflows call it that way.
name: Test

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
    inputs:
      all:
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # On Debian, ./dev installs all three browsers itself.
    container:
      image: rust:1-bookworm
      options: --shm-size=2g --init
    timeout-minutes: ${{ inputs.all && 150 || 60 }}
    env:
      CACHE_PREFIX: ${{ inputs.all && 'all' || 'quick' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The quick tier asks git which tasks have changed.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      # The image has no Go, and CI skips no tests.
      - uses: actions/setup-go@v6
        with:
          go-version: "1.24"
          cache: false
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/netsplit
            /usr/local/cargo/registry
          # A cache is saved only under a new key, so the key ends with the commit.
          key: ${{ env.CACHE_PREFIX }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml') }}-${{ github.sha }}
          restore-keys: ${{ env.CACHE_PREFIX }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml') }}-
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Cargo's data for incremental builds would fill GitHub's cache.
      - run: CARGO_INCREMENTAL=0 NETSPLIT_DIST="$PWD/dist" .ci/run test ${{ inputs.all && '--all' || '' }}
        env:
          NETSPLIT_URL: ${{ vars.NETSPLIT_URL || format('https://{0}.github.io/{1}/', github.repository_owner, github.event.repository.name) }}
      - uses: actions/upload-artifact@v6
        if: inputs.all
        with:
          name: site
          path: dist
          if-no-files-found: error
