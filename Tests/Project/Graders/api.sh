#!/usr/bin/env bash
# api.sh DECLARATIONS: fails for each public declaration that is in no release and that no page names.
# compatibility.sh writes the list of declarations. Sources/Docs/api.md states the rule.
set -euo pipefail
declarations=$(realpath "${1:?usage: api.sh DECLARATIONS}")
cd "$(dirname "$0")/../../.."
if [ ! -s "$declarations" ]; then
    echo "error: $declarations lists no declarations. Tests/Project/Graders/compatibility.sh writes it."
    exit 2
fi
pages=(HANDOUT.md Sources/{Lab,MIT}*/HANDOUT.md Sources/Docs/{api,hidden-tests,scenarios,package,files,histories,mit}.md Sources/Kit/*/*/*.docc/*.md)

# names LIST...: prints the names in lists of declarations, such as World.sleep.
names() { sed -E 's/( \(static\))? \|.*//' "$@" | LC_ALL=C sort -u; }

# shellcheck disable=SC2016 # The backticks are those of Markdown.
quoted=$(grep -ohE '`[^`]+`' "${pages[@]}" && sed -n '/^```swift/,/^```$/{s|//.*||;p;}' "${pages[@]}")
status=0
while read -r name; do
    # A page names an initialiser or a subscript by its type.
    word=${name%.init}
    word=${word%.subscript}
    if ! grep -qwF -- "${word##*.}" <<<"$quoted"; then
        echo "error: $name is public, but no page names it. Make it package, or document it: see Sources/Docs/api.md."
        status=1
    fi
done < <(LC_ALL=C comm -23 <(names "$declarations") <(names Tests/Project/Compatibility/API/[0-9a-f]*.txt))

[ "$status" -ne 0 ] || echo "ok: every public declaration is released or documented"
exit "$status"
