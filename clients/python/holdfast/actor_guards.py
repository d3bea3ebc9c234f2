"""Refuses the changes that no state would keep: of attributes without an annotation, and after the end of a call."""
import collections
import copyreg
import dataclasses
import enum
import functools
import itertools
import threading
import types
from typing import Any, Dict, Iterator, List, NamedTuple, NoReturn, Optional, Set, Tuple

from .actor_values import COLLECTIONS, DEEPEST, PLAIN, attributes, cached, converts, is_mutable

MOST_WATCHED = 500  # items of one attribute that every call compares
THOROUGH_CALLS = 20  # of each method, which compare larger attributes, too
_DICTS = (dict, collections.defaultdict, collections.OrderedDict, collections.Counter)
_MUTABLE = (*_DICTS, list, set, collections.deque, bytearray)
_ABSENT = object()


class _Part(NamedTuple):
    """A collection somewhere in the attribute `name`, and what it had. It may be the attributes of an `owner`."""

    name: str
    live: Any
    saved: Any
    owner: Any

    def has_changed(self) -> bool:
        try:
            if self.live == self.saved:
                return False
            if self.owner is not None:
                live, saved = _without_caches(self.owner, self.live), _without_caches(self.owner, self.saved)
                made = {name for name, each in live.items() if saved.get(name) is None and not _is_data(each)}
                return {**live, **dict.fromkeys(made)} != {**saved, **dict.fromkeys(made)}  # such as a connection
            if type(self.live) is collections.defaultdict and self.live.default_factory:  # reading adds entries
                blank = self.live.default_factory()
                return bool(self.saved != {key: item for key, item in list(self.live.items())
                                           if key in self.saved or item != blank})
        except Exception:  # a new item cannot be compared
            pass
        return True

    def undo(self) -> None:
        self.live.clear()
        (self.live.update if type(self.live) in (*_DICTS, set) else self.live.extend)(self.saved)


def _without_caches(kind: Any, own: Dict[str, Any]) -> Dict[str, Any]:
    return {name: value for name, value in list(own.items())
            if name[:1] != "_" and not isinstance(getattr(kind, name, None), functools.cached_property)}


def _collections_in(value: Any) -> Iterator[Tuple[Any, Any]]:
    """Each with its owner. Objects of other classes are left alone: the actor depends on them, as on a database."""
    seen: Set[int] = set()
    waiting = [value]
    while waiting:
        value = waiting.pop()
        kind = type(value)
        if kind in PLAIN or id(value) in seen:
            continue
        seen.add(id(value))
        if kind in _MUTABLE:
            yield value, None
        if kind in _MUTABLE or kind in COLLECTIONS:
            waiting.extend(value.values() if kind in _DICTS else value)
        elif kind is types.SimpleNamespace or dataclasses.is_dataclass(kind) and hasattr(value, "__dict__"):
            if is_mutable(value) or kind is types.SimpleNamespace:
                yield vars(value), kind
            waiting.extend(_without_caches(kind, vars(value)).values())


def _parts(name: str, value: Any, most: Optional[int] = None) -> List[_Part]:
    """Empty if the value has more items than `most`."""
    parts, count = [], 0
    for each, owner in _collections_in(value):
        count += 1 + len(each)
        if most is not None and count > most:
            return []
        parts.append(_Part(name, each, each.copy(), owner))
    return parts


def _is_data(value: Any) -> bool:
    kind = type(value)
    return kind in PLAIN or kind in _MUTABLE or converts(kind)


def _refusal(kind: Any, name: str) -> TypeError:
    return TypeError("the attribute '%s' of %s has changed, but it is not part of the state, so the change would be "
                     "lost. Keep it in an annotated attribute, and change that through self. If it is not meant to be "
                     "stored, begin its name with _. The call had no effect" % (name, kind.__name__))


