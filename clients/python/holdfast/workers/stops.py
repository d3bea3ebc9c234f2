"""Makes an error of a StopIteration that a task raises. multiprocessing takes it for the end of a chunk or of an imap,
so that results are missing without a word."""
import weakref
from typing import Any, Callable, Iterable, List, Tuple

Chunk = Tuple[Callable[..., Any], Iterable[Any]]


def _error_for(stop: StopIteration) -> RuntimeError:
    error = RuntimeError("the function of a map raised %r; catch that in the function, or raise another error" % stop)
    error.__cause__ = stop
    return error


def map_chunk(chunk: Chunk) -> List[Any]:
    """A worker runs this in place of multiprocessing.pool.mapstar."""
    return starmap_chunk((chunk[0], zip(chunk[1])))


def starmap_chunk(chunk: Chunk) -> List[Any]:
    """And this in place of starmapstar."""
    function, items = chunk
    try:
        return [function(*item) for item in items]
    except StopIteration as stop:
        raise _error_for(stop) from stop


def refuse_stops(results: Any) -> None:
    """For the results of an imap, whose tasks may have no chunks. Call it before the first task is sent."""
    plain, alive = type(results)._set, weakref.ref(results)

    def set_outcome(index: int, outcome: Tuple[bool, Any]) -> None:
        is_stop = not outcome[0] and isinstance(outcome[1], StopIteration)
        plain(alive(), index, (False, _error_for(outcome[1])) if is_stop else outcome)
    results._set = set_outcome
