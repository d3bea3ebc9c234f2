"""multiprocessing's own Pool, whose tasks are run by all workers of a host."""
import functools
import importlib
import queue
import threading
import time
from multiprocessing import pool
from typing import Any, Callable, Dict, Iterable, Iterator, List, Optional, Sized, Tuple, TypeVar, cast

from . import natives
from .locks import WORKERS
from .paced import Ordered, Unordered, require_buffersize
from .protocol import Call, prefix_of
from .times import in_seconds
from .values import encoded
from .workers.stops import refuse_stops

MOST_SENT = 1_000  # tasks that are at the host at one time, if nobody says how many may run
MOST_AHEAD = 1_000  # tasks of an imap whose results the program has not taken
GATHER_S = 0.002  # the tasks of a map that are ready within this time share one write


class _Place:
    """Stands for a worker where the library counts them."""

    exitcode = None

    def is_alive(self) -> bool:
        return False

    def join(self) -> None:
        pass


def _taking_times(plain: Any, *methods: str) -> type:
    """A subclass whose methods take a timeout as all others of this package do."""
    def converting(method: Callable[..., Any]) -> Callable[..., Any]:
        return lambda self, timeout=None: method(self, in_seconds(timeout))
    return type(plain.__name__, (plain,), {name: converting(getattr(plain, name)) for name in methods})


_RESULTS = {plain: _taking_times(plain, method) for plain, method in (  # get() calls wait()
    (pool.ApplyResult, "wait"), (pool.MapResult, "wait"),
    (pool.IMapIterator, "next"), (pool.IMapUnorderedIterator, "next"))}
_Method = TypeVar("_Method", bound=Callable[..., Any])


def _with_times(method: _Method) -> _Method:
    """The library has no way to name other classes for its results, so they get theirs afterwards."""
    @functools.wraps(method)
    def call(*args: Any, **named: Any) -> Any:
        result = method(*args, **named)
        if type(result) in _RESULTS:  # imap with chunks returns a generator
            result.__class__ = _RESULTS[type(result)]
        return result
    return cast(_Method, call)


