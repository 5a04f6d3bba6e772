# shellcheck shell=bash
# Lets a script run `labs` in its own folder, with the test program that build.sh has kept.
. Tests/Project/Runner/expect.sh
kit=$PWD
export QUORUM_PROGRAM_TESTS=$work/../program-build/tests PYTHONDONTWRITEBYTECODE=1 LAB_SEEDS=1
# Outside the checkout, as a user's program would be.
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder" || exit
labs() { "$project_labs" --kit "$kit" "$@"; }
