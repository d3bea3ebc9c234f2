"""A pool for asyncio, whose tasks are run by all workers of a host."""
import asyncio
import importlib
import itertools
import multiprocessing
from collections import deque
from multiprocessing.pool import mapstar, starmapstar  # type: ignore[attr-defined]
from typing import Any, AsyncIterator, Callable, Coroutine, Deque, Dict, Generator, Iterable, List, Optional, Sequence
from typing import Set

from . import aio_private
from .locks import WORKERS
from .natives import class_for_isinstance
from .paced import require_buffersize
from .protocol import prefix_of
from .times import Time, in_seconds
from .values import encoded

MOST_SENT = 1_000  # tasks that are at the host at one time, if nobody says how many may run
Callback = Optional[Callable[[Any], object]]


class AsyncResult:
    """The result of tasks that run meanwhile: `await result`, or `await result.get(timeout)`."""

    def __init__(self, task: "asyncio.Future[Any]", callback: Callback, error_callback: Callback) -> None:
        self._task = task

        def tell(_: object) -> None:
            if task.cancelled():
                return
            error = task.exception()
            if error is None and callback is not None:
                callback(task.result())
            elif error is not None and error_callback is not None:
                error_callback(error)
        task.add_done_callback(tell)

    def ready(self) -> bool:
        """Whether the tasks have ended."""
        return self._task.done()

    def successful(self) -> bool:
        """Whether they have ended without an exception."""
        if not self.ready():
            raise ValueError("%r not ready" % self)
        return not self._task.cancelled() and self._task.exception() is None

    async def wait(self, timeout: Optional[Time] = None) -> None:
        """Waits until they have ended, for so many seconds at most. They go on if the waiting task is cancelled."""
        await asyncio.wait([self._task], timeout=in_seconds(timeout))

    async def get(self, timeout: Optional[Time] = None) -> Any:
        """The result. @raises multiprocessing.TimeoutError: when it is not there in time"""
        await self.wait(timeout)
        if not self.ready():
            raise multiprocessing.TimeoutError
        if self._task.cancelled():
            raise ValueError("the pool was terminated")
        return self._task.result()

    def __await__(self) -> Generator[Any, Any, Any]:
        return self.get().__await__()


