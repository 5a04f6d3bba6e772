"""A complete Raft on the Python starter: Figures 2 and 13 of the extended Raft paper, whose sections the comments cite.

Run it with `PYTHONPATH=Labs/Python python3 Sources/Lab2Raft/ReferenceInPython/raft.py`.
"""

from dataclasses import dataclass
from typing import Optional

from quorum import Entry, Log, Message, Node, RaftState, Role, Server, run

# In milliseconds. A follower can miss two heartbeats in a row without starting an election.
HEARTBEAT_INTERVAL = 100
ELECTION_TIMEOUTS = (350, 700)
# Without a limit, every heartbeat to an unreachable follower would carry its whole backlog.
BATCH_SIZE = 64


@dataclass
class TermMessage(Message):
    """Every request and reply carries its sender's term."""

    term: int


@dataclass
class RequestVote(TermMessage):
    candidate_id: int
    last_log_index: int
    last_log_term: int


@dataclass
class RequestVoteReply(TermMessage):
    request_term: int
    vote_granted: bool


@dataclass
class AppendEntries(TermMessage):
    number: int
    prev_log_index: int
    prev_log_term: int
    entries: list[Entry]
    leader_commit: int


@dataclass
class AppendEntriesReply(TermMessage):
    request_term: int
    number: int
    success: bool
    # After a success, the request's last index. After a rejection, its prev_log_index.
    request_index: int
    # The follower's term at prev_log_index and its first index of that term, or None and the index after a short log.
    conflict_term: Optional[int] = None
    conflict_index: int = 0


@dataclass
class InstallSnapshot(TermMessage):
    number: int
    last_included_index: int
    last_included_term: int
    data: bytes


@dataclass
class InstallSnapshotReply(TermMessage):
    request_term: int
    number: int
    request_index: int


@dataclass
class PersistentState:
    """What must survive a crash, apart from the log and the snapshot."""

    term: int
    voted_for: Optional[int]


