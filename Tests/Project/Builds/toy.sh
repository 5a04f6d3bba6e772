#!/usr/bin/env bash
# Adds the lab in Tests/Project/ToyLab to a copy of this repository, as Sources/Kit/MAINTAINING.md describes, and checks that
# its files alone are enough. Needs the project's build in .build/reference.
set -eu
cd "$(dirname "$0")/../../.."
labs=${LABS:-$PWD/.build/reference/debug/labs}
# course.sh has compiled the kit there. Equal files keep their dates, so that they are not compiled again.
copy=.build/course/students
rm -rf "$copy.old"
mkdir -p "$copy/.build"
mv "$copy" "$copy.old"
mkdir "$copy"
mv "$copy.old/.build" "$copy"
. Tests/Project/Runner/expect.sh
git archive "$(snapshot)" | tar -xf - -C "$copy"
for file in $(cd "$copy" && find Sources -type f); do
    if cmp -s "$copy.old/$file" "$copy/$file"; then touch -r "$copy.old/$file" "$copy/$file"; fi
done
for file in $(cd Tests/Project/ToyLab && find . -type f); do
    if [ -e "$copy/$file" ]; then
        echo "$file is in the repository already"
        exit 1
    fi
done
cp -R Tests/Project/ToyLab/. "$copy/"
git -c core.excludesFile=.releaseignore check-ignore --no-index Sources/Lab0Counter/Reference
cd "$copy"
export LAB_ONLY=Lab0
# The zoo builds in the same place, so the kit is compiled once.
export QUORUM_ZOO_SCRATCH=$PWD/.build
swift_test=(swift test --disable-swift-testing --build-system native)

# The reference passes, and has its points.
LAB_SOLUTION=reference "${swift_test[@]}" --filter Lab0A | tee log
grep -F 'Lab0A: 10 of 10 points, 1 of 1 test' log
# The skeleton fails, and the report says where to begin.
if "${swift_test[@]}" --filter Lab0A >log; then exit 1; fi
tr '\n' ' ' <log | tr -s ' ' | grep -F 'begin in Lab0Counter/Counter.swift'
grep -F 'Lab0A: 0 of 10 points' log
grep -F 'Not started yet' log
# Its bug is killed, and make knows it.
"$labs" zoo Tests/Lab0Counter/Bugs | tee log
grep -F 'killed at seed 1 by testCrashes (miscounted)' log
make -n zoo LAB=Lab0 | grep -F 'labs zoo Tests/Lab0Counter/Bugs'
make -n grade LAB=Lab0A | grep -F -- "--filter 'Lab0A'"
