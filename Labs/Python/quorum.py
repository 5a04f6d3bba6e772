"""Connects a Raft and a store in Python to the tests, by Quorum's protocol. You need not edit this file.

The library calls your code once for each event. That call is a *step*, and nothing else runs during it.
"""

import copy
import dataclasses
import enum
import functools
import json
import os
import sys
import types
import typing
from abc import ABC, abstractmethod
from binascii import a2b_base64, b2a_base64
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Optional, TypeVar, Union

PROTOCOL_VERSION = 1

_T = TypeVar("_T")
_Object = dict[str, Any]


class Role(enum.Enum):
    """The states of Figure 4. Only a Raft with PreVote needs `PRE_CANDIDATE`."""

    FOLLOWER = "follower"
    PRE_CANDIDATE = "preCandidate"
    CANDIDATE = "candidate"
    LEADER = "leader"


@dataclass
class RaftState:
    """What `inspect()` returns. `Log` reports the log by itself."""

    role: Role
    term: int
    voted_for: Optional[int]
    commit_index: int


@dataclass(frozen=True)
class Entry:
    """A command, and the term in which a leader received it. The command of a no-op is None."""

    term: int
    command: Optional[bytes]

    @functools.cached_property
    def _json(self) -> str:
        # A leader sends the same entry many times to a follower that does not reply.
        return f'{{"term":{self.term:d},"command":{_encode(self.command)}}}'


class Message:
    """The base class of requests and replies. Mark each subclass with `@dataclass`.

    A field can be an int, float, bool, str or bytes, a dataclass such as `Entry`, or a list, dict or Optional of these.
    """

    _origin: Optional[tuple[Union[int, str], int]] = None  # The sender and the ID of a request that has arrived.

    def __init_subclass__(cls) -> None:
        _message_classes[cls.__name__] = cls


_message_classes: dict[str, type] = {}


class _Machine:
    """What the nodes of servers and of clerks have in common."""

    server_count: int
    """The number of servers."""
    now: int
    """The time on this machine's clock, in milliseconds."""

    def __init__(self, start: _Object, effects: list[str]) -> None:
        self.now = start["time"]
        self._seed: int = start["seed"]
        self._start = start
        self._wants_variables = bool(start["wantsVariables"])
        self._emit = effects.append

    def random(self, low: int, high: int) -> int:
        """Returns a random integer from `low` to `high`, inclusive. The test's seed determines it."""
        if low > high:
            raise ValueError(f"the range from {low} to {high} is empty")
        # SplitMix64, because reseeding the module `random` for each event is much slower.
        self._seed = bits = (self._seed + 0x9E3779B97F4A7C15) & 0xFFFFFFFFFFFFFFFF
        bits = (bits ^ bits >> 30) * 0xBF58476D1CE4E5B9 & 0xFFFFFFFFFFFFFFFF
        bits = (bits ^ bits >> 27) * 0x94D049BB133111EB & 0xFFFFFFFFFFFFFFFF
        return low + (bits ^ bits >> 31) % (high - low + 1)

    def set_timer(self, name: str, after: int) -> None:
        """Calls `on_timer(name)` once, after so many milliseconds. This replaces a timer of the same name."""
        self._emit(f'{{"effect":"timer","name":{_encode_plain(name)},"after":{after:d}}}\n')

    def cancel_timer(self, name: str) -> None:
        """Stops the timer of this name, if it is running."""
        self._emit(f'{{"effect":"timer","name":{_encode_plain(name)}}}\n')

    def log(self, text: object) -> None:
        """Adds a line to the reports and the timeline. Use it instead of `print`."""
        self._emit(f'{{"effect":"log","text":{_encode(str(text))}}}\n')


