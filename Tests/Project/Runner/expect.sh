# shellcheck shell=bash
# Helpers for the scripts that run.sh calls. Each script stops at the first expectation that fails.

# A folder for the script's files. A script that can run without run.sh sets its own.
work=${work:-${WORK:-}}

# expect STATUS TEXT COMMAND...: the command ends with this status and prints TEXT. Its output stays in $work/output.
expect() {
    local wanted=$1 text=$2 status=0
    shift 2
    "$@" >"${work:?}/output" 2>&1 || status=$?
    if [ "$status" -ne "$wanted" ] || ! grep -qF -- "$text" "$work/output"; then
        tail -n 30 "$work/output"
        echo "error: expected status $wanted and '$text', got status $status from: $*"
        exit 1
    fi
    echo "ok: $text"
}

# holds WHAT COMMAND...: the command succeeds.
holds() {
    local what=$1
    shift
    if ! "$@"; then
        echo "error: not true: $what"
        exit 1
    fi
    echo "ok: $what"
}

# lacks TEXT: the last command of `expect` did not print TEXT.
lacks() { ! grep -F -- "$1" "$work/output"; }

# eventually COMMAND...: the command succeeds within five minutes.
eventually() { for _ in $(seq 6000); do if "$@"; then return; else sleep 0.05; fi; done; false; }

# use_current_go: fails unless PATH has, or now gets, a Go that can grade MIT's labs. .ci/run names one in OTHER_GO.
use_current_go() {
    has_current_go() { [[ $(go version 2>&1) =~ go1\.([0-9]+) ]] && ((BASH_REMATCH[1] >= 22)); }
    if ! has_current_go && [ -n "${OTHER_GO:-}" ]; then PATH=$OTHER_GO:$PATH; fi
    has_current_go
}

# on_terminal LINE: runs a line of shell commands on a terminal of its own, where Ctrl-C works even in a background job.
on_terminal() {
    env --default-signal=INT -u NO_COLOR -u CI -u QUORUM_EDITOR TERM=xterm script --quiet --return --command "$1" /dev/null
}

# within_runs RUNS COMMAND...: repeats a `labs explore` until it finds a violation or has made that many runs, however
# slow the machine is. Each search continues with the next seeds.
within_runs() {
    local left=$1 runs status
    shift
    while ((left > 0)); do
        "$@" >"$work/search" 2>&1 || { status=$? && cat "$work/search" && return "$status"; }
        cat "$work/search"
        runs=$(sed -nE 's/^([0-9,]+) runs?, no violation$/\1/p' "$work/search" | tr -d ,)
        left=$((left - ${runs:-$left}))
    done
}

# snapshot: prints a commit that holds the tracked files as they are now.
snapshot() {
    local commit
    commit=$(git -c user.name=test -c user.email=test@localhost stash create)
    echo "${commit:-HEAD}"
}

# check_out COMMIT DIR: writes all files of a commit, also those that its archive would leave out.
check_out() {
    mkdir -p "$2"
    GIT_INDEX_FILE=$2.index git read-tree "$1"
    GIT_INDEX_FILE=$2.index git checkout-index --all --prefix="$2/"
}

# copy_reference DIR: puts the references of all labs into one folder, as a solution. Its Raft is the extended one,
# where the tree has one, because Labs 6 to 8 need that.
copy_reference() {
    local lab reference
    mkdir -p "$1"
    for lab in Sources/Lab*; do
        reference=$lab/Reference
        if [ "$lab" = Sources/Lab2Raft ] && [ -d Sources/ExtendedRaft ]; then reference=Sources/ExtendedRaft/Reference; fi
        if [ -d "$reference" ]; then cp -R "$reference" "$1/$(basename "$lab")"; fi
    done
}

# worth LAB: prints the points of a lab or part in the standard profile, and the number of tests that give them.
worth() { awk -v lab="$1" 'index($1, lab) == 1 && $3 > 0 { points += $3; tests++ } END { print points, tests }' "$golden_file"; }
golden_file=$PWD/Tests/Project/digests.txt

# digests RESULTS: the digest of a search covers only its first run, so the calls and bytes stand for the others.
digests() { sed -E 's/.*("bytes":[0-9]+).*("digest":"[0-9a-z]+").*("rpcs":[0-9]+).*("test":"[^"]+").*/\4 \1 \2 \3/' "$1" | sort; }

# extends TABLE STORED: a class's table is the stored one, with the newer columns at the end.
extends() { sed -E 's/,(profile,severity,status,notes|strict 1,,[a-z ]+,)\r$/\r/' "$1" | cmp - "$2"; }

# reserve FOLDER...: lets a script create these folders, and removes them when it ends.
reserve() {
    local folder
    for folder in "$@"; do holds "the name $folder is free; if not, rename or remove that folder" test ! -e "$folder"; done
    # shellcheck disable=SC2064 # A script may change its folder later.
    trap "cd '$PWD' && rm -rf $*" EXIT
}

# build_spare [VARIABLE=VALUE...]: builds the tests of another solution, or other tests, in the spare build.
build_spare() { expect 0 "Build complete" env "$@" Tests/Project/Runner/build.sh spare; }

# .build/out is swiftbuild's. A native build beside it would change which system the student's commands choose.
project_scratch=.build
# shellcheck disable=SC2034 # The scripts use it.
if [ -e .build/out ]; then project_scratch=.build/project/native; fi

# The project's programs. run.sh names copies, and the make targets use the spare build.
# shellcheck disable=SC2034 # The scripts use them.
project_labs=${LABS:-$PWD/.build/reference/debug/labs} \
    project_graders=${GRADERS:-$PWD/.build/reference/debug/QuorumPackageTests.xctest} \
    zoo_scratch=${QUORUM_ZOO_SCRATCH:-$PWD/.build/zoo/build}
