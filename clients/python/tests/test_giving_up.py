"""A wait that a task gives up takes nothing, also if the host has already answered."""
import asyncio
import itertools
import unittest
from typing import Any, Tuple

import holdfast
from holdfast import aio

from .host import HOST, KEY
from .test_names import fresh

LATEST_S = 20
# the type and its arguments, and the operation and its arguments
TAKING = [("Queue", (), op, ()) for op in ("get", "get_many", "lease", "lease_many")] + [
    (kind, size, op, size)
    for kind, size in (("Lock", ()), ("RLock", ()), ("Semaphore", (2,)), ("BoundedSemaphore", (2,)))
    for op in ("acquire", "lease")
] + [("RWLock", (), op, ()) for op in ("acquire_read", "acquire_write", "lease_read", "lease_write")]


class GivingUpTest(unittest.IsolatedAsyncioTestCase):
    async def test_a_wait_that_is_given_up_takes_nothing(self) -> None:
        async with aio.Manager(HOST, KEY) as manager:
            with holdfast.Manager(HOST, KEY) as other:
                for case, way in itertools.product(TAKING, ("wait_for", "cancel", "cancel after the answer")):
                    with self.subTest(case=case, way=way):
                        await self.give_up(manager, other, case, way)

    async def give_up(self, manager: Any, other: Any, case: Tuple[Any, ...], way: str) -> None:
        kind, size, op, args = case
        name, mode = fresh("scarce"), "_write" if kind == "RWLock" else ""
        own = await getattr(manager.named(name), kind)(*size)
        blocking = getattr(other.named(name), kind)(*size)  # the loop reads no answer during its calls
        units = range(size[0] if size else 1)

        def supply() -> None:
            for _ in units:
                if kind == "Queue":
                    blocking.put("job")
                else:
                    getattr(blocking, "release" + mode)()

        if kind != "Queue":
            for _ in units:
                getattr(blocking, "acquire" + mode)()
        task = asyncio.ensure_future(getattr(own, op)(*args))
        while not (await own.describe())["waiting"]:
            self.assertFalse(task.done())
        if way == "cancel after the answer":
            supply()
        if way != "wait_for":
            task.cancel()
        with self.assertRaises((asyncio.TimeoutError, asyncio.CancelledError)):
            await asyncio.wait_for(task, 0.001)
        if way != "cancel after the answer":
            supply()
        self.assertTrue(await getattr(own, "get" if kind == "Queue" else "acquire" + mode)(*size, timeout=LATEST_S))
