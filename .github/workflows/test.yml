# Runs the quick tier for a change, or with `all` every test. With `site`, it also keeps the site for publishing.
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
      site:
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    # This runner has Chrome, Firefox, Python and rustup.
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.all && 180 || 60 }}
    env:
      NETSPLIT_SINCE: ${{ github.event.pull_request.base.sha || github.event.before }}
      NETSPLIT_URL: ${{ vars.NETSPLIT_URL }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The quick tier asks git which tasks have changed.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: actions/setup-go@v6
        with:
          go-version: "1.24"
          cache: false
      - name: Install WebKit and the fonts of the tests
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb fonts-dejavu-core fonts-liberation
          # WebKit's sandbox needs user namespaces.
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Find the address of the site
        if: env.NETSPLIT_URL == ''
        run: |
          host="${GITHUB_REPOSITORY_OWNER,,}.github.io" path="${GITHUB_REPOSITORY#*/}/"
          [ "${path,,}" != "$host/" ] || path=
          echo "NETSPLIT_URL=https://$host/$path" >>"$GITHUB_ENV"
      - run: rustup toolchain install --no-self-update
      - uses: Swatinem/rust-cache@v2
        with:
          key: all-${{ inputs.all }}-site-${{ inputs.site }}
      - run: ./dev test ${{ inputs.all && '--all' || '' }}
      - name: Build the published site, and try it in three browsers
        if: inputs.site && !inputs.all
        run: ./dev build && ./dev journeys
      - uses: actions/upload-artifact@v6
        if: inputs.site
        with:
          name: site
          path: dist
          if-no-files-found: error
