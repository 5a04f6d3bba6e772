#!/usr/bin/env bash
# install-program-tests.sh PREFIX: installs the tests of programs, with the toolchain's libraries that they need. They are
# built from PREFIX's copy of the kit, because the check for leaks has passed that copy, and cannot read a binary.
set -euo pipefail
prefix=$1 package=.build/install/programs
if ! swift build --build-system native --version >/dev/null 2>&1; then
    echo "note: SwiftPM has no native build system, so labs test will need a toolchain." >&2
    exit
fi

mkdir -p "$package"
find "$package" -mindepth 1 -maxdepth 1 ! -name .build -exec rm -rf {} +
cp -R "$prefix/share/quorum/." "$package"
options=(--package-path "$package" --build-system native --manifest-cache none)
# shellcheck disable=SC2016 # The dynamic loader expands it.
LAB_PROGRAM=any LAB_ONLY='' LAB_SOLUTION='' LAB_GUEST='' LAB_TOOL='' LAB_SERVE='' LAB_PLAY='' QUORUM_ASIDE='' \
    QUORUM_LATER_LABS=1 swift build --build-tests "${options[@]}" -Xlinker -rpath -Xlinker '$ORIGIN/../../lib/quorum' \
    -Xswiftc -no-toolchain-stdlib-rpath >&2

# The symbol table stays, because the simulator reads it.
tests=$prefix/libexec/quorum/program-tests
install "$package/.build/debug/QuorumPackageTests.xctest" "$tests"
strip --strip-debug "$tests"
rm -rf "$prefix/lib/quorum"
mkdir -p "$prefix/lib/quorum"
runtime=$(swiftc -print-target-info | grep -A 1 '"runtimeLibraryPaths"' | tail -n 1 | cut -d '"' -f 2)
LD_LIBRARY_PATH=$runtime ldd "$tests" | sed -nE 's/.* => (.*) \(0x.*/\1/p' | grep -F "$runtime/" |
    xargs -d '\n' install --strip --target-directory "$prefix/lib/quorum"
# The libraries' licence asks to be passed on.
for licence in "$runtime"/../../../share/swift/LICENSE*; do
    if [ -f "$licence" ]; then install -m 644 "$licence" "$prefix/lib/quorum"; fi
done
