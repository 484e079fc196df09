# This workflow has not run on GitHub yet. See docs/releasing.md.
name: Tests
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  quick:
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
    - run: mvn -B -ntp verify

  daily:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run needs root on Debian. It creates network namespaces, and runs Kubernetes nodes with Podman.
    container:
      image: debian:12
      options: --privileged --init
      # Podman cannot keep its layers on the container's overlay file system.
      volumes: [/tmp, /var/tmp, /root/.cache, '/lib/modules:/lib/modules:ro']
    env:
      XDG_CACHE_HOME: /root/.cache
    steps:
    - name: Install the prerequisites of .ci/run
      run: |
        apt-get update -q
        apt-get install -q -y --no-install-recommends bzip2 ca-certificates curl git procps xz-utils
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
        # The history tells which test classes have changed.
        fetch-depth: 0
    - uses: mamba-org/setup-micromamba@v2
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - run: .ci/run
      env:
        CAPI_TEST_TURN: ${{ github.run_number }}
        CAPI_TEST_SINCE: ${{ github.event.pull_request.base.sha || github.event.before }}
    - if: failure()
      uses: actions/upload-artifact@v6
      with:
        name: test-reports
        path: target/lanes
        retention-days: 7
