"""The proxies of collections and values, with the methods and operators that Python's own types have.

The classes they extend add what Python lacks: each operation of the type, by its own name."""
# mypy: disable-error-code="no-any-return,override,misc"
import array
import contextlib
import sys
import threading
import time
import weakref
from abc import ABCMeta
from collections.abc import MutableMapping, MutableSequence, MutableSet
from multiprocessing import managers
from types import FrameType
from typing import TYPE_CHECKING
from typing import Any, Callable, Dict as DictOf, Iterable, Iterator, List as ListOf, Optional, Tuple, TypeVar

from . import _operations as operations, natives
from .actor_names import for_method, method_at, proxy_type
from .arguments import entries_of, items_of, value_of
from .consumer import Consumer
from .dict_changes import DictChange, DictListening
from .errors import Denied, HoldfastError, NoSuchOperation
from .listeners import Outgoing, finish, may_pass_listener
from .locks import Barrier, BoundedSemaphore, Condition, Event, Latch, Limiter, Lock, RLock, RWLock, Semaphore
from .proxy import Proxy, classes, found
from .times import Span, Time, in_ms, wait_of
from .unreadable import error_text, with_stand_ins
from .values import encoded_named

if TYPE_CHECKING:
    from concurrent.futures import Future

__all__ = ["Array", "Barrier", "BoundedSemaphore", "Condition", "Counter", "Dict", "Event", "JoinableQueue", "Latch",
           "Limiter", "List", "Lock", "Namespace", "Queue", "RLock", "RWLock", "Remote", "Schedule", "Semaphore", "Set",
           "Topic", "Value", "operations_of"]
K = TypeVar("K")
V = TypeVar("V")
FIRST_PAGE, PAGE = 16, 1_000  # items that an iteration reads at a time
QUICK_S = 10e-6  # less than any call takes, so such a step of a loop has neither made a change nor waited for one
LONGEST_TEXT = 1 << 20  # at which the host cuts a repr


class _Loop:
    """A loop over a dict. As in CPython, it fails once the dict has another size."""

    latest = threading.local()  # has the `begun` of each thread

    def __init__(self, entries: Any, size: int, caller: Optional[FrameType]) -> None:
        self.entries, self.size, self.place = entries, size, _place_in(caller)
        self.is_copy = False
        _Loop.latest.begun = weakref.ref(self)

    @staticmethod
    def note_length(entries: Any, caller: Optional[FrameType]) -> None:
        """list() and sorted() ask for the length right after the iterator. They only copy the keys of one moment."""
        loop = getattr(_Loop.latest, "begun", lambda: None)()
        if loop is not None and loop.entries is entries and loop.place == _place_in(caller):
            loop.is_copy = True

    def over(self, keys: ListOf[Any], began: float) -> Iterator[Any]:
        self.place, clock = None, time.perf_counter
        for key in keys:
            if clock() - began > QUICK_S:
                self._check()
            began = clock()
            yield key
        if clock() - began > QUICK_S:
            self._check()

    def _check(self) -> None:
        if self.is_copy:
            return
        try:
            size = self.entries._call("length")
        except Denied:  # this user may only read the keys
            size = len(self.entries._call("keys"))
        if size != self.size:
            raise RuntimeError("dictionary changed size during iteration; to loop over a copy, use its keys()")


def _place_in(frame: Optional[FrameType]) -> Optional[Tuple[int, int]]:
    return None if frame is None else (id(frame), frame.f_lasti)


def _text_of(proxy: Proxy) -> str:
    """The host cuts a long text, and cannot show the instances of a program's classes. A copy can."""
    text = Proxy.__str__(proxy)
    if "<python " in text or len(text) >= LONGEST_TEXT:
        with contextlib.suppress(Exception):  # this program cannot unpickle them, or may not read them
            return repr(proxy._getvalue())
    return text


