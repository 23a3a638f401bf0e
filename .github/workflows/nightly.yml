name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/run all
          - .ci/release keycloak iceberg move arm
          - .ci/endurance seeds operator planted-bugs values sql-memory
          - .ci/endurance torture month slow-readers calm
          - .ci/endurance soak
    steps:
      - uses: actions/checkout@v5
        with:
          # The data of earlier releases is made from their commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .github/as-root ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
          path: |
            target/*/*/log
            **/target/surefire-reports
