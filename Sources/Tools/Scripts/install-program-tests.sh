#!/usr/bin/env bash
# install-program-tests.sh PREFIX [OPTION...]: installs the tests of programs, built with these options of swift build. They
# are built from PREFIX's copy of the kit, because the check for leaks has passed that copy, and cannot read a binary.
set -euo pipefail
prefix=$1 package=.build/install/programs
if ! swift build --build-system native --version >/dev/null 2>&1; then
    echo "note: SwiftPM has no native build system, so labs test will need a toolchain." >&2
    exit
fi

mkdir -p "$package"
find "$package" -mindepth 1 -maxdepth 1 ! -name .build -exec rm -rf {} +
cp -R "$prefix/share/quorum/." "$package"
options=(--package-path "$package" --build-system native --manifest-cache none "${@:2}")
LAB_PROGRAM=any LAB_ONLY='' LAB_SOLUTION='' LAB_GUEST='' LAB_TOOL='' LAB_SERVE='' LAB_PLAY='' QUORUM_ASIDE='' \
    QUORUM_LATER_LABS=1 swift build --build-tests "${options[@]}" >&2

# The symbol table stays, because the simulator reads it.
tests=$prefix/libexec/quorum/program-tests
install "$package/.build/debug/QuorumPackageTests.xctest" "$tests"
strip --strip-debug "$tests"
