"""Finds the changes that a method makes outside the state, where nothing stores them."""
import collections
import dataclasses
import decimal
import functools
import inspect
import itertools
import threading
import types
import typing
from typing import Any, Dict, Iterator, List, NamedTuple, Optional, Set, Tuple

from ..outages import tell
from .data.hints import annotations_of, hints_of_class
from .data.values import COLLECTIONS, PLAIN, attributes, cached, converts, is_mutable

MOST_WATCHED = 500  # items of one attribute that every call compares
THOROUGH_CALLS = 20  # of each method, which compare larger attributes, too
_DICTS = (dict, collections.defaultdict, collections.OrderedDict, collections.Counter)
_MUTABLE = (*_DICTS, list, set, collections.deque, bytearray)
_NUMBERS = (int, float, decimal.Decimal)
_ABSENT = object()
_OF_ACTOR = ("_type", "_version", "_methods", "_factory", "_holdfast_limit_ms", "_effects", "_abc_impl",
             "_holdfast_entries")


class _Part(NamedTuple):
    """A collection somewhere in the attribute `name`, and what it had. It may be the attributes of an `owner`."""

    name: str
    live: Any
    saved: Any
    owner: Any

    def has_changed(self, may_call: bool = True) -> bool:
        """@param may_call: whether to call a program's own factory of a defaultdict, which may hand out ids"""
        try:
            if self.live == self.saved:
                return False
            if self.owner is not None:
                live, saved = _without_caches(self.owner, self.live), _without_caches(self.owner, self.saved)
                made = {name for name, each in live.items() if saved.get(name) is None and not _is_data(each)}
                return {**live, **dict.fromkeys(made)} != {**saved, **dict.fromkeys(made)}  # such as a connection
            if type(self.live) is collections.defaultdict and self.live.default_factory and (
                    may_call or self.live.default_factory in (*PLAIN, *_MUTABLE)):
                blank = self.live.default_factory()  # reading adds such entries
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
    """Empty if the value has more items than `most`, or if another thread changes it just now."""
    parts, count = [], 0
    try:
        for each, owner in _collections_in(value):
            count += 1 + len(each)
            if most is not None and count > most:
                return []
            parts.append(_Part(name, each, each.copy(), owner))
    except (RuntimeError, KeyError):
        return []
    return parts


def _is_data(value: Any) -> bool:
    kind = type(value)
    return kind in PLAIN or kind in _MUTABLE or converts(kind)


def _is_own_object(kind: Any, value: Any) -> bool:
    """Whether its class is an ordinary one from the package of this actor's. That of a library may do what it likes."""
    return (str(type(value).__module__).partition(".")[0] == kind.__module__.partition(".")[0]
            and type(getattr(value, "__dict__", None)) is dict and not _is_data(value))


def _refusal(kind: Any, name: str) -> TypeError:
    return TypeError("the attribute '%s' of %s has changed, but it is not part of the state, so the change would be "
                     "lost. Keep it in an annotated attribute, and change that through self. If it is not meant to be "
                     "stored, begin its name with _. The call had no effect" % (name, kind.__name__))


def _refusal_of_shared(kind: Any, name: str) -> TypeError:
    return TypeError("the attribute '%s' of %s has changed, but it is not part of the state, so all actors of the "
                     "class would share the change, and a restart would lose it. Keep it in an annotated attribute "
                     "without _, and change that through self. If it is a cache, annotate it as a ClassVar. The call "
                     "had no effect" % (name, kind.__name__))


def _refusal_of_counter(kind: Any, name: str) -> TypeError:
    return TypeError("the attribute '%s' of %s has changed, but it is not part of the state, so the next call would "
                     "find the old number. Keep it in an annotated attribute without _. If only one call needs it, "
                     "use a local variable. The call had no effect" % (name, kind.__name__))


def _differ(one: Any, other: Any) -> bool:
    try:
        return bool(one != other)
    except Exception:  # such as lists of numpy's arrays
        return True


