#!/usr/bin/env bash
# The tarball of `make dist`, unpacked outside the checkout: labs finds a kit, checks its arguments and the machine
# before it builds, grades, and builds no more than it must.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
checkout=$PWD
stored=$PWD/Tests/Project/Compatibility
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
unset QUORUM_TOOLS
export XDG_CACHE_HOME=$work/cache
copy_reference "$work/alice"

expect 0 ".tar.gz is ready" make --no-print-directory dist
holds "the tools build without a warning" test -z "$(grep warning: "$work/output")"
mkdir "$work/prefix"
tarball=$(tail -n 1 "$work/output" | cut -d ' ' -f 1)
tar --extract --strip-components=1 --directory "$work/prefix" --file "$tarball"
if command -v go >/dev/null; then expect 0 "works without Swift" .ci/try-tarball "$tarball"; fi
holds "the installed kit has no solutions" \
    test -z "$(find "$work/prefix" -type d -name 'Reference*' -o -name '*.edit' -o -name '*.patch' -o -name MUTANTS.md \
        -o -name Puzzles -o -name puzzles.json)"
Tests/Project/Programs/c-library.sh "$work"/prefix/{bin/labs,libexec/quorum/*}
PATH=$work/prefix/bin:$PATH
cd "$work"

expect 0 "labs (Quorum) " labs --version
echo '{"client":1,"op":"read","output":5,"call":1,"end":2}' >history.jsonl
expect 1 "not linearizable" labs check history.jsonl

# --- Programs, where there is neither Swift nor a clone

toolchain=$(dirname "$(realpath "$(command -v swift)")")/..
if command -v python3 >/dev/null && unshare --map-root-user --mount true 2>/dev/null; then
    cp -R prefix/share/quorum/Labs/Python program
    cp "$checkout/Sources/Lab2Raft/ReferenceInPython/raft.py" program/solved.py
    # alone COMMAND...: runs it in the folder of the program, with both hidden under empty folders.
    alone() {
        # shellcheck disable=SC2016 # The inner shell expands these.
        env -C program LAB_SEEDS=1 unshare --map-root-user --mount sh -c \
            'mount -t tmpfs none "$1" && mount -t tmpfs none "$2" && shift 2 && exec "$@"' - "$toolchain" "$checkout" "$@"
    }
    expect 127 swift alone swift --version
    expect 0 "76 of 76" alone labs test Lab2A --program 'python3 solved.py'
    LAB_STEP=1 expect 1 "$work/prefix/share/quorum/Sources/Lab2Raft/HANDOUT.md" alone labs test Lab2A --program 'python3 raft.py'
    for tool in "replay --html run.html" shrink; do
        read -ra words <<<"$tool"
        status=0
        if [ "${words[0]}" = replay ]; then status=1; fi
        expect "$status" noLeader alone labs "${words[@]}" testInitialElection --seed 1 --program 'python3 raft.py'
    done
    expect 2 "neither --program nor --go was given" alone labs replay testInitialElection --seed 1
    expect 1 noLeader alone labs soak testInitialElection --seeds 5 --program 'python3 raft.py'
    # In a release for Swift and Python, labs takes the course file, and its own tests.
    mkdir -p program/release/Labs
    cp -R prefix/share/quorum/{Package.swift,Sources} program/release
    cp -R prefix/share/quorum/Labs/Python program/release/Labs
    cp "$checkout"/Sources/Lab[23]*/ReferenceInPython/*.py program/release/Labs/Python
    touch program/release/.release
    printf 'format = 3\nforms = swift, python\n[points]\ntestUnreliableOneKey = 77\n' >program/release/course.ini
    in_release=(alone env -u LAB_COURSE -C release/Labs/Python labs)
    expect 0 "77 of 77" "${in_release[@]}" test testUnreliableOneKey --program 'python3 store.py'
    expect 0 "3 files in Python. Submit this file." "${in_release[@]}" pack --solution .
else
    echo "skipped: python3 or user namespaces are missing"
fi

# --- Completion

holds "bash completion is installed" grep -q _labs "$work/prefix/share/bash-completion/completions/labs"
if command -v zsh >/dev/null; then
    expect 0 "--solution" zsh -c "compadd() { print -- \$@; }; _files() { :; }; fpath=($work/prefix/share/zsh/site-functions)
        autoload _labs; words=(labs grade --); CURRENT=3; _labs"
else
    echo "skipped: zsh is not installed"
fi

# --- What is refused before anything is built

expect 2 "is not a Quorum kit" labs grade Lab2A --solution alice --kit alice
expect 2 "there is no lab 'Lab2Z'" labs grade Lab2Z --solution alice
expect 5 "there is no submission" labs grade Lab2A --solution nowhere
expect 2 "can't be written" labs grade Lab2A --solution alice --out nowhere/sheet
expect 2 "holds no submission" labs grade Lab2A --class nowhere --to Nothing
expect 2 "there is no test testThatNoFileMentions" labs replay testThatNoFileMentions
mkdir newer few zips
printf '#!/bin/sh\necho "Swift version 9.9 (swift-9.9-RELEASE)"; exit 1\n' >newer/swift
chmod +x newer/swift
PATH=$work/newer:$PATH expect 2 "not tested with Swift 9.9" labs grade Lab2A --solution alice
PATH=$work/newer:$PATH expect 2 "the kit doesn't build" \
    labs grade Lab2A --solution alice --allow-untested-compiler --home newer/home
tar -czf zips/bob.tgz alice
expect 2 "needs gzip" env PATH="$work/few" "$work/prefix/bin/labs" grade Lab2A --class zips --to Nothing
expect 2 "prlimit (package util-linux)" env PATH="$work/few" "$work/prefix/bin/labs" grade Lab2A --solution alice
holds "nothing was built" test -z "$(find cache -name '*.o')"

# --- Grading

# A home of its own, because other checks may already have built other labs in theirs.
home=$work/home
grade=(labs grade Lab2A --seeds 1 --home "$home" --allow-untested-compiler)
read -r points _ < <(worth Lab2A)
expect 0 "Lab2A: 25 of 25 points, 3 of 3 tests" "${grade[@]}" --solution alice --profile mit
objects=$home/package/.build/debug
holds "only Lab 2A was built" test "$(cd "$objects" && echo Lab*Tests.build Lab*Grading.build)" = \
    "Lab2ATests.build Lab2RaftGrading.build Lab2RaftMITGrading.build"

expect 0 "The exercise: Checkoffs/students/alice" \
    labs checkoff Lab2A --solution alice --to Checkoffs --home "$home" --allow-untested-compiler

touch before
cp -R "$checkout/Tests/Project/HiddenExample" Exam
expect 0 "Lab2A: $((points + 10)) of $((points + 10)) points" "${grade[@]}" --solution alice --hidden Exam
mkdir -p Refused/ann/Lab2Raft
echo "print(1)" >Refused/ann/Lab2Raft/main.swift
expect 0 "no hidden test was checked against the reference" "${grade[@]}" --class Refused --to Unchecked --hidden Exam
expect 2 "with --solution DIR" labs vet Exam
expect 0 "your solution fails 0 of 10 seeds" labs vet Exam --solution alice --seeds 10
echo 'let mistake: Int = "one"' >>Exam/Lab2AHiddenLeaderTests.swift
expect 2 "Tests/Hidden/Exam/Lab2AHiddenLeaderTests.swift" "${grade[@]}" --solution alice --hidden Exam

# A class that an earlier release graded is graded again, with its seeds and its profile, and its records are kept. This also
# removes the hidden test.
cp -R "$stored/Grades" "$stored/Class" .
expect 0 "graded again, because the graders changed" \
    labs grade Lab2A --regrade --home "${home#"$work/"}" --allow-untested-compiler --class Class --to Grades
holds "its table keeps its points" cmp <(cut -d , -f 1-3 Grades/scores.csv) <(cut -d , -f 1-3 "$stored/Grades/scores.csv")
holds "its records are kept" cmp Grades/history/Lab2A/carol.1.json "$stored/Grades/records/carol.json"
holds "hidden tests did not rebuild the kit" test -z "$(
    find "$objects"/{Wire,Simulation,LabKit,SimulatedWorld,Harness,Lab2RaftRules,Lab2RaftGrading}.build \
        -name '*.o' -newer before
)"

# Another user gets a working copy, and shares the grades through a group.
if [ "$(id -u)" -eq 0 ]; then
    install -d -o 61001 ann && install -d -o 61002 bob
    as() { setpriv --reuid "$(stat -c %u "$1")" --regid 61000 --groups 50 env XDG_CACHE_HOME="$work/$1" "${@:2}"; }
    expect 2 "cannot be" as ann labs merge Grades --to Grades
    chgrp -R 50 Grades && chmod -R g+rwX Grades
    for user in ann bob; do
        printf 'student,assignment,kind,value,reason\ncarol,all,points,1,%s\n' "$user" >Grades/adjustments.csv
        expect 0 "Lab2A" as "$user" labs merge Grades --to Grades
    done
    holds "the group keeps its access" test -z "$(find Grades/{history,reports,scores.csv} ! -group 50 -o ! -perm -060)"
fi

# --- Which kit

cp -R prefix/share/quorum course
mv course/Tests/Lab2Raft/2C course/Tests/Lab2Raft/2X
expect 0 Lab2X env -C course/Labs labs completion labs
expect 0 Lab2X labs --kit course completion labs
expect 2 "there is no lab 'Lab2C'" env -C course labs grade Lab2C --solution ../alice
# A submission's own copy of the kit is never used to grade it.
expect 2 "may be a student's copy" env -C course labs grade Lab2X --solution .

# --- Which course

mkdir term
cd term
unset LAB_COURSE
expect 0 "course: there is no course file" labs grade Lab2A --solution ../alice --dry-run
expect 0 "Wrote course.ini" labs init Lab3
expect 0 "course: $(pwd -P)/course.ini" labs merge ../Grades --to Merged
mkdir Labs
for submission in . Labs; do expect 2 "may be a student's" labs grade Lab3A --solution "$submission"; done
echo earlier >submission.zip
expect 2 "has only the skeleton" labs pack Lab3
holds "the archive is kept" grep -qx earlier submission.zip
