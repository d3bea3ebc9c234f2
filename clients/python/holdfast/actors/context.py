"""What tracers and loggers see of the method that runs."""
import contextvars
import importlib
import logging
import sys
from typing import Any, Dict, Optional, Tuple

from ..actor_names import actor_at
from ..traces import API, propagator

_running: "contextvars.ContextVar[Optional[Tuple[Any, str, str]]]" = contextvars.ContextVar("holdfast", default=None)


def log_filter(record: logging.LogRecord) -> bool:
    """For `handler.addFilter`. Gives each record `holdfast_object` and `holdfast_operation`, such as `cart/42` and
    `add`. They are empty outside the methods and tasks of actors."""
    running = _running.get()
    record.holdfast_object = actor_at(*running[:2]).name if running else ""
    record.holdfast_operation = running[2] if running else ""
    return True


def is_in_method() -> bool:
    """A task has entered with the name of its type, and a method with its class."""
    return running_class() is not None


def running_class() -> Any:
    """Of the actor whose method runs; None outside a method."""
    running = _running.get()
    return running[0] if running is not None and isinstance(running[0], type) else None


class Entered:
    """Stands around a method or task. The trace must end with it, or the worker's next calls would join that trace."""

    def __init__(self, kind: Any, method: str, turn: Dict[str, Any]) -> None:
        self._call, self._headers, self._trace = (kind, turn["key"], method), turn.get("trace"), None

    def __enter__(self) -> None:
        if self._headers and API in sys.modules:
            self._tracing = importlib.import_module("opentelemetry.context")
            self._trace = self._tracing.attach(propagator().extract(self._headers))
        self._token = _running.set(self._call)

    def __exit__(self, *error: Any) -> None:
        if self._trace is not None:
            self._tracing.detach(self._trace)
        _running.reset(self._token)
