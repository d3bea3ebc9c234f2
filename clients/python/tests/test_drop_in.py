"""holdfast.Manager does for a program's own classes what CPython's manager does."""
import asyncio
import contextlib
import multiprocessing
import os
import pickle
import sqlite3
import sys
import tempfile
import threading
import unittest
from multiprocessing import managers
from typing import Any

import holdfast
from holdfast import aio
from holdfast.private_jvm import pauses
from holdfast.workers import threads

from . import drop_in
from .attached import attached
from .drop_in import LATEST_S, Boss, Clerk, office
from .host import HOST, KEY, starts_hosts

SHOP = "import holdfast\nfrom tests.drop_in import office\nOffice = office(holdfast.Manager)\n"


def locked_by(manager: Any, directory: str) -> Any:
    database = manager.Database()
    database.open(os.path.join(directory, "db"))
    database.execute("begin exclusive")
    return database


def write_to(directory: str, timeout: float = LATEST_S) -> None:
    with contextlib.closing(sqlite3.connect(os.path.join(directory, "db"), timeout=timeout)) as own:
        own.execute("begin exclusive")


@starts_hosts
class TableTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls) -> None:
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        cls.standard = stack.enter_context(office(managers.SyncManager)(ctx=multiprocessing.get_context("fork")))
        cls.private = stack.enter_context(office(holdfast.Manager)())
        cls.host = stack.enter_context(holdfast.Manager())._host
        stack.enter_context(attached(cls.host, SHOP, "--processes", "1", code="shop:Office")).until_ready()
        client = office(holdfast.Manager, has_classes=False)
        cls.shared = stack.enter_context(client(cls.host.bridge, cls.host.key))
        cls.trusting = stack.enter_context(client(cls.host.bridge, cls.host.key, instances=True))

    def test_each_program_sees_what_it_sees_with_cpython(self) -> None:
        for program in drop_in.PROGRAMS + drop_in.WITH_INSTANCES:
            expected = list(program(self.standard))
            for kind in "private", "shared" if program in drop_in.PROGRAMS else "trusting":
                with self.subTest(program.__name__, host=kind):
                    self.assertEqual(expected, list(program(getattr(self, kind))))

    def test_so_does_a_worker_that_outlives_its_manager(self) -> None:
        for manager in multiprocessing.get_context("fork").Manager, holdfast.Manager:
            self.assertEqual([1, "", 0], list(drop_in.worker_that_outlives_its_manager(manager)))

    def test_the_table_has_every_proxy_class(self) -> None:
        self.assertLessEqual({each[3].__name__ for each in managers.SyncManager._registry.values()},
                             {"AutoProxy", *(each + "Proxy" for each in drop_in.STANDARD)})

    def test_proxies_of_one_object_are_equal_in_a_worker(self) -> None:
        m = self.shared
        for make in m.Queue, m.Clerk, m.Counter:
            boss, listener = m.Boss(), make()
            for each in make(), listener, listener:
                boss.subscribe(each)
            self.assertEqual((2, 2), boss.unsubscribe(listener))
            self.assertEqual(listener, m.Boss(listener).get())
        self.assertEqual(5, boss.run(drop_in.call, m.Counter(2), "add", 3))

    def test_an_exception_is_still_a_failed(self) -> None:
        with self.assertRaises(holdfast.Failed) as caught:
            self.shared.Boss().run(drop_in.throw, sqlite3.OperationalError("locked"))
        for error in caught.exception, pickle.loads(pickle.dumps(caught.exception)):
            self.assertIsInstance(error, sqlite3.OperationalError)
            self.assertEqual(("OperationalError", "locked", ("locked",)), (error.type, error.message, error.arguments))
        with self.assertRaises(holdfast.Failed):
            self.shared.Boss().run(exec, "import wave; raise wave.Error()", {})
        self.assertNotIn("wave", sys.modules)
        with self.assertRaises(holdfast.Failed) as caught:
            self.shared.Boss().run(drop_in.throw, holdfast.Unavailable("of a call inside the method"))
        self.assertNotIsInstance(caught.exception, holdfast.Unavailable)

    def test_a_registered_proxy_can_do_what_other_proxies_can(self) -> None:
        shelf, jobs = self.shared.Shelf(), self.shared.Jobs()
        with self.shared.pipeline() as later:
            for number in range(50):
                later(shelf).append(number)
        self.assertEqual(list(range(50)), holdfast.pinned(shelf)[:])
        self.assertRaises((holdfast.Unknown, holdfast.Timeout), holdfast.within(jobs, 0.05).get)
        self.assertEqual(0, jobs.qsize())
        self.assertIsInstance(shelf, holdfast.proxies.Remote)
        shelf.drop()
        self.assertRaises(LookupError, len, shelf)

    def test_a_named_object_is_not_dropped_by_mistake(self) -> None:
        boss = self.shared.named("boss").Boss()
        self.assertRaisesRegex(holdfast.BadArguments, "batch_", boss.batch, 1)
        self.assertRaises(holdfast.BadArguments, boss.drop)
        self.assertEqual(("batch 1", True), (boss.batch_(1), boss.run(bool, boss)))
        self.shared.named("clerk").Clerk()
        self.assertIs(False, self.shared.find("clerk").fired)

    def test_an_object_of_the_host_refuses_the_own_code_of_its_proxy_type(self) -> None:
        class Folded(managers.DictProxy):
            def __setitem__(self, key: str, value: Any) -> None:
                super().__setitem__(key.lower(), value)

        kind = office(holdfast.Manager, False)
        kind.register("Namespace", proxytype=drop_in.ClerkProxy)
        kind.register("folded", proxytype=Folded)
        with kind(self.host.bridge, self.host.key) as m:
            self.assertRaisesRegex(TypeError, "ClerkProxy, but the object is the host's own", m.Namespace().fire)
            m.named("folded").dict(a=1)
            for entries in m.folded(), pickle.loads(pickle.dumps(m.folded())):
                with self.assertRaisesRegex(TypeError, "Folded, but the object is the host's own dict"):
                    entries["B"] = 2
                self.assertEqual({"a": 1}, entries.copy())

    def test_a_private_host_admits_nobody_else(self) -> None:
        self.assertRaises(holdfast.Denied, holdfast.Manager, self.private.address, b"the key of another program")

    def test_a_worker_frees_an_object_with_its_last_proxy(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            database = locked_by(self.shared, directory)
            self.assertRaises(sqlite3.OperationalError, write_to, directory, 0)
            del database
            self.shared.host.status()
            write_to(directory)


def count_later(counter: Any, pipe: Any) -> None:
    pipe.send(counter.add(pipe.recv()))


def await_end(host: Any) -> None:
    """Its directory goes last. Its JVM may stay for other hosts."""
    for waited in pauses():
        if not os.path.exists(host.directory):
            return
        assert waited < LATEST_S, "the host is still there"


@starts_hosts
class EndsTest(unittest.TestCase):
    def test_a_worker_frees_its_objects_when_it_loses_the_host(self) -> None:
        with tempfile.TemporaryDirectory() as directory, office(holdfast.Manager)(patience=0.1) as m:
            self.database = locked_by(m, directory)
            self.assertRaises(sqlite3.OperationalError, write_to, directory, 0)
            m._host.process.kill()
            write_to(directory)

    def test_start_takes_late_classes_and_a_dead_worker_gets_the_blame(self) -> None:
        m = office(holdfast.Manager)()
        self.addCleanup(m.shutdown)
        m.register("Late", Boss)
        m.start(sys.setrecursionlimit, [1234])
        boss = m.Late()
        self.assertEqual(1234, boss.run(sys.getrecursionlimit))
        self.assertRaises(multiprocessing.ProcessError, m.start, print)
        self.assertRaises(holdfast.Unknown, boss.run, os._exit, 1)
        with contextlib.suppress(LookupError):
            list(holdfast.watch(boss._id.remote, timeout=LATEST_S))
        self.assertRaisesRegex(LookupError, "^(?!.*host).*worker", boss.salary)

    def test_a_private_host_ends_with_its_last_proxy(self) -> None:
        m = office(holdfast.Manager)()
        host, clerk = m._host, m.Clerk()
        del m
        self.assertEqual(repr(Clerk()), str(clerk))
        del clerk
        self.assertFalse(os.path.exists(host.directory))
        self.assertEqual([False], [each.is_alive() for each in host.workers])

    def test_so_does_that_of_an_event_loop_when_its_last_call_has_ended(self) -> None:
        async def forget() -> None:
            m = await aio.Manager(lease=1).connect()
            host, event, waited = m._host, await m.Event(), asyncio.Queue()
            self.addCleanup(host.stop)
            asyncio.ensure_future(event.wait(2 * m._line.tick)).add_done_callback(waited.put_nowait)
            del m, event
            self.assertFalse((await waited.get()).result())
            await asyncio.to_thread(await_end, host)
        asyncio.run(forget())

    def test_a_child_with_a_proxy_keeps_it_running(self) -> None:
        for method in {"fork", "spawn"} & set(multiprocessing.get_all_start_methods()):
            m, (here, there) = holdfast.Manager(patience=1), multiprocessing.Pipe()
            child = multiprocessing.get_context(method).Process(target=count_later, args=(m.Counter(), there))
            child.start()
            host = m._host
            del m, there
            here.send(3)
            self.assertEqual(3, here.recv())
            child.join()
            await_end(host)


class TwoManagersTest(unittest.TestCase):
    def test_an_unpickled_proxy_belongs_to_its_own_manager(self) -> None:
        with holdfast.Manager(HOST, KEY) as first, holdfast.Manager(HOST, KEY) as second:
            for manager in first, second:
                lock = manager.named("drop-in-%d" % os.getpid()).Lock()
                lock.acquire()
                pickle.loads(pickle.dumps(lock)).release()
                self.assertFalse(lock.locked())
            lock.drop()

    def test_it_outlives_a_manager_that_it_has_only_borrowed(self) -> None:
        with holdfast.Manager(HOST, KEY) as first:
            pickled = pickle.dumps(first.Counter(4))
        with holdfast.Manager(HOST, KEY):
            counter = pickle.loads(pickled)
        self.addCleanup(counter._line.close)
        self.assertEqual(4, counter.get())


class CallerThreadsTest(unittest.TestCase):
    def test_beyond_the_limit_the_longest_idle_thread_ends(self) -> None:
        callers, used = threads.CallerThreads(), []
        self.addCleanup(callers.close)
        for caller in [*range(threads.MOST_IDLE_CALLERS + 1), 1]:
            callers.run(caller, lambda: used.append(threading.current_thread()))
        used[0].join(LATEST_S)
        self.assertEqual((False, used[1]), (used[0].is_alive(), used[-1]))


class HelperTasksTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.m = await aio.Manager(HOST, KEY).connect()
        self.addAsyncCleanup(self.m.shutdown)
        self.lock = self.m.named("helper-%d" % os.getpid()).Lock()

    async def asyncTearDown(self) -> None:
        await self.lock.drop()

    async def helper(self, depth: int = 0) -> bool:
        return await (asyncio.wait_for(self.helper(depth - 1), LATEST_S) if depth else self.lock.acquire(timeout=0))

    async def test_wait_for_leaves_the_lock_to_its_caller(self) -> None:
        for depth in 1, 2, 0:
            self.assertTrue(await self.helper(depth))
            for _ in range(3):  # a release would take two round trips
                self.assertFalse(await asyncio.create_task(self.helper()))
            await self.lock.release()

    async def test_a_task_of_the_program_releases_it_with_a_warning(self) -> None:
        for depth in 0, 1:
            with self.assertLogs("holdfast") as logs:
                task = asyncio.create_task(self.helper(depth))
                self.assertTrue(await asyncio.wait_for(task, LATEST_S))
                self.assertTrue(await self.lock.acquire(timeout=5))
            self.assertIn("a task ended while it held", logs.output[0])
            await self.lock.release()
