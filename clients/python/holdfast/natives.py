"""The types of Python that our proxies stand for. The annotations of programs name those: `jobs: queue.Queue[int]`.

Only type checkers see them as base classes. At runtime, `isinstance(proxy, MutableMapping)` is true all the same."""
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import MutableMapping, MutableSequence, MutableSet
    from queue import Queue
    from threading import Barrier, BoundedSemaphore, Condition, Event, Lock, Semaphore
else:
    class Nothing:
        __slots__ = ()

        def __class_getitem__(cls, item: Any) -> Any:
            return cls

    MutableMapping = MutableSequence = MutableSet = Queue = Nothing
    Barrier = BoundedSemaphore = Condition = Event = Lock = Semaphore = Nothing

__all__ = ["Barrier", "BoundedSemaphore", "Condition", "Event", "Lock", "MutableMapping", "MutableSequence",
           "MutableSet", "Queue", "Semaphore"]
