"""Actors in the test kit, and with a private host."""
import dataclasses
import enum
import os
import pathlib
import re
import subprocess
import sys
import unittest
import uuid
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from typing import Any, ClassVar, Optional

import holdfast
from holdfast import Actor, ActorKit, Message

from . import actor_programs as programs
from .host import PACKAGES, starts_hosts
from .marks import release

GUIDE = pathlib.Path(__file__).resolve().parents[3] / "docs" / "python-actors.md"
DEPLOYED = """
class First(holdfast.Actor, type="account"):
    balance: int = 0

order, account = holdfast.ActorKit(Order, 1), holdfast.ActorKit(Account, 1)
order.actor.paid("receipt", 2)
account.actor.deposit(5)
account.migrate(to=1)
print(order.state.fees, account.restart(First).state.balance, account.restart(Account).actor.deposit(2))
"""
ORDERS_ON_A_HOST = """
with holdfast.Manager() as m:
    for key, seats in ("1", [1, 2, 3]), ("2", [1, 2]):
        m.actor(Order, key).place("gig", seats)
        ended = m.until(Order, key, lambda order: order.note, timeout=60)
        print(ended.status, ended.note == "DoNotRetry: declined")
    assert [admit(m, customer) for customer in "aaaaaab"] == [True] * 5 + [False, True]
"""
THROTTLED_MAIL = """
from unittest import mock

class Sender(holdfast.Actor, type="sender"):
    def mail(self, mail_id: str) -> None:
        self.task(deliver)(mail_id[0], mail_id, "hello")

os.environ["MAIL_URL"] = "http://127.0.0.1"
with mock.patch("__main__.client"):
    ok = [mock.Mock()]
    client.open.side_effect = ok + [HTTPError("", 429, "", each, None) for each in ({"Retry-After": "20"}, {})] + ok * 2
    kit = holdfast.ActorKit(Sender, 1)
    kit.stub(deliver, deliver)
    for mail_id in "a1", "a2", "b1":
        kit.actor.mail(mail_id)
    for seconds, count in (0, 2), (4, 3), (15, 4), (15, 5):
        kit.advance(seconds)
        seen = [call.args[0].get_header("Idempotency-key") for call in client.open.call_args_list]
        assert seen == ["a1", "b1", "a2", "a2", "b1"][:count], (count, seen)
"""
SHOP_WITH_ASYNCIO = """
import asyncio

async def main():
    async with holdfast.aio.Manager() as m:
        print(await add_milk(m, "evt_82"), await add_milk(m, "evt_82"), await m.actor(Till, 1).sell("tea"))
asyncio.run(main())
"""
WITH_ASYNCIO = '''
import asyncio, holdfast

async def main():
    async with holdfast.aio.Manager() as m:
        for step in 1, 10:
            class Tally(holdfast.Actor, type="tally"):
                count: int = 0

                async def add(self, more=step):
                    self.count += more
                    return self.count
            print(await m.actor(Tally, 1).add())
asyncio.run(main())
'''
BEYOND_THE_THREADS = '''
import asyncio, threading, holdfast
from holdfast.actors import worker as actor_worker

actor_worker.MOST_THREADS = 3
together = threading.Barrier(3)

class Guest(holdfast.Actor, type="guest"):
    def come(self):
        together.wait()
        return threading.get_ident()

async def main():
    async with holdfast.aio.Manager() as m:
        await m.run_actors(Guest)
        threads = await asyncio.gather(*(m.actor(Guest, key).come() for key in range(12)))
        print(len(threads), len(set(threads)))
asyncio.run(main())
'''
BEYOND_THE_TYPES = '''
import holdfast

class First(holdfast.Actor, type="first"):
    def ask_it(self):
        return 1

with holdfast.Manager() as m:
    m.run_actors(First)
    known, pool = m.find("holdfast.actor-types"), m.find("workers")
    described, worker = known["first"], "the secret of a worker"
    known.update({"type%d" % number: described for number in range(999)})
    pool.attach(worker, "w")
    pool.offer_actor("type0", worker, described)
    try:
        pool.offer_actor("more", worker, described)
    except holdfast.TooLarge as refusal:
        print("1000 types" in str(refusal), len(known), m.actor(First, 1).ask_it())
'''


