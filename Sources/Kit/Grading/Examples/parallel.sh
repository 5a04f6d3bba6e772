#!/usr/bin/env bash
# Grades a class on several machines with GNU parallel. Run it in the kit's top folder. Every machine must see that folder
# under the same path, and have labs in PATH.
#
#   (umask 077; shuf -i 1-9223372036854775807 -n 10 >exam.seeds)  # once
#   Sources/Kit/Grading/Examples/parallel.sh alpha,beta                # ":" is this machine
#
# Each machine grades one shard, on all of its cores.
set -eu
machines=${1:-:}
shards=$(tr , '\n' <<<"$machines" | wc -l)
# shellcheck disable=SC2016 # Each machine expands its own home.
seq "$shards" | parallel --jobs 1 --sshlogin "$machines" --workdir "$PWD" --env PATH \
    labs grade Lab2 --kit . --class Submissions --seeds-file exam.seeds --shard "{}/$shards" --to "Grades-{}" \
    --home '"$HOME/.cache/quorum-grade/$(uname -n)"'
labs merge $(seq --format 'Grades-%g' "$shards") --to Grades
