#!/usr/bin/env bash
# Fails for each public declaration that no page shows or needs. Sources/Docs/api.md states the rule.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
products=$project_scratch/debug
mkdir "$work/graphs"

tools=$(dirname "$(readlink -f "$(command -v swift)")")
target=$(swift -print-target-info | sed -n 's/.*"triple": "\(.*\)".*/\1/p' | head -n 1)
maps=()
for map in "$products"/C*.build/module.modulemap; do maps+=(-Xcc "-fmodule-map-file=$map"); done
# A lab's other folders hold solutions, or belong to one of the kit's modules.
modules=$(
    grep -rlE --include='*.swift' '^ *(@\w+ )*(public|open) ' Sources/Kit Sources/*/{Grading,Rules} |
        awk -F / '{ print $2 == "Kit" ? $4 : $2 $3 }' | sort -u
)
for module in $modules; do
    "$tools/swift-symbolgraph-extract" -module-name "$module" -target "$target" -I "$products/Modules" "${maps[@]}" \
        -module-cache-path "$products/ModuleCache" -skip-synthesized-members -output-dir "$work/graphs"
done

pages=(HANDOUT.md Sources/{Lab,MIT}*/*.md Sources/Docs/{api,hidden-tests,own-tests,scenarios,package,files,histories,mit}.md Sources/Kit/*/*/*.docc/*.md)
# shellcheck disable=SC2016 # The backticks are those of Markdown.
{ grep -ohE '``\w+``|`[^`]+`' "${pages[@]}" && sed -n '/^```swift/,/^```$/{s|//.*||;p;}' "${pages[@]}"; } >"$work/words"

swiftc -swift-version 6 Tests/Project/Graders/undocumented.swift -o "$work/undocumented"
"$work/undocumented" "$work/graphs" "$work/words" >"$work/found"
if [ -s "$work/found" ]; then
    cat "$work/found"
    echo "error: these declarations are public, but no page shows them. Make them package, or document them: see Sources/Docs/api.md."
    exit 1
fi
echo "ok: every public declaration is documented"
