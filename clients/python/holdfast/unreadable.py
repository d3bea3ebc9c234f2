"""Answers of a queue with an item that this program cannot open.

An answer is one pickle, so one such item would stop all others. Then the pickle is read again with a stand-in for each
class, which runs nothing, and each item is opened by itself."""
import copyreg
import io
import pickle
import threading
from collections import deque
from typing import Any, Deque, Dict, List, Optional, Tuple

from .outages import tell
from .values import PROTOCOL, Opener, pickle_in

MOST_REMEMBERED = 10_000
_ONE = frozenset(("get", "get_nowait", "peek"))
_BARE = frozenset(("get_many", "drain", "peek_many"))  # these return a list of items; the others have them in dicts
_LEASED = frozenset(("lease", "lease_many"))
_SHOWN = frozenset(("dead_letters", "delayed_jobs", "job", "peek_many"))


class Unreadable:
    """Stands in a list of jobs for an item that this program cannot unpickle. `error` says why."""

    def __init__(self, error: Exception) -> None:
        self.error = error

    def __repr__(self) -> str:
        return "<unreadable item: %s>" % error_text(self.error)


def error_text(error: object) -> str:
    """What a queue keeps of an exception. Text stays as it is."""
    return "%s: %s" % (type(error).__name__, error) if isinstance(error, BaseException) else str(error)


class _StandIn:
    """Notes how a pickle makes an instance, and is pickled in the same way. A subclass stands for each class."""

    origin: Tuple[str, str]
    making: Tuple[Any, Tuple[Any, ...]]
    state: Any
    items: List[Any]
    entries: List[Tuple[Any, Any]]

    def __new__(cls, /, *args: Any, **named: Any) -> "_StandIn":
        made = super().__new__(cls)
        made.making = copyreg.__newobj_ex__, (cls, args, named)  # type: ignore[attr-defined]
        made.state, made.items, made.entries = None, [], []
        return made

    def __init__(self, *args: Any) -> None:
        self.making = type(self), args

    def __call__(self, *args: Any) -> "_StandIn":
        result = type(self)()
        result.making = self, args
        return result

    def __setstate__(self, state: Any) -> None:
        self.state = state

    def __setitem__(self, key: Any, value: Any) -> None:
        self.entries.append((key, value))

    def append(self, item: Any) -> None:
        self.items.append(item)

    def __reduce__(self) -> Tuple[Any, ...]:
        return self.making + (self.state, iter(self.items), iter(self.entries))


class _StandInReader(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        return type("StandIn", (_StandIn,), {"origin": (module, name)})


class _StandInWriter(pickle.Pickler):
    def persistent_id(self, value: Any) -> Optional[str]:
        return "%s %s" % value.origin if isinstance(value, type) and issubclass(value, _StandIn) else None


def with_stand_ins(data: bytes) -> Any:
    """What is in a pickle, with a stand-in for each instance."""
    return _StandInReader(io.BytesIO(data)).load()


def opened_apart(item: Any, opener: Opener) -> Any:
    """The item for which these stand-ins stand; Unreadable if it cannot be opened."""
    try:
        out = io.BytesIO()
        _StandInWriter(out, PROTOCOL).dump(item)
        return opener.loads_part(out.getvalue())
    except Exception as error:  # whatever its class does
        return Unreadable(error)


class Unopened:
    """Which items a session could not open, so that `set_aside` moves these and no others."""

    def __init__(self, opener: Opener) -> None:
        self._opener = opener
        self._lock = threading.RLock()  # a signal handler may interrupt the thread that has it
        self._latest: Deque[Tuple[Tuple[str, int], Tuple[Any, ...]]] = deque(maxlen=MOST_REMEMBERED)

    def despite(self, call: Any, error: Exception) -> Any:
        """What can be opened of an answer that has failed with this error. Raises it if the call cannot do without."""
        queue = call.prefix, call.life
        if call.op in _ONE:
            self._note(queue, ())
        parts = self._parts(call) if call.op in _BARE | _LEASED | _SHOWN else None
        if parts is None:
            raise error
        bad = [(at, part) for at, part in enumerate(parts) if isinstance(part["item"], Unreadable)]
        if call.op in _SHOWN:
            return parts[0] if call.op == "job" else [part["item"] for part in parts] if call.op in _BARE else parts
        if call.op in _BARE:  # all items go back
            self._note(queue, (error_text(error), None, bad[0][0]) if bad else ())
            raise error
        for _, part in reversed(bad):
            self._note(queue, (error_text(part["item"].error), part["id"]))
        call.stays_leased = True  # at the front they would stop all others
        if len(bad) == len(parts):
            raise error
        if bad:
            tell("%s left out %d items that cannot be unpickled; they stay leased until set_aside() is called for "
                 "each, or their leases end. The first: %s", call, len(bad), error_text(bad[0][1]["item"].error))
        return [part for part in parts if not isinstance(part["item"], Unreadable)]

    def _parts(self, call: Any) -> Optional[List[Dict[str, Any]]]:
        """A dict for each item of the answer; None if it is not the answer of a queue."""
        try:
            answer = with_stand_ins(pickle_in(call.body))
        except Exception:
            return None
        parts = answer if type(answer) is list else [answer]
        if call.op in _BARE:
            parts = [{"item": item} for item in parts]
        elif not all(type(part) is dict and {"id", "item", "count"} <= part.keys() for part in parts):
            return None
        return [{**part, "item": opened_apart(part["item"], self._opener)} for part in parts]

    def _note(self, queue: Tuple[str, int], arguments: Tuple[Any, ...]) -> None:
        with self._lock:
            if self._latest and self._latest[-1] == (queue, ()):  # the host knows only the latest that went back
                self._latest.pop()
            self._latest.append((queue, arguments))

    def setting_aside(self, proxy: Any) -> Tuple[Any, ...]:
        """The operation that sets aside the latest such item of a queue, and its arguments."""
        queue = (proxy._prefix, proxy._at.incarnation) if hasattr(proxy, "_at") else None
        with self._lock:
            latest = next((each for each in reversed(self._latest) if each[0] == queue), None)
            if latest is not None:
                self._latest.remove(latest)
        return ("set_aside_one",) + latest[1] if latest and latest[1] else ("set_aside",)
