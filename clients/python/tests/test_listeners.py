"""Listeners, children and the changes of a dict. Each case runs with threads and with asyncio."""
import asyncio
import inspect
import multiprocessing
import os
import pickle
import queue
import threading
import types
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable

import holdfast
from holdfast import DictChange, aio

from . import scripted_host
from .host import HOST, KEY
from .marks import run_by

CUTTABLE = os.environ.get("HOLDFAST_TEST_CUTTABLE")
LATEST_S = 20
MARKS = [run_by("ClientListenersTest")]


async def done(answer: Any) -> Any:
    return await answer if inspect.iscoroutine(answer) else answer


async def ended(listening: Any) -> None:
    await asyncio.wait_for(asyncio.wrap_future(listening.ended), LATEST_S)


class Point:
    def move(self) -> None:
        pass


@unittest.skipUnless(CUTTABLE, "this host lacks the Java classes")
class ThreadsTest(unittest.IsolatedAsyncioTestCase):
    manager: Any = holdfast.Manager

    async def asyncSetUp(self) -> None:
        self.other = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.other.shutdown)
        self.stagehand = self.other.find("stagehand")
        self.name = self.stagehand.new_foyer()
        self.heard: "queue.Queue[Any]" = queue.Queue()
        await self.connect()

    async def connect(self, **options: Any) -> None:
        client = self.client = self.manager(CUTTABLE, KEY, **options)
        await done(client.connect())

        async def close() -> None:
            await done(client.shutdown())
        self.addAsyncCleanup(close)
        client.on_listener_notice(self.heard.put)
        self.foyer = await done(client.find(self.name))

    async def next(self) -> Any:
        return await asyncio.to_thread(self.heard.get, timeout=LATEST_S)

    def calling(self, listener: Callable[..., Any]) -> Any:
        """An async listener in the form that this kind of manager takes."""
        return lambda *args: asyncio.run(listener(*args))

    async def test_a_dict_reports_its_changes_until_it_is_closed(self) -> None:
        await self.connect(lease=0)
        stock = self.other.named(self.name + "-stock").dict(tea=[1])
        with await done(self.client.named(self.name + "-stock").dict().listen(self.heard.put)) as listening:
            stock.at("tea").append(2)
            self.stagehand.cut()
            stock.popitem()
            stock.put((7, 8), 9, 0.001)
            for change in ("set", "tea", [1, 2]), ("removed", "tea"), ("set", (7, 8), 9), ("expired", (7, 8)):
                self.assertEqual(DictChange(*change), await self.next())
            with holdfast.batch(stock) as together:
                for key in range(3):
                    together[key] = str(key) * 600_000
            self.assertEqual(DictChange("gap"), await self.next())
            stock.clear()
            for key in range(3):
                self.assertEqual(DictChange("removed", key), await self.next())
        await ended(listening)

    async def test_the_listener_of_a_dict_says_why_it_has_ended(self) -> None:
        dicts = [self.client.dict() for _ in range(3)]
        dropped, unreadable, closed = [await done(each.listen(self.heard.put)) for each in dicts]
        with self.assertLogs("holdfast"), self.assertRaises(holdfast.ObjectGone):
            await done(dicts[0].drop())
            await ended(dropped)
        with self.assertLogs("holdfast"), self.assertRaises(pickle.UnpicklingError):
            await done(dicts[1].set(1, Point()))
            await ended(unreadable)
        await done(self.client.shutdown())
        await ended(closed)

    async def test_children_are_proxies(self) -> None:
        tea, rum = await done(self.foyer.open("tea")), await done(self.foyer.open("rum"))
        self.assertNotEqual(tea, rum)
        self.assertEqual({tea, rum}, set(await done(self.foyer.talks())))
        self.assertEqual(("tea", True), (await done(tea.name()), await done(self.foyer.has(rum))))
        await done(tea.drop())
        for call in tea.name, lambda: tea.join(print):
            with self.assertRaises(holdfast.ObjectGone):
                await done(call())

    async def test_events_come_one_at_a_time_also_after_a_failure(self) -> None:
        async def listener(text: str) -> None:
            self.heard.put(await done(talk.name()) if text == "ask" else int(text))
        talk = await done(self.foyer.open("tea"))
        await done(talk.join(self.calling(listener)))
        with self.assertLogs("holdfast", "ERROR"):
            for text in "ask", "bad", "2":
                await done(talk.say(text, 1))
            self.assertEqual(("tea", 2), (await self.next(), await self.next()))

    async def test_a_key_sends_the_events_of_its_stored_calls_until_it_is_deleted(self) -> None:
        table = await done(self.client.find("table/" + self.name))
        await done(table.join(self.heard.put))
        with self.assertRaisesRegex(Exception, "mind your words"):
            await done(table.say("rude"))
        for text in "hello", "bye":
            await done(table.say(text))
        self.assertEqual(("hello", "bye", "ended"), (await self.next(), await self.next(), (await self.next()).kind))

    async def test_an_equal_method_removes_the_listener(self) -> None:
        talk = await done(self.foyer.open("tea"))
        await done(talk.join(self.heard.put))
        self.assertFalse(await done(talk.leave(queue.Queue().put)))
        self.assertTrue(await done(talk.leave(listener=self.heard.put)))

    async def test_an_object_hears_the_events_for_which_it_has_methods(self) -> None:
        await done(self.foyer.add_usher(types.SimpleNamespace(onOpened=self.heard.put)))
        self.assertEqual(await done(self.foyer.open("tea")), await self.next())
        await done(self.foyer.observe(types.SimpleNamespace(property_change=self.heard.put)))
        await done(self.foyer.rename("hall"))
        self.assertIn("hall", (await self.next()).values())
        with self.assertRaises(holdfast.BadArguments):
            await done(self.foyer.add_usher(print))

    async def test_other_parameters_get_pickles(self) -> None:
        await self.connect(instances=True)
        self.assertIsInstance(await done(self.foyer.echo(Point())), Point)
        self.assertIs(done, await done(self.foyer.echo(done)))
        with self.assertRaisesRegex(TypeError, "cannot pickle.*Java object"):
            await done(self.foyer.echo(self.heard.put))

    async def test_a_listener_survives_a_reconnect(self) -> None:
        await done((await done(self.foyer.open("tea"))).join(self.heard.put))
        for text in "abc":
            self.stagehand.cut()
            self.other.find(self.name).open("tea").say(text, 1)
            self.assertEqual(text, await self.next())

    async def test_a_listener_ends_with_its_session_and_can_return(self) -> None:
        await self.connect(lease=0)
        talk = await done(self.foyer.open("tea"))
        await done(talk.join(self.heard.put))
        self.stagehand.cut_until_noticed()
        self.assertEqual((self.heard.put, self.name, "ended"), (await self.next())[:3])
        await done(talk.join(self.heard.put))
        await done(talk.say("again", 1))
        self.assertEqual("again", await self.next())

    async def test_the_owner_hears_of_missed_events_and_of_the_end_of_the_object(self) -> None:
        talk = await done(self.foyer.open("tea"))
        await done(talk.join(lambda text: text == "flood" and talk.say("x" * 10_000, 20_000)))
        await done(talk.say("flood", 1))
        self.assertEqual("missed", (await self.next()).kind)
        await done(self.foyer.drop())
        self.assertEqual("ended", (await self.next()).kind)

    async def test_a_pipeline_keeps_its_order(self) -> None:
        talk = self.foyer.open("tea")
        with self.client.pipeline() as later:
            later(talk).say("before", 1)
            later(talk).join(self.heard.put)
            later(talk).say("after", 1)
        self.assertEqual("after", await self.next())

    async def test_closing_ends_the_poll_and_tells_nobody(self) -> None:
        before = set(threading.enumerate())
        self.foyer.observe(print)
        thread, = set(threading.enumerate()) - before
        self.client.shutdown()
        thread.join(LATEST_S)
        self.assertEqual((False, True), (thread.is_alive(), self.heard.empty()))


