#!/usr/bin/env bash
# make pictures: the documentation's screenshots of a bug from the zoo, of Lab 1's skeleton and of labs play,
# and the plots of the reference's benchmarks.
# Chromium and Node.js must be installed.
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
out=Sources/Kit/Analysis/RunRecord/Pictures
rm -rf "$solution"
mkdir -p .build/zoo "$work" "$out"
swift run labs zoo Tests/Lab2Raft/Bugs --only no-election-restriction --to .build/zoo
mv .build/zoo/no-election-restriction "$solution"
# The skeleton takes the place of a missing lab.
rm -r "$solution/Lab1Warmup"

LAB_ONLY=Lab1,Lab2B LAB_SOLUTION=$solution swift build --build-system native --build-tests --scratch-path "$scratch"
graders=(--graders "$scratch/debug/QuorumPackageTests.xctest")
run=(Lab2BTests.ReplicationTests/testFailAgree --seed 1 "${graders[@]}")
"$scratch/debug/labs" replay "${run[@]}" --html "$work/run.html" || [ $? -eq 1 ]
"$scratch/debug/labs" why "${run[@]}" --html "$work/why.html"
"$scratch/debug/labs" replay testLossyNetwork --seed 9 "${graders[@]}" --html "$work/warmup.html" || [ $? -eq 1 ]
# A student's command names no scratch path.
sed -i -E '/"kind":"run"/s/ --(scratch-path|build-system) [^ ]+//g' "$work"/*.html

# picture FILE SIZE PAGE: a screenshot of a page, whose name may end with a fragment.
picture() {
    "$browser" --headless --no-sandbox --disable-gpu --hide-scrollbars --virtual-time-budget=3000 \
        --window-size="$2" --screenshot="$1" "file://$PWD/$work/$3" 2>"$work/browser.log"
    echo "$1"
}
picture "$out/failure.png" 1280,780 run.html
picture "$out/past.png" 1280,780 'run.html#past'
picture "$out/why.png" 1280,780 why.html
picture Sources/Lab1Warmup/timeline.png 1280,780 warmup.html
LAB_ONLY=Lab2B LAB_SOLUTION=reference node Tests/Project/Play/picture.js "$scratch/debug/labs" "$browser" "$work/profile" "$out/play.png"

# plot LAB TITLE FILE: the plot of a lab's benchmark whose title contains TITLE.
plot() {
    LAB_SOLUTION=reference "$scratch/debug/labs" bench --lab "$1" --html "$work/$1.html"
    {
        echo '<!DOCTYPE html><body style="font: 11px sans-serif; text-align: center; zoom: 1.25">'
        sed -n "/<h2>.*$2/,/<\/svg>/p" "$work/$1.html"
    } >"$work/plot.html"
    grep -q '<svg' "$work/plot.html"
    picture "$3" 840,580 plot.html
}
plot Lab4 'puts per second' Sources/Lab4ShardKV/throughput.png
plot Lab8 'WAN: requests per second' Sources/Lab8Curp/throughput.png
