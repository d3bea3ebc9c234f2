"""An item that cannot be opened stops no others, and is the one that is set aside."""
import asyncio
import collections
import datetime
import pickle
import unittest

import holdfast
import holdfast.aio

from .host import HOST, KEY


class Job:
    """No plain data."""

    def __init__(self, number: int) -> None:
        self.number = number


class Outdated(Job):
    """Its own code refuses what was stored."""

    def __setstate__(self, state: object) -> None:
        raise ValueError("too old")


class UnreadableTest(unittest.TestCase):
    def setUp(self) -> None:
        self.manager = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.manager.shutdown)
        self.jobs = self.manager.Queue(max_deliveries=1)

    def test_after_lease_the_bad_item_is_set_aside(self) -> None:
        self.jobs.put_many([Job(1), "good"])
        with self.assertRaises(pickle.UnpicklingError):
            self.jobs.lease()
        self.assertTrue(self.jobs.set_aside())
        self.assertEqual((0, ["good"]), (self.jobs.leased(), self.jobs.drain()))
        letter, = self.jobs.dead_letters()
        self.assertIsInstance(letter["item"], holdfast.Unreadable)
        self.assertIn("test_unreadable.Job", letter["error"])
        self.assertEqual("dead", self.jobs.job(1)["state"])

    def test_after_get_many_the_bad_item_is_set_aside(self) -> None:
        self.jobs.put_many(["a", Job(1), "b"])
        with self.assertRaises(pickle.UnpicklingError):
            self.jobs.get_many()
        self.assertTrue(self.jobs.set_aside())
        self.assertEqual(["a", "b"], self.jobs.get_many())

    def test_lease_many_returns_the_others_as_they_are(self) -> None:
        shared = {"long": "x" * 100}
        good = [shared, datetime.date(2030, 1, 2), collections.OrderedDict(a=shared), collections.deque([1]), {1, 2},
                ValueError("v"), bytearray(b"b")]
        self.jobs.put_many([[shared, Job(1)], *good, Job(2)])
        with self.assertLogs("holdfast", "WARNING"):
            leased = self.jobs.lease_many()
        self.assertEqual(repr(good), repr([each["item"] for each in leased]))
        self.assertEqual([], self.jobs.acknowledge_many([each["id"] for each in leased]))
        self.assertEqual([True, True, False], [self.jobs.set_aside() for _ in range(3)])

    def test_a_class_that_fails_by_itself_hides_no_instance_of_another(self) -> None:
        with holdfast.Manager(HOST, KEY, instances=True) as trusting:
            jobs = trusting.Queue()
            jobs.put_many([Job(1), Outdated(2), Job(3), jobs], delay=600)
            first, bad, third, proxy = (each["item"] for each in jobs.delayed_jobs())
            self.assertEqual((1, "too old", 3, 4), (first.number, str(bad.error), third.number, proxy.delayed()))

    def test_an_exception_is_kept_as_text(self) -> None:
        self.jobs.put("a")
        self.jobs.fail(self.jobs.lease()["id"], ValueError("no"))
        self.assertEqual("ValueError: no", self.jobs.take_dead_letter()["error"])

    def test_asyncio_does_the_same(self) -> None:
        async def main() -> None:
            async with holdfast.aio.Manager(HOST, KEY) as manager:
                jobs = manager.Queue()
                self.assertFalse(await jobs.set_aside())
                await jobs.put_many([Job(1), "good"])
                with self.assertRaises(pickle.UnpicklingError):
                    await jobs.lease()
                self.assertTrue(await jobs.set_aside())
                self.assertEqual((["good"], 1), (await jobs.drain(), len(await jobs.dead_letters())))

        asyncio.run(main())

    def test_a_lease_that_nobody_waits_for_any_more_does_not_count(self) -> None:
        async def main() -> None:
            async with holdfast.aio.Manager(HOST, KEY) as manager:
                jobs = manager.Queue(max_deliveries=1)
                await jobs.put("a")
                leasing = asyncio.ensure_future(jobs.lease())
                await asyncio.sleep(0)  # it is sent, and not answered yet
                leasing.cancel()
                self.assertEqual(1, (await jobs.lease(timeout=10))["count"])

        asyncio.run(main())
