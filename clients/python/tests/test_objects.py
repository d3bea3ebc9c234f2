"""Proxies behave like the Python types, and can more."""
import asyncio
import copy
import multiprocessing.pool
import pickle
import queue
import random
import threading
import unittest

import holdfast
from holdfast import aio, aio_pool, aio_proxies, pool, proxy

from . import cases
from .host import HOST, KEY


class Own:
    """A class that nobody promised is data."""


class ObjectsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.m = holdfast.Manager(HOST, KEY)

    @classmethod
    def tearDownClass(cls):
        cls.m.shutdown()

    def same(self, local, shared, expression, **names):
        """The expression has the same value or error for both."""
        def outcome(x):
            try:
                value = eval(expression, {}, dict(names, x=x))
                return repr(sorted(value, key=repr) if isinstance(value, set) else value)
            except Exception as error:
                return type(error).__name__
        self.assertEqual(outcome(local), outcome(shared), expression)

    def test_lists(self):
        local = [3, 1, 2, 2]
        shared = self.m.list(local)
        for expression in ("x[0]", "x[-1]", "x[9]", "x[1:3]", "x[::-1]", "len(x)", "2 in x", "9 in x", "x + [5]",
                           "x * 2", "2 * x", "list(x)", "list(reversed(x))", "x.index(2)", "x.index(2, 3)",
                           "x.index(9)", "x.count(2)", "x.append(7)", "x.pop()", "x.pop(0)", "x.insert(1, 9)",
                           "x.extend(range(3))", "x.remove(9)", "x.remove(99)", "x.reverse()", "x.sort(reverse=True)",
                           "x[:]", "x.__setitem__(0, 'a')", "x.__setitem__(slice(1, 3), [5])", "x.__delitem__(0)",
                           "x.sort()", "x.__delitem__(slice(0, 2))", "x.copy()", "[y for y in x]", "x.clear()",
                           "x.pop()", "str(x)"):
            self.same(local, shared, expression)
        shared += "ab"
        shared *= 2
        self.assertEqual(["a", "b", "a", "b"], shared[:])
        with self.assertRaisesRegex(TypeError, "key function"):
            shared.sort(key=len)
        large = self.m.list(range(2500))
        self.assertEqual(list(range(2500)), list(large))

    def test_dicts(self):
        local = {"a": 1, (1, 2): "b", None: 2.5}
        shared = self.m.dict(local)
        for expression in ("x['a']", "x['z']", "x[(1, 2)]", "x[[]]", "len(x)", "'a' in x", "list(x)", "list(x.items())",
                           "list(x.keys())", "list(x.values())", "x.get('z')", "x.get('z', 3)", "x.pop('z')",
                           "x.pop('z', None)", "x.pop('a')", "x.setdefault('s', 1)", "x.update({'u': 1}, v=2)",
                           "x.update([('w', 1)])", "x.popitem()", "x.__setitem__('k', [1])", "x.__delitem__('k')",
                           "x.__delitem__('k')", "x | {'m': 1}", "{'m': 1} | x", "list(reversed(x))", "x.copy()",
                           "str(x)", "x.clear()", "x.popitem()", "x.update(1)"):
            self.same(local, shared, expression)
        shared |= {"a": [1, {"b": []}]}
        shared.at("a", 1, "b").append(5)
        shared.at("a")[0] = 2
        self.assertEqual({"a": [2, {"b": [5]}]}, copy.deepcopy(shared))
        self.assertEqual(([5], 2, True), (shared.at("a", 1)["b"], len(shared.at("a")), 2 in shared.at("a")))

    def test_sets(self):
        local = {1, 2, 3}
        shared = self.m.set(local)
        for expression in ("len(x)", "1 in x", "sorted(x)", "x | {9}", "x & {1}", "x - {1}", "{1, 9} - x", "x ^ {1, 9}",
                           "x.add(4)", "x.remove(9)", "x.discard(9)", "x.union([7], [8])", "x.intersection([1, 2])",
                           "x.difference([1])", "x.update([5], [6])", "x.issubset(range(9))", "x.isdisjoint([0])",
                           "x.intersection_update([1, 2, 5])", "x.difference_update([5])", "sorted(x)", "x.copy()"):
            self.same(local, shared, expression)
        shared |= {7}
        shared -= {1}
        self.assertEqual({2, 7}, set(shared))

    def test_values_arrays_and_namespaces(self):
        value, array, space = self.m.Value("i", 1), self.m.Array("d", [1, 2]), self.m.Namespace(x=1)
        value.value += 4
        array[0] = 7.5
        space.x += 1
        space.items = []  # no name is taken
        self.assertEqual((5, 5, [7.5, 2.0], 2, []), (value.value, value.get(), list(array), space.x, space.items))
        self.assertEqual(3, holdfast.operations_of(space).increment("x"))
        del space.x
        with self.assertRaises(AttributeError):
            space.x

    def test_queues(self):
        jobs = self.m.Queue(2)
        jobs.put(1)
        jobs.put_nowait([2])
        for late in (lambda: jobs.put(3, timeout=0.01), lambda: jobs.put(3, block=False), lambda: jobs.put_nowait(3)):
            self.assertRaises(queue.Full, late)
        self.assertEqual((1, [2], True, 0), (jobs.get(), jobs.get(False), jobs.empty(), jobs.qsize()))
        for late in (lambda: jobs.get(timeout=0.01), lambda: jobs.get(False), jobs.get_nowait):
            self.assertRaises(queue.Empty, late)
        jobs.put("job")
        lent = jobs.lease(lease=20)
        self.assertEqual(("job", 1), (lent["item"], lent["count"]))
        jobs.release(lent["id"])
        jobs.acknowledge(jobs.lease()["id"])
        jobs.task_done(), jobs.task_done()
        self.assertIsNone(jobs.join())
        jobs.shutdown()
        self.assertRaises(holdfast.ShutDown, jobs.put, 1)

    def test_conditions_events_and_barriers(self):
        condition, event, barrier, log = self.m.Condition(), self.m.Event(), self.m.Barrier(2), self.m.list()

        def other():
            barrier.wait()
            event.wait()
            with condition:
                log.append(1)
                condition.notify_all()
        thread = threading.Thread(target=other)
        thread.start()
        barrier.wait()
        with condition:
            self.assertFalse(condition.wait(0.01))
            event.set()
            self.assertTrue(condition.wait_for(lambda: len(log) == 1, timeout=20))
        thread.join()
        self.assertEqual((2, 0, False), (barrier.parties, barrier.n_waiting, barrier.broken))
        barrier.abort()
        self.assertRaises(threading.BrokenBarrierError, barrier.wait)
        lock = self.m.RLock()
        with lock, lock, self.m.Condition(lock) as got:
            self.assertTrue(got)

    def test_named_locks_belong_to_a_thread(self):
        name = "lock-%d" % random.randrange(1 << 60)
        lock = self.m.named(name).Lock()
        with lock:
            outcomes = []
            thread = threading.Thread(target=lambda: outcomes.append(lock.acquire(False)))
            thread.start()
            thread.join()
            self.assertEqual([False], outcomes)
            with holdfast.Manager(HOST, KEY) as other:
                self.assertFalse(other.named(name).Lock().acquire(timeout=0.01))
        self.assertRaises(holdfast.NotOwner, lock.release)

    def test_a_later_holder_shuts_out_an_earlier_one(self):
        lock = self.m.named("lock-%d" % random.randrange(1 << 60)).Lock()
        stock, told = self.m.Counter(10), queue.SimpleQueue()
        early = lock.lease(lease=2)  # long enough for the next call on a busy machine
        early.on_lost(told.put)
        holdfast.guarded(stock, early).add(-1)
        self.assertEqual("expired", told.get(timeout=20))
        with lock.lease() as late:
            self.assertGreater(late.token, early.token)
            holdfast.guarded(stock, late).add(-1)
            with self.assertRaises(holdfast.StaleToken):
                holdfast.guarded(stock, early).add(-1)
            late.renew()
        self.assertEqual((8, "expired", "released"), (stock.get(), early.lost, late.lost))

    def test_read_write_locks(self):
        lock = self.m.RWLock()
        with lock.read:
            self.assertEqual((1, False), (lock.readers(), lock.writing()))
        with lock.write:
            self.assertTrue(lock.writing())

    def test_deadlines(self):
        with self.assertRaises(TimeoutError):
            holdfast.within(self.m.Queue(), 0.05).get()

    def test_pipelines(self):
        numbers = self.m.dict({number: number * 2 for number in range(300)})
        with self.m.pipeline() as later:
            answers = [later(numbers).get(number) for number in range(300)]
            self.assertEqual(20, answers[10].result())
        self.assertEqual([number * 2 for number in range(300)], [answer.result() for answer in answers])
        with self.assertRaises(KeyError):
            with self.m.pipeline() as later:
                later(numbers).pop("missing")

    def test_pipelines_have_any_length(self):
        entries, hits = self.m.dict({number: [number] for number in range(10)}), self.m.Counter()
        with self.m.pipeline() as later:
            for number in range(12_000):
                last = later(entries).get(number % 10) if number % 2 else later(hits).add()
        self.assertEqual(([9], 6_000), (last.result(), hits.get()))
        jobs = self.m.Queue()
        with self.m.pipeline() as later:
            items = [later(jobs).get() for _ in range(3_000)]  # they all wait, and leave room for what they wait for
            puts = [later(jobs).put(number) for number in range(6_000)]
        self.assertEqual((list(range(3_000)), None, 3_000), ([item.result() for item in items], puts[0].result(),
                                                             jobs.qsize()))

    def test_a_lost_lock_guards_nothing(self):
        stock = self.m.Counter(10)
        with self.m.named("lock-%d" % random.randrange(1 << 60)).Lock().lease() as held:
            holdfast.guarded(stock, held).add(-1)
            held._end("expired")
            with self.assertRaisesRegex(holdfast.StaleToken, "no longer held .expired"):
                holdfast.guarded(stock, held).add(-1)
        self.assertEqual(9, stock.get())

    def test_batches(self):
        prices = self.m.dict(plum=1)
        with holdfast.batch(prices) as together:
            together["apple"] = 3
            count = together.length()
        self.assertEqual(2, count.result())
        with self.assertRaises(KeyError):
            with holdfast.batch(prices) as together:
                together.clear()
                together.pop("pear")
        self.assertEqual({"plum": 1, "apple": 3}, prices.copy())

    def test_watches_and_topics(self):
        prices = self.m.dict(plum=1)
        changes = holdfast.watch(prices, timeout=0.5)
        first = next(changes)
        self.assertIsInstance(first, holdfast.State)
        prices["apple"] = 3
        change = next(changes)
        self.assertEqual((first.number + 1, "apple"), (change.number, change.parts["key"]))
        self.assertEqual([], list(changes))
        news = self.m.Topic()
        news.subscribe("me")
        for number in range(3):
            news.publish(number)
        self.assertEqual([0, 1, 2], list(news.follow("me", timeout=0.05)))
        self.assertEqual([], list(news.follow("me", timeout=0.01)))

    def test_a_slow_reader_of_a_busy_topic_follows_the_advice_of_the_gap(self):
        news = self.m.Topic(history=1)
        news.drop_unread(True)
        news.subscribe("me")
        news.publish_many([1, 2])
        self.assertRaisesRegex(holdfast.Gap, "repeat the call with skip_lost", next, news.follow("me"))
        reader = news.follow("me", skip_lost=True)
        for number in 4, 6, 8:
            news.publish_many([number - 1, number])
            self.assertEqual(number, next(reader))
        self.assertEqual([8], news.read(1, skip_lost=True)["messages"])

        async def follow():
            async with aio.Manager(HOST, KEY) as m:
                topic = await m.Topic(history=1)
                await topic.drop_unread(True)
                await topic.subscribe("me")
                await topic.publish_many([1, 2])
                return [each async for each in topic.follow("me", 0, skip_lost=True)]
        self.assertEqual([2], asyncio.run(follow()))

    def test_what_cannot_be_opened_stays_where_it_is(self):
        jobs = self.m.Queue()
        jobs.put(Own())
        for _ in range(2):
            with self.assertRaisesRegex(pickle.UnpicklingError, "Own.*instances=True"):
                jobs.get(timeout=5)
        with holdfast.Manager(HOST, KEY, instances=True) as trusting:
            self.assertIsInstance(trusting.find(jobs._at.name).get(timeout=5), Own)

    def test_proxies_are_values(self):
        inner, outer = self.m.list([1]), self.m.dict()
        outer["inner"] = [inner]
        outer["inner"][0].append(2)
        self.assertEqual([1, 2], inner[:])
        self.assertEqual(inner, outer["inner"][0])
        self.assertEqual(1, len({inner, outer["inner"][0]}))
        self.assertEqual(inner, pickle.loads(pickle.dumps(inner)))
        self.assertNotIn(KEY, pickle.dumps(inner))
        outer["all"] = self.m.list(inner)
        self.assertEqual([1, 2], outer["all"][:])

    def test_a_durable_dict_refuses_a_list_without_a_name(self):
        name = "carts-%d" % random.randrange(1 << 60)
        carts = self.m.named(name).dict()
        with self.assertRaisesRegex(holdfast.BadArguments, "a reference to an object without a name"):
            carts["ann"] = self.m.list()
        self.assertEqual({}, carts.copy())
        carts["ann"], carts["bob"] = [], self.m.named(name + "-bob").list([1])
        self.assertEqual(([], [1]), (carts["ann"], carts["bob"][:]))

    def test_names(self):
        name = "ages-%d" % random.randrange(1 << 60)
        ages = self.m.named(name).dict(ann=41)
        self.assertEqual({"ann": 41}, self.m.named(name).dict(bob=1).copy())  # it is there already
        self.assertEqual(ages, self.m.find(name))
        self.assertRaises(TypeError, self.m.named(name).list)
        self.assertEqual(["ann"], list(getattr(self.m, name)()))
        ages.drop()
        self.assertRaises(LookupError, self.m.find, name)
        with self.assertRaisesRegex(ValueError, "no type is called 'Nothing'"):
            self.m.Nothing()

    def test_what_a_manager_says_about_itself(self):
        self.assertEqual("<Manager at %s>" % HOST, repr(self.m))
        pyproject = (cases.CONTRACT.parent / "python" / "pyproject.toml").read_text(encoding="utf-8")
        self.assertIn('version = "%s"' % holdfast.__version__, pyproject)

    # ---------------------------------------------------------------- asyncio

    def test_both_clients_have_the_same_names(self):
        def names(kind):
            return {name for name in dir(kind) if name[0] != "_"}
        same = {name for name in holdfast.__all__ if not isinstance(getattr(holdfast, name), type)}
        self.assertEqual(set(), same - set(dir(aio)))
        pairs = [(holdfast.Manager, aio.Manager), (holdfast.Held, aio.Held), (pool.Pool, aio_pool.Pool),
                 (multiprocessing.pool.AsyncResult, aio_pool.AsyncResult)]
        pairs += [(kind, aio_proxies.classes[type_]) for type_, kind in proxy.classes.items()]
        missing = {kind.__name__: names(kind) - names(other) for kind, other in pairs if names(kind) - names(other)}
        self.assertEqual({"Value": {"value"},  # get() and set(): an attribute cannot be awaited
                          "Pool": {"Process", "runs_in_workers"}}, missing)  # not for programs

    def test_a_second_event_loop(self):
        m = aio.Manager(HOST, KEY)

        async def use():
            hits = await m.Counter()
            return await hits.add()

        async def enter():
            async with m:
                return await use()
        self.assertEqual([1, 1], [asyncio.run(enter()) for _ in range(2)])
        loop = asyncio.new_event_loop()
        try:
            loop.run_until_complete(m.connect())
            with self.assertRaisesRegex(RuntimeError, "belongs to another event loop"):
                asyncio.run(use())
            loop.run_until_complete(m.shutdown())
        finally:
            loop.close()

    def test_asyncio_pipelines(self):
        async def use():
            async with aio.Manager(HOST, KEY) as m:
                hits, ages = await m.Counter(), await m.dict(ann=41)
                async with m.pipeline() as later:
                    answers = [later(hits).add() for _ in range(6_000)]
                    age = later(ages).get("ann")
                self.assertEqual((1, 6_000, 41), (await answers[0], await answers[-1].result(), await age))
                with self.assertRaises(KeyError):
                    async with m.pipeline() as later:
                        later(ages).pop("bob")
                with self.assertRaisesRegex(TypeError, "belongs to the task"):
                    later(await m.Lock())
        asyncio.run(use())

    def test_asyncio_programs_hear_of_lost_locks(self):
        async def use():
            async with aio.Manager(HOST, KEY) as m:
                held, told = await m.named("lock-%d" % random.randrange(1 << 60)).Lock().lease(0.2), asyncio.Queue()
                self.assertEqual((held["token"], None), (held.token, held.lost))
                held.on_lost(told.put_nowait)
                self.assertEqual("expired", await asyncio.wait_for(told.get(), 20))
                with self.assertRaises(holdfast.StaleToken):
                    await aio.guarded(await m.Counter(), held).add()
        asyncio.run(use())

    def test_asyncio(self):
        asyncio.run(self.use_asyncio())

    async def use_asyncio(self):
        async with aio.Manager(HOST, KEY) as m:
            ages, jobs, lock = await m.dict(ann=41), m.Queue(1), m.named("aio-%d" % random.randrange(1 << 60)).Lock()
            await jobs.put(await ages.get("ann"))
            with self.assertRaises(queue.Full):
                await jobs.put(1, timeout=0.01)
            async for job in jobs:
                self.assertEqual(41, job)
                break
            async with lock:
                other = asyncio.ensure_future(lock.acquire(timeout=0.05))
                self.assertFalse(await other)  # a task of its own
            await ages.update(bob=1)
            await ages.set("list", [])
            await ages.at("list").append(ages)
            self.assertEqual(1, await (await ages.get("list"))[0].get("bob"))
            condition = m.Condition(lock)
            async with condition:
                self.assertFalse(await condition.wait(0.01))
            async with holdfast.batch(ages) as together:
                together.delete("list")
                count = together.length()
            self.assertEqual(2, count.result())
            async for change in aio.watch(ages, timeout=1):
                self.assertIsInstance(change, holdfast.State)
                break
            with self.assertRaises(TimeoutError):
                await holdfast.within(await m.Queue(), 0.05).get()
            self.assertEqual([1, 5], await asyncio.gather(m.Counter().add(), m.Value("i", 5).get()))
            self.assertRaises(TypeError, pickle.dumps, ages)


if __name__ == "__main__":
    unittest.main()