class Node(_Machine):
    """The machine that one server runs on. Use no other clock, randomness, network or disk."""

    me: int
    """This server's ID, from 0 to `server_count - 1`."""
    peers: tuple[int, ...]
    """The IDs of the other servers."""
    saved_bytes: int
    """The size of Raft's state on the disk when this step began. Only a store with a `max_raft_state` has it."""

    def __init__(self, start: _Object, effects: list[str]) -> None:
        super().__init__(start, effects)
        self.me = start["id"]
        self.server_count = start["servers"]
        self.peers = tuple(server for server in range(self.server_count) if server != self.me)
        self.saved_bytes = start.get("savedBytes", 0)
        self._has_log = False
        self._last_save = 0
        self._after_save: dict[int, Callable[[], object]] = {}
        # What Raft has applied, and the store has not taken yet. It is None if the service is the tests' own.
        self._applied: Optional[list[tuple[int, Optional[int], bytes]]] = [] if "kind" in start else None

    def send(self, to: int, request: Message) -> None:
        """Sends a request when this step ends. It may be lost, delayed, repeated or reordered, without notice."""
        self._emit(f'{{"effect":"send","to":{to:d},"message":{_encode_message(request)}}}\n')

    def reply(self, request: Message, reply: Message) -> None:
        """Answers a request, now or in a later step. A peer's request waits for two seconds at most."""
        if request._origin is None:
            raise ValueError(f"cannot reply to this {type(request).__name__}, because it did not arrive as a request")
        to, number = request._origin
        message = _encode_message(reply)
        self._emit(f'{{"effect":"send","to":{_encode(to)},"inReplyTo":{number},"message":{message}}}\n')

    def save(self, state: object) -> None:
        """Writes `state`, the log and the snapshot to the disk, atomically. `state` is a dataclass, like a message."""
        self._emit(f'{{"effect":"save","state":{_encode(state)}}}\n')

    def save_in_background(self, state: object, then: Callable[[], object]) -> None:
        """Like `save`, but takes 1 to 5 ms, and afterwards calls `then` in a step of its own. No lab requires it."""
        self._last_save += 1
        self._after_save[self._last_save] = then
        self._emit(f'{{"effect":"save","state":{_encode(state)},"id":{self._last_save}}}\n')

    def load(self, state_class: type[_T]) -> Optional[_T]:
        """Returns the state that was on the disk when this server started, or None if the disk was new."""
        fields = copy.deepcopy(self._start["state"])
        return None if fields is None else typing.cast(_T, _dataclass_decoder(typing.cast(type, state_class))(fields))

    def apply(self, index: int, entry: Entry) -> None:
        """Passes a committed entry to the service, unless it is a no-op."""
        if entry.command is None:
            return
        if self._applied is not None:
            self._applied.append((index, entry.term, entry.command))
        else:
            command = _base64(entry.command)
            self._emit(f'{{"effect":"apply","index":{index:d},"term":{entry.term:d},"command":"{command}"}}\n')

    def apply_snapshot(self, index: int, term: int, data: bytes) -> None:
        """Passes a snapshot to the service. `index` and `term` are those of the last entry that it covers."""
        if self._applied is not None:
            self._applied.append((index, None, data))
        else:
            self._emit(f'{{"effect":"apply","index":{index:d},"term":{term:d},"snapshot":"{_base64(data)}"}}\n')


