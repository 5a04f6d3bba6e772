"""Connects a Raft in Python to the tests, by the protocol in Sources/Docs/protocol.md. You need not edit this file.

The library calls one method of your `Server` for each event. That call is a *step*, and nothing else runs during it.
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
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Optional, TypeVar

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

    A field can be an int, float, bool, str or bytes, a dataclass such as `Entry`, or a list or Optional of these.
    """

    _origin: Optional[tuple[int, int]] = None  # The sender and the ID of a request that has arrived.

    def __init_subclass__(cls) -> None:
        _message_classes[cls.__name__] = cls


_message_classes: dict[str, type] = {}


class Node:
    """The machine that one server runs on. Use no other clock, randomness, network or disk."""

    me: int
    """This server's ID, from 0 to `server_count - 1`."""
    server_count: int
    """The number of servers, including this one."""
    peers: tuple[int, ...]
    """The IDs of the other servers."""
    now: int
    """The time on this server's clock, in milliseconds."""

    def __init__(self, start: _Object, effects: list[str]) -> None:
        self.me = start["id"]
        self.server_count = start["servers"]
        self.peers = tuple(server for server in range(self.server_count) if server != self.me)
        self.now = start["time"]
        self._seed: int = start["seed"]
        self._start = start
        self._wants_variables = bool(start["wantsVariables"])
        self._emit = effects.append
        self._has_log = False
        self._last_save = 0
        self._after_save: dict[int, Callable[[], object]] = {}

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

    def send(self, to: int, request: Message) -> None:
        """Sends a request when this step ends. It may be lost, delayed, repeated or reordered, without notice."""
        self._emit(f'{{"effect":"send","to":{to:d},"message":{_encode_message(request)}}}\n')

    def reply(self, request: Message, reply: Message) -> None:
        """Answers a request that `on_message` received, in this step or within two seconds."""
        if request._origin is None:
            raise ValueError(f"cannot reply to this {type(request).__name__}, because it did not arrive as a request")
        to, number = request._origin
        self._emit(f'{{"effect":"send","to":{to},"inReplyTo":{number},"message":{_encode_message(reply)}}}\n')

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
        if entry.command is not None:
            command = _base64(entry.command)
            self._emit(f'{{"effect":"apply","index":{index:d},"term":{entry.term:d},"command":"{command}"}}\n')

    def apply_snapshot(self, index: int, term: int, data: bytes) -> None:
        """Passes a snapshot to the service. `index` and `term` are those of the last entry that it covers."""
        self._emit(f'{{"effect":"apply","index":{index:d},"term":{term:d},"snapshot":"{_base64(data)}"}}\n')

    def log(self, text: object) -> None:
        """Adds a line to the reports and the timeline. Use it instead of `print`."""
        self._emit(f'{{"effect":"log","text":{_encode(str(text))}}}\n')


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
        """Compacts the log, because the service has made a snapshot up to `index`. Only MIT3D calls it."""

    @abstractmethod
    def inspect(self) -> RaftState:
        """Returns the server's variables, which the graders check after every step."""


def run(make_server: Callable[[Node], Server]) -> None:
    """Answers the tests' events until they end. Calls `make_server` whenever a server starts or restarts."""
    # Keep the real standard output for the protocol, so that a stray print() goes to standard error.
    output = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)
    sys.stdout = sys.stderr

    servers: dict[int, tuple[Node, Server]] = {}
    effects: list[str] = []
    for line in sys.stdin.buffer:
        event, _ = _parse(line.decode())
        if event["event"] == "start":
            if event["version"] != PROTOCOL_VERSION:
                sys.exit(f"quorum.py knows protocol version {PROTOCOL_VERSION}, but the tests use {event['version']}")
            node = Node(event, effects)
            server = make_server(node)
            servers[event["handle"]] = node, server
        else:
            node, server = servers[event["handle"]]
            node.now, node._seed = event["time"], event["seed"]
            _deliver(event, node, server)
        effects.append(_done(event["handle"], node, server))
        output.write("".join(effects).encode())
        output.flush()
        effects.clear()


# The rest of this file is private to the library.


def _deliver(event: _Object, node: Node, server: Server) -> None:
    kind = event["event"]
    if kind == "message":
        fields = event["message"]
        message = _dataclass_decoder(_message_classes[fields.pop("type")])(fields)
        if event.get("id") is not None:
            object.__setattr__(message, "_origin", (event["from"], event["id"]))  # The class may be frozen.
        server.on_message(message, event["from"])
    elif kind == "timer":
        server.on_timer(event["name"])
    elif kind == "command":
        index = server.start(a2b_base64(event["command"]))
        if index is not None:
            node._emit(f'{{"effect":"accept","index":{index:d}}}\n')
    elif kind == "snapshot":
        server.snapshot(event["index"], a2b_base64(event["data"]))
    elif kind == "saved":
        node._after_save.pop(event["id"])()
    else:
        sys.exit(f"quorum.py does not know the event {kind!r}")


def _done(handle: int, node: Node, server: Server) -> str:
    state = server.inspect()
    vote = "null" if state.voted_for is None else state.voted_for
    variables = f',"variables":{_encode_plain(_attributes(server, depth=3))}' if node._wants_variables else ""
    return (
        f'{{"effect":"done","handle":{handle},"role":"{state.role.value}","term":{state.term},"votedFor":{vote},'
        f'"commitIndex":{state.commit_index}{variables}}}\n'
    )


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


def _attributes(value: object, depth: int) -> _Object:
    attributes = [pair for pair in getattr(value, "__dict__", {}).items() if pair[0] not in ("_origin", "_json")]
    shown = [(name, item) for name, item in attributes if not isinstance(item, Node) and not callable(item)]
    return {name: _summary(item, depth - 1) for name, item in shown[:_MAX_ATTRIBUTES]}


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
