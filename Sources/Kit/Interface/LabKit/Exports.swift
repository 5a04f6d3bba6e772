// The coder is part of what lab code may use: a command is bytes, and somebody has to make them.
@_exported import Wire
