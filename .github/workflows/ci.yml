name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  commands:
    runs-on: ubuntu-latest
    outputs:
      list: ${{ steps.soak.outputs.list || '[".ci/run"]' }}
    steps:
      - uses: actions/checkout@v4
      - id: soak
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: echo "list=$(.ci/soak parts | jq -cRn '[".ci/soak " + inputs]')" >> "$GITHUB_OUTPUT"

  verify:
    runs-on: ubuntu-latest
    container: debian:trixie # its Chromium is a package, not a snap
    needs: commands
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.commands.outputs.list) }}
    steps:
      - run: apt-get update && apt-get install -y ca-certificates curl git unzip
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the exempt JavaScript and the choice of slow tests depend on older commits
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE" # seeds follow from the commit
      - uses: gradle/actions/setup-gradle@v4
        with:
          gradle-version: 9.3.1
      - run: ${{ matrix.command }}
        env:
          SOAK_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
          SOAK_RUN: ${{ github.run_number }}
