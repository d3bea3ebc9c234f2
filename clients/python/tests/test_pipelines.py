"""Pipelines keep guards, and one that ends early strands no item."""
import asyncio
import unittest
from typing import Any

import holdfast
from holdfast import aio

from .host import HOST, KEY
from .test_names import fresh

LATEST_S = 20


class PipelinesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.m = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.m.shutdown)

    def test_a_lost_lock_guards_nothing(self) -> None:
        stock, held = self.m.Counter(), self.m.named(fresh("lock")).Lock().lease(60)
        with self.m.pipeline() as later:
            self.assertEqual(1, later(holdfast.guarded(stock, held)).add().result())
            held.release()
            self.assertRaises(holdfast.StaleToken, later(holdfast.guarded(stock, held)).add)

    def test_an_interrupted_pipeline_gives_items_back(self) -> None:
        jobs, hits = self.m.Queue(), self.m.Counter()
        jobs.put("first")
        with self.assertRaises(KeyboardInterrupt), self.m.pipeline() as later:
            later(jobs).get(), later(jobs).get(timeout=LATEST_S)
            later(jobs).qsize().result()
            later(hits).add()
            raise KeyboardInterrupt
        self.assertEqual(("first", 1), (jobs.get(timeout=LATEST_S), hits.get()))

    def test_after_an_error_nothing_waits_for_an_item(self) -> None:
        jobs = self.m.Queue()
        with self.assertRaises(ZeroDivisionError), self.m.pipeline() as later:
            item = later(jobs).get(timeout=LATEST_S)
            raise ZeroDivisionError
        self.assertRaises(holdfast.Cancelled, item.result)


class AsyncioPipelinesTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        asyncio.get_running_loop().set_debug(False)  # which takes long for thousands of calls
        self.m = await aio.Manager(HOST, KEY).connect()
        self.addAsyncCleanup(self.m.shutdown)

    async def test_a_lost_lock_guards_nothing(self) -> None:
        stock, held = await self.m.Counter(), await self.m.named(fresh("lock")).Lock().lease(60)
        async with self.m.pipeline() as later:
            self.assertEqual(1, await aio.guarded(later(stock), held).add())
            await held.release()
            self.assertRaises(holdfast.StaleToken, later(aio.guarded(stock, held)).add)

    async def test_a_cancelled_pipeline_gives_items_back(self) -> None:
        async def take(jobs: Any, where: str, has_sent: asyncio.Event) -> None:
            async with self.m.pipeline() as later:
                answers = [later(jobs).get(), later(jobs).get()]
                has_sent.set()
                if where == "at an answer":
                    await answers[1]
                elif where == "in the block":
                    await asyncio.Event().wait()

        for where in "at an answer", "in the block", "at the end":
            jobs, has_sent = await self.m.Queue(), asyncio.Event()
            await jobs.put("first")
            task = asyncio.ensure_future(take(jobs, where, has_sent))
            await has_sent.wait()
            self.assertEqual(0, await jobs.qsize())
            task.cancel()
            await asyncio.wait([task], timeout=LATEST_S)
            self.assertTrue(task.cancelled(), where)
            self.assertEqual("first", await jobs.get(timeout=LATEST_S), where)
            await jobs.put("second")
            self.assertEqual("second", await jobs.get(timeout=LATEST_S), where)

    async def test_after_an_error_nothing_waits_for_an_item(self) -> None:
        jobs = await self.m.Queue()
        with self.assertRaises(ZeroDivisionError):
            async with self.m.pipeline() as later:
                item = later(jobs).get(timeout=LATEST_S)
                raise ZeroDivisionError
        with self.assertRaises(holdfast.Cancelled):
            await item

    async def test_it_takes_any_number_of_items(self) -> None:
        jobs = await self.m.Queue()
        async with self.m.pipeline() as later:
            for number in range(1_500):
                later(jobs).put(number)
            items = [later(jobs).get() for _ in range(1_500)]
        self.assertEqual(list(range(1_500)), [await item for item in items])
