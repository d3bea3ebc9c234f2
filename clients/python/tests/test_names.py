"""A proxy that was asked for by name means the name; one that came as a value means one object."""
import asyncio
import os
import pickle
import queue
import random
import shutil
import tempfile
import threading
import unittest

import holdfast
from holdfast import aio

from .host import HOST, KEY, starts_hosts
from .marks import release
from .test_restarts import Served


def fresh(what):
    return "%s-%d" % (what, random.randrange(1 << 60))


class NamesTest(unittest.TestCase):
    def setUp(self):
        self.m = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.m.shutdown)

    def replace(self, name):
        self.m.find(name).drop()
        return self.m.named(name).Counter(100)

    def test_a_name_means_its_present_object(self):
        name = fresh("hits")
        hits, found = self.m.named(name).Counter(), self.m.find(name)
        self.replace(name)
        self.assertEqual((101, 102, 103), (hits.add(), found.add(), pickle.loads(pickle.dumps(hits)).add()))

    def test_a_pinned_proxy_and_a_reference_mean_one_object(self):
        name = fresh("hits")
        hits = self.m.named(name).Counter(5)
        pinned, value = holdfast.pinned(hits), self.m.list([hits])[0]
        self.assertEqual((5, 5, 5), (pinned.get(), value.get(), pickle.loads(pickle.dumps(value)).get()))
        self.replace(name)
        for proxy in (pinned, value, pickle.loads(pickle.dumps(pinned))):
            self.assertRaises(holdfast.ObjectGone, proxy.get)
        self.assertEqual(100, holdfast.pinned(self.m.find(name)).get())

    def test_what_somebody_dropped_is_not_made_again(self):
        jobs = self.m.named(fresh("jobs")).Queue()
        jobs.drop()
        self.assertRaises(holdfast.NoSuchObject, jobs.get)

    def test_an_object_is_found_without_its_options(self):
        for kind, options in (("Topic", (5, 100)), ("Semaphore", (3,)), ("BoundedSemaphore", (3,)), ("Counter", (7,)),
                              ("Latch", (2,)), ("Limiter", (5, 60)), ("Barrier", (2, None, 9)), ("Value", ("d", 1.5)),
                              ("Array", ("i", [1]))):
            with self.subTest(kind):
                make = getattr(self.m.named(fresh(kind)), kind)
                made = make(*options).describe()
                self.assertEqual(made["incarnation"], make().describe()["incarnation"])
                self.assertEqual(made["options"], make(options[0]).describe()["options"])
                self.assertRaises(holdfast.WrongType, make, "b" if isinstance(options[0], str) else 1)

    def test_options_change_in_place_and_times_are_seconds(self):
        name = fresh("mails")
        mails = self.m.named(name).Limiter(1, per=3600)
        mails.acquire()
        self.assertEqual({"limit": 3, "per_ms": 7_200_000}, mails.change_options(limit=3, per=7200))
        self.assertEqual(2, self.m.named(name).Limiter(1, per=3600).available())
        self.assertEqual(4, mails.change_options({"limit": 4})["limit"])

    def expire(self, name):
        """Lets an object end as if it had been idle."""
        self.m.find(name).expire_after(0.001, idle=True)
        with self.assertRaises(holdfast.NoSuchObject):
            while True:
                self.m.find(name)

    def test_an_object_that_ended_when_idle_is_made_again_by_the_next_call(self):
        name = fresh("visitor")
        seen = self.m.named(name, idle_ttl=3600).list(["start"])
        seen.append("a")
        self.assertLessEqual({"ttl_ms": 3_600_000, "ttl_idle": True}.items(), seen.describe().items())
        self.expire(name)
        self.assertEqual((["start"], 3_600_000), (seen.copy(), seen.describe()["ttl_ms"]))
        self.expire(name)
        with self.m.pipeline() as later:
            later(seen).append("b")
        self.assertEqual(["start", "b"], seen.copy())
        self.expire(name)
        with self.m.batch() as together:
            together(seen).append("c")
        self.assertEqual(["start", "c"], seen.copy())

    def test_so_it_is_with_asyncio(self):
        async def use():
            async with aio.Manager(HOST, KEY) as m:
                name = fresh("visitor")
                hits = m.named(name, idle_ttl=3600).Counter()
                self.assertEqual(1, await hits.add())
                self.expire(name)
                self.assertEqual(1, await hits.add())
                self.expire(name)
                async with m.pipeline() as later:
                    count = later(await hits).add()
                self.assertEqual(1, await count)
        asyncio.run(use())

    def test_an_object_with_a_fixed_time_to_live_is_not_made_again(self):
        name = fresh("offer")
        offer = self.m.named(name, ttl=3600).Counter()
        self.assertFalse(offer.describe()["ttl_idle"])
        self.expire(name)
        self.assertRaises(holdfast.NoSuchObject, offer.get)
        self.assertRaises(TypeError, self.m.named, name, ttl=1, idle_ttl=1)

    def test_a_watch_says_that_it_goes_on_at_another_object(self):
        name = fresh("hits")
        hits = self.m.named(name).Counter()
        changes, pinned = holdfast.watch(hits), holdfast.watch(holdfast.pinned(hits))
        self.assertEqual([holdfast.State] * 2, [type(next(changes)), type(next(pinned))])
        hits.add()
        self.assertEqual([1, 1], [next(changes).parts["value"], next(pinned).parts["value"]])
        self.replace(name)
        successor = next(changes)
        self.assertIsInstance(successor, holdfast.Successor)
        self.assertEqual(100, successor.facts[-1].parts["value"])
        hits.add()
        self.assertEqual(101, next(changes).parts["value"])
        self.assertRaises(holdfast.ObjectGone, next, pinned)

    def test_an_object_without_a_name_that_is_gone(self):
        numbers = self.m.list()
        self.m.find(numbers._at.name).drop()
        with self.assertRaisesRegex(LookupError, "live in the memory of their host"):
            numbers.append(1)

    def test_asyncio(self):
        async def use():
            async with aio.Manager(HOST, KEY) as m:
                name = fresh("hits")
                hits = await m.named(name).Counter(5)
                pinned, value = aio.pinned(hits), (await (await m.list([hits])).copy())[0]
                changes = aio.watch(hits)
                self.assertIsInstance(await changes.__anext__(), holdfast.State)
                self.assertEqual((5, 5), (await pinned.get(), await value.get()))
                await hits.drop()
                await (await m.named(name).Counter(100)).add()
                self.assertEqual(101, await hits.get())
                self.assertIsInstance(await changes.__anext__(), holdfast.Successor)
                for proxy in (pinned, value):
                    with self.assertRaises(holdfast.ObjectGone):
                        await proxy.get()
        asyncio.run(use())


