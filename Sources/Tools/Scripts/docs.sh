#!/usr/bin/env bash
# make docs: builds the DocC catalogues from compiled modules. Any warning is an error.
# usage: docs.sh BUILD OUT, where BUILD is a debug folder of the native build system
set -euo pipefail
build=$1 out=$2
tools=$(dirname "$(readlink -f "$(command -v swift)")")
for tool in docc swift-symbolgraph-extract; do
    [ -x "$tools/$tool" ] || {
        echo "error: there is no $tool in $tools: install a full toolchain from swift.org." >&2
        exit 2
    }
done
target=$(swift -print-target-info | sed -n 's/.*"triple": "\(.*\)".*/\1/p' | head -n 1)
module_maps=()
for map in "$build"/C*.build/module.modulemap; do module_maps+=(-Xcc "-fmodule-map-file=$map"); done

# catalogue MODULE EXPORTS: documents a module together with the modules that it re-exports.
catalogue() {
    local symbols=$out/symbols/$1
    rm -rf "$symbols"
    mkdir -p "$symbols"
    "$tools/swift-symbolgraph-extract" -module-name "$1" -target "$target" -I "$build/Modules" "${module_maps[@]}" \
        -module-cache-path "$build/ModuleCache" -experimental-allowed-reexported-modules="$2" \
        -skip-synthesized-members -skip-inherited-docs -output-dir "$symbols"
    "$tools/docc" convert Sources/Kit/*/"$1/$1.docc" --additional-symbol-graph-dir "$symbols" \
        --fallback-bundle-identifier "quorum.$1" --warnings-as-errors --output-path "$out/$1"
    echo "$1: run 'python3 -m http.server -d $out/$1' and open http://localhost:8000/documentation/${1,,}"
}
catalogue LabKit Wire
[ ! -d Sources/Kit/Interface/MITKit ] || catalogue MITKit ""
# A student release has no catalogue for hidden tests.
[ ! -d Sources/Kit/Testing/Harness/Harness.docc ] || catalogue Harness GradePolicy,HarnessCore,LabRPC,SimulatedWorld,Simulation
