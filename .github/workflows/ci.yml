name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
    steps:
      # The lint checks need the history. Without Git, the checkout would be an archive.
      - run: |
          apt-get -q update && apt-get -q -y --no-install-recommends install ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: ./.github/actions/tools
      - uses: ./.github/actions/ccache
        with:
          name: debian-12
      - run: .ci/run
