"""Calls from a signal handler, which runs on a thread that may be anywhere in a call of its own."""
import contextlib
import random
import signal
import sys
import threading
import unittest
from typing import Any, Callable, Iterator, List

import holdfast

from .host import HOST, KEY


@contextlib.contextmanager
def interrupted(line: int, handler: Callable[[], Any]) -> Iterator[List[Any]]:
    """Runs the handler before so many lines of the client have run. Gives a list, which then has its result."""
    seen, results = [0], []

    def trace(frame: Any, event: str, argument: Any) -> Any:
        if event == "line":
            seen[0] += 1
            if seen[0] == line:
                results.append(handler())
        return trace if frame.f_globals.get("__package__") == "holdfast" else None
    sys.settrace(trace)
    try:
        yield results
    finally:
        sys.settrace(None)


class SignalsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.manager = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.manager.shutdown)
        self.name = "signals-%d" % random.randrange(1 << 60)

    def test_a_call_works_at_each_line_of_another(self) -> None:
        jobs, handled, line = self.manager.Queue(), self.manager.Counter(), 0
        while True:
            line += 1
            jobs.put(line)
            with interrupted(line, handled.add) as results:
                self.assertEqual(line, jobs.get())
            if not results:
                break
            self.assertEqual([line], results)
        self.assertGreater(line, 50)

    def test_a_lock_works_or_is_refused_at_once(self) -> None:
        lock, count, outcomes = self.manager.named(self.name).Lock(), self.manager.Counter(), set()

        def handler() -> str:
            try:
                with lock:
                    return "works"
            except RuntimeError as error:
                return str(error).partition(":")[0]
        for line in range(1, 100):
            with interrupted(line, handler) as results:
                self.assertEqual(line, count.add())
            outcomes.update(results)
        self.assertEqual({"works", "this call did not run"}, outcomes)

    def test_shutdown_in_the_middle_of_a_call_ends_the_session(self) -> None:
        other = holdfast.Manager(HOST, KEY, lease=600)
        other.named(self.name).Lock().acquire()
        with other._line.sending:
            other.shutdown()
        other._line.stream.close()
        self.assertTrue(self.manager.named(self.name).Lock().acquire(timeout=60))

    @unittest.skipUnless(hasattr(signal, "SIGUSR1"), "no such signal here")
    def test_a_handler_sets_the_event_that_its_thread_waits_for(self) -> None:
        stop, line = self.manager.Event(), self.manager._line
        before = signal.signal(signal.SIGUSR1, lambda number, frame: stop.set())
        self.addCleanup(signal.signal, signal.SIGUSR1, before)

        def send() -> None:
            while line.pause is None:
                threading.Event().wait(0.001)
            signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)
        threading.Thread(target=send, daemon=True).start()
        self.assertTrue(stop.wait(60))
