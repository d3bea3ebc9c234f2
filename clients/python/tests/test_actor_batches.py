"""Batches, and entries that come with their turns, between a worker and a real host."""
import threading
import time
import unittest
from typing import Any
from unittest import mock

import holdfast
from holdfast import Actor, Entries
from holdfast.actors.worker import crews
from holdfast.actors.worker import ActorWorker
from holdfast.actors.worker.links import BridgeLink

from .host import starts_hosts

LATEST_S = 60
RUNNERS = 20
everybody = threading.Barrier(RUNNERS)


class Runner(Actor, type="relay_runner"):
    laps: Entries[int, str]

    def swap(self, text: str, lap: int) -> Any:
        before = self.laps.get(lap)
        self.laps[lap] = text
        self.send("laps").add(1)
        return before

    def meet(self, waits: bool) -> int:
        return everybody.wait(LATEST_S) if waits else -1


@starts_hosts
class BatchesTest(unittest.TestCase):
    m: Any
    calls: list[tuple[str, Any]] = []  # of the worker: each operation, and its argument after the worker's id

    @classmethod
    def setUpClass(cls) -> None:
        class Noting(BridgeLink):
            def call(self, op: str, *args: Any) -> Any:
                cls.calls.append((op, args[1]))
                return super().call(op, *args)

        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.m = holdfast.Manager(private._host.bridge, private._host.key)
        cls.addClassCleanup(cls.m.shutdown)
        worker = ActorWorker(lambda known: Noting(cls.m._line.settings, known), "w", [Runner])
        worker.start(LATEST_S)
        cls.addClassCleanup(worker.close)

    def call_all(self, method: str, *args: Any) -> set[Any]:
        runners = [self.m.find("relay_runner/%d" % key) for key in range(RUNNERS)]
        with self.m.pipeline() as later:
            answers = [getattr(later(each), method)(*args) for each in runners]
        return {each.result() for each in answers}

    def test_entries_come_with_their_turns_and_each_message_arrives(self) -> None:
        laps, large = self.m.named("laps").Counter(), "x" * 20_000
        self.assertEqual([{None}, {"a"}], [self.call_all("swap", text, 1) for text in "ab"])
        self.calls.clear()
        self.assertEqual([{"b"}, {None}, {"c"}],
                         [self.call_all("swap", *args) for args in (("c", 1), (large, 2), ("d", 1))])
        self.assertNotIn("actor_entries", dict(self.calls))
        self.assertEqual({large}, self.call_all("swap", "e", 2))
        self.assertIn("actor_entries", dict(self.calls))
        end = time.monotonic() + LATEST_S
        while laps.get() < 6 * RUNNERS and time.monotonic() < end:
            time.sleep(0.01)
        self.assertEqual((6 * RUNNERS, {0}), (laps.get(), {task for op, task in self.calls if op == "actor_sends"}))

    def test_calls_of_a_quick_method_can_wait_for_each_other_time_and_again(self) -> None:
        with mock.patch.object(crews, "QUICK_S", LATEST_S):
            for _ in range(2):
                self.calls.clear()
                for _ in range(50):
                    if any(op == "take" and len(answers) > 1 for op, answers in list(self.calls)):
                        break
                    self.assertEqual({-1}, self.call_all("meet", False))
                else:
                    self.fail("the worker has taken no batch")
                self.assertEqual(set(range(RUNNERS)), self.call_all("meet", True))
