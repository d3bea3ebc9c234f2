"""The JVMs that serve the private hosts of this process. PrivateHosts.java describes the requests and the answers.

A JVM reads requests from a pipe, and ends when that pipe does. So it ends with this process, however that happens.
Only the children that this process has forked while a host ran keep it for longer, through that host's lifeline.
So a program can become a daemon. A child's own managers get a new JVM.

Hosts share a JVM unless the command, PATH, the locale or a variable of Holdfast or Java has changed. With -Xmx, hosts
that run at the same time get a JVM each. An unused JVM ends at once on Windows, or when the program forks."""
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import threading
import time
from typing import Dict, Iterator, List, NamedTuple, Optional

from .processes import forget, is_ending, stop_at_exit

END_S = 5.0
# What the launcher and Java read. The whole environment would not do: pytest, for one, changes it for each test.
VARIABLES = re.compile(r"HOLDFAST_(?!AUTHKEY$)|_?JAVA_|JDK_|OTEL_|LC_|LD_|(PATH|LANG|TZ)$")
HEAP_OPTIONS = re.compile(r"-Xmx|MaxHeapSize|MaxRAM")
IS_WINDOWS = os.name == "nt"

starting = threading.RLock()  # held until a new host is ready: only then is it known whether its JVM takes others
_jvms: List["Jvm"] = []


def pauses() -> Iterator[float]:
    """Yields the seconds since the first time, with pauses that are short compared with the whole wait."""
    began = time.monotonic()
    while True:
        waited = time.monotonic() - began
        yield waited
        time.sleep(min(0.005, 0.0003 + waited / 20))


def _open_lifeline(directory: pathlib.Path) -> Optional[int]:
    """See Lifeline.java. None where there are no named pipes."""
    try:
        with contextlib.suppress(FileExistsError):  # another JVM has failed to start this host
            os.mkfifo(directory / "lifeline", 0o600)
        return os.open(directory / "lifeline", os.O_RDWR)
    except (AttributeError, OSError):
        return None


class Origin(NamedTuple):
    """All that decides which JVM a command starts. Only hosts of the same origin share one."""

    command: List[str]
    variables: Dict[str, str]
    directory: str  # empty unless the command has a relative path
    user: int

    @classmethod
    def of(cls, command: List[str]) -> "Origin":
        has_relative_path = any(os.path.exists(word) and not os.path.isabs(word) for word in command)
        return cls(command, {name: value for name, value in os.environ.copy().items() if VARIABLES.match(name)},
                   os.getcwd() if has_relative_path else "", os.geteuid() if hasattr(os, "geteuid") else 0)

    def sets_heap(self) -> bool:
        options = [value for name, value in self.variables.items() if name.endswith(("_OPTS", "_OPTIONS"))]
        return any(map(HEAP_OPTIONS.search, self.command + options))


