#!/usr/bin/env bash
# Grades a class on several machines with GNU parallel. Run it in the kit's top folder. Every machine must see that folder
# under the same path, and have labs and the toolchains of your forms in PATH.
#
#   Sources/Kit/Grading/Examples/parallel.sh alpha,beta 4    # ":" is this machine
#
# Each machine grades one shard, with as many jobs as the second argument says, or else on all of its cores. README.md
# says how much memory a job needs.
set -eu
machines=${1:-:}
[ -e exam.seeds ] || labs grade --kit . --seeds-file exam.seeds
shards=$(tr , '\n' <<<"$machines" | wc -l)
# shellcheck disable=SC2016 # Each machine expands its own home.
seq "$shards" | parallel --jobs 1 --sshlogin "$machines" --workdir "$PWD" --env PATH \
    labs grade Lab2 --kit . --class Submissions --seeds-file exam.seeds --shard "{}/$shards" --to "Grades-{}" \
    ${2:+--jobs "$2"} --home '"$HOME/.cache/quorum-grade/$(uname -n)"'
labs merge $(seq --format 'Grades-%g' "$shards") --to Grades
