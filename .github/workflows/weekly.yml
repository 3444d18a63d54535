# Runs the tests that the quick tier leaves out. GitHub turns schedules off in forks and after 60 idle days, so
# publishing doesn't rely on this workflow.
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  actions: read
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
      - run: ./dev unit
