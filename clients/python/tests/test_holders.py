"""Locks of threads, tasks and processes that end or fork."""
import asyncio
import os
import random
import subprocess
import sys
import threading
import unittest

import holdfast
from holdfast import aio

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
                self.assertTrue(await asyncio.ensure_future(lock.acquire()))
                self.assertTrue(await lock.acquire(timeout=20))
        asyncio.run(use())


if __name__ == "__main__":
    unittest.main()
