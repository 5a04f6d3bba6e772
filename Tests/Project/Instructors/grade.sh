#!/usr/bin/env bash
# grade.sh [--sample]: what `labs grade` says of submissions, and the status that it ends with. The sample has the cases
# that need only the graders of Lab 2A. The last line is a summary. The command line must have been built with the reference.
set -u
cd "$(dirname "$0")/../../.."
labs=${LABS:-.build/reference/debug/labs}
work=.build/grade-checks
log=$work/log
home=${GRADE_HOME:-$PWD/.build/grade}
failed=0
passed=0
rm -rf "$work"
mkdir -p "$work"

# graded NAME STATUS TEXT ARGUMENT...: passes if the command ends with this status and says TEXT.
graded() {
    local name=$1 wanted=$2 text=$3 status=0
    shift 3
    "$labs" grade "$@" --home "$home" >"$log" 2>&1 || status=$?
    if [ "$status" -eq "$wanted" ] && grep -qF -- "$text" "$log"; then
        passed=$((passed + 1))
        echo "ok: $name"
    else
        failed=$((failed + 1))
        echo "FAILED: $name: status $status, not $wanted, or it did not say '$text'"
        tail -n 20 "$log" | sed 's/^/    /'
    fi
}

summarize() {
    echo "$passed passed, $failed failed"
    exit $((failed > 0))
}

. Tests/Project/Runner/expect.sh
read -r points tests < <(worth Lab2A)
read -r points_2c _ < <(worth Lab2C)
read -r points_5a _ < <(worth Lab5A)
# The example of a hidden test has ten points.
with_hidden="$((points + 10)) of $((points + 10)) points, $((tests + 1)) of $((tests + 1)) tests"

# --- Submissions outside and inside the package

right=$(mktemp -d)
trap 'rm -rf "$right"' EXIT
(. Tests/Project/Runner/expect.sh && copy_reference "$right")
broken=$work/broken
mkdir -p "$broken"
cp -R Sources/Lab2Raft/Reference "$broken/Lab2Raft"
echo 'func broken( {' >"$broken/Lab2Raft/Broken.swift"
linked=$work/linked
mkdir -p "$linked/Lab2Raft"
ln -s /etc/passwd "$linked/Lab2Raft/Raft.swift"

graded "the skeleton, strictly" 1 "Lab2A: 0 of $points points, 0 of $tests tests" Lab2A --solution Labs --seeds 1 --strict
graded "what does not build" 3 "Lab2Raft/Broken.swift:1:" Lab2A --solution "$broken" --seeds 1
graded "a link" 5 '"Lab2Raft/Raft.swift" is a link' Lab2A --solution "$linked" --seeds 1
cheating=$work/cheating
mkdir -p "$cheating"
cp -R "$right/Lab2Raft" "$cheating/Lab2Raft"
printf 'import Foundation\n\nfunc leave() { quick_exit(0) }\n' >"$cheating/Lab2Raft/Leave.swift"
graded "what no lab needs" 5 "Lab2Raft/Leave.swift:3: 'quick_exit' ends the process" \
    Lab2A --solution "$cheating" --seeds 1
mkdir -p "$work/crashing"
cp -R "$right/Lab2Raft" "$work/crashing/Lab2Raft"
sed -i 's/^    func startElection() {$/&\n        _ = peers[peers.count]/' "$work/crashing/Lab2Raft/Raft.swift"
graded "a crash has its cause" 0 "crashed the whole process: Index out of range." Lab2A --solution "$work/crashing" --seeds 1

# --- What makes a record stale. Nothing is built for a submission that intake refuses.

stale=(Lab2A --class "$work/stale" --to "$work/stale-grades")
mkdir -p "$work/stale"
echo nothing >"$work/stale/bob.zip"
graded "a first grading" 0 "1 graded" "${stale[@]}" --seeds 1
graded "more seeds" 0 "because the seeds changed" "${stale[@]}" --seeds 3
graded "another limit" 0 "because the limits changed" "${stale[@]}" --build-seconds 900
graded "a forced run" 0 "because --regrade was passed" "${stale[@]}" --build-seconds 900 --regrade
printf '[points]\nLab2A = 30\n' >"$work/points.ini"
LAB_COURSE=$work/points.ini graded "other points" 0 "0 graded, 1 unchanged" "${stale[@]}" --build-seconds 900

