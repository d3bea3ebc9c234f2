"""Decides which task holds a lock.

That is the task that calls the method. `shield`, `gather` and `create_task` run the resulting coroutine in a task of
its own, which only stands in for the caller. The hidden task of `gather(helper())` or `shield(helper())` holds locks
itself, and leaves them to the task that waits for it."""
import asyncio
import functools
import inspect
import sys
import weakref
from types import FrameType
from typing import Any, Callable, Dict, List, NamedTuple, Optional, Set, Tuple, TypeVar, cast

from .aio_proxy import Answer
from .callers import Caller, in_task
from .holders import Claim, Holder, LockId

V = TypeVar("V")
F = TypeVar("F", bound=Callable[..., Any])


class _Heir(NamedTuple):
    """The task that waits for a helper."""

    task: Any
    through: Tuple[Any, ...] = ()  # the futures of `gather` and `shield` between the two

    def still_waits(self) -> bool:
        return not self.task.done() and not any(each.cancelled() or not _has_returned(each) for each in self.through)


class TaskHolder(Holder):
    """A task. What it holds when it ends is released, unless a `with` block or an heir has it."""

    def __init__(self, task: Any) -> None:
        super().__init__("a")
        self.has_ended = False
        self.task = weakref.ref(task)
        self.heir: Optional[_Heir] = None
        self.waits: Dict[Any, LockId] = {}  # by the stand-in that waits for a condition
        self.lost_in_wait: Set[LockId] = set()  # the locks that a cancelled wait has not acquired again
        task.add_done_callback(self._free)

    def caller(self) -> Caller:
        return in_task(self.name, asyncio.current_task())

    def acquired(self, claim: Claim, releasing: str, permits: int) -> None:
        """The running task has acquired something that only its holder can release."""
        self.heir = _waiting_for(asyncio.current_task())

    def begin_wait(self, lock: LockId) -> None:
        """The running task begins to wait for a condition."""

    def end_wait(self) -> None:
        self.waits.pop(asyncio.current_task(), None)

    def waits_for(self, lock: LockId) -> List[Any]:
        """The tasks that are going to acquire the lock again for this holder."""
        return [task for task, its_lock in self.waits.items() if its_lock == lock]

    def cancel_waits(self, lock: LockId) -> None:
        for task in self.waits_for(lock):
            task.cancel()

    def _free(self, task: Any) -> None:
        self.has_ended = True
        heir, self.heir = self.heir, None
        if heir and not (heir.still_waits() and not task.cancelled() and _has_returned(task)):
            heir = None
        for lock, name, releasing, count in self.unreleased():
            if not lock[0].closed:
                self.cancel_waits(lock)
                if heir:
                    helper = (lambda: None) if heir.through else weakref.ref(task)  # gather keeps its tasks
                    _holder_of(heir.task)._inherit(helper, lock, name, releasing, count)
                else:
                    lock[0].free(lock[1], releasing, '","args":[],"holder":"%s"' % name, count)

    def _inherit(self, helper: Callable[[], Any], lock: LockId, name: str, releasing: str, count: int) -> None:
        """A helper that outlives wait_for is a task of the program, whose locks end with it in every Python."""
        self.heir = _waiting_for(self.task())
        claim = Claim(lock, name, self.counts, Caller(self.name))
        claim.inherited(releasing, count)

        def check() -> None:
            left = self.counts.get((lock, name, releasing), 0)
            if helper() is not None and left and not self.has_ended and not lock[0].closed:
                claim.count(releasing, -left)
                for _ in range(left):
                    claim.released()
                lock[0].free(lock[1], releasing, '","args":[]' + claim.field, left)

        lock[0].loop.call_soon(check)


def _has_returned(task: Any) -> bool:
    """Unlike exception(), this leaves asyncio its warning of an exception that nobody has retrieved."""
    return getattr(task, "_exception", True) is None


