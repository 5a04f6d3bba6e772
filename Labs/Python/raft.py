"""A Raft server. Read README.md, and then follow the steps in raft.md."""

from dataclasses import dataclass
from typing import Optional

from quorum import Log, Message, Node, RaftState, Role, Server, run

# The milliseconds between heartbeats. A leader may send each follower at most ten a second (2A.14).
HEARTBEAT_INTERVAL = 100
# TODO step 1: the range of election timeouts (2A.9).


@dataclass
class RequestVote(Message):
    """The RequestVote RPC of Figure 2."""

    # TODO step 2: `term: int`, and the candidate's ID.
    # TODO step 9: last_log_index and last_log_term.


@dataclass
class RequestVoteReply(Message):
    term: int
    vote_granted: bool
    # TODO step 5: the term of the request, which the candidate no longer has when this reply arrives.


@dataclass
class AppendEntries(Message):
    """The AppendEntries RPC of Figure 2. A request without entries is a heartbeat."""

    # TODO step 3: term.
    # TODO step 8: prev_log_index, prev_log_term, leader_commit and `entries: list[Entry]`. Import Entry from quorum.
    # TODO step 11: the number of this request.


@dataclass
class AppendEntriesReply(Message):
    term: int
    success: bool
    # TODO steps 8, 10 and 11: whatever the leader needs to know about the request that this reply answers.
    # TODO step 12: the details of a conflict, so that the leader can skip a whole term (2B.21).


# TODO step 13: a dataclass for the term and the vote, to pass to node.save and node.load.
# TODO snapshots: InstallSnapshot (Figure 13, in one message, with `data: bytes`) and its reply.


class Raft(Server):
    """One server. Reports show its attributes."""

    def __init__(self, node: Node) -> None:
        """Creates a server, new or restarted."""
        self.node = node
        self.term = 0
        self.log = Log(node)
        node.log("begin here (Lab 2A): no timer is running; set the election timer, and take this line out")
        # TODO step 1: add voted_for and the role. Set the election timer with node.set_timer and node.random (2A.16).
        # TODO step 7: add commit_index and last_applied.
        # TODO step 8: add next_index and match_index, as lists with one integer for each server.
        # TODO step 13: restore the term and the vote with node.load. Log restores itself.
        # TODO snapshots: if the log has a snapshot, continue from it, and pass it to node.apply_snapshot.

    def inspect(self) -> RaftState:
        # TODO step 1: report the role and the vote.
        # TODO step 7: report the commit index.
        return RaftState(role=Role.FOLLOWER, term=self.term, voted_for=None, commit_index=0)

    def on_timer(self, name: str) -> None:
        """Handles a timer that has expired. To repeat it, set it again."""
        # TODO step 1: reset the election timer and, unless this server leads, start an election (2A.8, 2A.10).
        # TODO step 2: ask each of node.peers for its vote, with node.send.
        # TODO step 3: use a second timer for heartbeats. It may expire after this server has lost its office (2A.5).
        # TODO step 7: a single server wins with its own vote.
        # TODO step 8: build each follower's heartbeat from its next_index.
        # TODO snapshots: send the snapshot to a follower that needs entries which the log no longer has.

    def on_message(self, message: Message, sender: int) -> None:
        # TODO steps 2 and 5: adopt a newer term first, from a request or a reply (2A.12, 2A.20).
        if isinstance(message, RequestVote):
            self.node.reply(message, self.handle_request_vote(message))
        elif isinstance(message, RequestVoteReply):
            self.handle_vote_reply(message, sender)
        elif isinstance(message, AppendEntries):
            self.node.reply(message, self.handle_append_entries(message))
        elif isinstance(message, AppendEntriesReply):
            self.handle_append_reply(message, sender)
        # TODO snapshots: InstallSnapshot and its reply.
        # TODO step 13: call node.save in every step that changes the term, the vote or the log, here and in the other
        # methods. Messages leave when the step ends, so one save is enough (2C.1, 2C.3).
        # TODO step 14: no new code. Run the whole lab, and then try more seeds.

    def handle_request_vote(self, request: RequestVote) -> RequestVoteReply:
        # TODO step 2: the RequestVote receiver of Figure 2 (2A.2, 2A.16).
        # TODO step 6: the same request can arrive twice (2A.11).
        # TODO step 9: the election restriction of section 5.4.1 (2B.5).
        return RequestVoteReply(term=self.term, vote_granted=False)

    def handle_vote_reply(self, reply: RequestVoteReply, voter: int) -> None:
        """Counts a vote."""
        # TODO step 2: become the leader with the votes of a majority (2A.3).
        # TODO step 3: a new leader sends its first heartbeats at once (2A.13).
        # TODO step 5: the reply may belong to an earlier election.
        # TODO step 8: a new leader initialises next_index and match_index (2C.7).

    def handle_append_entries(self, request: AppendEntries) -> AppendEntriesReply:
        # TODO steps 3 and 4: recognise the leader of the current term, and reject any other (2A.16 to 2A.18).
        # TODO step 8: the rest of the AppendEntries receiver of Figure 2, with log.truncate and log.append (2B.9).
        # TODO step 12: say where a conflict begins.
        # TODO snapshots: a late request can begin before the snapshot.
        return AppendEntriesReply(term=self.term, success=False)

    def handle_append_reply(self, reply: AppendEntriesReply, follower: int) -> None:
        """Updates what the leader knows about a follower's log. Replies can arrive late, twice and in any order."""
        # TODO step 8: after a success, record the follower's progress, and try to commit (2B.10, 2B.11).
        # TODO steps 9 and 12: after a rejection, move next_index back, and retry.
        # TODO step 10: ignore stale replies (2B.25).
        # TODO step 11: send the entries that have collected while the request was in flight.

    def start(self, command: bytes) -> Optional[int]:
        self.node.log("begin here (Lab 2B): start() takes no command yet")
        # TODO step 7: a leader appends the command, and returns its index (2B.3). Whenever the commit index rises,
        # pass the newly committed entries to node.apply, in order (2B.16).
        # TODO step 11: the leader also starts to replicate the command at once (2B.19).
        return None

    def snapshot(self, index: int, data: bytes) -> None:
        self.node.log("begin here (Lab 3B): snapshot() discards no entries yet")
        # TODO snapshots: use log.compact. The last section of raft.md has these steps.


if __name__ == "__main__":
    run(Raft)
