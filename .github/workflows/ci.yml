name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-latest
    container: debian:trixie # its Chromium is a package, not a snap
    timeout-minutes: 360 # for the soak tier
    steps:
      - run: apt-get update && apt-get install -y ca-certificates curl git
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the list of exempt JavaScript is compared with an older commit
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE" # seeds follow from the commit
      - if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/run -Psoak,release
