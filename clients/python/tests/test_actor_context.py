"""Tracers and loggers know which method of which actor runs."""
import importlib
import logging
import unittest
from typing import Any

import holdfast
from holdfast.actors import tasks, turns
from holdfast.actors.worker import ActorWorker

from .marks import also_with, needs, release

TRACE = "0af7651916cd43dd8448eb211c80319c"


def seen() -> Any:
    record: Any = logging.makeLogRecord({})
    holdfast.log_filter(record)
    return record.holdfast_object, record.holdfast_operation


def trace_id() -> str:
    return "%x" % importlib.import_module("opentelemetry.trace").get_current_span().get_span_context().trace_id


class Probe(holdfast.Actor, type="probe"):
    def plain(self, look: Any) -> Any:
        return look()

    async def awaited(self, look: Any) -> Any:
        return look()


del holdfast.actor_names.defined["probe"]  # or private hosts would run it


class ContextTest(unittest.TestCase):
    def in_a_worker(self, method: str, look: Any, **more: Any) -> Any:
        worker = ActorWorker(self.fail, "probes", [Probe])
        self.addCleanup(worker.close)
        turn = {"key": "a*", "method": method, "version": 0, "state": {}, "reminders": {}, "now_ms": 0, **more}
        return turns.run(Probe, turn, [look], {}, self.fail, self.fail, worker._finish).result

    @also_with("opentelemetry-api")
    def test_log_records_name_the_actor_and_the_operation(self) -> None:
        kit = holdfast.ActorKit(Probe, "a*")
        for method in "plain", "awaited":
            self.assertEqual([("probe/a%2A", method)] * 2,
                             [self.in_a_worker(method, seen), getattr(kit.actor, method)(seen)])
        self.assertEqual(("", ""), seen())

    @release
    @needs("opentelemetry-api")
    def test_the_trace_lasts_as_long_as_the_method(self) -> None:
        self.assertEqual("0", trace_id())
        for method in "plain", "awaited":
            trace = {"traceparent": "00-%s-b7ad6b7169203331-01" % TRACE}
            self.assertEqual(TRACE[1:], self.in_a_worker(method, trace_id, trace=trace))
            self.assertEqual(("0", "0"), (trace_id(), self.in_a_worker(method, trace_id)))
        turn = dict(type="probe", key="1", method="charge", task=dict(id="", number=1), trace=trace)
        with tasks.attempting(turn, tasks.Channel(self.fail)):
            self.assertEqual(TRACE[1:], trace_id())
