"""Runs the methods of an object one at a time, unless its class is safe for threads or its calls would deadlock."""
import contextlib
import logging
import sys
import threading
import time
import uuid
from multiprocessing import managers
from types import SimpleNamespace
from typing import Any, Dict, Iterator, List, Optional, Set, Tuple

LOOK_EVERY_S = 0.002
WARN_AFTER_S = 10.0
_THREAD_SAFE = {"threading", "_thread", "queue", "_queue", "multiprocessing.queues", "multiprocessing.synchronize",
                "concurrent.futures._base", "multiprocessing.pool"}
_NO_NAMESPACE: Any = SimpleNamespace(bytes=b"")
Method = Tuple[type, str]


def key_called_by(thread: int) -> str:
    """The host's key of the object whose proxy this thread is calling; empty if there is none."""
    frame: Any = sys._current_frames().get(thread)
    while frame is not None:
        if frame.f_code is managers.BaseProxy._callmethod.__code__:
            return str(uuid.uuid3(_NO_NAMESPACE, frame.f_locals["self"]._token.id))
        frame = frame.f_back
    return ""


def waits_for_signal(thread: int) -> bool:
    """Whether this thread waits at a condition, an event, a queue or the like, and not for work that it has begun."""
    frame: Any = sys._current_frames().get(thread)
    if frame is None or frame.f_code is not threading.Condition.wait.__code__:
        return False
    while frame.f_back and frame.f_globals.get("__name__") in ("threading", "queue") \
            and frame.f_code is not threading.Thread.start.__code__:
        frame = frame.f_back
    return frame.f_globals.get("__name__") not in _THREAD_SAFE


def is_thread_safe(method: Method) -> bool:
    owner = next((each for each in method[0].__mro__ if method[1] in vars(each)), object)
    return getattr(method[0], "_concurrent_", owner.__module__ in _THREAD_SAFE) is True


class Blockers:
    """Warns once of each method that keeps other calls out for long. Has a thread only while methods run."""

    def __init__(self) -> None:
        self._lock, self._looks = threading.Lock(), False
        self._running: Dict[object, Tuple[Method, float]] = {}
        self._told: Set[Method] = set()

    @contextlib.contextmanager
    def watching(self, method: Method) -> Iterator[None]:
        call = object()
        with self._lock:
            if not self._looks:
                threading.Thread(target=self._look, name="holdfast-blockers", daemon=True).start()
            self._looks, self._running[call] = True, (method, time.monotonic() + WARN_AFTER_S)
        try:
            yield
        finally:
            with self._lock:
                del self._running[call]

    def _look(self) -> None:
        looks = True
        while looks:
            time.sleep(WARN_AFTER_S / 20)
            with self._lock:
                late = {method for method, due in self._running.values() if due < time.monotonic()}
                looks = self._looks = bool(self._running)
            for method in late:
                self.warn(method, "has run for %g s" % WARN_AFTER_S)

    def warn(self, method: Method, what: str) -> None:
        with self._lock:
            if method in self._told:
                return
            self._told.add(method)
        logging.getLogger("holdfast").warning(
            "%s.%s() %s, and other calls of its object wait until it returns. If it waits for one of them, let its "
            "caller wait at a shared Queue or Event instead. For unnamed objects of a registered class that is safe "
            "for threads, you can also set _concurrent_ = True in the class", method[0].__name__, method[1], what)


class _Turn:
    def __init__(self, call: object, method: Method) -> None:
        self.call, self.method, self.thread = call, method, threading.get_ident()
        self.moved = threading.Event()  # to one of the first two places of its line, or out of it


class Turns:
    def __init__(self, blockers: Blockers) -> None:
        self._lock, self._blockers = threading.Lock(), blockers
        self._lines: Dict[str, List[_Turn]] = {}  # by object; the first call of each runs

    @contextlib.contextmanager
    def taken(self, key: str, call: object, method: Method) -> Iterator[bool]:
        """Waits for the turn. Gives False if the caller has given up meanwhile."""
        if is_thread_safe(method):
            yield True
            return
        turn = _Turn(call, method)
        with self._lock:
            self._lines.setdefault(key, []).append(turn)
        try:
            yield self._reached(key, turn)
        finally:
            self._leave(key, turn)

    def give_up(self, call: object) -> None:
        with self._lock:
            found = [(key, turn) for key, line in self._lines.items() for turn in line if turn.call == call]
        for key, turn in found:
            self._leave(key, turn)

    def _reached(self, key: str, turn: _Turn) -> bool:
        while True:
            with self._lock:
                line = self._lines.get(key, [])
                if turn not in line or turn is line[0]:
                    return turn in line
                running: Optional[_Turn] = line[0] if turn is line[1] else None
                turn.moved.clear()
            if running is None:
                turn.moved.wait()
            else:
                with self._blockers.watching(running.method):
                    self._wait_behind(key, running, turn)

    def _wait_behind(self, key: str, running: _Turn, turn: _Turn) -> None:
        while not turn.moved.wait(LOOK_EVERY_S):
            if self._waits_for_itself(key, running):
                self._leave(key, running)
            elif waits_for_signal(running.thread):  # with a short timeout, it would fail without a hint
                self._blockers.warn(running.method, "waits for a signal")

    def _waits_for_itself(self, key: str, running: _Turn) -> bool:
        """Whether it is calling its own object, directly or through other objects of this process."""
        with self._lock:
            seen = set()
            while (called := key_called_by(running.thread)) in self._lines and called not in seen:
                seen.add(called)
                running = self._lines[called][0]
        return key in seen

    def _leave(self, key: str, turn: _Turn) -> None:
        with self._lock:
            line = self._lines.get(key, [])
            if turn in line:
                place = line.index(turn)
                del line[place]
                for each in (turn, *line[place:2]):
                    each.moved.set()
                if not line:
                    del self._lines[key]
