"""The proxies of locks, and of all that callers wait for."""
# mypy: disable-error-code="no-any-return,override,misc"
import os
import sys
import threading
import time
import weakref
from typing import Any, Callable, Optional, Set, Tuple, overload

from . import _operations as operations, natives, proxy
from .callers import Caller, in_thread
from .errors import Unavailable
from .holders import Claim, Holder
from .holds import Held
from .proxy import Proxy
from .times import Time, in_ms, in_seconds, patience_of
from .values import Reference, encoded

WORKERS = "workers"  # the host's object that has the attached workers


class Event(operations.EventOperations, natives.Event):
    """A flag that any number of threads and processes wait for."""

    __slots__ = ()

    def wait(self, timeout: Optional[Time] = None) -> bool:
        """Waits until the flag is set. Returns false if the timeout is over first."""
        return self._call("await", None if timeout is None else max(0, in_ms(timeout)))


class _Thread(Holder):
    """Python drops this object when its thread ends."""

    def __init__(self) -> None:
        super().__init__("t")
        self.pid, self.forks = os.getpid(), proxy.forks

    def caller(self) -> Caller:
        caller = in_thread(self.name)
        request = caller.request and caller.request()
        if request is not None and caller.generators:
            _serving.setdefault(request, set()).add(self)
        return caller

    def __del__(self) -> None:
        if self.counts and not sys.is_finalizing() and self.forks == proxy.forks and self.pid == os.getpid():
            for line, *release in self.left_behind():
                line.free_soon((self.pid, *release))


class _Threads(threading.local):
    def __init__(self) -> None:
        self.mine = _Thread()


_threads = _Threads()
# A pool ends its idle threads, but what a generator has acquired there lasts as long as its request.
_serving: "weakref.WeakKeyDictionary[Any, Set[_Thread]]" = weakref.WeakKeyDictionary()


class _Owned(Proxy):
    """What a thread acquires is its own: no other thread can release it, unless the object was made with owned=False,
    as those without a name are. It is released when the thread ends. A `with` block or a hold can end on any thread."""

    __slots__ = ()

    def _call(self, op: str, *args: Any) -> Any:
        return self._call_as(self._claim(op), op, *args)

    def _claim(self, op: str) -> Claim:
        return _threads.mine.claim((self._line, self._prefix), op)

    def _call_as(self, claim: Claim, op: str, *args: Any) -> Any:
        if op[:7] == "release":
            return self._give_back(claim, op, *args)
        result = Proxy._call(self._with(_tail=self._tail + claim.field), op, *args)
        if result is True and op[:7] == "acquire":
            self._count(claim, "release" + op[7:], self._permits(args))
            claim.acquired()
        elif op == "downgrade":
            self._count(claim, "release_write", -1)
            self._count(claim, "release_read", 1)
        elif op[:5] == "lease" and result is not None:
            claim.acquired(is_hold=True)
        return result

    def _give_back(self, claim: Claim, op: str, *args: Any) -> Any:
        """Releases it. If the host does not answer, that goes on in the background."""
        try:
            return self._line.release(self._prefix, op, '","args":' + encoded(args) + self._tail + claim.field,
                                      self._at.incarnation, self._is_owned())
        finally:
            self._count(claim, op, -self._permits(args))
            claim.released()

    def _count(self, claim: Claim, op: str, change: int) -> None:
        """The caller has acquired something, which this operation releases, or has released it."""
        if self._is_owned():
            self._line.keeper.count(holds=change)
            claim.count(op, change)

    def _is_owned(self) -> bool:
        """Whether it belongs to the thread that has acquired it."""
        return self._at.name[:1] != "~"

    def _permits(self, args: Tuple[Any, ...]) -> int:
        """How many permits an operation with these arguments acquires or releases."""
        return 1


