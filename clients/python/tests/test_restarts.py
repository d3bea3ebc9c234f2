"""The host is killed and started again under busy clients. Each goes on by itself, and every call runs once."""
import asyncio
import json
import os
import queue
import shutil
import subprocess
import tempfile
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

import holdfast
from holdfast import aio, private

from .host import FULL, real_processes, starts_hosts
from .marks import release
from .seeds import SEED
from .shelves import Shelf, compare, do

CLIENTS = 32
KILLS = 20 if FULL == "long" else 2
START_S = 60


class Served:
    """A host that is at the same address each time it is started."""

    def __init__(self, directory, *options):
        self.directory, self.options, self.at = directory, options, "127.0.0.1:0"
        self.start()

    @real_processes()
    def start(self):
        until = time.monotonic() + START_S
        while True:
            self.process = subprocess.Popen(
                private.command() + ["serve", "--bridge", self.at, "--python", "off", "--http", "off",
                                     "--data", self.directory, *self.options],
                stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
            ready = self.process.stdout.readline()
            if ready.startswith(b"READY "):
                self.at = json.loads(ready[6:])["bridge"]
                return
            self.kill()  # a client that looks for the host may have got its port for a moment
            assert time.monotonic() < until, ready

    def kill(self):
        self.process.kill()
        self.process.wait()
        self.process.stdout.close()


@starts_hosts
class RestartsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, directory, True)
        cls.host = Served(directory)
        cls.addClassCleanup(cls.host.kill)
        with open(os.path.join(directory, "authkey"), "rb") as file:
            cls.key = file.read().strip()

    def setUp(self):
        if self.host.process.poll() is not None:  # the test before has killed it
            self.host.start()

    def test_no_acknowledged_call_is_lost_and_none_runs_twice(self):
        over, failures, progress = threading.Event(), [], [0] * CLIENTS

        def work(number):
            try:
                with holdfast.Manager(self.host.at, self.key, lease=60, patience=60) as manager:
                    counter = manager.named("counter-%d" % number).Counter()
                    log, jobs = manager.named("log-%d" % number).list(), manager.named("jobs").Queue()
                    while not over.is_set():
                        progress[number] += 1
                        self.assertEqual(progress[number], counter.add())
                        log.append(progress[number])
                        jobs.put(number)
                        jobs.get(timeout=60)
                    self.assertEqual(list(range(1, progress[number] + 1)), log.copy())
            except BaseException as error:
                failures.append("client %d: %r" % (number, error))
        clients = [threading.Thread(target=work, args=(number,)) for number in range(CLIENTS)]
        for client in clients:
            client.start()
        try:
            for _ in range(KILLS):
                self.await_progress(progress, failures)
                self.host.kill()
                self.host.start()
            self.await_progress(progress, failures)
        finally:
            over.set()
            for client in clients:
                client.join()
        self.assertFalse(failures, "\n".join(failures))
        with holdfast.Manager(self.host.at, self.key) as manager:
            self.assertTrue(manager.named("jobs").Queue().empty())

    def await_progress(self, progress, failures):
        """Until every client has done something more."""
        before, until = list(progress), time.monotonic() + START_S
        while not failures and any(now < one + 2 for now, one in zip(progress, before)):
            self.assertLess(time.monotonic(), until, "some clients do not go on: %s" % progress)
            time.sleep(0.01)

    @release
    def test_waiting_calls_go_on_after_sigterm(self):
        async def follow(topic):
            return await topic.follow("tasks").__anext__()

        async def use(m):
            async with aio.Manager(self.host.at, self.key, lease=60, patience=60) as am:
                jobs, hits, news = m.named("tasks").Queue(), m.named("hits").Counter(), m.named("news").Topic()
                permits = m.named("permits").Semaphore(2)
                self.assertTrue(permits.acquire() and permits.acquire())
                news.subscribe("threads")
                news.subscribe("tasks")
                others = [await am.find(name) for name in ("tasks", "permits", "hits", "news")]
                changes, more_changes = holdfast.watch(hits), aio.watch(others[2])
                next(changes)
                await more_changes.__anext__()
                waits = jobs.get, permits.acquire, lambda: next(changes), lambda: next(news.follow("threads"))
                waiting = [asyncio.wrap_future(threads.submit(each)) for each in waits]
                waiting += map(asyncio.ensure_future, (others[0].get(), others[1].acquire(), more_changes.__anext__(),
                                                       follow(others[3])))
                for line in m._line, am._line:
                    while len(line.session.pending) < 4:
                        self.assertFalse([each for each in waiting if each.done()])
                        await asyncio.sleep(0.01)
                self.assertEqual((0, 0), (jobs.qsize(), await others[0].qsize()))  # the host has the calls before
                await asyncio.get_running_loop().run_in_executor(None, restart)
                jobs.put("a job"), jobs.put("a job"), permits.release(), permits.release()
                hits.add(), news.publish("hello")
                got = await asyncio.wait_for(asyncio.gather(*waiting), START_S)
                return [each.parts["value"] if isinstance(each, holdfast.Fact) else type(each)
                        if isinstance(each, holdfast.State) else each for each in got]

        def restart():
            self.host.process.terminate()
            self.assertEqual(0, self.host.process.wait(START_S))
            self.host.process.stdout.close()
            self.host.start()
        with ThreadPoolExecutor(4) as threads, holdfast.Manager(self.host.at, self.key, lease=60, patience=60) as m:
            got = asyncio.run(use(m))
        for job, acquired, change, message in got[:4], got[4:]:
            self.assertEqual(("a job", True, "hello"), (job, acquired, message))
            self.assertIn(change, (1, holdfast.State))  # a host that was started again may not have the history

    def test_a_lost_lock_is_told_although_the_host_is_silent(self):
        told = queue.SimpleQueue()
        with holdfast.Manager(self.host.at, self.key, lease=1.5, patience=1) as manager:
            held = manager.named("lock").Lock().lease(600)
            held.on_lost(told.put)
            other = manager.named("other").Lock().lease(600)
            self.assertEqual((None, None), (held.lost, other.lost))
            self.host.kill()
            self.assertEqual("session_ended", told.get(timeout=30))
            self.assertEqual(("session_ended", "session_ended"), (held.lost, other.lost))


