#!/usr/bin/env bash
# package.sh [--sample]: another package depends on Quorum by version, by branch and by path, and tests its own protocol
# with it. The sample leaves out the path, for which the kit is compiled again.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
work=$PWD/.build/package
example=Tests/Project/ExamplePackage
rm -rf "$work/quorum" "$work/register/Package.resolved" "$work/register/.build/repositories" "$work/cache"
mkdir -p "$work/quorum" "$work/register"

git archive "$(snapshot)" | tar --extract --directory "$work/quorum"
holds "a source archive is whole" \
    diff <(git ls-files | LC_ALL=C sort) <(find "$work/quorum" -type f -printf '%P\n' | LC_ALL=C sort)
git -C "$work/quorum" init --quiet --initial-branch=main
git -C "$work/quorum" add --all --force
git -C "$work/quorum" -c user.name=test -c user.email=test@localhost commit --quiet --message Quorum
git -C "$work/quorum" tag 1.0.0

# run_with DEPENDENCY: tests the example with this in place of its dependency.
run_with() {
    sed "s|path: \"../quorum\"|$1|" "$example/Package.swift" >"$work/register/Package.swift"
    swift test --disable-swift-testing --package-path "$work/register" --cache-path "$work/cache"
}
rm -rf "$work/register/.build"
cp -R "$example/." "$work/register"
dependencies=("url: \"file://$work/quorum\", from: \"1.0.0\"" "url: \"file://$work/quorum\", branch: \"main\"")
if [ "${1:-}" != --sample ]; then dependencies+=('path: "../quorum"'); fi
for dependency in "${dependencies[@]}"; do
    expect 0 "testLinearizableOverALossyNetwork passed:" run_with "$dependency"
    holds "it builds without a warning" lacks warning:
done

sed -i 's/guard await backup.call(latest) != nil else { return nil }/_ = await backup.call(latest)/' \
    "$work/register/Sources/Register/Register.swift"
expect 1 "failed: notLinearizable" run_with "${dependencies[-1]}"
holds "the report recommends no command of the course" lacks "swift run labs"

page=$(cat Sources/Docs/package.md)
while IFS= read -r file; do
    holds "the page shows $file" test "${page/"$(cat "$file")"/}" != "$page"
done < <(find "$example" -name '*.swift')
