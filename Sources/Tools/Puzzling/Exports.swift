@_exported import StudentCommands