class Inner:
    """A value inside a list or dict. Its methods change it in place, in the host."""

    def __init__(self, outer: Any, path: Tuple[Any, ...]) -> None:
        self._outer, self._path = outer, list(path)

    def at(self, *path: Any) -> "Inner":
        """A value that is deeper inside."""
        return Inner(self._outer, tuple(self._path) + path)

    def value(self) -> Any:
        """A copy of it."""
        return self._outer._call("get_at", self._path)

    def __getattr__(self, operation: str) -> Callable[..., Any]:
        if operation.startswith("_"):
            raise AttributeError(operation)
        return lambda *args: self._outer._call("at", self._path, operation, list(args))

    def __getitem__(self, key: Any) -> Any:
        return self._outer._call("get_at", self._path + [key])

    def __setitem__(self, key: Any, value: Any) -> None:
        self._outer._call("at", self._path, "set", [key, value])

    def __delitem__(self, key: Any) -> None:
        self._outer._call("at", self._path, "delete", [key])

    def __contains__(self, key: Any) -> bool:
        return self._outer._call("at", self._path, "contains", [key])

    def __len__(self) -> int:
        return self._outer._call("at", self._path, "length")

    def __repr__(self) -> str:
        return "<%r.at(%s)>" % (self._outer, ", ".join(map(repr, self._path)))


class _Sequence(Proxy):
    """What lists and arrays have in common."""

    __slots__ = ()
    __str__ = _text_of

    def __len__(self) -> int:
        return self._call("length")

    def __contains__(self, item: Any) -> bool:
        return self._call("contains", item)

    def __getitem__(self, index: Any) -> Any:
        if isinstance(index, slice):
            return self._call("get_slice", index.start, index.stop, index.step)
        return self._call("get", index)

    def __setitem__(self, index: Any, value: Any) -> None:
        if isinstance(index, slice):
            self._call("set_slice", index.start, index.stop, index.step, items_of(value))
        else:
            self._call("set", index, value)

    def __delitem__(self, index: Any) -> None:
        if isinstance(index, slice):
            self._call("delete_slice", index.start, index.stop, index.step)
        else:
            self._call("delete", index)

    def __iter__(self) -> Iterator[Any]:
        """Reads ahead only while the steps of the loop are quick, as those of list() are."""
        at, most, clock = 0, FIRST_PAGE, time.perf_counter
        while True:
            page, first = self._call("get_slice", at, at + most), at
            for item in page:
                at += 1
                began = clock()
                yield item
                if clock() - began > QUICK_S:
                    break
            else:
                if len(page) < most:
                    return
            most = min(PAGE, 2 * (at - first))

    def __add__(self, other: Any) -> ListOf[Any]:
        return self._call("concat", value_of(other))

    def __mul__(self, times: int) -> ListOf[Any]:
        return self._call("repeat", times)

    __rmul__ = __mul__

    def extend(self, items: Iterable[Any]) -> None:
        """Adds all items at the end."""
        return self._call("extend", items_of(items))

    def index(self, item: Any, *range: int) -> int:
        """The index of the first item that equals this one, from start up to but not including stop. Fails with
        ValueError if there is none."""
        return self._call("index", item, *range)


class List(_Sequence, operations.ListOperations[V], natives.MutableSequence[V]):
    """A shared list."""

    __slots__ = ()

    def __iadd__(self, items: Iterable[V]) -> "List[V]":
        self.extend(items)
        return self

    def __imul__(self, times: int) -> "List[V]":
        self._call("repeat_in_place", times)
        return self

    def __reversed__(self) -> Iterator[V]:
        return iter(self._call("reversed"))

    def at(self, *path: Any) -> Inner:
        """The value at this path, to change it in place: d.at(0, "names").append("ann")"""
        return Inner(self, path)

    def sort(self, *, key: Any = None, reverse: bool = False) -> None:
        """Sorts the items in the host, which runs no key function."""
        if key is not None:
            raise TypeError("the host runs no key function; write proxy[:] = sorted(proxy, key=…)")
        return self._call("sort", reverse)


class Array(_Sequence, operations.ArrayOperations, natives.Array):
    """A shared array of numbers or characters of one type."""

    __slots__ = ()

    def __getitem__(self, index: Any) -> Any:
        part = super().__getitem__(index)
        return self._as_array(part) if type(part) is list else part

    def __add__(self, other: Any) -> ListOf[Any]:
        other = value_of(other)
        return self._call("concat", other.tolist() if isinstance(other, array.array) else other)

    def _getvalue(self) -> Any:
        return self._as_array(self._call("tolist"))

    def _as_array(self, items: ListOf[Any]) -> Any:
        return array.array(self._call("typecode"), items)


