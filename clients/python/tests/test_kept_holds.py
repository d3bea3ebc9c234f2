"""A helper's locks outlive the task that asyncio has made for it, and a list in pages is whole or fails."""
import asyncio
import unittest
from typing import Any, Awaitable, Callable, Dict

import holdfast
from holdfast import aio
from holdfast.pages import Pages

from .host import HOST, KEY

LATEST_S = 20
WAYS: Dict[str, Callable[[Any], Awaitable[Any]]] = {
    "gather": asyncio.gather,
    "gather with a slower part": lambda helper: asyncio.gather(helper, asyncio.sleep(0.05)),
    "gather in gather": lambda helper: asyncio.gather(asyncio.gather(helper)),
    "gather in wait_for": lambda helper: asyncio.wait_for(asyncio.gather(helper), LATEST_S),
    "wait_for in gather": lambda helper: asyncio.gather(asyncio.wait_for(helper, LATEST_S)),
    "shield": asyncio.shield,
}


class GatheredHelpersTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.m = await aio.Manager(HOST, KEY).connect()
        self.addAsyncCleanup(self.m.shutdown)
        self.lock = self.m.named(self.id()).Lock()

    async def asyncTearDown(self) -> None:
        await self.lock.drop()

    async def helper(self) -> None:
        await self.lock.acquire()

    async def test_the_caller_holds_what_its_helper_has_returned_with(self) -> None:
        for name, way in WAYS.items():
            with self.subTest(name):
                await way(self.helper())
                for _ in range(3):  # a release would take two round trips
                    self.assertTrue(await self.lock.locked())
                await self.lock.release()

    async def test_a_helper_that_returns_after_gather_has_failed_releases_its_lock(self) -> None:
        acquired, failed = asyncio.Event(), asyncio.Event()

        async def late() -> None:
            await self.helper()
            acquired.set()
            await failed.wait()

        async def fail() -> None:
            await acquired.wait()
            raise KeyError

        with self.assertLogs("holdfast"):
            with self.assertRaises(KeyError):
                await asyncio.gather(late(), fail())
            failed.set()
            self.assertTrue(await self.lock.acquire(timeout=LATEST_S))
        await self.lock.release()


class ChangingSequenceTest(unittest.TestCase):
    def read(self, sequence: Any, op: str, after_page: Callable[[], Any]) -> Any:
        pages = Pages(sequence._at.type, op, (), holdfast.TooLarge("it does not fit"))
        for call in iter(pages.next_call, None):
            is_page = call[0] == "range_before"
            pages.answered(sequence.range_before(call[1], 1) if is_page else sequence._call(*call))
            if is_page:
                after_page()
        return pages.whole()

    def test_a_change_between_two_pages_fails_the_read(self) -> None:
        with holdfast.Manager(HOST, KEY) as m:
            items, numbers = m.list([1, 2, 3]), m.Array("i", [1, 2, 3])
            for sequence, op in (items, "copy"), (items, "get_slice"), (numbers, "tolist"):
                with self.subTest(op):
                    self.assertEqual(self.read(sequence, op, lambda: None), list(sequence[:]))
                    self.assertRaisesRegex(RuntimeError, "changed while", self.read, sequence, op, sequence.reverse)
