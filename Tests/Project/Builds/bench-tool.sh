#!/usr/bin/env bash
# The launcher builds the benchmarks beside itself, and runs them.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
expect 0 "" .build/reference/debug/labs bench --lab Lab7 --json "$work/bench.json"
holds "--json names the file of figures" grep -q figures "$work/bench.json"
# The simulator's figures take over ten minutes in this build.
if [ "${1:-}" = --all ]; then expect 0 "100 groups of 5, 1000 shards" .build/reference/debug/labs bench --lab Lab4; fi
