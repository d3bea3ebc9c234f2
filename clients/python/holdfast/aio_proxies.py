"""The proxies of all types for asyncio. They have every operation of their type, as a coroutine."""
# mypy: disable-error-code="no-any-return"
import asyncio
import contextlib
import sys
import time
from types import FrameType
from typing import Any, AsyncIterator, Callable, Dict as DictOf, Optional, Tuple, Type, TypeVar

from . import _aio_operations as operations
from .actor_names import for_method, method_at
from .aio_consumer import Consumer
from .aio_holders import for_calling_task, of_calling_task, running_holder
from .aio_holds import Held
from .aio_proxy import Answer, Found, Proxy
from .arguments import entries_of, items_of
from .dict_changes import DictChange, DictListening
from .equality import key_in
from .errors import HoldfastError, NotOwner
from .holders import Claim
from .listeners import Outgoing, may_pass_listener
from .protocol import Call
from .proxy import MOST_MADE
from .times import Span, Time, in_ms, in_seconds
from .unreadable import error_text
from .values import encoded, encoded_named

K = TypeVar("K")
V = TypeVar("V")


class Inner:
    """A value inside a list or dict. Its methods are coroutines that change it in place."""

    def __init__(self, outer: Any, path: Tuple[Any, ...]) -> None:
        self._outer, self._path = outer, list(path)

    def at(self, *path: Any) -> "Inner":
        """A value that is deeper inside."""
        return Inner(self._outer, tuple(self._path) + path)

    def value(self) -> Answer[Any]:
        """A copy of it."""
        return self._outer._call("get_at", self._path)

    def __getattr__(self, operation: str) -> Callable[..., Answer[Any]]:
        if operation.startswith("_"):
            raise AttributeError(operation)
        return lambda *args: self._outer._call("at", self._path, operation, list(args))


class List(operations.ListOperations[V]):
    """A shared list."""

    __slots__ = ()

    def extend(self, items: Any) -> Answer[None]:
        """Adds all items at the end."""
        return self._call("extend", items_of(items))

    def at(self, *path: Any) -> Inner:
        """The value at this path: await numbers.at(0).append(1)"""
        return Inner(self, path)


class Array(operations.ArrayOperations):
    """A shared array of numbers or characters of one type."""

    __slots__ = ()


class Dict(operations.DictOperations[K, V]):
    """A shared dict."""

    __slots__ = ()

    def pop(self, key: K, *default: Any) -> Answer[Any]:
        """Removes the key and returns its value, or the default. Without a default fails with KeyError."""
        return self._call("pop_or", key, *default) if default else self._call("pop", key)

    def update(self, *entries: Any, **keywords: Any) -> Answer[None]:
        """Sets all entries of a dict, or of an iterable of pairs, then all keywords."""
        return self._call("update", *entries_of(entries, keywords))

    def at(self, *path: Any) -> Inner:
        """The value at this path: await ages.at("ann").append(41)"""
        return Inner(self, path)

    async def listen(self, listener: Callable[[DictChange], Any]) -> "DictListening[asyncio.Future[None]]":
        """Calls the listener with each change of an entry, in order, and awaits it if it is async. Once this has
        returned, the listener gets every later change, or a gap in its place."""
        return await DictListening(await self, listener, asyncio.get_running_loop().create_future())._begin()


class Set(operations.SetOperations[V]):
    """A shared set."""

    __slots__ = ()


class Queue(operations.QueueOperations[V]):
    """A shared queue. `async for item in queue` takes items for ever."""

    __slots__ = ()

    def put(self, item: V, timeout: Optional[Time] = None, delay: Time = 0, key: Optional[str] = None,
            keep_key: Time = 0) -> Answer[Optional[bool]]:
        """Adds an item. Waits while the queue is full; fails with queue.Full when the timeout is over. With a delay,
        the item can be taken only after so many seconds. With a key, returns whether it was added: see put_unique."""
        if key is not None:
            return self._call("put_unique", item, key, in_ms(timeout), in_ms(delay), in_ms(keep_key))
        return self._call("put", item, in_ms(timeout), in_ms(delay))

    def consume(self, *, lease: Span = 30, time_limit: Optional[Span] = None, backoff: Span = 1,
                max_backoff: Span = 300, timeout: Optional[Span] = None, stop_on_sigterm: bool = True) -> Consumer[V]:
        """The loop of a consumer: `async for job in jobs.consume():`, and in it `async with job:`.
        A job that fails or exceeds `time_limit` goes back with a delay, which doubles from `backoff` to `max_backoff`.
        The loop ends at SIGTERM, when the queue is shut down and empty, or when no job has come for `timeout`."""
        return Consumer(self, lease, time_limit, backoff, max_backoff, timeout, stop_on_sigterm)

    def fail(self, id: int, error: object, retry: bool = True, delay: Time = 0) -> Answer[None]:
        """Ends a delivery with an error: an exception or a text, which the job keeps. With retry the item goes back as
        by release; without, it becomes a dead letter at once."""
        return self._call("fail", id, error_text(error), retry, in_ms(delay))

    def set_aside(self) -> Answer[bool]:
        """Moves the item that this program last failed to unpickle to the dead letters, or else the next one.
        Returns false if it is not there any more."""
        return self._call(*self._line.session.unopened.setting_aside(self))

    async def __aiter__(self) -> AsyncIterator[V]:
        while True:
            yield await self._call("get")


