"""What a task may do in a worker without a wrong result or a hang."""
import asyncio
import contextlib
import functools
import multiprocessing
import os
import signal
import subprocess
import sys
import unittest
from multiprocessing.managers import SyncManager
from typing import Any

import holdfast
from holdfast.futures import PoolExecutor

from .attached import attached
from .host import starts_hosts
from .programs import said_by

ITEMS = [iter([1]), iter([]), iter([3]), iter([4])]  # next() raises StopIteration for the second


def terminated() -> Any:
    child = multiprocessing.get_context("fork").Process(target=signal.pause)
    child.start()
    child.terminate()  # at once: the child may not have run a line yet
    child.join(20)
    child.kill()
    return child.exitcode


def interrupted() -> Any:
    child = os.fork()
    if not child:
        os._exit(signal.getsignal(signal.SIGINT) is signal.default_int_handler)
    ignores = "import signal, sys; sys.exit(signal.getsignal(signal.SIGINT) == signal.SIG_IGN)"
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), subprocess.call([sys.executable, "-S", "-c", ignores])


def crashes_once(children: Any) -> str:
    if children.qsize():
        return "again"
    child = multiprocessing.get_context("fork").Process(target=signal.pause)
    child.start()
    children.put(child.pid)
    os._exit(1)


class InEachWorker:
    m: Any
    host: Any

    def assert_maps_fail(self: Any, pool: Any, *more: Any) -> None:
        maps = [functools.partial(run, next, ITEMS) for run in (pool.map, pool.imap, pool.imap_unordered)]
        for number, run in enumerate([*maps, functools.partial(pool.starmap, next, list(zip(ITEMS))), *more]):
            for size in 1, 2:
                with self.subTest(map=number, size=size), self.assertRaisesRegex(RuntimeError, "StopIteration"):
                    list(run(size))
        self.assertRaises(StopIteration, pool.apply, next, [ITEMS[1]])

    def test_no_map_takes_stop_iteration_for_an_end(self: Any) -> None:
        with PoolExecutor(self.m, 1) as executor, self.m.Pool(1, int) as pool:
            self.assert_maps_fail(pool, lambda size: executor.map(next, ITEMS, chunksize=size),
                                  lambda size: pool.imap(next, iter(ITEMS), size))

    def test_nor_does_one_for_asyncio(self: Any) -> None:
        async def run() -> None:
            async with holdfast.aio.Manager(self.m.address, self.host.key) as m, m.Pool(1) as pool:
                with self.assertRaisesRegex(RuntimeError, "StopIteration"):
                    await pool.map(next, ITEMS, 4)
                with self.assertRaisesRegex(RuntimeError, "StopIteration"):
                    [each async for each in pool.imap(next, ITEMS, 4)]
        asyncio.run(run())

    def test_its_processes_get_the_usual_signals(self: Any) -> None:
        with self.m.Pool(1) as pool:
            self.assertEqual([-signal.SIGTERM] * 5, [pool.apply(terminated) for _ in range(5)])
            self.assertEqual((1, 0), pool.apply(interrupted))

    def test_its_processes_do_not_hide_that_the_worker_is_lost(self: Any) -> None:
        children = self.m.Queue()
        self.addCleanup(lambda: [os.kill(each, signal.SIGKILL) for each in children.drain()])
        with self.m.Pool(1) as pool:
            self.assertEqual("again", pool.apply_async(crashes_once, [children]).get(30))


@starts_hosts
class OfAPrivateHostTest(InEachWorker, unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.m = holdfast.Manager()
        cls.addClassCleanup(cls.m.shutdown)
        cls.host = cls.m._host
        cls.m.Pool(1).terminate()  # starts the worker


@starts_hosts
class OfTheCommandTest(InEachWorker, unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        private = stack.enter_context(holdfast.Manager())
        cls.host = private._host
        cls.m = stack.enter_context(holdfast.Manager(cls.host.bridge, cls.host.key))
        worker = stack.enter_context(attached(cls.host, "", "--processes", "1"))
        worker.until_ready()

    def test_nor_does_a_map_of_the_standard_library(self) -> None:
        host, _, port = self.host.python.rpartition(":")
        standard: Any = SyncManager((host, int(port)), self.host.key)
        standard.connect()
        with standard.Pool(1) as pool:
            self.assert_maps_fail(pool)

    def test_its_programs_do_not_wait_for_input(self) -> None:
        with self.m.Pool(1) as pool:
            self.assertEqual(b"", pool.apply(subprocess.check_output, [["cat"]], {"timeout": 20}))


class OfAConsumerTest(unittest.TestCase):
    def test_a_signal_right_after_the_fork_is_not_lost(self) -> None:
        self.assertEqual(str(-signal.SIGTERM), said_by("""
            import os, signal
            os.register_at_fork(after_in_child=lambda: signal.raise_signal(signal.SIGTERM))
            from holdfast import sigterm

            class Loop:
                def stop(self): pass

            loop = Loop()
            sigterm.stops(loop)
            print(os.waitstatus_to_exitcode(os.waitpid(os.fork() or os._exit(0), 0)[1]))
            """))
