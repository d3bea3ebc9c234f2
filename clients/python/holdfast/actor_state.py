"""The state of an actor as plain data, which every client can read and which names no code.

Annotations say what the data becomes again. So a stored state survives the renaming of a class."""
import copy
import dataclasses
import datetime
import decimal
import enum
import functools
import types
import typing
import uuid
from typing import Any, Callable, Dict, Tuple

DEEPEST = 30
_PLAIN = frozenset((type(None), bool, int, float, str, bytes))
_COLLECTIONS = (list, tuple, set, frozenset)
_UNIONS = (typing.Union, getattr(types, "UnionType", typing.Union))
_MICROSECOND = datetime.timedelta(microseconds=1)
_SCALARS: Dict[Any, Tuple[Callable[[Any], Any], Callable[[Any], Any]]] = {
    decimal.Decimal: (str, decimal.Decimal),
    uuid.UUID: (str, uuid.UUID),
    datetime.datetime: (datetime.datetime.isoformat, datetime.datetime.fromisoformat),
    datetime.date: (datetime.date.isoformat, datetime.date.fromisoformat),
    datetime.time: (datetime.time.isoformat, datetime.time.fromisoformat),
    datetime.timedelta: (lambda span: span // _MICROSECOND, lambda count: count * _MICROSECOND),
}


@functools.lru_cache(maxsize=None)
def attributes(kind: Any) -> Dict[str, Any]:
    """The annotations of what is stored of an actor or a dataclass, by name."""
    hints = typing.get_type_hints(kind)
    if dataclasses.is_dataclass(kind):
        return {field.name: hints[field.name] for field in dataclasses.fields(kind)}
    return {name: hint for name, hint in hints.items()
            if not name.startswith("_") and (typing.get_origin(hint) or hint) is not typing.ClassVar}


def state_of(actor: Any) -> Dict[str, Any]:
    """A copy of its state. @raises TypeError: names the attribute that cannot be stored"""
    state = {}
    for name, hint in attributes(actor.__class__).items():
        try:
            state[name] = _stored(getattr(actor, name), hint, 0)
        except TypeError as error:
            raise TypeError("the attribute '%s' of %s cannot be stored: %s. The call had no effect"
                            % (name, type(actor).__name__, error)) from None
    return state


def restore(target: Any, state: Dict[str, Any]) -> None:
    """Sets the attributes of an actor or a dataclass. Those that the state lacks get their defaults."""
    kind = target.__class__
    hints = attributes(kind)
    for name in state:
        if name not in hints:
            raise TypeError("%s would lose the attribute '%s'" % (kind.__name__, name))
    for name, hint in hints.items():
        object.__setattr__(target, name, _restored(state[name], hint, 0) if name in state else _default(kind, name))


def _default(kind: Any, name: str) -> Any:
    field = getattr(kind, "__dataclass_fields__", {}).get(name)
    if field is not None and field.default_factory is not dataclasses.MISSING:
        return field.default_factory()
    default = getattr(kind, name, dataclasses.MISSING) if field is None else field.default
    if default is dataclasses.MISSING:
        raise TypeError("the attribute '%s' of %s has no default; give it one" % (name, kind.__name__))
    return copy.deepcopy(default)


@functools.lru_cache(maxsize=None)
def _meaning(hint: Any) -> Tuple[Any, Tuple[Any, ...]]:
    """The class that needs a conversion, or None; and the annotations of the items."""
    inner = tuple(each for each in typing.get_args(hint) if each is not Ellipsis)
    if typing.get_origin(hint) in _UNIONS:
        others = [each for each in inner if each is not type(None)]
        return _meaning(others[0]) if len(others) == 1 else (None, (Any,))
    converts = not inner and (hint in _SCALARS or isinstance(hint, enum.EnumMeta) or dataclasses.is_dataclass(hint))
    return hint if converts else None, inner or (Any,)


def _stored(value: Any, hint: Any, depth: int) -> Any:
    kind, inner = _meaning(hint)
    if depth > DEEPEST:
        raise TypeError("it contains itself, or is nested more than %d deep; flatten it" % DEEPEST)
    if kind is None or value is None:
        return value if type(value) in _PLAIN else _each(value, inner, _stored, depth + 1)
    if value.__class__ != kind:
        raise TypeError("it has a %s where its annotation says %s; convert it" % (type(value).__name__, kind.__name__))
    if kind in _SCALARS:
        return _SCALARS[kind][0](value)
    if isinstance(value, enum.Enum):
        return _stored(value.value, Any, depth)
    return {name: _stored(getattr(value, name), its, depth + 1) for name, its in attributes(kind).items()}


def _restored(data: Any, hint: Any, depth: int) -> Any:
    kind, inner = _meaning(hint)
    if kind is None or data is None:
        return data if type(data) in _PLAIN else _each(data, inner, _restored, depth + 1)
    if type(data) is kind:  # upgrade() has made it
        return data
    if kind in _SCALARS:
        return _SCALARS[kind][1](data)
    if issubclass(kind, enum.Enum):
        return kind(data)
    made = object.__new__(kind)
    restore(made, data)
    return made


def _each(value: Any, inner: Tuple[Any, ...], convert: Callable[[Any, Any, int], Any], depth: int) -> Any:
    if type(value) is dict:
        return {convert(key, inner[0], depth): convert(item, inner[-1], depth) for key, item in value.items()}
    if type(value) in _COLLECTIONS:
        last = len(inner) - 1 if type(value) is tuple else 0
        return type(value)(convert(item, inner[min(at, last)], depth) for at, item in enumerate(value))
    raise TypeError("it has a %s; use plain data, or a dataclass, enum, Decimal, UUID, date or time that the "
                    "annotation names" % type(value).__name__)