class JoinableQueue(Queue[V]):
    """The same as Queue."""

    __slots__ = ()


class Event(operations.EventOperations):
    """A flag that any number of tasks and processes wait for."""

    __slots__ = ()


class _Owned(Proxy):
    """What a task acquires is its own: no other task can release it, unless the object was made with owned=False, as
    those without a name are. It is released when the task ends. A `with` block or a hold can end in any task."""

    __slots__ = ()

    def _call(self, op: str, *args: Any) -> Answer[Any]:
        if op[:5] == "lease":  # any task can use the hold, and leases that run side by side must not merge
            return self._by_task(op, args)
        return for_calling_task(self._by_task, op, args)

    async def _by_task(self, op: str, args: Tuple[Any, ...]) -> Any:
        await self
        return await self._call_as(self._claim(op), op, *args)

    def _claim(self, op: str) -> Claim:
        return running_holder().claim((self._line, self._prefix), op)

    async def _enter(self, side: str, frame: Optional[FrameType]) -> bool:
        await self
        claim = running_holder().entering((self._line, self._prefix), "release" + side, frame)
        return await self._call_as(claim, "acquire" + side)

    async def _exit(self, side: str, frame: Optional[FrameType]) -> None:
        await self
        claim = running_holder().leaving((self._line, self._prefix), "release" + side, frame)
        await self._call_as(claim, "release" + side)

    async def _call_as(self, claim: Claim, op: str, *args: Any) -> Any:
        holder, asked = running_holder(), time.monotonic()
        try:
            if op[:7] == "release":
                return await self._release(claim, op, args)
            if op == "await":
                holder.begin_wait(claim.lock)
            elif op in ("acquire", "lease"):
                holder.lost_in_wait.discard(claim.lock)
            result = await Proxy._call(self._with(_tail=self._tail + claim.field), op, *args)
        except NotOwner as error:
            if claim.lock in holder.lost_in_wait:
                error.args = ("%s. A wait() of this task was cancelled, and has ended without the lock; to keep the "
                              "lock, use wait(timeout=…)" % error,)
            raise
        finally:
            if op == "await":
                holder.end_wait()
        if result is True and op[:7] == "acquire":
            self._count(claim, "release" + op[7:], self._permits(args))
            claim.acquired()
            if self._is_owned():
                holder.acquired(claim, "release" + op[7:], self._permits(args))
        elif op == "downgrade":
            self._count(claim, "release_write", -1)
            self._count(claim, "release_read", 1)
        elif op[:5] == "lease" and isinstance(result, dict):
            claim.acquired(is_hold=True)
            return Held(self, result, asked, "release" + op[5:], claim, self._permits(args))
        return result

    async def _release(self, claim: Claim, op: str, args: Tuple[Any, ...]) -> None:
        """If the holder lacks the lock because it still waits for a condition, ends that wait instead."""
        holder = running_holder()
        waits = holder.waits_for(claim.lock)
        self._count(claim, op, -self._permits(args))  # now, because the holder may end before the answer comes
        try:
            await self._line.release(self._prefix, op, '","args":' + encoded(args) + self._tail + claim.field,
                                     self._at.incarnation, self._is_owned(), lambda: holder.cancel_waits(claim.lock))
        except RuntimeError:
            if not waits:
                raise
            await asyncio.wait(waits)
        finally:
            claim.released()

    def _count(self, claim: Claim, op: str, change: int) -> None:
        """The caller has acquired something, which this operation releases, or has released it."""
        if self._is_owned():
            claim.count(op, change)

    def _is_owned(self) -> bool:
        """Whether it belongs to the task that has acquired it."""
        return self._at.name[:1] != "~"

    def _permits(self, args: Tuple[Any, ...]) -> int:
        """How many permits an operation with these arguments acquires or releases."""
        return 1


