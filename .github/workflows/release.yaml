# Builds a tag, and attaches the files to a draft release, which a maintainer publishes.
# This workflow has not run on GitHub yet. See docs/releasing.md.
name: Release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions: {}
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
        fetch-depth: 0
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - name: Check that the sources have the tag's version
      run: |
        deploy/release/set-version "${GITHUB_REF_NAME#v}"
        git diff --exit-code --stat
    - run: deploy/release/build
    - uses: actions/upload-artifact@v6
      with:
        name: release
        path: target/release
        if-no-files-found: error
        compression-level: 0
        retention-days: 7

  # Only this job can write to the repository, and it runs no code from the build.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
    - uses: actions/download-artifact@v7
      with:
        name: release
    - run: sha256sum --check SHA256SUMS
    - name: Create the draft release
      env:
        GH_TOKEN: ${{ github.token }}
        GH_REPO: ${{ github.repository }}
      run: |
        gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --title "$GITHUB_REF_NAME" \
          --notes "Read the [release notes]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/docs/releases.md) before you upgrade."
