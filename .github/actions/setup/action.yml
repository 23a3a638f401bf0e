name: Set up
description: Provides JDK 25, Node.js and micromamba on Linux. The commands in .ci install everything else.
runs:
  using: composite
  steps:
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
    - name: Keep the data of earlier releases
      uses: actions/cache@v4
      with:
        path: ~/.cache/moldau/releases/*/data-*
        key: releases-${{ hashFiles('tests/compatibility/releases/**') }}