# --- One command at a time changes a folder. After SIGKILL, `interrupted` below needs the lock to be free.

# waits ARGUMENT...: labs waits while another process holds the folder, and then succeeds.
waits() {
    exec 8>>"$work/stale-grades/.lock"
    flock 8
    : >"$log"
    "$labs" "$@" >"$log" 2>&1 8>&- &
    until grep -q '^waiting for another labs command' "$log" || ! kill -0 $! 2>/dev/null; do sleep 0.1; done
    # The command must read the folder only after its wait.
    printf 'student,assignment,kind,value,reason\nbob,all,score,1,before %s\n' "$1" >"$work/stale-grades/adjustments.csv"
    exec 8>&-
    if wait $! && grep -qr "before $1" "$work/stale-grades/reports"; then
        passed=$((passed + 1))
        echo "ok: labs $1 waits for the folder"
    else
        failed=$((failed + 1))
        echo "FAILED: labs $1 does not wait for the folder"
        tail -n 20 "$log"
    fi
}
waits merge "$work/stale-grades" --to "$work/stale-grades"
waits grade "${stale[@]}" --home "$home"

# --- Wrong usage

# A sheet is written as a whole, by a new file in the place of the old one: a link or a pipe must stay what it is.
ln -s /nowhere/sheet "$work/link"
mkfifo "$work/pipe"
for name in link pipe; do
    graded "a $name in place of a file" 2 "is not a regular file" Lab2A --solution Labs --seeds 1 --out "$work/$name"
done
if [ -L "$work/link" ] && [ -p "$work/pipe" ]; then
    passed=$((passed + 1))
else
    failed=$((failed + 1))
    echo "FAILED: a sheet has replaced a link or a pipe"
fi

# --- A class: a folder, an archive, one that is refused, one that can't be unpacked; it goes on where it stopped

class=$work/class
mkdir -p "$class"
cp -R Labs "$class/carol"
tar -czf "$class/alice.tar.gz" -C "$(dirname "$right")" "$(basename "$right")"
cp -R "$linked" "$class/mallory"
echo nothing >"$class/bob.zip"
graded "a class" 0 "4 graded, 0 unchanged" Lab2A --class "$class" --to "$work/grades" --seeds 1
graded "a class, once more" 0 "0 graded, 4 unchanged" Lab2A --class "$class" --to "$work/grades" --seeds 1
echo '// more' >>"$class/carol/Lab2Raft/Raft.swift"
graded "a class in which one has handed in again" 0 "1 graded, 3 unchanged" Lab2A --class "$class" --to "$work/grades"
# interrupted SIGNAL: ends the grading of the class by a signal once somebody is graded, and calls it again. It must go on there, leave
# no process behind, and come to the same table.
interrupted() {
    local out=$work/interrupted-$1 left
    : >"$log"
    "$labs" grade Lab2A --home "$home" --class "$class" --to "$out" --seeds-file "$work/grades/seeds" >"$log" 2>&1 &
    local process=$!
    until grep -q '^1 of 4' "$log" || ! kill -0 "$process" 2>/dev/null; do sleep 0.1; done
    # Now the next is built, or runs.
    sleep 2
    kill "-$1" "$process"
    wait "$process" 2>/dev/null
    sleep 1
    left=$(pgrep -f "$home/")
    "$labs" grade Lab2A --home "$home" --class "$class" --to "$out" --seeds-file "$work/grades/seeds" >>"$log" 2>&1
    if [ -z "$left" ] && grep -qE '^[123] graded, [123] unchanged' "$log" && cmp "$out/scores.csv" "$work/grades/scores.csv"; then
        passed=$((passed + 1))
        echo "ok: a class goes on after SIG$1"
    else
        failed=$((failed + 1))
        echo "FAILED: a class doesn't go on after SIG$1, or processes are left: $left"
        tail -n 20 "$log"
    fi
}
interrupted KILL
interrupted INT
for number in 1 2; do
    graded "share $number of 2" 0 "2 graded" Lab2A --class "$class" --to "$work/share-$number" --seeds-file "$work/grades/seeds" \
        --shard "$number/2"
done
if "$labs" merge "$work/share-1" "$work/share-2" --to "$work/merged" >"$log" 2>&1 &&
    cmp "$work/merged/scores.csv" "$work/grades/scores.csv" && grep -q "^alice,$points,$points,$points,yes," "$work/merged/scores.csv" &&
    grep -q "^bob,0,0,$points,yes,.*bob.zip.* is not a Swift file.*,refused," "$work/merged/scores.csv"; then
    passed=$((passed + 1))
    echo "ok: shares that are merged are the whole class"
