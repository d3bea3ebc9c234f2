"""A host that belongs to one program, as the server of multiprocessing.Manager() does.

It needs no thread in the program, which may fork. Ctrl-C reaches neither it nor its workers: the program decides."""
import importlib.util
import json
import multiprocessing
import os
import pathlib
import re
import shlex
import shutil
import sys
import tempfile
from typing import Any, Dict, List, Optional, Tuple

from . import private_jvm, private_workers
from ._operations import PoolOperations
from .errors import Unavailable
from .keys import key_of_private_host, key_of_program as key_of_program, private_keys
from .locks import WORKERS
from .private_jvm import END_S, Jvm, pauses
from .private_users import Users
from .processes import forget, stop_at_exit
from .protocol import addresses_of
from .values import Reference

START_S = 60.0
BUILD_S = 900.0  # in a checkout, the launcher first builds the jar, and says so with one of these texts
BUILDING = (b"holdfast: building ", b"holdfast: waiting for another build ")
ANSWER = re.compile(rb"^(?:READY (.*)|ENDED)\n", re.MULTILINE)  # some options make Java print lines of its own
FRAME_BYTES = 1 << 30  # the most that a host allows: only its memory limits the values of its own program


def command() -> List[str]:
    """The command that starts a host: HOLDFAST_COMMAND, else the one beside this Python, else the one on the PATH."""
    given = os.environ.get("HOLDFAST_COMMAND")
    if given:
        if os.name != "nt":
            return shlex.split(given)
        return [word.strip("\"'") for word in shlex.split(given, posix=False)]  # keeps backslashes
    if os.name == "nt" and importlib.util.find_spec("holdfast_server"):  # there, pip's scripts are often on no PATH
        return [sys.executable, "-m", "holdfast_server"]
    beside = os.path.dirname(sys.executable)
    found = shutil.which("holdfast", path=beside) or shutil.which("holdfast")
    if found is None:
        raise FileNotFoundError(
            "there is no 'holdfast' command to start a private host: install the server package, or set "
            "HOLDFAST_COMMAND to the command, or give Manager() the address of a host that runs")
    return [found]


