"""An actor that does what a test has put into `steps`, and its tasks."""
import asyncio
import dataclasses
import queue
import threading
import unittest
from decimal import Decimal
from typing import Any, Callable, Optional
from unittest import mock

import holdfast
from holdfast.actor_names import defined, defined_tasks

steps: "queue.SimpleQueue[Callable[[Buyer], Any]]" = queue.SimpleQueue()
heard: "queue.SimpleQueue[Any]" = queue.SimpleQueue()  # what tasks and continuations tell a test on a host
gate = threading.Event()


@dataclasses.dataclass
class Receipt:
    id: str
    price: Decimal


class Declined(holdfast.DoNotRetry):
    def __init__(self, code: int) -> None:
        super().__init__("declined")
        self.code = code


@holdfast.task(timeout=4, attempts=5, pauses=(8, 32), at_once=2)
def charge(order: str, price: Decimal = Decimal(1)) -> Receipt:
    return Receipt(order, price)


@holdfast.task(attempts=3, pauses=(0.001, 0.001))
def flaky(receipt: Receipt, *, failures: int) -> Any:
    attempt = holdfast.TaskAttempt.current()
    heard.put(attempt)
    if failures < 0:
        raise Declined(failures)
    if attempt.number <= failures:
        raise ValueError("down")
    return {"lock": threading.Lock(), "huge": "x" * (8 << 20), "large": "x" * 1_000_000}.get(receipt.id, receipt)


@holdfast.task(timeout=0.05, attempts=1_000, pauses=(0.001, 0.001), at_once=2)
def block() -> None:
    gate.wait()


async def sleep() -> int:
    heard.put("begun")
    try:
        return await asyncio.sleep(3600, 1)
    finally:
        heard.put("cancelled")


dream = holdfast.task(name="dream", at_once=300)(sleep)
nap = holdfast.task(name="nap", timeout=1, attempts=1)(sleep)


class Buyer(holdfast.Actor, type="buyer"):
    notes: list[str] = []

    def _note(self, what: Any) -> None:
        self.notes.append(str(what))
        heard.put(what)

    def run(self) -> None:
        steps.get_nowait()(self)

    def twice(self, number: int) -> int:
        if number < 0:
            raise ValueError("negative")
        self.notes.append("twice")
        return 2 * number

    def buy(self, size: int) -> Receipt:
        self.notes.append("bought")
        return Receipt("x" * size, Decimal("1.50"))

    @holdfast.internal
    def got(self, number: int) -> None:
        self._note(number)

    @holdfast.internal
    def got_for(self, tag: Receipt, number: Optional[float], *, more: str = "") -> None:
        self._note("%s %s%s" % (tag.id, number, more))

    @holdfast.internal
    def got_any(self, what: Any) -> None:
        self._note(what)

    @holdfast.internal
    def got_bare(self, what):  # noqa: ANN001, ANN201
        self._note(what)

    @holdfast.internal
    def charged(self, receipt: Receipt) -> None:
        self._note(receipt)

    @holdfast.internal
    async def done(self) -> None:
        self._note("done")

    @holdfast.internal
    def failed(self, error: Exception) -> None:
        self._note("%s: %s%s" % (type(error).__name__, error, getattr(error, "code", "")))

    @holdfast.internal
    def cancel(self, why: Any) -> None:
        self._note("cancel: %s" % why)


# Or other tests' private hosts would run them.
CLASSES = (defined.pop("buyer"),)
TASKS = {each.name: defined_tasks.pop(each.name) for each in (charge, flaky, block, dream, nap)}


class BuyerCase(unittest.TestCase):
    def setUp(self) -> None:
        for known in mock.patch.dict(defined), mock.patch.dict(defined_tasks, TASKS):
            known.start()
            self.addCleanup(known.stop)
        for left in steps, heard:
            while not left.empty():
                left.get()
