"""The rules of the worker loop, which are the same for threads and for asyncio."""
import contextlib
import math
import time
import traceback
from typing import Any, Generic, Iterator, Optional, Tuple, TypeVar

from . import sigterm
from .backoff import backoff_pause
from .errors import NoSuchObject, NotOwner, ObjectGone, Timeout, Unavailable, Unknown
from .outages import tell
from .results import Delivery
from .tenures import Tenure
from .times import Span, in_seconds

V = TypeVar("V")
POLL_S = 1.0  # a loop that waits for a job notices stop() within this time
LONGEST_S = 24 * 86_400  # the same in all clients: Node's timers take no more
MOST_ERROR = 4_000  # characters that a queue keeps
OUTAGE = (Unavailable, Unknown, Timeout)
TAKEN_AWAY = (NotOwner, ObjectGone, NoSuchObject)
NOT_ENTERED = "the loop asked for the next job before this one had run; write 'with job:' in the loop's body"


def _seconds(name: str, span: Span, least: float) -> float:
    seconds = in_seconds(span)
    if not least <= seconds <= LONGEST_S:
        raise ValueError("'%s' must be from %g seconds to 24 days, not %r" % (name, least, span))
    return seconds


def _text(error: object) -> str:
    """The exception first, then where it was raised. Short, and without lone surrogates, so that it can be sent."""
    if isinstance(error, BaseException):
        error = "".join(traceback.format_exception_only(type(error), error) + traceback.format_tb(error.__traceback__))
    text = str(error).rstrip().encode(errors="backslashreplace").decode()
    return text if len(text) <= 2 * MOST_ERROR else text[:MOST_ERROR] + text[-MOST_ERROR:]


class BaseConsumer:
    """The options of a loop, and whether it goes on."""

    def __init__(self, queue: Any, lease: Span, time_limit: Optional[Span], backoff: Span, max_backoff: Span,
                 timeout: Optional[Span], stop_on_sigterm: bool) -> None:
        self._queue = queue
        self._lease = _seconds("lease", lease, 0.001)
        self._time_limit = math.inf if time_limit is None else _seconds("time_limit", time_limit, 0.001)
        self._backoff = _seconds("backoff", backoff, 0)
        self._max_backoff = _seconds("max_backoff", max_backoff, 0)
        self._timeout = math.inf if timeout is None else _seconds("timeout", timeout, 0)
        self._stopped = False
        self._stop_on_sigterm = stop_on_sigterm
        self._is_new = [True]  # of threads that begin at once, one can pop it
        if stop_on_sigterm:
            sigterm.stops(self)  # already here, because the loop may run in a thread that cannot set the handler

    def stop(self) -> None:
        """Ends the loop after the job that runs. Any thread or signal handler may call it."""
        self._stopped = True

    @property
    def stopped(self) -> bool:
        """True after stop() or SIGTERM."""
        return self._stopped

    @contextlib.contextmanager
    def _looping(self) -> Iterator[None]:
        """Several threads or tasks may each have a loop over one consumer. SIGTERM counts until the last has ended."""
        try:
            self._is_new.pop()
        except IndexError:
            if self._stop_on_sigterm and not self._stopped:
                sigterm.stops(self)
        try:
            yield
        finally:
            sigterm.forget(self)

    def _waits(self) -> Iterator[float]:
        """For how long each call waits for the next job."""
        until = time.monotonic() + self._timeout
        while not self._stopped:
            yield max(0.0, min(POLL_S, until - time.monotonic()))
            if time.monotonic() >= until:
                return

    def _outlasts(self, outage: Exception) -> bool:
        """A loop with a timeout does not: its end would look as if the queue were empty."""
        if self._queue._line.closed or self._timeout != math.inf:
            return False
        tell("the consumer of %r gets no job, and tries again: %s", self._queue, outage)
        return True

    def _unopened(self, error: Exception) -> Tuple[int, str, bool, float]:
        """The arguments of fail() for an item that could not be opened. Raises any other error of lease()."""
        _, *noted = self._queue._line.session.unopened.setting_aside(self._queue)
        if len(noted) != 2:
            raise error
        tell("a job of %r cannot be unpickled, and goes back: %s", self._queue, noted[0])
        return noted[1], _text(noted[0]), True, self._max_backoff

    @contextlib.contextmanager
    def _settling(self) -> Iterator[None]:
        """Around the call that ends a delivery. If the host does not take it, the end of the lease does the rest."""
        try:
            yield
        except OUTAGE + TAKEN_AWAY as error:
            tell("a job of %r could not be settled, and may run again: %s", self._queue, error)


class BaseJob(Generic[V]):
    """One delivery, and what becomes of it."""

    def __init__(self, consumer: BaseConsumer, queue: Any, delivery: Delivery) -> None:
        """@param queue: pinned, because the next queue of the name has the same ids for other jobs"""
        self._consumer, self._queue, self._delivery = consumer, queue, delivery
        self._entered = False
        self._until = math.inf
        self._lost: Optional[Exception] = None
        self._open = [True]
        self._tenure = Tenure(queue._line)
        self._taken: Optional[Exception] = None  # what `lost` has found out, before the loop acts on it

    @property
    def item(self) -> V:
        """What was put into the queue."""
        item: V = self._delivery["item"]
        return item

    @property
    def id(self) -> int:
        """The id of this delivery, as `trace_of` takes it."""
        return self._delivery["id"]

    @property
    def count(self) -> int:
        """How often the job was delivered, this time included."""
        return self._delivery["count"]

    @property
    def lost(self) -> Optional[Exception]:
        """Why the work should end: the time limit is over, or the lease is lost. None until then."""
        if self._open and self._taken is None:
            self._tenure.give_up_if_due()
            if self._tenure.is_over():
                self._taken = NotOwner("delivery %d has ended with the session of this program, which could not reach "
                                       "its host or its cluster; stop the work, because the job is delivered again"
                                       % self.id)
        return self._lost or self._taken

    def _enter(self) -> None:
        if self._entered or not self._open:
            raise RuntimeError("this job has run or has gone back; use 'with job:' once, in the loop's body")
        self._entered = True
        self._until = time.monotonic() + self._consumer._time_limit

    def _claim(self) -> bool:
        """True for the first who wants to end the delivery."""
        self._tenure.end()
        try:
            return self._open.pop()
        except IndexError:
            return False

    def _settles(self) -> bool:
        """As _claim. Work that has stopped because its job was lost must not count as done."""
        if not self._claim():
            return False
        if self._taken is not None:
            tell("a job of %r is lost: %s", self._queue, self._taken)
        return self._taken is None

    def _pause(self) -> float:
        """Until the next extension, of which one may fail without harm."""
        return max(0.001, min(self._consumer._lease / 3, self._until - time.monotonic()))

    def _overdue(self) -> Optional[Exception]:
        if self._taken is not None or time.monotonic() < self._until:
            return self._taken
        return TimeoutError("the job ran for longer than its time_limit of %g s" % self._consumer._time_limit)

    def _failure(self, error: object, retry: bool = True, delay: Optional[Span] = None) -> Tuple[int, str, bool, float]:
        """Logs the error. @return the arguments of fail()"""
        if delay is None:
            delay = backoff_pause(self._consumer._backoff, self._consumer._max_backoff, self.count - 1)
        text = _text(error)
        tell("a job of %r has failed in delivery %d: %s", self._queue, self.count, text)
        return self.id, text, retry, in_seconds(delay) if retry else 0