class AsyncioTest(ThreadsTest):
    manager = aio.Manager

    def calling(self, listener: Callable[..., Any]) -> Any:
        return listener

    async def test_a_pipeline_keeps_its_order(self) -> None:
        talk = await self.foyer.open("tea")
        async with self.client.pipeline() as later:
            later(talk).say("before", 1)
            later(talk).join(self.heard.put)
            later(talk).say("after", 1)
        self.assertEqual("after", await self.next())

    async def test_closing_ends_the_poll_and_tells_nobody(self) -> None:
        before = asyncio.all_tasks()
        await self.foyer.observe(print)
        task, = asyncio.all_tasks() - before
        await self.client.shutdown()
        await asyncio.wait_for(task, LATEST_S)
        self.assertTrue(self.heard.empty())

    async def test_a_cancelled_call_passes_no_listener(self) -> None:
        talk = await self.foyer.open("tea")
        joining = asyncio.create_task(talk.join(print))
        await asyncio.sleep(0)
        joining.cancel()
        self.assertFalse(await talk.leave(print))


class ScriptedTest(unittest.TestCase):
    """The races that a real host cannot show."""

    def setUp(self) -> None:
        self.host, self.thread = scripted_host.ScriptedHost(), ThreadPoolExecutor(1)
        self.addCleanup(self.thread.shutdown)
        self.addCleanup(self.host.close)
        self.client = holdfast.Manager(self.host.address, scripted_host.KEY)
        self.addCleanup(self.client.shutdown)
        self.heard: "queue.Queue[Any]" = queue.Queue()

    def test_only_a_poll_that_was_sent_after_the_answer_of_a_call_forgets_its_listener(self) -> None:
        nothing = {"stream": "s", "next": 0, "events": [], "held": []}
        self.client.on_listener_notice(self.heard.put)
        bell = self.client.Bell()  # once nobody refers to it, the client sends a drop
        adding = self.thread.submit(bell.add, lambda: self.heard.put(threading.current_thread()))
        self.host.next("$listeners").answer({"add": [{"position": 0, "name": "listener", "methods": ["run"]}]})
        self.host.next("$events").answer(nothing)
        calls = {call.op: call for call in (self.host.next(), self.host.next())}
        calls["add"].answer()
        adding.result(LATEST_S)
        calls["$events"].answer(nothing)
        self.host.next("$events").answer({**nothing, "events": [[[9], "run", []], [[1], "run()", []]]})
        poller = self.heard.get(timeout=LATEST_S)
        poller.join(LATEST_S)
        self.assertEqual((False, True), (poller.is_alive(), self.heard.empty()))

    def test_the_poll_after_a_lost_one_confirms_the_events_that_were_heard(self) -> None:
        nothing = {"stream": "s", "next": 0, "events": [], "held": None}
        bell = self.client.Bell()
        self.thread.submit(bell.add, self.heard.put)
        self.host.next("$listeners").answer({"add": [{"position": 0, "name": "listener", "methods": ["accept"]}]})
        self.host.next("$events").answer({**nothing, "held": []})
        calls = {call.op: call for call in (self.host.next(), self.host.next())}
        calls["add"].answer()
        calls["$events"].answer({**nothing, "next": 7, "events": [[[1], "accept", ["once"]]]})
        self.host.next("$events").fail("Unknown")
        self.assertEqual((["s", 7], "once"), (list(self.host.next("$events").args), self.heard.get(timeout=LATEST_S)))

    def test_a_dict_reports_a_gap_for_what_is_too_large(self) -> None:
        stock = self.client.dict()
        self.thread.submit(stock.listen, self.heard.put)
        gap = {"facts": [], "next": 5, "gap": {"number": 4, "state": None}, "incarnation": 7}
        self.host.next("facts").answer(gap)
        self.host.next("facts").fail("Unavailable")
        self.host.next("facts").fail("TooLarge")
        again = self.host.next("facts")
        again.answer(gap)
        self.assertEqual((0, DictChange("gap")), (again.args[0], self.heard.get(timeout=LATEST_S)))


@unittest.skipUnless(CUTTABLE and hasattr(os, "fork"), "it needs the Java classes, and fork")
class ForkTest(unittest.TestCase):
    def test_parent_and_child_have_their_own_listeners(self) -> None:
        def in_child() -> None:
            own: "queue.Queue[str]" = queue.Queue()
            talk.join(own.put)
            talk.say("hello", 1)
            self.assertEqual(("hello", True), (own.get(timeout=LATEST_S), heard.empty()))
        heard: "queue.Queue[str]" = queue.Queue()
        with holdfast.Manager(HOST, KEY) as manager:
            talk = manager.find(manager.find("stagehand").new_foyer()).open("tea")
            talk.join(heard.put)
            child = multiprocessing.get_context("fork").Process(target=in_child)
            child.start()
            child.join(LATEST_S)
            self.assertEqual((0, "hello"), (child.exitcode, heard.get(timeout=LATEST_S)))
