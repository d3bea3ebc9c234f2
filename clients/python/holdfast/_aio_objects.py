"""The constructors of a manager for asyncio. Written by generate.py: do not edit."""
# mypy: disable-error-code="no-any-return"
import os
from typing import Any, Callable, Dict as DictOf, Iterable, Optional, Tuple

from . import aio_proxies as proxies
from .arguments import entries_of, items_of
from .options import given
from .times import Span, Time, in_ms, in_seconds, interval_ms


class Objects:
    """Makes objects, or finds those with a name. An option that is left out has its default in a new object, and may
    have any value in one that exists."""

    _line: Any
    _name: Optional[str] = None
    _lifetime: DictOf[str, Any] = {}  # options that make a new object end by itself

    def _make(self, type: str, options: DictOf[str, Any], fill: Optional[Tuple[Any, ...]] = None) -> Any:
        """The proxy. @param fill: an operation and its arguments, for an object that is new"""
        raise NotImplementedError

    def _hosted(self, typeid: str, args: Tuple[Any, ...], named: DictOf[str, Any]) -> Any:
        """The proxy of an object that a worker makes, or that the host has under this name."""
        raise NotImplementedError

    def _acting(self, parties: int, action: Callable[[], Any], timeout: Optional[float]) -> Any:
        """A barrier with an action."""
        raise NotImplementedError

    def _owned(self) -> DictOf[str, Any]:
        """A lock without a name is multiprocessing's: any thread may release it, and it stays locked if its holder
        dies."""
        return {"owned": False} if self._name is None else {}

    def dict(self, *entries: Any, **keywords: Any) -> proxies.Dict[Any, Any]:
        """A dict. An existing one with this name keeps its entries."""
        fill = ("update",) + entries_of(entries, keywords) if entries or keywords else None
        return self._make("dict", {}, fill)

    def list(self, items: Iterable[Any] = ()) -> proxies.List[Any]:
        """A list. An existing one with this name keeps its items."""
        items = items_of(items)
        return self._make("list", {}, ("extend", items) if items else None)

    def set(self, members: Iterable[Any] = ()) -> proxies.Set[Any]:
        """A set. An existing one with this name keeps its members."""
        members = items_of(members)
        return self._make("set", {}, ("update", [members]) if members else None)

    def Queue(self, maxsize: int = 0, *, kind: str = "fifo", max_deliveries: int = 0,
              max_dead_letters: int = 0) -> proxies.Queue[Any]:
        """A queue. `kind` is fifo, lifo or priority. A limit of 0 means no limit."""
        return self._queue("queue", maxsize, kind, max_deliveries, max_dead_letters)

    def JoinableQueue(self, maxsize: int = 0) -> proxies.JoinableQueue[Any]:
        """The same as Queue."""
        return self._queue("joinable_queue", maxsize, "fifo", 0, 0)

    def _queue(self, type: str, maxsize: int, kind: str, max_deliveries: int, max_dead_letters: int) -> Any:
        asked = {"kind": (kind, "fifo"), "max_deliveries": (max_deliveries, 0),
                 "max_dead_letters": (max_dead_letters, 0), "maxsize": (max(0, maxsize), 0)}
        return self._make(type, {name: value for name, (value, usual) in asked.items() if value != usual})

    def Event(self) -> proxies.Event:
        """A flag to wait for."""
        return self._make("event", {})

    def Lock(self) -> proxies.Lock:
        """A lock."""
        return self._make("lock", self._owned())

    def RLock(self) -> proxies.RLock:
        """A lock that its holder can acquire again."""
        return self._make("rlock", self._owned())

    def Semaphore(self, value: Optional[int] = None) -> proxies.Semaphore:
        """So many permits, by default one."""
        return self._make("semaphore", given(value=value, **self._owned()))

    def BoundedSemaphore(self, value: Optional[int] = None) -> proxies.BoundedSemaphore:
        """So many permits, by default one, and never more."""
        return self._make("bounded_semaphore", given(value=value, **self._owned()))

    def Condition(self, lock: Any = None) -> proxies.Condition:
        """A condition with a lock of its own, or with an existing Lock or RLock."""
        if lock is None:
            return self._make("condition", self._owned())
        if not isinstance(lock, (proxies.Lock, proxies.RLock, proxies.Condition)):
            raise TypeError("Condition() takes a Lock or RLock of this host, not %r" % (lock,))
        return lock._condition(self._name or os.urandom(12).hex())

    def Barrier(self, parties: Optional[int] = None, action: Optional[Callable[[], Any]] = None,
                timeout: Optional[Time] = None) -> proxies.Barrier:
        """A barrier; a new one needs `parties`. An action runs in a worker."""
        if action is None:
            return self._make("barrier", given(parties=parties, timeout_ms=in_ms(timeout)))
        if parties is None:
            raise TypeError("a barrier with an action is always new, so it needs 'parties'")
        return self._acting(parties, action, in_seconds(timeout))

    def Value(self, typecode: Any = ..., value: Any = ..., lock: bool = True) -> proxies.Value[Any]:
        """One value. It needs no lock, because every change is atomic."""
        return self._make("value", {name: each for name, each in (("typecode", typecode), ("value", value))
                                    if each is not ...})

    def Array(self, typecode: Optional[str] = None, sequence: Iterable[Any] = (), lock: bool = True) -> proxies.Array:
        """Numbers or characters of one type. An existing array with this name keeps its items."""
        is_raw = isinstance(sequence, (bytes, bytearray))
        fill = ("frombytes", bytes(sequence)) if is_raw else ("extend", items_of(sequence))
        return self._make("array", given(typecode=typecode), fill)

    def Namespace(self, **attributes: Any) -> proxies.Namespace:
        """Attributes. An existing namespace with this name keeps its own."""
        return self._make("namespace", {}, ("set_many", attributes) if attributes else None)

    def Counter(self, value: Optional[int] = None) -> proxies.Counter:
        """A whole number that many change; by default it begins at 0."""
        return self._make("counter", given(value=value))

    def Latch(self, count: Optional[int] = None) -> proxies.Latch:
        """A count that goes down to zero, by default from 1."""
        return self._make("latch", given(count=count))

    def Limiter(self, limit: Optional[int] = None, per: Optional[Span] = None) -> proxies.Limiter:
        """At most `limit` permits in any window of `per` seconds, by default 1. A new one needs `limit`."""
        return self._make("limiter", given(limit=limit, per_ms=interval_ms(per)))

    def RWLock(self) -> proxies.RWLock:
        """A lock that many read under, or one writes under."""
        return self._make("rwlock", {})

    def Schedule(self) -> proxies.Schedule:
        """Calls of other objects at a time, after a delay, or again and again."""
        return self._make("schedule", {})

    def Topic(self, history: Optional[int] = None, history_bytes: Optional[int] = None) -> proxies.Topic[Any]:
        """A log of messages that many follow. By default it keeps the latest 1,000, up to 16 MiB."""
        return self._make("topic", given(history=history, history_bytes=history_bytes))

    def __getattr__(self, typeid: str) -> Callable[..., Any]:
        """Classes that attached workers offer, and objects that the host has under that name."""
        if typeid.startswith("_"):
            raise AttributeError(typeid)

        def make(*args: Any, **named: Any) -> Any:
            return self._hosted(typeid, args, named)
        make.__name__ = typeid
        return make
