"""What threads and asyncio share when they read, search, mend and follow the states of actors."""
import contextlib
import re
import time
from typing import Any, Callable, Dict, Iterable, List, Mapping, Optional, Tuple, Type, TypeVar, Union, overload

from .actor_names import actor_at
from .backoff import backoff_pause
from .calls import within
from .errors import HoldfastError, NoSuchObject, Timeout, Unavailable, Unknown
from .notes import without_notes
from .readers import in_own_version, reader_of
from .remembered_schemas import OtherSchemas
from .times import Time, in_ms, in_seconds

S = TypeVar("S", covariant=True)
T = TypeVar("T")
Data = Dict[str, Any]
Bound = Union[None, str, int]
Where = Union[None, str, Mapping[str, Any], Iterable[Union[str, Tuple[str, str, Any]]]]
Change = Union[Mapping[str, Any], Callable[[T], object]]

AS_SEEN = {"as_seen": True}  # among changes: the state is only what this version has seen of another
PAGE = 1_000
WAIT_S = 20.0
ANSWER_S = 1.0  # for the answer of a wait that ends with the time of until()
FIRST_PAUSE_S, LONGEST_PAUSE_S = 0.05, 1.0


class ActorState(Tuple[str, S]):
    """A result of a search, or an item of a queue of changes. It unpacks as `key, state`.

    `entries` says how many entries the actor has of each name. In a queue, `changed` has a dict for each name whose
    entries have changed: {name, cleared, put: [{key, version, value}], removed: [key]}, as they are stored."""

    actor: str
    number: int
    version: int
    entries: Dict[str, int]
    changed: List[Data]

    @property
    def key(self) -> str:
        """The key of the actor."""
        return self[0]

    @property
    def state(self) -> S:
        """None after a deletion. If the class cannot take it, each of its attributes raises TypeError."""
        return self[1]

    @overload
    @staticmethod
    def of(type: Type[T], item: Mapping[str, Any]) -> "ActorState[Optional[T]]": ...

    @overload
    @staticmethod
    def of(type: str, item: Mapping[str, Any]) -> "ActorState[Optional[Data]]": ...

    @staticmethod
    def of(type: Union[str, Type[Any]], item: Mapping[str, Any]) -> "ActorState[Any]":
        """Reads an item of the queue that a class names in `changes_to`: `ActorState.of(Order, job.item)`."""
        names = actor_at(type, "").name
        if not (isinstance(item, Mapping) and item.keys() >= {"actor", "key", "number", "version", "state"}
                and str(item["actor"]).startswith(names)):
            raise TypeError("this is no change of an actor of the type %s; pass an item of the queue that its "
                            "changes_to names, and give each type a queue of its own" % names[:-1])
        return found_in(type, item, tuple)

    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: Any) -> Any:
        from .actors.pydantic_hooks import pair_schema
        pair: Any = Tuple
        state, = getattr(source, "__args__", (Any,))
        return pair_schema(cls, handler.generate_schema(pair[str, state]))


def found_in(kind: Any, item: Mapping[str, Any], schemas: OtherSchemas) -> "ActorState[Any]":
    try:
        state = typed(kind, item, schemas)
    except TypeError as error:  # one such state must not end a search
        state = _Unfit(str(error))
    found: "ActorState[Any]" = ActorState((item["key"], state))
    found.actor, found.number, found.version = item["actor"], item["number"], item["version"]
    found.entries, found.changed = item.get("entries") or {}, item.get("changed") or []
    return found


class _Unfit:
    """Stands for a state, or the value of an entry, that its class cannot take."""

    def __init__(self, why: str) -> None:
        self._why = why

    def __getattr__(self, name: str) -> Any:
        raise AttributeError(name) if name.startswith("_") else TypeError(self._why)

    def __repr__(self) -> str:
        return "<%s>" % self._why


def typed(kind: Any, stored: Mapping[str, Any], schemas: OtherSchemas = tuple) -> Any:
    """An instance of the class, or for the name of a type the data. None if there is no state."""
    if isinstance(kind, str) or stored["state"] is None:
        return without_notes(stored["state"])
    from .actors import states
    return states.instance(kind, in_own_version(kind, stored, "state"), schemas)


def entry_reader(kind: Any, name: str) -> Callable[..., Tuple[Any, Any]]:
    """Makes a key and a value of a stored entry. With a class, the value has its type, and its version."""
    if isinstance(kind, str):
        return lambda stored, _=tuple: (stored["key"], without_notes(stored["value"]))
    from .actors.entries import declared
    from .actors.data.reading import Reader
    forms = declared(kind)
    if name not in forms:
        raise TypeError("%s declares no entries '%s'; it has %s" % (kind.__name__, name, ", ".join(forms) or "none"))

    def read(stored: Data, schemas: OtherSchemas = tuple) -> Tuple[Any, Any]:
        try:
            own = in_own_version(kind, stored, "value")
        except TypeError as refused:
            if stored["version"] > kind._version:
                return stored["key"], _Unfit(str(refused))
            own = stored  # its own class reads earlier values as they are
        try:
            return stored["key"], forms[name].value(own, Reader(kind, schemas, only_looks=True))[0]
        except Unavailable as unfit:  # one such entry must not end the loop
            return stored["key"], _Unfit("%s; pass \"%s\" in place of the class to get it as it is stored"
                                         % (unfit, kind._type))
    return read


