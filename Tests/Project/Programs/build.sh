#!/usr/bin/env bash
# `swift test` tests a program, and refuses what a program cannot do. The test program is kept for the other checks.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
export PYTHONDONTWRITEBYTECODE=1 LAB_SEEDS=1 LAB_PROGRAM='python3 Labs/Python/raft.py'
swift_test=(swift test --build-system native --manifest-cache none --scratch-path .build/reference)

build_spare LAB_PROGRAM="$LAB_PROGRAM" QUORUM_LATER_LABS=1
cp .build/reference/debug/QuorumPackageTests.xctest "$work/tests"
build_spare LAB_PROGRAM="$LAB_PROGRAM"
if command -v python3 >/dev/null; then
    LAB_STEP=1 expect 1 'begin here (Lab 2A)' "${swift_test[@]}" --skip-build --filter Lab2A
fi
expect 1 "a program can solve only Lab2, Lab3 and MIT3" "${swift_test[@]}" --skip-build --filter Lab4A
LAB_ONLY=Lab4 expect 1 "can solve only Lab2, Lab3 and MIT3" "${swift_test[@]}"
LAB_SOLUTION=reference expect 1 "both name a solution" "${swift_test[@]}"
LAB_PROGRAM='' LAB_SOLUTION=reference expect 1 "last built with LAB_PROGRAM" "${swift_test[@]}" --skip-build --filter Lab2A