class ClassWatch:
    """Watches what all actors of one class share. Nobody can tell which of several running calls has changed that, so
    all of them fail."""

    def __init__(self, kind: Any) -> None:
        self._kind = kind
        self._bases = [base for base in kind.__mro__ if base is not object and "use_factory" not in vars(base)]
        self._shared = {name for name, hint in hints_of_class(kind).items()
                        if (typing.get_origin(hint) or hint) is typing.ClassVar}
        self._lock = threading.Lock()
        self._running = self._changes = 0
        self._changed = ""
        self._calls: Dict[str, int] = {}
        self.warned: Set[str] = set()  # or found to need no warning
        self.slots = [name for base in self._bases for name, each in vars(base).items()
                      if isinstance(each, types.MemberDescriptorType)]
        self.usual = frozenset((*attributes(kind), *_OF_ACTOR))  # members of an instance that need no watch
        self._save()

    def is_thorough(self, method: str) -> bool:
        count = self._calls[method] = self._calls.get(method, 0) + 1
        return count <= THOROUGH_CALLS

    def begin(self, is_thorough: bool) -> int:
        """What has changed while no call ran, the program has set on purpose. @return the argument for end()"""
        with self._lock:
            if not self._running and (self._has_other_members() or (self._small or self._large)
                                      and self._changed_parts(is_thorough)):
                self._save()
            self._running += 1
            return self._changes

    def end(self, begun: int, is_thorough: bool) -> Optional[TypeError]:
        """Undoes the changes, so that no other actor sees them. @return why the call fails"""
        with self._lock:
            self._running -= 1
            parts = self._changed_parts(is_thorough) if self._small or self._large else []
            if parts or self._has_other_members():
                members = self._changed_members()
                names = [part.name for part in parts] + [name for _, name, _ in members]
                _undo(parts, members)
                if names:
                    self._changes, self._changed = self._changes + 1, names[0]
                self._save()
            return _refusal_of_shared(self._kind, self._changed) if begun != self._changes else None

    def _save(self) -> None:
        self._members = [(base, vars(base).copy()) for base in self._bases]
        self._small: List[_Part] = []
        self._large: List[List[_Part]] = []
        for _, members in self._members:
            for name, member in members.items():
                for label, value in _values_of(name, member) if self._is_watched(name, member) else ():
                    parts = _parts(label, value)
                    if sum(1 + len(part.saved) for part in parts) > MOST_WATCHED:
                        self._large.append(parts)
                    else:
                        self._small += parts

    def warn(self, about: str, text: str) -> None:
        """Once for each subject."""
        if about not in self.warned:
            self.warned.add(about)
            tell("%s: %s", self._kind.__name__, text)

    def unwatched(self) -> Dict[str, Any]:
        """What the class has under a name with _, which an instance may hide, as a ClassVar, or in an own object."""
        found = {label: value for base in reversed(self._bases) for name, member in list(vars(base).items())
                 if not name.endswith("__") and (
                     name[0] == "_" or not self._is_watched(name, member) or _is_own_object(self._kind, member))
                 for label, value in _values_of(name, member)}
        return {name: value for name, value in found.items() if name not in _OF_ACTOR}

    def _is_watched(self, name: str, member: Any) -> bool:
        """A ClassVar says that the program shares the attribute on purpose."""
        if name.startswith("_"):
            return not (name in self._shared or name in _OF_ACTOR or name.endswith("__")
                        or isinstance(member, types.FunctionType))
        return name in attributes(self._kind) or not any(name in annotations_of(base) for base in self._bases)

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

    def _changed_members(self) -> List[Tuple[Any, str, Any]]:
        """Each as its class, its name and its earlier value."""
        return [(base, name, members.get(name, _ABSENT)) for base, members in self._members
                for name, value in vars(base).copy().items()
                if value is not members.get(name, _ABSENT) and self._is_watched(name, value) and _is_data(value)]


def _undo(parts: List[_Part], members: List[Tuple[Any, str, Any]]) -> None:
    for part in parts:
        part.undo()
    for base, name, before in members:
        if before is _ABSENT:
            delattr(base, name)
        else:
            setattr(base, name, before)


def _values_of(name: str, member: Any) -> Iterator[Any]:
    """With their names. A method keeps the defaults of its parameters."""
    member = inspect.unwrap(member) if isinstance(member, types.FunctionType) else member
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
    own: Dict[str, Any] = vars(actor).copy()
    for name in watch_of(type(actor)).slots:
        if hasattr(actor, name):
            own[name] = getattr(actor, name)
    return own