def _as_stored(kind: Any, path: Any, value: Any, is_compared: bool) -> Any:
    if value is None or type(value) in (str, int, float, bool):
        return value
    from .actors import states
    return states.as_stored(None if isinstance(kind, str) else kind, path, value, is_compared)


def conditions(kind: Any, where: Where) -> List[Any]:
    """As the host takes them."""
    given: List[Any] = ([(path, "=", value) for path, value in where.items()] if isinstance(where, Mapping)
                        else [where] if isinstance(where, str) else list(where or ()))
    if any(not isinstance(each, str) and not (isinstance(each, (tuple, list)) and len(each) == 3
                                              and not re.search("[<=>]", str(each[0]))) for each in given):
        raise TypeError('write where={"status": PAID} for equality, and else where=[("total", ">=", 100)]')
    return [each if isinstance(each, str) else _condition(kind, *each) for each in given]


def _condition(kind: Any, path: Any, operator: str, value: Any) -> List[Any]:
    is_several = isinstance(value, Iterable) and not isinstance(value, (str, bytes, Mapping))
    try:
        if is_several and operator not in ("=", "==", "!=", "<", "<=", ">", ">="):  # the host refuses all but "in"
            return [path, operator, [_as_stored(kind, path, each, True) for each in value]]
        return [path, operator, _as_stored(kind, path, value, True)]
    except TypeError as unfit:
        advice = '. To find any of several values, write where=[(field, "in", values)]'
        raise TypeError("%r cannot be compared with this value: %s%s"
                        % (path, unfit, advice if is_several and operator != "in" else "")) from unfit


def mending(kind: Any, stored: Data, change: Change[Any], schemas: OtherSchemas = tuple) -> Optional[Data]:
    """The arguments of mend_state; None if nothing changes."""
    if stored["state"] is None:
        raise NoSuchObject("'%s' has no state, and mending makes none; check the key" % stored["actor"])
    asked = {"actor": stored["actor"], "number": stored["number"]}
    if isinstance(change, Mapping):
        changes: List[Any] = [[path, _as_stored(kind, path, value, False)] for path, value in change.items()]
        if changes and ("converted" in stored or stored.get("wanted", stored["version"]) < stored["version"]):
            asked.update(state=stored.get("converted", stored["state"]), version=stored["wanted"])
            changes.append(AS_SEEN)
        elif not isinstance(kind, str) and stored["version"] < kind._version:  # they mean the state that was shown
            from .actors.data.reading import Reader
            from .actors.states import loaded
            with contextlib.suppress(TypeError):  # then they are what lets the class take it
                asked.update(state=loaded(Reader(kind, schemas), stored)[1], version=kind._version)
        return dict(asked, changes=changes) if changes else None
    from .actors import states
    seen = stored if isinstance(kind, str) else in_own_version(kind, stored, "state")
    mended = states.changed(None if isinstance(kind, str) else kind, seen, change, schemas)
    if mended and seen["version"] < stored["version"]:
        mended.update(state=seen["state"], changes=[AS_SEEN, *(
            [[name], part] for name, part in mended["state"].items() if part != seen["state"].get(name))])
    return mended and dict(asked, **mended)


class Reading:
    """Says when to repeat a read while the hosts or their leader are away."""

    def __init__(self, host: Any, seconds: Optional[float]) -> None:
        """@param seconds: for how long; None for ever"""
        self.host, self._failures = host, 0
        self._end = float("inf") if seconds is None else time.monotonic() + seconds

    def left(self) -> float:
        return max(0.0, self._end - time.monotonic())

    def pause_after(self, error: HoldfastError) -> float:
        """Raises the error if there is no use in asking again."""
        if not isinstance(error, (Unavailable, Unknown, Timeout)) or self.host._line.closed or not self.left():
            raise error
        self._failures += 1
        return min(backoff_pause(FIRST_PAUSE_S, LONGEST_PAUSE_S, self._failures - 1), self.left())


class Following(Reading):
    """Where a follower is."""

    def __init__(self, host: Any, name: str, timeout: Optional[Time], kind: Any = "") -> None:
        super().__init__(host, in_seconds(timeout))
        self.name, self._reader = name, reader_of(kind)
        self._seen: Optional[int] = None
        self._wait_s = WAIT_S

    def ask(self, read: Optional[Callable[..., Any]] = None) -> Any:
        """Calls the host. @param read: read_as or read_as, unless only the number matters"""
        left = self.left()
        if not left and self._seen is not None:
            raise self.too_late()
        host, wait_s = self.in_time(self.host), min(left, self._wait_s)
        if read is None or self._reader is None:
            return host.actor_state(self.name, self._seen, wait_s)
        return read(host, self._reader, "actor_state", self.name, self._seen, in_ms(wait_s))

    def in_time(self, proxy: Any) -> Any:
        """The proxy, with a deadline for its next call."""
        return within(proxy, min(self.left() + ANSWER_S, 2 * WAIT_S))

    def too_late(self) -> Timeout:
        return Timeout("the state of '%s' has not met the condition in time; look at it with m.state(), or wait longer"
                       % self.name)

    def pause_after(self, error: HoldfastError) -> float:
        if isinstance(error, (Unavailable, Unknown)) and not self.left():
            raise Timeout("the state of '%s' could not be read in time (%s); wait longer" % (self.name, error)) \
                from error
        return super().pause_after(error)

    def is_news(self, stored: Data) -> bool:
        seen, self._seen, self._failures = self._seen, stored["number"], 0
        return bool(seen != self._seen)
