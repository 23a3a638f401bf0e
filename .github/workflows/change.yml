name: Change
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: change-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true
defaults:
  run:
    shell: bash
jobs:
  linux:
    runs-on: ubuntu-24.04
    # The tests install Debian's packages, and make namespaces and mounts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          # The choice of tests compares the change with its base.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Test the change
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        # The first push and a forced push have no base in this clone.
        run: |
          if git cat-file -e "$BASE^{commit}"; then .ci/run --base "$BASE"
          else .ci/run all; fi
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: '**/target/surefire-reports'
  quickstart-on-macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./moldau --version
      - run: mvn -B -ntp -pl tests/system -am verify -Dtest=QuickstartTest
