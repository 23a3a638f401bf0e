name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  run:
    runs-on: ubuntu-24.04
    # The tests install Debian's packages, and make namespaces and mounts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/run all
          - .ci/release keycloak iceberg move arm
          - .ci/endurance seeds operator log-shapes planted-bugs values sql-memory
          - .ci/endurance torture month slow-readers calm
          - .ci/endurance soak
    steps:
      - uses: actions/checkout@v5
        with:
          # The soak builds the previous release from its commit.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: ${{ matrix.command }}
        env:
          FIRST_SEED: ${{ github.run_id }}0000
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
          path: |
            target/*/*/log
            **/target/surefire-reports
