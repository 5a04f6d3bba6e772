#!/usr/bin/env bash
# poor.sh [NAME...]: what labs compare says of Rafts that are right, but poor. Each is a patch to the reference, whose first lines
# say what is poor and which causes it deserves: those, and no others. 'Link:' names a function of the reference that a
# failure must point to. All of Tests/Project/PoorRafts, if none is named.
set -u
cd "$(dirname "$0")/../../.."
export SWIFT_DETERMINISTIC_HASHING=1
unset LAB_ONLY LAB_SOLUTION
patches=$PWD/Tests/Project/PoorRafts
[ $# -gt 0 ] || set -- $(cd "$patches" && ls -- *.patch)
. Tests/Project/Runner/expect.sh
# Where the zoo builds its bugs, so that only the solution is compiled.
solution=.build/zoo/solution
failed=0
for name; do
    patch=$patches/${name%.patch}.patch
    rm -rf .build/poor
    mkdir -p .build/poor "$solution/Lab2Raft"
    cp -R Sources/Lab2Raft/Reference .build/poor/Lab2Raft
    (cd .build/poor && GIT_CEILING_DIRECTORIES=$(dirname "$PWD") git apply "$patch") || exit 1
    # Files that are the same keep their dates.
    rm -rf "$solution"/Lab[3-9]*
    for file in "$solution"/Lab2Raft/*; do [ -e ".build/poor/Lab2Raft/${file##*/}" ] || rm -f "$file"; done
    for file in .build/poor/Lab2Raft/*; do
        cmp -s "$file" "$solution/Lab2Raft/${file##*/}" || cp "$file" "$solution/Lab2Raft/"
    done
    # The whole lab's costs are compared, but 2A's tests are enough, and a poor Raft makes the others slow.
    LAB_ONLY=Lab2A LAB_SOLUTION=$solution swift build --build-system native --build-tests --scratch-path "$zoo_scratch" >.build/poor/build.log 2>&1 || {
        tail -n 20 .build/poor/build.log
        exit 1
    }
    "$project_labs" compare Lab2 --seeds 3 --graders "$zoo_scratch"/debug/QuorumPackageTests.xctest \
        --with "$project_graders" >.build/poor/compare.log
    missing=$(sed -nE 's/^(Reason|Link): //p' "$patch" | while read -r text; do
        grep -qF -- "$text" .build/poor/compare.log || echo "$text"
    done)
    if [ -z "$missing" ] && [ "$(grep -c '^    Read section' .build/poor/compare.log)" -eq "$(grep -c '^Reason: ' "$patch")" ]; then
        echo "ok: ${name%.patch}"
    else
        failed=1
        echo "FAILED: ${name%.patch}: it gave other causes, or did not say: $missing"
        cat .build/poor/compare.log
    fi
done
exit "$failed"
