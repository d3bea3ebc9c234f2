"""States, arguments, results and exceptions come back the same: in the test kit, and with each kind of worker."""
import asyncio
import contextlib
import dataclasses
import os
import pathlib
import subprocess
import sys
import tempfile
import time
import unittest
import uuid
from datetime import datetime, timezone
from decimal import Decimal
from multiprocessing.managers import BaseManager
from typing import Any, Callable, Iterator
from unittest import mock

import holdfast
from holdfast import actor_names
from holdfast.actors import worker as actor_worker

from .host import FULL, PACKAGES, starts_hosts
from .ledgers import Colour, Crowd, Draw, Ledger, Line, Overdrawn, Point, Price, Service, Shell, exactly
from .marks import release
from .seeds import SEED

LINE = Line(Price(Decimal("1.10"), Colour.RED), datetime(2020, 1, 1, tzinfo=timezone.utc), {"a"})
LINES = {uuid.UUID(int=1): [LINE]}
SHOP = '''
import holdfast
from %s import %s as Item, Size

class Order(holdfast.Actor, type="order"):
    done: str = ""

    def plan(self):
        self.remind("later", 0).ship(Item("tea", Size.BIG), Size.BIG)

    def ship(self, item: Item, size: Size):
        if Item.__module__ == "before":
            raise holdfast.Unavailable("not yet")
        self.done = repr((item, size))

    def shipped(self):
        return self.done

    @holdfast.reads
    def size(self) -> Size:
        return Size.BIG

    def asked(self):
        holdfast.actor_names.defined.clear()  # as in a worker that lacks the class of the other actor
        return repr(self.ask("order/asked").size())
'''
MODEL = '''
import dataclasses, enum

class Size(enum.Enum):
    BIG = 2

@dataclasses.dataclass
class %s:
    sku: str
    size: Size
'''


