import Foundation

/// `labs completion`: scripts that complete commands, options and labs in bash and zsh.
enum Completion {
    /// - Throws: `CommandError` if the shell is not known.
    static func answer(_ arguments: inout Arguments, kit: String?) throws -> String {
        let shell = arguments.next()
        try arguments.finish()
        switch shell {
        case "bash": return bash
        case "zsh": return zsh
        // The scripts ask for these each time, because they differ from kit to kit.
        case "labs": return CourseParts.names(in: try KitSearch(option: kit).kit()).joined(separator: "\n")
        default: throw CommandError("name a shell: labs completion bash, or labs completion zsh.", status: 2)
        }
    }

    private static let commands: [String] = Tool.allCases.flatMap(\.commands)
    private static let firstWords: String = (commands + ["completion", "help", "--help", "--version", "--kit"])
        .joined(separator: " ")

    /// The body of a `case` that sets `choices` for each command, from its help text.
    private static var choices: String {
        let branches = commands.map { command in
            let words = help(for: command).split { !$0.isLetter && $0 != "-" }.map(String.init)
            let options = Set(words.filter { $0.hasPrefix("--") } + ["--help", "--kit"]).sorted()
            let labs = words.contains("LAB") ? " $(labs completion labs 2>/dev/null)" : ""
            return "        \(command)) choices=\"\(options.joined(separator: " "))\(labs)\" ;;"
        }
        return (branches + ["        completion) choices=\"bash zsh\" ;;", "        *) choices=\"\(firstWords)\" ;;"])
            .joined(separator: "\n")
    }

    private static var bash: String {
        """
        # shellcheck shell=bash
        _labs() {
            local choices first=1 command=
            if [ "${COMP_WORDS[1]}" = --kit ]; then first=3; fi
            if [ "$COMP_CWORD" -gt "$first" ]; then command=${COMP_WORDS[first]}; fi
            case $command in
        \(choices)
            esac
            # Without a match, bash offers file names.
            case ${COMP_WORDS[COMP_CWORD - 1]} in
                --kit | --solution | --class | --hidden | --with | --to) choices= ;;
            esac
            mapfile -t COMPREPLY < <(compgen -W "$choices" -- "${COMP_WORDS[COMP_CWORD]}")
        }
        complete -o default -F _labs labs
        """
    }

    private static var zsh: String {
        """
        #compdef labs
        _labs() {
            local choices first=2 command=
            if [[ $words[2] == --kit ]]; then first=4; fi
            if (( CURRENT > first )); then command=$words[first]; fi
            case $command in
        \(choices)
            esac
            compadd -- ${=choices}
            if (( CURRENT > 2 )); then _files; fi
        }
        if [[ $funcstack[1] == _labs ]]; then _labs "$@"; else compdef _labs labs; fi
        """
    }
}
