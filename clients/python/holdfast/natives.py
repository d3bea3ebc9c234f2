"""The types of Python that our proxies stand for. The annotations of programs name those: `jobs: queue.Queue[int]`.

Only type checkers see them as base classes. At runtime, `isinstance(proxy, MutableMapping)` is true all the same, and
the base class is the proxy of multiprocessing for that type, such as DictProxy."""
import functools
from multiprocessing import managers
from typing import TYPE_CHECKING, Any, Dict, Optional, Tuple

if TYPE_CHECKING:
    from collections.abc import MutableMapping, MutableSequence, MutableSet
    from queue import Queue
    from threading import Barrier, BoundedSemaphore, Condition, Event, Lock, Semaphore

    class Array: ...

    class Namespace: ...

    class Pool: ...

    class RLock: ...

    class Value: ...
else:
    class _StandIn:
        """Replaces the parts of BaseProxy that need a server of multiprocessing."""

        def __class_getitem__(cls, item: Any) -> Any:
            return cls

        def _callmethod(self, methodname: str, args: Tuple[Any, ...] = (),
                        kwds: Optional[Dict[str, Any]] = None) -> Any:
            name = "_getvalue" if methodname == "#GETVALUE" else "__str__" if methodname == "__repr__" else methodname
            method = getattr(type(self), name, None)
            if method is not None and method is getattr(super(_StandIn, type(self)), name, None):  # it would come back
                raise AttributeError("%r object has no attribute %r" % (type(self).__name__, name))
            return getattr(self, name)(*args, **(kwds or {}))

        @property
        def _token(self) -> Any:
            return managers.Token(self._at.type, self._line.settings.addresses[0], self._at.name)

        @property
        def _manager(self) -> Any:
            return self._line.manager()

    def _stand_in(name: str) -> type:
        return type(name, (_StandIn, getattr(managers, name)), {})

    Array, Barrier, Condition = _stand_in("ArrayProxy"), _stand_in("BarrierProxy"), _stand_in("ConditionProxy")
    Event, Namespace, Value = _stand_in("EventProxy"), _stand_in("NamespaceProxy"), _stand_in("ValueProxy")
    MutableMapping, MutableSequence = _stand_in("DictProxy"), _stand_in("ListProxy")
    MutableSet, Queue = _stand_in("SetProxy"), _stand_in("BaseProxy")
    BoundedSemaphore = Lock = RLock = Semaphore = _stand_in("AcquirerProxy")

    class Pool(_stand_in("PoolProxy")):
        """Our pool is an object of this process, and has no referent to show, compare or copy."""

        __eq__, __hash__, __str__, __deepcopy__ = object.__eq__, object.__hash__, object.__str__, None

        @property
        def _token(self) -> Any:
            return managers.Token("Pool", self._line.settings.addresses[0], "%x" % id(self))


@functools.lru_cache(maxsize=1_000)
def class_for_isinstance(kind: Any) -> Any:
    """The `__class__` of a proxy for asyncio: its own class, together with the proxy of multiprocessing for its type.
    As a real base class, that would bring operators such as `len`, which cannot be awaited."""
    for each in kind.__mro__:
        stand_in = globals().get(_STAND_INS.get(each.__name__, each.__name__))
        if isinstance(stand_in, type) and issubclass(stand_in, managers.BaseProxy):
            standard = next(base for base in stand_in.__mro__ if base.__module__ == managers.__name__)
            lacking = dict.fromkeys(("__contains__", "__iter__", "__len__", "__reversed__"))  # for collections.abc
            return type(kind.__name__, (kind, standard), {**lacking, "__module__": kind.__module__})
    return kind


_STAND_INS = {"Dict": "MutableMapping", "List": "MutableSequence", "Set": "MutableSet"}  # the others have one name

__all__ = ["Array", "Barrier", "BoundedSemaphore", "Condition", "Event", "Lock", "MutableMapping", "MutableSequence",
           "MutableSet", "Namespace", "Pool", "Queue", "RLock", "Semaphore", "Value"]
