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
  verify:
    runs-on: ubuntu-latest
    container: debian:trixie # its Chromium is a package, not a snap
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # A push or a pull request takes the turn of its run's number. A release, a night and a run by hand take all.
        turn: ${{ fromJSON((github.event_name == 'pull_request' || github.event_name == 'push' && github.ref_type == 'branch') && format('[{0}]', github.run_number) || '[1, 2, 3, 4, 5, 6, 7, 8]') }}
    steps:
      - run: apt-get update && apt-get install -y ca-certificates curl git unzip
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the check of the exempt JavaScript reads an older commit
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
      - run: .ci/run
        env:
          TURN: ${{ matrix.turn }}
