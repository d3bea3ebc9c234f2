"""A slow object holds up only its own callers."""
import asyncio
import json
import unittest
from typing import Any, Dict, List, Optional
from unittest import mock

import holdfast
from holdfast import aio
from holdfast.protocol import Call, Session, Settings, prefix_of
from holdfast.values import Opener

from .scripted_host import KEY, ScriptedHost
from .test_outages import Running

LIMIT = 100  # of calls in flight


class NarrowHost(ScriptedHost):
    spare_calls = 70

    def welcome(self, body: Dict[str, Any]) -> Dict[str, Any]:
        return {**super().welcome(body), "calls": LIMIT + 8, "spare_calls": self.spare_calls}

    def several(self, count: int, op: str) -> List[Any]:
        return [self.next(op) for _ in range(count)]


class TasksTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.host = NarrowHost()
        self.addCleanup(self.host.close)

    async def flood(self, size: int = 0) -> List[Any]:
        """Connects, and uses up the limit at the object 'slow'."""
        manager = aio.Manager(self.host.address, KEY)
        await manager.connect()
        self.addAsyncCleanup(manager.shutdown)
        self.line = manager._line
        for _ in range(LIMIT):
            self.post("slow", "flood", size)
        return await self.arrived("flood", LIMIT)

    def post(self, name: str, op: str, size: int = 0, timeout: Optional[float] = None) -> Call:
        call = Call(prefix_of(name), op, '","args":["%s"]' % ("x" * size), timeout)
        self.line.post(call)
        return call

    async def arrived(self, op: str, count: int = 1) -> List[Any]:
        return await asyncio.to_thread(self.host.several, count, op)

    async def test_a_neighbour_passes_the_flood_but_a_child_does_not(self) -> None:
        flood = await self.flood()
        self.post("slow", "first")
        self.post("slow*" + "c" * 16, "second")
        self.line.drop_soon("slow")
        self.post("other", "neighbour")
        for told in await self.arrived("neighbour") + flood:
            told.answer()
        for op in "first", "second", "drop":
            await self.arrived(op)

    async def test_spare_calls_have_a_limit_for_each_object_and_in_all(self) -> None:
        await self.flood()
        calls = [[self.post(name, name) for _ in range(80)] for name in "ab"]
        self.assertEqual([64, 6], [sum(call.sent > 0 for call in each) for each in calls])

    async def test_without_spare_calls_the_oldest_call_goes_first(self) -> None:
        self.host.spare_calls = 0
        flood = await self.flood()
        self.post("slow", "first")
        neighbour = self.post("other", "neighbour")
        flood[0].answer()
        await self.arrived("first")
        self.assertFalse(neighbour.sent)

    async def test_unanswered_calls_have_a_limit_in_bytes(self) -> None:
        with mock.patch("holdfast.lanes.MOST_BYTES", 100_000):
            flood = await self.flood(1_000)
            with self.assertRaisesRegex(holdfast.Unavailable, "did not run.*Await earlier calls"):
                self.post("slow", "refused")
            neighbour = self.post("other", "neighbour", 25_000)
            self.assertRaises(holdfast.Unavailable, self.post, "third", "refused")
            self.post("slow", "release")
            for told in flood + await self.arrived("neighbour"):
                told.answer()
            await self.line.outcome(neighbour)
            self.assertTrue(self.post("slow", "served").sent)

    async def test_a_call_that_ends_while_it_waits_is_never_sent(self) -> None:
        flood = await self.flood()
        self.post("slow", "first", timeout=60)
        cancelled = asyncio.ensure_future(self.line.outcome(self.post("slow", "cancelled")))
        with self.assertRaisesRegex(holdfast.Timeout, "before it could be sent"):
            await asyncio.wait_for(self.line.outcome(self.post("slow", "late", timeout=0.02)), 10)
        cancelled.cancel()
        await asyncio.wait([cancelled])
        self.post("slow", "last")
        for told in flood:
            told.answer()
        self.assertLess((await self.arrived("first"))[0].body["timeout"], 59_990)
        await self.arrived("last")

    async def test_the_calls_of_a_lost_session_no_longer_count(self) -> None:
        await self.flood()
        waiting = self.post("slow", "waiting")
        self.host.forgets = True
        self.host.drop_connections()
        (await self.arrived("waiting"))[0].answer()
        await self.line.outcome(waiting)
        self.assertFalse(self.line.lanes.counted)


class ThreadsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.host = NarrowHost()
        self.addCleanup(self.host.close)
        self.manager = holdfast.Manager(self.host.address, KEY, patience=10)
        self.manager.connect()
        self.addCleanup(self.manager.shutdown)
        self.line = self.manager._line
        for _ in range(LIMIT):
            self.line.start(prefix_of("slow"), "flood", '"')
        self.flood = self.host.several(LIMIT, "flood")

    def pipeline(self, name: str, count: int) -> None:
        with self.manager.pipeline() as later:
            for number in range(count):
                later.call(prefix_of(name), name, '","args":[%d]' % number)

    def serve(self, name: str, count: int) -> None:
        for number in range(count):
            told = self.host.next(name)
            self.assertEqual([number], told.args)
            told.answer()

    def test_the_pipeline_of_a_neighbour_passes_the_flood(self) -> None:
        slow, other = Running(lambda: self.pipeline("slow", 3)), Running(lambda: self.pipeline("other", 150))
        self.serve("other", 150)
        other.result()
        self.flood[0].answer()
        self.serve("slow", 3)
        slow.result()

    def test_a_deadline_ends_the_wait_for_room(self) -> None:
        with self.assertRaisesRegex(holdfast.Timeout, "before it could be sent"):
            self.line.call(prefix_of("slow"), "late", '"', 0.02)
        with self.manager.pipeline() as later:
            self.assertRaises(holdfast.Timeout, later.call(prefix_of("slow"), "late", '"', 0.02).result)

    def test_a_pipeline_ends_when_its_patience_does(self) -> None:
        self.line.settings = self.line.session.settings = self.line.settings._replace(patience=0)
        with self.assertRaisesRegex(holdfast.Unavailable, "did not run"):
            Running(lambda: self.pipeline("slow", 150)).result()

    def test_a_release_does_not_wait_for_room(self) -> None:
        releasing = Running(lambda: self.line.release(prefix_of("slow"), "release", '"', 0, True))
        self.host.next("release").answer()
        releasing.result()


class NumbersTest(unittest.TestCase):
    def test_open_stays_full_while_the_floor_is_stuck(self) -> None:
        session = Session(Settings((), KEY), Opener(lambda at: at, False))

        def answer(number: int) -> None:
            session.answered({"address": str(number), "body": {}})

        def send() -> bytes:
            return session.add(Call(prefix_of("any"), "add", '"', None))
        for number in range(1, 8_000):
            send()
            if number > 4_000:
                answer(number)
        self.assertEqual(list(range(1, 1_001)), json.loads(send()[4:])["body"]["open"])
        for number in range(1, 901):
            answer(number)
        self.assertEqual(list(range(901, 1_901)), json.loads(send()[4:])["body"]["open"])
