"""The host is killed and started again under busy clients. Each goes on by itself, and every call runs once."""
import json
import os
import queue
import shutil
import subprocess
import tempfile
import threading
import time
import unittest

import holdfast
from holdfast import private

from .host import FULL

CLIENTS = 32
KILLS = 20 if FULL == "long" else 2
START_S = 60


class Served:
    """A host that is at the same address each time it is started."""

    def __init__(self, directory, *options):
        self.directory, self.options, self.at = directory, options, "127.0.0.1:0"
        self.start()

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


@unittest.skipUnless(os.environ.get("HOLDFAST_COMMAND"), "HOLDFAST_COMMAND does not say how to start a host")
class RestartsTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, directory, True)
        self.host = Served(directory)
        self.addCleanup(lambda: self.host.kill())
        with open(os.path.join(directory, "authkey"), "rb") as file:
            self.key = file.read().strip()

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
