name: Toolchains
description: Installs what .ci/run needs beside Go and Debian's packages.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v5
      with:
        node-version: 26
    # The tests also take Nomad, Traefik and Caddy from conda-forge.
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    # The builds of setup-python are for Ubuntu.
    - shell: bash
      run: |
        micromamba create -q -y -p /opt/python -c conda-forge "python=$(cat .python-version)"
        echo /opt/python/bin >>"$GITHUB_PATH"
