name: nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      # The sanitizers need setarch -R, which the default seccomp profile forbids.
      options: --security-opt seccomp=unconfined
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        stage: [extended, portable, clang-tidy, asan, tsan]
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/tools
      - uses: ./.github/actions/ccache
        with:
          name: ${{ matrix.stage }}
      - run: installer/bootstrap test --full ${{ matrix.stage }}

  # Debian 13 has ZooKeeper 3.9.
  debian-13:
    runs-on: ubuntu-latest
    container: debian:13
    timeout-minutes: 120
    env:
      LC_ALL: C.UTF-8
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/tools
      - uses: ./.github/actions/ccache
        with:
          name: debian-13
      - run: installer/bootstrap test --all
      - run: ctest --preset full --tests-regex '^interop_(apache_.*|mixed|attach|fault_answers)$'