class Dict(operations.DictOperations[K, V], natives.MutableMapping[K, V]):
    """A shared dict."""

    __slots__ = ()
    __str__ = _text_of

    def __len__(self) -> int:
        _Loop.note_length(self, sys._getframe().f_back)
        return self._call("length")

    def __contains__(self, key: object) -> bool:
        return self._call("contains", key)

    def __getitem__(self, key: K) -> V:
        return self._call("get_item", key)

    def __setitem__(self, key: K, value: V) -> None:
        self._call("set", key, value)

    def __delitem__(self, key: K) -> None:
        self._call("delete", key)

    def __iter__(self) -> Iterator[K]:
        keys = self._call("keys")
        if type(keys) is not list:
            return iter(keys)
        return _Loop(self, len(keys), sys._getframe().f_back).over(keys, time.perf_counter())

    def __reversed__(self) -> Iterator[K]:
        return iter(self._call("reversed"))

    def __or__(self, other: Any) -> DictOf[K, V]:
        return self._call("merge", value_of(other))

    def __ror__(self, other: Any) -> DictOf[K, V]:
        return self._call("merge_over", other)

    def __ior__(self, other: Any) -> "Dict[K, V]":
        self.update(other)
        return self

    def pop(self, key: K, *default: Any) -> Any:
        """Removes the key and returns its value, or the default. Without a default fails with KeyError."""
        return self._call("pop_or", key, *default) if default else self._call("pop", key)

    def update(self, *entries: Any, **keywords: Any) -> None:
        """Sets all entries of a dict, or of an iterable of pairs, then all keywords."""
        return self._call("update", *entries_of(entries, keywords))

    def at(self, *path: Any) -> Inner:
        """The value at this path, to change it in place: d.at("ann", "ages").append(41)"""
        return Inner(self, path)

    def listen(self, listener: Callable[[DictChange], Any]) -> "DictListening[Future[None]]":
        """Calls the listener with each change of an entry, in order, on a background thread. Once this has returned,
        the listener gets every later change, or a gap in its place."""
        from concurrent.futures import Future  # not every program needs it
        ended: Future[None] = Future()
        return finish(DictListening(self, listener, ended)._begin())


class Set(operations.SetOperations[V], natives.MutableSet[V]):
    """A shared set."""

    __slots__ = ()
    __str__ = _text_of

    def __len__(self) -> int:
        return self._call("length")

    def __contains__(self, member: object) -> bool:
        return self._call("contains", member)

    def __iter__(self) -> Iterator[V]:
        return iter(self._call("members"))

    def _combined(self, operator: str, other: Any) -> Any:
        return self._call("combine", operator, value_of(other))

    def __or__(self, other: Any) -> Any:
        return self._combined("|", other)

    def __and__(self, other: Any) -> Any:
        return self._combined("&", other)

    def __sub__(self, other: Any) -> Any:
        return self._combined("-", other)

    def __xor__(self, other: Any) -> Any:
        return self._combined("^", other)

    __ror__, __rand__, __rxor__ = __or__, __and__, __xor__

    def __rsub__(self, other: Any) -> Any:
        return self._call("combine_over", "-", other)

    def __le__(self, other: Any) -> Any:
        other = value_of(other)
        return self._call("issubset", other) if isinstance(other, (set, frozenset)) else NotImplemented

    def __ge__(self, other: Any) -> Any:
        other = value_of(other)
        return self._call("issuperset", other) if isinstance(other, (set, frozenset)) else NotImplemented

    def __lt__(self, other: Any) -> Any:
        return self._getvalue() < value_of(other)

    def __gt__(self, other: Any) -> Any:
        return self._getvalue() > value_of(other)

    def _combine(self, operator: str, other: Any) -> "Set[V]":
        self._call("combine_in_place", operator, value_of(other))
        return self

    def __ior__(self, other: Any) -> "Set[V]":
        return self._combine("|", other)

    def __iand__(self, other: Any) -> "Set[V]":
        return self._combine("&", other)

    def __isub__(self, other: Any) -> "Set[V]":
        return self._combine("-", other)

    def __ixor__(self, other: Any) -> "Set[V]":
        return self._combine("^", other)

    def update(self, *others: Iterable[V]) -> None:
        """Adds all members of the others."""
        return self._call("update", [items_of(each) for each in others])

    def union(self, *others: Iterable[Any]) -> Any:
        """The members of all sets, as a new set."""
        return self._call("union", [items_of(each) for each in others])

    def intersection(self, *others: Iterable[Any]) -> Any:
        """The members that all sets have, as a new set."""
        return self._call("intersection", [items_of(each) for each in others])

    def difference(self, *others: Iterable[Any]) -> Any:
        """The members that none of the others has, as a new set."""
        return self._call("difference", [items_of(each) for each in others])

    def intersection_update(self, *others: Iterable[Any]) -> None:
        """Keeps the members that all sets have."""
        return self._call("intersection_update", [items_of(each) for each in others])

    def difference_update(self, *others: Iterable[Any]) -> None:
        """Removes the members of the others."""
        return self._call("difference_update", [items_of(each) for each in others])


