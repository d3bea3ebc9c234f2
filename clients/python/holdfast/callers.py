"""Finds out from the stack on whose behalf code uses a lock.

Its thread or task does not say enough. A generator may continue elsewhere, and a thread of a pool may serve another
request while the generator of the last one is suspended. A pool that is not recognised here counts as plain threads.

Nothing here may keep a frame, because that keeps the variables of its function and of all its callers. One of them may
be an object that releases the lock in `__del__`."""
import contextvars
import functools
import inspect
import sys
import weakref
from types import FrameType
from typing import Any, List, NamedTuple, Optional, Tuple

_EXECUTOR, _ANYIO = "concurrent.futures.thread", "anyio._backends._asyncio"


class _Mark:
    """Stands for the frame of a generator, to which there can be no weak reference. Only the frame refers to it, so it
    ends with the generator. The frame's address would not do, because the next generator may get it."""

    def __call__(self, *event: Any) -> None:
        """As the frame's `f_trace`, it is called if tracing begins."""


def _mark_of(frame: FrameType) -> "weakref.ref[_Mark]":
    """Prefers `f_trace`, which the program does not see. But a tracer needs that."""
    if frame.f_trace is None and sys.gettrace() is None:
        frame.f_trace = _Mark()
    if isinstance(frame.f_trace, _Mark):
        return weakref.ref(frame.f_trace)
    return weakref.ref(frame.f_locals.setdefault(".holdfast", _Mark()))


class Caller(NamedTuple):
    """Where a call of a lock comes from."""

    holder: str  # the name of its thread or task
    generators: "Tuple[weakref.ref[_Mark], ...]" = ()  # on its stack
    job: "Optional[weakref.ref[Any]]" = None  # what its thread runs for a pool
    request: "Optional[weakref.ref[Any]]" = None  # the task that awaits this job, in the pool that FastAPI uses
    is_plain_job: bool = False  # of an executor, and not known to run for a task

    def continues(self, earlier: "Caller") -> bool:
        """Whether this caller holds what that one has acquired."""
        if self.holder == earlier.holder and (self.job is None or earlier.job is None or self.job() is earlier.job()):
            return True
        return self.resumes(earlier) or (
            self.request is not None and self.request == earlier.request and not earlier._still_runs())

    def inherits(self, earlier: "Caller") -> bool:
        """Whether that is an earlier job of this thread, whose lock belongs to no suspended generator."""
        return self.holder == earlier.holder and earlier.is_plain_job and not any(each() for each in earlier.generators)

    def resumes(self, earlier: "Caller") -> bool:
        """Whether both run in the same generator."""
        return any(each in earlier.generators for each in self.generators)

    def _still_runs(self) -> bool:
        """A task may give up on a job, and begin the next beside it. A context cannot be entered twice."""
        context = self.job and self.job()
        try:
            if isinstance(context, contextvars.Context):
                context.run(int)
            return False
        except RuntimeError:
            return True


def in_thread(holder: str) -> Caller:
    """The caller on this thread."""
    generators: "List[weakref.ref[_Mark]]" = []
    frame = sys._getframe().f_back
    while frame is not None:
        code = frame.f_code
        if code.co_flags & inspect.CO_GENERATOR:
            generators.append(_mark_of(frame))
        elif code.co_name in ("_worker", "_run_job", "run"):
            job, request, is_plain = _job_in(frame)
            if job is not None:
                return Caller(holder, tuple(generators), weakref.ref(job), request and weakref.ref(request), is_plain)
        frame = frame.f_back
    return Caller(holder, tuple(generators))


def in_task(holder: str, task: Any) -> Caller:
    """The caller in the running task. Below an eager task, the stack has the frames of its parent."""
    generators: "List[weakref.ref[_Mark]]" = []
    frame, outermost = sys._getframe().f_back, getattr(task.get_coro(), "cr_frame", None)
    while frame is not None and frame is not outermost:
        if frame.f_code.co_flags & inspect.CO_ASYNC_GENERATOR:
            generators.append(_mark_of(frame))
        frame = frame.f_back
    return Caller(holder, tuple(generators))


def _job_in(frame: FrameType) -> Tuple[Any, Any, bool]:
    """The job that a pool runs in this frame or None, the task that awaits it or None, and whether the job is plain."""
    module = frame.f_globals.get("__name__")
    if module == _ANYIO:
        context, scope = _locals(frame, "context", "cancel_scope")
        return context, _task_in(scope), False
    if module == _EXECUTOR and frame.f_code.co_name == "_worker":
        item, executor = _locals(frame, "work_item", "executor_reference")
        # Programs use an executor with one thread so that all its jobs share that thread's locks.
        if executor is not None and getattr(executor(), "_max_workers", 1) > 1:
            return item, None, not _runs_for_task(item, executor())
    return None, None, False


def _runs_for_task(item: Any, executor: Any) -> bool:
    """Whether it comes from `asyncio.to_thread`, or is in the default executor of a loop. A task cannot choose its
    thread there, so the next job of the thread probably serves another request."""
    function = item.task[0] if hasattr(item, "task") else None
    return getattr(executor, "_thread_name_prefix", "") == "asyncio" or isinstance(function, functools.partial) and (
        isinstance(getattr(function.func, "__self__", None), contextvars.Context))


def _locals(frame: FrameType, *names: str) -> List[Any]:
    return [frame.f_locals.get(name) for name in names]


def _task_in(scope: Any) -> Any:
    """AnyIO gives a job its own cancel scope, or the one around that. None if several tasks have scopes in it."""
    tasks = {getattr(each, "_host_task", None) for each in tuple(getattr(scope, "_child_scopes", ())) or (scope,)}
    return tasks.pop() if len(tasks) == 1 else None
