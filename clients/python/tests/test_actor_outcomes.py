"""What a continuation gets, in the kit, in a worker with the shared key, and in the worker of a user."""
import contextlib
import dataclasses
import json
import pathlib
import queue
import secrets
import tempfile
import threading
import time
import unittest
from decimal import Decimal
from functools import partial
from typing import Any, Iterator, Tuple
from unittest import mock

import holdfast
from holdfast.actor_names import defined, defined_tasks
from holdfast.private import command

from .host import starts_hosts
from .programs import LATEST_S
from .test_bridge_workers import running

ATTRIBUTES = {"needed": Decimal("7.50"), "seats": [("a", 1)], "code": 402}
heard: "queue.SimpleQueue[Any]" = queue.SimpleQueue()


class ShortOfMoney(holdfast.DoNotRetry):
    __slots__ = ("code",)

    def __init__(self, needed: Decimal) -> None:
        super().__init__("short of money")
        self.needed, self.seats, self.code = needed, [("a", 1)], 402
        self.large, self.lock, self._unopened = "x" * 5_000, threading.Lock(), b"not a pickle"


@dataclasses.dataclass
class Voucher:
    id: str
    cents: int


def paid(answer: str) -> Any:
    if not answer:
        raise ShortOfMoney(Decimal("7.50"))
    return json.loads(answer)


@holdfast.task
def pay_at_till(answer: str) -> Voucher:
    return paid(answer)


class Till(holdfast.Actor, type="outcome_till"):
    @holdfast.reads
    def pay(self, answer: str) -> Voucher:
        return paid(answer)

    def pay_once(self) -> None:
        paid("")


class Payer(holdfast.Actor, type="outcome_payer"):
    def begin(self, way: str, answer: str) -> None:
        following = {"then": partial(self.done, way), "or_else": partial(self.failed, way)}
        if way == "task":
            self.task(pay_at_till, **following)(answer)
        elif way == "request":
            self.request(Till, 1, **following).pay(answer)
        else:
            try:
                self.ask(Till, 1).pay(answer)
            except ShortOfMoney as error:
                heard.put(error)

    @holdfast.internal(False)
    def done(self, way: str, voucher: Voucher) -> None:
        heard.put(voucher)

    @holdfast.internal(False)
    def failed(self, way: str, error: Exception) -> None:
        heard.put(error)


# Otherwise the private hosts of other tests would run them.
CLASSES = {kind._type: defined.pop(kind._type) for kind in (Payer, Till)}
TASKS = {pay_at_till.name: defined_tasks.pop(pay_at_till.name)}


