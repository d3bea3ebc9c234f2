"""A wait that a task gives up takes nothing, also if the host has already answered."""
import asyncio
import inspect
import itertools
import unittest
from typing import Any, Callable, Dict, Tuple
from unittest import mock

import holdfast
from holdfast import aio

from .host import HOST, KEY
from .test_names import fresh

LATEST_S = 20
# the type and its arguments, and the operation and its arguments
TAKING = [("Queue", (), op, ()) for op in ("get", "get_many", "lease", "lease_many")] + [
    (kind, size, op, size)
    for kind, size in (("Lock", ()), ("RLock", ()), ("Semaphore", (2,)), ("BoundedSemaphore", (2,)))
    for op in ("acquire", "lease")
] + [("RWLock", (), op, ()) for op in ("acquire_read", "acquire_write", "lease_read", "lease_write")]


class GivingUpTest(unittest.IsolatedAsyncioTestCase):
    async def test_a_wait_that_is_given_up_takes_nothing(self) -> None:
        async with aio.Manager(HOST, KEY) as manager:
            with holdfast.Manager(HOST, KEY) as other:
                for case, way in itertools.product(TAKING, ("wait_for", "cancel", "cancel after the answer")):
                    with self.subTest(case=case, way=way):
                        await self.give_up(manager, other, case, way)

    async def give_up(self, manager: Any, other: Any, case: Tuple[Any, ...], way: str) -> None:
        kind, size, op, args = case
        name, mode = fresh("scarce"), "_write" if kind == "RWLock" else ""
        own = await getattr(manager.named(name), kind)(*size)
        blocking = getattr(other.named(name), kind)(*size)  # the loop reads no answer during its calls
        units = range(size[0] if size else 1)

        def supply() -> None:
            for _ in units:
                if kind == "Queue":
                    blocking.put("job")
                else:
                    getattr(blocking, "release" + mode)()

        if kind != "Queue":
            for _ in units:
                getattr(blocking, "acquire" + mode)()
        task = asyncio.ensure_future(getattr(own, op)(*args))
        while not (await own.describe())["waiting"]:
            self.assertFalse(task.done())
        if way == "cancel after the answer":
            supply()
        if way != "wait_for":
            task.cancel()
        with self.assertRaises((asyncio.TimeoutError, asyncio.CancelledError)):
            await asyncio.wait_for(task, 0.001)
        if way != "cancel after the answer":
            supply()
        self.assertTrue(await getattr(own, "get" if kind == "Queue" else "acquire" + mode)(*size, timeout=LATEST_S))


WRAPPERS: Dict[str, Callable[[Any], Any]] = {
    "wait_for": lambda call: asyncio.wait_for(call, LATEST_S), "shield": asyncio.shield,
    "create_task": asyncio.create_task, "gather": asyncio.gather,
    "gather of wait_for": lambda call: asyncio.gather(asyncio.wait_for(call, LATEST_S))}
LOCKS = [(kind, "") for kind in ("Lock", "RLock", "Condition", "Semaphore", "BoundedSemaphore")] + [
    ("RWLock", "_read"), ("RWLock", "_write")]


