"""Runs the methods of an object one at a time, unless its class is safe for threads or its calls would deadlock."""
import contextlib
import logging
import sys
import threading
import time
import uuid
from multiprocessing import managers
from types import SimpleNamespace
from typing import Any, Callable, Dict, Iterator, List, NamedTuple, Optional, Set, Tuple, Union

from .deadlocks import is_stuck
from .garbage import REST_FACTOR
from .waits import frames_from, wait_of

LOOK_EVERY_S = 0.002
PROVE_AFTER_S = 0.1  # most waits for a thread are over by then
WARN_AFTER_S = 10.0  # and after a tenth of that if the method waits for a signal without a timeout
_THREAD_SAFE = {"threading", "_thread", "queue", "_queue", "multiprocessing.queues", "multiprocessing.synchronize",
                "concurrent.futures._base", "multiprocessing.pool"}
_NO_NAMESPACE: Any = SimpleNamespace(bytes=b"")
Method = Tuple[type, str]
Place = Tuple[Tuple[object, int], ...]  # the code and the line of each frame


def key_called_by(thread: int) -> str:
    """The host's key of the object whose proxy this thread is calling; empty if there is none."""
    for frame in frames_from(sys._current_frames().get(thread)):
        if frame.f_code is managers.BaseProxy._callmethod.__code__:
            return str(uuid.uuid3(_NO_NAMESPACE, frame.f_locals["self"]._token.id))
    return ""


def waits_for_signal(thread: int, is_timed: bool) -> bool:
    """Whether this thread waits at a lock, an event, a queue or the like, and not for work that it has begun."""
    frame: Any = sys._current_frames().get(thread)
    wait = wait_of(thread, frame)
    if wait is None or wait.is_timed != is_timed:
        return False
    while frame.f_back and frame.f_globals.get("__name__") in ("threading", "queue") \
            and frame.f_code not in (threading.Thread.start.__code__, threading.Thread.join.__code__):
        frame = frame.f_back
    return frame.f_globals.get("__name__") not in _THREAD_SAFE


def place_of_wait(thread: int, is_timed: bool) -> Optional[Place]:
    """Where this thread waits with or without a timeout; None if it does not."""
    top = sys._current_frames().get(thread)
    wait = wait_of(thread, top)
    if wait is None or wait.is_timed != is_timed:
        return None
    return tuple((each.f_code, each.f_lineno) for each in frames_from(top))


def is_thread_safe(method: Method) -> bool:
    owner = next((each for each in method[0].__mro__ if method[1] in vars(each)), object)
    return getattr(method[0], "_concurrent_", owner.__module__ in _THREAD_SAFE) is True


class Refusal(NamedTuple):
    """Why a call does not get its turn."""

    reason: str

    def __bool__(self) -> bool:
        return False


GIVEN_UP = Refusal("the call did not run, because its caller has given up")


class Blockers:
    """Warns once of each method that keeps other calls out for long. Has a thread only while methods run."""

    def __init__(self) -> None:
        self._lock, self._looks = threading.Lock(), False
        self._running: Dict[object, Tuple[Method, int, float]] = {}  # with its thread, and since when
        self._told: Set[Method] = set()

    @contextlib.contextmanager
    def watching(self, method: Method, thread: Optional[int] = None) -> Iterator[None]:
        """@param thread: that runs the method, if it is not this one"""
        call = object()
        with self._lock:
            if not self._looks:
                threading.Thread(target=self._look, name="holdfast-blockers", daemon=True).start()
            self._looks, self._running[call] = True, (method, thread or threading.get_ident(), time.monotonic())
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
                running = [each for each in self._running.values() if each[0] not in self._told]
                looks = self._looks = bool(self._running)
            for method, thread, since in running:
                if time.monotonic() > since + WARN_AFTER_S / 10 and waits_for_signal(thread, is_timed=False):
                    self.warn(method, "waits for a signal without a timeout")
                elif time.monotonic() > since + WARN_AFTER_S:
                    self.warn(method, "has run for %g s" % WARN_AFTER_S)

    def warn(self, method: Method, what: str) -> None:
        with self._lock:
            if method in self._told:
                return
            self._told.add(method)
        logging.getLogger("holdfast").warning(
            "%s.%s() %s, and other calls of its object wait until it returns. If it waits for one of them, set "
            "_concurrent_ = True in the class, which must then be safe for threads. That helps only an unnamed object "
            "of a registered class whose callers use Python without asyncio. Otherwise, let the caller wait at a "
            "shared Queue or Event", method[0].__name__, method[1], what)


