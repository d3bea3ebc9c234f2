"""Makes batches over the keys and the durable objects of ClientBatchesTest."""
import asyncio
import sys
import unittest
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

import holdfast
import holdfast.aio

BRIDGE, KEY = ("127.0.0.1", int(sys.argv[1].split(":")[1])), sys.argv[2].encode()
check = unittest.TestCase()


@dataclass
class Line:
    sku: str
    count: int


class Order(holdfast.Actor, type="order"):
    """Gives its types to the proxies of the Java class."""

    def add(self, line: Line | dict[str, Any]) -> Line:
        raise NotImplementedError


def transfer(m: Any, together: Any, amount: int) -> list[holdfast.Answer[int]]:
    return [together(m.actor("account", "python-to")).pay(amount),
            together(m.actor("account", "python-from")).pay(-amount, "transfer")]


def results(answers: list[holdfast.Answer[Any]]) -> list[Any]:
    return [each.result() for each in answers]


def with_threads(m: holdfast.Manager) -> None:
    with check.assertRaisesRegex(holdfast.Failed, "left"), m.batch() as together:
        transfer(m, together, 99)
    with holdfast.idempotent(m.batch(), "shared") as together:
        answers = transfer(m, together, 4)
    check.assertEqual([4, 6], results(answers), "the batch that Java has made")
    with check.assertRaises(holdfast.BadArguments), holdfast.idempotent(m.batch(), "shared") as together:
        transfer(m, together, 5)
    with holdfast.idempotent(m.batch(), "own") as together:
        answers = transfer(m, together, 1)
    check.assertEqual([5, 5], results(answers))
    check.assertEqual(5, holdfast.idempotent(m.find("till-python"), "call").pay(5))

    order = m.actor(Order, "python")
    with holdfast.idempotent(holdfast.batch(order), "one") as calls:
        calls.cancel(7)
        line = calls.add({"sku": "tea", "count": 1})
    with holdfast.idempotent(m.batch(), "mixed") as together:
        together(order).release()
        milk = together(order).add(line={"sku": "milk", "count": 1})
        answers = [line, together(order).add(milk),
                   together(m.find("till-python")).pay(amount=1), together(m.find("till-python")).credit_line()]
    check.assertEqual([Line("tea", 2), Line("milk", 3), 6, Decimal(0)], results(answers))
    check.assertEqual(["cancelled 7", "tea", "released", "milk", "milk"], order.notes())


async def with_asyncio() -> None:
    async with holdfast.aio.Manager(BRIDGE, KEY) as m:
        with check.assertRaisesRegex(holdfast.Failed, "left"):
            async with m.batch() as together:
                transfer(m, together, 99)
        async with holdfast.idempotent(m.batch(), "aio") as together:
            answers = transfer(m, together, 2)
        check.assertEqual([7, 3], results(answers))
        check.assertEqual(5, await holdfast.idempotent(await m.find("till-aio"), "call").pay(5))
        async with holdfast.batch(holdfast.idempotent(m.actor(Order, "aio"), "one")) as calls:
            line = calls.add({"sku": "tea", "count": 1})
        check.assertEqual(Line("tea", 2), line.result())
        check.assertEqual(["tea"], await m.actor("order", "aio").notes())
        check.assertEqual(7, await m.actor("account", "python-to").balance())


for _ in range(2):  # the second connection only repeats
    with holdfast.Manager(BRIDGE, KEY) as manager:
        with_threads(manager)
    asyncio.run(with_asyncio())
print("all answers fit")
