#!/usr/bin/env bash
# Make and the manifest name a lab or a solution that does not exist, and `make grade` asks for the later labs.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
for lab in Lab99 MIT1A 'Lab2A Lab99' %; do expect 2 "there is no lab '$lab'" make grade LAB="$lab"; done
# The second time, SwiftPM has cached the manifest.
for _ in 1 2; do
    expect 1 "LAB_SOLUTION=nope names no solution" env LAB_SOLUTION=nope swift build --scratch-path "$work/build"
done
expect 1 "LAB_ONLY=Lab99 names no lab" env LAB_ONLY=Lab99 swift build --scratch-path "$work/build"
expect 0 "QUORUM_LATER_LABS=1 " make --dry-run grade
