"""A `with` block or a hold that ends on another thread, or in another task, for every kind of lock."""
import asyncio
import contextlib
import itertools
import threading
import unittest
import uuid
from concurrent.futures import ThreadPoolExecutor
from typing import Any, AsyncIterator, Callable, Dict, Iterator, Tuple
from unittest import mock

import holdfast
from holdfast import aio

from .host import HOST, KEY
from .programs import LATEST_S

KINDS = "Lock", "RLock", "Semaphore", "BoundedSemaphore", "Condition", "read", "write"


def locks(manager: Any, kind: str) -> Tuple[Any, Any]:
    """A new lock, and the lock that it excludes."""
    named = manager.named("moved-%s" % uuid.uuid4())
    if kind in ("read", "write"):
        both = named.RWLock()
        return getattr(both, kind), both.write
    lock = getattr(named, kind)()
    return lock, lock


def block(lock: Any) -> Iterator[None]:
    with lock:
        yield


def stacked(lock: Any) -> Iterator[None]:
    with contextlib.ExitStack() as stack:
        stack.enter_context(lock)
        yield


def leased(lock: Any) -> Iterator[None]:
    with lock.lease(600) as held:
        yield
        held.renew(600)


def by_hand(lock: Any) -> Iterator[None]:
    lock.acquire()
    yield
    lock.release()


def is_free(lock: Any) -> bool:
    return bool(lock.acquire(timeout=0)) and lock.release() is None


