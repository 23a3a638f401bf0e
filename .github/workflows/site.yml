# Publishes the manual on GitHub Pages. In the repository's settings, first choose "GitHub Actions" as the source of Pages.
name: Site
on:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: site
defaults:
  run:
    shell: bash
jobs:
  build:
    runs-on: ubuntu-24.04
    # The check installs Debian's Chromium.
    container:
      image: buildpack-deps:bookworm
      options: --init
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/run site
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/site
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
