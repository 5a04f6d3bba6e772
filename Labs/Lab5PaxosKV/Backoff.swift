/// How long a proposer waits after a failed attempt.
enum Backoff {
    // Two proposers can block each other forever unless their pauses are random (5A.16).
}
