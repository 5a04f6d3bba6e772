# Tests the code in Labs, runs grading's static check, and shows both in the run's summary. To grade only your current
# lab or part, set the repository variable LAB_ONLY (Settings > Secrets and variables > Actions) to Lab2 or Lab2A.
# The run then passes when that work is done. Sources/Docs/building.md says what the runs cost.
name: labs
on:
  # A pull request shows the run of its branch.
  push:
    branches: ["**"]
    paths-ignore: ["**.md"]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  grade:
    runs-on: ubuntu-latest
    container: swift:6.3.1
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    env:
      LAB_ONLY: ${{ vars.LAB_ONLY }}
      # Without LAB_ONLY, this covers Labs 1 to 8, as `make grade` does.
      QUORUM_LATER_LABS: "1"
    steps:
      - uses: actions/checkout@v5
      # A step, because a job of its own would cost every student another minute. A release has no such list.
      - name: Skip the skeletons in a repository with the reference
        id: work
        run: |
          changed=true list=Tests/Project/published.txt
          if [ -d Sources/Lab2Raft/Reference ] && [ -f "$list" ]; then
            changed=false
            while read -r file; do
              grep -qxF "$(git hash-object --no-filters "$file") $file" "$list" || changed=true
            done < <(find Labs -name '*.swift')
          fi
          echo "changed=$changed" >>"$GITHUB_OUTPUT"
          "$changed" || echo "Labs holds only the skeletons, so nothing was graded." >>"$GITHUB_STEP_SUMMARY"
      # SwiftPM compiles a file again if its date has changed. The key changes with the contents of these files instead.
      - name: Give the kit a fixed date
        id: kit
        run: |
          find Package.swift Sources -exec touch --date 2020-01-01 {} +
          echo "key=$(swift --version 2>&1 | cksum | tr ' ' -)-${LAB_ONLY//,/-}" >>"$GITHUB_OUTPUT"
      - uses: actions/cache/restore@v5
        id: cache
        if: steps.work.outputs.changed == 'true'
        with:
          path: .build
          key: ${{ steps.kit.outputs.key }}-${{ hashFiles('Package.swift', 'Sources/**') }}
      - name: Build
        id: build
        if: steps.work.outputs.changed == 'true'
        run: swift build --build-tests
      - name: Run the labs
        if: steps.build.outcome == 'success'
        run: |
          status=0
          swift test --skip-build | tee labs.txt || status=$?
          score=$(sed -nE '/Test run started/q; /^(Failures, |Not started yet|Warnings, |Score)/,$p' labs.txt)
          printf '%s\n' '```' "$score" '```' >>"$GITHUB_STEP_SUMMARY"
          exit "$status"
      - name: Check that grading accepts the code
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: |
          read -ra labs <<<"${LAB_ONLY//,/ }"
          status=0
          swift run --skip-build labs pack "${labs[@]}" 2>&1 | tee pack.txt || status=$?
          { echo '```'; cat pack.txt; echo '```'; } >>"$GITHUB_STEP_SUMMARY"
          exit "$status"
      # A step of its own, because most runs fail until the lab is done.
      - uses: actions/cache/save@v5
        if: ${{ !cancelled() && steps.build.outcome == 'success' && steps.cache.outputs.cache-hit != 'true' }}
        with:
          path: .build
          key: ${{ steps.cache.outputs.cache-primary-key }}

  # Quorum has not been run on these, so they may fail. They run only where the reference solution is included. A private
  # repository pays for its minutes, and most for those on macOS, so there they run only if you start the workflow by hand.
  # The same goes for a fork, whose owner wants only their own score.
  reference:
    if: ${{ !(github.event.repository.private || github.event.repository.fork) || github.event_name == 'workflow_dispatch' }}
    runs-on: ubuntu-latest
    outputs:
      included: ${{ steps.look.outputs.included }}
    steps:
      - uses: actions/checkout@v5
      - id: look
        run: if ls -d Sources/*/Reference; then echo included=true >>"$GITHUB_OUTPUT"; fi

  untested:
    name: ${{ matrix.name }} (may fail)
    needs: reference
    if: needs.reference.outputs.included == 'true'
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        include:
          # The container of a student with Apple silicon.
          - { name: ARM Linux, runner: ubuntu-24.04-arm, container: "swift:6.3.1", grades: true }
          - { name: macOS, runner: macos-26, container: "" }
          - { name: macOS with Xcode 27, runner: xcode-27, container: "" }
          - { name: Swift 6.4, runner: ubuntu-latest, container: "swift:6.4" }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 45
    env:
      LAB_SOLUTION: reference
      LAB_ONLY: Lab2
    steps:
      - uses: actions/checkout@v5
      - run: swift --version
      - run: swift test --disable-swift-testing --filter Lab2
      - name: Compare the runs with the recorded ones
        if: hashFiles('Tests/Project/digests.txt') != ''
        shell: bash
        run: |
          LAB_COURSE=none LAB_SEEDS=1 LAB_RESULTS="$PWD/runs.jsonl" swift test --skip-build --filter Lab2
          diff <(grep ^Lab2 Tests/Project/digests.txt | cut -d ' ' -f 1,4 | sort) \
            <(sed -nE '/"seed":1,/s/.*"digest":"([0-9a-f]+)".*"test":"([^"]+)".*/\2 \1/p' runs.jsonl | sort -u)
      - run: swift run labs replay testInitialElection --last 20
      - run: swift run labs soak testReElection --seeds 50
      # 4 means that the static check cannot run here, as on macOS.
      - run: swift run labs pack Lab2 || test $? -eq 4
      - name: Report the skeleton, and a Raft that elects nobody
        shell: bash
        run: |
          fails() {
            local status=0
            LAB_SOLUTION=$1 swift test --filter Lab2A >failure.txt || status=$?
            tail -n 100 failure.txt
            [ "$status" -ne 0 ] && grep -q "$2" failure.txt
          }
          fails '' 'Next is step 1,'
          mkdir Faulty && cp -R Sources/Lab2Raft/Reference Faulty/Lab2Raft
          sed 's/return count > /return count > 9 + /' Sources/Lab2Raft/Reference/Quorum.swift >Faulty/Lab2Raft/Quorum.swift
          fails Faulty '^What is wrong in'
      - name: Grade the reference, which the static check must accept
        if: matrix.grades
        run: |
          unset LAB_SOLUTION LAB_ONLY
          mkdir /tmp/solution && cp -R Sources/Lab2Raft/Reference /tmp/solution/Lab2Raft
          swift run labs grade Lab2A --solution /tmp/solution --seeds 1 --strict --home /tmp/grade \
            --allow-partial-sandbox
