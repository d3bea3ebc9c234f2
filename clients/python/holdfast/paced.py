"""The results of imap with a buffersize, or for an iterable of unknown length. The library would take all items of an
endless one."""
import itertools
import sys
from multiprocessing import pool
from typing import Any, Iterator, Optional

from .times import Time, in_seconds


def require_buffersize(buffersize: Optional[int]) -> None:
    """With the errors of CPython."""
    if buffersize is not None and not isinstance(buffersize, int):
        raise TypeError("buffersize must be an integer or None")
    if buffersize is not None and buffersize < 1:
        raise ValueError("buffersize must be None or > 0")


class _Paced:
    """Gives the pool's thread tasks as the program takes results. That thread never waits, because it also sends the
    pool's other tasks."""

    # of the library's classes
    _cond: Any
    _index: int
    _items: Any
    _set_length: Any

    def begin(self, queue: Any, tasks: Iterator[Any], ahead: int, is_asked_for: bool) -> None:
        """@param queue: where the pool's thread takes iterables of tasks
        @param ahead: how many tasks there may be whose results the program does not have
        @param is_asked_for: whether that is the program's buffersize"""
        self._is_asked_for = is_asked_for
        self._queue, self._tasks, self._ahead = queue, tasks, ahead
        self._allowed = self._taken = 0
        self._has_ended = False
        self._allow(ahead)

    def finish(self) -> None:
        """Lets all tasks run. With a buffersize, only those in the buffer do, as in CPython."""
        if self._is_asked_for:
            self._queue.put((self._no_more(), None))
        self._allow(sys.maxsize)

    def _no_more(self) -> Iterator[Any]:
        """The pool's thread comes to this after the tasks that are allowed so far."""
        self._tasks = iter(())
        yield from ()

    def _allow(self, count: int) -> None:
        with self._cond:
            if count > self._allowed and not self._has_ended:
                self._queue.put((self._up_to(count), None))
                self._allowed = count

    def _up_to(self, count: int) -> Iterator[Any]:
        for task in itertools.islice(self._tasks, count - self._taken):
            self._taken += 1
            yield task
        if self._taken < count and not self._has_ended:
            self._has_ended = True
            self._set_length(self._taken)

    def next(self, timeout: Optional[Time] = None) -> Any:
        """The next result."""
        try:
            return super().next(in_seconds(timeout))  # type: ignore[misc]
        finally:
            with self._cond:
                had = self._index - len(self._items)
            self._allow(had + self._ahead)

    __next__ = next


class Ordered(_Paced, pool.IMapIterator):  # type: ignore[type-arg]
    """Of imap."""


class Unordered(_Paced, pool.IMapUnorderedIterator):  # type: ignore[type-arg]
    """Of imap_unordered."""