class InstanceWatch:
    """Watches what the constructor has given one instance beside its state."""

    def __init__(self, kind: Any, members: Dict[str, Any], is_thorough: bool) -> None:
        """@param members: of the instance, before the call"""
        self._kind, self._usual = kind, watch_of(kind).usual
        self._before = self._others(members)
        self._private = {name: value for name, value in members.items() if name[:1] == "_"}
        self._parts: List[_Part] = []
        for name in self._before:
            self._parts += _parts(name, members[name], None if is_thorough else MOST_WATCHED)

    def check(self, members: Dict[str, Any]) -> None:
        """@param members: of the instance, after the call"""
        if not self._parts and self._usual.issuperset(members):
            return
        kind = self._kind
        for name, value in members.items():
            if name[:1] == "_" and type(value) in _NUMBERS and name not in self._usual:
                before = self._private.get(name, getattr(kind, name, None))
                if type(before) in _NUMBERS and before != value:
                    raise _refusal_of_counter(kind, name)
        for name, value in self._others(members).items():
            before = self._before.get(name, _ABSENT)
            if before is _ABSENT:
                raise TypeError("the attribute '%s' of %s cannot be stored: it has no annotation. Declare it in the "
                                "class, or begin its name with _. The call had no effect" % (name, kind.__name__))
            if value is not before and _is_data(value) and (type(value) is not type(before) or _differ(value, before)):
                raise _refusal(kind, name)
        for part in self._parts:
            if part.has_changed() and not _outlives_the_call(kind, part):
                raise _refusal(kind, part.name)

    def _others(self, members: Dict[str, Any]) -> Dict[str, Any]:
        state = attributes(self._kind)
        return {name: value for name, value in members.items() if name not in state and name[:1] != "_"}


@cached
def _watch_of_bare(kind: Any) -> InstanceWatch:
    return InstanceWatch(kind, {}, False)


def instance_watch(actor: Any, shared: ClassWatch, is_thorough: bool) -> InstanceWatch:
    """Most instances have only their state. There is nothing to remember of them, so they share a watch."""
    if not shared.slots and shared.usual.issuperset(vars(actor)):
        return _watch_of_bare(type(actor))
    return InstanceWatch(type(actor), members_of(actor), is_thorough)


def _outlives_the_call(kind: Any, part: _Part) -> bool:
    """Whether the next instance gets it, too: such as a list in which a test collects mails."""
    given = getattr((kind._factory or kind)(), part.name, None)
    return any(each is part.live for each, _ in _collections_in(_inside(kind, given)))


def _inside(kind: Any, value: Any) -> Any:
    return vars(value) if _is_own_object(kind, value) else value


class CacheWatch:
    """Watches the instance's names with _, the ClassVars and the program's own objects. They may be caches, which
    nothing tells from a slip, so a change of their data is only logged. A library's client or logger is no data."""

    def __init__(self, actor: Any) -> None:
        self._kind = type(actor)
        self._before = self._values(members_of(actor))
        self._parts: List[_Part] = []
        for name, value in self._before.items():
            self._parts += _parts(name, _inside(self._kind, value), MOST_WATCHED)

    def _values(self, members: Dict[str, Any]) -> Dict[str, Any]:
        watch = watch_of(self._kind)
        own = {name: value for name, value in members.items() if name not in _OF_ACTOR
               and name not in attributes(self._kind) and (name[:1] == "_" or _is_own_object(self._kind, value))}
        return {name: value for name, value in {**watch.unwatched(), **own}.items() if name not in watch.warned}

    def check(self, members: Dict[str, Any]) -> None:
        """@param members: of the instance, after the call"""
        now = self._values(members)
        names = [name for name, before in self._before.items()
                 if now.get(name, before) is not before and _is_data(now[name])]
        for part in self._parts:
            if part.name not in watch_of(self._kind).warned and part.has_changed(may_call=False):
                if part.name in members and _outlives_the_call(self._kind, part):
                    watch_of(self._kind).warned.add(part.name)  # so that the factory is not asked again
                names.append(part.name)
        for name in names:
            fate = ("the next call does not get it. A cache lasts in a ClassVar" if name in members
                    else "all its actors in this worker share it. That is right for a cache")
            watch_of(self._kind).warn(name, "a method has changed '%s', which is not stored, and %s. To store it, make "
                                      "it an annotated attribute that is no ClassVar and has no leading _"
                                      % (name, fate))


def refuse_replaced(actor: Any, given: Dict[str, Any], varying: Set[str]) -> None:
    """Call this when the actor has got its first state.

    @param given: its members before that
    @param varying: the attributes whose default differs each time, which the __init__ of a dataclass also sets"""
    for name in attributes(type(actor)).keys() & given.keys() - varying:
        if _is_data(given[name]) and _differ(given[name], getattr(actor, name)):
            raise TypeError("__init__ of %s sets '%s', but the state replaces that value. Give the first value as the "
                            "default in the class. The call had no effect" % (type(actor).__name__, name))