@starts_hosts
class OutcomesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        stack.enter_context(mock.patch.dict(defined, CLASSES))
        stack.enter_context(mock.patch.dict(defined_tasks, TASKS))
        root, cls.key = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory())), secrets.token_hex(16)
        user = {"key": cls.key[::-1], "permissions": [{"objects": ["*", "workers"], "operations": [
            "*", "attach", "take", "leave", "actor_sends", "actor_asks", "actor_schemas",
            *("offer_actor:" + name for name in CLASSES)]}]}
        for name, text in {"authkey": cls.key, "users.json": json.dumps({"users": {"shop": user}})}.items():
            (root / name).touch(0o600)
            (root / name).write_text(text)
        host = stack.enter_context(running([
            *command(), "serve", "--in-memory", "--bridge", "127.0.0.1:0", "--python", "off", "--http", "off",
            "--users", "users.json", "--authkey-file", "authkey"], root))
        host.until("READY ")
        cls.address = json.loads(host.until("\n"))["bridge"]
        threading.Thread(target=host.process.stdout.read, daemon=True).start()

    def workers(self) -> Iterator[Tuple[str, Any]]:
        for user, key in (None, self.key), ("shop", self.key[::-1]):
            with holdfast.Manager(self.address, key, user=user) as m:
                m.run_actors(Payer, Till)
                yield user or "shared key", m

    def payers(self) -> Iterator[Tuple[str, Any]]:
        kit = holdfast.ActorKit(Payer, 1, Till)
        kit.stub(pay_at_till, paid)
        yield "kit", kit.actor
        for where, m in self.workers():
            yield where, m.actor(Payer, secrets.token_hex(4))

    def test_an_actor_gets_the_plain_attributes_of_an_error(self) -> None:
        for where, payer in self.payers():
            for way in "task", "request", "ask":
                with self.subTest(where, way=way):
                    payer.begin(way, "")
                    error = heard.get(timeout=LATEST_S)
                    self.assertIsInstance(error, ShortOfMoney)
                    self.assertEqual(ATTRIBUTES, {name: getattr(error, name) for name in ATTRIBUTES})
                    self.assertFalse(hasattr(error, "large") or hasattr(error, "lock"))
                    self.assertFalse("kit" not in where and hasattr(error, "_unopened"))

    def test_a_caller_gets_them_also_when_it_repeats_its_call(self) -> None:
        for where, m in self.workers():
            for till in m.actor("outcome_till", 1), *[holdfast.idempotent(m.actor(Till, 1), secrets.token_hex(4))] * 2:
                with self.subTest(where):
                    with self.assertRaises((ShortOfMoney, holdfast.Failed)) as raised:
                        till.pay_once()
                    self.assertEqual(ATTRIBUTES, {name: getattr(raised.exception, name) for name in ATTRIBUTES})

    def test_a_result_that_no_version_can_read_goes_to_or_else(self) -> None:
        for where, payer in self.payers():
            for way in "task", "request":
                with self.subTest(where, way=way):
                    payer.begin(way, '{"id": "v"}')
                    error = heard.get(timeout=0 if "kit" in where else LATEST_S)
                    self.assertIsInstance(error, TypeError)
                    self.assertRegex(str(error), r"\.pay\w* has run, but its result cannot be read .*lacks 'cents'")
                    payer.begin(way, '{"id": "v", "cents": 1}')
                    self.assertEqual(Voucher("v", 1), heard.get(timeout=LATEST_S))

    # It runs last, because the host remembers these versions.
    def test_the_result_of_another_version_waits_for_a_class_that_can_read_it(self) -> None:
        @dataclasses.dataclass
        class Token:
            id: str

        with mock.patch.dict(defined, clear=True):
            class NextTill(holdfast.Actor, type="outcome_till"):
                def pay(self, answer: str) -> Token:
                    return paid(answer)

            class NextPayer(Payer, type="outcome_payer"):
                @holdfast.internal(False)
                def done(self, way: str, voucher: Token) -> None:
                    heard.put(voucher)

        kit = holdfast.ActorKit(Payer, 1, Till).restart(NextTill)
        kit.actor.begin("request", "{}")
        self.assertIsInstance(heard.get_nowait(), TypeError)
        kit.actor.begin("request", '{"id": "v"}')
        self.assertRegex(str(kit.failed[0].error), "cannot read the outcome .*lacks 'cents'")
        kit.restart(NextPayer)
        self.assertEqual(Token("v"), heard.get_nowait())

        with holdfast.Manager(self.address, self.key) as m:
            m.run_actors(Payer, Till)
            m.run_actors(NextTill)
            m.actor(Payer, 1).begin("request", "{}")
            self.assertIsInstance(heard.get(timeout=LATEST_S), TypeError)
            m.actor(Payer, 1).begin("request", '{"id": "v"}')
            limit = time.monotonic() + LATEST_S
            while "cannot read the outcome" not in str(m.host.failed_messages("outcome_payer/1")):
                self.assertTrue(heard.empty() and time.monotonic() < limit)
                time.sleep(0.02)
            m.run_actors(NextPayer)
            self.assertEqual(Token("v"), heard.get(timeout=LATEST_S))
