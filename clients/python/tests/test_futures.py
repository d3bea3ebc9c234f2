"""The pool as an executor of concurrent.futures."""
import concurrent.futures
import operator
import os
import threading
import unittest

import holdfast
from holdfast.futures import PoolExecutor

from .host import starts_hosts
from .programs import said_by

WAIT = operator.methodcaller("wait")


@starts_hosts
class FuturesTest(unittest.TestCase):
    m: holdfast.Manager

    @classmethod
    def setUpClass(cls) -> None:
        cls.m = holdfast.Manager()
        cls.addClassCleanup(cls.m.shutdown)
        PoolExecutor(cls.m, 1).shutdown()  # starts the worker

    def test_results_and_errors(self) -> None:
        with PoolExecutor(self.m, 1, os.chdir, ["/"]) as executor:
            self.assertEqual(255, executor.submit(int, "ff", base=16).result())
            self.assertIsInstance(executor.submit(int, "ff").exception(), ValueError)
            self.assertIn("pickle", str(executor.submit(id, threading.Lock()).exception()))
            self.assertEqual([1, 1, 4], list(executor.map(pow, range(3), range(9), chunksize=2)))
            self.assertRaises(ValueError, executor.map, abs, [], chunksize=0)
            last = executor.submit(os.getcwd)
        self.assertEqual("/", last.result(0))
        self.assertRaises(RuntimeError, executor.submit, int)
        self.assertRaises(ValueError, PoolExecutor, self.m, 0)

    def test_only_tasks_that_were_not_sent_can_be_cancelled(self) -> None:
        begun, go = self.m.Barrier(2), self.m.Event()
        with PoolExecutor(self.m, 1) as executor:
            running = executor.submit(max, [begun, go], key=WAIT)
            waiting = [executor.submit(int) for _ in range(2)]
            begun.wait()
            cancelled = running.cancel(), waiting[0].cancel()
            executor.shutdown(wait=False, cancel_futures=True)
            go.set()
        self.assertEqual((False, True, True, None), (*cancelled, waiting[1].cancelled(), running.exception()))
        self.assertEqual(set(), concurrent.futures.wait(waiting, 0).not_done)

    def test_a_closed_manager_fails_tasks_and_the_end_of_a_program_waits_for_them(self) -> None:
        self.assertEqual("True\n8", said_by("""
            import signal, sys
            import holdfast
            from holdfast.futures import PoolExecutor

            with holdfast.Manager(*sys.argv[1:]) as m:
                executor = PoolExecutor(m, 1)
                endless = [executor.submit(signal.pause) for _ in range(2)]
                while not endless[0].running():
                    pass
            executor.shutdown()
            print(all(isinstance(each.exception(), holdfast.HoldfastError) for each in endless))
            last = PoolExecutor(holdfast.Manager(*sys.argv[1:]), 1).submit(pow, 2, 3)
            last.add_done_callback(lambda done: print(done.result()))
            """, "%s:%d" % self.m.address, self.m._host.key.decode()))
