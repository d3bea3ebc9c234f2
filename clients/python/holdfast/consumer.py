"""The worker loop for threads."""
import contextlib
import os
import signal
import threading
import time
from typing import Any, Generic, Iterator, Optional, TypeVar

from .calls import within
from .consuming import NOT_ENTERED, OUTAGE, POLL_S, TAKEN_AWAY, BaseConsumer, BaseJob
from .errors import Empty, HoldfastError, ShutDown
from .proxy import pinned
from .results import Delivery
from .times import Span

V = TypeVar("V")
INTERRUPT = getattr(signal, "SIGURG", None)  # programs use SIGALRM themselves, and a late one would end them


class _Interrupted(BaseException):
    """Ends the block of a job that is lost. It passes `except Exception`, as a cancellation does in asyncio."""


class Job(BaseJob[V]):
    """A job of `consume()`. `with job:` extends its lease while the block runs, and acknowledges it at the end. After
    an exception it gives the job back with the error, and the loop goes on."""

    _running: Optional[int] = None  # the thread that is inside the block
    _interrupted = False
    _earlier: Any = None  # the handler of INTERRUPT; None if the block cannot be interrupted

    def fail(self, error: object, retry: bool = True, delay: Optional[Span] = None) -> None:
        """Gives the job back now, with a delay of your own. Without retry, it becomes a dead letter."""
        if self._settles():
            with self._consumer._settling():
                self._queue.fail(*self._failure(error, retry, delay))

    def __enter__(self) -> V:
        self._enter()
        if INTERRUPT is not None and signal.getsignal(INTERRUPT) is not None:
            with contextlib.suppress(ValueError):  # not the main thread
                self._earlier = signal.signal(INTERRUPT, self._interrupt)
        self._left = threading.Event()
        self._extender = threading.Thread(target=self._watch, name="holdfast-job", daemon=True)
        self._extender.start()
        item = self.item
        self._running = threading.get_ident()
        return item

    def __exit__(self, kind: Any, error: Optional[BaseException], traceback: Any) -> bool:
        self._running = None
        self._left.set()
        try:
            self._extender.join()
        finally:
            if INTERRUPT is not None and self._earlier is not None:
                signal.signal(INTERRUPT, self._earlier)
        if error is None:
            if self._settles():
                with self._consumer._settling():
                    self._queue.acknowledge(self.id)
            return False
        goes_on = isinstance(error, Exception) or isinstance(error, _Interrupted) and error.args[0] is self._lost
        self.fail(error, delay=None if goes_on else 0)
        return goes_on

    def _watch(self) -> None:
        lost = self._extend()
        if lost is None or self._left.is_set() or not self._claim():
            return
        self._lost = lost
        self._signal()
        failure = self._failure(lost)
        if not isinstance(lost, TAKEN_AWAY):
            with self._consumer._settling():
                self._queue.fail(*failure)
        while not self._interrupted and not self._left.wait(POLL_S):  # the signal may have come before the block
            self._signal()

    def _extend(self) -> Optional[Exception]:
        """Until the block ends. @return why the job is lost, if that comes first"""
        while not self._left.wait(self._pause()) and not self._overdue():
            try:
                within(self._queue, self._pause()).extend(self.id, self._consumer._lease)
            except OUTAGE:
                pass  # the lease starts again in full when the host does
            except HoldfastError as error:
                return error
        return self._overdue()

    def _signal(self) -> None:
        if INTERRUPT is not None and self._earlier is not None:
            os.kill(os.getpid(), INTERRUPT)

    def _interrupt(self, number: int, frame: Any) -> None:
        at_edge = frame is not None and frame.f_code in (Job.__enter__.__code__, Job.__exit__.__code__)
        if self._lost is not None and self._running == threading.get_ident() and not at_edge:
            self._running, self._interrupted = None, True
            raise _Interrupted(self._lost)
        if callable(self._earlier):
            self._earlier(number, frame)


class Consumer(BaseConsumer, Generic[V]):
    """What `consume()` returns: `for job in consumer`. Several threads may each loop over it."""

    def __iter__(self) -> Iterator[Job[V]]:
        with self._looping():
            while (delivery := self._next()) is not None:
                job: Job[V] = Job(self, pinned(self._queue), delivery)
                try:
                    if not self._stopped:
                        yield job
                finally:
                    untried = not job._entered and job._claim()
                    if untried:
                        with self._settling():
                            job._queue.release_untried([job.id])
                if untried and not self._stopped:
                    raise RuntimeError(NOT_ENTERED)

    def _next(self) -> Optional[Delivery]:
        waits = self._waits()
        while (wait := next(waits, None)) is not None:
            try:
                delivery: Delivery = self._queue.lease(self._lease, wait)
                return delivery
            except Empty:
                pass
            except ShutDown:
                break
            except OUTAGE as outage:
                if not self._outlasts(outage):
                    raise
                time.sleep(POLL_S)
            except Exception as error:
                failure = self._unopened(error)
                with self._settling():
                    self._queue.fail(*failure)
                waits = self._waits()
        return None
