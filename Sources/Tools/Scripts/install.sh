#!/usr/bin/env bash
# install.sh PREFIX: builds labs and installs it, with shell completion and a copy of the kit. Every user of the
# machine can read the copy, so it holds only what a release may hold.
set -euo pipefail
if [ "$(uname)" != Linux ]; then
    echo "error: make install needs Linux. Here, run each command with: swift run labs COMMAND" >&2
    exit 2
fi
prefix=${1/#\~\//$HOME/}
if ! mkdir -p "$prefix"/{bin,libexec/quorum,share/bash-completion/completions,share/zsh/site-functions} 2>/dev/null ||
    [ ! -w "$prefix/bin" ]; then
    echo "error: $prefix cannot be written. Name another folder, as in: make install PREFIX=~/.local" >&2
    exit 2
fi
prefix=$(cd "$prefix" && pwd)
cd "$(dirname "$0")/../../.."

# Linked statically, so that they start on a machine whose toolchain is somewhere else. swiftbuild cannot do that.
options=(--scratch-path .build/install)
if swift build --build-system native --version >/dev/null 2>&1; then
    options+=(--build-system native --static-swift-stdlib)
else
    echo "note: SwiftPM has no native build system, so labs will need this toolchain's libraries." >&2
fi
build() { LAB_ONLY='' LAB_SOLUTION='' LAB_GUEST='' LAB_TOOL=$1 swift build --product "$2" "${options[@]}" >&2; }
build '' labs
build all labs-all
products=$(swift build --show-bin-path "${options[@]}")

# An earlier installation stays if the check for leaks fails.
kit=$prefix/share/quorum
rm -rf "$kit.new"
QUORUM_KIT=$PWD LAB_COURSE='' "$products/labs-all" copy-kit "$kit.new" >&2
rm -rf "$kit"
mv "$kit.new" "$kit"
if [ -f .commit ]; then cp .commit "$kit"; else git rev-parse --verify HEAD >"$kit/.commit" 2>/dev/null || true; fi
# It names each user's writable copy of this version.
checksum=$(cd "$kit" && find . -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum)
echo "${checksum%% *}" >"$kit/.checksum"
chmod -R a+rX "$kit"

if [ -d "$kit/Sources/Lab2Raft/Program" ]; then Sources/Tools/Scripts/install-program-tests.sh "$prefix"; fi
install --strip "$products/labs" "$prefix/bin/labs"
install --strip "$products/labs-all" "$prefix/libexec/quorum/labs-all"
"$prefix/bin/labs" completion bash >"$prefix/share/bash-completion/completions/labs"
"$prefix/bin/labs" completion zsh >"$prefix/share/zsh/site-functions/_labs"
echo "Installed $("$prefix/bin/labs" --version) as $prefix/bin/labs."
