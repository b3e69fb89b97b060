name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  thorough:
    runs-on: ubuntu-24.04
    timeout-minutes: 270
    # .ci/run needs root on Debian 12, and a newer Go than Debian's.
    container:
      image: golang:1.27-bookworm
      # The tests mount file systems (--privileged), wait for the end of orphans (--init), and run Chromium.
      # The kubelet needs control groups of its own, and a /tmp that is no overlay.
      options: --privileged --init --shm-size 2g --cgroupns host --volume /tmp
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The clone belongs to the runner's user, and go build asks git about it.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchains
      # All cases of the property tests, and the scenarios that take minutes of real time.
      - run: .ci/run -Dtests.thorough
      - run: make soak MINUTES=60
      # Whole days from fresh seeds.
      - run: make simulate SEEDS=50 HOURS=24
      # The chart and the images on a real kubelet.
      - run: make e2e PLATFORM=pods
      - run: make e2e PLATFORM=cpu
      - run: make e2e PLATFORM=replicas
      - run: make e2e PLATFORM=gateway
      # Real vLLM servers, with a wait in place of the GPU.
      - run: make e2e PLATFORM=models
      # The images in Docker, and the tutorial for Swarm on three managers.
      - run: deploy/check-images

  newest-kubernetes:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: golang:1.27-bookworm
      options: --privileged --init --shm-size 2g --cgroupns host --volume /tmp
    env:
      LANG: C.UTF-8
      PLATFORM: newest-kubernetes
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchains
      - run: .ci/run

  # The search for harm, on its known seeds and on fresh ones. It fails if its result gets worse.
  search:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        worlds: [LOAD=requests, LOAD=queues, LOAD=cpu, LOAD=healthy, LOAD=unseen, ASSIST=1]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: make simulate ${{ matrix.worlds }} SEED=1 SEEDS=40
      - run: make simulate ${{ matrix.worlds }} SEEDS=100
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: timelines-${{ matrix.worlds }}
          path: optimizer/simulation/target/search
          if-no-files-found: ignore