class _Held(_Owned):
    """Locks and semaphores."""

    __slots__ = ()

    def acquire(self, blocking: bool = True, timeout: Optional[Time] = None) -> bool:
        """Waits until the caller has it. Returns false if the timeout is over first."""
        wait = patience_of(blocking, timeout)
        if wait == 0 and blocking and in_seconds(timeout or 0) < 0 and isinstance(self, (Lock, RLock, Condition)):
            raise ValueError("timeout value must be a non-negative number, or -1 for ever")
        return self._call(*self._acquiring(wait))

    def _acquiring(self, wait: Optional[int]) -> Tuple[Any, ...]:
        return ("acquire",) if wait is None else ("acquire", wait)

    def release(self) -> None:
        """Gives it back. If the host does not answer, that goes on in the background."""
        return self._call(self._releasing())

    @overload
    def lease(self, lease: Time = 30.0, timeout: None = None) -> Held: ...

    @overload
    def lease(self, lease: Time, timeout: Time) -> Optional[Held]: ...

    @overload
    def lease(self, lease: Time = 30.0, *, timeout: Time) -> Optional[Held]: ...

    def lease(self, lease: Time = 30.0, timeout: Optional[Time] = None) -> Optional[Held]:
        """Waits until the caller has it, for so many seconds at most. Returns None if the timeout is over first. The
        result can be renewed, guards calls of other objects, and knows when it is lost."""
        asked, claim = time.monotonic(), self._claim("lease")
        hold = self._call_as(claim, *self._leasing(in_ms(lease), in_ms(timeout)))
        return None if hold is None else Held(self, hold, asked, claim)

    def _leasing(self, lease_ms: int, wait: Optional[int]) -> Tuple[Any, ...]:
        return "lease", lease_ms, wait

    def _releasing(self) -> str:
        return "release"

    def _condition(self, name: str) -> "Condition":
        condition = self._as(Condition)
        object.__setattr__(condition, "_name", name)
        return condition

    def held(self) -> Optional[Held]:
        """What the calling thread has of it now; None if it has nothing."""
        claim = self._claim("token")
        token = self._call_as(claim, "token")
        if token is None:
            return None
        return Held(self, {"token": token, "lease_ms": 0, "waited_ms": 0}, time.monotonic(), claim)

    def __enter__(self) -> bool:
        claim = _threads.mine.entering((self._line, self._prefix), self._releasing(), sys._getframe().f_back)
        return self._call_as(claim, *self._acquiring(None))

    def __exit__(self, *error: Any) -> None:
        op = self._releasing()
        self._call_as(_threads.mine.leaving((self._line, self._prefix), op, sys._getframe().f_back), op)


class Lock(_Held, operations.LockOperations, natives.Lock):
    """A lock that one thread of one process has at a time."""

    __slots__ = ()


class RLock(_Held, operations.RlockOperations, natives.RLock):
    """A lock that its holder can acquire again."""

    __slots__ = ()


class Semaphore(_Held, operations.SemaphoreOperations, natives.Semaphore):
    """A number of permits."""

    __slots__ = ()

    def _claim(self, op: str) -> Claim:
        """The host merges the leases of one holder, but those of two jobs must expire separately."""
        return _threads.mine.claim((self._line, self._prefix), op, may_inherit=op != "lease")

    def _acquiring(self, wait: Optional[int]) -> Tuple[Any, ...]:
        return "acquire", 1, wait

    def _leasing(self, lease_ms: int, wait: Optional[int]) -> Tuple[Any, ...]:
        return "lease", 1, lease_ms, wait

    def release(self, n: int = 1) -> None:
        """Gives back so many permits."""
        return self._call("release", n)

    def _permits(self, args: Tuple[Any, ...]) -> int:
        return args[0] if args else 1

    def locked(self) -> bool:
        """Whether no permit is free."""
        return self._call("available") == 0


class BoundedSemaphore(Semaphore, natives.BoundedSemaphore):
    """A semaphore that never has more permits than at first."""

    __slots__ = ()


class Condition(_Held, operations.ConditionOperations, natives.Condition):
    """A condition with a lock of its own, or one of a Lock or RLock that exists."""

    __slots__ = ("_name",)
    _name: str

    def __init__(self, line: Any, at: Reference, life: Any = None) -> None:
        super().__init__(line, at, life)
        object.__setattr__(self, "_name", "")

    def _with(self, **changes: Any) -> "Condition":
        other = super()._with(**changes)
        object.__setattr__(other, "_name", self._name)
        return other

    def __reduce__(self) -> Tuple[Any, ...]:
        return _condition, (super().__reduce__(), self._name)

    def wait(self, timeout: Optional[Time] = None) -> bool:
        """Releases the lock, waits until somebody notifies, and acquires the lock again. Returns false if the timeout
        is over first."""
        return self._call("await", None if timeout is None else max(0, in_ms(timeout)), self._name)

    def wait_for(self, predicate: Callable[[], Any], timeout: Optional[Time] = None) -> Any:
        """Waits until the predicate is true. It runs here, with the lock. Returns its last result."""
        until = None if timeout is None else time.monotonic() + in_seconds(timeout)
        result = predicate()
        while not result:
            left = None if until is None else until - time.monotonic()
            if left is not None and left <= 0:
                break
            self.wait(left)
            result = predicate()
        return result

    def notify(self, n: int = 1) -> None:
        """Wakes up to n threads that wait."""
        return self._call("signal", n, self._name)

    def notify_all(self) -> None:
        """Wakes all threads that wait."""
        return self._call("signal_all", self._name)


