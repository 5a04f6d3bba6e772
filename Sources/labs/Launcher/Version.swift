/// Quorum's version. `make dist` reads it from this line.
let version: String = "1.0.0"
