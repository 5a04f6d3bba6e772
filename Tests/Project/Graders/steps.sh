#!/usr/bin/env bash
# steps.sh [LAB...]: the tests that each step of a lab's page selects pass with the code of the steps so far, or fail
# as the page expects. The summary leads to the next step, whose tests are not satisfied yet.
# Tests/<Lab>/Steps/step-N.edit removes what step N adds, so the stage after a step is the reference with the edits of
# all later steps, which must not overlap. A step without a file adds no behaviour.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/steps
labs=$project_labs
# The zoo's scratch path has the kit built already.
scratch=$zoo_scratch
graders=$scratch/debug/QuorumPackageTests.xctest
export SWIFT_DETERMINISTIC_HASHING=1 LAB_SOLUTION=.build/steps/solution LAB_SEEDS=${LAB_SEEDS:-1} LAB_RERUNS=0
all=(Lab2Raft Lab3KVRaft Lab4ShardMaster Lab4ShardKV Lab5PaxosKV Lab5MultiMaster Lab6Reads Lab8Curp Lab9Transactions)
(($#)) || set -- "${all[@]}"

run() { LAB_STEP=$1 "$graders" "$("$graders" --list-tests | grep -E "^Lab($parts)" | paste -s -d ,)"; }
# says PATTERN: the last output matches, wherever its lines are wrapped.
says() { grep -qE -- "$1" <(tr -s ' \n' ' ' <"$work/output"); }
# is_marked STEP WORDS: a comment in that step of the page begins with these words.
is_marked() { grep -q "^<!-- $2" <(sed -n "/^### Step $1:/,/^##/p" "$page"); }
# Steps whose tests pass without them: with a warning, without points, and because they must merely keep passing.
advice=Lab2Raft:12 unpaid=Lab6Reads:2 harmless=Lab8Curp:2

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
        copy_reference "$work/stage"
        if ! grep -q ExtendedRaft "Sources/$lab/lab.json"; then
            rm -r "$work/stage/Lab2Raft"
            cp -R Sources/Lab2Raft/Reference "$work/stage/Lab2Raft"
        fi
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
    # Labs 4 and 5 have a page for each part.
    parts=$(basename -a "Tests/$lab"/[0-9]* | paste -s -d '|')
    last=$(grep -c '^### Step ' "$page")
    for step in $(seq "$last"); do
        echo "$lab, step $step"
        build "$step"
        next=$((step + 1))
        if is_marked "$step" "fails with"; then
            expect 1 "The page expects this failure after step $step" run "$step"
            holds "it prints no report" lacks "Problem:"
        else
            expect 0 "Score, " run "$step"
            holds "it says so" says "Steps? ([0-9]+ (to|and) )?$step pass"
            if [ "$lab" = Lab2Raft ] && ((step < 5)); then
                LAB_SEEDS=10 expect 0 "Score, " run "$step"
                holds "it does not warn of later steps" lacks "Warnings, "
            fi
            if is_marked "$step" "points need"; then holds "its points wait" says "but the points need the work of step"; fi
        fi
        if ((step < last)); then holds "it leads to step $next" says "$page#step-$next-"; fi
        if [ "$lab:$next" = "$advice" ]; then
            expect 0 "Warnings, " run "$next"
        elif [ "$lab:$next" = "$unpaid" ]; then
            expect 0 "Next, finish step $next, " run "$next"
        elif [ -f "$steps/step-$next.edit" ] && [ "$lab:$next" != "$harmless" ]; then
            expect 1 "Next, finish step $next, " run "$next"
        fi
    done
done
