name: Set up
description: Provides JDK 25, Maven, Node.js and micromamba in a Debian container. The commands in .ci install everything else.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        apt-get update -qq && apt-get install -y -qq maven gh procps
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v5
      with:
        node-version: 22
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
