"""Connections to the Python listener of the host."""
# mypy: ignore-errors
import contextlib
import pickle
import socket
import threading
import time
from multiprocessing import connection, managers, process

from ..backoff import backoff_pause
from . import forks
from .pickles import dumps, passed_on
from .proxies import OF_WORKER, adapt_proxies

WORKERS = "workers"  # the name of the host's pool
GREETING_S = 10  # how long the host may take for its first words
# after 10 s of silence the system asks 3 times, every 5 s. macOS has the second name for the first option
PROBES = {"TCP_KEEPIDLE": 10, "TCP_KEEPALIVE": 10, "TCP_KEEPINTVL": 5, "TCP_KEEPCNT": 3}
LONG = b"\xff" * 4  # in place of the length of a message: it follows in 8 bytes
SILENT_S = 2  # the Python listener greets at once, whereas the bridge waits for its client
PING = b'\0\0\0\x0f{"type":"ping"}'


class Host:
    """Where the host is, and its key."""

    def __init__(self, at, authkey):
        name, _, port = at.rpartition(":")
        self.address, self.authkey = (name.strip("[]"), int(port)), authkey
        process.current_process().authkey = authkey  # for the proxies among arguments
        managers.listener_client["pickle"] = connection.Listener, watched_client
        adapt_proxies(self.address)


def watch_peer(made: socket.socket) -> None:
    """Has the system ask an idle peer as often as the host does. A host that has given up a connection while the
    network was away cannot say so, and by default the system would ask after two hours."""
    made.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for name, value in PROBES.items():
        with contextlib.suppress(AttributeError, OSError):  # Python or the system lacks this option
            made.setsockopt(socket.IPPROTO_TCP, getattr(socket, name), value)


def watched_client(address, family=None, authkey=None) -> connection.Connection:
    """The connection of a proxy among the arguments: a function that waits there would occupy its worker."""
    made = connection.Client(address, family, authkey)
    if isinstance(address, tuple):
        same = socket.socket(fileno=made.fileno())
        watch_peer(same)
        same.setblocking(True)  # it has got the program's default timeout
        same.detach()
    return made


def is_of_bridge(start: bytes) -> bool:
    """Both listeners send a length first. Only the bridge continues with JSON."""
    return start[4:5] == b"{"


def watch_for_bridge(at: str) -> threading.Event:
    """Returns an event that is set if the listener at this address turns out to be a bridge. It may start later."""
    name, _, port = at.rpartition(":")
    found = threading.Event()

    def first_words() -> bytes:
        try:
            with socket.create_connection((name.strip("[]"), port), SILENT_S) as probe:
                try:
                    return probe.recv(1024)
                except socket.timeout:
                    probe.sendall(PING)
                    probe.settimeout(GREETING_S)
                    return probe.recv(1024)
        except OSError:
            return b""  # the workers report it

    def watch() -> None:
        pauses = 0
        start = first_words()
        while len(start) < 5:
            time.sleep(backoff_pause(0.1, SILENT_S, pauses))
            start, pauses = first_words(), pauses + 1
        if is_of_bridge(start):
            found.set()
    threading.Thread(target=watch, daemon=True).start()
    return found


class Link:
    """A connection to the host's pool. It takes one request at a time.

    It is no Connection of multiprocessing, which fails if the program has a default timeout or uses gevent."""

    def __init__(self, host, makes_proxies: bool = False):
        """@param makes_proxies: of all references. Otherwise one whose type the host has not described is a dict"""
        self.socket = socket.create_connection(host.address, GREETING_S)
        forks.sockets.add(self.socket)
        self.input = self.socket.makefile("rb")
        try:
            self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            watch_peer(self.socket)
            try:
                if is_of_bridge(self.input.peek(1)):
                    raise OSError("this is the address of the host's bridge, not of its Python listener")
            except socket.timeout:
                raise OSError("it does not answer; is this the address of the host's Python listener? For a bridge "
                              "with TLS, add --trust") from None
            self.socket.settimeout(None)
            connection.answer_challenge(self, host.authkey)
            connection.deliver_challenge(self, host.authkey)
            self.ask(None, "accept_connection", "MainProcess|worker" + OF_WORKER * makes_proxies)
        except BaseException:
            self.close()
            raise

    def send_bytes(self, data: bytes) -> None:
        size = len(data)
        head = size.to_bytes(4, "big") if size < 1 << 31 else LONG + size.to_bytes(8, "big")
        for piece in (head + data,) if size < 16_384 else (head, data):  # no copy of a long one
            self.socket.sendall(piece)

    def recv_bytes(self, most=None) -> bytes:
        head = self._read(4)
        size = int.from_bytes(self._read(8) if head == LONG else head, "big")
        if most is not None and size > most:
            raise OSError("its answer is too long; is this the address of the host's python entrance?")
        return self._read(size)

    def _read(self, size: int) -> bytes:
        data = self.input.read(size)
        if len(data) < size:
            raise EOFError
        return data

    def ask(self, ident, method, *arguments):
        return self.send(dumps((ident, method, arguments, {})))

    def take(self, *arguments):
        return self.send(pickle.dumps((WORKERS, "take", arguments, {})))  # plain data, and often

    def send(self, request):
        self.send_bytes(request)
        kind, result = passed_on(self.recv_bytes())
        if kind == "#RETURN":
            return result
        raise result if kind == "#ERROR" else managers.RemoteError(result)

    def close(self):
        """Ends it, also for a thread that waits for an answer."""
        try:
            self.socket.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass  # the host has closed it
        self.socket.close()

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.close()