class _Held(_Owned):
    """Locks and semaphores."""

    __slots__ = ()

    @of_calling_task
    async def held(self) -> Optional[Held]:
        """What the running task has of it now; None if it has nothing."""
        token = await self._call("token")
        if token is None:
            return None
        return Held(self, {"token": token, "lease_ms": 0, "waited_ms": 0}, time.monotonic(), "release",
                    self._claim("token"))

    async def __aenter__(self) -> bool:
        return await self._enter("", sys._getframe().f_back)

    async def __aexit__(self, *error: Any) -> None:
        # A cancelled wait for a condition ends without the lock. The failed release must not hide the cancellation.
        is_cancelled = any(isinstance(each, (asyncio.CancelledError, asyncio.TimeoutError)) for each in error)
        with contextlib.suppress(RuntimeError) if is_cancelled else contextlib.nullcontext():
            await self._exit("", sys._getframe().f_back)


class Lock(_Held, operations.LockOperations):
    """A lock: `async with lock: …`"""

    __slots__ = ()

    def _condition(self, name: str) -> "Condition":
        return _condition(self, name)


class RLock(_Held, operations.RlockOperations):
    """A lock that its holder can acquire again."""

    __slots__ = ()

    def _condition(self, name: str) -> "Condition":
        return _condition(self, name)


class Semaphore(_Held, operations.SemaphoreOperations):
    """A number of permits."""

    __slots__ = ()

    def _permits(self, args: Tuple[Any, ...]) -> int:
        return args[0] if args else 1

    async def locked(self) -> bool:
        """Whether no permit is free."""
        return await self.available() == 0


class BoundedSemaphore(Semaphore):
    """A semaphore that never has more permits than at first."""

    __slots__ = ()


class Condition(_Held, operations.ConditionOperations):
    """A condition with a lock of its own, or one of a Lock or RLock that exists."""

    __slots__ = ("_name",)
    _name: str

    def _condition(self, name: str) -> "Condition":
        return _condition(self, name)

    def wait(self, timeout: Optional[Time] = None) -> Answer[bool]:
        """Releases the lock, waits until somebody notifies, and acquires the lock again. Returns false if the timeout
        is over first."""
        return self._call("await", in_ms(timeout), getattr(self, "_name", ""))

    async def _given_up(self, call: Call, args: Tuple[Any, ...]) -> None:
        """If the cancellation of a wait comes too late, does what the host would have done."""
        if call.op != "await":
            return
        running_holder().end_wait()  # a second cancellation would interrupt what follows
        running_holder().lost_in_wait.add((self._line, self._prefix))
        if await self._line.has_run(call):
            with contextlib.suppress(HoldfastError, RuntimeError):
                if self._line.session.value(call.body):
                    await Proxy._call(self, "signal", 1, *args[1:])
                await Proxy._call(self, "release")
                while self._at.type != "lock":  # each level, until the host refuses
                    await Proxy._call(self, "release")

    @of_calling_task
    async def wait_for(self, predicate: Callable[[], Any], timeout: Optional[Time] = None) -> Any:
        """Waits until the predicate is true. It runs here, with the lock. Returns its last result."""
        until = None if timeout is None else time.monotonic() + in_seconds(timeout)
        result = predicate()
        while not result:
            left = None if until is None else until - time.monotonic()
            if left is not None and left <= 0:
                break
            await self.wait(left)
            result = predicate()
        return result

    def notify(self, n: int = 1) -> Answer[None]:
        """Wakes up to n tasks that wait."""
        return self._call("signal", n, getattr(self, "_name", ""))

    def notify_all(self) -> Answer[None]:
        """Wakes all tasks that wait."""
        return self._call("signal_all", getattr(self, "_name", ""))


def _condition(lock: Proxy, name: str) -> Condition:
    async def find() -> Found:
        await lock
        return lock._at, lock._life, lock._asked
    made = Condition(lock._line, None, find)
    made._name = name
    return made


class Barrier(operations.BarrierOperations):
    """A place where a fixed number of tasks or processes wait for each other."""

    __slots__ = ()


class Value(operations.ValueOperations[V]):
    """One shared value."""

    __slots__ = ()


class Namespace(operations.NamespaceOperations):
    """Shared attributes: `await namespace.get("x")`, `await namespace.set("x", 1)`."""

    __slots__ = ()


