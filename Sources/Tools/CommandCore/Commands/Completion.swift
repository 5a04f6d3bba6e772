import Foundation

/// `labs completion`: scripts that complete commands, options and labs in bash and zsh.
enum Completion {
    static let help: String =
        "To complete commands, options and labs in your shell, add source <(labs completion bash) to its "
        + "start-up file. For zsh, write zsh instead of bash."

    /// - Throws: `CommandError` if the shell is not known.
    static func script(_ arguments: inout Arguments) throws -> String {
        let shell = arguments.next()
        try arguments.finish()
        switch shell {
        case "bash": return bash
        case "zsh": return zsh
        default: throw CommandError("name a shell: labs completion bash, or labs completion zsh.", status: 2)
        }
    }

    private static let commands: String = Command.forUsers.map(\.name).joined(separator: " ")

    /// The body of a `case` that sets `choices` for each command.
    private static var choices: String {
        let branches = Command.all.map { command in
            let options = (command.options + Command.common).map(\.name).sorted()
            // The scripts ask for the labs each time, because they differ from kit to kit.
            let takesLab = (command.forms + command.options.map(\.form)).contains { $0.contains("LAB") }
            let labs = takesLab ? " $(labs completion labs 2>/dev/null)" : ""
            return (command.name, options.joined(separator: " ") + labs)
        }
        let others = [
            ("completion", "bash zsh"), ("help", "\(commands) variables"),
            ("*", "\(commands) completion help --help --version --kit"),
        ]
        return (branches + others).map { "        \($0)) choices=\"\($1)\" ;;" }.joined(separator: "\n")
    }

    /// The pattern of a `case` for the options whose value is a path.
    private static var pathOptions: String {
        let options = (Command.all.flatMap(\.options) + Command.common).filter {
            ["FILE", "DIR", "OUT", "BUNDLE"].contains($0.value)
        }
        return Set(options.map(\.name)).sorted().joined(separator: " | ")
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
                \(pathOptions)) choices= ;;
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
