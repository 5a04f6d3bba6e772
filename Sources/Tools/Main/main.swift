// The entry point of every tool that the launcher starts. The manifest defines a compilation condition for each module
// in the tool.

import CommandSupport

var bodies: [[String: Command.Body]] = []
#if StudentCommands
    import StudentCommands
    bodies.append(studentCommands)
#endif
#if PlayCommands
    import PlayCommands
    bodies.append(playCommands)
#endif
#if CheckCommands
    import CheckCommands
    bodies.append(checkCommands)
#endif
#if ServeCommands
    import ServeCommands
    bodies.append(serveCommands)
#endif
#if CourseCommands
    import CourseCommands
    bodies.append(courseCommands)
#endif
#if PackCommands
    import PackCommands
    bodies.append(packCommands)
#endif
#if InstructorCommands
    import InstructorCommands
    bodies.append(instructorCommands)
#endif
#if MaintainerCommands
    import MaintainerCommands
    bodies.append(maintainerCommands)
#endif
#if BenchCommands
    import BenchCommands
    bodies.append(benchCommands)
#endif

exit { try Command.run(CommandLine.arguments.dropFirst(), with: bodies) }