class Colour(enum.Enum):
    RED = "red"


@dataclasses.dataclass(frozen=True)
class Line:
    price: Decimal
    colour: Optional[Colour] = None


class Box(Actor, type="box"):
    shared: ClassVar[object] = object()
    anything: Any = 1
    lines: dict[uuid.UUID, list[Line]] = {}
    times: Optional[tuple[datetime, date, timedelta]] = None
    log: list[str] = []

    def set(self, name: str, value: Any) -> None:
        setattr(self, name, value)

    def note(self) -> None:
        self.log.append(self.now().strftime("%M:%S"))

    def plan(self) -> None:
        self.remind_every("often", 40).note()
        self.remind("once", self.now() + timedelta(minutes=1)).note()

    def order(self) -> None:
        self.send("jobs").put(1)
        self.send(Box, "other").set("anything", value=2)

    @holdfast.reads
    async def question(self, key: str, op: str, *args: Any) -> Any:
        return await getattr(self.ask(Box, key), op)(*args)

    def refused(self, message: Message, error: Exception) -> None:
        if not isinstance(error, holdfast.Full):
            raise error
        self.log.append(message.op)


class KitTest(unittest.TestCase):
    def setUp(self) -> None:
        self.kit = ActorKit(Box, "a/b%")

    def test_a_state_comes_back_as_it_was(self) -> None:
        for name, value in (("anything", True), ("anything", {(1, 2): [frozenset("a"), b"b", 1.0]}),
                            ("lines", {uuid.UUID(int=1): [Line(Decimal("1.10"), Colour.RED), Line(Decimal(2))]}),
                            ("times", (datetime(2020, 1, 2, tzinfo=timezone.utc), date.max, timedelta(1, 2, 3)))):
            self.kit.actor.set(name, value)
            self.assertEqual(repr(value), repr(getattr(self.kit.state, name)))

    def test_what_cannot_be_stored_is_named(self) -> None:
        endless: list[Any] = []
        endless.append(endless)
        for name, value in ("anything", Decimal(1)), ("anything", endless), ("lines", {"a": []}), ("misspelled", 1):
            self.assertRaisesRegex(TypeError, "attribute '%s'" % name, self.kit.actor.set, name, value)
        self.assertTrue(self.kit.is_deleted())

    def test_reminders_come_in_order(self) -> None:
        self.kit.actor.plan()
        self.assertEqual(["00:40", "01:00", "01:20"], self.kit.advance(100).state.log)
        self.assertEqual([], Box.log)

    def test_a_message_waits_or_comes_back(self) -> None:
        errors = [ValueError("odd"), holdfast.Full("full"), holdfast.Unavailable("later")]

        def refuse(message: Message) -> None:
            raise errors.pop()
        self.kit.stub("jobs", refuse)
        self.kit.actor.order()
        self.assertEqual(Message("box/other", "set", {"name": "anything", "value": 2}), self.kit.sent[1])
        self.assertEqual([], self.kit.state.log)
        self.assertEqual(["put"], self.kit.advance(1).state.log)
        self.kit.actor.order()
        self.assertEqual(["odd"], [str(each) for each in self.kit.failures])

    def test_questions_only_read_and_have_no_cycles(self) -> None:
        self.assertRaises(holdfast.BadArguments, self.kit.actor.question, "other", "note")
        self.assertRaises(holdfast.Denied, self.kit.actor.question, "a/b%", "question", "other", "note")

    def test_a_class_keeps_an_attribute_that_it_does_not_know(self) -> None:
        class Larger(Box, type="box"):
            more: int = 0
        self.kit.actor.note()
        self.kit.restart(Larger).actor.set("more", 1)
        self.kit.restart(Box).actor.note()
        self.assertEqual(1, self.kit.restart(Larger).state.more)

    def test_a_wrong_class_is_refused(self) -> None:
        for says, members, options in (("lower-case", {}, {"type": "A"}), ("from 1", {}, {"version": 0}),
                                       ("'drop'", {"drop": lambda self: 0}, {}), ("'key'", {"key": ""}, {})):
            self.assertRaisesRegex(TypeError, says, type, "Wrong", (Actor,), members, **options)
        self.assertRaisesRegex(TypeError, "has no type", ActorKit, type("Base", (Actor,), {}), 1)
        self.assertRaisesRegex(RuntimeError, "ActorKit", Box().plan)


