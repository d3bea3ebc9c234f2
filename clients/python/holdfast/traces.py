"""The W3C trace context of calls, for programs that use OpenTelemetry. Others load nothing of it."""
import importlib
import json

API = "opentelemetry.trace"


def trace_fields() -> str:
    """The fields that a call has for the present span; empty outside a trace."""
    headers: dict[str, str] = {}
    importlib.import_module(API + ".propagation.tracecontext").TraceContextTextMapPropagator().inject(headers)
    return "," + json.dumps(headers)[1:-1] if headers else ""
