#!/usr/bin/env bash
# make pictures: the pictures of the hand-out, of a run that fails because of a bug from the zoo. Chromium must be installed.
set -eu
cd "$(dirname "$0")/../.."
browser=$(command -v chromium || command -v chromium-browser || command -v google-chrome) || {
    echo "error: install Chromium first, which takes the pictures" >&2
    exit 2
}
work=.build/pictures
# Where the zoo builds its bugs, so that only the solution is compiled.
solution=.build/zoo/solution
scratch=.build/zoo/build
out=Sources/Kit/RunRecord/Pictures
rm -rf "$solution"
mkdir -p .build/zoo "$work" "$out"
swift run labs zoo Tests/Lab2Raft/Bugs --only no-election-restriction --to .build/zoo
mv .build/zoo/no-election-restriction "$solution"

LAB_ONLY=Lab2 LAB_SOLUTION=$solution swift build --build-system native --build-tests --scratch-path "$scratch"
run=(Lab2BTests.ReplicationTests/testFailAgree --seed 1 --graders "$scratch/debug/QuorumPackageTests.xctest")
"$scratch/debug/labs" replay "${run[@]}" --html "$work/run.html" || [ $? -eq 1 ]
"$scratch/debug/labs" why "${run[@]}" --html "$work/why.html"

# picture NAME SIZE PLACE [PAGE]: a picture of a page, opened at a place.
picture() {
    "$browser" --headless --no-sandbox --disable-gpu --hide-scrollbars --virtual-time-budget=3000 \
        --window-size="$2" --screenshot="$out/$1.png" "file://$PWD/$work/${4:-run}.html$3" 2>"$work/browser.log"
    echo "$out/$1.png"
}
picture failure 1180,680 ''
picture past 1180,680 '#past'
picture why 1180,680 '' why
