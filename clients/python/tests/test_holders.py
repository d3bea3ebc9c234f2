"""Locks of threads, tasks and processes that end or fork."""
import asyncio
import os
import random
import signal
import subprocess
import sys
import threading
import unittest
from unittest import mock

import holdfast
from holdfast import aio
from holdfast.keeper import Keeper

from .host import HOST, KEY, PACKAGES


class HoldersTest(unittest.TestCase):
    def setUp(self):
        self.manager = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.manager.shutdown)

    @unittest.skipUnless(hasattr(os, "fork"), "no fork here")
    def test_a_fork_with_a_lock_is_no_reason_for_a_warning(self):
        program = """if True:
            import os, holdfast
            with holdfast.Manager(%r, %r).named("fork-%d").Lock() as got:
                for _ in range(3):
                    if os.fork() == 0:
                        os._exit(0)
                    os.wait()
                print(got)""" % (HOST, KEY, random.randrange(1 << 60))
        said = subprocess.run([sys.executable, "-W", "error", "-c", program], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, timeout=60, env=dict(os.environ, PYTHONPATH=PACKAGES)).stdout
        self.assertEqual(b"True", said.strip())

    def test_a_fork_goes_on_though_the_background_thread_has_not_run_yet(self):
        keeper, run = self.manager._line.keeper, Keeper.run
        scheduled, works = threading.Event(), threading.Event()
        self.addCleanup(scheduled.set)
        keeper.on_tick.append(works.set)
        lock = self.manager.named("slow-%d" % random.randrange(1 << 60)).Lock()
        with mock.patch.object(Keeper, "run", lambda same: scheduled.wait() and run(same)), lock:
            keeper.pause()  # as before a fork
            keeper.go_on()
            scheduled.set()
            self.assertTrue(works.wait(60))

    @unittest.skipUnless(hasattr(signal, "SIGSTOP"), "no such signal here")
    def test_a_stopped_program_that_promised_to_ping_loses_its_lock(self):
        name = "stopped-%d" % random.randrange(1 << 60)
        program = """if True:
            import os, signal, holdfast
            held = holdfast.Manager(%r, %r, idle=0.5, lease=0.2).named(%r).Lock().lease(600)
            os.kill(os.getpid(), signal.SIGSTOP)""" % (HOST, KEY, name)
        with subprocess.Popen([sys.executable, "-c", program], env=dict(os.environ, PYTHONPATH=PACKAGES)) as holder:
            try:
                self.assertTrue(os.WIFSTOPPED(os.waitpid(holder.pid, os.WUNTRACED)[1]))
                self.assertTrue(self.manager.named(name).Lock().acquire(timeout=20))
            finally:
                holder.kill()

    def test_locks_of_threads_that_ended_are_free(self):
        name = "ended-%d" % random.randrange(1 << 60)
        lock, readers = self.manager.named(name).RLock(), self.manager.named(name + "-rw").RWLock()

        def hold():
            self.assertTrue(lock.acquire() and lock.acquire() and readers.read.acquire())
        thread = threading.Thread(target=hold)
        thread.start()
        thread.join()
        self.assertTrue(lock.acquire(timeout=20) and readers.write.acquire(timeout=20))

    def test_locks_of_tasks_that_ended_are_free(self):
        async def use():
            async with aio.Manager(HOST, KEY) as m:
                lock = await m.named("ended-%d" % random.randrange(1 << 60)).Lock()

                async def forget():
                    return await lock.acquire()
                self.assertTrue(await asyncio.ensure_future(forget()))
                self.assertTrue(await lock.acquire(timeout=20))
        asyncio.run(use())


if __name__ == "__main__":
    unittest.main()