def until(get: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + 90
    while not (found := get()) and time.monotonic() < deadline:
        time.sleep(0.02)
    return found


class Everywhere:
    """What passes in the kit passes on a host."""

    rounds = 40
    actor: Callable[[str], Any]

    def restart(self) -> None:
        """Each call of a host loads the state anew."""

    def test_a_random_state_is_the_same_later_or_refused(self: Any) -> None:
        ledger, draw, refused = self.actor("random"), Draw(SEED), 0
        kept: Any = {}, None
        ledger.keep(*kept)
        for _ in range(self.rounds):
            wanted = draw.lines(), draw.anything()
            try:
                ledger.keep(*wanted)
                kept = wanted
            except TypeError as refusal:
                self.assertRegex(str(refusal), "cannot be stored|would lose the attribute 'note'")
                refused += 1
            self.restart()
            self.assertEqual(exactly(kept), exactly((ledger.kept(), ledger.others())))
        self.assertTrue(0 < refused < self.rounds * 0.8, refused)

    def test_random_arguments_and_results_are_the_same(self: Any) -> None:
        draw = Draw(SEED)
        for _ in range(self.rounds):
            line, anything = draw.line(), draw.anything()
            if "note" in vars(line):  # it is no field, so it looks like one of another version
                self.assertRaisesRegex(TypeError, "would lose the attribute 'note'", self.actor("echo").echo, line)
                del line.note
            self.assertEqual(exactly((line, (Colour.GREY,))), exactly(self.actor("echo").echo(line, Colour.GREY)))
            self.assertEqual(exactly(anything), exactly(self.actor("echo").untyped(anything)))

    def test_data_of_other_languages_becomes_what_the_annotation_says(self: Any) -> None:
        data = {"price": {"amount": 1.1, "colour": "red"}, "at": "2020-01-01T00:00:00Z", "tags": ["a"]}
        self.assertEqual((LINE, (Colour.RED, Colour.GREY)), self.actor("echo").echo(data, "r", [1, 1]))
        for wrong in {}, {**data, "unknown": 1}, {"price": {"amount": "much"}}, 3:
            self.assertRaisesRegex(TypeError, "Ledger.echo cannot take", self.actor("echo").echo, wrong)

    def test_classes_need_no_annotation_if_the_module_has_them(self: Any) -> None:
        self.assertEqual(exactly([LINE, Point(1)]), exactly(self.actor("echo").untyped([LINE, Point(1)])))

    def test_questions_and_messages_are_converted(self: Any) -> None:
        self.actor("source").keep(LINES)
        self.actor("copier").copy("source")
        self.assertEqual(LINES, until(self.actor("source-sent").kept))

    def test_an_exception_keeps_its_attributes(self: Any) -> None:
        with self.assertRaisesRegex(Overdrawn, "^ann lacks 5$") as own:
            self.actor("ann").overdraw("own")
        self.assertEqual((Price(Decimal(5)), 7), (own.exception.missing, vars(own.exception)["code"]))
        with self.assertRaises(ValueError) as built_in:
            self.actor("ann").overdraw("built in")
        self.assertEqual({"code": 7}, vars(built_in.exception))
        self.assertRaises(asyncio.IncompleteReadError, self.actor("ann").overdraw, "elsewhere")

    def test_the_error_of_a_question_is_described(self: Any) -> None:
        self.assertEqual("Overdrawn", self.actor("asker").question())
        self.assertEqual(("Overdrawn", {"day": [Decimal("1.5")]}, False), self.actor("asker").attributes())


class InTheKitTest(Everywhere, unittest.TestCase):
    rounds = 150

    def setUp(self) -> None:
        self.kit = holdfast.ActorKit(Ledger, 1)
        self.actor = lambda key: self.kit.other(Ledger, key)

    def restart(self) -> None:
        self.kit.restart(Ledger)

    def test_what_cannot_travel_fails(self) -> None:
        self.assertRaisesRegex(Exception, "local object", self.kit.actor.untyped, lambda: 0)
        self.assertRaises(holdfast.TooLarge, self.kit.actor.keep, {}, "x" * (1 << 20))
        self.assertRaises(holdfast.TooLarge, self.kit.actor.post, "x" * (1 << 20))


@starts_hosts
class OnAHostTest(Everywhere, unittest.TestCase):
    """With a manager that opens no instances, as a client and as a worker."""

    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.host = private._host
        cls.m = holdfast.Manager(cls.host.bridge, cls.host.key)
        cls.addClassCleanup(cls.m.shutdown)
        cls.m.run_actors(Ledger, Crowd)

    def setUp(self) -> None:
        self.actor = lambda key: self.m.actor(Ledger, key)

    @contextlib.contextmanager
    def worker(self, **modules: str) -> Iterator[None]:
        with tempfile.TemporaryDirectory() as directory:
            for name, text in modules.items():
                pathlib.Path(directory, name + ".py").write_text(text)
            command = [sys.executable, os.path.join(PACKAGES, "holdfast", "worker.py"), "shop", "--processes", "1",
                       "--at", self.host.python]
            environment = dict(os.environ, PYTHONPATH=PACKAGES, HOLDFAST_AUTHKEY=self.host.key.decode())
            with subprocess.Popen(command, cwd=directory, stdout=subprocess.PIPE, env=environment) as process:
                try:
                    self.assertEqual([b"READY"] * 2, [process.stdout.readline()[:5] for _ in range(2)])
                    yield
                finally:
                    process.terminate()

    def test_a_reminder_outlives_the_name_of_its_classes(self) -> None:
        order = self.m.actor("order", 1)
        with self.worker(shop=SHOP % ("before", "Item"), before=MODEL % "Item"):
            order.plan()
        with self.worker(shop=SHOP % ("after", "Article"), after=MODEL % "Article" + "    count: int = 1\n"):
            self.assertEqual("(Article(sku='tea', size=<Size.BIG: 2>, count=1), <Size.BIG: 2>)", until(order.shipped))

    def test_a_caller_without_the_class_gets_data(self) -> None:
        line, colours = self.m.actor("ledger", "echo").echo(LINE, Colour.RED)
        self.assertEqual(({"amount": Decimal("1.10"), "colour": "r"}, ("r",)), (line["price"], colours))
        with holdfast.Manager(self.host.bridge, self.host.key, instances=True) as trusting:
            self.assertEqual((LINE, ()), trusting.actor("ledger", "echo").echo(LINE))

    @release
    def test_a_caller_that_opens_instances_gets_them_without_the_class(self) -> None:
        class Standard(BaseManager):
            pass
        Standard.register("ledger")
        host, _, port = self.host.python.rpartition(":")
        standard: Any = Standard((host, int(port)), self.host.key)
        standard.connect()
        self.assertEqual((LINE, (Colour.RED,)), standard.ledger("echo").echo(LINE, Colour.RED))
        with holdfast.Manager(self.host.bridge, self.host.key, instances=True) as trusting:
            with mock.patch.dict(actor_names.defined, clear=True):
                self.assertEqual((LINE, ()), trusting.actor("ledger", "echo").echo(LINE))
        with self.worker(shop=SHOP % ("before", "Item"), before=MODEL % "Item"):
            self.assertEqual(("<Size.BIG: 2>", 2), (self.m.actor("order", 2).asked(), self.m.actor("order", 2).size()))

    def test_an_unknown_instance_fails_only_its_call(self) -> None:
        for unsafe in Shell(), Service():
            self.assertRaisesRegex(TypeError, "cannot unpickle that class", self.actor("echo").untyped, unsafe)
        self.assertRaisesRegex(TypeError, "instance of unittest.loader", self.actor("echo").untyped,
                               [unittest.TestLoader()])

    def test_a_class_that_no_pickle_can_name_travels_as_data(self) -> None:
        @dataclasses.dataclass
        class Local:
            count: int

        class Doubler(holdfast.Actor, type="doubler"):
            def double(self, given: Local) -> Local:
                return Local(2 * given.count)
        self.m.run_actors(Doubler)
        self.assertEqual(Local(4), self.m.actor(Doubler, 1).double(Local(2)))

    def test_pipelines_and_asyncio_convert(self) -> None:
        async def calls() -> Any:
            async with holdfast.aio.Manager(self.host.bridge, self.host.key) as m:
                ledger: Any = m.actor(Ledger, "echo")
                with self.assertRaises(Overdrawn):
                    await ledger.overdraw("own")
                async with m.pipeline() as later:
                    answer = later(ledger).echo(LINE)
                return await ledger.echo(line=LINE), await answer, (await ledger.untyped(LINE), ())
        with self.m.pipeline() as later:
            answer = later(self.actor("echo")).echo(LINE)
        self.assertEqual([(LINE, ())] * 4, [answer.result(), *asyncio.run(calls())])

    def test_a_message_to_a_queue_has_the_units_of_its_proxy(self) -> None:
        jobs = self.m.named("ledger-jobs").Queue()
        self.actor("poster").post("job", delay=600)
        self.assertGreater(until(jobs.delayed_jobs)[0]["left_ms"], 500_000)

    def test_so_has_one_with_only_keywords_also_before_the_queue_is_made(self) -> None:
        jobs, poster = self.m.named("named-jobs").Queue(), self.actor("poster")
        jobs.qsize()
        self.assertRaisesRegex(TypeError, "dealy", poster.post_to, "named-jobs", item="job", dealy=600)
        self.assertRaisesRegex(TypeError, "a time is", poster.post_to, "named-jobs", item="job", delay="soon")
        for name in ("named-jobs", "later-jobs"):
            poster.post_to(name, item="job", delay=600)
            self.assertGreater(until(self.m.named(name).Queue().delayed_jobs)[0]["left_ms"], 500_000)

    def crowd(self, count: int) -> list[Any]:
        with self.m.pipeline() as later:
            answers = [later(self.m.actor(Crowd, key)).wonder() for key in range(count)]
            outcomes = []
            for answer in answers:
                try:
                    outcomes.append(answer.result())
                except holdfast.Unavailable as refusal:
                    outcomes.append("wait in ask, the limit" in str(refusal))
        return outcomes

    @release
    def test_more_actors_ask_than_a_worker_runs_at_a_time(self) -> None:
        count, threads = (600, actor_worker.MOST_THREADS) if FULL else (40, 8)
        with mock.patch.object(actor_worker, "MOST_THREADS", threads):
            self.assertEqual([42] * count, self.crowd(count))

    @release
    def test_questions_beyond_the_limit_fail_at_once(self) -> None:
        with mock.patch("holdfast.actors.worker.crews.MOST_ASKING", 2):
            self.assertEqual({42, True}, set(self.crowd(20)))