def elsewhere(function: Callable[..., Any], *args: Any) -> Any:
    """Runs it on a thread that has ended afterwards."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(function, *args).result(LATEST_S)


class ThreadsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.m = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.m.shutdown)
        self.pool, over = ThreadPoolExecutor(2), threading.Event()
        self.pool.submit(over.wait)  # so the other thread gets all jobs
        self.addCleanup(self.pool.shutdown)
        self.addCleanup(over.set)

    def test_a_generator_releases_on_another_thread_and_excludes_the_next_job_of_its_first(self) -> None:
        for kind, idiom in itertools.product(KINDS, (block, stacked, leased, by_hand)):
            with self.subTest(kind=kind, idiom=idiom.__name__):
                lock, rival = locks(self.m, kind)
                request = idiom(lock)
                self.pool.submit(next, request).result()
                self.assertFalse(self.pool.submit(is_free, rival).result())
                next(request, None)
                self.assertTrue(elsewhere(is_free, rival))

    def test_a_block_and_a_hold_outlive_their_thread(self) -> None:
        def begin(stack: contextlib.ExitStack, lock: Any, is_hold: bool, witness: Any) -> None:
            stack.enter_context(lock.lease(600) if is_hold else lock)
            witness.acquire()

        cases = [(contextlib.ExitStack(), *locks(self.m, kind), is_hold, locks(self.m, "Lock")[0])
                 for kind in KINDS for is_hold in (False, True)]
        for stack, lock, _, is_hold, witness in cases:
            elsewhere(begin, stack, lock, is_hold, witness)
        for stack, lock, rival, is_hold, witness in cases:
            with self.subTest(lock=repr(lock), is_hold=is_hold), witness:  # which the end of the thread has released
                self.assertFalse(is_free(rival))
                stack.close()
                self.assertTrue(is_free(rival))

    def test_a_block_of_an_unnamed_lock_outlives_its_thread(self) -> None:
        for lock in self.m.Lock(), self.m.RLock(), self.m.Condition(), self.m.Semaphore():
            request = block(lock)
            elsewhere(next, request)
            self.assertFalse(is_free(lock))
            next(request, None)
            self.assertTrue(is_free(lock))

    def test_each_reader_ends_its_own_block(self) -> None:
        lock, _ = locks(self.m, "read")

        def reader() -> Iterator[Any]:
            with lock:
                while True:
                    yield lock.held().token
        readers: Dict[Any, int] = {each: self.pool.submit(next, each).result() for each in (reader(), reader())}
        for each, token in readers.items():
            self.assertEqual(token, next(each))
            each.close()

    def test_the_body_of_a_context_manager_still_holds_its_lock(self) -> None:
        condition, _ = locks(self.m, "Condition")

        def use() -> None:
            with contextlib.contextmanager(block)(condition):
                self.assertTrue(is_free(condition))
                self.assertFalse(condition.wait(0) or elsewhere(is_free, condition))
        use()
        self.pool.submit(use).result()

    def test_the_jobs_of_a_single_thread_share_its_locks(self) -> None:
        lock, _ = locks(self.m, "RLock")
        with ThreadPoolExecutor(1) as thread:
            thread.submit(lock.__enter__)
            self.assertTrue(thread.submit(is_free, lock).result())

    def test_nobody_releases_the_block_of_another(self) -> None:
        lock, _ = locks(self.m, "Lock")
        other = block(lock)
        with self.assertRaises(holdfast.NotOwner), lock:
            lock.release()
            self.pool.submit(next, other).result()
        self.assertRaises(holdfast.NotOwner, lock.release)
        self.assertFalse(is_free(lock))
        next(other, None)

    def test_a_hold_that_has_ended_leaves_the_next_alone(self) -> None:
        lock, _ = locks(self.m, "Lock")
        with lock.lease() as ended:
            pass
        with lock:
            self.assertRaises(holdfast.NotOwner, elsewhere, ended.release)

    def test_only_so_many_claims_are_remembered(self) -> None:
        permits = self.m.named("moved-%s" % uuid.uuid4()).Semaphore(5)
        loose: Dict[Any, None] = {}
        with mock.patch.multiple("holdfast.holders", MOST_LOOSE=2, _loose=loose):
            holds = [elsewhere(permits.lease) for _ in range(5)]
            self.assertEqual(2, len(loose))
            for each in holds:
                elsewhere(each.release)
        self.assertEqual((5, {}), (permits.available(), loose))


async def async_block(lock: Any) -> AsyncIterator[None]:
    async with lock:
        yield


async def async_stacked(lock: Any) -> AsyncIterator[None]:
    async with contextlib.AsyncExitStack() as stack:
        await stack.enter_async_context(lock)
        yield


async def async_leased(lock: Any) -> AsyncIterator[None]:
    async with await operation(lock, "lease")(lease=600) as held:
        yield
        await held.renew(600)


def operation(lock: Any, name: str) -> Any:
    return getattr(lock.lock, "%s_%s" % (name, lock.side)) if hasattr(lock, "side") else getattr(lock, name)


class TasksTest(unittest.IsolatedAsyncioTestCase):
    async def test_a_generator_releases_in_another_task(self) -> None:
        async def begin(request: Any, witness: Any) -> None:
            await request.__aenter__()
            await witness.acquire()

        async with aio.Manager(HOST, KEY) as m:
            for kind, idiom in itertools.product(KINDS, (async_block, async_stacked, async_leased)):
                with self.subTest(kind=kind, idiom=idiom.__name__):
                    (lock, rival), (witness, _) = locks(m, kind), locks(m, "Lock")
                    request = contextlib.asynccontextmanager(idiom)(lock)
                    await asyncio.create_task(begin(request, witness))
                    async with witness:  # which the end of the task has released
                        self.assertFalse(await operation(rival, "acquire")(timeout=0))
                    await request.__aexit__(None, None, None)
                    self.assertTrue(await operation(rival, "acquire")(timeout=0))

    async def test_a_hold_gives_back_all_its_permits(self) -> None:
        async with aio.Manager(HOST, KEY) as m:
            permits = m.named("moved-%s" % uuid.uuid4()).Semaphore(3)
            async with await permits.lease(2):
                self.assertEqual(1, await permits.available())
            self.assertEqual(3, await permits.available())