class Counter(operations.CounterOperations):
    """A whole number that many change."""

    __slots__ = ()


class Latch(operations.LatchOperations):
    """A count that goes down to zero, and that any number of callers wait for."""

    __slots__ = ()


class Limiter(operations.LimiterOperations):
    """So many permits in any window of a time, for all callers together."""

    __slots__ = ()


class _Side:
    """One side of a read-write lock."""

    def __init__(self, lock: "RWLock", side: str) -> None:
        self.lock, self.side = lock, side

    async def __aenter__(self) -> bool:
        return await self.lock._enter("_" + self.side, sys._getframe().f_back)

    async def __aexit__(self, *error: Any) -> None:
        await self.lock._exit("_" + self.side, sys._getframe().f_back)


class RWLock(_Owned, operations.RwlockOperations):
    """A lock that many read under, or one writes under: `async with lock.read: …`, `async with lock.write: …`."""

    __slots__ = ()

    def _is_owned(self) -> bool:
        return True

    @property
    def read(self) -> _Side:
        """The lock for those who read."""
        return _Side(self, "read")

    @property
    def write(self) -> _Side:
        """The lock for the one who writes."""
        return _Side(self, "write")


class Schedule(operations.ScheduleOperations):
    """Calls of other objects at a time, after a delay, or again and again."""

    __slots__ = ()

    async def _run(self, op: str, rest: str, args: Tuple[Any, ...] = (), tries: int = MOST_MADE,
                   is_step: bool = False) -> Any:
        await self._line.make(self._line.planned(op, args))
        return await super()._run(op, rest, args, tries, is_step)


class Topic(operations.TopicOperations[V]):
    """A log of messages that any number of readers follow."""

    __slots__ = ()

    async def follow(self, name: str, timeout: Optional[Time] = None, *, skip_lost: bool = False) -> AsyncIterator[V]:
        """The messages for this subscription, which is made if it does not exist. A message is acknowledged when the
        next one is asked for. Ends when none comes for so many seconds. Raises Gap if the topic has dropped messages
        that it has not read; with `skip_lost=True` it goes on with the oldest that is kept."""
        await self._call("subscribe", name)
        while True:
            page = await self._call("next", name, 100, in_ms(timeout), skip_lost or None)
            if not page["messages"]:
                return
            for number, message in enumerate(page["messages"], page["first"]):
                yield message
                await self._call("acknowledge", name, number)


class Workers(operations.PoolOperations[V]):
    """The attached workers of a host."""

    __slots__ = ()


class Remote(Proxy):
    """An object of somebody's own class. Its methods are those of the class, as coroutines."""

    __slots__ = ("_hashed",)  # what its first hash was made from, because a hash must not change
    _kind: Any = None  # the class, if it is an actor and the program has named that

    def __getattr__(self, name: str) -> Callable[..., Answer[Any]]:
        if name[:1] == "_":
            raise AttributeError(name)
        via = for_method(self, name)

        def call(*args: Any, **named: Any) -> Any:
            if may_pass_listener(via, args, named):
                return via._line.listeners.call(Outgoing(via, name, args, named))
            return via._call_named(name, args, named) if named else via._call(name, *args)
        return method_at(self, name, call)

    def _call_named(self, op: str, args: Any, named: Any) -> Answer[Any]:
        return self._send(op, encoded_named(args, named))

    def _identity(self) -> Any:
        """Until its object is found, a proxy equals only itself."""
        return getattr(self, "_hashed", None) or (
            id(self) if self._making is not None
            else (self._at.name, self._line.settings.addresses, key_in(self._tail)))

    def __eq__(self, other: object) -> bool:
        return self._identity() == other._identity() if isinstance(other, Remote) else NotImplemented

    def __hash__(self) -> int:
        self._hashed = self._identity()
        return hash(self._hashed)


classes: DictOf[str, Type[Proxy]] = {
    "": Remote, "array": Array, "barrier": Barrier, "bounded_semaphore": BoundedSemaphore, "condition": Condition,
    "counter": Counter, "dict": Dict, "event": Event, "joinable_queue": JoinableQueue, "latch": Latch,
    "limiter": Limiter, "list": List, "lock": Lock, "namespace": Namespace, "pool": Workers, "queue": Queue,
    "rlock": RLock, "rwlock": RWLock, "schedule": Schedule, "semaphore": Semaphore, "set": Set,
    "topic": Topic, "value": Value}