class WrappedCallsTest(unittest.IsolatedAsyncioTestCase):
    """asyncio runs these calls in tasks of their own."""

    async def asyncSetUp(self) -> None:
        self.manager: Any = await aio.Manager(HOST, KEY).__aenter__()
        self.addAsyncCleanup(self.manager.shutdown)
        self.other: Any = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.other.shutdown)

    async def make(self, kind: str) -> Tuple[Any, Any]:
        name = fresh("wrapped")
        return await getattr(self.manager.named(name), kind)(), getattr(self.other.named(name), kind)()

    async def until_waiting(self, lock: Any, callers: int) -> None:
        while (await lock.describe())["waiting"] != callers:
            pass

    async def test_a_lock_belongs_to_the_task_that_asked_for_it(self) -> None:
        for (kind, side), (way, wrap) in itertools.product(LOCKS, WRAPPERS.items()):
            with self.subTest(kind=kind, side=side, way=way):
                lock, _ = await self.make(kind)
                acquire, release = getattr(lock, "acquire" + side), getattr(lock, "release" + side)
                await wrap(acquire())
                await release()
                await acquire()
                if not side:
                    self.assertNotIn(await wrap(lock.held()), (None, [None]))
                if kind == "Condition":
                    await wrap(acquire())
                    await wrap(lock.wait_for(iter((False, True)).__next__, 0.001))
                await wrap(release())

    async def test_a_call_that_is_handed_to_a_worker_is_the_workers(self) -> None:
        lock, _ = await self.make("Lock")

        async def work(acquiring: Any) -> None:
            await acquiring
            await lock.release()

        for wrap in WRAPPERS.values():
            await wrap(work(lock.acquire()))
            self.assertFalse(await lock.locked())

    async def test_a_lock_that_nobody_can_receive_is_released(self) -> None:
        async def time_out(lock: Any) -> None:
            with self.assertRaises(asyncio.TimeoutError):
                await asyncio.wait_for(asyncio.shield(lock.acquire()), 0.001)

        async def begin(lock: Any) -> Any:
            return asyncio.create_task(lock.acquire())

        for leave in time_out, lambda lock: asyncio.create_task(begin(lock)):
            lock, other = await self.make("Lock")
            with other:
                kept = await leave(lock)
                await self.until_waiting(lock, 1)
            self.assertTrue(await lock.acquire(timeout=LATEST_S), kept)

    async def test_a_cancelled_wait_for_a_condition_keeps_neither_lock_nor_signal(self) -> None:
        async def wait(condition: Any) -> Any:
            async with condition, condition:
                return await asyncio.wait_for(condition.wait(), LATEST_S)

        for is_answered in False, True:
            with self.subTest(is_answered=is_answered):
                condition, other = await self.make("Condition")
                tasks = []
                for waiters in 1, 2:
                    tasks.append(asyncio.create_task(wait(condition)))
                    while (await condition.describe()).get("condition_waits") != waiters:
                        self.assertFalse(tasks[-1].done())
                tasks[0].cancel()
                if not is_answered:
                    await asyncio.wait(tasks[:1])
                with other:
                    other.notify()
                self.assertTrue(await tasks[1])
                with self.assertRaises(asyncio.CancelledError):
                    await tasks[0]
                self.assertFalse(await condition.locked())

    async def test_the_end_of_a_block_ends_its_pending_wait(self) -> None:
        ways = "shield", "create_task", "gather of wait_for"
        for way, method, cancels in itertools.product(ways, ("wait", "wait_for"), (False, True)):
            with self.subTest(way=way, method=method, cancels=cancels):
                condition, other = await self.make("Condition")
                async with condition:
                    pending = WRAPPERS[way](condition.wait() if method == "wait" else condition.wait_for(bool))
                    await self.until_waiting(condition, 1)
                    async with condition:
                        pass
                    self.assertFalse(pending.done())
                    if cancels:
                        pending.cancel()
                with other:
                    other.notify()
                self.assertFalse(await condition.locked())
                with self.assertRaises(asyncio.CancelledError):
                    await pending

    async def test_the_end_of_a_task_ends_its_pending_wait(self) -> None:
        condition, _ = await self.make("Condition")

        async def leave() -> Any:
            await condition.acquire()
            pending = asyncio.create_task(condition.wait(LATEST_S))
            await self.until_waiting(condition, 1)
            return pending

        with self.assertRaises(asyncio.CancelledError):
            await (await asyncio.create_task(leave()))

    async def test_the_error_after_a_cancelled_wait_names_its_cause(self) -> None:
        condition, _ = await self.make("Condition")
        await condition.acquire()
        pending = asyncio.create_task(condition.wait())
        await self.until_waiting(condition, 1)
        pending.cancel()
        await asyncio.wait([pending])
        for call in condition.release, condition.wait, condition.notify:
            with self.assertRaisesRegex(holdfast.NotOwner, r"cancelled.*wait\(timeout="):
                await call()

    async def test_a_task_can_end_while_its_release_is_under_way(self) -> None:
        async def work(lock: Any, side: str) -> Any:
            await getattr(lock, "acquire" + side)()
            return asyncio.create_task(getattr(lock, "release" + side)())

        for kind, side in LOCKS:
            with self.subTest(kind=kind, side=side), mock.patch("holdfast.aio_connection.tell") as warn:
                lock, _ = await self.make(kind)
                await (await asyncio.create_task(work(lock, side)))
                await lock.describe()
                warn.assert_not_called()

    async def test_coroutine_functions_can_be_mocked(self) -> None:
        condition, _ = await self.make("Condition")
        for name, args in ("held", ()), ("wait_for", (bool,)):
            with self.subTest(name):
                self.assertTrue(inspect.iscoroutinefunction(getattr(condition, name)))
                await getattr(mock.create_autospec(type(condition), instance=True), name)(*args)
                with mock.patch.object(type(condition), name, autospec=True) as method:
                    await getattr(condition, name)(*args)
                method.assert_awaited_once_with(condition, *args)