for _abstract, _proxy in ((MutableSequence, List), (MutableMapping, Dict), (MutableSet, Set)):
    _abstract.register(_proxy)


class Queue(operations.QueueOperations[V], natives.Queue[V]):
    """A shared queue."""

    __slots__ = ()

    def put(self, item: V, block: bool = True, timeout: Optional[Time] = None, delay: Time = 0,
            key: Optional[str] = None, keep_key: Time = 0) -> Optional[bool]:
        """Adds an item. Waits while the queue is full; fails with queue.Full when the timeout is over. With a delay,
        the item can be taken only after so many seconds. With a key, returns whether it was added: see put_unique."""
        wait = wait_of(block, timeout)
        if key is not None:
            return self._call("put_unique", item, key, wait, in_ms(delay), in_ms(keep_key))
        if delay:
            return self._call("put", item, wait, in_ms(delay))
        return self._call("put", item) if wait is None else self._call("put", item, wait)

    def get(self, block: bool = True, timeout: Optional[Time] = None) -> V:
        """Removes and returns the next item. Waits while there is none; fails with queue.Empty when the timeout is
        over."""
        wait = wait_of(block, timeout)
        return self._call("get") if wait is None else self._call("get", wait)

    def consume(self, *, lease: Span = 30, time_limit: Optional[Span] = None, backoff: Span = 1,
                max_backoff: Span = 300, timeout: Optional[Span] = None, stop_on_sigterm: bool = True) -> Consumer[V]:
        """The loop of a consumer: `for job in jobs.consume():`, and in it `with job:`.
        A job that fails or exceeds `time_limit` goes back with a delay, which doubles from `backoff` to `max_backoff`.
        The loop ends at SIGTERM, when the queue is shut down and empty, or when no job has come for `timeout`."""
        return Consumer(self, lease, time_limit, backoff, max_backoff, timeout, stop_on_sigterm)

    def fail(self, id: int, error: object, retry: bool = True, delay: Time = 0) -> None:
        """Ends a delivery with an error: an exception or a text, which the job keeps. With retry the item goes back as
        by release; without, it becomes a dead letter at once."""
        return self._call("fail", id, error_text(error), retry, in_ms(delay))

    def set_aside(self) -> bool:
        """Moves the item that this program last failed to unpickle to the dead letters, or else the next one.
        Returns false if it is not there any more."""
        return self._call(*self._line.session.unopened.setting_aside(self))

    def join(self, timeout: Optional[Time] = None) -> Any:
        """Waits until every item that was ever put is done."""
        done = self._call("join", in_ms(timeout))
        return None if timeout is None else done


class JoinableQueue(Queue[V]):
    """The same as Queue."""

    __slots__ = ()


class Value(operations.ValueOperations[V], natives.Value):
    """One shared value."""

    __slots__ = ()
    __str__ = _text_of

    @property
    def value(self) -> V:
        """The value."""
        return self._call("get")

    @value.setter
    def value(self, value: V) -> None:
        self._call("set", value)

    def _getvalue(self) -> Any:
        return vars(managers)["Value"](self._call("typecode"), self._call("get"))


class Namespace(Proxy, natives.Namespace):
    """Shared attributes. Names that begin with an underscore belong to the proxy itself.

    `operations_of(namespace)` has what is no attribute, such as increment()."""

    __str__ = _text_of

    def __getattr__(self, name: str) -> Any:
        if name[:1] == "_":
            raise AttributeError(name)
        return self._call("get", name)

    def __setattr__(self, name: str, value: Any) -> None:
        if name[:1] == "_":
            object.__setattr__(self, name, value)
        else:
            self._call("set", name, value)

    def __delattr__(self, name: str) -> None:
        if name[:1] == "_":
            object.__delattr__(self, name)
        else:
            self._call("delete", name)

    def _getvalue(self) -> Any:
        return managers.Namespace(**dict(self._call("items")))


def operations_of(namespace: Namespace) -> operations.NamespaceOperations:
    """The operations of a Namespace, whose own attributes are what programs store in it."""
    return namespace._as(operations.NamespaceOperations)


class Counter(operations.CounterOperations):
    """A whole number that many change."""

    __slots__ = ()