@starts_hosts
class EntriesOnDiskTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        directory = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, directory, True)
        settings = os.path.join(directory, "settings.json")
        with open(settings, "w") as file:
            json.dump({"journal": {"spillBytes": 1}}, file)
        cls.host = Served(os.path.join(directory, "data"), "--config", settings, "--declare", "shelf-changes=queue")
        cls.addClassCleanup(cls.host.kill)
        with open(os.path.join(directory, "data", "authkey"), "rb") as file:
            cls.m = holdfast.Manager(cls.host.at, file.read().strip(), lease=120, patience=120)
        cls.addClassCleanup(cls.m.shutdown)
        cls.m.run_actors(Shelf)

    def setUp(self) -> None:
        self.shelf = self.m.actor(Shelf, self._testMethodName)

    def restart(self) -> None:
        self.host.kill()
        self.host.start()

    def test_they_behave_as_dicts_and_as_in_the_kit_through_kills(self) -> None:
        kit = holdfast.ActorKit(Shelf, self._testMethodName)
        compare(self, kit.actor, SEED, 100, lambda: None, 1)
        compare(self, self.shelf, SEED, 100, self.restart, 2)
        changes = self.m.named("shelf-changes").Queue()
        for sent in kit.sent:
            while (change := changes.get(timeout=START_S))["key"] != self._testMethodName:
                pass
            self.assertEqual(dict(sent.args[0], number=0), dict(change, number=0))

    def test_a_kill_between_two_reads_repeats_the_method(self) -> None:
        attempts = []

        def step(shelf: Shelf) -> int:
            attempts.append(shelf.other[1])
            if len(attempts) == 1:
                self.restart()
            try:
                shelf.other[2] += 1
            except Exception:
                shelf.other[2] = -1
            return shelf.other[2]

        do(self.shelf.run, lambda shelf: shelf.other.update({1: 10, 2: 20}))
        self.assertEqual((21, [10, 10]), (do(self.shelf.run, step), attempts))

    @release
    def test_the_host_takes_the_most_that_the_kit_does(self) -> None:
        tagged = {"$é": (b"12", {1: 2 ** 60}, {"\n"}, float("inf"), 0.5, None)}
        around = len('[{"$$é":{"$tuple":[{"$bytes":"MTI="},{"$dict":[[1,{"$int":"1152921504606846976"}]]},'
                     '{"$set":["\\n"]},{"$float":"inf"},0.5,null]}},""]'.encode())
        largest = [tagged, "x" * (2 ** 20 - around)]
        do(self.shelf.run, lambda shelf: shelf.other.update({-1: largest}))
        self.assertEqual(largest, do(self.shelf.run, lambda shelf: shelf.other[-1]))
        self.assertRaisesRegex(holdfast.TooLarge, "1048577 bytes", do, self.shelf.run,
                               lambda shelf: shelf.other.update({-1: [tagged, largest[1] + "x"]}))
        do(self.shelf.run, lambda shelf: shelf.other.update({key: "%078d" % key for key in range(100_000)}))
        self.assertEqual(100_001, do(self.shelf.look, lambda shelf: sum(1 for _ in shelf.other)))

    def test_a_worker_reaches_no_other_entries_and_an_earlier_one_deletes_none(self) -> None:
        pool, worker = self.m.find("workers"), "a worker that the test plays"
        pool.attach(worker, "played")
        pool.offer_actor("played", worker, {"doc": "", "methods": {"run": {"doc": "", "reads": False}}})
        effects = {"deleted": False, "version": 1, "state": {}, "reminders": [], "cancelled": [], "to_actors": []}
        with ThreadPoolExecutor(1) as thread:
            call = thread.submit(self.m.actor("played", 1).run)
            task, = pool.take(worker)
            put = [{"name": "a", "cleared": False, "put": [[1, 2]], "removed": []}]
            call = thread.submit(self.m.actor("played", 1).run)
            task, = pool.take(worker, [{"id": task["id"], "effects": dict(effects, entries=put)}])
            wanted = {"name": "a", "limit": 1, "reverse": False}
            self.assertEqual([{"key": 1, "version": 1, "value": 2}],
                             pool.actor_entries(worker, task["id"], wanted)["result"]["entries"])
            self.assertRaises(holdfast.Cancelled, pool.actor_entries, worker, task["id"] + 1, wanted)
            pool.take(worker, [{"id": task["id"], "effects": dict(effects, deleted=True, state=None)}], 0, 0)
            self.assertRaisesRegex(holdfast.Unavailable, "does not know the entries 'a'", call.result)
            thread.submit(pool.act, task["turn"])  # whose operation is over
            task, = pool.take(worker)
            self.assertIn("has ended", pool.actor_entries(worker, task["id"], wanted)["message"])
            pool.take(worker, [{"id": task["id"]}], 0, 0)
