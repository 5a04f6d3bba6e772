"""A key/value store on your Raft. Follow the steps in store.md."""

from dataclasses import dataclass
from typing import Optional

from quorum import Client, ClientNode, Message, Node, Operation, Server, Store, StoreState, run
from raft import Raft


@dataclass
class Request(Message):
    """A clerk's request, which is also the command in the log."""

    operation: Operation
    # TODO step 1: the number of this attempt.
    # TODO step 3: the client's ID, and the operation's sequence number.


@dataclass
class Reply(Message):
    """If `is_done` is false, the clerk should try another server. The operation may still take effect."""

    is_done: bool
    value: str
    # TODO step 1: the attempt that this reply answers.


class KVServer(Store):
    """One server. Reports show its attributes."""

    def __init__(self, node: Node, raft: Server, max_raft_state: Optional[int]) -> None:
        """Creates a server, new or restarted. `max_raft_state` is None in part 3A."""
        self.node = node
        self.raft = raft
        self.max_raft_state = max_raft_state
        # TODO step 1: the keys and values, and the requests that wait for a log index.
        # TODO step 3: the duplicate table. Step 7 needs it in one dataclass with the keys and values.

    def inspect(self) -> StoreState:
        # TODO steps 1 and 3: report the true sizes.
        return StoreState(duplicate_table_entries=0, waiting_requests=0)

    def on_request(self, request: Message) -> None:
        self.node.log("begin here (Lab 3A): on_request() hands nothing to Raft yet")
        # TODO step 1: pass to_bytes(request) to raft.start. Refuse at once if that returns None (3A.4).

    def on_command(self, index: int, term: int, command: bytes) -> None:
        """Executes a committed command."""
        # TODO step 1: decode it with from_bytes, execute it, and answer the request that waits here (3A.11).
        # TODO step 3: execute a write only if the duplicate table does not have it (3A.8).

    def on_snapshot(self, index: int, data: bytes) -> None:
        """Continues from a snapshot."""
        # TODO step 7: replace the state, and refuse the requests that wait at the indexes that it covers (3B.16).

    def after_step(self) -> None:
        """Reacts to what Raft has done in this step."""
        # TODO step 4: refuse the waiting requests if this server no longer leads their term (3A.13).
        # TODO step 7: compare node.saved_bytes with max_raft_state, and call raft.snapshot (3B.1).


class Clerk(Client):
    """The client side. Reports show its attributes."""

    def __init__(self, node: ClientNode) -> None:
        self.node = node
        # TODO step 2: the server that answered last.
        # TODO step 3: an ID from node.random, and a sequence number.

    def begin(self, operation: Operation) -> None:
        self.node.send(0, Request(operation))
        # TODO step 1: keep the request, and set a timer for its reply.

    def on_reply(self, reply: Message, server: int) -> None:
        """Handles a reply, which may be to an earlier attempt."""
        # TODO step 1: call node.finish after a success, and try the next server after a refusal (3A.1).

    def on_timer(self, name: str) -> None:
        """Handles a timer that has expired."""
        # TODO step 1: no reply has come, so try the next server (3A.15).


if __name__ == "__main__":
    run(Raft, KVServer, Clerk)