def _waiting_for(future: Any, through: Tuple[Any, ...] = ()) -> Optional[_Heir]:
    """A task that is awaited directly is one of the program, and has no heir. `wait_for` makes no task."""
    for callback, _ in getattr(future, "_callbacks", None) or ():
        heir = None
        if through and isinstance(getattr(callback, "__self__", None), asyncio.Task):
            heir = _Heir(callback.__self__, through)
        elif (outer := _outer_of(callback)) is not None:
            heir = _waiting_for(outer, (*through, outer))
        if heir:
            return heir
    return None


def _outer_of(callback: Any) -> Any:
    """The future that `gather` or `shield` has returned, if this is their callback."""
    if getattr(callback, "__module__", None) != "asyncio.tasks" or not getattr(callback, "__closure__", None):
        return None
    cell = dict(zip(callback.__code__.co_freevars, callback.__closure__)).get("outer")
    return cell and cell.cell_contents


class _StandIn(TaskHolder):
    """A task that only runs one call of another task."""

    def __init__(self, asker: TaskHolder, caller: Caller) -> None:
        self.name, self.counts = asker.name, asker.counts
        self.waits, self.lost_in_wait = asker.waits, asker.lost_in_wait
        self.task = asker.task
        self._asker, self._caller = asker, caller

    def caller(self) -> Caller:
        return self._caller

    def begin_wait(self, lock: LockId) -> None:
        self.waits[asyncio.current_task()] = lock

    def acquired(self, claim: Claim, releasing: str, permits: int) -> None:
        """Releases it if nobody can learn of it: the asker has ended, or nothing refers to this task any more, as after
        a timeout around `shield`. A task that is awaited lives until its callbacks have run, which is later."""
        task, was_too_late = weakref.ref(asyncio.current_task()), self._asker.has_ended
        line, prefix = claim.lock
        self._asker.heir = _waiting_for(self._asker.task())

        def check() -> None:
            if (was_too_late or task() is None and not self._asker.has_ended) and not line.closed:
                claim.count(releasing, -permits)
                claim.released()
                line.free(prefix, releasing, '","args":[]' + claim.field, permits)

        line.loop.call_soon(check)


_tasks: "weakref.WeakKeyDictionary[Any, TaskHolder]" = weakref.WeakKeyDictionary()


def running_holder() -> TaskHolder:
    """The holder for which the running task acts."""
    return _holder_of(asyncio.current_task())


def _holder_of(task: Any) -> TaskHolder:
    holder = _tasks.get(task)
    if holder is None:
        holder = _tasks[task] = TaskHolder(task)
    return holder


def for_calling_task(method: Callable[..., Answer[V]], *args: Any) -> Answer[V]:
    """A coroutine that runs the method for the task that is running now."""
    try:
        asker = running_holder() if asyncio.current_task() else None
    except RuntimeError:  # no loop runs in this thread
        asker = None
    return method(*args) if asker is None else _run_for(asker, asker.caller(), method, *args)


def of_calling_task(method: F) -> F:
    """Applies `for_calling_task` to an `async def` method."""
    @functools.wraps(method)
    def call(*args: Any, **keywords: Any) -> Any:
        return for_calling_task(functools.partial(method, *args, **keywords))
    # A real coroutine function runs no code when it is called. The mark tells `mock` that the result is awaited.
    return cast(F, inspect.markcoroutinefunction(call))


async def _run_for(asker: TaskHolder, caller: Caller, method: Callable[..., Answer[V]], *args: Any) -> V:
    if asyncio.current_task() not in _tasks and _is_whole_task(sys._getframe()):
        _tasks[asyncio.current_task()] = _StandIn(asker, caller)
    return await method(*args)


def _is_whole_task(frame: Optional[FrameType]) -> bool:
    """Whether the running task has only asyncio's own code around this frame."""
    task: Any = asyncio.current_task()
    outermost = getattr(task.get_coro(), "cr_frame", None)
    while frame is not None and frame is not outermost:
        frame = frame.f_back
        if frame is None or frame.f_globals.get("__name__") != "asyncio.tasks":
            return False
    return True