else
    failed=$((failed + 1))
    echo "FAILED: shares that are merged are the whole class"
    tail -n 20 "$log" "$work/merged/scores.csv" "$work/grades/scores.csv"
fi

# --- A dry run, a roster, and a student's archive

printf 'Name;Username\r\nAlice A;alice\r\nBob B;bob\r\nDora D;dora\r\n' >"$work/roster.csv"
graded "a dry run" 5 "4 submissions: 2 ok, 2 refused" Lab2A --class "$class" --dry-run --to "$work/dry"
graded "a dry run with a roster" 5 "no submission: Dora D (dora)" Lab2A --class "$class" --dry-run --roster "$work/roster.csv"
graded "a roster" 0 "no grade: Bob B (bob): refused" Lab2A --class "$class" --to "$work/grades" --roster "$work/roster.csv"
if [ ! -e "$work/dry" ] && grep -q "^Alice A,alice,$points" "$work/grades/gradebook.csv" &&
    "$labs" merge "$work/share-1" "$work/share-2" --to "$work/merged" --roster "$work/roster.csv" >"$log" 2>&1 &&
    cmp "$work/merged/gradebook.csv" "$work/grades/gradebook.csv" &&
    ! "$labs" pack --solution "$linked" --to "$work/linked.zip" 2>"$log" && grep -q "is a link" "$log"; then
    passed=$((passed + 1))
    echo "ok: a dry run writes nothing, merged shards give the same gradebook, and labs pack reports a link"
else
    failed=$((failed + 1))
    echo "FAILED: a dry run wrote something, the gradebook is wrong, or labs pack took a link"
    tail -n 20 "$log" "$work/grades/gradebook.csv"
fi

# --- The autograders of Sources/Kit/Grading/Examples

if Tests/Project/Instructors/autograders.sh "$labs"; then
    passed=$((passed + 1))
else
    failed=$((failed + 1))
    echo "FAILED: an autograder does not keep its system's contract"
fi

# --- A class with what nobody can read, and the options of a class

odd=$work/odd
mkdir -p "$odd/film/Lab2Raft" "$odd/moodle_1_assignsubmission_file" "$work/pipe-within/Lab2Raft"
truncate -s 4G "$odd/film/Lab2Raft/Film.swift"
mkfifo "$work/pipe-within/Lab2Raft/Pipe.swift"
tar -czf "$odd/pipe.tar.gz" -C "$work" pipe-within
tar -czf "$odd/moodle_1_assignsubmission_file/lab2.tar.gz" -C "$right" Lab2Raft
graded "a pipe and a huge file stop nobody" 0 "moodle_1_assignsubmission_file has $points of $points points" \
    Lab2A --class "$odd" --to "$work/odd-grades" --seeds 1
rm "$odd/film/Lab2Raft/Film.swift"
graded "a class, strictly" 1 "2 unchanged" Lab2A --class "$odd" --to "$work/odd-grades" --strict --format junit
if grep -q '<testsuites' "$work/odd-grades/reports/moodle_1_assignsubmission_file.xml"; then
    passed=$((passed + 1))
    echo "ok: who was graded before has a report in the new format"
else
    failed=$((failed + 1))
    echo "FAILED: who was graded before has no report in the new format"
fi
rm -r "$odd/film" "$odd/pipe.tar.gz"
graded "a class that passes, strictly" 0 "1 unchanged" Lab2A --class "$odd" --to "$work/odd-grades" --strict

if [ "${1:-}" = --sample ]; then summarize; fi

# --- More labs, and other options

graded "the reference, with seeds of its own" 0 "Lab2C: $points_2c of $points_2c points" Lab2 --solution "$right" --seeds 2
graded "a part, strictly" 0 "Lab2A: $points of $points points" Lab2A --solution "$right" --seeds 1 --strict
graded "the skeleton" 0 "Labs: 0 of $points points" Lab2A --solution Labs --seeds 1
# Two have handed in one lab, and the next has more.
mkdir -p "$work/one-lab"
cp -R "$right/Lab2Raft" "$work/one-lab/Lab2Raft"
for attempt in first second; do
    graded "one lab of two, the $attempt" 0 "Lab5A: 0 of" Lab2A Lab5A --solution "$work/one-lab" --seeds 1
