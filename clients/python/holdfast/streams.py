"""TCP connections for threads, with and without TLS."""
import os
import select
import socket
import struct
import sys
import threading
import time
from typing import Any, Callable, Dict, Generator, Optional, Tuple, Type

from .protocol import Frames

QUIET_S = 0.05  # after so long without a word, the host may have gone
SLOW_S = 0.05  # a write that takes longer reads meanwhile: the host may wait for that


def readable(made: socket.socket, seconds: float = 0, alarm: Optional[socket.socket] = None) -> bool:
    """Whether something has arrived, or the connection has ended. Waits for that until something arrives at the
    alarm."""
    if not hasattr(select, "poll"):
        return made in select.select([made] if alarm is None else [made, alarm], [], [], seconds)[0]
    poll = select.poll()  # unlike select(), for any number of open files
    poll.register(made, select.POLLIN)
    if alarm is not None:
        poll.register(alarm, select.POLLIN)
    return made.fileno() in [file for file, _ in poll.poll(seconds * 1000)]


def _writable(made: socket.socket, seconds: float) -> bool:
    if not hasattr(select, "poll"):
        return bool(select.select([], [made], [], seconds)[1])
    poll = select.poll()
    poll.register(made, select.POLLOUT)
    return bool(poll.poll(seconds * 1000))


def converse(made: socket.socket, steps: Generator[bytes, Dict[str, Any], bool]) -> bool:
    """Sends the frames of a handshake, and gives it the answers. @return its outcome"""
    frames = Frames()
    try:
        made.sendall(next(steps))
        while True:
            data = made.recv(4096)
            if not data:
                raise EOFError("it closed the connection")
            for answer in frames.feed(data):
                made.sendall(steps.send(answer))
    except StopIteration as done:
        return bool(done.value)


def stream_of(made: socket.socket, tick: float, is_tls: bool) -> "Plain":
    """The fastest kind that works. The kernel's own timeouts save a system call each time, but only a socket that
    blocks in the kernel has them: those of gevent and eventlet never do."""
    made.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    made.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    made.settimeout(None)
    if is_tls or sys.platform == "win32" or not os.get_blocking(made.fileno()):
        return Polled(made, tick, is_tls)
    made.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, _timeval(tick))
    made.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, _timeval(SLOW_S))
    return Plain(made)


class Plain:
    """A TCP connection. Both operations raise BlockingIOError when they have waited for long."""

    waits = True  # whether recv() has taken nothing yet, if it has not returned
    held = b""  # frames that go out with the next ones

    def __init__(self, made: socket.socket) -> None:
        self.socket = made
        self.recv: Callable[[int], bytes] = made.recv
        self.send: Callable[[Any], int] = made.send

    def end(self) -> None:
        """Wakes the thread that reads."""
        try:
            self.socket.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass  # it has ended already

    def close(self) -> None:
        self.socket.close()


class Polled(Plain):
    """The same with a socket that never blocks. Two threads must not use an encrypted one at one time, so no operation
    waits while it has the lock."""

    waits = False

    def __init__(self, made: socket.socket, tick: float, is_tls: bool) -> None:
        super().__init__(made)
        made.settimeout(0)
        self.lock, self.tick = threading.Lock(), tick
        self.recv, self.send = self._recv, self._send
        self.wants_input: Tuple[Type[OSError], ...] = ()
        self.wants_room: Tuple[Type[OSError], ...] = ()
        if is_tls:
            import ssl
            self.wants_input, self.wants_room = (ssl.SSLWantReadError,), (ssl.SSLWantWriteError,)

    def _recv(self, size: int) -> bytes:
        self.waits = False
        return self._tried(self.socket.recv, size, self.tick, self._await_input)  # type: ignore[no-any-return]

    def _await_input(self, made: socket.socket, seconds: float) -> bool:
        self.waits = True
        try:
            return readable(made, seconds)
        finally:
            self.waits = False

    def _send(self, data: Any) -> int:
        return self._tried(self.socket.send, data, SLOW_S, _writable)  # type: ignore[no-any-return]

    def _tried(self, operation: Any, argument: Any, seconds: float, usual: Callable[..., bool]) -> Any:
        until = time.monotonic() + seconds
        while True:
            ready = usual
            with self.lock:
                try:
                    result = operation(argument)
                    if result != 0 or not argument:  # with 0, gevent's TLS says that there is no room
                        return result
                except self.wants_input:
                    ready = readable if usual is _writable else usual
                except self.wants_room:
                    ready = _writable
                except (BlockingIOError, socket.timeout):
                    pass
            left = until - time.monotonic()
            if left <= 0 or not ready(self.socket, left):
                raise BlockingIOError


def _timeval(seconds: float) -> bytes:
    return struct.pack("@ll", int(seconds), int(seconds % 1 * 1_000_000))