class Log:
    """The replicated log, which reports each of its changes to the tests. Indexes start at 1.

    It begins with what the server last saved. A change survives a crash only after `node.save`.
    """

    def __init__(self, node: Node) -> None:
        if node._has_log:
            raise RuntimeError("a server has only one Log; use truncate() to remove its entries")
        node._has_log = True
        snapshot = node._start["snapshot"] or {"index": 0, "term": 0, "data": ""}
        self._snapshot_index: int = snapshot["index"]
        self._snapshot_term: int = snapshot["term"]
        self._snapshot = a2b_base64(snapshot["data"])
        self._entries: list[Entry] = list(map(_dataclass_decoder(Entry), node._start.pop("entries")))
        self._emit = node._emit

    @property
    def last_index(self) -> int:
        """The index of the last entry, even if the snapshot has replaced it; 0 in a new log."""
        return self._snapshot_index + len(self._entries)

    @property
    def last_term(self) -> int:
        """The term of the entry at `last_index`; 0 in a new log."""
        return self._entries[-1].term if self._entries else self._snapshot_term

    @property
    def snapshot_index(self) -> int:
        """The index of the last entry that the snapshot covers; 0 without a snapshot."""
        return self._snapshot_index

    @property
    def snapshot_term(self) -> int:
        """The term of the entry at `snapshot_index`; 0 without a snapshot."""
        return self._snapshot_term

    @property
    def snapshot(self) -> bytes:
        """The service's state at `snapshot_index`."""
        return self._snapshot

    def term_at(self, index: int) -> Optional[int]:
        """Returns an entry's term, or None before `snapshot_index` and after `last_index`. Index 0 has term 0."""
        offset = index - self._snapshot_index - 1
        if 0 <= offset < len(self._entries):
            return self._entries[offset].term
        return self._snapshot_term if offset == -1 else None

    def entry(self, index: int) -> Entry:
        """Returns the entry at an index."""
        return self._entries[self._offset(index, self.last_index)]

    def entries_from(self, index: int, at_most: Optional[int] = None) -> list[Entry]:
        """Returns the entries from `index` on, which are none if it is `last_index + 1`."""
        offset = self._offset(index, self.last_index + 1)
        return self._entries[offset : None if at_most is None else offset + at_most]

    def append(self, entries: Sequence[Entry]) -> None:
        """Adds entries to the end."""
        if entries:
            self._emit(f'{{"effect":"append","index":{self.last_index + 1},"entries":{_encode(entries)}}}\n')
            self._entries += entries

    def truncate(self, index: int) -> None:
        """Removes the entry at `index` and all that follow it, if there are any."""
        if index <= self.last_index:
            del self._entries[self._offset(index, self.last_index) :]
            self._emit(f'{{"effect":"truncate","index":{index:d}}}\n')

    def compact(self, index: int, term: int, data: bytes) -> None:
        """Replaces the entries up to `index` with a snapshot. `index` may be past the end. Later entries stay."""
        if index < self._snapshot_index:
            raise IndexError(f"cannot compact up to {index}, because the snapshot is already at {self._snapshot_index}")
        del self._entries[: index - self._snapshot_index]
        self._snapshot_index, self._snapshot_term, self._snapshot = index, term, data
        self._emit(f'{{"effect":"compact","index":{index:d},"term":{term:d},"data":"{_base64(data)}"}}\n')

    def __repr__(self) -> str:
        return f"Log(snapshot_index={self._snapshot_index}, last_index={self.last_index}, last_term={self.last_term})"

    def _offset(self, index: int, highest: int) -> int:
        # A list would silently count a negative offset from its end.
        if not self._snapshot_index < index <= highest:
            raise IndexError(f"index {index} is outside {self!r}")
        return index - self._snapshot_index - 1


class Server(ABC):
    """The methods that the library calls. One process hosts many servers, so keep no state in globals or classes."""

    @abstractmethod
    def on_timer(self, name: str) -> None:
        """Handles a timer that has expired."""

    @abstractmethod
    def on_message(self, message: Message, sender: int) -> None:
        """Handles a request or a reply from another server."""

    @abstractmethod
    def start(self, command: bytes) -> Optional[int]:
        """On a leader, appends a command and returns its index. Any other server returns None."""

    @abstractmethod
    def snapshot(self, index: int, data: bytes) -> None:
        """Compacts the log, because the service has made a snapshot up to `index`."""

    @abstractmethod
    def inspect(self) -> RaftState:
        """Returns the server's variables, which the graders check after every step."""


# Lab 3


@dataclass
class Operation:
    """What a client asks of its clerk. `kind` is "get", "put" or "append", and the value of a get is empty."""

    kind: str
    key: str
    value: str


@dataclass
class StoreState:
    """What a store's `inspect()` returns."""

    duplicate_table_entries: int
    waiting_requests: int


class Store(ABC):
    """A key/value server. It shares its node with its Raft, whose methods it may call. Timers belong to Raft."""

    @abstractmethod
    def on_request(self, request: Message) -> None:
        """Handles a clerk's request. Answer it with `node.reply`, now or in any later step."""

    @abstractmethod
    def on_command(self, index: int, term: int, command: bytes) -> None:
        """Executes a command that Raft has passed to `node.apply`. Raft's method has returned by now."""

    @abstractmethod
    def on_snapshot(self, index: int, data: bytes) -> None:
        """Takes over a snapshot that Raft has passed to `node.apply_snapshot`."""

    @abstractmethod
    def after_step(self) -> None:
        """Runs at the end of each step of this server, also one that only Raft has handled."""

    @abstractmethod
    def inspect(self) -> StoreState:
        """Returns the sizes of the server's bookkeeping."""


