"""No message or reminder of an actor is dropped, and no actor stands still unseen."""
import threading
import time
import unittest
from typing import Any, Callable
from unittest import mock

import holdfast
from holdfast import Actor, ActorKit, Message
from holdfast.actors import kit as actor_kit
from holdfast.actors.worker import ActorWorker
from holdfast.actors.worker.links import BridgeLink

from .host import starts_hosts
from .marks import release


class World:
    """What the actors depend on."""

    def __init__(self) -> None:
        self.failures = 0
        self.times: list[int] = []
        self.begun, self.gate = threading.Semaphore(0), threading.Event()

    def visit(self, second: int) -> None:
        self.times.append(second)
        if len(self.times) <= self.failures:
            raise ValueError("a bug")


WORLD = World()


class Clerk(Actor, type="clerk"):
    done: int = 0

    def work(self) -> int:
        WORLD.visit(self.now().second)
        self.done += 1
        return self.done

    def tell(self, key: str, op: str, *args: Any) -> None:
        getattr(self.send("clerk", key), op)(*args)

    def plan(self, seconds: float, repeats: bool = False) -> None:
        (self.remind_every if repeats else self.remind)("work", seconds).work()

    def pack(self, size: str) -> None:
        if not self.done:
            self.remind("pack", 60).pack(size)
        self.done += 1

    def post(self, job: int) -> None:
        self.send("later").put(job)

    def crawl(self) -> None:
        for _ in range(8):
            self.send(Clerk, self.key).crawl()

    def post_many(self) -> None:
        for job in range(18):
            self.post(job)
        self.done += 1

    def post_thrice(self) -> None:
        for _ in range(3):
            self.send(Clerk, self.key).post_many()

    def hang(self) -> None:
        self.done += 100
        WORLD.begun.release()
        WORLD.gate.wait(60)

    @holdfast.reads
    def count(self) -> int:
        return self.done


def next_version() -> Any:
    class Next(Clerk, type="clerk"):
        def work(self, times: int = 1) -> int:
            self.done += times
            return self.done

        def pack(self, size: str, colour: str) -> None:  # type: ignore[override]
            pass
    return Next


def careful_version() -> Any:
    class Careful(Clerk, type="clerk"):
        def refused(self, message: Message, error: Exception) -> None:
            self.done -= 1
    return Careful


class InAWorld(unittest.TestCase):
    def setUp(self) -> None:
        global WORLD
        WORLD = World()
        self.addCleanup(WORLD.gate.set)


class KitTest(InAWorld):
    def setUp(self) -> None:
        super().setUp()
        self.kit = ActorKit(Clerk, "1")

    def test_a_failed_message_is_kept_until_it_is_retried(self) -> None:
        WORLD.failures = 1
        self.kit.actor.tell("1", "work")
        failed, = self.kit.failed
        self.assertEqual((Message("clerk/1", "work", []), False), (failed.message, failed.waits))
        self.assertIn("in visit", failed.stack)
        self.assertEqual(([], 1), (self.kit.retry(failed).failed, self.kit.state.done))

    def test_a_reminder_has_five_attempts_with_growing_pauses(self) -> None:
        WORLD.failures = 5
        self.kit.actor.plan(10)
        self.assertEqual(["work"], [each.reminder for each in self.kit.advance(59).failed])
        self.assertEqual([10, 11, 13, 17, 25], WORLD.times)
        self.assertEqual([], self.kit.discard(self.kit.failed[0]).failed)

    def test_a_reminder_that_always_raises_is_kept_once(self) -> None:
        WORLD.failures = 99
        self.kit.actor.plan(1, True)
        self.assertEqual([9], [each.times for each in self.kit.advance(9).failed])

    def test_arguments_wait_for_a_class_that_can_read_them(self) -> None:
        self.kit.actor.pack("small")
        self.assertEqual([True], [each.waits for each in self.kit.restart(next_version()).advance(99).failed])
        self.assertEqual(2, self.kit.restart(Clerk).advance(1).state.done)

    def test_wrong_arguments_reach_refused(self) -> None:
        self.kit.restart(careful_version()).actor.tell("2", "work", 1, 2, 3)
        self.assertEqual(([], -1), (self.kit.failed, self.kit.state.done))

    def test_an_outbox_that_is_about_to_drain_is_waited_for(self) -> None:
        with mock.patch.object(actor_kit, "MOST_MESSAGES", 20):
            self.kit.actor.post_thrice()
        self.assertEqual(([], 3), (self.kit.failed, self.kit.state.done))

    def test_a_crawler_fails_with_the_reason(self) -> None:
        with mock.patch.object(actor_kit, "MOST_MESSAGES", 20):
            self.kit.actor.crawl()
        self.assertIn("would never have room", str(self.kit.failed[0].error))
        self.assertIn("keeps %d failed messages" % (len(self.kit.failed) - 1), str(self.kit.failed[-1].error))

    def test_a_time_limit_applies(self) -> None:
        class Hasty(Clerk, type="hasty", time_limit=5):
            pass
        kit = ActorKit(Hasty, 1)
        with mock.patch.object(actor_kit, "monotonic", side_effect=[0, 6]):
            self.assertRaisesRegex(holdfast.Timeout, "time limit", kit.actor.work)
        self.assertTrue(kit.is_deleted())
        self.assertRaisesRegex(TypeError, "time_limit", type, "Wrong", (Actor,), {}, time_limit=0)