class _Turn:
    def __init__(self, call: object, method: Method, ident: str) -> None:
        self.call, self.method, self.ident, self.thread = call, method, ident, threading.get_ident()
        self.moved = threading.Event()  # to one of the first two places of its line, or out of it
        self.refusal = GIVEN_UP  # if it is out


class Turns:
    def __init__(self, blockers: Blockers, only_entry: Callable[[str], object] = lambda ident: None) -> None:
        """@param only_entry: what the worker keeps for an object; None if the object has several lines of calls"""
        self._lock, self._blockers, self._only_entry = threading.Lock(), blockers, only_entry
        self._deadlocks: Dict[str, Set[Tuple[Place, bool]]] = {}  # proved, by the id of their object; if timed
        self._rests: Dict[str, float] = {}  # until when, after a proof for that object has failed
        self._lines: Dict[str, List[_Turn]] = {}  # by object; the first call of each runs

    @contextlib.contextmanager
    def taken(self, key: str, call: object, method: Method, ident: str = "") -> Iterator[Union[bool, Refusal]]:
        """Waits for the turn. Gives True, or else why the call must not run."""
        if is_thread_safe(method):
            yield True
            return
        turn = _Turn(call, method, ident)
        with self._lock:
            self._lines.setdefault(key, []).append(turn)
        try:
            yield self._reached(key, turn) or turn.refusal
        finally:
            self._leave(key, turn)

    def give_up(self, call: object) -> None:
        with self._lock:
            found = [(key, turn) for key, line in self._lines.items() for turn in line if turn.call == call]
        for key, turn in found:
            self._leave(key, turn)

    def forget(self, ident: str) -> None:
        self._deadlocks.pop(ident, None)
        self._rests.pop(ident, None)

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
                with self._blockers.watching(running.method, running.thread):
                    self._wait_behind(key, running, turn)

    def _wait_behind(self, key: str, running: _Turn, turn: _Turn) -> None:
        prove_at = time.monotonic() + PROVE_AFTER_S
        while not turn.moved.wait(LOOK_EVERY_S):
            # A wait with a timeout may be for a caller, or a pause in the middle of an update. The class has to say.
            is_timed = not hasattr(running.method[0], "_concurrent_") and waits_for_signal(running.thread, True)
            place = place_of_wait(running.thread, is_timed)
            # A program that has got past a deadlock cannot rely on the turn there, so one proof is enough.
            is_proved = (place, is_timed) in self._deadlocks.get(running.ident, ())
            if is_proved and is_timed:
                turn.refusal = Refusal(
                    "%s() did not run: %s.%s() waits with a timeout for a signal that only another call can give. Set "
                    "_concurrent_ = True in the class to let calls overlap, or _concurrent_ = False to let them wait"
                    % (turn.method[1], running.method[0].__name__, running.method[1]))
                self._leave(key, turn)
            elif is_proved or self._waits_for_itself(key, running):
                self._leave(key, running)
            elif place is None:
                prove_at = time.monotonic() + PROVE_AFTER_S
            else:
                if is_timed:  # without a proof, it would time out without a hint
                    self._blockers.warn(running.method, "waits for a signal with a timeout")
                if time.monotonic() > max(prove_at, self._rests.get(running.ident, 0)):
                    self._prove(running, turn, place, is_timed)

    def _prove(self, running: _Turn, turn: _Turn, place: Place, is_timed: bool) -> None:
        ident, began = running.ident, time.thread_time()
        entry = self._only_entry(ident)
        is_proved = entry is not None and is_stuck(running.thread, entry, turn.moved.is_set)
        if entry is None or self._only_entry(ident) is not entry:
            return
        if is_proved and not turn.moved.is_set() and place_of_wait(running.thread, is_timed) == place:
            self._deadlocks.setdefault(ident, set()).add((place, is_timed))
        else:
            self._rests[ident] = time.monotonic() + REST_FACTOR * (time.thread_time() - began)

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
