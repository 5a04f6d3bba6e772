#!/usr/bin/env bash
# steps.sh [LAB...]: the tests that each step of a lab's page selects pass with the code of the steps so far, and the
# next step's do not pass yet. Tests/<Lab>/Steps/step-N.edit removes what step N adds, so the stage after a step is
# the reference with the edits of all later steps, which must not overlap. A step without a file adds no behaviour.
# Needs the reference's build of labs.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
work=$PWD/.build/steps
labs=$project_labs
# The zoo's scratch path has the kit built already.
scratch=$zoo_scratch
graders=$scratch/debug/QuorumPackageTests.xctest
export SWIFT_DETERMINISTIC_HASHING=1 LAB_SOLUTION=.build/steps/solution LAB_SEEDS=${LAB_SEEDS:-1} LAB_RERUNS=0
all=(Lab2Raft Lab3KVRaft Lab4ShardMaster Lab4ShardKV Lab9Transactions)
(($#)) || set -- "${all[@]}"

run() { LAB_STEP=$1 "$graders" "$("$graders" --list-tests | grep -E "^Lab($parts)" | paste -s -d ,)"; }
# The step after which its test still fails, and the one whose tests only warn without it.
unfinished=Lab2Raft:1 advice=Lab2Raft:12

# build STEP: only the files that differ are copied, so that the build is incremental.
build() {
    local later file
    rm -rf "$work/stage" "$work/edit"
    mkdir -p "$work/edit"
    for later in $(seq $(($1 + 1)) "$last"); do
        if [ -f "$steps/step-$later.edit" ]; then sed -n '/^@@/,$p' "$steps/step-$later.edit"; fi
    done >"$work/edits"
    if [ -s "$work/edits" ]; then
        printf 'Shape: A stage.\nPass: Up to its step.\nLab: %s\n' "$LAB_ONLY" | cat - "$work/edits" >"$work/edit/stage.edit"
        expect 0 "1 of 1 apply" "$labs" zoo "$work/edit" --only stage --to "$work"
    else
        mkdir "$work/stage"
        for file in "${all[@]}"; do cp -R "Sources/$file/Reference" "$work/stage/$file"; done
    fi
    (cd "$work/stage" && find . -name '*.swift') | while read -r file; do
        cmp -s "$work/stage/$file" "$LAB_SOLUTION/$file" || install -D -m 644 "$work/stage/$file" "$LAB_SOLUTION/$file"
    done
    find "$LAB_SOLUTION" -name '*.swift' | while read -r file; do
        [ -e "$work/stage/${file#"$LAB_SOLUTION"}" ] || rm "$file"
    done
    expect 0 "Build complete" swift build --build-system native --build-tests --scratch-path "$scratch"
}

for lab; do
    page=Sources/$lab/HANDOUT.md steps=Tests/$lab/Steps
    export LAB_ONLY=${lab:0:4}
    # Lab 4 has a page for each part.
    parts=$(basename -a "Tests/$lab"/[0-9]* | paste -s -d '|')
    last=$(grep -c '^### Step ' "$page")
    for step in $(seq "$last"); do
        echo "$lab, step $step"
        build "$step"
        if [ "$lab:$step" = "$unfinished" ]; then
            expect 1 "Next, compare this failure with the one that the page expects" run "$step"
        else
            expect 0 "Score, " run "$step"
            holds "it says so" grep -qE "^Steps? ([0-9]+ (to|and) )?$step pass" "$work/output"
        fi
        if [ "$lab:$((step + 1))" = "$advice" ]; then
            expect 0 "Warnings, " run $((step + 1))
        elif [ -f "$steps/step-$((step + 1)).edit" ]; then
            expect 1 "Next, finish step $((step + 1)), " run $((step + 1))
        fi
    done
done