def _condition(lock: Tuple[Any, Tuple[Any, ...]], name: str) -> Condition:
    return lock[0](*lock[1])._condition(name)


class Barrier(operations.BarrierOperations, natives.Barrier):
    """A place where a fixed number of threads or processes wait for each other."""

    __slots__ = ()

    def wait(self, timeout: Optional[Time] = None) -> int:
        """Waits until all parties wait. Returns a number from 0 to parties - 1, different for each. Fails with
        threading.BrokenBarrierError when the barrier is broken, also by this timeout."""
        return self._call("await") if timeout is None else self._call("await", max(0, in_ms(timeout)))

    @property
    def parties(self) -> int:
        """How many the barrier waits for."""
        return self._call("parties")

    @property
    def n_waiting(self) -> int:
        """How many wait now."""
        return self._call("n_waiting")

    @property
    def broken(self) -> bool:
        """Whether it is broken."""
        return self._call("broken")


class ActingBarrier(Barrier):
    """A barrier with an action. It lives in a worker, which takes calls of several parties at the same time."""

    __slots__ = ("_id",)
    _id: str

    def _call(self, op: str, *args: Any) -> Any:
        if op in ("parties", "n_waiting", "broken"):
            op, args = "__getattribute__", (op,)
        return Proxy._call(self, "invoke", self._id, op, list(args))["result"]

    def wait(self, timeout: Optional[Time] = None) -> int:
        """As that of a Barrier. One party's call runs the action first."""
        return self._call("wait", in_seconds(timeout))

    def __reduce__(self) -> Tuple[Any, ...]:
        return _acting, (Proxy.__reduce__(self), self._id)


def acting_barrier(line: Any, *args: Any) -> ActingBarrier:
    """A new barrier with these arguments."""
    workers: operations.PoolOperations[Any] = operations.PoolOperations(line, Reference("pool", WORKERS, 0))
    made = workers.make("Barrier", list(args))
    if made is None:
        raise Unavailable("no worker is attached that could run the barrier's action")
    return _acting((lambda: workers, ()), made["id"])


def _acting(workers: Tuple[Any, Tuple[Any, ...]], ident: str) -> ActingBarrier:
    found = workers[0](*workers[1])
    barrier = ActingBarrier(found._line, found._at)
    barrier._id = ident
    return barrier


class Latch(operations.LatchOperations):
    """A count that goes down to zero, and that any number of callers wait for."""

    __slots__ = ()


class Limiter(operations.LimiterOperations):
    """So many permits in any window of a time, for all callers together."""

    __slots__ = ()


class _Half(_Held):
    """One side of a read-write lock, to be used as a lock."""

    __slots__ = ("_side",)
    _side: str

    def _with(self, **changes: Any) -> Any:
        other = super()._with(**changes)
        object.__setattr__(other, "_side", self._side)
        return other

    def _acquiring(self, wait: Optional[int]) -> Tuple[Any, ...]:
        return "acquire_" + self._side, wait

    def _leasing(self, lease_ms: int, wait: Optional[int]) -> Tuple[Any, ...]:
        return "lease_" + self._side, lease_ms, wait

    def _releasing(self) -> str:
        return "release_" + self._side

    def _is_owned(self) -> bool:
        return True


class RWLock(_Owned, operations.RwlockOperations):
    """A lock that many read under, or one writes under: `with lock.read: …`, `with lock.write: …`."""

    __slots__ = ()

    def _is_owned(self) -> bool:
        return True

    def _half(self, side: str) -> _Half:
        half = self._as(_Half)
        object.__setattr__(half, "_side", side)
        return half

    @property
    def read(self) -> _Half:
        """The lock for those who read."""
        return self._half("read")

    @property
    def write(self) -> _Half:
        """The lock for the one who writes."""
        return self._half("write")
