"""Offers an actor that asks and sends, and calls it in a trace: traced_actor.py HOST:PORT KEY. Prints the trace."""
import sys

import holdfast
from opentelemetry import baggage, context
from opentelemetry.sdk.trace import TracerProvider


class Courier(holdfast.Actor, type="courier"):
    def ship(self) -> None:
        assert baggage.get_baggage("tenant") == "acme"
        self.ask("order", "1").count()
        self.send("order", "1").close()


with holdfast.Manager(sys.argv[1], authkey=sys.argv[2].encode()) as manager:
    manager.run_actors(Courier)
    context.attach(baggage.set_baggage("tenant", "acme"))
    with TracerProvider().get_tracer("shop").start_as_current_span("ship") as span:
        manager.actor(Courier, "1").ship()
    print(f"{span.get_span_context().trace_id:032x}")
