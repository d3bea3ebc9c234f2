"""A host that belongs to one program, as the server of multiprocessing.Manager() does."""
import atexit
import hashlib
import hmac
import importlib
import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import threading
from multiprocessing import process
from typing import Any, Callable, Dict, List, Optional, Set, Tuple

START_S = 60.0
FRAME_BYTES = 1 << 30  # the most that a host allows: only its memory limits the values of its own program
SUBSTITUTE = "holdfast-substitute"  # the name of a process that takes the place of one which waits for a pool


def key_of_program() -> bytes:
    """The key of private hosts. All processes that this program starts with multiprocessing can make it, too."""
    secret = bytes(process.current_process().authkey)
    return hmac.new(secret, b"holdfast private host", hashlib.sha256).hexdigest().encode()


def command() -> List[str]:
    """The command that starts a host: HOLDFAST_COMMAND, else the one beside this Python, else the one on the PATH."""
    given = os.environ.get("HOLDFAST_COMMAND")
    if given:
        return shlex.split(given)
    beside = os.path.dirname(sys.executable)
    found = shutil.which("holdfast", path=beside) or shutil.which("holdfast")
    if found is None:
        raise FileNotFoundError(
            "there is no 'holdfast' command to start a private host: install the server package, or set "
            "HOLDFAST_COMMAND to the command, or give Manager() the address of a host that runs")
    return [found]


