name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.platform || 'core' }}
    strategy:
      fail-fast: false
      matrix:
        # The first job runs all but the scenarios on a platform.
        platform: ['', nomad, swarm, kubernetes]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run needs root on Debian 12, and a newer Go than Debian's.
    container:
      image: golang:1.27-bookworm
      # The tests mount file systems (--privileged), wait for the end of orphans (--init), and run Chromium.
      # Nomad and Docker need control groups of their own, and a /tmp that is no overlay.
      options: --privileged --init --shm-size 2g --cgroupns host --volume /tmp
    env:
      LANG: C.UTF-8
      PLATFORM: ${{ matrix.platform }}
      PLATFORMS: ''
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Maven finds its repository by the user, and not by HOME.
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-${{ matrix.platform }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ matrix.platform }}-
      - uses: actions/cache@v4
        with:
          path: ~/.cache/productify/parts
          key: parts-${{ matrix.platform }}-${{ hashFiles('e2e/parts', 'e2e/swarm/parts', '**/go.sum') }}
      # The clone belongs to the runner's user, and go build asks git about it.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchains
      - run: .ci/run

  # The programs of a release bring their own Java and solver, so each processor builds its own.
  release:
    strategy:
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 30
    container:
      image: debian:bookworm
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl unzip make binutils
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: make release
      - run: .ci/mvn test -pl optimizer -Dtest='Milp*Test,SqliteStoreTest'
      - uses: actions/upload-artifact@v4
        with:
          name: release-${{ matrix.machine }}
          path: target/release