class Schedule(operations.ScheduleOperations):
    """Calls of other objects at a time, after a delay, or again and again."""

    __slots__ = ()


class Topic(operations.TopicOperations[V]):
    """A log of messages that any number of readers follow."""

    __slots__ = ()

    def follow(self, name: str, timeout: Optional[Time] = None, *, skip_lost: bool = False) -> Iterator[V]:
        """The messages for this subscription, which is made if it does not exist. A message is acknowledged when the
        next one is asked for. Ends when none comes for so many seconds. Raises Gap if the topic has dropped messages
        that it has not read; with `skip_lost=True` it goes on with the oldest that is kept."""
        at = self._call("subscribe", name)
        while True:
            page = self._call("next", name, 100, in_ms(timeout), skip_lost or None)
            if not page["messages"]:
                return
            for number, message in enumerate(page["messages"], page["first"]):
                if number >= at:
                    yield message
                    self._call("acknowledge", name, number)


class Workers(operations.PoolOperations[V]):
    """The attached workers of a host."""

    __slots__ = ()


class Remote(Proxy, metaclass=ABCMeta):
    """An object of somebody's own class. Its methods are those of the class."""

    __slots__ = ()
    _kind: Any = None  # the class, if it is an actor and the program has named that

    def __getattr__(self, name: str) -> Callable[..., Any]:
        if name[:1] == "_":
            raise AttributeError(name)
        return method_at(self, name, _Method(for_method(self, name), name))

    def _call_named(self, op: str, args: Any, named: Any) -> Any:
        return self._send(op, encoded_named(args, named))

    def __call__(self, *args: Any) -> Any:
        return self._call("__call__", *args)

    def __iter__(self) -> Iterator[Any]:
        return self

    def __next__(self) -> Any:
        return self._call("__next__")

    def __str__(self) -> str:
        try:
            return self._call("__str__")
        except NoSuchOperation:  # a class of Java
            return super().__str__()


class _Method:
    __slots__ = ("object", "name")

    def __init__(self, object: Remote, name: str) -> None:
        self.object, self.name = object, name

    def __bool__(self) -> bool:
        self._require_method()
        return True

    def __eq__(self, other: object) -> bool:
        if isinstance(other, (int, float, str, bytes)):
            self._require_method()
        return self is other

    __hash__ = object.__hash__

    def _require_method(self) -> None:
        """The proxy takes every name for a method, but the program may mean an attribute."""
        proxy = self.object
        names = _methods_of(proxy) if proxy._line.waits and not hasattr(proxy, "_batch") else []
        if _spelling(self.name) not in map(_spelling, names):
            raise NoSuchOperation("'%s' is no known method of this %s, and this proxy cannot read attributes. Call a "
                                  "method that returns it, or register the class's proxy type with this manager"
                                  % (self.name, proxy._at.type))

    def __call__(self, /, *args: Any, **named: Any) -> Any:
        if may_pass_listener(self.object, args, named):
            return self.object._line.listeners.call(Outgoing(self.object, self.name, args, named))
        if not named:
            return self.object._call(self.name, *args)
        return self.object._call_named(self.name, args, named)


def _methods_of(proxy: Remote) -> ListOf[str]:
    if not proxy_type(proxy._at):
        actors: Any = found(proxy._line, "actor_classes", [proxy._at.type])
        return [each["name"] for kind in actors for each in kind["operations"]]
    described = description_of(proxy._with(_tail=""))  # without the overload of a method
    return [*described.get("operations", ()), *described.get("renamed", {}).values()]


def _spelling(name: str) -> str:
    return name.replace("_", "").lower()


def description_of(proxy: Any) -> Any:
    """It has the arguments of the constructor, which this program may be unable to unpickle."""
    try:
        return proxy._with(_tail=proxy._tail + ',"overload":"$host"')._call("describe")
    except Exception as error:  # whatever their classes do
        if "_unopened" not in vars(error):
            raise
        return with_stand_ins(vars(error)["_unopened"])


classes.update({
    "": Remote, "array": Array, "barrier": Barrier, "bounded_semaphore": BoundedSemaphore, "condition": Condition,
    "counter": Counter, "dict": Dict, "event": Event, "joinable_queue": JoinableQueue, "latch": Latch,
    "limiter": Limiter, "list": List, "lock": Lock, "namespace": Namespace, "pool": Workers, "queue": Queue,
    "rlock": RLock, "rwlock": RWLock, "schedule": Schedule, "semaphore": Semaphore, "set": Set,
    "topic": Topic, "value": Value})
