"""Batches over several objects keep the guards of their proxies, and follow the rule for names."""
import asyncio
import unittest
from typing import Any, Callable, List

import holdfast
from holdfast import aio

from .host import HOST, KEY
from .scripted_host import ScriptedHost
from .test_names import fresh
from .test_outages import Client, of, with_both


async def add_to_all(m: Any, is_aio: Any, *counters: Any) -> List[int]:
    if is_aio:
        async with m.batch() as together:
            parts = [together(each).add(5) for each in counters]
    else:
        with m.batch() as together:
            parts = [together(each).add(5) for each in counters]
    return [part.result() for part in parts]


def with_both_managers(test: Callable[..., Any]) -> Callable[..., None]:
    async def tasks(self: unittest.TestCase) -> None:
        async with aio.Manager(HOST, KEY) as m:
            await test(self, m, True)

    @with_both
    def run(self: unittest.TestCase, is_aio: bool) -> None:
        if is_aio:
            asyncio.run(tasks(self))
        else:
            with holdfast.Manager(HOST, KEY) as m:
                asyncio.run(test(self, m, False))
    return run


class BatchesTest(unittest.TestCase):
    @with_both_managers
    async def test_the_guard_of_a_proxy_guards_the_batch(self, m: Any, is_aio: bool) -> None:
        stock, other = await of(m.Counter(), is_aio), await of(m.Counter(), is_aio)
        first, second = [await of(m.named(fresh("lock")).Lock().lease(60), is_aio) for _ in range(2)]
        with self.assertRaisesRegex(ValueError, "one lock guards a batch"):
            await add_to_all(m, is_aio, holdfast.guarded(stock, first), holdfast.guarded(other, second))
        self.assertEqual([5, 5], await add_to_all(m, is_aio, other, holdfast.guarded(stock, second)))
        self.assertEqual([second.token], list((await of(stock.describe(), is_aio))["guards"].values()))
        await of(second.release(), is_aio)
        with self.assertRaisesRegex(holdfast.StaleToken, "no longer held"):
            await add_to_all(m, is_aio, holdfast.guarded(stock, second))
        self.assertEqual(5, await of(stock.get(), is_aio))

    @with_both_managers
    async def test_a_name_means_its_present_object(self, m: Any, is_aio: bool) -> None:
        name = fresh("hits")
        hits, other = await of(m.named(name).Counter(), is_aio), m.named(fresh("other")).Counter()
        early = await of(m.find(name), is_aio)
        pinned = (aio if is_aio else holdfast).pinned(hits)
        await of(hits.drop(), is_aio)
        with self.assertRaises(holdfast.NoSuchObject):  # what somebody dropped is not made again
            await add_to_all(m, is_aio, other, hits)
        await of(m.named(name).Counter(100), is_aio)
        self.assertEqual([5, 105], await add_to_all(m, is_aio, other, hits))
        self.assertEqual([110, 115], await add_to_all(m, is_aio, early, hits))
        for proxies in (pinned,), (hits, pinned):
            with self.assertRaises(holdfast.ObjectGone):
                await add_to_all(m, is_aio, *proxies)

    @with_both
    def test_a_repeated_batch_never_runs_on_another_object(self, is_aio: bool) -> None:
        async def program(m: Any, is_aio: bool) -> List[int]:
            return await add_to_all(m, is_aio, m.named("hits").Counter())
        for code in "ObjectGone", "NoSuchObject":
            with ScriptedHost() as host:
                client = Client(host, is_aio).run(program)
                self.assertEqual(7, host.next("batch").args[0][0]["incarnation"])
                host.drop_connections()
                host.next("batch").fail(code)
                self.assertRaises(holdfast.Unknown, client.result)

    def test_no_call_of_another_task_overtakes_a_batch(self) -> None:
        async def program(m: Any, _: bool) -> List[Any]:
            a, b, c, free = [await m.named(name).Counter() for name in "abcd"]
            tasks = [asyncio.ensure_future(each) for each in (
                add_to_all(m, True, a, b), b.add(1), add_to_all(m, True, b, c), c.add(2), a.add(3))]
            await asyncio.sleep(0)
            tasks.pop().cancel()
            tasks.pop(0).cancel()  # the host may still run this batch
            with self.assertRaises(holdfast.Timeout):
                await aio.within(a, 0.01).add(4)
            async with m.pipeline() as later:
                later(c).add(6)
                await free.add(7)
            return await asyncio.gather(*tasks)
        with ScriptedHost() as host:
            client = Client(host, True).run(program)
            first = host.next("batch")
            host.next("cancel")
            unrelated = host.next("add")
            self.assertEqual([7], unrelated.args)
            unrelated.answer(7)
            first.answer([5, 5])
            call, second = host.next("add"), host.next("batch")
            self.assertEqual([1], call.args)
            call.answer(6)
            host.quiet(0.05)
            second.answer([11, 5])
            for amount in 2, 6:
                call = host.next("add")
                self.assertEqual([amount], call.args)
                call.answer(amount)
            self.assertEqual([6, [11, 5], 2], client.result())

    def test_many_tasks_see_their_batches_and_calls_in_order(self) -> None:
        async def program() -> List[Any]:
            async with aio.Manager(HOST, KEY) as m:
                counters = [await m.Counter() for _ in range(4)]
                return await asyncio.gather(*(call for _ in range(200) for call in (
                    add_to_all(m, True, *counters), *(each.get() for each in counters))))
        self.assertEqual([each for total in range(5, 1_001, 5) for each in ([total] * 4, *[total] * 4)],
                         asyncio.run(program()))

    def test_the_operations_of_a_namespace_keep_its_guard(self) -> None:
        with holdfast.Manager(HOST, KEY) as m, m.named(fresh("lock")).Lock().lease(60) as held:
            operations = holdfast.operations_of(holdfast.guarded(m.Namespace(), held))
            operations.set_many({"x": 1})
            self.assertEqual([held.token], list(operations.describe()["guards"].values()))
