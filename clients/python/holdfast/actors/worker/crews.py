"""Decides how many threads of a worker take calls of actors, and how many calls each takes at a time.

A method that may wait gets a thread to itself, while another thread takes the next call. For a quick method, switching
threads and asking the host would cost more than the call. So while all methods are quick, two threads take them in
batches, and the others rest. If quick methods read entries, as many more threads run as it takes to fill the time in
which they wait for the host."""
import contextlib
import math
import secrets
import threading
from typing import Any, Callable, Dict, Tuple

from ...errors import Unavailable

MOST_ASKING = 2_000  # each has a thread and a connection
MOST_TURNS = 32  # of one batch
QUICK_S = 0.000_3  # a quick method takes at most so long on average
IDLE_S = 20.0  # a thread that has had no call for so long ends, if another one waits, too
_BATCH_THREADS = 2  # one runs its batch while the other waits for the host
_MOST_BATCH_THREADS = 32
_READS_AVERAGED = 64  # turns
_LEAST_CREDIT_S, _FIRST_CREDIT_S, _MOST_CREDIT_S = -0.005, -0.002, 0.02
_MOST_METHODS = 10_000  # that have a credit


class Pace:
    """Learns which methods are quick. Each has a credit, which grows by what its calls save of QUICK_S, and shrinks by
    what they take beyond that. Threads use it without a lock, because a lost update only delays a guess.

    Up to QUICK_S of processor time is free. Outside a batch, a method finds the processor's caches cold and takes
    several times as long, so a method that had once lost its credit might never earn it back."""

    def __init__(self) -> None:
        self._credits: Dict[Tuple[str, str], float] = {}
        self._streak = 0  # of quick turns
        self._reads_s = 0.0  # for how long a turn waits for entries, as a moving average

    def is_quick(self, turn: Dict[str, Any]) -> bool:
        """Only if the host allows batches for this turn."""
        return "takes_batches" in turn and self._credits.get((turn["type"], turn["method"]), 0) > 0

    def has_full_credit(self, turn: Dict[str, Any]) -> bool:
        """Then it is quick, and its processor time is not worth the system calls that measure it."""
        return "takes_batches" in turn and self._credits.get((turn["type"], turn["method"])) == _MOST_CREDIT_S

    def took(self, turn: Dict[str, Any], seconds: float, processor_s: float = 0.0) -> None:
        method = turn["type"], turn["method"]
        if seconds <= QUICK_S and self._credits.get(method) == _MOST_CREDIT_S and "takes_batches" in turn:
            self._streak += 1
            return
        if method in self._credits or len(self._credits) < _MOST_METHODS:
            credit = self._credits.get(method, _FIRST_CREDIT_S) + QUICK_S - seconds + min(processor_s, seconds, QUICK_S)
            self._credits[method] = max(_LEAST_CREDIT_S, min(credit, _MOST_CREDIT_S))
        self._streak = self._streak + 1 if self.is_quick(turn) else 0

    def may_wait(self, turn: Dict[str, Any]) -> None:
        """The next calls of its method must not pass for quick until this one has ended."""
        self._streak = 0
        if self.is_quick(turn):
            self.took(turn, math.inf)

    def waited_for_entries(self, seconds: float) -> None:
        """Call this for each turn, also if it has read nothing."""
        self._reads_s += (seconds - self._reads_s) / _READS_AVERAGED

    def batch_threads(self) -> int:
        return min(_MOST_BATCH_THREADS, _BATCH_THREADS + int(self._reads_s / QUICK_S))

    def batch_size(self) -> int:
        """More threads take smaller batches, so that few calls wait behind the reads of others."""
        return min(MOST_TURNS * _BATCH_THREADS // self.batch_threads(), 1 + self._streak // 4)


class Crew:
    """The threads of a worker, for as long as it is attached under one id."""

    def __init__(self, name: str, most_threads: int, serve: Callable[["Crew"], None]) -> None:
        """@param most_threads: beside those that wait in ask; @param serve: what each thread does"""
        self.id, self.pace, self.over = secrets.token_hex(16), Pace(), threading.Event()
        self.threads = 0
        self._name, self._most_threads, self._serve = name, most_threads, serve
        self._busy = self._asking = self._resting = 0
        self._lock = threading.Lock()
        self._wanted = threading.Semaphore(0)  # has a permit for each thread that is to end its rest

    def end(self) -> None:
        self.over.set()
        with self._lock:
            while self._resting:
                self._wake()

    def count(self, more_busy: int = 0, more_asking: int = 0) -> None:
        """Keeps a thread free for the next call. A busy one runs a method that may wait, and one that asks is busy,
        too. Those that ask do not count towards the limit: their answers may need a thread of this worker."""
        with self._lock:
            if more_asking > 0 and self._asking >= MOST_ASKING:
                raise Unavailable("%d calls of the worker %s wait in ask, the limit; try again later, or start more "
                                  "workers" % (MOST_ASKING, self._name))
            self._busy += more_busy
            self._asking += more_asking
            self._keep_free(1)

    def runs_batch(self) -> None:
        """Its thread is not busy, but should not be the only one that takes calls."""
        with self._lock:
            self._keep_free(self.pace.batch_threads())

    def _free(self) -> int:
        return self.threads - self._busy - self._resting

    def _keep_free(self, count: int) -> None:
        if self._free() >= count:
            return
        if self._resting:
            self._wake()
        elif self.threads - self._asking < self._most_threads:
            with contextlib.suppress(RuntimeError):  # the system has no more threads, so the next call waits
                threading.Thread(target=self._serve, args=(self,), name="holdfast-actor", daemon=True).start()
                self.threads += 1

    def _wake(self) -> None:
        self._resting -= 1
        self._wanted.release()

    def has_too_many(self) -> bool:
        """Then a thread should hand in its answers, and call `rests`."""
        return self._is_over_limit() or self._free() > self.pace.batch_threads() and self.pace.batch_size() > 1

    def _is_over_limit(self) -> bool:
        """Threads are started beyond it while others ask."""
        return self.threads - self._asking > self._most_threads

    def rests(self) -> bool:
        """Waits until this thread is needed again, with its connection. @return False if it has to end instead"""
        with self._lock:
            if self._is_over_limit() or self.over.is_set():
                self.threads -= 1
                return False
            if not self.has_too_many():
                return True
            self._resting += 1
        is_wanted = self._wanted.acquire(timeout=IDLE_S)
        with self._lock:
            if not is_wanted and not self._wanted.acquire(blocking=False):
                self._resting -= 1
                self.threads -= 1
                return False
        return not self.over.is_set()

    def retires(self) -> bool:
        """Whether a thread that has waited in vain for a call has to end."""
        with self._lock:
            is_spare = self._free() > 1
            self.threads -= is_spare
            return is_spare
