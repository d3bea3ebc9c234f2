"""The pool as an executor of `concurrent.futures`."""
import functools
import itertools
import threading
import weakref
from collections import deque
from concurrent.futures import Executor, Future
from multiprocessing.pool import starmapstar  # type: ignore[attr-defined]
from typing import Any, Callable, Deque, Dict, Iterable, Iterator, Optional, Set, Tuple, TypeVar

from .errors import Unknown
from .manager import Manager

V = TypeVar("V")
Task = Tuple["Future[Any]", Callable[..., Any], Tuple[Any, ...], Dict[str, Any]]
POLL_S = 0.5  # a manager tells nobody that it is closed


class PoolExecutor(Executor):
    """`holdfast.futures.PoolExecutor(manager, max_workers=None, initializer=None, initargs=(),
    max_tasks_per_child=None)` is a `concurrent.futures.Executor` whose tasks run in the workers of the host.

    It sends `max_workers` tasks at a time, by default as many as there are workers now. The others can be cancelled."""

    def __init__(self, manager: Manager, max_workers: Optional[int] = None,
                 initializer: Optional[Callable[..., Any]] = None, initargs: Iterable[Any] = (), *,
                 max_tasks_per_child: Optional[int] = None) -> None:
        if not isinstance(manager, Manager):
            raise TypeError("PoolExecutor takes a holdfast.Manager, also in a program with asyncio; not %r" % manager)
        if max_workers is not None and max_workers < 1:
            raise ValueError("max_workers must be greater than 0")
        self._line = manager._line
        self._pool = manager.Pool(max_workers, initializer, initargs, max_tasks_per_child)
        self._max_workers: int = self._pool._processes  # dask reads it
        self._changed = threading.Condition()
        self._waiting: Deque[Task] = deque()
        self._sent: Set["Future[Any]"] = set()
        self._answers: Deque[Callable[[], None]] = deque()
        self._sender: Optional[threading.Thread] = None  # while there are tasks; the program waits for it at its end
        self._is_shut_down = False
        weakref.finalize(self, self._pool.close)

    def submit(self, fn: Callable[..., V], /, *args: Any, **kwargs: Any) -> "Future[V]":
        """Has a worker run `fn(*args, **kwargs)`."""
        future: "Future[V]" = Future()
        with self._changed:
            if self._is_shut_down:
                raise RuntimeError("cannot schedule new futures after shutdown")
            if self._sender is None:
                sender = threading.Thread(target=self._send_all, name="holdfast-executor", daemon=False)
                sender.start()
                self._sender = sender
                self._line.keeper.count(holds=1)  # its thread reads the answers, and cannot start while Python ends
            self._waiting.append((future, fn, args, kwargs))
            self._changed.notify()
        return future

    def map(self, fn: Callable[..., V], *iterables: Iterable[Any], timeout: Optional[float] = None, chunksize: int = 1,
            **more: Any) -> Iterator[V]:
        """The results in the order of the items. Each task has `chunksize` of them."""
        if chunksize < 1:
            raise ValueError("chunksize must be >= 1.")
        items = zip(*iterables)
        chunks = iter(lambda: tuple(itertools.islice(items, chunksize)), ())
        results = super().map(starmapstar, ((fn, chunk) for chunk in chunks), timeout=timeout, **more)
        return (result for chunk in results for result in chunk)

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        """Takes no more tasks. The manager stays connected."""
        with self._changed:
            self._is_shut_down = True
            sender, unwanted = self._sender, list(self._waiting) if cancel_futures else []
        for task in unwanted:
            task[0].cancel()
        if sender is None:
            self._pool.close()
        elif wait:
            sender.join()
        if wait and not self._line.closed:
            self._pool.join()

    def _send_all(self) -> None:
        """Also completes the futures, whose callbacks must not run under the lock."""
        while (answer := self._next_answer()) is not None:
            answer()

    def _next_answer(self) -> Optional[Callable[[], None]]:
        with self._changed:
            while not self._answers:
                if self._waiting and len(self._sent) < self._max_workers:
                    self._send(*self._waiting.popleft())
                elif not self._sent:
                    self._sender = None
                    self._line.keeper.count(holds=-1)
                    if self._is_shut_down:
                        self._pool.close()
                    return None
                elif not self._changed.wait(POLL_S) and self._line.closed:
                    for future in list(self._sent):
                        self._answered(future, future.set_exception, Unknown(
                            "the manager was closed, and the task may have run; shut down the executor first"))
            return self._answers.popleft()

    def _send(self, future: "Future[Any]", *call: Any) -> None:
        if future.set_running_or_notify_cancel():
            self._sent.add(future)
            self._pool.apply_async(*call, functools.partial(self._answered, future, future.set_result),
                                   functools.partial(self._answered, future, future.set_exception))

    def _answered(self, future: "Future[Any]", complete: Callable[[Any], None], outcome: Any) -> None:
        with self._changed:
            if future in self._sent:
                self._sent.remove(future)
                self._answers.append(functools.partial(complete, outcome))
                self._changed.notify()