class ClientNode(_Machine):
    """The machine that one clerk runs on. Each clerk numbers the servers in its own order, from 0."""

    def __init__(self, start: _Object, effects: list[str]) -> None:
        super().__init__(start, effects)
        self._addresses: list[str] = start["addresses"]
        self.server_count = len(self._addresses)

    def send(self, server: int, request: Message) -> None:
        """Sends a request when this step ends. It may be lost, delayed, repeated or reordered, without notice."""
        self._emit(f'{{"effect":"send","to":"{self._addresses[server]}","message":{_encode_message(request)}}}\n')

    def finish(self, value: str) -> None:
        """Ends the current operation. The result of a put or an append is ignored."""
        self._emit(f'{{"effect":"return","value":{_encode_plain(value)}}}\n')


class Client(ABC):
    """A clerk. It performs one operation at a time."""

    @abstractmethod
    def begin(self, operation: Operation) -> None:
        """Starts an operation, which ends with `node.finish` in a later step."""

    @abstractmethod
    def on_reply(self, reply: Message, server: int) -> None:
        """Handles a reply, which may be late or repeated."""

    @abstractmethod
    def on_timer(self, name: str) -> None:
        """Handles a timer that has expired."""


def to_bytes(value: object) -> bytes:
    """Encodes a dataclass, for a command or a snapshot. Its fields can have the types of a message's."""
    return _encode(value).encode()


def from_bytes(value_class: type[_T], data: bytes) -> _T:
    """Decodes what `to_bytes` has made."""
    return typing.cast(_T, _dataclass_decoder(typing.cast(type, value_class))(_parse(data.decode())[0]))


_MakeStore = Callable[[Node, Server, Optional[int]], Store]


def run(
    make_server: Callable[[Node], Server],
    make_store: Optional[_MakeStore] = None,
    make_clerk: Optional[Callable[[ClientNode], Client]] = None,
) -> None:
    """Answers the tests' events until they end. Calls these functions whenever a server or a clerk starts."""
    # Keep the real standard output for the protocol, so that a stray print() goes to standard error.
    output = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)
    sys.stdout = sys.stderr

    hosted: dict[int, Union[_HostedServer, _HostedClerk]] = {}
    effects: list[str] = []
    for line in sys.stdin.buffer:
        event, _ = _parse(line.decode())
        handle = event["handle"]
        if event["event"] == "inspect":
            server = hosted[handle]
            assert isinstance(server, _HostedServer)
            variables = _encode_plain(_in_full(server.store, depth=8))
            output.write(f'{{"effect":"done","handle":{handle},"variables":{variables}}}\n'.encode())
            output.flush()
            continue
        if event["event"] != "start":
            node = hosted[handle].node
            node.now, node._seed = event["time"], event["seed"]
            hosted[handle].deliver(event)
        elif event["version"] != PROTOCOL_VERSION:
            sys.exit(f"quorum.py knows protocol version {PROTOCOL_VERSION}, but the tests use {event['version']}")
        elif event.get("kind") != "clerk":
            hosted[handle] = _HostedServer(Node(event, effects), make_server, make_store)
        elif make_clerk is None:
            sys.exit("Lab 3 needs a clerk, so pass one to run()")
        else:
            hosted[handle] = _HostedClerk(ClientNode(event, effects), make_clerk)
        fields = hosted[handle].finish_step()
        if event.get("kind") == "store":
            fields += ',"inspectable":true'
        effects.append(f'{{"effect":"done","handle":{handle}{fields}}}\n')
        output.write("".join(effects).encode())
        output.flush()
        effects.clear()


# The rest of this file is private to the library.


