# CONTRIBUTING.md lists what the repository needs for this, and shows how to try the steps without publishing.
name: Release

on:
  push:
    tags: ["v*", "[0-9]*"] # a forgotten v is refused rather than ignored

permissions:
  contents: read

env:
  MAVEN_GROUP: ${{ vars.MAVEN_GROUP }}

jobs:
  accept:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    outputs:
      site-base: ${{ steps.pages.outputs.base_path }}
    steps:
      - uses: actions/checkout@v4
      - run: .ci/release "$GITHUB_REF_NAME" accept
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
      - id: pages
        uses: actions/configure-pages@v5 # fails if Pages is off

  test:
    needs: accept
    uses: ./.github/workflows/ci.yml

  # In a job of its own, so that the site's npm packages never run beside the secrets.
  build-site:
    needs: accept
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: .ci/release "$GITHUB_REF_NAME" prepare site
        env:
          SITE_BASE: ${{ needs.accept.outputs.site-base }}
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/release/kay/tools/site/target/html
          retention-days: 30 # as long as a failed job can be run again

  publish-jars:
    needs: [test, build-site]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/release "$GITHUB_REF_NAME" prepare build
        env:
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
      - run: .ci/release "$GITHUB_REF_NAME" check
      - run: .ci/release "$GITHUB_REF_NAME" upload
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}

  publish-site:
    needs: publish-jars
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
