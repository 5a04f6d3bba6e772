"""A complete key/value store on the Python starter: sections 7 and 8 of the extended Raft paper.

Run it with `PYTHONPATH=Labs/Python:Sources/Lab2Raft/ReferenceInPython`, or copy it beside quorum.py and raft.py.
"""

from dataclasses import dataclass
from typing import Optional

from quorum import (
    Client,
    ClientNode,
    Message,
    Node,
    Operation,
    Role,
    Server,
    Store,
    StoreState,
    from_bytes,
    run,
    to_bytes,
)
from raft import Raft

# In milliseconds. A leader that is cut off from its followers never replies.
REPLY_TIMEOUT = 400
# After a round that found no leader. An election takes longer than another round would.
PAUSE = 30


@dataclass
class Request(Message):
    client: int
    sequence: int
    attempt: int
    operation: Operation


@dataclass
class Reply(Message):
    sequence: int
    attempt: int
    is_done: bool
    value: str


@dataclass
class State:
    """What every server has after the same commands, and so what a snapshot holds."""

    values: dict[str, str]
    # The sequence number of each client's last write. A write has no result to remember.
    last_writes: dict[int, int]

    def execute(self, request: Request) -> str:
        operation = request.operation
        if operation.kind == "get":
            return self.values.get(operation.key, "")
        if request.sequence > self.last_writes.get(request.client, 0):
            self.last_writes[request.client] = request.sequence
            before = self.values.get(operation.key, "") if operation.kind == "append" else ""
            self.values[operation.key] = before + operation.value
        return ""


class KVServer(Store):
    def __init__(self, node: Node, raft: Server, max_raft_state: Optional[int]) -> None:
        self.node = node
        self.raft = raft
        self.max_raft_state = max_raft_state
        self.state = State({}, {})
        self.last_executed = 0
        self.last_snapshot = 0
        # The requests by their log index. All are from `waiting_term`, because a new term ends their wait.
        self.waiting: dict[int, Request] = {}
        self.waiting_term = 0

    def inspect(self) -> StoreState:
        return StoreState(len(self.state.last_writes), len(self.waiting))

    def on_request(self, request: Message) -> None:
        assert isinstance(request, Request)
        index = self.raft.start(to_bytes(request))
        if index is None:
            self.answer(request, None)
        else:
            self.waiting[index] = request
            self.waiting_term = self.raft.inspect().term

    def answer(self, request: Request, value: Optional[str]) -> None:
        """Sends a result, or a refusal for None."""
        self.node.reply(request, Reply(request.sequence, request.attempt, value is not None, value or ""))

    def on_command(self, index: int, term: int, command: bytes) -> None:
        self.last_executed = index
        value = self.state.execute(from_bytes(Request, command))
        if waiter := self.waiting.pop(index, None):
            # An entry of another term holds another command.
            self.answer(waiter, value if term == self.waiting_term else None)

    def on_snapshot(self, index: int, data: bytes) -> None:
        self.state = from_bytes(State, data)
        self.last_executed = self.last_snapshot = index

    def after_step(self) -> None:
        # A server that installs a snapshot is a follower, so this also ends the waits that the snapshot covers.
        if self.waiting and not self.still_leads():
            for waiter in self.waiting.values():
                self.answer(waiter, None)
            self.waiting.clear()
        is_due = self.max_raft_state is not None and self.node.saved_bytes >= self.max_raft_state
        if is_due and self.last_executed > self.last_snapshot:
            self.last_snapshot = self.last_executed
            self.raft.snapshot(self.last_executed, to_bytes(self.state))

    def still_leads(self) -> bool:
        status = self.raft.inspect()
        return status.role is Role.LEADER and status.term == self.waiting_term


class Clerk(Client):
    """Retries an operation under one sequence number until a server answers."""

    def __init__(self, node: ClientNode) -> None:
        self.node = node
        self.id = node.random(1, 2**52)
        self.sequence = 0
        self.attempt = 0
        self.server = 0
        self.operation: Optional[Operation] = None

    def begin(self, operation: Operation) -> None:
        self.operation = operation
        self.sequence += 1
        self.attempt = 0
        self.ask()

    def ask(self) -> None:
        assert self.operation is not None
        self.node.send(self.server, Request(self.id, self.sequence, self.attempt, self.operation))
        self.node.set_timer("reply", REPLY_TIMEOUT)

    def on_reply(self, reply: Message, server: int) -> None:
        assert isinstance(reply, Reply)
        if self.operation is None or reply.sequence != self.sequence:
            return
        if reply.is_done:
            self.operation = None
            self.server = server
            self.node.cancel_timer("reply")
            self.node.cancel_timer("pause")
            self.node.finish(reply.value)
        elif reply.attempt == self.attempt:
            self.try_next_server()

    def on_timer(self, name: str) -> None:
        if name == "reply":
            self.try_next_server()
        else:
            self.ask()

    def try_next_server(self) -> None:
        self.attempt += 1
        self.server = (self.server + 1) % self.node.server_count
        if self.attempt % self.node.server_count == 0:
            self.node.cancel_timer("reply")
            self.node.set_timer("pause", PAUSE)
        else:
            self.ask()


if __name__ == "__main__":
    run(Raft, KVServer, Clerk)