class _HostedServer:
    def __init__(self, node: Node, make_server: Callable[[Node], Server], make_store: Optional[_MakeStore]) -> None:
        self.node = node
        self.raft = make_server(node)
        self.store: Optional[Store] = None
        if make_store is not None and node._applied is not None:
            self.store = make_store(node, self.raft, node._start["maxRaftState"])

    def deliver(self, event: _Object) -> None:
        kind = event["event"]
        self.node.saved_bytes = event.get("savedBytes", 0)
        if kind == "message":
            if isinstance(event["from"], int):
                self.raft.on_message(_message_of(event), event["from"])
            elif self.store is not None:
                self.store.on_request(_message_of(event))
        elif kind == "timer":
            self.raft.on_timer(event["name"])
        elif kind == "command":
            index = self.raft.start(a2b_base64(event["command"]))
            if index is not None:
                self.node._emit(f'{{"effect":"accept","index":{index:d}}}\n')
        elif kind == "snapshot":
            self.raft.snapshot(event["index"], a2b_base64(event["data"]))
        elif kind == "saved":
            self.node._after_save.pop(event["id"])()
        else:
            sys.exit(f"quorum.py does not know the event {kind!r}")

    def finish_step(self) -> str:
        """Returns the further fields of `done`."""
        fields = "" if self.store is None else self._run_store(self.store)
        if self.node._wants_variables:
            variables = _attributes(self.raft, depth=3)
            for name, value in _attributes(self.store, depth=3).items():
                variables[f"store.{name}" if name in variables else name] = value
            fields += f',"variables":{_encode_plain(variables)}'
        state = self.raft.inspect()
        vote = "null" if state.voted_for is None else state.voted_for
        return (
            f',"role":"{state.role.value}","term":{state.term},"votedFor":{vote},'
            f'"commitIndex":{state.commit_index}{fields}'
        )

    def _run_store(self, store: Store) -> str:
        self._feed(store)
        store.after_step()
        self._feed(store)
        sizes = store.inspect()
        return (
            f',"store":{{"duplicateTableEntries":{sizes.duplicate_table_entries},'
            f'"waitingRequests":{sizes.waiting_requests}}}'
        )

    def _feed(self, store: Store) -> None:
        if applied := self.node._applied:
            # The list can grow during this loop, if the store calls Raft.
            for index, term, data in applied:
                if term is None:
                    store.on_snapshot(index, data)
                else:
                    store.on_command(index, term, data)
            applied.clear()


class _HostedClerk:
    def __init__(self, node: ClientNode, make_clerk: Callable[[ClientNode], Client]) -> None:
        self.node = node
        self.clerk = make_clerk(node)

    def deliver(self, event: _Object) -> None:
        if event["event"] == "operation":
            self.clerk.begin(Operation(event["operation"], event["key"], event.get("value", "")))
        elif event["event"] == "message":
            self.clerk.on_reply(_message_of(event), self.node._addresses.index(event["from"]))
        else:
            self.clerk.on_timer(event["name"])

    def finish_step(self) -> str:
        return f',"variables":{_encode_plain(_attributes(self.clerk, depth=3))}' if self.node._wants_variables else ""


def _message_of(event: _Object) -> Message:
    fields = event["message"]
    message: Message = _dataclass_decoder(_message_classes[fields.pop("type")])(fields)
    if event.get("id") is not None:
        object.__setattr__(message, "_origin", (event["from"], event["id"]))  # The class may be frozen.
    return message


def _base64(data: bytes) -> str:
    return b2a_base64(data, newline=False).decode()


@functools.cache
def _field_names(cls: type) -> tuple[str, ...]:
    if "__dataclass_fields__" not in cls.__dict__:
        raise TypeError(f"cannot send or save a {cls.__name__}; use a class that is marked with @dataclass")
    return tuple(field.name for field in dataclasses.fields(cls))


def _encode(value: Any) -> str:
    """Returns a value as JSON. Unlike the module `json`, it can reuse the text of an entry."""
    cls = type(value)
    if cls is int:
        return str(value)
    if cls is Entry:
        text: str = value._json
        return text
    if cls is bool:
        return "true" if value else "false"
    if value is None:
        return "null"
    if isinstance(value, (str, float)):
        return _encode_plain(value)
    if isinstance(value, (list, tuple)):
        return f"[{','.join(map(_encode, value))}]"
    if isinstance(value, bytes):
        return f'"{_base64(value)}"'
    if isinstance(value, dict):
        # The keys of a JSON object could only be strings.
        return _encode(list(value.items()))
    return f"{{{','.join(_encode_fields(value))}}}"


def _encode_fields(value: object) -> list[str]:
    cls: type = type(value)
    return [f'"{name}":{_encode(getattr(value, name))}' for name in _field_names(cls)]


def _encode_message(message: Message) -> str:
    cls: type = type(message)
    if not isinstance(message, Message):
        raise TypeError(f"cannot send a {cls.__name__}, because it is not a subclass of Message")
    if "type" in _field_names(cls):
        raise TypeError(f"{cls.__name__} has a field named type, which the protocol uses for the class's name")
    return "{" + ",".join([f'"type":"{cls.__name__}"', *_encode_fields(message)]) + "}"


_encode_plain = json.JSONEncoder(separators=(",", ":")).encode
_parse = json.JSONDecoder().raw_decode