@starts_hosts
class HostTest(InAWorld):
    m: Any

    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.m = holdfast.Manager(private._host.bridge, private._host.key)
        cls.addClassCleanup(cls.m.shutdown)

    def work_with(self, name: str, *classes: Any) -> None:
        settings = self.m._line.settings
        worker = ActorWorker(lambda known: BridgeLink(settings, known), name, classes)
        worker.start(60)
        self.addCleanup(worker.close)

    def until(self, look: Callable[[], Any]) -> Any:
        end = time.monotonic() + 60
        while not (found := look()):
            self.assertLess(time.monotonic(), end)
            time.sleep(0.05)
        return found

    def clerk(self, key: str) -> Any:
        return self.m.find("clerk/" + key)

    def failed(self, key: str) -> Any:
        return self.m.host.failed_messages("clerk/" + key)["messages"]

    def test_what_fails_is_kept_with_its_stack_also_if_refused_raises(self) -> None:
        class Worried(Clerk, type="clerk"):
            def refused(self, message: Message, error: Exception) -> None:
                raise KeyError("the handler")
        for key, kind, says in ("a", Clerk, "a bug"), ("b", Worried, "the handler"):
            self.work_with(key, kind)
            WORLD.failures = len(WORLD.times) + 1
            self.clerk(key).tell(key, "work")
            failed, = self.until(lambda key=key: [each for each in self.failed(key) if not each["waits"]])
            self.assertEqual("work", failed["call"]["op"])
            self.assertIn(says, failed["error"])
            self.assertIn("in visit", failed["stack"])
            self.assertEqual(1, self.m.host.retry_messages("clerk/" + key))
            self.until(self.clerk(key).count)
            self.doCleanups()

    def test_a_change_outside_the_state_is_refused_and_a_reminder_is_tried_again(self) -> None:
        class Forgetful(Clerk, type="clerk"):
            members = []  # type: ignore[var-annotated]

            def join(self) -> None:
                self.members.append(self.work())
        self.work_with("forgetful", Forgetful)
        self.assertRaisesRegex(TypeError, "'members' of Forgetful has changed", self.clerk("forgetful").join)
        WORLD.failures = len(WORLD.times) + 1
        self.clerk("forgetful").plan(0)
        self.assertEqual((1, 3), (self.until(self.clerk("forgetful").count), len(WORLD.times)))

    def test_an_old_worker_leaves_new_arguments_to_a_new_one(self) -> None:
        self.work_with("old", Clerk)
        self.assertRaises(TypeError, self.clerk("c").work, 2)
        self.clerk("c").tell("c", "work", 2)
        self.assertIn("can read these arguments", self.until(lambda: self.failed("c"))[0]["error"])
        self.work_with("new", next_version())
        for _ in range(9):
            self.clerk("c").tell("c", "work", 2)
            self.clerk("c").work(1)
        self.until(lambda: self.clerk("c").count() == 29)

    def test_wrong_arguments_reach_refused_unless_a_worker_can_read_them(self) -> None:
        self.work_with("old", careful_version())
        self.clerk("i").tell("j", "work", 2)
        self.until(lambda: self.clerk("i").count() == -1)

        class Next(next_version(), careful_version(), type="clerk"):  # type: ignore[misc]
            pass
        self.work_with("new", Next)
        for _ in range(9):
            self.clerk("i").tell("j", "work", 2)
        self.until(lambda: self.clerk("j").count() == 18)

    def test_one_method_runs_at_a_time_until_it_is_aborted(self) -> None:
        self.work_with("the worker", Clerk)
        clerk = self.clerk("e")
        for _ in range(3):
            self.assertRaises(holdfast.Timeout, holdfast.within(clerk, 0.4).hang)
        self.assertEqual([True, False], [WORLD.begun.acquire(timeout=wait) for wait in (60, 0)])
        self.until(lambda: clerk.describe().get("running") == "hang at the worker the worker")
        self.assertEqual("hang", self.m.host.abort_operation("clerk/e"))
        self.assertEqual(1, clerk.work())

    def test_the_next_call_runs_when_a_method_without_a_caller_has_ended(self) -> None:
        self.work_with("w", Clerk)
        self.assertRaises(holdfast.Timeout, holdfast.within(self.clerk("f"), 0.3).hang)
        WORLD.gate.set()
        self.assertEqual(1, self.clerk("f").work())

    def test_the_proxy_of_an_actor_does_not_take_an_attribute_for_a_method_that_is_true(self) -> None:
        self.work_with("w", Clerk)
        clerk = self.m.actor("clerk", "tested")
        self.assertTrue(clerk.hang)
        self.assertRaisesRegex(AttributeError, "'fired' is no known method", bool, clerk.fired)

    @release
    def test_slow_methods_of_one_type_hold_up_no_other(self) -> None:
        class Other(Clerk, type="other_clerk"):
            pass
        self.work_with("w", Clerk, Other)
        for key in range(300):
            self.clerk("h").tell("slow%d" % key, "hang")
        self.assertTrue(all(WORLD.begun.acquire(timeout=60) for _ in range(256)))
        self.assertEqual(1, holdfast.within(self.m.find("other_clerk/1"), 20).work())
        WORLD.gate.set()
        self.until(lambda: self.clerk("h").describe()["outbox"] == 0)

    def test_a_time_limit_ends_a_method(self) -> None:
        class Limited(Clerk, type="clerk", time_limit=0.5):
            pass
        self.work_with("w", Limited)
        self.assertRaisesRegex(holdfast.Timeout, "time limit", self.clerk("g").hang)
        self.assertRaises(holdfast.Timeout, holdfast.within(self.clerk("g"), 0.2).hang)
        self.assertEqual(1, holdfast.within(self.clerk("g"), 20).work())
