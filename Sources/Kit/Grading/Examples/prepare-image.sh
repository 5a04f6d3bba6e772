#!/usr/bin/env bash
# prepare-image.sh LAB SECONDS [SAMPLE...]: readies the kit in the current folder to grade LAB in an autograder that
# gives a submission SECONDS of processor time. It fails if the course's seeds need more, or a toolchain is missing.
#
# It grades a sample of each form that the course takes. That builds the graders and fills Go's cache, so that a
# submission waits only for its own code. For a form of your own, name the folder of its starter as a SAMPLE.
set -euo pipefail
fail() {
    echo "error: $*" >&2
    exit 2
}
[[ $# -ge 2 && $2 =~ ^[1-9][0-9]{0,8}$ ]] || fail "write: prepare-image.sh LAB SECONDS [SAMPLE...]"
lab=$1 budget=$2
shift 2

# The processor seconds to allow for one seed of Lab 2 or 3. They round up the slowest figure of each form in
# Sources/Docs/measurements.md. A form of your own counts as Python.
declare -A allowance=([swift]=15 [go]=60 [python]=75 [mit-go]=150)

samples=$(mktemp -d)
trap 'rm -rf "$samples"' EXIT
mkdir -p "$samples"/{swift,mit-go/raft}
find Labs -mindepth 1 -maxdepth 1 \( -name 'Lab*' -o -name 'MIT*' \) -exec cp -R {} "$samples/swift" \;
# A starter that is untouched would count as no submission.
if [ -d Labs/Python ]; then cp -R Labs/Python "$samples/python" && echo '# A sample' >>"$samples/python/raft.py"; fi
if [ -d Labs/Go ]; then cp -R Labs/Go "$samples/go" && echo '// A sample' >>"$samples/go/raft.go"; fi
# The kit has no skeleton of MIT's. This one does not build, but the cache is filled before that shows.
printf 'module 6.5840\n\ngo 1.22\n' >"$samples/mit-go/go.mod"
printf 'package raft\n\ntype Raft struct{}\n\nfunc Make() *Raft { return nil }\n' >"$samples/mit-go/raft/raft.go"

grade=("${LABS:-.build/debug/labs}" --kit . grade "$lab" --allow-partial-sandbox)
if [ -n "${GRADE_HOME:-}" ]; then grade+=(--home "$GRADE_HOME"); fi
seeds_file=()
if [ -e exam.seeds ]; then seeds_file=(--seeds-file exam.seeds); fi

# A dry run says whether the course takes a form, and how many seeds it has.
taken=()
for sample in "$samples"/* "$@"; do
    status=0
    plan=$("${grade[@]}" --solution "$sample" "${seeds_file[@]}" --dry-run 2>&1) || status=$?
    if [[ $status -eq 5 && $sample == "$samples"/* ]]; then continue; fi
    [ "$status" -eq 0 ] || fail "$lab cannot be graded. A dry run printed:"$'\n'"$plan"
    [[ $plan =~ with\ ([0-9,]+)\ seeds?\ for ]] || fail "a dry run did not give the number of seeds:"$'\n'"$plan"
    seeds=${BASH_REMATCH[1]//,/} form=${sample#"$samples"/}
    each=${allowance[$form]:-${allowance[python]}}
    # One more, for the build and the runs that are repeated.
    if (((seeds + 1) * each > budget)); then
        fail "a submission in $form may need $(((seeds + 1) * each)) processor seconds for $seeds seeds," \
            "and would get no score after $budget. At most $((budget < each ? 0 : budget / each - 1)) seeds fit:" \
            "lower 'seeds' in course.ini and make exam.seeds again, or give the autograder more time and" \
            "pass that time as --build-arg BUDGET."
    fi
    taken+=("$sample")
done
[ ${#taken[@]} -gt 0 ] || fail "the course takes none of the samples for $lab. Name the starter of your own form."

for sample in "${taken[@]}"; do
    status=0
    "${grade[@]}" --solution "$sample" --seeds 1 >/dev/null || status=$?
    # A sample need not earn a score: 3 to 5 are about the sample, and not about the machine.
    [[ $status == [0345] ]] || fail "this image cannot grade a submission in ${sample#"$samples"/}; see above."
    echo "Ready for submissions in ${sample#"$samples"/}."
done
