"""Notices a coroutine that a method or a task drops before it has started, which is what a forgotten `await` does.

CPython reports that to one function of `warnings`, before any filter applies. Wrapping that function costs nothing
while no await is missing, and Python's own warning stays as it is."""
import contextvars
import gc
import inspect
import os
import warnings
from typing import Any, Callable, Optional


_REPORT = "_warn_unawaited_coroutine"
_OWN_CODE = os.path.dirname(__file__) + os.sep
_watching: "contextvars.ContextVar[Optional[Unawaited]]" = contextvars.ContextVar("holdfast unawaited", default=None)


class Unawaited:
    """Watches the code inside `with`, and the asyncio tasks that this code starts."""

    _first: Optional[str] = None

    def __enter__(self) -> None:
        report = getattr(warnings, _REPORT, None)
        if report is not None and type(report) is not _Report:
            setattr(warnings, _REPORT, _Report(report))
        self._token = _watching.set(self)

    def __exit__(self, *error: Any) -> None:
        _watching.reset(self._token)

    def note(self, name: str) -> None:
        self._first = self._first or name

    def require_none(self, caller: str, cause: Optional[Callable[[], Exception]] = None) -> None:
        """@param cause: makes that of the refusal"""
        if self._first is not None:
            raise TypeError("%s() has called %s() without await, so that code has not run. Await it, in an async "
                            "function" % (caller, self._first)) from (cause() if cause else None)


class _Report:
    def __init__(self, original: Callable[[Any], None]) -> None:
        self._original = original

    def __call__(self, coroutine: Any) -> None:
        watching = _watching.get()
        # Only the collector of cycles marks an object before it finalizes it, and its garbage may be that of any code.
        if watching and not gc.is_finalized(coroutine) and not coroutine.cr_code.co_filename.startswith(_OWN_CODE):
            watching.note(coroutine.__qualname__)
        self._original(coroutine)


def require_awaited(result: Any, method: str) -> None:
    """For what a method returns. No caller can get a coroutine or a future of asyncio."""
    if inspect.iscoroutine(result) or hasattr(type(result), "_asyncio_future_blocking"):
        if inspect.iscoroutine(result):
            result.close()  # or Python would warn of it, too
        raise TypeError("%s() has returned an awaitable in place of its result. In an async method, write return "
                        "await …" % method)