class PrivateHost:
    """Runs until `stop`, or until this process ends, however it does."""

    def __init__(self, context: Any = None, end_s: Optional[float] = END_S) -> None:
        """@param context: of multiprocessing, for its workers; @param end_s: how long each of them may take to end"""
        if getattr(multiprocessing.current_process(), "_inheriting", False):
            raise RuntimeError("a new process has called Manager() while it imported the main module, so it would get "
                               "a host and objects of its own. Make the manager under `if __name__ == '__main__':`, "
                               "and pass its proxies to the process")
        self.context, self.end_s = context or multiprocessing, end_s
        self.pid = os.getpid()
        self.key = key_of_private_host()
        self.directory = tempfile.mkdtemp(prefix="holdfast-")
        self.workers: List[Any] = []  # processes: supervisors of those that run functions, and those with objects
        self.functions = 0  # how many run functions
        self.registry: Dict[str, Any] = {}  # what the process with the objects has got
        self.initializer: Any = None  # of that process
        self.is_stopped = False
        try:
            with private_jvm.starting:
                ready = self._start(command(), pathlib.Path(self.directory))
        except BaseException:
            shutil.rmtree(self.directory, ignore_errors=True)
            raise
        self.bridge, self.python = ready["bridge"], ready["python"]
        private_keys[addresses_of(self.bridge)[0]] = self.key
        stop_at_exit(self.stop)  # of a program that does not call shutdown()

    def _start(self, command: List[str], directory: pathlib.Path) -> Dict[str, str]:
        settings, said, log = (directory / name for name in ("settings.json", "said", "log"))
        settings.write_text(json.dumps({"limits": {"bridge": {"frameBytes": FRAME_BYTES}}}))
        said.write_bytes(b"")
        log.write_bytes(b"")
        running = private_jvm.running_jvm(command)
        self._jvm = running or Jvm(command, directory, self.key)
        self.process = self._jvm.process
        try:
            if running:
                running.start_host(directory, self.key)
            ready = self._ready(said, log)
        except BaseException as failure:
            if isinstance(failure, OSError):
                self._jvm.is_sound = False
            self._jvm.stop_host(directory)
            if running and isinstance(failure, OSError):  # it has just ended, hangs, or is full
                return self._start(command, directory)
            raise
        self._jvm.is_shared = "shared" in ready
        return ready

    def _ready(self, said: pathlib.Path, log: pathlib.Path) -> Dict[str, str]:
        for waited in pauses():
            if ANSWER.search(said.read_bytes()) or self.process.poll() is not None:
                break
            if waited >= START_S and (waited >= BUILD_S or not any(text in log.read_bytes() for text in BUILDING)):
                break
        line = ANSWER.search(said.read_bytes())
        if line is None or line[1] is None:
            raise OSError("the private host did not start: %s"
                          % b"\n".join(log.read_bytes().splitlines()[-10:]).decode(errors="replace").strip())
        answer: Dict[str, str] = json.loads(line[1])
        return answer

    def end_with(self, line: Any, actors: Any) -> None:
        """Stops when the program has forgotten this connection, which its manager and all its proxies have."""
        Users(line, self, actors)

    def require_worker_for(self, typeid: str) -> None:
        """The host would wait for another worker with this class, and none will come."""
        if typeid not in self.registry or self.pid != os.getpid() or self.is_stopped:
            return
        for worker in self.workers:
            if worker.name == private_workers.OBJECTS and worker.exitcode is not None:
                raise Unavailable("%s() did not run: the process with this manager's classes has ended with the exit "
                                  "code %d. Make a new manager" % (typeid, worker.exitcode))

    def renew_objects(self, line: Any, office: Any, initializer: Any) -> None:
        """Replaces the process for objects if it lacks a class or this initializer, unless it is in use."""
        if initializer is None and office()._registry == self.registry:
            return
        if line.has_hosted and self.registry or self.pid != os.getpid() or self.is_stopped:
            if initializer is not None:
                raise multiprocessing.ProcessError("the manager has started already; call start() before you use it")
            return
        pool: PoolOperations[Any] = PoolOperations(line, Reference("pool", WORKERS, 0))
        for before in [each for each in self.workers if each.name == private_workers.OBJECTS]:
            attached = [each for each in pool.offered()["workers"] if each["name"] == "objects-%d" % before.pid]
            before.kill()
            before.join()
            self.workers.remove(before)
            for each in attached:
                pool.lost(each["number"], START_S)
        self.initializer = initializer or self.initializer
        self.work(None, office)

    def work(self, processes: Optional[int], office: Any = None) -> None:
        """Starts processes that run functions, or one that has the objects of a manager class. Waits until they are
        attached."""
        self.await_workers(*self.start_workers(processes, office))

    def start_workers(self, processes: Optional[int], office: Any) -> Tuple[Any, int]:
        """@return where they say that they are attached, and how many they are"""
        ready, attached = multiprocessing.Pipe(False)
        with attached:
            if office is not None:
                self.registry = dict(office()._registry)
                self.workers.append(private_workers.start_objects(self.context, self.python, self.key, attached, office,
                                                                  self.initializer))
                return ready, 1
            processes = processes or importlib.import_module("holdfast.workers").usable_processors()
            wanted = max(0, processes - self.functions)
            if wanted:
                self.workers.append(private_workers.start_functions(self.context, self.python, self.key, attached,
                                                                    wanted))
                self.functions += wanted
            return ready, wanted

    @staticmethod
    def await_workers(ready: Any, count: int) -> None:
        """Takes what start_workers() returns."""
        with ready:
            for _ in range(count):
                if not ready.poll(START_S):
                    raise OSError("the workers of the private host did not start")
                ready.recv()

    def stop(self) -> None:
        """Ends the host and its workers. In another process than the one that started it, does nothing."""
        if self.pid != os.getpid():
            return
        if not self.is_stopped:  # by the next time, another host may have the port
            private_keys.pop(addresses_of(self.bridge)[0], None)
        self.is_stopped = True
        for worker in self.workers:
            worker.terminate()
        for worker in self.workers:
            worker.join(self.end_s)
            if worker.name == private_workers.OBJECTS:  # a finalizer may hang
                worker.kill()
                worker.join(END_S)
        self._jvm.stop_host(pathlib.Path(self.directory))
        shutil.rmtree(self.directory, ignore_errors=True)
        forget(self.stop)
