name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: write
defaults:
  run:
    shell: bash
jobs:
  release:
    runs-on: ubuntu-24.04
    # The tests install Debian's packages, and make namespaces and mounts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade and the downgrade build the previous release from its commit.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Check that the tag names the version
        run: grep -F "<revision>${GITHUB_REF_NAME#v}</revision>" pom.xml
      - run: .ci/release
      - name: Build and try the packages for both architectures
        run: .ci/run packages chart arm
      - name: Attach the packages to a draft of the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          dist/publish --files "$RUNNER_TEMP/packages"
          mapfile -t files < <(find "$RUNNER_TEMP/packages" -type f)
          gh release view "$GITHUB_REF_NAME" \
            || gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes 'CHANGELOG.md has the upgrade notes.'
          gh release upload "$GITHUB_REF_NAME" --clobber "${files[@]}"
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: target/release/*/log
