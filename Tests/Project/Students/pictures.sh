#!/usr/bin/env bash
# make pictures: the documentation's screenshots of two bugs from the zoo, of Lab 1's skeleton and of labs play,
# and the plots of the reference's benchmarks.
# Chromium and Node.js must be installed.
set -eu
cd "$(dirname "$0")/../../.."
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
picture Sources/Lab1Warmup/timeline.png 1280,780 warmup.html
LAB_ONLY=Lab2B LAB_SOLUTION=reference node Tests/Project/Play/picture.js "$scratch/debug/labs" "$browser" "$work/profile" "$out/play.png"

# The terminal of a student, whose commands name neither a solution nor a scratch path. The middle of the report is left out.
. Tests/Project/Runner/expect.sh
rm -r "$solution"
swift run labs zoo Tests/Lab2Raft/Bugs --only counts-votes-of-an-older-term --to .build/zoo
mv .build/zoo/counts-votes-of-an-older-term "$solution"
on_terminal "stty cols 100 rows 50; LAB_ONLY=Lab2A LAB_STEP=5 LAB_SOLUTION=$solution swift test --build-system native \
    --scratch-path $scratch --filter Lab2A" >"$work/terminal.txt" || [ $? -eq 1 ]
{
    echo '<!DOCTYPE html><meta charset="utf-8"><body style="margin: 14px; background: #1d1f23; color: #e4e4e4">'
    echo '<style>.c1 { font-weight: bold } .c2 { opacity: .6 } .c31 { color: #ff7b72 } .c32 { color: #56d364 } .c36 { color: #56c8d8 }</style>'
    echo '<pre style="margin: 0; font: 14px/17px monospace">$ LAB_STEP=5 swift test --filter Lab2A'
    sed -E 's/\r$//; s/.*\r\x1b\[K//; s/LAB_(SOLUTION|ONLY)=[^ ]+ //g; s/ --(scratch-path|build-system) [^ ]+//g; s/, of the solution in [.a-z\/]+//
        s/&/\&amp;/g; s/</\&lt;/g; s/\x1b\[0m/<\/span>/g; s/\x1b\[([0-9]+);?([0-9]*)m/<span class="c\1 c\2">/g' "$work/terminal.txt" |
        sed -n '/Lab2A, step /,$p' | sed -e '/Your variables/,/What is wrong/{ /Your variables/s/.*/  …\n/p; /What is wrong/!d; }'
} >"$work/terminal.html"
picture "$out/terminal.png" "880,$((17 * $(wc -l <"$work/terminal.html") - 6))" terminal.html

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
