# Runs the quick tier for a change. With `site`, it runs the parts of `./dev gate` that build and test the published site:
# the one for Pages, or with `all` the one for a release. For a push to main, pages.yml calls this workflow.
name: Test

on:
  pull_request:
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
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The quick tier asks git what has changed.
          fetch-depth: 0
      - uses: ./.github/actions/setup
        with:
          cache-key: all-${{ inputs.all }}-site-${{ inputs.site }}
      - name: Remember the commits that have passed, from which changes count
        uses: actions/cache@v5
        with:
          path: .git/netsplit-passed
          key: passed-${{ github.run_id }}
          restore-keys: passed-
      - run: ./dev test
        if: ${{ !inputs.site && !inputs.all }}
      - run: ./dev gate full
        if: inputs.all
      # Only the site for Pages has an address. That of the full tier goes into a release, which people publish elsewhere.
      - name: Test and build the site for Pages
        if: inputs.site && !inputs.all
        env:
          NETSPLIT_URL: ${{ vars.NETSPLIT_URL }}
        run: |
          host="${GITHUB_REPOSITORY_OWNER,,}.github.io"
          path="${GITHUB_REPOSITORY#*/}/"
          [ "${path,,}" != "$host/" ] || path=
          NETSPLIT_URL="${NETSPLIT_URL:-https://$host/$path}" ./dev gate pages
      - uses: actions/upload-artifact@v6
        if: inputs.site
        with:
          name: site
          path: dist
          if-no-files-found: error
          include-hidden-files: true

  browser:
    needs: test
    if: inputs.site
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          cache-key: native
      - uses: actions/download-artifact@v7
        with:
          name: site
          path: dist
      - run: ./dev gate ${{ matrix.shard }}/8