class Jvm:
    """A process of `holdfast serve`. Each of its hosts is known by its directory."""

    def __init__(self, command: List[str], directory: pathlib.Path, key: bytes) -> None:
        """Starts it with its first host."""
        self.origin = Origin.of(command)
        self.hosts: Dict[pathlib.Path, Optional[int]] = {}  # with their lifelines
        self.is_shared: Optional[bool] = None  # whether it follows requests; known when the first host is ready
        self.is_sound = True  # until it has left a request unanswered
        self._pid, self._first = os.getpid(), directory
        # This process keeps both ends, so a request to a JVM that has died raises no SIGPIPE.
        self._input, self._requests = (open(end, mode, buffering=0) for end, mode in zip(os.pipe(), ("rb", "wb")))
        self.hosts[directory] = _open_lifeline(directory)
        _jvms.append(self)
        try:
            # A pipe for the output would need a thread that reads it.
            with open(directory / "said", "ab") as output, open(directory / "log", "ab") as errors:
                self.process = subprocess.Popen(
                    command + ["serve", "--bridge", "127.0.0.1:0", "--python", "127.0.0.1:0", "--http", "off",
                               "--in-memory", "--data", str(directory), "--config", str(directory / "settings.json"),
                               "--end-with-input"],
                    stdin=self._input, stdout=output, stderr=errors, start_new_session=True,
                    creationflags=getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0),
                    env=dict(os.environ, HOLDFAST_AUTHKEY=key.decode(), HOLDFAST_PRIVATE=str(directory)))
        except BaseException:
            self._forget_host(directory)
            self._let_go()
            raise
        stop_at_exit(self.end)

    def takes_host(self, origin: Origin) -> bool:
        """A heap size that the user has chosen is meant for one host."""
        return bool(self.is_shared and self.is_sound and self.origin == origin and self.process.poll() is None
                    and not (self.hosts and origin.sets_heap()))

    def start_host(self, directory: pathlib.Path, key: bytes) -> None:
        self.hosts[directory] = _open_lifeline(directory)
        self._request(do="start", directory=str(directory), key=key.decode())

    def stop_host(self, directory: pathlib.Path) -> None:
        """Returns when its ports are closed. Takes no lock, because the garbage collector may call it anywhere."""
        # Windows could not remove the program's working directory, or the first host's files, while the JVM runs.
        may_stay = self.is_shared and not is_ending() and not (IS_WINDOWS and list(self.hosts) == [directory])
        if may_stay and directory in self.hosts:
            self._request(do="stop", directory=str(directory))
            self._await_end(directory)
        self._forget_host(directory)
        if not (may_stay and self.is_sound):
            self.is_sound = False
            self.end_if_idle()

    def _forget_host(self, directory: pathlib.Path) -> None:
        lifeline = self.hosts.pop(directory, None)
        if lifeline is not None:
            with contextlib.suppress(OSError):  # the program has closed all its files
                os.close(lifeline)

    def _await_end(self, directory: pathlib.Path) -> None:
        with contextlib.suppress(FileNotFoundError):  # somebody has cleaned up the temporary files
            for waited in pauses():
                if b"ENDED\n" in (directory / "said").read_bytes():
                    return
                if waited >= END_S or self.process.poll() is not None:
                    self.is_sound = False
                    return

    def _request(self, **request: str) -> None:
        with contextlib.suppress(ValueError):  # another thread has ended the JVM, which the caller finds out
            self._requests.write(json.dumps(request).encode() + b"\n")

    def end_if_idle(self) -> None:
        if not self.hosts:
            self.end()

    def end(self) -> None:
        if self._pid != os.getpid():
            return
        self._let_go()
        if IS_WINDOWS:  # the process is only Java's launcher, and files that Java has open cannot be removed
            with contextlib.suppress(subprocess.TimeoutExpired):
                self.process.wait(END_S)
        self.process.kill()  # it has nothing to keep
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.process.wait(END_S)
        shutil.rmtree(self._first, ignore_errors=True)
        forget(self.end)

    def _let_go(self) -> None:
        self._requests.close()
        self._input.close()
        with contextlib.suppress(ValueError):
            _jvms.remove(self)

    def leave_to_parent(self) -> None:
        """In a forked child. Without lifelines, the JVM waits for the child only if that keeps its input open."""
        if self.is_shared is not False and None not in self.hosts.values():
            self._let_go()
        if hasattr(self, "process"):
            self.process.returncode = 0  # or Python would warn that this process has not waited for it


def running_jvm(command: List[str]) -> Optional[Jvm]:
    """The JVM that takes another host of this command. Ends those that are idle and of no use."""
    origin = Origin.of(command)
    for jvm in _jvms[:]:
        if jvm.takes_host(origin):
            return jvm
        jvm.end_if_idle()
    return None


def _before_fork() -> None:
    """A program that forks by itself may call os.wait(), which would take an idle JVM for one of its children."""
    caller = sys._getframe().f_back
    is_by_multiprocessing = caller is not None and caller.f_globals.get("__name__") == "multiprocessing.popen_fork"
    if not is_by_multiprocessing and starting.acquire(blocking=False):
        try:
            for jvm in _jvms[:]:
                jvm.end_if_idle()
        finally:
            starting.release()


def _in_child() -> None:
    global starting
    starting = threading.RLock()
    for jvm in _jvms[:]:
        jvm.leave_to_parent()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork, after_in_child=_in_child)
