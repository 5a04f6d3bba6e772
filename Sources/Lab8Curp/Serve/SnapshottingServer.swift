// Only a file that imports the solution's own module sees its `setMaxRaftState`. Elsewhere, the conformance would use
// the protocol's empty default. main.swift does not import it, because a solution's public names could clash there.

import Lab8Curp
import LiveServer

extension CurpServer: LiveServer.SnapshottingServer {}
