# Tests every service against the official images of Kafka and PostgreSQL.
# This workflow has not run on GitHub yet. See docs/releasing.md.
name: Testcontainers
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  official-images:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - run: e2e/containers-lane --docker
