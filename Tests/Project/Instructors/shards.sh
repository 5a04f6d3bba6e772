#!/usr/bin/env bash
# Tries Sources/Kit/Grading/Examples on this machine: a class is graded in shares by Slurm and by GNU parallel, and the merged table
# must be the same. The last line is a summary. What isn't installed is skipped (Debian: slurm-wlm munge parallel). Needs root for
# Slurm's daemons, and the command line built with the reference.
set -u
cd "$(dirname "$0")/../../.."
work=$PWD/.build/shards
export PATH=$PWD/.build/reference/debug:$PATH
examples=Sources/Kit/Grading/Examples
passed=0 failed=0 skipped=0
daemons=()
# Ends what was started here, and nothing else.
finish() { if [ ${#daemons[@]} -gt 0 ]; then kill "${daemons[@]}"; wait; fi; } 2>/dev/null
trap finish EXIT

# The examples run in the first folder of a repository that holds a class.
rm -rf "$work"
git clone --quiet . "$work/repository"
cd "$work/repository" || exit 1
mkdir -p Submissions/alice Submissions/carol
cp -R Labs Submissions/bob
cp -R Sources/Lab2Raft/Reference Submissions/alice/Lab2Raft
echo 'later' >Submissions/carol/Lab2Raft.txt
printf '%s\n' 'format = 3' 'seeds = 1' >course.ini
export LAB_COURSE=$PWD/course.ini
labs grade --kit . --seeds-file exam.seeds || exit 1

. Tests/Project/Runner/expect.sh
read -r points _ < <(worth Lab2)

# same NAME LOG: the merged table has the points that it must have.
same() {
    if grep -q "^alice,.*,$points,$points,yes," Grades/scores.csv && grep -q "^bob,0,0,0,0,$points,yes," Grades/scores.csv &&
        grep -q "^carol,0,0,0,0,$points,yes,.*Refused.*,refused," Grades/scores.csv; then
        passed=$((passed + 1))
        echo "ok: $1"
    else
        failed=$((failed + 1))
        echo "FAILED: $1"
        tail -n 20 "$2" Grades/scores.csv
    fi
    rm -rf Grades Grades-*
}

# slurm: starts a cluster of this one machine.
slurm() {
    local host
    host=$(hostname -s)
    mkdir -p "$work/state" "$work/spool" /run/munge
    chown munge: /run/munge
    export SLURM_CONF=$work/slurm.conf
    cat >"$SLURM_CONF" <<END
ClusterName=one
SlurmctldHost=$host(127.0.0.1)
SlurmUser=root
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
StateSaveLocation=$work/state
SlurmdSpoolDir=$work/spool
SlurmctldPidFile=$work/slurmctld.pid
SlurmdPidFile=$work/slurmd.pid
NodeName=$host NodeAddr=127.0.0.1 CPUs=$(nproc) RealMemory=4096 State=UNKNOWN
PartitionName=all Nodes=$host Default=YES State=UP
END
    setpriv --reuid=munge --regid=munge --clear-groups munged --foreground >"$work/munged.log" 2>&1 &
    daemons+=($!)
    slurmctld -D >"$work/slurmctld.log" 2>&1 &
    daemons+=($!)
    slurmd -D >"$work/slurmd.log" 2>&1 &
    daemons+=($!)
    for _ in $(seq 30); do
        if sinfo --noheader --format=%t 2>/dev/null | grep -q idle; then return 0; fi
        sleep 1
    done
    return 1
}

if [ "$(id -u)" -ne 0 ] || ! command -v sbatch slurmctld slurmd munged >/dev/null; then
    skipped=$((skipped + 1))
    echo "skipped: Slurm isn't installed, or this isn't root"
else
    slurm && sbatch --wait "$examples/slurm.sh" >"$work/slurm.log" 2>&1 && labs merge Grades-* --to Grades >>"$work/slurm.log" 2>&1
    cat slurm-*.out >>"$work/slurm.log"
    cp -R Grades-1 "$work/first-shard"
    same "a Slurm job array grades a class" "$work/slurm.log"
    mv "$work/first-shard" Grades-1
    sbatch --wait --array=2 "$examples/slurm.sh" >"$work/slurm.log" 2>&1 && labs merge Grades-* --to Grades >>"$work/slurm.log" 2>&1
    cat slurm-*.out >>"$work/slurm.log"
    same "one task of the array runs again" "$work/slurm.log"
fi

if ! command -v parallel >/dev/null; then
    skipped=$((skipped + 1))
    echo "skipped: GNU parallel isn't installed"
else
    "$examples/parallel.sh" : >"$work/parallel.log" 2>&1
    same "GNU parallel grades a class" "$work/parallel.log"
fi
rm -rf "$HOME/.cache/quorum-grade"

echo "$passed passed, $failed failed, $skipped skipped"
[ "$failed" -eq 0 ]
