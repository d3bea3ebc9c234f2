"""The pool for asyncio."""
import asyncio
import os
import unittest

from holdfast import aio


def prepare(value):
    global added
    added = value


def add(number):
    return number + added


@unittest.skipUnless(os.environ.get("HOLDFAST_COMMAND"), "HOLDFAST_COMMAND does not say how to start a host")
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
        asyncio.run(use())


if __name__ == "__main__":
    unittest.main()