@release
@starts_hosts
class ForgetfulHostTest(unittest.TestCase):
    """A host that keeps nothing on its disk is started again."""

    def setUp(self):
        directory = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, directory, True)
        self.host = Served(directory, "--in-memory")
        self.addCleanup(lambda: self.host.kill())
        with open(os.path.join(directory, "authkey"), "rb") as file:
            self.key = file.read().strip()

    def restart(self):
        self.host.kill()
        self.host.start()

    def test_objects_are_made_again(self):
        """Both clients, because a start of a host takes long."""
        with holdfast.Manager(self.host.at, self.key) as m:
            ages, unnamed, news = m.named("ages").dict(ann=41), m.list([1]), queue.SimpleQueue()
            changes = holdfast.watch(ages)
            news.put(next(changes))
            watching = threading.Thread(target=lambda: news.put(next(changes)))
            watching.start()
            hits = m.named("hits").Counter(5)
            asyncio.run(self.use_asyncio())
            ages["bob"] = 39
            self.assertEqual({"ann": 41, "bob": 39}, ages.copy())
            with m.batch() as together:
                count = together(hits).add()
            self.assertEqual(6, count.result())
            with self.assertRaisesRegex(LookupError, "host, which was restarted"):
                unnamed.append(2)
            self.assertEqual([holdfast.State, holdfast.Successor], [type(news.get(timeout=30)) for _ in range(2)])
            watching.join()
            ages.drop()  # by somebody, not by a restart
            self.assertRaises(holdfast.NoSuchObject, ages.copy)

    async def use_asyncio(self):
        async with aio.Manager(self.host.at, self.key) as m:
            prices, unnamed = await m.named("prices").dict(plum=1), await m.list([1])
            visits = await m.named("visits").Counter(5)
            self.restart()
            await prices.set("apple", 3)
            self.assertEqual({"plum": 1, "apple": 3}, await prices.copy())
            async with m.batch() as together:
                count = together(visits).add()
            self.assertEqual(6, count.result())
            with self.assertRaisesRegex(LookupError, "host, which was restarted"):
                await unnamed.append(2)


if __name__ == "__main__":
    unittest.main()
