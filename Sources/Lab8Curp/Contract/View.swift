/// A period in which commands may complete in one round trip. A server enters a view when it executes the view's
/// marker, a special log entry, and leaves it when it executes the next marker.
///
/// A view is not a term: a server can enter a new term long before it executes that term's marker.
public struct View: Codable, Hashable, Comparable, Sendable {
    /// The term of the leader that opened the view.
    public var term: Int
    /// The log index of the view's membership, or 0 for the initial membership.
    public var membership: Int

    /// - Parameters:
    ///   - term: the term of the leader that opened the view.
    ///   - membership: the log index of the view's membership.
    public init(term: Int, membership: Int) {
        self.term = term
        self.membership = membership
    }

    /// The state before the first view, in which no command can complete in one round trip.
    public static let none = View(term: 0, membership: 0)

    /// Orders by term, and then by membership index.
    public static func < (left: View, right: View) -> Bool {
        (left.term, left.membership) < (right.term, right.membership)
    }
}

/// A server's knowledge of the cluster. It is sent with a refusal so that the clerk can redirect its request.
public struct Standing: Codable, Hashable, Sendable {
    /// The view of the last marker that the server has executed.
    public var view: View
    /// The server IDs of that view's members.
    public var members: [Int]
    /// The leader's ID, or nil if the server does not know it.
    public var leader: Int?

    /// - Parameters:
    ///   - view: the view of the last marker that the server has executed.
    ///   - members: the server IDs of that view's members.
    ///   - leader: the leader's ID, or nil if the server does not know it.
    public init(view: View, members: [Int], leader: Int?) {
        self.view = view
        self.members = members
        self.leader = leader
    }
}
