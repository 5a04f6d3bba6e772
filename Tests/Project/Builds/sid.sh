#!/usr/bin/env bash
# sid.sh ROOT [COMMAND...]: runs a command in ROOT, a chroot with the Swift of Debian sid, which needs a newer glibc.
# The first use downloads 1.3 GB from this machine's Debian mirror, and unpacks 5 GB. It needs user namespaces.
# Inside, the current folder is /kit, /arm.json is a SwiftPM destination for ARM, and qemu runs ARM programs.
set -euo pipefail
root=$(realpath -m "${1:?usage: $0 ROOT [COMMAND...]}")
shift
swift_libraries=usr/libexec/swift/lib

# apt ARCHITECTURE ARGUMENT...: apt-get with a state of its own, so that nothing on this machine changes.
apt() {
    local state=$root/apt/$1
    mkdir -p "$state"/{lists,archives}/partial
    touch "$state/status"
    (cd "$state/archives" && apt-get -qq -o Dir::Etc::SourceList="$root/apt/sources.list" -o Dir::Etc::SourceParts=- \
        -o Dir::State="$state" -o Dir::State::Status="$state/status" -o Dir::Cache="$state" \
        -o APT::Architecture="$1" -o APT::Architectures="$1" -o APT::Sandbox::User="$(id -un)" "${@:2}")
}

# unpack ARCHITECTURE FOLDER PACKAGE...: unpacks the packages and what they need, without running their scripts.
unpack() {
    local package
    apt "$1" update --error-on=any
    apt "$1" install --download-only --no-install-recommends "${@:3}"
    mkdir -p "$2"
    for package in "$root/apt/$1/archives"/*.deb; do
        dpkg-deb --fsys-tarfile "$package" | tar --extract --keep-directory-symlink --no-same-owner --directory "$2"
    done
}

create() {
    local mirror folder
    # shellcheck disable=SC2016 # apt expands it.
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p) || true
    if [ -z "$mirror" ] || [ "$(uname -m)" != x86_64 ]; then
        echo "error: this needs Debian on x86-64. If that is what you have, run apt-get update first." >&2
        exit 2
    fi
    mkdir -p "$root/apt"
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror sid main" >"$root/apt/sources.list"
    unpack amd64 "$root" swiftlang qemu-user base-files bash dash coreutils sed grep findutils mawk diffutils \
        util-linux libc-bin make g++
    unpack arm64 "$root/arm" libswiftlang libc6-dev libstdc++-16-dev
    apt arm64 download swiftlang
    dpkg-deb --fsys-tarfile "$root"/apt/arm64/archives/swiftlang_*.deb |
        tar --extract --no-same-owner --directory "$root/arm" "./$swift_libraries/swift"
    ln -sfn usr/lib "$root/arm/lib"
    ln -sfn "/arm/$swift_libraries/swift" "$root/arm/usr/lib/swift"
    ln -sfn "/$swift_libraries/clang" "$root/arm/$swift_libraries/clang"
    # Every test program links this library and uses nothing of it. Debian's package lacks it.
    for folder in "$root" "$root/arm"; do
        echo '!<arch>' >"$folder/$swift_libraries/swift/linux/lib_Testing_Foundation.a"
    done
    echo 'root:x:0:0::/root:/bin/bash' >"$root/etc/passwd"
    mkdir -p "$root"/{kit,binfmt}
    rm -r "$root/apt"
    cat >"$root/arm.json" <<JSON
{
    "version": 1, "target": "aarch64-unknown-linux-gnu", "sdk": "/arm", "toolchain-bin-dir": "/usr/libexec/swift/bin",
    "extra-cc-flags": ["-fPIC"], "extra-cpp-flags": [],
    "extra-swiftc-flags": ["-sdk", "/arm", "-resource-dir", "/arm/$swift_libraries/swift", "-use-ld=lld"]
}
JSON
}

# enter ROOT COMMAND...: runs in namespaces of its own, so the mounts and the registration of qemu end with it.
enter() {
    mount --rbind /dev "$1/dev"
    mount --rbind /proc "$1/proc"
    mount --bind . "$1/kit"
    mount --types binfmt_misc none "$1/binfmt"
    sed -E "s|:[^:]*:[A-Z]*\$|:$1/usr/bin/qemu-aarch64:FP|" "$1/usr/share/qemu/binfmt.d/qemu-aarch64.conf" \
        >"$1/binfmt/register"
    exec chroot "$1" /usr/bin/env --ignore-environment --chdir /kit PATH=/usr/libexec/swift/bin:/usr/bin HOME=/root \
        QEMU_LD_PREFIX=/arm "${@:2}"
}

if [ ! -e "$root/arm.json" ]; then create; fi
if [ $# -gt 0 ]; then
    PATH=$PATH:/usr/sbin exec unshare --user --map-root-user --mount bash -ec "$(declare -f enter); enter \"\$@\"" - "$root" "$@"
fi
