"""The processes that run a program's functions and classes for its private host."""
import contextlib
import importlib
import multiprocessing
import os
import signal
import sys
import threading
from multiprocessing import connection, process, util
from typing import Any, Callable, Dict, List, Set

from .private_users import count_this_process_out
from .proxy import proxy_types

OBJECTS = "holdfast-objects"
POOL = "holdfast-pool"
SUBSTITUTE = "holdfast-substitute"  # the name of a process that takes the place of one which waits for a pool


def start_functions(context: Any, at: str, key: bytes, attached: Any, count: int) -> Any:
    """Starts a process that keeps so many others running. Each of the first ones tells `attached` when it is."""
    return _started(context, "holdfast-supervisor", _supervise, at, key, attached, count,
                    {typeid: each for typeid, each in proxy_types.items() if _can_be_sent(each)})


def start_objects(context: Any, at: str, key: bytes, attached: Any, office: Any, initializer: Any) -> Any:
    """Starts the process that has the objects of a manager class."""
    registry = {typeid: entry if _can_be_sent(entry[3]) else (*entry[:3], None)
                for typeid, entry in office()._registry.items()}
    if _can_be_sent(registry):  # what the program registers when it runs, a new process does not have
        office = registry
    return _started(context, OBJECTS, _objects, at, key, attached, office, initializer)


def _started(context: Any, name: str, target: Callable[..., None], *arguments: Any) -> Any:
    started = context.Process(target=target, args=arguments, name=name, daemon=True)
    started.start()
    return started


class _Supervisor:
    """Starts another process for each that ends: functions may end theirs, and so does maxtasksperchild.

    It is a process with one thread, because only there it is safe to fork."""

    def __init__(self, at: str, key: bytes, types: Dict[str, Any]) -> None:
        self.at, self.key, self.types = at, key, types
        self.asks: Dict[Any, Any] = {}  # by process: where it says whether it needs a substitute, or is dismissed
        self.lending: Set[Any] = set()  # the processes that do
        self.substitutes: Dict[Any, Any] = {}  # by the process whose place they take

    def start(self, name: str, attached: Any = None) -> Any:
        heard, asks = multiprocessing.Pipe()
        with asks:
            started = _started(multiprocessing, name, _functions, self.at, self.key, attached, asks, self.types)
        self.asks[started] = heard
        return started

    def look(self) -> None:
        for worker in list(self.asks):
            if not worker.is_alive():
                self.asks.pop(worker).close()
                self.lending.discard(worker)
                if worker.name == POOL:
                    self.start(POOL)
            self._lend(worker)

    def _lend(self, worker: Any) -> None:
        """Has a substitute run while the worker asks for one. The worker has threads, so it cannot fork safely."""
        with contextlib.suppress(EOFError, OSError):  # it has just ended
            while worker in self.asks and self.asks[worker].poll():
                (self.lending.add if self.asks[worker].recv() else self.lending.discard)(worker)
        substitute = self.substitutes.get(worker)
        if worker in self.lending:
            if substitute is None or not substitute.is_alive():
                self.substitutes[worker] = self.start(SUBSTITUTE)
        elif substitute is not None:
            with contextlib.suppress(KeyError, OSError):  # it has ended
                self.asks[self.substitutes.pop(worker)].send(None)  # on Windows, terminate() would lose its call


def _supervise(at: str, key: bytes, attached: Any, count: int, types: Dict[str, Any]) -> None:
    count_this_process_out()
    _leave_signals_to_program()
    ended: List[int] = []
    signal.signal(signal.SIGTERM, lambda number, frame: ended.append(number))
    process.current_process().daemon = False  # it may have children, because they end with it
    parent: Any = process.parent_process()
    supervisor = _Supervisor(at, key, types)
    try:
        with attached:
            for _ in range(count):
                supervisor.start(POOL, attached)
        while not connection.wait([parent.sentinel], 0.1) and not ended:
            supervisor.look()
    finally:
        for worker in supervisor.asks:
            worker.kill()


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


def _leave_signals_to_program() -> None:
    """Ctrl-C is for the program alone, as with CPython's manager. Its handlers, which a fork copies, are its own."""
    signal.set_wakeup_fd(-1)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)


def _become_worker(worker: Any) -> None:
    """Its code may start processes, as under `holdfast worker`."""
    _leave_signals_to_program()
    worker.handle_here(signal.SIGINT, lambda: None)  # those processes would inherit SIG_IGN
    process.current_process().daemon = False
    _end_with_parent()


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


def _functions(at: str, key: bytes, attached: Any, asks: Any, types: Dict[str, Any]) -> None:
    worker: Any = importlib.import_module("holdfast.workers")  # which has no types
    _become_worker(worker)
    worker.proxy_types.maps += [types, proxy_types]
    functions = worker.Functions(worker.Host(at, key), "pool-%d" % os.getpid(), {})
    functions.declines = False  # no worker will come that has more than this one
    worker.own_pools.clear()  # those of the parent, after a fork
    threading.Thread(target=worker.lend, args=(functions, lambda: _Substitute(asks)), daemon=True).start()
    if process.current_process().name == SUBSTITUTE:
        functions.leave_on_signal()
        threading.Thread(target=_leave_when_dismissed, args=(functions, asks), daemon=True).start()
    functions.run(_once(attached))


def _leave_when_dismissed(functions: Any, asks: Any) -> None:
    connection.wait([asks])
    functions.leave()


def _end_as_a_manager() -> None:
    """CPython's manager process runs the finalizers of multiprocessing, and writes out what it has printed."""
    try:
        vars(util)["_run_finalizers"]()
        for stream in sys.stdout, sys.stderr:
            stream.flush()
    finally:
        os._exit(0)


def _objects(at: str, key: bytes, attached: Any, office: Any, initializer: Any) -> None:
    count_this_process_out()
    worker: Any = importlib.import_module("holdfast.workers")
    _become_worker(worker)
    worker.handle_here(signal.SIGTERM, _end_as_a_manager)
    host = worker.Host(at, key)
    worker.proxy_types.maps.append(proxy_types)
    if initializer is not None:
        initializer()
    registry, classes = worker.of_registry(office if isinstance(office, dict) else office()._registry)
    objects = worker.Objects(host, "objects-%d" % os.getpid(), worker.with_pool(host, registry), classes, ())
    objects.declines = False
    objects.run(_once(attached))
