"""A small process beside a worker of actors, which tells the host that the worker is not frozen.

A thread could not do that, because native code may hold the GIL for any time. The witness has the session that attaches
the worker. If the worker alone is stopped, the witness kills it, so that it cannot go on with a task that another
worker repeats. If both are frozen or cut off, the host ends the silent session."""
import contextlib
import os
import pickle
import signal
import subprocess
import sys
import threading
import time
from typing import Any, Iterator, NamedTuple, Optional

from .locks import WORKERS
from .protocol import Settings, prefix_of
from .sync import Connection
from .values import Opener, encoded

LEASE_S = 5.0  # for so long, the calls of a worker whose connection broke wait before another one gets them
IDLE_S = 15.0  # after so long without a sign of life, a worker is frozen
_PROGRAM = "import sys; sys.path[:] = sys.argv[1:]; from holdfast.witness import main; main()"
_ANSWER = b"the witness answers\n"  # a sitecustomize.py may have printed something before


class Route(NamedTuple):
    """How to reach the bridge. It names the files for TLS, because no other process can use an SSLContext."""

    plain: Settings
    trust: Optional[str] = None
    certificate: Optional[str] = None
    certificate_key: Optional[str] = None

    def settings(self) -> Settings:
        if self.trust is None:
            return self.plain
        from .tls import TlsFiles  # a Python may lack ssl
        return self.plain._replace(tls=TlsFiles(self.trust, self.certificate, self.certificate_key))


def line_of_worker(settings: Settings, opener: Opener) -> Connection:
    """A connection that is not open yet. With `idle`, a thread must always wait for a call on it, and that pings."""
    line = Connection(settings._replace(lease=min(settings.lease, LEASE_S)), opener)
    line.pinging = True  # the background thread would give up the session during a long election
    return line


@contextlib.contextmanager
def witnessed(route: Route, idle_s: float, worker_id: str, name: str) -> Iterator[None]:
    """Has a witness attach this process. Raises what the host answers."""
    command = [sys.executable, "-c", _PROGRAM, *(each for each in sys.path if isinstance(each, str))]
    process: Any = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                    start_new_session=True)  # a signal for the worker's group must not stop it
    with process:
        try:
            pickle.dump((route, idle_s, worker_id, name, os.getpid()), process.stdin)
            process.stdin.flush()
            if not any(line.endswith(_ANSWER) for line in process.stdout):
                raise EOFError("the process that watches it has ended; see the error above")
            if (error := pickle.load(process.stdout)) is not None:
                raise error
            yield
        finally:
            with contextlib.suppress(OSError):  # a fork may keep the pipe open, so its end would not be noticed
                os.write(process.stdin.fileno(), b".")


def main() -> None:
    for each in signal.SIGTERM, signal.SIGINT:  # a service manager sends them to all, and the worker has to drain
        signal.signal(each, signal.SIG_IGN)
    route, idle_s, worker_id, name, pid = pickle.load(sys.stdin.buffer)
    line = line_of_worker(route.settings()._replace(idle=idle_s), Opener(lambda at: at, False))
    over = threading.Event()

    def await_dismissal() -> None:
        os.read(0, 1)
        over.set()

    threading.Thread(target=await_dismissal, daemon=True).start()
    threading.Thread(target=_attach, args=(line, worker_id, name, over), daemon=True).start()
    try:
        if _freezes(pid, idle_s, over):
            os.kill(pid, getattr(signal, "SIGKILL", signal.SIGTERM))
            os.write(2, ("holdfast worker %s was frozen for %g s (--idle), and is replaced; other processes run its "
                         "calls again\n" % (name, idle_s)).encode())
    finally:
        for waiting in line.session.unanswered():  # its answer wakes the thread that reads
            line.cancel(waiting)
        line.close()


def _attach(line: Connection, worker_id: str, name: str, over: threading.Event) -> None:
    def call(op: str, *args: Any) -> None:
        line.call(prefix_of(WORKERS), op, '","args":' + encoded((worker_id, *args)))

    try:
        line.open()
        call("attach", name)
        os.write(1, _ANSWER + pickle.dumps(None))
        while True:
            call("take", [], 0, None)
    except Exception as error:  # once it is attached, the worker hears from the host that this is over
        with contextlib.suppress(OSError):
            os.write(1, _ANSWER + pickle.dumps(error))
    finally:
        over.set()


def _freezes(pid: int, idle_s: float, over: threading.Event) -> bool:
    """Waits until the worker has not been seen running for so long. @return False if it needs no witness any more"""
    parent, seen = os.getppid(), time.monotonic()
    while True:
        is_over = over.wait(min(1.0, idle_s / 4))
        if os.getppid() != parent:
            return False
        if time.monotonic() - seen > idle_s:  # also if this process was frozen with it
            return True
        if is_over:
            return False
        if not _is_stopped(pid):
            seen = time.monotonic()


def _is_stopped(pid: int) -> bool:
    try:
        if os.path.exists("/proc/self/stat"):
            with open("/proc/%d/stat" % pid, "rb") as file:
                state = file.read().rpartition(b")")[2]
        else:
            state = subprocess.run(["/bin/ps", "-o", "stat=", "-p", str(pid)], capture_output=True).stdout
    except OSError:  # it has ended, or this is Windows
        return False
    return state.strip()[:1] in (b"T", b"t")