def _decoder(hint: Any) -> Optional[Callable[[Any], Any]]:
    """Returns the function that turns parsed JSON into a value of this type, or None if it already is one."""
    if hint in (int, float, bool, str):
        return None
    if hint is bytes:
        return a2b_base64
    if hasattr(hint, "__dataclass_fields__"):
        return _dataclass_decoder(hint)
    container = typing.get_origin(hint)
    arguments = [argument for argument in typing.get_args(hint) if argument is not type(None)]
    if container is dict and len(arguments) == 2:
        key, item = (_decoder(argument) or (lambda value: value) for argument in arguments)
        return lambda pairs: {key(pair[0]): item(pair[1]) for pair in pairs}
    # Python 3.9 has no UnionType, which is the type of `int | None`.
    if container in (list, typing.Union, getattr(types, "UnionType", list)) and len(arguments) == 1:
        decode = _decoder(arguments[0])
        if decode is None:
            return None
        return (lambda items: list(map(decode, items))) if container is list else decode
    raise TypeError(f"cannot send or save a field of type {hint}; see Message in quorum.py for the types that work")


@functools.cache
def _dataclass_decoder(cls: Any) -> Callable[[_Object], Any]:
    """Returns a function that builds the dataclass from a parsed object, which it modifies."""
    hints = typing.get_type_hints(cls)
    conversions = [(name, decode) for name in _field_names(cls) if (decode := _decoder(hints[name]))]

    def build(fields: _Object) -> Any:
        for name, decode in conversions:
            if fields[name] is not None:
                fields[name] = decode(fields[name])
        return cls(**fields)

    return build


_MAX_ITEMS = 16
_MAX_ATTRIBUTES = 32
_MAX_CHARACTERS = 80


def _own_attributes(value: object) -> list[tuple[str, object]]:
    """Leaves out what only leads to the library, or to the server's Raft."""
    names = [field.name for field in dataclasses.fields(value)] if dataclasses.is_dataclass(value) else []
    pairs = {name: getattr(value, name, None) for name in names} | getattr(value, "__dict__", {})
    return [
        (name, item)
        for name, item in pairs.items()
        if name not in ("_origin", "_json") and not isinstance(item, (_Machine, Server)) and not callable(item)
    ][:_MAX_ATTRIBUTES]


def _attributes(value: object, depth: int) -> _Object:
    return {name: _summary(item, depth - 1) for name, item in _own_attributes(value)}


def _in_full(value: object, depth: int) -> object:
    """Describes a store for the event `inspect`, so that reports can compare the rows of its tables."""
    if depth < 0:
        return None
    if isinstance(value, str):
        return value
    if isinstance(value, dict):
        return {"rows": [[_in_full(key, depth - 1), _in_full(item, depth - 1)] for key, item in value.items()]}
    if isinstance(value, (set, frozenset)):
        return _in_full(dict.fromkeys(value, True), depth)
    if isinstance(value, (list, tuple, deque)):
        return [_in_full(item, depth - 1) for item in value]
    if isinstance(value, (enum.Enum, Log)) or not (dataclasses.is_dataclass(value) or hasattr(value, "__dict__")):
        return _summary(value, -1)
    return {name: _in_full(item, depth - 1) for name, item in _own_attributes(value)}


def _summary(value: object, depth: int) -> object:
    """Describes a variable for the reports, in a bounded size and without memory addresses."""
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, enum.Enum):
        return value.name.lower()
    if isinstance(value, (int, float)):
        return value if abs(value) < 2**53 else str(value)[:_MAX_CHARACTERS]
    if isinstance(value, str):
        return value[:_MAX_CHARACTERS]
    if isinstance(value, (bytes, bytearray)):
        return f"{len(value)} bytes"
    if isinstance(value, Log):
        return {"snapshot_index": value.snapshot_index, "last_index": value.last_index, "last_term": value.last_term}
    if isinstance(value, (list, tuple, set, frozenset, dict)):
        if depth < 0 or len(value) > _MAX_ITEMS:
            return f"{len(value)} items"
        if isinstance(value, dict):
            return {str(_summary(key, -1)): _summary(item, depth - 1) for key, item in value.items()}
        items = [_summary(item, depth - 1) for item in value]
        return sorted(items, key=str) if isinstance(value, (set, frozenset)) else items
    return (depth >= 0 and _attributes(value, depth)) or type(value).__name__
