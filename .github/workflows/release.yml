name: Release

on:
  push:
    tags: ['v*']
  # Started by hand, it ends with the rehearsal and publishes nothing.
  workflow_dispatch:

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: deploy/check-tag "$GITHUB_REF_NAME"
        if: github.event_name == 'push'

  # It also builds the archives and packages of each processor.
  ci:
    needs: version
    uses: ./.github/workflows/ci.yml

  images:
    needs: version
    strategy:
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: sudo apt-get update && sudo apt-get install -y buildah
      # The registry gives the package to the repository that this label names.
      - run: deploy/build-images target/images -- --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v4
        with:
          name: images-${{ matrix.machine }}
          path: target/images
          retention-days: 1

  rehearse:
    needs: [ci, images]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          path: target/built
      - run: sudo apt-get update && sudo apt-get install -y buildah docker-registry
      - run: deploy/rehearse target/files target/built
      - run: cat target/files/notes.md >>"$GITHUB_STEP_SUMMARY"

  publish:
    if: github.event_name == 'push'
    needs: rehearse
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          path: target/built
      - run: deploy/collect target/files "ghcr.io/${GITHUB_REPOSITORY,,}" target/built/release-* >target/notes.md
      - run: buildah login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
      - run: helm registry login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
      - run: deploy/push target/files/productify-*.tgz target/built/images-*
      # The links of the changelog are relative to the repository.
      - run: sed -i "s#](docs/#]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/#g" target/notes.md
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/notes.md target/files/*
