#!/usr/bin/env bash
# prepare-image.sh LAB [SAMPLE...]: readies the kit in the current folder to grade LAB in an autograder. It fails if a
# toolchain is missing.
#
# It grades a sample of each form that the course takes. That builds the graders and fills Go's cache, so that a
# submission waits only for its own code. For a form of your own, name the folder of its starter as a SAMPLE.
set -euo pipefail
fail() {
    echo "error: $*" >&2
    exit 2
}
[ $# -ge 1 ] || fail "write: prepare-image.sh LAB [SAMPLE...]"
lab=$1
shift

samples=$(mktemp -d)
trap 'rm -rf "$samples"' EXIT
mkdir -p "$samples"/{swift,mit-go/raft,mit-go/kvraft}
find Labs -mindepth 1 -maxdepth 1 \( -name 'Lab*' -o -name 'MIT*' \) -exec cp -R {} "$samples/swift" \;
# A starter that is untouched would count as no submission.
if [ -d Labs/Python ]; then cp -R Labs/Python "$samples/python" && echo '# A sample' >>"$samples/python/raft.py"; fi
if [ -d Labs/Go ]; then cp -R Labs/Go "$samples/go" && echo '// A sample' >>"$samples/go/raft.go"; fi
# The kit has no skeleton of MIT's. This one does not build, but the cache is filled before that shows.
printf 'module 6.5840\n\ngo 1.22\n' >"$samples/mit-go/go.mod"
printf 'package raft\n\ntype Raft struct{}\n\nfunc Make() *Raft { return nil }\n' >"$samples/mit-go/raft/raft.go"
echo 'package kvraft' >"$samples/mit-go/kvraft/server.go"

grade=("${LABS:-.build/debug/labs}" --kit . grade "$lab" --allow-partial-sandbox)
if [ -n "${GRADE_HOME:-}" ]; then grade+=(--home "$GRADE_HOME"); fi
seeds_file=()
if [ -e exam.seeds ]; then seeds_file=(--seeds-file exam.seeds); fi

taken=0
for sample in "$samples"/* "$@"; do
    # A dry run says whether the course takes a form, and whether exam.seeds will do.
    status=0
    plan=$("${grade[@]}" --solution "$sample" "${seeds_file[@]}" --dry-run 2>&1) || status=$?
    if [[ $status -eq 5 && $sample == "$samples"/* ]]; then continue; fi
    [ "$status" -eq 0 ] || fail "$lab cannot be graded. A dry run printed:"$'\n'"$plan"
    "${grade[@]}" --solution "$sample" --seeds 1 >/dev/null || status=$?
    # A sample need not earn a score: 3 to 5 are about the sample, and not about the machine.
    [[ $status == [0345] ]] || fail "this image cannot grade a submission in ${sample#"$samples"/}; see above."
    echo "Ready for submissions in ${sample#"$samples"/}."
    taken=$((taken + 1))
done
[ "$taken" -gt 0 ] || fail "the course takes none of the samples for $lab. Name the starter of your own form."
