# Runs all checks of `make test-builds`, every known bug and every correct alternative. They take too long for every change.
name: weekly
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test-builds:
    if: ${{ !(github.event.repository.private || github.event.repository.fork) || github.event_name == 'workflow_dispatch' }}
    runs-on: ubuntu-latest
    container:
      image: swift:6.3.1-bookworm
      # The sandbox needs namespaces. Some tests kill processes, which an init process must reap.
      options: --init --privileged
    timeout-minutes: 180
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
      - run: .ci/run test-builds
        env:
          # Debian has no package with the headers of Darwin, and the container is thrown away.
          PIP_BREAK_SYSTEM_PACKAGES: "1"
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: logs
          path: .build/project-logs/*.log
          include-hidden-files: true

  labs:
    if: ${{ !(github.event.repository.private || github.event.repository.fork) || github.event_name == 'workflow_dispatch' }}
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: echo "names=[$(printf '%s\n' Tests/*/Bugs | sed -E 's,Tests/(...[0-9]+).*,"\1",' | uniq | paste -s -d ,)]" >>"$GITHUB_OUTPUT"

  variants:
    needs: labs
    strategy:
      fail-fast: false
      matrix:
        lab: ${{ fromJSON(needs.labs.outputs.names) }}
    runs-on: ubuntu-latest
    container:
      image: swift:6.3.1-bookworm
      options: --init
    # GitHub ends a job after six hours.
    timeout-minutes: 350
    steps:
      - run: apt-get update && apt-get install --yes make procps
      - uses: actions/checkout@v5
      - name: Let git read the checkout, which another user owns
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: Tests/Project/run.sh bugs alternatives
        env:
          LAB: ${{ matrix.lab }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: logs-${{ matrix.lab }}
          path: .build/project-logs/*.log
          include-hidden-files: true
