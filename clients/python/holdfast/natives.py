"""The types of Python that our proxies stand for. The annotations of programs name those: `jobs: queue.Queue[int]`.

Only type checkers see them as base classes. At runtime, `isinstance(proxy, MutableMapping)` is true all the same, and
the base class is the proxy of multiprocessing for that type, such as DictProxy."""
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
        return type(name, (_StandIn, getattr(managers, name, managers.BaseProxy)), {})  # SetProxy came with 3.14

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

__all__ = ["Array", "Barrier", "BoundedSemaphore", "Condition", "Event", "Lock", "MutableMapping", "MutableSequence",
           "MutableSet", "Namespace", "Pool", "Queue", "RLock", "Semaphore", "Value"]
