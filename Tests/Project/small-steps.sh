# shellcheck shell=bash disable=SC2154 # run.sh sets the variables.
# The steps of run.sh that have no script of their own, or that pass options to one. Each runs in a subshell that stops
# at the first error.

step_lint() {
    # Most users have this limit on open files, but CI has a higher one.
    ulimit -S -n 1024 || true
    "${make[@]}" lint
    # shellcheck disable=SC2016 # This is the planted mistake.
    echo 'echo $unquoted' >"$work/mistake.sh"
    echo 'const unused = missing;' >"$work/mistake.js"
    if command -v shellcheck; then expect 1 SC2086 Tests/Project/lint.sh "$work/mistake.sh"; fi
    if command -v eslint; then expect 1 no-undef Tests/Project/lint.sh "$work/mistake.js"; fi
}

# Only files that are compiled can warn, so only a fresh build, as in CI, shows all warnings.
step_build() {
    local build=(swift build --build-system native --build-tests)
    if "$is_aside"; then build=(env QUORUM_ASIDE=1 "${build[@]}"); else build+=(--scratch-path .build/reference); fi
    export LAB_SOLUTION=reference
    # A mistake in the code fails twice, but a compiler that was killed on a busy machine does not.
    { "${build[@]}" || "${build[@]}"; } 2>&1 | tee "$work/output"
    if "$is_aside"; then
        rm -rf "$products"
        mkdir -p "$products"
        mv .build/debug/QuorumAsidePackageTests.xctest "$graders"
        cp .build/debug/{labs,labs-all} "$products"
        ln -s "$(realpath .build/debug/Modules)" "$products"
    fi
    touch "$work/built"
    holds "it builds without a warning" test -z "$(grep warning: "$work/output" | grep -vF -- --build-system)"
}

step_quick() { xctest 'CommandLineTests\.(.*Process|Manifest)Tests'; }
step_tests() { xctest 'CommandLineTests\.ManifestTests'; }
step_manifest() { "$graders" CommandLineTests.ManifestTests; }

# The step `tests` has made the runs of the default version.
with_results() {
    if [ -n "${chosen[tests]:-}" ]; then cat "$logs"/tests/results-*.jsonl >"$work/results.jsonl"; fi
    RESULTS=$work/results.jsonl "$@"
}
step_profiles() { if "$is_full"; then Tests/Project/profiles.sh --all; else with_results sampled profiles.sh --sample; fi; }
step_fast() { with_results sampled fast.sh Lab2A,Lab3A; }

# The step `tests` records the bounds that the graders enforce.
step_requirements() {
    cat "$logs"/tests/audit-*.jsonl >"$work/audit.jsonl"
    "$products/labs" requirements --graders "$graders" --audit "$work/audit.jsonl"
}

# Make and the manifest name a lab or a solution that does not exist.
step_variables() {
    local lab
    for lab in Lab99 MIT1A 'Lab2A Lab99' %; do expect 2 "there is no lab '$lab'" "${make[@]}" grade LAB="$lab"; done
    # The second time, SwiftPM has cached the manifest.
    for _ in 1 2; do
        expect 1 "LAB_SOLUTION=nope names no solution" env LAB_SOLUTION=nope swift build --scratch-path "$work/build"
    done
    expect 1 "LAB_ONLY=Lab99 names no lab" env LAB_ONLY=Lab99 swift build --scratch-path "$work/build"
}

# sampled SCRIPT OPTION...: the options select a sample, so test-all leaves them out.
sampled() { if "$is_full"; then "Tests/Project/$1"; else "Tests/Project/$1" "${@:2}"; fi; }
# widened SCRIPT: test-all passes --all.
widened() { if "$is_full"; then "Tests/Project/$1" --all; else "Tests/Project/$1"; fi; }
# enter_snapshot: continues in a copy of the tracked files, which the other lane does not change.
enter_snapshot() {
    if [ ! -d "$temporary/snapshot" ]; then check_out "$(snapshot)" "$temporary/snapshot"; fi
    cd "$temporary/snapshot" || return
}
step_class() { enter_snapshot; Tests/Project/class.sh; }
step_cheats() { enter_snapshot; sampled cheats.sh --sample; }
step_editor() { sampled editor.sh Labs/{Lab3KVRaft,Lab9Transactions,MIT2KVServer}; }
step_package() { sampled package.sh --sample; }
step_scores() { sampled grade.sh --sample; }
step_serve() { widened serve.sh; }
step_swiftbuild() { widened swiftbuild.sh; }

step_rebuilds() {
    if "$is_full"; then
        Tests/Project/rebuilds.sh 100
        Tests/Project/rebuilds.sh 20 2 --build-system swiftbuild
        Tests/Project/rebuilds.sh 10 3 -c release
    else
        Tests/Project/rebuilds.sh
    fi
}

step_determinism() {
    expect 0 "20 (test, seed) pairs of 20 tests ran again" "$LABS" determinism --graders "$graders" --pairs 20
}
step_determinism-all() { "${make[@]}" determinism PAIRS=1000; }
step_bugs() { "${make[@]}" zoo QUICK=1 AFRESH=1; }
step_docs() { "${make[@]}" docs; }

# --- Steps that build something else in .build/reference, where the kit is compiled already

# shellcheck disable=SC2119 # It creates no folder.
share_build() {
    borrow_build
    export QUORUM_ZOO_SCRATCH=$PWD/.build/reference
}
step_zoo() { share_build; Tests/Project/zoo.sh; }
step_search() { share_build; Tests/Project/search.sh; }
step_steps() { share_build; sampled steps.sh Lab2Raft; }
step_isolated() { share_build; Tests/Project/isolated.sh; }
step_poor() { share_build; sampled poor.sh heartbeats-only wasteful; }
step_marks() { share_build; sampled marks.sh --sample; }
step_calibration() { share_build; widened calibration.sh; }

# The wording of failure reports changes only together with the files that show it.
step_reports() {
    share_build
    cp -R Tests/Project/Reports "$work/Reports"
    "$LABS" zoo Tests/*/Bugs --reports "$work/Reports"
    holds "the reports are as recorded; make reports records them" diff -ru Tests/Project/Reports "$work/Reports"
    holds "the manual quotes a real report" test -z "$(sed -n '/^.\{3\}text$/,/^.\{3\}$/p' Sources/Docs/service-reports.md |
        grep '^ ' | grep -v … | grep -vxFf "$work/Reports/duplicate-table-stays-behind.txt")"
}

# The launcher builds the benchmarks beside itself.
step_bench() {
    expect 0 "BENCH_JSON is deprecated" env BENCH_JSON="$work/bench.json" "$products/labs" bench --lab Lab7
    holds "BENCH_JSON names the file of figures" grep -q figures "$work/bench.json"
    # The simulator's figures take over ten minutes in this build.
    if "$is_full"; then expect 0 "100 groups of 5, 1000 shards" "$products/labs" bench --lab Lab4; fi
}
