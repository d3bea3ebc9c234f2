"""TCP connections for threads, with and without TLS."""
import select
import socket
import struct
import sys
import threading
import time
from typing import Any, Callable, List, Optional, Tuple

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


class Plain:
    """A TCP connection. Both operations raise BlockingIOError when they have waited for long."""

    def __init__(self, made: socket.socket, tick: float) -> None:
        self.socket = made
        made.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        made.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        if sys.platform == "win32":
            made.settimeout(tick)
        else:  # the kernel's own timeouts save a system call each time
            made.settimeout(None)
            made.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, _timeval(tick))
            made.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, _timeval(SLOW_S))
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


class Tls(Plain):
    """The same, encrypted. Two threads must not use it at one time, so no operation waits while it has the lock."""

    def __init__(self, made: socket.socket, tick: float) -> None:
        super().__init__(made, tick)
        made.settimeout(0)
        self.lock, self.tick = threading.Lock(), tick
        self.recv, self.send = self._recv, self._send

    def _recv(self, size: int) -> bytes:
        return self._tried(self.socket.recv, size, self.tick)  # type: ignore[no-any-return]

    def _send(self, data: Any) -> int:
        return self._tried(self.socket.send, data, SLOW_S)  # type: ignore[no-any-return]

    def _tried(self, operation: Any, argument: Any, seconds: float) -> Any:
        import ssl
        until = time.monotonic() + seconds
        while True:
            with self.lock:
                try:
                    return operation(argument)
                except ssl.SSLWantReadError:
                    wait: Tuple[List[Any], List[Any]] = ([self.socket], [])
                except ssl.SSLWantWriteError:
                    wait = ([], [self.socket])
            left = until - time.monotonic()
            if left <= 0 or not any(select.select(wait[0], wait[1], [], left)):
                raise BlockingIOError


def _timeval(seconds: float) -> bytes:
    return struct.pack("@ll", int(seconds), int(seconds % 1 * 1_000_000))
