"""Finds out from the stack on whose behalf code uses a lock.

Its thread or task does not say enough. A generator may continue elsewhere, and a thread of a pool may serve another
request while the generator of the last one is suspended. A pool that is not recognised here counts as plain threads."""
import contextvars
import inspect
import sys
import weakref
from types import FrameType
from typing import Any, List, NamedTuple, Optional, Tuple

_EXECUTOR, _ANYIO = "concurrent.futures.thread", "anyio._backends._asyncio"


class Caller(NamedTuple):
    """Where a call of a lock comes from."""

    holder: str  # the name of its thread or task
    generators: Tuple[FrameType, ...] = ()  # on its stack
    job: "Optional[weakref.ref[Any]]" = None  # what its thread runs for a pool
    request: "Optional[weakref.ref[Any]]" = None  # the task that awaits this job, in the pool that FastAPI uses

    def continues(self, earlier: "Caller") -> bool:
        """Whether this caller holds what that one has acquired."""
        if self.holder == earlier.holder and (self.job is None or earlier.job is None or self.job() is earlier.job()):
            return True
        return self.resumes(earlier) or (
            self.request is not None and self.request == earlier.request and not earlier._still_runs())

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
    generators: List[FrameType] = []
    frame = sys._getframe().f_back
    while frame is not None:
        code = frame.f_code
        if code.co_flags & inspect.CO_GENERATOR:
            generators.append(frame)
        elif code.co_name in ("_worker", "_run_job", "run"):
            job, request = _job_in(frame)
            if job is not None:
                return Caller(holder, tuple(generators), weakref.ref(job), request and weakref.ref(request))
        frame = frame.f_back
    return Caller(holder, tuple(generators))


def in_task(holder: str, task: Any) -> Caller:
    """The caller in the running task. Below an eager task, the stack has the frames of its parent."""
    generators: List[FrameType] = []
    frame, outermost = sys._getframe().f_back, getattr(task.get_coro(), "cr_frame", None)
    while frame is not None and frame is not outermost:
        if frame.f_code.co_flags & inspect.CO_ASYNC_GENERATOR:
            generators.append(frame)
        frame = frame.f_back
    return Caller(holder, tuple(generators))


def _job_in(frame: FrameType) -> Tuple[Any, Any]:
    """The job that a pool runs in this frame, and the task that awaits it. Either may be None."""
    module = frame.f_globals.get("__name__")
    if module == _ANYIO:
        context, scope = _locals(frame, "context", "cancel_scope")
        return context, _task_in(scope)
    if module == _EXECUTOR and frame.f_code.co_name == "_worker":
        item, executor = _locals(frame, "work_item", "executor_reference")
        # Programs use an executor with one thread so that all its jobs share that thread's locks.
        if executor is not None and getattr(executor(), "_max_workers", 1) > 1:
            return item, None
    return None, None


def _locals(frame: FrameType, *names: str) -> List[Any]:
    variables = frame.f_locals
    found = [variables.get(name) for name in names]
    if type(variables) is dict:  # before Python 3.13, this copy would keep the job alive while its thread is idle
        variables.clear()
    return found


def _task_in(scope: Any) -> Any:
    """AnyIO gives a job its own cancel scope, or the one around that. None if several tasks have scopes in it."""
    tasks = {getattr(each, "_host_task", None) for each in tuple(getattr(scope, "_child_scopes", ())) or (scope,)}
    return tasks.pop() if len(tasks) == 1 else None
