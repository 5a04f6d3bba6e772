#!/usr/bin/env bash
# Builds and tests only the labs, parts and folders of unit tests in SUBJECTS. The build also holds COMPANIONS.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
only=${SUBJECTS:?run this through run.sh} patterns=()
for name in $SUBJECTS; do
    if [ -d "Tests/Kit/$name" ]; then patterns+=("${name}Tests\.") && continue; fi
    patterns+=("$name")
    # The lab's unit tests lie beside the part's graders.
    for part in Tests/"${name:0:3}"*/"${name:3}"*; do
        lab=$(basename "${part%/*}")
        only+=" $lab" patterns+=("(Grading|Reference)(Track)?${lab:4}Tests\.")
    done
done
LAB_ONLY=$(xargs <<<"$only $COMPANIONS" | tr ' ' ,) Tests/Project/Runner/build.sh project .build/project/units
Tests/Project/Suite/xctest.sh .build/project/units "$(IFS='|' && echo "${patterns[*]}")"
