"""What a task may do in a worker without a wrong result or a hang."""
import asyncio
import unittest
from multiprocessing.managers import SyncManager
from typing import Any

import holdfast
from holdfast.futures import PoolExecutor

from .host import starts_hosts

ITEMS = [iter([1]), iter([]), iter([3]), iter([4])]  # next() raises StopIteration for the second


class InEachWorker:
    m: Any

    def test_no_map_takes_stop_iteration_for_an_end(self: Any) -> None:
        host, _, port = self.m._host.python.rpartition(":")
        standard = SyncManager((host, int(port)), self.m._host.key)
        standard.connect()
        with PoolExecutor(self.m, 1) as executor, self.m.Pool(1, int) as own, standard.Pool(1) as other:
            maps = [lambda size: executor.map(next, ITEMS, chunksize=size),
                    lambda size: own.imap(next, iter(ITEMS), size)]
            for pool in own, other:
                maps += [lambda size, pool=pool: pool.starmap(next, list(zip(ITEMS)), size)]
                maps += [lambda size, run=run: run(next, ITEMS, size)
                         for run in (pool.map, pool.imap, pool.imap_unordered)]
            for number, run in enumerate(maps):
                for size in 1, 2:
                    with self.subTest(map=number, size=size), self.assertRaisesRegex(RuntimeError, "StopIteration"):
                        list(run(size))
            self.assertRaises(StopIteration, own.apply, next, [ITEMS[1]])

    def test_nor_does_one_for_asyncio(self: Any) -> None:
        async def run() -> None:
            async with holdfast.aio.Manager(self.m.address, self.m._host.key) as m, m.Pool(1) as pool:
                with self.assertRaisesRegex(RuntimeError, "StopIteration"):
                    await pool.map(next, ITEMS, 4)
                with self.assertRaisesRegex(RuntimeError, "StopIteration"):
                    [each async for each in pool.imap(next, ITEMS, 4)]
        asyncio.run(run())


@starts_hosts
class OfAPrivateHostTest(InEachWorker, unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.m = holdfast.Manager()
        cls.addClassCleanup(cls.m.shutdown)