class Pool:
    """The methods of `multiprocessing.pool.Pool`. Those that wait are coroutines."""

    def __init__(self, line: Any, host: Any, processes: Optional[int] = None,
                 initializer: Optional[Callable[..., Any]] = None, initargs: Iterable[Any] = (),
                 maxtasksperchild: Optional[int] = None) -> None:
        """@param host: a private one, whose workers are started with the first task
        @param processes: how many tasks may run at the same time; None for as many as there are workers"""
        self._line, self._host, self._processes = line, host, processes
        worker: Any = importlib.import_module("holdfast.workers")  # which has no types
        self._prepared = worker.Preparation(initializer, initargs, maxtasksperchild, host is None).of
        # while one task runs, the next waits in the host
        self._room = asyncio.Semaphore(MOST_SENT if processes is None else max(1, 2 * processes))
        self._started: Optional["asyncio.Future[int]"] = None
        self._tasks: Set["asyncio.Future[Any]"] = set()
        self._closed = False
        worker.note_pool(self)

    @property  # type: ignore[misc]
    def __class__(self) -> Any:
        kind: Any = type(self)
        return class_for_isinstance(kind)

    def _has_tasks(self) -> bool:
        return bool(self._tasks)

    async def _workers(self) -> int:
        """How many workers there are. Those of a private host are started first."""
        if self._started is None:
            self._started = asyncio.ensure_future(self._start())
        return await asyncio.shield(self._started)

    async def _start(self) -> int:
        if self._host is not None:
            await aio_private.work(self._host, self._processes)
        offered = await self._line.call(prefix_of(WORKERS), "offered", '"')
        return self._processes or sum(worker["code"] for worker in offered["workers"]) or 1

    async def _run(self, function: Callable[..., Any], args: Sequence[Any], named: Dict[str, Any]) -> Any:
        await self._workers()
        function, args, named = self._prepared(function, args, named)
        task = encoded((function, list(args), named))
        async with self._room:
            return await self._line.call(prefix_of(WORKERS), "run", '","args":' + task)

    def _begin(self, function: Callable[..., Any], args: Sequence[Any],
               named: Optional[Dict[str, Any]] = None) -> "asyncio.Future[Any]":
        self._require_running()
        return self._task(self._run(function, args, named or {}))

    def _require_running(self) -> None:
        if self._closed:
            raise ValueError("Pool not running")

    def _task(self, work: Coroutine[Any, Any, Any]) -> "asyncio.Future[Any]":
        task = asyncio.ensure_future(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def apply(self, func: Callable[..., Any], args: Iterable[Any] = (),
                    kwds: Optional[Dict[str, Any]] = None) -> Any:
        """Runs the function in a worker."""
        return await self._begin(func, tuple(args), kwds)

    async def map(self, func: Callable[[Any], Any], iterable: Iterable[Any],
                  chunksize: Optional[int] = None) -> List[Any]:
        """The results of the function for all items, in their order."""
        return await self._mapped(mapstar, func, iterable, chunksize)

    async def starmap(self, func: Callable[..., Any], iterable: Iterable[Iterable[Any]],
                      chunksize: Optional[int] = None) -> List[Any]:
        """As map; each item has all arguments."""
        return await self._mapped(starmapstar, func, iterable, chunksize)

    def apply_async(self, func: Callable[..., Any], args: Iterable[Any] = (), kwds: Optional[Dict[str, Any]] = None,
                    callback: Callback = None, error_callback: Callback = None) -> AsyncResult:
        """As apply, without waiting. The event loop calls the callbacks."""
        return AsyncResult(self._begin(func, tuple(args), kwds), callback, error_callback)

    def map_async(self, func: Callable[[Any], Any], iterable: Iterable[Any], chunksize: Optional[int] = None,
                  callback: Callback = None, error_callback: Callback = None) -> AsyncResult:
        """As map, without waiting."""
        return AsyncResult(self._mapped(mapstar, func, iterable, chunksize), callback, error_callback)

    def starmap_async(self, func: Callable[..., Any], iterable: Iterable[Iterable[Any]],
                      chunksize: Optional[int] = None, callback: Callback = None,
                      error_callback: Callback = None) -> AsyncResult:
        """As starmap, without waiting."""
        return AsyncResult(self._mapped(starmapstar, func, iterable, chunksize), callback, error_callback)

    def _mapped(self, star: Any, func: Callable[..., Any], iterable: Iterable[Any],
                chunksize: Optional[int]) -> "asyncio.Future[List[Any]]":
        self._require_running()
        return self._task(self._in_chunks(star, func, list(iterable), chunksize))

    async def _in_chunks(self, star: Any, func: Callable[..., Any], items: List[Any],
                         chunksize: Optional[int]) -> List[Any]:
        size = chunksize or max(1, -(-len(items) // (4 * await self._workers())))
        tasks = [self._task(self._run(star, ((func, tuple(items[at:at + size])),), {}))  # also after close()
                 for at in range(0, len(items), size)]
        try:
            return [result for part in await asyncio.gather(*tasks) for result in part]
        finally:
            for task in tasks:
                task.cancel()

    def imap(self, func: Callable[[Any], Any], iterable: Iterable[Any], chunksize: int = 1, *,
             buffersize: Optional[int] = None) -> AsyncIterator[Any]:
        """The results one after the other, in the order of the items. At most `buffersize` tasks are ahead of the
        results that the program has taken, by default four for each worker."""
        require_buffersize(buffersize)
        return self._results(func, iterable, chunksize, buffersize, True)

    def imap_unordered(self, func: Callable[[Any], Any], iterable: Iterable[Any], chunksize: int = 1, *,
                       buffersize: Optional[int] = None) -> AsyncIterator[Any]:
        """The results as they come."""
        require_buffersize(buffersize)
        return self._results(func, iterable, chunksize, buffersize, False)

    async def _results(self, func: Callable[[Any], Any], iterable: Iterable[Any], chunksize: int,
                       buffersize: Optional[int], ordered: bool) -> AsyncIterator[Any]:
        if chunksize < 1:
            raise ValueError("Chunksize must be 1+, not %d" % chunksize)
        items, ahead = iter(iterable), buffersize or 4 * await self._workers()
        tasks: Deque["asyncio.Future[Any]"] = deque()

        def fill() -> Optional[Exception]:
            """@return the error of the iterable, which comes after the results of its earlier items"""
            try:
                while len(tasks) < ahead and (chunk := tuple(itertools.islice(items, chunksize))):
                    tasks.append(self._begin(mapstar, ((func, chunk),)))
            except Exception as error:
                return error
            return None

        try:
            failure = fill()
            while tasks:
                if ordered:
                    first = tasks.popleft()
                else:
                    done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
                    first = next(iter(done))
                    tasks.remove(first)
                part = await first
                failure = failure or fill()
                for result in part:
                    yield result
            if failure is not None:
                raise failure
        finally:
            for task in tasks:
                task.cancel()

    def close(self) -> None:
        """Takes no more tasks."""
        self._closed = True

    def terminate(self) -> None:
        """Gives up all tasks. The host tells the workers that run them."""
        self._closed = True
        for task in list(self._tasks):
            task.cancel()

    async def join(self) -> None:
        """Waits until all tasks have ended."""
        if not self._closed:
            raise ValueError("Pool is still running")
        await asyncio.gather(*self._tasks, return_exceptions=True)

    async def __aenter__(self) -> "Pool":
        return self

    async def __aexit__(self, *error: Any) -> None:
        self.terminate()
        await self.join()
