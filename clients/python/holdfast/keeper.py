"""The background thread of a connection. It runs only while the program must hear of something without waiting."""
import contextlib
import math
import socket
import sys
import threading
import time
import weakref
from typing import Any, Callable, List, Optional, Protocol, Tuple

PAUSE_S = 0.5  # how long a fork waits for the thread
IDLE_S = 10.0  # how long the thread stays when it has nothing to do


class Kept(Protocol):
    """What the thread needs of its connection."""

    closed: bool
    poll: float

    def attend(self) -> None:
        """Does what is due, and may wait for `poll` seconds."""


class Keeper:
    """Counts why there should be a thread, and starts and ends it."""

    def __init__(self, connection: Kept) -> None:
        self.connection = weakref.ref(connection)
        self.lock: Any = threading.RLock()  # a signal handler may interrupt the thread that has it
        self.holds = 0  # locks that the program has: the session must not end because nobody looks after it
        self.promises = 0  # calls with a callback: their answers must be read
        self.tenures: Any = weakref.WeakSet()  # in a cluster: pings must find out whether the host reaches a leader
        self.timer: Optional[threading.Timer] = None
        self.looks_at = math.inf  # when that timer is due
        self.on_tick: List[Callable[[], None]] = []  # called at least once a second
        self.watches = False  # whether the connection has to notice that its host is cut off
        self.thread: Optional[threading.Thread] = None
        self.wanted = threading.Event()
        self.alarm: Tuple[socket.socket, ...] = ()  # wakes the thread where it waits for the host
        self.paused = False

    def count(self, holds: int = 0, promises: int = 0) -> bool:
        """Adds to the counts. @return false if the thread is needed, and Python starts none"""
        with self.lock:
            self.holds = max(0, self.holds + holds)
            self.promises = max(0, self.promises + promises)
            if promises > 0:
                self.wanted.set()
            return not self._is_needed() or self.thread is not None or self._start()

    def _is_needed(self) -> bool:
        return self.holds + self.promises + len(self.tenures) > 0 or self.watches

    def _start(self) -> bool:
        self.alarm = socket.socketpair()  # here, because a fork may come before the thread has run
        self.alarm[0].setblocking(False)
        self.thread = threading.Thread(target=self.run, daemon=True, name="holdfast")
        try:
            self.thread.start()
            return True
        except RuntimeError:  # the program ends. Its locks stay without the thread, as long as the connection does
            self.thread = None
            self.silence()
            return False

    def look_at(self, when: float) -> None:
        """Also calls `on_tick` at that time, on another thread, because this one may then be waiting for a host."""
        with self.lock, contextlib.suppress(RuntimeError):  # the program ends, or has too many threads
            if when < self.looks_at:
                if self.timer is not None:
                    self.timer.cancel()
                self.timer = threading.Timer(when - time.monotonic(), self._look_now)
                self.timer.daemon = True
                self.timer.start()
                self.looks_at = when

    def _look_now(self) -> None:
        with self.lock:
            self.looks_at = math.inf
        for look in list(self.on_tick):
            try:
                look()
            except Exception:  # a callback's own; the other holders must be told, too
                sys.excepthook(*sys.exc_info())

    def pause(self) -> None:
        """Ends the thread for a moment, if it is not in the middle of something."""
        with self.lock:
            thread = self.thread
            if thread is None or thread is threading.current_thread():
                return
            self.paused = True
            self.alarm[1].send(b"!")
        self.wanted.set()
        thread.join(PAUSE_S)

    def go_on(self) -> None:
        """Starts it again."""
        if self.paused:
            with self.lock, contextlib.suppress(BlockingIOError):
                self.paused = False
                if self.thread is not None:  # it was busy for too long
                    self.alarm[0].recv(1)
            self.count()

    def silence(self) -> None:
        """Closes the alarm."""
        ends, self.alarm = self.alarm, ()
        for end in ends:
            end.close()

    def rest(self, seconds: float) -> None:
        """Waits until something is promised."""
        self.wanted.clear()
        if self.promises == 0 and not self.paused:
            self.wanted.wait(seconds)

    def run(self) -> None:
        """What the thread does."""
        idle_since = time.monotonic()
        while True:
            connection = self.connection()
            with self.lock:
                needed = self._is_needed()
                if needed:
                    idle_since = time.monotonic()
                if connection is None or connection.closed or self.paused or time.monotonic() - idle_since > IDLE_S:
                    self.silence()
                    self.thread = None
                    return
            if needed:
                try:
                    for look in list(self.on_tick):
                        look()
                    connection.attend()
                except Exception:  # a callback's own; the thread is needed by others
                    sys.excepthook(*sys.exc_info())
            seconds = connection.poll
            if self.holds == 0:
                connection = None  # it ends if the program has forgotten it
            self.rest(seconds)