def with_output(program: str) -> tuple[str, list[str]]:
    """A program, and the lines that its comments say it prints."""
    return program, re.findall(r"^ *print\(.*\) +# (.*)", program, re.M)


def examples_of(page: str) -> tuple[str, list[str]]:
    """The Python code of a guide as one program, and the lines that its comments say it prints."""
    text = (GUIDE.parent / page).read_text(encoding="utf-8")
    return with_output("\n".join(re.findall(r"^```python\n(.*?)^```", text, re.M | re.S)))


@starts_hosts
class PrivateHostTest(unittest.TestCase):
    def assert_prints(self, lines: list[str], program: str) -> None:
        ended = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, timeout=240,
                               env=dict(os.environ, PYTHONPATH=PACKAGES))
        self.assertEqual((0, lines), (ended.returncode, ended.stdout.splitlines()), ended.stderr)

    def test_the_programs_of_the_guide(self) -> None:
        program, expected = examples_of("python-actors.md")
        self.assertEqual(5, len(expected))
        program = re.sub(r'from shop import .*|(?<=Manager\()"[^"]*"', "", program)  # one file, and a private host
        program += GUIDE.read_text(encoding="utf-8").split("```py\n")[1].split("```")[0] + SHOP_WITH_ASYNCIO
        self.assert_prints([*expected, "1 1 5"], program + "test_an_abandoned_cart_gives_its_stock_back()")

    def test_the_order_of_the_guide_to_requests_and_tasks(self) -> None:
        program, expected = examples_of("requests-and-tasks.md")
        self.assertEqual(["paid"], expected)
        self.assert_prints(expected, program)

    def test_an_order_with_a_request_and_a_refund(self) -> None:
        program, expected = with_output(programs.ORDERS)
        self.assertEqual(2, len(expected))
        self.assert_prints([*expected, "cancelled True", "confirmed False"],
                           program + ORDERS_ON_A_HOST + THROTTLED_MAIL)

    def test_the_programs_of_the_reference(self) -> None:
        program, expected = examples_of("reference/python-actors.md")
        self.assertEqual(1, len(expected))
        self.assert_prints(expected, program)

    def test_the_programs_of_the_guides_to_states_and_searches(self) -> None:
        program, expected = with_output(programs.STATES)
        self.assertGreater(len(expected), 8)
        # The consumer runs for ever, so the test ends it after its first job.
        bounded = program.replace("changes.consume()", "itertools.islice(changes.consume(), 1)")
        searches, found = with_output(
            programs.BEFORE_SEARCH + examples_of("searches.md")[0] + programs.AFTER_SEARCH)
        self.assertEqual(6, len(found))
        searches = searches.replace('"order"', '"sorted_order"').replace("m = holdfast.Manager()", "")  # one host
        by_index = "while not anns.page(9).index: pass\nprint(anns.page(9).read)"
        self.assert_prints([*expected, *found, "3"], "import itertools\n" + bounded + searches + by_index)

    def test_the_classes_of_the_guide_to_deployments(self) -> None:
        self.assert_prints(["2 5 7"], programs.RENAMED + examples_of("deploy.md")[0] + DEPLOYED)

    @release
    def test_a_class_that_is_defined_again_replaces_the_first(self) -> None:
        self.assert_prints(["1", "11"], WITH_ASYNCIO)

    @release
    def test_calls_beyond_the_threads_of_a_worker_wait(self) -> None:
        self.assert_prints(["12 3"], BEYOND_THE_THREADS)

    @release
    def test_a_type_beyond_the_limit_is_refused(self) -> None:
        self.assert_prints(["True 1000 1"], BEYOND_THE_TYPES)
