#!/usr/bin/env bash
# tutorial.sh KIT: follows the page of Lab 1 in a student release that is already built, and restores the skeleton.
#   ```sh     runs. It must end with status 0, or with 1 if the line before it is <!-- fails -->. An
#             exported LAB_ONLY stays in effect.
#   ```text   quotes the output of the last command. "..." marks an omission, and spacing does not matter.
#   ```diff   changes Labs/Lab1Warmup. Each change begins with "@@ FILE".
set -eu
kit=$(cd "${1:?usage: tutorial.sh KIT}" && pwd)
# shellcheck source=Tests/Project/Runner/expect.sh
. "$(dirname "$0")/../Runner/expect.sh"
cd "$kit"
unset LAB_ONLY LAB_SOLUTION LAB_SEED LAB_SEEDS LAB_PROFILE
lab=Labs/Lab1Warmup
work=$(mktemp -d)
cp -R "$lab" "$work/skeleton"
trap 'cp "$work"/skeleton/* "$lab"; rm -rf "$work" run.html' EXIT

squeezed() { tr -s ' \n' ' ' | sed 's/^ //; s/ $//'; }

# quoted TEXT: the pieces of TEXT are in the last output, in this order.
quoted() {
    local rest piece
    rest=$(squeezed <"$work/output")
    while read -r piece; do
        [[ $rest == *"$piece"* ]] || { cat "$work/output" && echo "error: the output lacks: $piece" && return 1; }
        rest=${rest#*"$piece"}
    done < <(squeezed <<<"$1" | sed 's/\.\.\./\n/g' && echo)
}

# changed DIFF: the old lines of each change are in its file, and are replaced.
changed() {
    local line file='' old='' new='' code
    while IFS= read -r line; do
        if [[ $line != @@* ]]; then
            [[ $line == +* ]] || old+=${line:1}$'\n'
            [[ $line == -* ]] || new+=${line:1}$'\n'
            continue
        fi
        if [ -n "$file" ]; then
            code=$(cat "$file")$'\n'
            [[ $code == *"$old"* ]] || { echo "error: $file lacks: $old" && return 1; }
            printf %s "${code%%"$old"*}$new${code#*"$old"}" >"$file"
        fi
        file=$lab/${line#@@ } old='' new=''
    done <<<"$1@@"
}

status=0 language='' block=''
while IFS= read -r line <&3; do
    case $language:$line in
    ':<!-- fails -->') status=1 ;;
    :'```'?*) language=${line:3} block='' ;;
    :*) ;;
    *:'```')
        case $language in
        sh)
            printf "$ %s" "$block"
            # `expect` needs a line of output, and an export prints none.
            expect "$status" "" bash -ec "echo; $block"
            if [[ $block =~ export\ LAB_ONLY=([[:alnum:],]+) ]]; then export LAB_ONLY=${BASH_REMATCH[1]}; fi
            ;;
        text) holds "the output is as quoted" quoted "$block" ;;
        diff) holds "the change applies" changed "$block" ;;
        esac
        language='' status=0
        ;;
    *) block+=$line$'\n' ;;
    esac
done 3<Sources/Lab1Warmup/HANDOUT.md
holds "the tutorial ends with all tests passing" grep -qF "Lab1A: 5 of 5 tests passed" "$work/output"
holds "the timeline was written" test -s run.html
