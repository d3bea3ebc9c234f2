"""Deals with the changes that a thread, task or callback makes to an actor after its method has returned.

Such a change is refused. Where that is impossible, as in a deque, it causes a warning."""
import collections
import copyreg
import dataclasses
import enum
import weakref
from typing import Any, Callable, Deque, Dict, NoReturn, Tuple

from .data.rules import rules_of
from .data.state_forms import exact, values_of, written
from .data.values import COLLECTIONS, DEEPEST, PLAIN, attributes, cached, is_mutable
from .guards import members_of

MOST_FOLLOWED = 16  # instances of one class. One that refers to itself stays alive while it is followed
_ABSENT = object()
_RISK = ("a thread, task or callback has changed the state after its method had returned, so that change is lost. Wait "
         "for it in the method, or let it call the actor with m.actor()")
_followed: Dict[Any, Deque[Tuple[Any, Callable[[], None]]]] = collections.defaultdict(collections.deque)


class Remains:
    """What a method has left in its instance: all `members`, and the `values` of the state."""

    def __init__(self, actor: Any) -> None:
        self._kind, self._instance, self._live = type(actor), weakref.ref(actor), vars(actor)
        self._held: Any = None
        self.members = members_of(actor)
        self.values = values_of(actor)

    def settle(self) -> None:
        """Call this after dropping the instance. If it is still alive then, other code has it."""
        held = self._held = self._instance()
        if held is not None:
            object.__setattr__(held, "__class__", _read_only(self._kind))
            self._catch_up()
            _freeze_state(held, self._kind)
            self._live = {}  # it has copies now. What cannot be frozen, such as a deque, is still among the values
        else:
            self._catch_up()

    def _catch_up(self) -> None:
        """Takes in what another thread has assigned since the values were read."""
        for name in self.values:
            value = self._live.get(name, _ABSENT)
            if value is not _ABSENT and value is not self.members.get(name, _ABSENT):
                self.values[name] = self.members[name] = value

    def follow(self, state: Dict[str, Any]) -> None:
        """Warns if the instance has another state when its last user drops it. The instance itself is not touched."""
        held, self._held = self._held, None
        if held is None or rules_of(self._kind).has_warned(_RISK):
            return
        stored, followed = exact(state), _followed[self._kind]
        unchecked = [self]

        def compare(_: Any = None) -> None:
            for remains in unchecked:
                if remains._differs_from(stored):
                    rules_of(remains._kind).warn(_RISK)
            unchecked.clear()  # frees what the instance had, such as a connection

        followed.append((weakref.ref(held, compare), compare))
        if len(followed) > MOST_FOLLOWED:
            followed.popleft()[1]()

    def _differs_from(self, stored: bytes) -> bool:
        self._catch_up()
        try:
            return exact(written(self._kind, self.values)) != stored
        except Exception:  # it could be stored before, so it has changed
            return True


def refuse_late(*_: Any, **named: Any) -> NoReturn:
    raise RuntimeError("the call of this actor has ended, so this change would be lost. Wait for the thread or task "
                       "before the method returns, or let it call the actor with m.actor()")


class _Ended:
    def __init_subclass__(cls) -> None:
        """Keeps the hook of the other base class from running."""

    def __setattr__(self, name: str, value: Any) -> None:
        if name[:1] != "_" or name in attributes(self.__class__):
            refuse_late()
        super().__setattr__(name, value)

    __delattr__ = refuse_late


@cached
def _read_only(kind: Any) -> Any:
    """A subclass that passes for the class itself. Copies and pickles of its instances have the usual class."""
    members: Dict[str, Any] = {"__slots__": (), "__class__": property(lambda _: kind), "__module__": kind.__module__}
    if kind not in (list, dict, set):
        return type(kind)(kind.__name__, (_Ended, kind), dict(members, __qualname__=kind.__qualname__, __reduce_ex__=(
            lambda self, _: (copyreg.__newobj__, (kind,), (None, _own(self))))))  # type: ignore[attr-defined]
    changing = ("append extend insert remove pop clear sort reverse popitem setdefault update add discard "
                "difference_update intersection_update symmetric_difference_update __setitem__ __delitem__ __iadd__ "
                "__imul__ __ior__ __iand__ __isub__ __ixor__").split()
    members.update({name: refuse_late for name in changing if hasattr(kind, name)})
    return type(kind.__name__, (kind,), dict(members, __reduce_ex__=lambda self, _: (kind, (kind(self),))))


def _own(value: Any) -> Dict[str, Any]:
    """The attributes of a dataclass, which may have slots."""
    names = {*getattr(value, "__dict__", ()), *getattr(value, "__dataclass_fields__", ())}
    return {name: getattr(value, name) for name in names
            if hasattr(value, name) and getattr(value, name) is not getattr(value.__class__, name, _ABSENT)
            or name in getattr(value, "__dict__", ())}


def _freeze_state(actor: Any, kind: Any) -> None:
    """A thread or task that still has the instance may read its state, but no longer change it."""
    seen: Dict[int, Tuple[Any, Any]] = {}  # each with its original, whose id must not be used again

    def frozen(value: Any, depth: int) -> Any:
        if type(value) in PLAIN or depth > DEEPEST:
            return value
        if id(value) not in seen:
            seen[id(value)] = value, value  # if it contains itself, the call fails anyway
            seen[id(value)] = value, copied(value, depth)
        return seen[id(value)][1]

    def copied(value: Any, depth: int) -> Any:
        kind = type(value)
        if kind is dict:
            return _read_only(dict)({key: frozen(item, depth + 1) for key, item in list(value.items())})
        if kind in COLLECTIONS:
            items = list(value) if kind in (set, frozenset) else [frozen(item, depth + 1) for item in list(value)]
            return (_read_only(kind) if is_mutable(value) else kind)(items)
        if not dataclasses.is_dataclass(kind) or isinstance(value, (enum.Enum, dict, list, set)):
            return value
        made = object.__new__(_read_only(kind) if is_mutable(value) else kind)
        for name, item in _own(value).items():
            object.__setattr__(made, name, frozen(item, depth + 1))
        return made

    for name in attributes(kind):
        object.__setattr__(actor, name, frozen(getattr(actor, name, None), 0))
