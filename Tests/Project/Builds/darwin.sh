#!/usr/bin/env bash
# Compiles the kit's C for macOS, and type-checks its Swift against Darwin's C headers with the branches for macOS. The
# folder Darwin holds the stand-ins. Needs Python's package ziglang.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/darwin-check build=$PWD/$project_scratch/debug
if ! zig=$(python3 -c 'import ziglang; print(ziglang.__path__[0])' 2>/dev/null); then
    echo "skipped: Darwin's headers are missing. Run: python3 -m pip install ziglang"
    exit 0
fi
tools=$(swift -print-target-info | sed -nE 's|.*"runtimeResourcePath": "(.*)/lib/swift".*|\1/bin|p')
include=$work/sdk/usr/include
rm -rf "$work"
mkdir -p "$work"/{sdk/usr,Harness}
cp -R "$zig/lib/libc/include/any-darwin-any" "$include"
# Linux's Foundation has its own Dispatch, and needs uchar.h.
rm -r "$include/dispatch"
echo 'typedef unsigned short char16_t;' >"$include/uchar.h"
# The package lacks this header. On macOS, Foundation also exports these names of Objective-C, which can clash with ours.
cat >"$include/util.h" <<'C'
#include <sys/ioctl.h>
#include <termios.h>
int openpty(int *, int *, char *, struct termios *, struct winsize *);
typedef struct objc_opaque *Method, *Ivar, *Category, *Selector;
C

# CGuest is built only for grading.
linux_only="CGuest|Isolation.*$(sed -nE 's/.*Row\("(\w+)".*\.linuxOnly.*/|\1/p' Package.swift | tr -d '\n')"
mapfile -t headers < <(find Sources -name include | grep -vE "/($linux_only)/")
for architecture in arm64 x86_64; do
    holds "the C code compiles for $architecture" find "${headers[@]%/include}" -name '*.c' -exec \
        "$tools/clang" -target "$architecture-apple-macos26" -nostdlibinc -isystem "$include" -Wall -Werror -fsyntax-only \
        -DQUORUM_{PORTABLE,ELECTIVES=0,LATER_LABS=0,SOLUTION=0} "${headers[@]/#/-I}" {} +
done

swift=("$tools/swift-frontend" -frontend -sdk "$work/sdk" -module-cache-path "$work/cache" -I "$work")
for flag in -D__{APPLE__,MACH__,APPLE_CC__=6000,ENVIRONMENT_MAC_OS_X_VERSION_MIN_REQUIRED__=260000} -U__linux__; do
    swift+=(-Xcc "$flag")
done
for folder in "${headers[@]%/include}"; do
    swift+=(-Xcc "-fmodule-map-file=$build/${folder##*/}.build/module.modulemap")
done
for module in Glibc Harness/XCTest; do
    "${swift[@]}" -emit-module -parse-as-library -module-name "${module#*/}" "Tests/Project/Darwin/${module#*/}.swift" \
        -o "$work/$module.swiftmodule"
done
package=$(grep -m 1 -oE '"-package-name","[^"]+' "$project_scratch/debug.yaml" | cut -d '"' -f 4)

# check MODULE [FILE]: type-checks the module's files that can name the system, with one more file if it is given.
check() {
    local file words=()
    mkdir -p "$work/$1"
    xargs cp -t "$work/$1" "${@:2}" <"$build/$1.build/sources" || return 1
    sed -i -E 's/os\(Linux\)|canImport\(Glibc\)/false/g; s/os\(macOS\)|canImport\((Darwin|ObjectiveC)\)/true/g' "$work/$1"/*.swift
    for file in "$work/$1"/*.swift; do
        if grep -qE 'import (Foundation|XCTest|C[A-Z])|#if' "$file"; then words+=(-primary-file); fi
        words+=("$file")
    done
    [[ " ${words[*]} " == *" -primary-file "* ]] || return 0
    if [ ! -e "$work/$1/main.swift" ]; then words+=(-parse-as-library); fi
    "${swift[@]}" -typecheck -module-name "$1" -I "$work/$1" -I "$build/Modules" -package-name "$package" -swift-version 6 \
        -enable-upcoming-feature NonisolatedNonsendingByDefault "${words[@]}"
}

# The project's build lacks the benchmarks. These modules of the labs import Foundation or C.
for module in labs Lab2Raft{Rules,Grading} Lab8CurpGrading \
    $(sed -nE '/\.c[,)]/d; s/.*Row\("(\w+)".*/\1/p' Package.swift | grep -vxE "$linux_only|BenchCommands"); do
    holds "$module type-checks" check "$module"
done
printf '%s\n' 'import Foundation' '#if os(macOS)' 'let time = stat().st_mtim' '#endif' >"$work/Mistake.swift"
expect 1 "no member 'st_mtim'" check KitSupport "$work/Mistake.swift"
