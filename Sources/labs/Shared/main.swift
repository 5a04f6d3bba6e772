// The entry of every tool that the launcher starts. The manifest defines the name of each folder that the tool holds.

import Foundation
import GradePolicy

exit {
    var arguments = Arguments(CommandLine.arguments.dropFirst())
    try Profile.choose(from: &arguments)
    switch arguments.next() {
    #if Student
        case "replay": return try replay(&arguments)
        case "why": return try why(&arguments)
        case "shrink": return try shrink(&arguments)
        case "soak": return try soak(&arguments)
        case "compare": return try compare(&arguments)
        case "watch": return try watch(&arguments)
    #endif
    #if Check
        case "check": return try check(&arguments)
    #endif
    #if Serve
        case "serve": return try serve(&arguments)
        case "bench-live": return try benchLive(&arguments)
    #endif
    #if Instructor
        case "grade": return try grade(&arguments)
        case "merge": try merge(&arguments)
        case "release": try release(&arguments)
        case "cheats": try cheats(&arguments)
    #endif
    #if Maintainer
        case "determinism": try determinism(&arguments)
        case "instructions": try instructions(&arguments)
        case "requirements": try requirements(&arguments)
        case "zoo": try zoo(&arguments)
        case "mutants": try mutants(&arguments)
    #endif
    #if Bench
        case "bench": try bench(&arguments)
    #endif
    default: throw CommandError("this program is a part of labs: run labs --help.", status: 2)
    }
    #if Instructor || Maintainer || Bench
        return 0
    #endif
}
