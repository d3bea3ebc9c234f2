"""A `with` block or a hold that ends on another thread, or in another task, for every kind of lock."""
import asyncio
import contextlib
import itertools
import sys
import threading
import unittest
import uuid
import weakref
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


def in_stack(stack: contextlib.ExitStack, lock: Any) -> None:
    stack.enter_context(lock)


def entered(stack: contextlib.ExitStack, lock: Any) -> None:
    lock.__enter__()
    stack.push(lock)


def as_hold(stack: contextlib.ExitStack, lock: Any) -> None:
    stack.enter_context(lock.lease(600))


def acquired(stack: contextlib.ExitStack, lock: Any) -> None:
    all(each.acquire() for each in [lock])  # in a generator that is over before the lock is released
    stack.callback(lock.release)


BEGINNINGS = in_stack, entered, as_hold, acquired


class Guard:
    """Has a lock for as long as it lives."""

    def __init__(self, begin: Any, lock: Any) -> None:
        self.stack = contextlib.ExitStack()
        begin(self.stack, lock)

    def __del__(self) -> None:
        self.stack.close()


def guarded(begin: Any, lock: Any) -> Iterator[Guard]:
    guard = Guard(begin, lock)
    yield guard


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

    def test_an_object_that_nobody_refers_to_ends_its_block(self) -> None:
        for kind, begin, make in itertools.product(KINDS, BEGINNINGS, (Guard, lambda *args: list(guarded(*args)))):
            with self.subTest(kind=kind, begin=begin.__name__, make=make.__name__):
                lock, rival = locks(self.m, kind)
                guard = make(begin, lock)
                self.assertFalse(elsewhere(is_free, rival))
                del guard
                self.assertTrue(elsewhere(is_free, rival))

    def test_a_tracer_changes_nothing(self) -> None:
        def trace(*event: Any) -> Any:
            return trace

        self.addCleanup(sys.settrace, sys.gettrace())
        self.pool.submit(sys.settrace, trace).result()
        sys.settrace(trace)
        self.test_an_object_that_nobody_refers_to_ends_its_block()
        self.test_a_generator_releases_on_another_thread_and_excludes_the_next_job_of_its_first()

    def test_a_generator_can_drop_its_guard(self) -> None:
        lock, rival = locks(self.m, "Lock")

        def steps() -> Iterator[bool]:
            guard = Guard(in_stack, lock)
            yield is_free(rival)
            del guard
            yield elsewhere(is_free, rival)
        self.assertEqual([False, True], list(steps()))

    def test_a_generator_does_not_inherit_the_lock_of_one_that_has_ended(self) -> None:
        lock, _ = locks(self.m, "RLock")

        def attempt() -> Iterator[bool]:
            yield lock.acquire(timeout=0)
        self.assertEqual([True], list(attempt()))
        for _ in range(10):  # its frame may get the same address
            self.assertEqual([False], self.pool.submit(list, attempt()).result())

    def test_the_jobs_of_a_thread_share_its_locks(self) -> None:
        def owns(lock: Any, kind: str) -> bool:
            return lock.held() is not None and (kind not in ("RLock", "Condition", "read", "write") or is_free(lock))

        with ThreadPoolExecutor(1) as single:
            for kind, begin, pool in itertools.product(KINDS, BEGINNINGS, (self.pool, single)):
                with self.subTest(kind=kind, begin=begin.__name__, is_single=pool is single):
                    (lock, rival), stack = locks(self.m, kind), contextlib.ExitStack()
                    pool.submit(begin, stack, lock).result()
                    self.assertTrue(pool.submit(owns, lock, kind).result())
                    pool.submit(stack.close).result()
                    self.assertTrue(is_free(rival))

    def test_the_jobs_of_different_tasks_share_no_block(self) -> None:
        async def excludes(run: Any, begin: Any, pool: ThreadPoolExecutor) -> bool:
            asyncio.get_running_loop().set_default_executor(pool)
            (lock, _), over = locks(self.m, "RLock"), threading.Event()
            pool.submit(over.wait)
            with contextlib.ExitStack() as stack:
                stack.callback(over.set)
                await run(begin, stack, lock)
                return not await run(is_free, lock)

        def in_default_executor(*call: Any) -> Any:
            return asyncio.get_running_loop().run_in_executor(None, *call)

        for begin in in_stack, entered, as_hold:
            for run, prefix in (asyncio.to_thread, ""), (in_default_executor, "asyncio"):
                with self.subTest(begin=begin.__name__, run=run.__name__):
                    self.assertTrue(asyncio.run(excludes(run, begin, ThreadPoolExecutor(2, prefix))))

    def test_the_next_job_of_a_thread_gets_a_hold_of_its_own(self) -> None:
        permits = self.m.named("moved-%s" % uuid.uuid4()).Semaphore(2)
        first, second = (self.pool.submit(permits.lease).result() for _ in range(2))
        self.assertNotEqual(first.token, second.token)
        lock, _ = locks(self.m, "Lock")
        with self.pool.submit(lock.lease).result():
            self.assertIsNone(self.pool.submit(lock.lease, timeout=0).result())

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

    async def test_an_open_block_keeps_no_variable_of_its_callers(self) -> None:
        async def begin(stack: contextlib.AsyncExitStack, lock: Any, variable: Any) -> AsyncIterator[None]:
            await stack.enter_async_context(lock)
            yield

        async with aio.Manager(HOST, KEY) as m:
            for kind in KINDS:
                with self.subTest(kind):
                    async with contextlib.AsyncExitStack() as stack:
                        variable = threading.Event()
                        kept = weakref.ref(variable)
                        async for _ in begin(stack, locks(m, kind)[0], variable):
                            del variable
                        self.assertIsNone(kept())

    async def test_a_hold_gives_back_all_its_permits(self) -> None:
        async with aio.Manager(HOST, KEY) as m:
            permits = m.named("moved-%s" % uuid.uuid4()).Semaphore(3)
            async with await permits.lease(2):
                self.assertEqual(1, await permits.available())
            self.assertEqual(3, await permits.available())
