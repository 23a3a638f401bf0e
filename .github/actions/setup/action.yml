name: Set up
description: Provides JDK 25, Maven 3.10, Node.js 26 and micromamba in a Debian container. The commands in .ci install everything else.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        apt-get update -qq && apt-get install -y -qq curl gh procps
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - shell: bash
      run: |
        version=3.10.3
        curl -fsSL "https://archive.apache.org/dist/maven/maven-3/$version/binaries/apache-maven-$version-bin.tar.gz" | tar -xzC /opt
        echo "/opt/apache-maven-$version/bin" >> "$GITHUB_PATH"
    - uses: actions/setup-node@v5
      with:
        node-version: 26
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
