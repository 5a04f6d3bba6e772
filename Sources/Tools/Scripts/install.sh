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

# All programs share one copy of the toolchain's libraries, so that they start on a machine without Swift.
# shellcheck disable=SC2016 # The dynamic loader expands these.
linking=(-Xswiftc -no-toolchain-stdlib-rpath
    -Xlinker -rpath -Xlinker '$ORIGIN/../lib/quorum' -Xlinker -rpath -Xlinker '$ORIGIN/../../lib/quorum')
runtime=$(swiftc -print-target-info | grep -A 1 '"runtimeLibraryPaths"' | tail -n 1 | cut -d '"' -f 2)
options=(--scratch-path .build/install "${linking[@]}")
if swift build --build-system native --version >/dev/null 2>&1; then options+=(--build-system native); fi
build() { LAB_ONLY='' LAB_SOLUTION='' LAB_GUEST='' LAB_TOOL=$1 swift build --product "$2" "${options[@]}" >&2; }
build '' labs
build all labs-all
products=$(swift build --show-bin-path "${options[@]}")

# An earlier installation stays if the check for leaks fails.
kit=$prefix/share/quorum
rm -rf "$kit.new"
LD_LIBRARY_PATH=$runtime QUORUM_KIT=$PWD LAB_COURSE='' "$products/labs-all" copy-kit "$kit.new" >&2
rm -rf "$kit"
mv "$kit.new" "$kit"
if [ -f .commit ]; then cp .commit "$kit"; else git rev-parse --verify HEAD >"$kit/.commit" 2>/dev/null || true; fi
# It names each user's writable copy of this version.
checksum=$(cd "$kit" && find . -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum)
echo "${checksum%% *}" >"$kit/.checksum"
chmod -R a+rX "$kit"

if [ -d "$kit/Sources/Lab2Raft/Program" ]; then Sources/Tools/Scripts/install-program-tests.sh "$prefix" "${linking[@]}"; fi
install --strip "$products/labs" "$prefix/bin/labs"
install --strip "$products/labs-all" "$prefix/libexec/quorum/labs-all"
rm -rf "$prefix/lib/quorum"
mkdir -p "$prefix/lib/quorum"
LD_LIBRARY_PATH=$runtime ldd "$prefix"/{bin/labs,libexec/quorum/*} | sed -nE 's/.* => (.*) \(0x.*/\1/p' |
    grep -F "$runtime/" | sort -u | xargs -d '\n' install --strip --target-directory "$prefix/lib/quorum"
# The libraries' licence asks to be passed on.
for licence in "$runtime"/../../../share/swift/LICENSE*; do
    if [ -f "$licence" ]; then install -m 644 "$licence" "$prefix/lib/quorum"; fi
done
"$prefix/bin/labs" completion bash >"$prefix/share/bash-completion/completions/labs"
"$prefix/bin/labs" completion zsh >"$prefix/share/zsh/site-functions/_labs"
echo "Installed $("$prefix/bin/labs" --version) as $prefix/bin/labs."
