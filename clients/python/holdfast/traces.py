"""The W3C trace context of calls, for programs that use OpenTelemetry. Others load nothing of it."""
import functools
import importlib
import json
from typing import Any

API = "opentelemetry.trace"


@functools.lru_cache(maxsize=None)
def propagator() -> Any:
    """Writes and reads the headers of a span and of its baggage."""
    return importlib.import_module("opentelemetry.propagators.composite").CompositePropagator([
        importlib.import_module(API + ".propagation.tracecontext").TraceContextTextMapPropagator(),
        importlib.import_module("opentelemetry.baggage.propagation").W3CBaggagePropagator()])


def trace_fields() -> str:
    """The fields that a call has for the present span; empty outside a trace."""
    headers: dict[str, str] = {}
    propagator().inject(headers)
    return "," + json.dumps(headers)[1:-1] if "traceparent" in headers else ""
