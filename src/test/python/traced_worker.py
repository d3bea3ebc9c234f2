"""Runs the worker of docs/tracing.md once: traced_worker.py HOST:PORT KEY. Prints trace, span and parent."""
import pathlib
import sys

import holdfast
from opentelemetry import propagate, trace
from opentelemetry.sdk.trace import TracerProvider


def paint(_):
    span = trace.get_current_span()
    print(f"{span.context.trace_id:032x}\n{span.context.span_id:016x}\n{span.parent.span_id:016x}")


page = (pathlib.Path(__file__).parents[3] / "docs/tracing.md").read_text(encoding="utf-8")
with holdfast.Manager(sys.argv[1], authkey=sys.argv[2].encode()) as manager:
    exec(page.split("```python")[1].split("```")[0], {
        "jobs": manager.named("jobs").Queue(), "tracer": TracerProvider().get_tracer("worker"), "paint": paint,
        "propagate": propagate})
