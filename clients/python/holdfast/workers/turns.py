"""Runs the methods of an object one at a time, except those that wait for another caller.

Classes without locks rely on the first rule, and classes that were written for CPython's server on the second. Python
has no hook for a thread that waits, so the next call in line looks at the stack of the one that runs."""
import contextlib
import logging
import sys
import threading
import time
from typing import Any, Dict, Iterator, List, Optional, Set, Tuple

LOOK_EVERY_S = 0.002
GIVE_WAY_S = 1.0  # a shorter wait is probably for the method's own threads
WARN_AFTER_S = 10.0
_PRIMITIVES = {"threading", "_thread", "queue", "_queue", "multiprocessing.queues", "multiprocessing.synchronize"}
_BENEATH = {"multiprocessing.connection", "selectors"}
_FOR_OWN_WORK = {"concurrent.futures._base", "multiprocessing.pool"}
Method = Tuple[type, str]


def wait_of(frame: Any) -> object:
    """None unless this stack waits in a primitive or for a proxy. The value stays equal while the wait lasts."""
    waits = False  # a Lock or SimpleQueue has no frame, so it looks like any other native call
    while frame is not None:
        module = frame.f_globals.get("__name__")
        if module == "multiprocessing.managers":
            return frame if frame.f_code.co_name == "_callmethod" else None
        if module in _FOR_OWN_WORK or frame.f_code is threading.Thread.join.__code__:
            return None
        if module not in _PRIMITIVES and module not in _BENEATH:
            return (frame, frame.f_lasti) if waits else None
        waits, frame = waits or module in _PRIMITIVES, frame.f_back
    return None


def declared_concurrent(method: Method) -> Optional[bool]:
    declared = getattr(method[0], "_concurrent_", None)
    return declared if isinstance(declared, bool) else None


def is_thread_safe(method: Method) -> bool:
    if declared_concurrent(method) is not None:
        return bool(declared_concurrent(method))
    owner = next((each for each in method[0].__mro__ if method[1] in vars(each)), object)
    return owner.__module__ in _PRIMITIVES or owner.__module__ in _FOR_OWN_WORK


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
                late = {method for method, due in self._running.values() if due < time.monotonic()} - self._told
                self._told |= late
                looks = self._looks = bool(self._running)
            for kind, name in late:
                logging.getLogger("holdfast").warning(
                    "%s.%s() has run for %g s, and other calls of its object wait until it returns. If it waits for "
                    "one of them, let its caller wait at a shared Queue or Event instead. For unnamed objects of a "
                    "registered class that is safe for threads, you can also set _concurrent_ = True in the class",
                    kind.__name__, name, WARN_AFTER_S)


class _Turn:
    def __init__(self, call: object, method: Method) -> None:
        self.call, self.method, self.thread = call, method, threading.get_ident()
        self.runs = False
        self.moved = threading.Event()  # to one of the first two places of its line, or out of it


class Turns:
    def __init__(self, blockers: Blockers) -> None:
        self._lock, self._blockers = threading.Lock(), blockers
        self._lines: Dict[str, List[_Turn]] = {}  # by object; the first call of each runs
        self._waiting: Set[Method] = set()  # these have given way before, and now do so at once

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
            turn.runs = self._reached(key, turn)
            yield turn.runs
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
        before, since = None, 0.0
        if declared_concurrent(running.method) is False:
            turn.moved.wait()
        while not turn.moved.wait(LOOK_EVERY_S):
            wait = wait_of(sys._current_frames().get(running.thread)) if running.runs else None
            if wait is None or wait != before:
                before, since = wait, time.monotonic()
            elif running.method in self._waiting or time.monotonic() - since >= GIVE_WAY_S:
                self._waiting.add(running.method)
                self._leave(key, running)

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
