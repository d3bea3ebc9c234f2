"""The worker loop, for threads and for asyncio."""
import asyncio
import concurrent.futures
import threading
import unittest
from typing import Any, List
from unittest import mock

import holdfast
import holdfast.aio

from .host import HOST, KEY
from .programs import said_by

HOUR = 3_600


class Foreign:
    """A manager opens no instance of it."""


class ConsumerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.m = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.m.shutdown)
        self.jobs = self.m.Queue(max_deliveries=1)

    def errors(self) -> List[str]:
        return [letter["error"].splitlines()[0] for letter in self.jobs.dead_letters()]

    def test_a_job_is_acknowledged_or_keeps_its_error(self) -> None:
        self.jobs.put_many([0, 1])
        self.jobs.shutdown()
        for job in self.jobs.consume():
            with job as item:
                if not item:
                    raise ValueError("bad \udc80\n" + "x" * 20_000_000)
        self.assertEqual(["ValueError: bad \\udc80"], self.errors())
        self.assertIn("test_consumers.py", self.jobs.take_dead_letter()["error"])

    def test_the_delay_doubles_up_to_its_limit(self) -> None:
        jobs, hours = self.m.Queue(), []
        jobs.put("job", key="job")
        for job in jobs.consume(backoff=HOUR, max_backoff=5 * HOUR, timeout=0):
            with job:
                if job.count < 5:
                    raise OSError
                job.fail("enough", retry=False)
            for delayed in jobs.delayed_jobs():
                hours.append(round((delayed["left_ms"] or 0) / 1000 / HOUR))
                jobs.run_now("job")
        self.assertEqual(([1, 2, 4, 5], "enough"), (hours, jobs.take_dead_letter()["error"]))

    def test_the_lease_is_extended_through_outages_until_it_is_lost(self) -> None:
        self.jobs.put("job")
        lost = holdfast.NotOwner("lost")
        with mock.patch.object(type(self.jobs), "extend", side_effect=[None, holdfast.Unknown(), lost]) as extend:
            for job in self.jobs.consume(lease=0.03, timeout=0):
                with job:
                    threading.Event().wait()
        self.assertIs(lost, job.lost)
        extend.assert_called_with(job.id, 0.03)

    def test_a_job_has_no_time_limit_unless_one_is_chosen(self) -> None:
        self.assertEqual(float("inf"), self.jobs.consume(stop_on_sigterm=False)._time_limit)

        async def of_asyncio() -> float:
            async with holdfast.aio.Manager(HOST, KEY) as m:
                return (await m.Queue()).consume(stop_on_sigterm=False)._time_limit
        self.assertEqual(float("inf"), asyncio.run(of_asyncio()))

    def test_the_time_limit_interrupts_the_main_thread(self) -> None:
        self.jobs.put_many([1, 2])
        for job in self.jobs.consume(time_limit=0.05, timeout=0):
            with job:
                threading.Event().wait()
        self.assertEqual(2 * ["TimeoutError: the job ran for longer than its time_limit of 0.05 s"], self.errors())

    def test_in_another_thread_the_job_goes_back_while_it_runs(self) -> None:
        def work() -> Any:
            for job in self.jobs.consume(time_limit=0.01, timeout=0):
                with job:
                    self.jobs.join()
            return job.lost
        self.jobs.put("job")
        with concurrent.futures.ThreadPoolExecutor() as threads:
            self.assertIsInstance(threads.submit(work).result(), TimeoutError)

    def test_ctrl_c_gives_the_job_back_and_leaves_the_loop(self) -> None:
        jobs = self.m.Queue()
        jobs.put("job")
        with self.assertRaises(KeyboardInterrupt):
            for job in jobs.consume(backoff=HOUR):
                with job:
                    raise KeyboardInterrupt
        self.assertEqual("job", jobs.get_nowait())

    def test_a_job_that_is_not_entered_goes_back_untried(self) -> None:
        self.jobs.put("job")
        with self.assertRaisesRegex(RuntimeError, "with job:"):
            list(self.jobs.consume())
        for _ in self.jobs.consume():
            break
        self.assertEqual(1, self.jobs.lease(timeout=0)["count"])

    def test_an_item_that_cannot_be_opened_stops_nobody(self) -> None:
        self.jobs.put_many([Foreign(), "good"])
        for job in self.jobs.consume(timeout=0):
            with job:
                pass
        self.assertEqual("good", job.item)
        self.assertIn("Foreign", self.errors()[0])

    def test_the_loop_outlasts_an_outage_but_not_its_manager(self) -> None:
        with mock.patch.object(type(self.jobs), "lease", side_effect=[holdfast.Unavailable(), holdfast.ShutDown()]):
            self.assertEqual([], list(self.jobs.consume()))
        self.m.shutdown()
        with self.assertRaises(holdfast.Unavailable):
            list(self.jobs.consume())

    def test_times_have_limits(self) -> None:
        for name in ("lease", "time_limit", "backoff", "max_backoff", "timeout"):
            for value in (-1, 25 * 24 * HOUR, float("nan")):
                options: Any = {name: value}
                self.assertRaisesRegex(ValueError, name, self.jobs.consume, **options)

    def test_sigterm_stops_the_loop_and_is_the_programs_again_afterwards(self) -> None:
        self.assertEqual("own handler\nchild -15\nleft [3] 0", said_by("""
            import os, signal, sys, warnings
            import holdfast

            warnings.simplefilter("ignore")
            jobs = holdfast.Manager(*sys.argv[1:]).Queue()
            jobs.put_many([1, 2, 3])
            for handler in (lambda *_: print("own handler"), signal.SIG_DFL):
                signal.signal(signal.SIGTERM, handler)
                for job in jobs.consume():
                    with job:
                        forks = job.item == 2 and os.fork()
                        signal.raise_signal(signal.SIGTERM)
                        if forks:
                            print("child", os.waitstatus_to_exitcode(os.wait()[1]))
            print("left", jobs.drain(), jobs.leased())
            list(jobs.consume(timeout=0))
            assert signal.getsignal(signal.SIGTERM) == signal.SIG_DFL""", HOST, KEY.decode()))


class AsyncConsumerTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        m = await holdfast.aio.Manager(HOST, KEY).connect()
        self.addAsyncCleanup(m.shutdown)
        self.jobs = m.Queue(max_deliveries=1)

    async def test_jobs_succeed_fail_and_reach_their_time_limit(self) -> None:
        await self.jobs.put_many(["hangs", Foreign(), "fails", "good"])
        async for job in self.jobs.consume(time_limit=0.01, timeout=0):
            async with job as item:
                if item == "fails":
                    raise KeyError(item)
                if item == "hangs":
                    await asyncio.Event().wait()
        self.assertEqual(["TimeoutError", "UnpicklingError", "KeyError"],
                         [letter["error"].split(":")[0] for letter in await self.jobs.dead_letters()])
        self.assertTrue(await self.jobs.join(0))

    async def test_an_extension_finds_that_the_lease_is_lost(self) -> None:
        await self.jobs.put("job")
        async for job in self.jobs.consume(lease=0.9, timeout=0):
            await self.jobs.acknowledge_many([job.id])
            async with job:
                await asyncio.Event().wait()
        self.assertIsInstance(job.lost, holdfast.NotOwner)

    async def test_a_cancelled_task_gives_its_job_back(self) -> None:
        async def work() -> None:
            async for job in self.jobs.consume():
                async with job:
                    task.cancel()
                    await asyncio.Event().wait()
        await self.jobs.put("job")
        task = asyncio.create_task(work())
        with self.assertRaises(asyncio.CancelledError):
            await task
        self.assertIn("CancelledError", (await self.jobs.take_dead_letter())["error"])
