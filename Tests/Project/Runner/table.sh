# shellcheck shell=bash disable=SC2034 # run.sh reads the variables.
# Reads the table of checks in Tests/Project/README.md, and chooses from it.

names=()
declare -A tiers=() guards=() needs=() locks=() scripts=() chosen=()
while IFS='|' read -r _ name tier guarded script needed locked _; do
    name=${name//[ \`]/}
    names+=("$name")
    tiers[$name]=${tier// /} guards[$name]=${guarded//\`/} scripts[$name]=$script
    needs[$name]=${needed//,/} locks[$name]=${locked//,/}
done < <(sed -n '/^| Check | Tier |/,/^$/p' Tests/Project/README.md | grep '^| `')

refuse() { echo "error: $*" >&2 && exit 2; }

# command_of CHECK: its script's line, or with FULL_SIZE=1 the last line of that cell.
command_of() {
    local field=2
    if [ "${FULL_SIZE:-}" = 1 ]; then field='(NF - 1)'; fi
    awk -F '`' "{ print \$$field }" <<<"${scripts[$1]}" | sed -E 's,(^| )([A-Za-z/-]+\.sh),\1Tests/Project/\2,g'
}

# guards_file CHECK FILE: a check also guards its own script.
guards_file() {
    local pattern patterns
    read -ra patterns <<<"${guards[$1]}"
    for pattern in "${patterns[@]}"; do
        # shellcheck disable=SC2053 # The right side is a pattern.
        if [[ /$2/ == */$pattern/* ]]; then return; fi
    done
    [[ $2 == Tests/Kit/$1/* || $2 == Tests/Project/*.sh && ${scripts[$1]} == *"${2#Tests/Project/}"* ]]
}

# The labs, parts and folders of unit tests that the check `units` runs, and what else they need in their build.
subjects=() companions=()
is_subject() { [[ $1 == [A-Z]* ]]; }
is_lab() { [[ $1 =~ ^(Lab|MIT)([0-9][A-Z]?)$ ]] && compgen -G "Tests/${BASH_REMATCH[1]}*/${BASH_REMATCH[2]}*" >/dev/null; }

# choose CHECK: with all that it needs.
choose() {
    local needed
    if [ -n "${chosen[$1]:-}" ]; then return; fi
    chosen[$1]=1
    for needed in ${needs[$1]:-}; do
        if is_subject "$needed"; then companions+=("$needed"); else choose "$needed"; fi
    done
    if is_subject "$1"; then subjects+=("$1") && choose units; fi
}

# choose_tiers TIER...: the check `tests` includes all that `units` could run.
choose_tiers() {
    local name
    for name in "${names[@]}"; do
        if [[ " $* " != *" ${tiers[$name]} "* || $name == units ]]; then continue; fi
        if [ "$*" = check ] || ! is_subject "$name"; then choose "$name"; fi
    done
}

# choose_guards FILE: the file's lab and the unit tests that guard it, or else the first check that does.
# The other checks that guard it are added to `advised`.
declare -A advised=()
choose_guards() {
    local name first='' is_tested=false
    if [[ $1 != *.md && $1 =~ ^(Sources|Tests)/((Lab|MIT)[0-9]) ]] && name=${BASH_REMATCH[2]} && is_lab "$name"; then
        choose "$name" && is_tested=true
    fi
    for name in "${names[@]}"; do
        # Only a check that names pages guards them.
        if [[ $1 == *.md && ${guards[$name]} != *.md* ]] || ! guards_file "$name" "$1"; then continue; fi
        if is_subject "$name"; then choose "$name" && is_tested=true; else advised[$name]=1 && first=${first:-$name}; fi
    done
    if ! "$is_tested" && [ -n "$first" ] && [[ ! ${tiers[$first]} =~ test-all|by-hand ]]; then choose "$first"; fi
}

# changed_files: prints the files that differ from the upstream branch, whether or not they are committed.
changed_files() {
    local base
    for base in '@{upstream}' origin/HEAD origin/main ''; do
        if base=$(git merge-base HEAD "$base" 2>/dev/null); then break; fi
    done
    if [ -z "$base" ]; then echo "note: there is no upstream branch, so only uncommitted changes add checks." >&2; fi
    { git diff -z --name-only --no-renames "${base:-HEAD}" && git ls-files -z --others --exclude-standard; } 2>/dev/null | tr '\0' '\n'
}

# choose_named WORD: a tier, a check, a lab or a module.
choose_named() {
    local word=$1 file
    case $word in
    check)
        choose_tiers check
        changed_files >"${temporary:?}/changed"
        while IFS= read -r file; do choose_guards "$file"; done <"$temporary/changed"
        ;;
    test) choose_tiers check test ;;
    ci | ci-second) choose_tiers "$word" ;;
    test-builds) choose_tiers ci ci-second test-builds ;;
    test-all) export FULL_SIZE=1 && choose_tiers check test ci ci-second test-builds test-all ;;
    *)
        if [ -n "${tiers[$word]:-}" ] || is_lab "$word"; then choose "$word" && return; fi
        if [[ $word =~ ^(Lab|MIT)[0-9] && -f Sources/$word/lab.json ]]; then choose "${word:0:4}" && return; fi
        for file in Sources/Kit/*/"$word" Sources/{Tools/,}"$word"; do
            if is_subject "$word" && [ -d "$file" ]; then choose_guards "$file" && return; fi
        done
        refuse "there is no check, lab or module '$word'. Name a lab such as Lab4, or one of: ${names[*]}"
        ;;
    esac
}

# say_what_was_left_out: for a run that is less than `make test`.
say_what_was_left_out() {
    local name others=() slower=() slowest=()
    for name in $(printf '%s\n' Tests/{Lab,MIT}*/[0-9]* | sed -E 's,Tests/(...).*/,\1,' | sort) "${names[@]}"; do
        if [ -n "${chosen[$name]:-}" ] || [[ " ${others[*]} " == *" $name "* ]]; then continue; fi
        if [ -n "${advised[$name]:-}" ] && [ "${tiers[$name]}" = test-all ]; then slowest+=("$name") && continue; fi
        if [ -n "${advised[$name]:-}" ]; then slower+=("$name"); fi
        if ! is_subject "$name" || [ -n "${chosen[tests]:-}" ]; then continue; fi
        if is_lab "$name" && [ -n "${chosen[${name:0:4}]:-}" ]; then continue; fi
        if is_lab "$name" && [[ " ${subjects[*]}" != *" ${name:0:4}"* ]]; then name=${name:0:4}; fi
        if [[ " ${others[*]} " != *" $name "* ]]; then others+=("$name"); fi
    done
    echo "Left out: ${others[*]:+the tests of ${others[*]}, which make test runs, and }all other checks in Tests/Project/README.md." | fmt
    if ((${#slower[@]})); then echo "Slower checks also guard these files. Run: Tests/Project/run.sh ${slower[*]}"; fi
    if ((${#slowest[@]})); then echo "These guard them too, but can take hours without LAB: Tests/Project/run.sh ${slowest[*]}"; fi
}
