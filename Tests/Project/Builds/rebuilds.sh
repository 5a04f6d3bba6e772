#!/usr/bin/env bash
# rebuilds.sh [ROUNDS [SEED [OPTION...]]]: after random edits, failed builds, interrupted builds and undos, the tests
# print what they print after a fresh build. The options go to SwiftPM. The code is the small model in rebuilds.txt, but
# its targets have the settings and dependencies that Package.swift gives them. It needs no other build.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
rounds=${1:-20} seed=${2:-1} options=(--build-system native --disable-swift-testing "${@:3}")
work=$PWD/.build/rebuilds
unset "${!LAB_@}"
export SWIFT_BACKTRACE=enable=no LC_ALL=C
rm -rf "$work"
mkdir -p "$work/package"
cp -R --parents Package.swift Sources/Kit/Testing/SolutionName Sources/Lab{2Raft,3KVRaft}/lab.json \
    Sources/Lab2Raft/Solution "$work/package"
awk -v top="$work/package" '/^=== / { file = top "/" $2; system("mkdir -p \"$(dirname \"" file "\")\""); next }
    file { print >>file }' Tests/Project/Builds/rebuilds.txt
cd "$work/package"
mapfile -t files < <(grep -rl '// optional' Labs Tests | sort)

# pick CHOICE...: sets `picked`. Bash's own generator differs between its versions.
pick() {
    seed=$(((seed * 1103515245 + 12345) % 2147483648))
    shift $((seed / 65536 % $#))
    picked=$1
}

# --- What a student does to a file

# toggle FILE ADDRESS: comments these lines in or out.
toggle() { sed -i "$2{s|^//||;t;s|^|//|}" "$1"; }
change() {
    local lines
    mapfile -t lines < <(grep -n '// optional' "$1" | cut -d : -f 1)
    pick "${lines[@]}"
    toggle "$1" "$picked"
}
comment() { echo "// A comment." >>"$1"; }
mistype_body() { echo "private func mistake() { typo() }" >>"$1"; }
mistype_declaration() { echo "func mistake(_: Typo) {}" >>"$1"; }
keep() { if grep -q mistake "$1"; then sed -i /mistake/d "$1"; fi; }
undo() { cp "$work/backup/$1" "$1"; }
undo_with_old_date() { cp -p "$work/backup/$1" "$1"; }
act() { echo "  $*" && "$@"; }
# The compiler compares dates in whole seconds. Only a program can save, build and save again within one.
think() { sleep 1; }

# --- Builds

# The swiftbuild of Swift 6.3 sometimes crashes in its own event loop.
swift_test() { swift test "$@" "${options[@]}" || { [ $? -eq 139 ] && swift_test "$@"; }; }
fail_to_build() { expect 1 "cannot find" swift_test | sed '/^ok/d'; }

# interrupt COUNT: Ctrl-C, as soon as the build has written that many object files.
interrupt() {
    touch "$work/start"
    env --default-signal=INT swift test "${options[@]}" >"$work/output" 2>&1 &
    while kill -0 $! && [ "$(find .build -name '*.o' -newer "$work/start" | wc -l)" -lt "$1" ]; do sleep 0.02; done
    kill -INT $! || true
    wait $! || true
} 2>/dev/null

# values SCRATCH: builds there, and prints what the tests print.
values() {
    swift_test --scratch-path "$1" >"$work/output" 2>&1 || tail -n 15 "$work/output"
    sed -n '/^value/p' "$work/output" | sort
}
compare() {
    # This keeps only what is slow to prepare and holds none of the model's code.
    find "$work/fresh" -type f \( -path "$work/fresh/*Lab[23]*" -o -path "$work/fresh/*HiddenTests*" \) \
        \( -name '*.o' -o -name '*.swiftmodule' -o -name '*.priors' \) -delete
    values "$work/fresh" >"$work/expected"
    holds "a fresh build runs all tests" awk '!/^value/ { print } END { exit NR != 5 }' "$work/expected" | sed '/^ok/d'
    holds "the tests print what they print after a fresh build" diff "$work/expected" <(values .build)
}
begin() {
    echo "$1"
    rm -rf "$work/backup"
    mkdir "$work/backup"
    cp -Rp Labs Tests "$work/backup"
}

mkdir "$work/fresh"
expect 0 complete swift_test

begin "A file is compiled against declarations that are then undone"
act toggle Labs/Lab2Raft/Core.swift /extra/
act mistype_body Labs/Lab2Raft/Core.swift
act comment Labs/Lab2Raft/Raft.swift
act fail_to_build
think
act undo Labs/Lab2Raft/Core.swift
compare

begin "A type grows that other modules use only as a part of another"
act toggle Labs/Lab2Raft/Entry.swift /extra/
compare

for round in $(seq "$rounds"); do
    begin "Round $round"
    edited=()
    pick 1 2 3 4
    for _ in $(seq "$picked"); do
        pick "${files[@]}" && edited+=("$picked")
        pick change change comment && act "$picked" "${edited[-1]}"
    done
    pick mistype_body mistype_body mistype_declaration interrupt compare
    case $picked in
    mistype*) act "$picked" "${edited[0]}" && act fail_to_build ;;
    interrupt) pick 1 2 3 5 && act interrupt "$picked" ;;
    compare) compare ;;
    esac
    think
    for file in "${edited[@]}"; do pick keep keep undo undo_with_old_date && act "$picked" "$file"; done
    compare
done
