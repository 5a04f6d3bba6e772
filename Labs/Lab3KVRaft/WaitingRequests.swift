/// The requests whose commands are in the log but have not been executed yet.
///
/// 3A: Each request can wait on an `AsyncStream` of one element, which ends by itself when the machine crashes. A
/// request must fail if another command is executed at its index (3A.11), or if the server stops being the leader
/// (3A.19).
struct WaitingRequests<Response: Sendable> {
    /// The number of waiting requests.
    var count: Int { 0 }
}
