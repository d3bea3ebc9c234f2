"""The pool for asyncio."""
import asyncio
import multiprocessing
import unittest

import holdfast
from holdfast import aio

from .host import starts_hosts
from .marks import release

MARKS = [release]


def prepare(value):
    global added
    added = value


def add(number):
    return number + added


def wait_for(address, key, event):
    with holdfast.Manager(address, key) as m:
        return m.find(event).wait(30)


def nested(address, key, with_asyncio):
    """A task that uses a pool itself, when the other worker is busy, too."""
    async def use():
        async with aio.Manager(address, key) as m, m.Pool(1) as pool:
            return await pool.apply(abs, (-1,))
    with holdfast.Manager(address, key) as m:
        both = m.named("both").Barrier(2)
        both.wait(30)
        if with_asyncio:
            result = asyncio.run(use())
        else:
            pool = m.Pool(1)
            answer = pool.apply_async(abs, (-2,))
            pool.close()
            pool.join()
            result = answer.get()
        both.wait(30)
        return result


@starts_hosts
class PoolTest(unittest.TestCase):
    def test_its_methods(self):
        async def use():
            async with aio.Manager() as m:
                async with m.Pool(2) as pool:
                    self.assertEqual([3, 2, 1, 0], await pool.map(abs, range(-3, 1)))
                    self.assertEqual([1, 4, 27], await pool.starmap(pow, [(1, 1), (2, 2), (3, 3)], chunksize=2))
                    self.assertEqual(8, await pool.apply(pow, (2, 3)))
                    self.assertEqual(3, await pool.apply(int, ("11",), {"base": 2}))
                    self.assertEqual(list(range(50)), [one async for one in pool.imap(abs, range(0, -50, -1), 3)])
                    self.assertEqual(set(range(50)), {one async for one in pool.imap_unordered(abs, range(50))})
                    with self.assertRaises(ZeroDivisionError):
                        await pool.apply(divmod, (1, 0))
                with self.assertRaisesRegex(ValueError, "not running"):
                    await pool.apply(abs, (1,))
                async with m.Pool(2, prepare, (100,)) as pool:
                    self.assertEqual([100, 101], await pool.map(add, range(2)))
                await self.without_waiting(m)
                async with m.Pool(2) as pool:
                    for with_asyncio, result in (True, 1), (False, 2):
                        tasks = pool.starmap_async(nested, [(m.address, m._host.key, with_asyncio)] * 2, 1)
                        self.assertEqual([result] * 2, await tasks.get(30))
        asyncio.run(use())

    async def without_waiting(self, m):
        pool, told = m.Pool(2), []
        results = [pool.apply_async(pow, (2, 3), callback=told.append), pool.map_async(abs, [-1, -2]),
                   pool.starmap_async(divmod, [(1, 0)], error_callback=lambda error: told.append(type(error)))]
        self.assertRaises(ValueError, results[0].successful)
        pool.close()
        await pool.join()
        self.assertEqual([True, True, False], [each.successful() for each in results])
        self.assertEqual((8, [1, 2], {8, ZeroDivisionError}), (await results[0], await results[1].get(), set(told)))
        async with m.Pool(2) as pool:
            go = await m.Event()
            waiting = pool.apply_async(wait_for, (m.address, m._host.key, go._at.name))
            with self.assertRaises(multiprocessing.TimeoutError):
                await waiting.get(0)
            await go.set()
            self.assertTrue(await waiting)


if __name__ == "__main__":
    unittest.main()