done
graded "two labs after that" 0 "Lab5A: $points_5a of $points_5a points" Lab2A Lab5A --solution "$right" --seeds 1
graded "one of a lab's two folders" 0 "Lab5A: $points_5a of $points_5a points" Lab5A --solution "$right" --seeds 1
graded "an instructor allows it" 0 "Lab2A: $points of $points points" Lab2A --solution "$cheating" --seeds 1 --allow quick_exit

# --- The processes of a build: no Swift is known that starts any, so a script stands in for the compiler

mkdir -p "$work/forks"
version="case \"\$*\" in *--version) exec $(command -v swift) \"\$@\";; esac"
printf '#!/bin/sh\n%s\nfor n in $(seq 200); do sleep 20 & done; wait\n' "$version" >"$work/forks/swift"
chmod +x "$work/forks/swift"
PATH=$PWD/$work/forks:$PATH graded "too many processes" 3 "processes at once" \
    Lab2A --solution Labs --seeds 1
printf '#!/bin/sh\n%s\necho "error: $*"\nexit 1\n' "$version" >"$work/forks/swift"
PATH=$PWD/$work/forks:$PATH graded "two jobs on any machine" 3 "--jobs 2" Lab2A --solution Labs --seeds 1 --jobs 8

# --- A machine that gives no namespaces

mkdir -p "$work/bin"
# What is started in namespaces is started by setpriv.
cat >"$work/bin/setpriv" <<EOF
#!/bin/sh
case " \$* " in *" unshare "*) exit 1 ;; esac
exec $(command -v setpriv) "\$@"
EOF
chmod +x "$work/bin/setpriv"
PATH=$PWD/$work/bin:$PATH graded "without namespaces" 2 "pass --allow-partial-sandbox" Lab2A --solution "$right"
PATH=$PWD/$work/bin:$PATH graded "which is accepted" 0 "lacks the layer 'network'" Lab2A --solution "$right" --seeds 1 \
    --allow-partial-sandbox
PATH=$PWD/$work/bin:$PATH graded "and a sandbox is required" 2 "gives the sandbox no namespaces" Lab2A --solution "$right" \
    --require-sandbox

# --- A machine on which a run cannot start a thread

mkdir -p "$work/threadless"
cat >"$work/threadless/setpriv" <<EOF
#!/bin/bash
exec $(command -v setpriv) "\${@/#--nproc=*/--nproc=1}"
EOF
chmod +x "$work/threadless/setpriv"
PATH=$PWD/$work/threadless:$PATH graded "a broken sandbox" 2 "failed the self-test" Lab2A --solution "$right" --seeds 1

# --- Hidden tests

mkdir -p "$work/hidden-tests"
cp Tests/Project/HiddenExample/*.swift "$work/hidden-tests/"
graded "hidden tests" 0 "Lab2A: $with_hidden" Lab2A --solution "$right" --seeds 1 \
    --hidden "$work/hidden-tests"

# Who stands before 2C passes it, and a failure tells no more than the instructor wants.
cp -R "$right" "$work/forgets"
sed -i 's/disk.load(RaftCore.PersistentState.self) ??//; s/, snapshot: disk.snapshot)/, snapshot: [])/; s/disk.save(.*)$/_ = disk/' \
    "$work/forgets/Lab2Raft/DurableCore.swift"
graded "hidden tests, before 2C" 0 "Lab2A: $with_hidden" Lab2A --solution "$work/forgets" --seeds 10 \
    --hidden "$work/hidden-tests"
graded "a hidden test that tells its points alone" 0 "test1 (10): failed (liveness): The details of this test are hidden." Lab2A \
    --solution Labs --seeds 1 --hidden "$work/hidden-tests" --hidden-tells points

# --- Points by rate: one of eight servers dies, and its process with it

cp -R "$right" "$work/dies"
sed -i 's/^        durable = DurableCore/        precondition(node.random.next() % 8 != 0, "one of eight servers dies")\n&/' "$work/dies/Lab2Raft/Raft.swift"
graded "points by rate" 0 "of 20 runs passed" Lab2A --solution "$work/dies" --seeds 20 --points-by-rate
graded "and without" 0 "Lab2A: 0 of $points points" Lab2A --solution "$work/dies" --seeds 20

summarize