class Pool(pool.ThreadPool, natives.Pool):
    """All methods, callbacks and results are those of `multiprocessing.pool.Pool`.

    Tasks are sent one after the other without waiting for answers; no thread or process of this program runs them."""

    runs_in_workers = True
    _state = None  # until it has begun: wrong options are refused earlier

    apply_async = _with_times(pool.Pool.apply_async)
    map_async = _with_times(pool.Pool.map_async)
    starmap_async = _with_times(pool.Pool.starmap_async)

    def __init__(self, line: Any, processes: Optional[int] = None, initializer: Optional[Callable[..., Any]] = None,
                 initargs: Iterable[Any] = (), maxtasksperchild: Optional[int] = None) -> None:
        """@param processes: how many tasks may run at the same time; None for as many as there are workers"""
        self._line = line
        worker: Any = importlib.import_module("holdfast.workers")  # which has no types
        self._prepared = worker.Preparation(initializer, initargs, maxtasksperchild, not line.settings.private).of
        # while one task runs, the next waits in the host
        self._room = threading.BoundedSemaphore(MOST_SENT if processes is None else max(1, 2 * processes))
        self._sent: Dict[Call, None] = {}
        self._over = threading.Event()
        self._gathers = threading.Event()  # whether the pool's thread sends the tasks of a map
        if processes is None:
            offered = line.call(prefix_of(WORKERS), "offered", '"')
            processes = sum(each["code"] for each in offered["workers"]) or worker.usable_processors()
        pool.Pool.__init__(self, processes)
        worker.note_pool(self)

    @_with_times
    def imap(self, func: Callable[[Any], Any], iterable: Iterable[Any], chunksize: Any = 1, *,
             buffersize: Optional[int] = None) -> Any:
        """The results in the order of the items. At most `buffersize` tasks are ahead of the results that the program
        has taken. Without it, only a generator has such a limit."""
        if buffersize is None and isinstance(iterable, Sized):
            return super().imap(func, iterable, chunksize)
        return self._paced(Ordered, func, iterable, chunksize, buffersize)

    @_with_times
    def imap_unordered(self, func: Callable[[Any], Any], iterable: Iterable[Any], chunksize: Any = 1, *,
                       buffersize: Optional[int] = None) -> Any:
        """The same, as the results come."""
        if buffersize is None and isinstance(iterable, Sized):
            return super().imap_unordered(func, iterable, chunksize)
        return self._paced(Unordered, func, iterable, chunksize, buffersize)

    def _paced(self: Any, kind: Any, func: Any, iterable: Iterable[Any], chunksize: int,
               buffersize: Optional[int]) -> Any:
        self._check_running()
        if chunksize < 1:
            raise ValueError("Chunksize must be 1+, not %r" % chunksize)
        require_buffersize(buffersize)
        if chunksize > 1:
            func, iterable = pool.mapstar, self._get_tasks(func, iterable, chunksize)  # type: ignore[attr-defined]
        results = kind(self)
        results.begin(self._taskqueue, self._guarded_task_generation(results._job, func, iterable),
                      buffersize or max(MOST_AHEAD, 2 * self._processes), buffersize is not None)
        return results if chunksize == 1 else (item for chunk in results for item in chunk)

    def join(self) -> None:
        """Waits for all tasks, also for those of an imap whose results nobody has taken. One with a `buffersize`
        takes no further items."""
        if self._state == pool.CLOSE:
            for results in list(self._cache.values()):
                if isinstance(results, (Ordered, Unordered)):
                    results.finish()
        super().join()

    def _guarded_task_generation(self: Any, job: int, func: Any, iterable: Iterable[Any]) -> Any:
        tasks = super()._guarded_task_generation(job, func, iterable)  # type: ignore[misc]
        if isinstance(self._cache.get(job), pool.IMapIterator):
            refuse_stops(self._cache[job])
        # the items of an imap may depend on its results, so its tasks never wait for each other
        return self._gathered(tasks) if isinstance(self._cache.get(job), pool.MapResult) else tasks

    def _gathered(self, tasks: Iterator[Any]) -> Iterator[Any]:
        """Each write wakes the host, and that a worker, which costs more than a short task."""
        self._gathers.set()
        since = time.monotonic()
        for task in tasks:
            yield task
            if time.monotonic() - since > GATHER_S:
                self._line.flush()
                since = time.monotonic()
        self._gathers.clear()
        self._line.flush()

    def _has_tasks(self) -> bool:
        return bool(self._cache) and not self._over.is_set()  # type: ignore[attr-defined]

    @staticmethod
    def _repopulate_pool_static(context: Any, process: Any, processes: int, places: List[Any], *ignored: Any) -> None:
        """There are no workers here. But the size of chunks depends on their number."""
        places.extend(_Place() for _ in range(processes - len(places)))

    def _setup_queues(self) -> None:
        self._inqueue: Any = queue.SimpleQueue()
        self._outqueue: Any = queue.SimpleQueue()
        self._quick_get = self._outqueue.get
        line, room, sent, over, prepared, answers, gathers = (
            self._line, self._room, self._sent, self._over, self._prepared, self._outqueue, self._gathers)

        def put(task: Optional[Tuple[int, int, Any, Tuple[Any, ...], Dict[str, Any]]]) -> None:
            if task is None:
                return
            job, index = task[:2]
            function, args, named = prepared(*task[2:])
            arguments = encoded((function, list(args), named))  # raises what the caller of the pool should see
            if not room.acquire(blocking=False):
                line.flush()
                while not room.acquire(timeout=0.1):
                    if over.is_set():
                        return

            def answered(call: Call) -> None:
                sent.pop(call, None)
                room.release()
                answers.put((job, index, outcome(call)))

            def outcome(call: Call) -> Tuple[bool, Any]:
                if call.error is not None:
                    return False, call.error
                try:
                    return True, line.session.value(call.body)
                except Exception as error:
                    return False, error

            try:
                call = line.start(prefix_of(WORKERS), "run", '","args":' + arguments, None, answered, gathers.is_set())
            except BaseException:
                room.release()
                raise
            if not call.done:
                sent[call] = None
        self._quick_put = put

    def terminate(self) -> None:
        """Gives up all tasks. The host tells the workers that run them."""
        self._over.set()
        for call in list(self._sent):
            self._line.cancel(call)
        super().terminate()
        self._line.flush()  # a map that was cut off may have left calls