class PrivateHost:
    """Runs until `stop`, or until this process ends, however it does."""

    def __init__(self) -> None:
        self.pid = os.getpid()
        self.key = key_of_program()
        self.directory = tempfile.mkdtemp(prefix="holdfast-")
        self.workers: List[Any] = []
        self.keeper: Optional[threading.Thread] = None  # starts another process for each of them that ends
        self.stopping = threading.Event()
        self.asks: Dict[Any, Any] = {}  # by process: where it says whether it needs a substitute
        self.lending: Set[Any] = set()  # the processes that do
        self.substitutes: Dict[Any, Any] = {}  # by the process whose place they take
        settings = os.path.join(self.directory, "settings.json")
        with open(settings, "w") as file:
            json.dump({"limits": {"bridge": {"frameBytes": FRAME_BYTES}}}, file)
        self.process = subprocess.Popen(
            command() + ["serve", "--bridge", "127.0.0.1:0", "--python", "127.0.0.1:0", "--http", "off", "--in-memory",
                         "--data", self.directory, "--config", settings, "--end-with-input"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
            env=dict(os.environ, HOLDFAST_AUTHKEY=self.key.decode()))
        atexit.register(self.stop)  # of a program that does not call shutdown()
        ready = self._ready()
        self.bridge, self.python = ready["bridge"], ready["python"]

    def _ready(self) -> Dict[str, str]:
        said: List[bytes] = []
        self.drain = threading.Thread(target=self._drain, args=(said,), daemon=True)
        self.drain.start()  # also so that the host never waits for somebody to read what it logs
        timer = threading.Timer(START_S, self.process.kill)
        timer.start()
        assert self.process.stdout is not None
        line = self.process.stdout.readline()
        timer.cancel()
        if not line.startswith(b"READY "):
            self.process.kill()
            self.stop()
            raise OSError("the private host did not start: %s"
                          % b"".join(said[-10:]).decode(errors="replace").strip())
        answer: Dict[str, str] = json.loads(line[len(b"READY "):])
        return answer

    def _drain(self, said: List[bytes]) -> None:
        assert self.process.stderr is not None
        with self.process.stderr as lines:
            for line in lines:
                said.append(line)
                del said[:-100]

    def work(self, processes: Optional[int], office: Any = None) -> None:
        """Starts processes that run functions, or one that has the objects of a manager class. Waits until they are
        attached."""
        import multiprocessing
        if office is None:
            running = sum(1 for each in self.workers if each.name == "holdfast-pool")
            wanted = (processes or os.cpu_count() or 1) - running
            starts: List[Tuple[str, Any]] = [("holdfast-pool", _functions)] * wanted
        else:
            starts = [("holdfast-objects", _objects)]
            if _can_be_sent(office()._registry):  # what the program registers when it runs, a new process does not have
                office = office()._registry
        ready, attached = multiprocessing.Pipe(False)
        for name, target in starts:
            self.workers.append(self._started(name, target, attached, office))
        attached.close()
        if office is None and self.keeper is None:
            self.keeper = threading.Thread(target=self._keep, daemon=True)
            self.keeper.start()
        for _ in starts:
            if not ready.poll(START_S):
                raise OSError("the workers of the private host did not start")
            ready.recv()
        ready.close()

    def _started(self, name: str, target: Any, attached: Any, office: Any) -> Any:
        import multiprocessing
        heard, asks = multiprocessing.Pipe(False)
        started = multiprocessing.Process(target=target, args=(self.python, self.key, attached, office, asks),
                                          name=name, daemon=True)
        with asks:
            started.start()
        self.asks[started] = heard
        return started

    def _keep(self) -> None:
        """Functions may end their process, and so does maxtasksperchild."""
        while not self.stopping.wait(0.1):
            for number, worker in enumerate(self.workers):
                if worker.name == "holdfast-pool" and not worker.is_alive():
                    self.workers[number] = self._started(worker.name, _functions, None, None)
            for worker in list(self.asks):
                self._lend(worker)

    def _lend(self, worker: Any) -> None:
        """Has a substitute run while the worker asks for one. The worker cannot start it: it is a daemon."""
        try:
            while self.asks[worker].poll():
                (self.lending.add if self.asks[worker].recv() else self.lending.discard)(worker)
        except (EOFError, OSError):
            pass  # it has ended
        if not worker.is_alive():
            self.asks.pop(worker).close()
            self.lending.discard(worker)
        substitute = self.substitutes.get(worker)
        if worker in self.lending:
            if substitute is None or not substitute.is_alive():
                self.substitutes[worker] = self._started(SUBSTITUTE, _functions, None, None)
        elif substitute is not None:
            self.substitutes.pop(worker).terminate()  # it finishes its call

    def stop(self) -> None:
        """Ends the host and its workers. In another process than the one that started it, does nothing."""
        if self.pid != os.getpid():
            return
        atexit.unregister(self.stop)
        self.stopping.set()
        if self.keeper is not None:
            self.keeper.join()
        for worker in self.workers:
            worker.terminate()
        while self.asks:
            worker, heard = self.asks.popitem()
            heard.close()
            if worker.name == SUBSTITUTE:
                worker.kill()
        for stream in (self.process.stdin, self.process.stdout):
            if stream is not None:
                stream.close()
        self.process.kill()  # it has nothing to keep
        self.process.wait()
        self.drain.join(1)
        shutil.rmtree(self.directory, ignore_errors=True)


def _once(attached: Any) -> Callable[[], None]:
    """Tells the parent when the worker is attached for the first time."""
    def tell() -> None:
        if attached is not None and not attached.closed:
            attached.send(None)
            attached.close()
    return tell


def _can_be_sent(value: Any) -> bool:
    """A module may also register what cannot be pickled. A new process finds that when it imports the module."""
    from multiprocessing.reduction import ForkingPickler
    try:
        ForkingPickler.dumps(value)
        return True
    except Exception:  # whatever the classes do
        return False


def _end_with_parent() -> None:
    parent = process.parent_process()

    def wait() -> None:
        if parent is not None:
            parent.join()
        os._exit(0)
    threading.Thread(target=wait, daemon=True).start()


class _Substitute:
    """Stands for a process that the parent keeps running until terminate()."""

    def __init__(self, asks: Any) -> None:
        self.asks = asks
        asks.send(True)

    def poll(self) -> None:
        """It has not ended: the parent would start another one."""

    def terminate(self) -> None:
        self.asks.send(False)


def _functions(at: str, key: bytes, attached: Any, office: Any, asks: Any) -> None:
    worker: Any = importlib.import_module("holdfast.worker")  # a file of its own, without types
    _end_with_parent()
    functions = worker.Functions(worker.Host(at, key), "pool-%d" % os.getpid(), {})
    worker.own_pools.clear()  # those of the parent, after a fork
    threading.Thread(target=worker.lend, args=(functions, lambda: _Substitute(asks)), daemon=True).start()
    if process.current_process().name == SUBSTITUTE:
        functions.leave_on_signal()
    functions.run(_once(attached))


def _objects(at: str, key: bytes, attached: Any, office: Any, asks: Any) -> None:
    worker: Any = importlib.import_module("holdfast.worker")
    _end_with_parent()
    host = worker.Host(at, key)
    registry, classes = worker.of_registry(office if isinstance(office, dict) else office()._registry)
    worker.Objects(host, "objects-%d" % os.getpid(), worker.with_pool(host, registry), classes, ()).run(
        _once(attached))
