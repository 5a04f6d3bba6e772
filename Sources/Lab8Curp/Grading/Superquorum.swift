import LabKit

/// The number of members, including the leader, that must record a command on the fast path (CURP paper, section B.2).
/// Any majority can then distinguish it from a conflicting command.
func superquorum(of members: Int) -> Int {
    let majority = members / 2 + 1
    return members - majority + majority / 2 + 1
}
