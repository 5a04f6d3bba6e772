#!/usr/bin/env bash
# The builds that the checks and the maintainers' make targets share. Tests/Project/README.md says why there are two.
#   build.sh project FOLDER    the reference, with all or LAB_ONLY's tests, beside the student's build; FOLDER gets the programs
#   build.sh spare [OPTION...] the tests that the variables select, or another product, in the spare build
#   build.sh borrow COMMAND... runs a command that builds there, and then restores the test program and the launcher
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh

case ${1:-} in
project)
    build=(env LAB_SOLUTION=reference Sources/Tools/Scripts/build-aside.sh "$project_scratch" "$2/QuorumPackageTests.xctest")
    rm -rf "$2"
    # A mistake in the code fails twice, but a compiler that was killed on a busy machine does not.
    "${build[@]}" || "${build[@]}"
    cp "$project_scratch/debug/labs" "$2"
    if [[ ,${LAB_ONLY:-CommandLine}, == *,CommandLine,* ]]; then cp "$project_scratch/debug/labs-all" "$2"; fi
    ln -s "$(realpath "$project_scratch/debug/Modules")" "$2"
    ;;
spare)
    if [ $# -eq 1 ]; then set -- spare --build-tests; fi
    swift build --build-system native --manifest-cache none --scratch-path .build/reference "${@:2}"
    ;;
borrow)
    mkdir -p .build/reference/saved
    cp -p .build/reference/debug/{labs,QuorumPackageTests.xctest} .build/reference/saved
    trap 'mv .build/reference/saved/* .build/reference/debug' EXIT
    QUORUM_ZOO_SCRATCH=$PWD/.build/reference "${@:2}"
    ;;
*) echo "usage: build.sh project FOLDER | spare [OPTION...] | borrow COMMAND..." >&2 && exit 2 ;;
esac
