"""Many threads, tasks and processes use one manager: each gets its own answers."""
import asyncio
import collections
import concurrent.futures
import gc
import multiprocessing
import os
import queue
import random
import signal
import threading
import time
import unittest
import warnings

import holdfast
from holdfast import aio
from holdfast.sync import _take

from .host import HOST, KEY
from .seeds import SEED


def take_one(jobs, results):
    """Runs in a process that is started anew."""
    results.put((os.getpid(), jobs.get() * 2))


def raise_value(numbers, key):
    with numbers["lock"]:
        numbers[key] += 1
    return numbers[key]


class Interrupted(Exception):
    pass


class SharingTest(unittest.TestCase):
    def setUp(self):
        self.manager = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.manager.shutdown)

    def ask(self, entries, key, times):
        """Fails if an answer is another caller's."""
        for _ in range(times):
            value = entries[key]
            if value != [key] * 3:
                raise AssertionError("%r got %r" % (key, value))

    def test_64_threads_on_one_connection(self):
        entries = self.manager.dict({key: [key] * 3 for key in range(64)})
        with concurrent.futures.ThreadPoolExecutor(64) as threads:
            for done in [threads.submit(self.ask, entries, key, 30) for key in range(64)]:
                done.result()

    @unittest.skipUnless(hasattr(os, "fork"), "no fork here")
    def test_fork_while_other_threads_call(self):
        warnings.simplefilter("ignore", DeprecationWarning)  # that is what is tested
        entries = self.manager.dict({key: [key] * 3 for key in range(20)})
        over, failures = threading.Event(), []

        def busy(key):
            while not over.is_set():
                try:
                    self.ask(entries, key, 1)
                except BaseException as error:
                    failures.append(error)
                    return
        threads = [threading.Thread(target=busy, args=(key,)) for key in range(8)]
        for thread in threads:
            thread.start()
        for child in range(8, 16):
            pid = os.fork()
            if pid == 0:
                try:
                    self.ask(entries, child, 20)
                    os._exit(0)
                except BaseException as error:
                    os.write(2, repr(error).encode())
                    os._exit(1)
            self.assertEqual(0, os.waitpid(pid, 0)[1])
        over.set()
        for thread in threads:
            thread.join()
        self.assertFalse(failures)

    def test_proxies_go_to_processes_that_are_started_anew(self):
        context = multiprocessing.get_context("spawn")
        jobs, results = self.manager.Queue(), self.manager.Queue()
        worker = context.Process(target=take_one, args=(jobs, results))
        worker.start()
        jobs.put(21)
        self.assertEqual((worker.pid, 42), results.get(timeout=30))
        worker.join()

    def test_proxies_in_tasks_and_in_other_objects(self):
        numbers = self.manager.dict(a=0)
        numbers["lock"] = self.manager.Lock()
        environment = dict(os.environ)
        os.environ["HOLDFAST_AUTHKEY"] = KEY.decode()  # tasks do not carry the key
        try:
            with concurrent.futures.ProcessPoolExecutor(2, multiprocessing.get_context("spawn")) as processes:
                list(processes.map(raise_value, [numbers] * 10, ["a"] * 10))
        finally:
            os.environ.clear()
            os.environ.update(environment)
        self.assertEqual(10, numbers["a"])

    def test_an_interrupted_get_takes_nothing(self):
        jobs = self.manager.Queue()

        def interrupt(number, frame):
            raise Interrupted
        before = signal.signal(signal.SIGALRM, interrupt)
        try:
            for delay in (0.05, 0.001, 0.0005, 0.0001) * 5:
                try:
                    signal.setitimer(signal.ITIMER_REAL, delay)
                    while True:
                        try:
                            jobs.get(timeout=0.0005)
                        except queue.Empty:
                            pass
                except Interrupted:
                    pass
                jobs.put(delay)
                self.assertEqual(delay, jobs.get(timeout=10))
            self.assertTrue(jobs.empty())
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)
            signal.signal(signal.SIGALRM, before)

    def test_an_interrupted_thread_leaves_no_lock_behind(self):
        def interrupt(number, frame):
            raise Interrupted

        def use(lock):
            taken = []
            try:
                _take(lock, taken)
            finally:
                if True in taken:
                    lock.release()
        before = signal.signal(signal.SIGALRM, interrupt)
        try:
            for _ in range(100):
                lock = threading.Lock()
                with self.assertRaises(Interrupted):
                    signal.setitimer(signal.ITIMER_REAL, 0.0005)
                    while True:
                        use(lock)
                self.assertFalse(lock.locked())
        finally:
            signal.signal(signal.SIGALRM, before)

    def test_a_task_can_be_cancelled_at_any_point(self):
        asyncio.run(self.cancel_often())

    async def cancel_often(self):
        async with aio.Manager(HOST, KEY) as manager:
            jobs, lock = await manager.Queue(), await manager.Lock()
            got, wanted, chance = [], 400, random.Random(SEED)
            for number in range(wanted):
                await jobs.put(number)
                tasks = [asyncio.ensure_future(jobs.get()) for _ in range(3)]
                locker = asyncio.ensure_future(lock.acquire())
                await asyncio.sleep(chance.choice((0, 0, 0.0002, 0.0005, 0.001)))
                for task in tasks + [locker]:
                    task.cancel()
                for task in tasks:
                    try:
                        got.append(await task)
                    except asyncio.CancelledError:
                        pass
                try:
                    await locker
                    await lock.release()
                except asyncio.CancelledError:
                    pass  # if it had the lock already, that is undone
            while len(got) < wanted:
                got.append(await jobs.get(timeout=10))
            self.assertEqual([(number, 1) for number in range(wanted)], sorted(collections.Counter(got).items()))
            self.assertTrue(await lock.acquire(timeout=10))

    def test_objects_without_a_name_end_with_their_last_proxy(self):
        made = self.manager.dict()
        name, kept = made._at.name, self.manager.list([made])
        del made
        gc.collect()
        self.assertEqual(0, len(self.manager.find(name)))  # the list has it
        other = self.manager.dict()
        name = other._at.name
        del other
        gc.collect()
        until = time.monotonic() + 10
        with self.assertRaises(holdfast.NoSuchObject):
            while time.monotonic() < until:
                self.manager.find(name)
        self.assertEqual(1, len(kept))


if __name__ == "__main__":
    unittest.main()
