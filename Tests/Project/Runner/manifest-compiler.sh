#!/usr/bin/env bash
# Stands in for swiftc where SwiftPM compiles a manifest, which it does again whenever a variable changes. This keeps
# the program for each text of a manifest in the folder MANIFEST_CACHE. SwiftPM still runs that program every time.
set -euo pipefail
overlay='' program='' previous='' options=()
for word; do
    case $previous:$word in
    -vfsoverlay:*) overlay=$word ;;
    -o:*) program=$word ;;
    # These paths do not affect the program.
    -module-cache-path:* | *.dia | */Package.swift) ;;
    *) options+=("$word") ;;
    esac
    previous=$word
done
# SwiftPM writes the manifest's text beside the overlay.
manifest=${overlay%/*}/manifest.swift
if [ -z "$program" ] || [ ! -f "$manifest" ]; then exec swiftc "$@"; fi

cached=${MANIFEST_CACHE:?}/$(echo "${options[*]} $(stat -L -c %Y "$(command -v swiftc)")" | cat - "$manifest" | sha256sum | cut -d ' ' -f 1)
if [ -e "$cached" ]; then exec cp "$cached" "$program"; fi
swiftc "$@"
# Another check must not find half a copy.
cp "$program" "$cached.$$"
mv "$cached.$$" "$cached"
