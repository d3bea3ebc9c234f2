"""What tracers and loggers see of the method that runs."""
import contextlib
import contextvars
import importlib
import logging
import sys
from typing import Any, Dict, Iterator, Optional, Tuple

from ..actor_names import actor_at
from ..traces import API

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


@contextlib.contextmanager
def entered(kind: Any, method: str, turn: Dict[str, Any]) -> Iterator[None]:
    """The trace must end with the method, or the worker's next calls would join it."""
    token, trace = _running.set((kind, turn["key"], method)), None
    try:
        if turn.get("trace") and API in sys.modules:
            tracing = importlib.import_module("opentelemetry.context")
            propagator = importlib.import_module(API + ".propagation.tracecontext").TraceContextTextMapPropagator()
            trace = tracing.attach(propagator.extract(turn["trace"]))
        yield
    finally:
        if trace is not None:
            tracing.detach(trace)
        _running.reset(token)