class ClassWatch:
    """Watches what all actors of one class share. Nobody can tell which of several running calls has changed that, so
    all of them fail."""

    def __init__(self, kind: Any) -> None:
        self._kind = kind
        self._bases = [base for base in kind.__mro__ if base is not object and "use_factory" not in vars(base)]
        self._lock = threading.Lock()
        self._running = self._changes = 0
        self._changed = ""
        self._calls: Dict[str, int] = collections.Counter()
        self.slots = [name for base in self._bases for name, each in vars(base).items()
                      if isinstance(each, types.MemberDescriptorType)]
        self._save()

    def is_thorough(self, method: str) -> bool:
        self._calls[method] += 1
        return self._calls[method] <= THOROUGH_CALLS

    def begin(self, is_thorough: bool) -> int:
        """What has changed while no call ran, the program has set on purpose. @return the argument for end()"""
        with self._lock:
            if not self._running and (self._has_other_members() or self._changed_parts(is_thorough)):
                self._save()
            self._running += 1
            return self._changes

    def end(self, begun: int, is_thorough: bool) -> Optional[TypeError]:
        """Undoes the changes, so that no other actor sees them. @return why the call fails"""
        with self._lock:
            self._running -= 1
            parts, has_other_members = self._changed_parts(is_thorough), self._has_other_members()
            if parts or has_other_members:
                for part in parts:
                    part.undo()
                names = [part.name for part in parts] + self._undo_members()
                if names:
                    self._changes, self._changed = self._changes + 1, names[0]
                self._save()
            return None if begun == self._changes else _refusal(self._kind, self._changed)

    def _save(self) -> None:
        self._members = [(base, dict(vars(base))) for base in self._bases]
        self._small: List[_Part] = []
        self._large: List[List[_Part]] = []
        for _, members in self._members:
            for name, member in members.items():
                for label, value in _values_of(name, member) if self._is_watched(name) else ():
                    parts = _parts(label, value)
                    if sum(1 + len(part.saved) for part in parts) > MOST_WATCHED:
                        self._large.append(parts)
                    else:
                        self._small += parts

    def _is_watched(self, name: str) -> bool:
        """A name with _ and a ClassVar say that the program shares the attribute on purpose."""
        return not name.startswith("_") and (name in attributes(self._kind) or not any(
            name in getattr(base, "__annotations__", ()) for base in self._bases))

    def _changed_parts(self, is_thorough: bool) -> List[_Part]:
        changed = [part for part in self._small if part.has_changed()]
        for parts in self._large:
            if is_thorough or len(parts[0].live) != len(parts[0].saved):
                changed += [part for part in parts if part.has_changed()]
        return changed

    def _has_other_members(self) -> bool:
        try:
            for base, members in self._members:
                if vars(base) != members:
                    return True
            return False
        except Exception:  # a new value cannot be compared
            return True

    def _undo_members(self) -> List[str]:
        names = []
        for base, members in self._members:
            for name, value in list(vars(base).items()):
                if value is not members.get(name, _ABSENT) and self._is_watched(name) and _is_data(value):
                    names.append(name)
                    if name in members:
                        setattr(base, name, members[name])
                    else:
                        delattr(base, name)
        return names


def _values_of(name: str, member: Any) -> Iterator[Any]:
    """With their names. A method keeps the defaults of its parameters."""
    if isinstance(member, types.FunctionType):
        by_position = member.__code__.co_varnames[:member.__code__.co_argcount]
        for parameter, value in itertools.chain(zip(reversed(by_position), reversed(member.__defaults__ or ())),
                                                (member.__kwdefaults__ or {}).items()):
            if not parameter.startswith("_"):
                yield "%s(%s)" % (name, parameter), value
    else:
        yield name, member


watch_of = cached(ClassWatch)


def members_of(actor: Any) -> Dict[str, Any]:
    """The attributes of the instance itself."""
    own = dict(vars(actor))
    for name in watch_of(type(actor)).slots:
        if hasattr(actor, name):
            own[name] = getattr(actor, name)
    return own


class InstanceWatch:
    """Watches what the constructor has given one instance beside its state."""

    def __init__(self, actor: Any, is_thorough: bool) -> None:
        self._kind = type(actor)
        self._before = self._others(members_of(actor))
        self._parts = [part for name, value in self._before.items()
                       for part in _parts(name, value, None if is_thorough else MOST_WATCHED)]

    def check(self, members: Dict[str, Any]) -> None:
        """@param members: of the instance, after the call"""
        for name, value in self._others(members).items():
            if name not in self._before:
                raise TypeError("the attribute '%s' of %s cannot be stored: it has no annotation. Declare it in the "
                                "class, or begin its name with _. The call had no effect" % (name, self._kind.__name__))
            before = self._before[name]
            if value is not before and _is_data(value) and (type(value) is not type(before) or value != before):
                raise _refusal(self._kind, name)
        for part in self._parts:
            if part.has_changed() and not self._outlives_the_call(part):
                raise _refusal(self._kind, part.name)

    def _others(self, members: Dict[str, Any]) -> Dict[str, Any]:
        state = attributes(self._kind)
        return {name: value for name, value in members.items() if name not in state and name[:1] != "_"}

    def _outlives_the_call(self, part: _Part) -> bool:
        """Whether the next instance gets it, too: such as a list in which a test collects mails."""
        given = getattr((self._kind._factory or self._kind)(), part.name, None)
        return any(each is part.live for each, _ in _collections_in(given))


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


def freeze(actor: Any) -> None:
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

    kind = type(actor)
    object.__setattr__(actor, "__class__", _read_only(kind))
    for name in attributes(kind):
        object.__setattr__(actor, name, frozen(getattr(actor, name, None), 0))
