"""Programs give times as seconds, timedelta or datetime, and get seconds back."""
import asyncio
import inspect
import multiprocessing
import queue
import re
import time
import unittest
from datetime import date, datetime, timedelta, timezone
from functools import partial
from typing import Any, Callable, Iterator
from unittest import mock

import holdfast
from holdfast import aio
from holdfast._operations import HostOperations
from holdfast.pool import Pool
from holdfast.times import in_ms

from .host import HOST, KEY

HOUR = timedelta(hours=1)
MOMENT = timedelta(milliseconds=1)


class TimesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.m = holdfast.Manager(HOST, KEY, lease=timedelta(seconds=20), patience=timedelta(minutes=1))
        self.addCleanup(self.m.shutdown)

    def assert_an_hour(self, seconds: Any) -> None:
        self.assertTrue(3_500 < seconds <= 3_600.001, seconds)

    def test_a_job_finds_a_queue_that_asyncio_has_only_asked_for(self) -> None:
        async def plan() -> None:
            async with aio.Manager(HOST, KEY) as m:
                for i in range(aio.MOST_UNMADE):
                    m.named("never-used-%d" % i).Queue()
                m.named("only-asked-for").Queue()
                self.assertEqual(aio.MOST_UNMADE, len(m._line.unmade))
                plans = m.Schedule()
                await plans.after("job", 0, {"object": "only-asked-for", "op": "put", "args": ["report"]})
                self.assertEqual("report", await (await m.find("only-asked-for")).get(timeout=30))
                await (await m.find("only-asked-for")).drop()
        asyncio.run(plan())

    def test_so_does_a_job_of_a_batch(self) -> None:
        async def plan() -> None:
            async with aio.Manager(HOST, KEY) as m:
                plans = m.Schedule()
                for name, batch in ("asked-for-one", aio.batch(plans)), ("asked-for-several", m.batch()):
                    m.named(name).Queue()
                    async with batch as together:
                        planning = together if name.endswith("one") else together(plans)
                        planning.after(name, 0, {"object": name, "op": "put", "args": ["report"]})
                    self.assertEqual("report", await (await m.find(name)).get(timeout=30))
                    await (await m.find(name)).drop()
        asyncio.run(plan())

    def test_a_time_to_live_comes_back_in_seconds_however_it_was_given(self) -> None:
        entries = self.m.dict(lasting=1)
        for ttl in (3_600, HOUR, datetime.now() + HOUR, datetime.now(timezone(5 * HOUR)) + HOUR):
            entries.put("a", 1, ttl=ttl)
            self.assert_an_hour(entries.ttl("a"))
        self.assertIsNone(entries.ttl("lasting"))

    def test_pipelines_and_batches_answer_in_seconds(self) -> None:
        entries = self.m.dict()
        entries.put("a", 1, ttl=HOUR)
        with self.m.pipeline() as later:
            answers = [later(entries).ttl("a")]
        with holdfast.batch(entries) as one:
            answers.append(one.ttl("a"))
        with self.m.batch() as together:
            answers.append(together.must(together(entries).ttl("a"), "<=", 3_600))
        for answer in answers + answers:
            self.assert_an_hour(answer.result())

    def test_tasks_get_seconds_too(self) -> None:
        async def run() -> None:
            async with aio.Manager(HOST, KEY, lease=timedelta(seconds=20)) as m:
                entries = await m.dict()
                await entries.put("a", 1, ttl=HOUR)
                self.assert_an_hour(await entries.ttl("a"))
                async with m.pipeline() as later:
                    answer = later(entries).ttl("a")
                self.assert_an_hour(await answer)
                ready = await m.Condition()
                async with ready:
                    self.assertFalse(await ready.wait_for(bool, MOMENT))
        asyncio.run(run())

    def test_waits_leases_and_options_take_a_timedelta(self) -> None:
        jobs = self.m.Queue()
        jobs.put("later", delay=HOUR)
        self.assertRaises(queue.Empty, jobs.get, timeout=MOMENT)
        self.assertRaises(ValueError, jobs.get, timeout=-MOMENT)
        self.assertEqual(holdfast.within(jobs, HOUR).delayed(), 1)
        self.assertFalse(self.m.Event().wait(MOMENT))
        ready = self.m.Condition()
        with ready:
            self.assertFalse(ready.wait_for(bool, MOMENT))
        limiter = self.m.Limiter(1, per=HOUR)
        self.assertEqual(limiter.describe()["per_ms"], 3_600_000)
        self.assertEqual(limiter.change_options(per=2 * HOUR)["per_ms"], 7_200_000)

    def test_the_results_of_a_pool_take_a_timedelta(self) -> None:
        pool: Any = Pool(mock.Mock(), 3)  # whose host never answers
        self.addCleanup(pool.terminate)
        for wait in (pool.apply_async(time.sleep, (60,)).get, pool.map_async(time.sleep, [60]).get,
                     pool.starmap_async(time.sleep, [(60,)]).get, pool.imap(time.sleep, [60]).next,
                     pool.imap_unordered(time.sleep, [60]).next):
            self.assertRaises(multiprocessing.TimeoutError, wait, timeout=MOMENT)
        self.assertEqual(pool.map_async(abs, []).get(HOUR), [])

    def test_a_job_is_planned_for_a_datetime_a_date_or_from_now(self) -> None:
        plans = self.m.Schedule()
        call: Any = {"object": "jobs", "op": "put", "args": [1]}
        for moment, seconds in ((datetime(2200, 1, 1, tzinfo=timezone.utc), 7_258_118_400), (7e9, 7e9),
                                (date(2200, 1, 1), datetime(2200, 1, 1).timestamp())):
            plans.at("one", moment, call)
            self.assertEqual(plans.job("one")["next_ms"], seconds * 1000)
        plans.at("one", HOUR, call, time_limit=HOUR)
        self.assert_an_hour(plans.job("one")["next_ms"] / 1000 - time.time())
        self.assertEqual(plans.job("one")["time_limit_ms"], 3_600_000)
        self.assertRaisesRegex(TypeError, "an interval", plans.every, "tick", datetime.now(), call)

    def calls_with(self, wrong: float) -> Iterator[Callable[[], Any]]:
        """Each method of each type with this for each time that it takes. Only a negative wait is wrong."""
        m, job = self.m, {"object": "jobs", "op": "put", "args": [1]}
        usual = {"call": job, "items": [1], "keys": ["k"], "entries": {"k": 1}, "key": "k", "name": "n", "error": "e",
                 "expression": "@daily"}
        for make in (m.dict, m.Queue, m.JoinableQueue, m.Lock, m.RLock, m.RWLock, m.Semaphore, m.Event, m.Schedule,
                     m.Topic, partial(m.Limiter, 1)):
            for name, _ in inspect.getmembers(type(make()), inspect.isfunction):
                parameters = list(inspect.signature(getattr(type(make()), name)).parameters.values())[1:]
                times = [each.name for each in parameters if "timedelta" in str(each.annotation)]
                given = {each.name: usual.get(each.name, 1) for each in parameters
                         if each.default is each.empty and each.kind is each.POSITIONAL_OR_KEYWORD}
                for each in times if not name.startswith(("_", "consume")) else ():
                    if each != "timeout" or wrong < 0:
                        waits = {"timeout": 0} if "timeout" in times else {}
                        yield partial(getattr(make(), name), **{**given, **waits, each: wrong})
        yield partial(m.Limiter, 1, per=wrong)
        yield partial(m.Limiter(1).change_options, per=wrong)
        yield lambda: m.named("short-lived", ttl=wrong).dict()
        yield lambda: holdfast.Manager(HOST, KEY, lease=wrong, patience=0).dict()
        yield partial(m.Limiter(1).acquire, 2)
        yield partial(m.Queue().put_job, 1, keep_key=1)
        if wrong < 0:
            yield partial(m.Barrier, 1, timeout=wrong)
            yield lambda: holdfast.within(m.dict(), wrong).get(1)

    def test_no_refusal_of_a_time_speaks_of_milliseconds(self) -> None:
        refusals = []
        for wrong in -1.5, time.time() * 1000:
            for call in self.calls_with(wrong):
                try:
                    call()
                except Exception as error:
                    refusals.append(str(error))
        self.assertEqual(set(), {each for each in refusals if re.search(r"millisecond|_ms\b|\bms\b", each)})
        self.assertGreater(sum("seconds" in each for each in refusals), 60)
        self.assertIn("'delay' is 0 to 31536000 seconds, not -1.5", refusals)
        self.assertRaisesRegex(holdfast.BadArguments, "'time' is a .* seconds since 1970, .*, not 1900000000000$",
                               self.m.Schedule().at, "job", 1.9e12, {"object": "jobs", "op": "put", "args": [1]})

    def test_times_are_rounded_up_and_other_types_are_named(self) -> None:
        self.assertEqual([in_ms(timedelta(microseconds=1)), in_ms(datetime(2000, 1, 1))], [1, 0])
        self.assertRaisesRegex(TypeError, "a timedelta or a datetime, not str", in_ms, "60")


class HostTimesTest(unittest.TestCase):
    def test_since_is_a_past_moment_and_a_hold_is_a_duration(self) -> None:
        now = datetime(2030, 1, 1, tzinfo=timezone.utc)
        ago = (now - HOUR).timestamp()
        for operation, seconds, forms in [(HostOperations.actor_history, ago, [now - HOUR, HOUR, -HOUR]),
                                          (HostOperations.actor_turns, ago, [now - HOUR, HOUR, -HOUR]),
                                          (HostOperations.hold_actor, 3600, [now + HOUR, HOUR])]:
            for form in seconds, *forms:
                with self.subTest(operation.__name__, form=form), mock.patch("holdfast.times.time") as clock:
                    clock.time.return_value = now.timestamp()
                    host = mock.Mock()
                    operation(host, "cart/1", form)
                    self.assertEqual(seconds * 1000, host._call.call_args.args[2])
