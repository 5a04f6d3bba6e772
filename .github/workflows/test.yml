# Tests the kit itself. A release for students has only labs.yml.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    # A learner's fork has replaced the skeletons that these tests expect, and a private copy pays for its minutes.
    if: ${{ !(github.event.repository.private || github.event.repository.fork) || github.event_name == 'workflow_dispatch' }}
    strategy:
      fail-fast: false
      matrix:
        tier: [ci, ci-second]
    runs-on: ubuntu-latest
    container:
      image: swift:6.3.1-bookworm
      # The sandbox needs namespaces. Some tests kill processes, which an init process must reap.
      options: --init --privileged
    timeout-minutes: 90
    steps:
      - name: Install what .ci/run expects of a machine
        env:
          DEBIAN_FRONTEND: noninteractive
        run: apt-get update && apt-get install --yes python3-pip python3-redis procps curl bzip2 xz-utils
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/checkout@v5
        with:
          # The tests of releases read git's history.
          fetch-depth: 0
      - name: Let git read the checkout, which another user owns
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.tier }}
        env:
          # Debian has no package with the headers of Darwin, and the container is thrown away.
          PIP_BREAK_SYSTEM_PACKAGES: "1"
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: logs-${{ matrix.tier }}
          path: .build/project-logs/*.log
          include-hidden-files: true
