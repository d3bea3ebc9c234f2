"""Requests and tasks of actors, with a host and workers."""
import logging
import os
import secrets
import time
from decimal import Decimal
from functools import partial
from typing import Any, Callable

import holdfast
from holdfast.actors import worker

from .attached import attached
from .buyers import CLASSES, Buyer, BuyerCase, Receipt, block, dream, flaky, gate, heard, nap, steps
from .host import starts_hosts
from .programs import LATEST_S

PAID = Receipt("r1", Decimal(7))
SHOP = '''
import functools, os, holdfast

@holdfast.task(attempts=1)
async def crash(token: str) -> int:
    if not os.path.exists(token):
        open(token, "w").close()
        os._exit(1)
    return holdfast.TaskAttempt.current().number

class Shop(holdfast.Actor, type="crashing_shop"):
    def begin(self, results: str) -> None:
        self.task(crash, then=functools.partial(self.ended, results))(results)

    @holdfast.internal
    def ended(self, results: str, number: int) -> None:
        self.send(results).put(number)
'''


@starts_hosts
class HostedTasksTest(BuyerCase):
    m: Any

    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.host = private._host
        cls.m = holdfast.Manager(cls.host.bridge, cls.host.key)
        cls.addClassCleanup(cls.m.shutdown)

    def setUp(self) -> None:
        super().setUp()
        self.key = secrets.token_hex(4)
        self.worker = self.start_worker()

    def tearDown(self) -> None:
        self.m.actor("buyer", self.key).drop()  # with the tasks that a failed test has left

    def start_worker(self) -> worker.ActorWorker:
        started = worker.ActorWorker(partial(worker.BridgeLink, self.m._line.settings), "buyers", CLASSES)
        started.start(LATEST_S)
        # A test hears a method before it is committed. Cut off there, the method would run again in the next test.
        self.addCleanup(started.leave, LATEST_S)
        return started

    def do(self, *parts: Callable[[Buyer], Any]) -> None:
        steps.put(lambda actor: [part(actor) for part in parts])
        self.m.actor(Buyer, self.key).run()

    def hear(self, count: int = 1) -> list[Any]:
        return [heard.get(timeout=LATEST_S) for _ in range(count)]

    def until(self, look: Callable[[], Any]) -> Any:
        """The host tells nobody when a task waits or is kept."""
        end = time.monotonic() + LATEST_S
        while not (seen := look()):
            self.assertLess(time.monotonic(), end)
            time.sleep(0.01)
        return seen

    def listed(self, text: str) -> Any:
        return self.until(lambda: [each for each in self.m.host.failed_messages("buyer/" + self.key)["messages"]
                                   if text in each["error"]])[0]

    def test_requests_go_to_actors_and_to_built_in_objects(self) -> None:
        self.m.named(self.key).dict(a=1)
        self.do(lambda a: a.request(Buyer, "other", then=partial(a.got_for, PAID, more="!")).twice(2),
                lambda a: a.request(Buyer, "other", then=a.got, or_else=a.failed).twice(-1),
                lambda a: a.request(Buyer, "other", then=a.charged).buy(1),
                lambda a: a.request(Buyer, "other", then=a.got_any).buy(1))
        self.assertEqual(["r1 4.0!", "ValueError: negative", Receipt("x", Decimal("1.50")),
                          {"id": "x", "price": Decimal("1.50")}], self.hear(4))
        self.do(lambda a: a.request(holdfast.proxies.Dict, self.key, then=a.got).get("a"),
                lambda a: a.request(self.key, then=a.got).get("b", 2))
        self.assertEqual([1, 2], self.hear(2))

    def test_clients_neither_see_nor_call_internal_methods(self) -> None:
        self.assertRaises(holdfast.Denied, self.m.actor(Buyer, self.key).got, 1)
        self.assertEqual({"buy", "run", "twice"}, set(self.m.find("holdfast.actor-types")["buyer"]["methods"]))

    def test_actors_get_an_internal_cancel_and_clients_that_of_every_object(self) -> None:
        self.assertRaises(holdfast.Denied, self.m.actor(Buyer, self.key).cancel, "now")
        self.assertIs(False, self.m.actor(Buyer, self.key).cancel(1))
        self.do(lambda a: a.request(Buyer, "other", or_else=a.cancel).twice(-1),
                lambda a: a.send(Buyer, "other").cancel(1), lambda a: a.remind("r", 0).cancel(2))
        self.assertEqual(["cancel: 1", "cancel: 2", "cancel: negative"], sorted(self.hear(3)))

    def test_internal_methods_and_tasks_outlast_the_offer_of_an_earlier_version(self) -> None:
        pool, earlier = self.m.find("workers"), "a worker of an earlier class"
        pool.attach(earlier, "earlier")
        pool.offer_actor("buyer", earlier, {"doc": "", "methods": {"got": {"doc": "", "reads": False}}})
        pool.leave(earlier)
        self.test_clients_neither_see_nor_call_internal_methods()
        self.do(lambda a: a.task(flaky, then=a.charged)(PAID, failures=0))
        self.assertEqual(PAID, self.hear(2)[-1])

    def test_a_task_is_tried_again_with_its_id(self) -> None:
        self.do(lambda a: a.task(flaky, then=a.charged)(PAID, failures=2))
        first, *others = self.hear(4)
        self.assertEqual([first._replace(number=2), first._replace(number=3), PAID], others)
        self.assertEqual("buyer/" + self.key, first.actor)

    def test_errors_and_results_that_cannot_be_stored_go_to_or_else(self) -> None:
        for receipt, failures, attempts, error in [
                ("", 3, 3, "ValueError: down"), ("", -5, 1, "Failed: Declined: declined-5"),
                ("lock", 0, 1, "TypeError: the task flaky has run"), ("huge", 0, 1, "TooLarge: the task flaky has run"),
                ("large", 0, 1, "TooLarge: buyer.flaky.run has run")]:
            self.do(lambda a, name=receipt, count=failures:
                    a.task(flaky, then=a.got_any, or_else=a.failed)(Receipt(name, Decimal(0)), failures=count))
            self.assertEqual(error, self.hear(attempts + 1)[-1][:len(error)])
        self.do(lambda a: a.task(flaky, then=a.done)(Receipt("lock", Decimal(0)), failures=0))
        self.assertEqual("done", self.hear(2)[-1])

    def test_an_async_task_is_cancelled_by_its_name_and_by_its_time_limit(self) -> None:
        self.do(lambda a: a.task(dream, then=a.got, or_else=a.failed, name="n")())
        self.assertEqual(["begun"], self.hear())
        self.do(lambda a: a.cancel_task("n"))
        self.assertEqual(["cancelled"], self.hear())
        self.do(lambda a: a.task(nap, or_else=a.failed)())
        self.assertEqual(["Unknown: buyer.nap.run has not ended within 1000 ms", "begun", "cancelled"],
                         sorted(each.partition(",")[0] for each in self.hear(3)))

    def test_more_tasks_hang_than_a_type_has_places_for_methods(self) -> None:
        self.do(lambda a: [a.task(dream, name=str(each))() for each in range(300)])
        self.assertEqual(["begun"] * 300, self.hear(300))
        self.do(lambda a: [a.cancel_task(str(each)) for each in range(300)])
        self.assertEqual(["cancelled"] * 300, self.hear(300))

    def test_threads_that_hang_free_their_places_up_to_a_limit_and_the_operator_is_told(self) -> None:
        self.addCleanup(gate.set)
        self.do(lambda a: a.task(block, then=a.done, or_else=a.failed)())
        self.listed("20 attempts were given up and still run")
        gate.set()
        self.m.host.retry_messages("buyer/" + self.key)
        self.assertEqual(["done"], self.hear())

    def test_a_worker_that_ends_leaves_its_task_to_the_next_one(self) -> None:
        self.do(lambda a: a.task(dream, name="n")())
        self.assertEqual(["begun"], self.hear())
        self.worker.retire(0)
        self.worker.close()
        self.assertEqual(["cancelled"], self.hear())
        self.assertTrue(self.listed("no attached worker has")["waits"])
        self.start_worker()
        self.assertEqual(["begun"], self.hear())
        self.assertEqual(0, self.m.actor("buyer", self.key).describe()["tasks"][0]["failed_attempts"])
        self.do(lambda a: a.cancel_task("n"))
        self.assertEqual(["cancelled"], self.hear())

    def test_the_task_of_a_worker_that_dies_runs_again_as_the_same_attempt(self) -> None:
        results = self.m.named(self.key).Queue()
        with attached(self.host, SHOP, "--processes", "1") as command:
            command.until_ready()
            self.m.actor("crashing_shop", 1).begin(self.key)
            self.assertEqual(1, results.get(timeout=LATEST_S))
            self.assertTrue(os.path.exists(command.directory / self.key))

    def test_a_task_has_log_fields_and_must_be_defined_before_its_worker(self) -> None:
        @holdfast.task
        def logged() -> Any:
            record: Any = logging.makeLogRecord({})
            holdfast.log_filter(record)
            return [record.holdfast_object, record.holdfast_operation]

        with self.assertRaisesRegex(RuntimeError, "defined after the worker"):
            self.do(lambda a: a.task(logged, then=a.got_any)())
        self.worker.leave()
        self.start_worker()
        self.do(lambda a: a.task(logged, then=a.got_any)())
        self.assertEqual([["buyer/" + self.key, "logged"]], self.hear())