class Raft(Server):
    """Every step that can change the state ends in `finish_step`, which saves and then applies."""

    def __init__(self, node: Node) -> None:
        self.node = node
        saved = node.load(PersistentState) or PersistentState(term=0, voted_for=None)
        self.term = saved.term
        self.voted_for = saved.voted_for
        self.log = Log(node)
        self.must_save = False

        self.role = Role.FOLLOWER
        self.votes: set[int] = set()
        # A snapshot covers only committed entries.
        self.commit_index = self.log.snapshot_index
        self.last_applied = 0

        # A leader's view of each server. Requests are numbered, so that it can recognise the reply to the latest.
        self.next_index: list[int] = []
        self.match_index: list[int] = []
        self.requests_sent: list[int] = []
        self.is_waiting: list[bool] = []

        self.reset_election_timer()
        self.finish_step()

    # Events

    def inspect(self) -> RaftState:
        return RaftState(self.role, self.term, self.voted_for, self.commit_index)

    def on_timer(self, name: str) -> None:
        if name == "election":
            self.reset_election_timer()
            if self.role is not Role.LEADER:
                self.start_election()
        elif self.role is Role.LEADER:
            self.send_heartbeats()
        self.finish_step()

    def on_message(self, message: Message, sender: int) -> None:
        assert isinstance(message, TermMessage)
        if message.term > self.term:
            self.enter_term(message.term)
        if isinstance(message, AppendEntries):
            self.node.reply(message, self.answer_entries(message))
        elif isinstance(message, AppendEntriesReply):
            self.receive_entries_reply(message, sender)
        elif isinstance(message, RequestVote):
            self.node.reply(message, self.answer_candidate(message))
        elif isinstance(message, RequestVoteReply):
            self.receive_vote(message, sender)
        elif isinstance(message, InstallSnapshot):
            self.node.reply(message, self.answer_snapshot(message))
        elif isinstance(message, InstallSnapshotReply):
            self.receive_snapshot_reply(message, sender)
        self.finish_step()

    def start(self, command: bytes) -> Optional[int]:
        if self.role is not Role.LEADER:
            return None
        self.log.append([Entry(self.term, command)])
        self.must_save = True
        # A single server is its own majority.
        self.record_match(self.node.me, self.log.last_index)
        for peer in self.node.peers:
            self.send_new_entries(peer)
        self.finish_step()
        return self.log.last_index

    def snapshot(self, index: int, data: bytes) -> None:
        term = self.log.term_at(index)
        # The leader's snapshot may have overtaken a slow service.
        if index > self.log.snapshot_index and term is not None:
            self.log.compact(index, term, data)
            self.must_save = True
        self.finish_step()

    def finish_step(self) -> None:
        """Messages leave only after the step, so nothing that this server sends or applies depends on unsaved state."""
        if self.must_save:
            self.node.save(PersistentState(self.term, self.voted_for))
            self.must_save = False
        if self.last_applied < self.log.snapshot_index:
            self.last_applied = self.log.snapshot_index
            self.node.apply_snapshot(self.last_applied, self.log.snapshot_term, self.log.snapshot)
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            self.node.apply(self.last_applied, self.log.entry(self.last_applied))

    # Terms and elections (sections 5.1, 5.2 and 5.4.1)

    def enter_term(self, term: int) -> None:
        self.term = term
        self.voted_for = None
        self.role = Role.FOLLOWER
        self.must_save = True

    def reset_election_timer(self) -> None:
        self.node.set_timer("election", self.node.random(*ELECTION_TIMEOUTS))

    def start_election(self) -> None:
        self.enter_term(self.term + 1)
        self.node.log(f"starts an election for term {self.term}")
        self.role = Role.CANDIDATE
        self.voted_for = self.node.me
        self.votes = set()
        request = RequestVote(self.term, self.node.me, self.log.last_index, self.log.last_term)
        for peer in self.node.peers:
            self.node.send(peer, request)
        self.count_vote(self.node.me)

    def answer_candidate(self, request: RequestVote) -> RequestVoteReply:
        is_free = self.voted_for in (None, request.candidate_id)
        is_up_to_date = (request.last_log_term, request.last_log_index) >= (self.log.last_term, self.log.last_index)
        is_granted = request.term == self.term and is_free and is_up_to_date
        if is_granted:
            self.must_save |= self.voted_for is None
            self.voted_for = request.candidate_id
            # A refusal leaves the timer alone, or a candidate that cannot win could keep delaying those that can.
            self.reset_election_timer()
        return RequestVoteReply(self.term, request.term, is_granted)

    def receive_vote(self, reply: RequestVoteReply, voter: int) -> None:
        if self.role is Role.CANDIDATE and reply.request_term == self.term and reply.vote_granted:
            self.count_vote(voter)

    def count_vote(self, voter: int) -> None:
        self.votes.add(voter)
        if 2 * len(self.votes) > self.node.server_count:
            self.become_leader()

    def become_leader(self) -> None:
        self.node.log(f"leads term {self.term}")
        self.role = Role.LEADER
        count = self.node.server_count
        self.next_index = [self.log.last_index + 1] * count
        self.match_index = [0] * count
        self.requests_sent = [0] * count
        self.is_waiting = [False] * count
        self.send_heartbeats()

    # Replication on the leader (section 5.3)

    def send_heartbeats(self) -> None:
        """A heartbeat carries what the follower lacks and waits for no reply, so it also replaces a lost request."""
        self.node.set_timer("heartbeat", HEARTBEAT_INTERVAL)
        for peer in self.node.peers:
            self.send_request(peer)

    def send_new_entries(self, peer: int) -> None:
        """While a request is in flight, new entries collect and form the next batch."""
        if not self.is_waiting[peer] and self.next_index[peer] <= self.log.last_index:
            self.send_request(peer)

    def send_request(self, peer: int) -> None:
        self.requests_sent[peer] += 1
        self.is_waiting[peer] = True
        log, number, previous = self.log, self.requests_sent[peer], self.next_index[peer] - 1
        previous_term = log.term_at(previous)
        if previous_term is None:
            request: Message = InstallSnapshot(self.term, number, log.snapshot_index, log.snapshot_term, log.snapshot)
        else:
            entries = log.entries_from(previous + 1, at_most=BATCH_SIZE)
            request = AppendEntries(self.term, number, previous, previous_term, entries, self.commit_index)
        self.node.send(peer, request)

    def receive_entries_reply(self, reply: AppendEntriesReply, peer: int) -> None:
        if self.role is not Role.LEADER or reply.request_term != self.term:
            return
        if reply.success:
            self.record_match(peer, reply.request_index)
        elif reply.request_index == self.next_index[peer] - 1:
            # Any other rejection is about a next_index that has changed since.
            self.next_index[peer] = max(self.index_after_conflict(reply), self.match_index[peer] + 1)
        self.end_request(peer, reply.number)

    def end_request(self, peer: int, number: int) -> None:
        # If a heartbeat has left since, the leader waits for the reply to that.
        if number == self.requests_sent[peer]:
            self.is_waiting[peer] = False
        self.send_new_entries(peer)

    def index_after_conflict(self, reply: AppendEntriesReply) -> int:
        """Skips a whole term. One leader created all its entries, so those that both servers have are the same."""
        if reply.conflict_term is not None:
            index = reply.request_index
            while (term := self.log.term_at(index)) is not None and term > reply.conflict_term:
                index -= 1
            if term == reply.conflict_term:
                return index + 1
        return reply.conflict_index

    def record_match(self, server: int, index: int) -> None:
        """Records that a server's log matches up to `index`, and commits what a majority has."""
        if index <= self.match_index[server]:
            return
        self.match_index[server] = index
        self.next_index[server] = max(self.next_index[server], index + 1)
        on_majority = sorted(self.match_index)[(self.node.server_count - 1) // 2]
        # An entry of an earlier term can be on a majority and still be overwritten (Figure 8).
        if on_majority > self.commit_index and self.log.term_at(on_majority) == self.term:
            self.commit_index = on_majority

    # Replication on a follower (section 5.3)

    def follow_leader(self) -> None:
        self.role = Role.FOLLOWER
        self.reset_election_timer()

    def answer_entries(self, request: AppendEntries) -> AppendEntriesReply:
        previous = request.prev_log_index
        reply = AppendEntriesReply(self.term, request.term, request.number, success=False, request_index=previous)
        if request.term < self.term:
            return reply
        self.follow_leader()
        # The entries that the snapshot covers are committed, so they match and need no check.
        if previous >= self.log.snapshot_index and self.log.term_at(previous) != request.prev_log_term:
            reply.conflict_term = self.log.term_at(previous)
            reply.conflict_index = self.start_of_conflict(previous)
            return reply
        self.merge(request.entries, first_index=previous + 1)
        reply.success = True
        reply.request_index = previous + len(request.entries)
        # Entries past the end of the request may differ from the leader's.
        self.commit_index = max(self.commit_index, min(request.leader_commit, reply.request_index))
        return reply

    def start_of_conflict(self, index: int) -> int:
        term = self.log.term_at(index)
        if term is None:
            return self.log.last_index + 1
        while index - 1 > self.log.snapshot_index and self.log.term_at(index - 1) == term:
            index -= 1
        return index

    def merge(self, entries: list[Entry], first_index: int) -> None:
        """Truncates only at a conflict, because a late request must not remove entries that were acknowledged."""
        for index, entry in enumerate(entries, first_index):
            if index > self.log.snapshot_index and self.log.term_at(index) != entry.term:
                self.log.truncate(index)
                self.log.append(entries[index - first_index :])
                self.must_save = True
                return

    # Snapshots (section 7)

    def answer_snapshot(self, request: InstallSnapshot) -> InstallSnapshotReply:
        index, term = request.last_included_index, request.last_included_term
        if request.term == self.term:
            self.follow_leader()
            # A late request must not move the service back to an older state.
            if index > self.commit_index:
                if self.log.term_at(index) != term:
                    self.log.truncate(index)
                self.log.compact(index, term, request.data)
                self.commit_index = index
                self.must_save = True
        return InstallSnapshotReply(self.term, request.term, request.number, index)

    def receive_snapshot_reply(self, reply: InstallSnapshotReply, peer: int) -> None:
        if self.role is Role.LEADER and reply.request_term == self.term:
            self.record_match(peer, reply.request_index)
            self.end_request(peer, reply.number)


if __name__ == "__main__":
    run(Raft)
