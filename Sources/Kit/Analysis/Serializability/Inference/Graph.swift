/// A directed graph that is searched backwards. Nothing here recurses, because a path can be as long as the history.
struct Graph {
    struct Edge {
        let from: Int
        let to: Int
        /// An edge without a reason adds nothing to the length of a cycle.
        var reason: Dependency?
    }

    let nodeCount: Int
    let edges: [Edge]
    /// The edges that lead to a node, as linked lists that end with -1.
    private var firstEdge: [Int]
    private var nextEdge: [Int]

    init(nodeCount: Int, edges: [Edge]) {
        self.nodeCount = nodeCount
        self.edges = edges
        firstEdge = Array(repeating: -1, count: nodeCount)
        nextEdge = Array(repeating: -1, count: edges.count)
        for index in edges.indices.reversed() {
            nextEdge[index] = firstEdge[edges[index].to]
            firstEdge[edges[index].to] = index
        }
    }

    var size: Int { nodeCount + edges.count }

    /// For each node, its strongly connected component, by Tarjan's algorithm. Components are numbered in topological
    /// order, with a preference for low-numbered nodes first.
    func components() -> [Int] {
        var components = Array(repeating: -1, count: nodeCount)
        var visits = components
        var lowest = components
        var untried = firstEdge
        var path: [Int] = []
        var unassigned: [Int] = []
        var visitCount = 0
        var componentCount = 0
        for root in 0..<nodeCount where visits[root] < 0 {
            path.append(root)
            while let node = path.last {
                if visits[node] < 0 {
                    visits[node] = visitCount
                    lowest[node] = visitCount
                    visitCount += 1
                    unassigned.append(node)
                }
                if untried[node] >= 0 {
                    let other = edges[untried[node]].from
                    untried[node] = nextEdge[untried[node]]
                    if visits[other] < 0 {
                        path.append(other)
                    } else if components[other] < 0 {
                        lowest[node] = min(lowest[node], visits[other])
                    }
                    continue
                }
                path.removeLast()
                if let parent = path.last { lowest[parent] = min(lowest[parent], lowest[node]) }
                guard lowest[node] == visits[node] else { continue }
                while components[node] < 0 { components[unassigned.removeLast()] = componentCount }
                componentCount += 1
            }
        }
        return components
    }

    /// The dependencies that form a cycle, or nil if the graph is acyclic.
    /// - Parameter effort: how many edges to try for a shorter cycle, once one is known.
    func shortestCycle(effort: Int) -> [Dependency]? {
        let components = components()
        var effort = effort
        var best: [Dependency]?
        // For each node: the root of the latest search that reached it, the distance to that root, and the first edge
        // of the path there.
        var marks = Array(repeating: (root: -1, distance: 0, edge: -1), count: nodeCount)
        for root in 0..<nodeCount where effort > 0 && best?.count != 2 {
            // Search breadth first through higher nodes only, because cycles through lower nodes were already tried.
            var frontier = [root]
            var distance = 0
            while !frontier.isEmpty, distance < best?.count ?? .max,
                marks[root].root != root || marks[root].distance > distance
            {
                var further: [Int] = []
                while let node = frontier.popLast() {
                    if node == root ? distance > 0 : marks[node].distance < distance { continue }
                    var index = firstEdge[node]
                    while index >= 0 {
                        defer { index = nextEdge[index] }
                        if best != nil { effort -= 1 }
                        let other = edges[index].from
                        let length = edges[index].reason == nil ? distance : distance + 1
                        guard other >= root, components[other] == components[root],
                            marks[other].root != root || length < marks[other].distance
                        else { continue }
                        marks[other] = (root, length, index)
                        if length == distance { frontier.append(other) } else { further.append(other) }
                    }
                }
                frontier = further
                distance += 1
            }
            guard marks[root].root == root, marks[root].distance < best?.count ?? .max else { continue }
            best = sequence(first: edges[marks[root].edge]) { $0.to == root ? nil : edges[marks[$0.to].edge] }
                .compactMap(\.reason)
        }
        return best
    }
}
