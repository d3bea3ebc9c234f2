"""Converts between the values of a program and plain data, which every client can read and which names no code.

Annotations say what the data becomes again. To convert another class, add it to `_form_of`: states, arguments and
results all go through it."""
import copy
import dataclasses
import datetime
import decimal
import enum
import functools
import types
import typing
import uuid
from typing import Any, Callable, Dict, NamedTuple, Optional, Tuple, TypeVar

from .pickles import StandIn

T = TypeVar("T")
DEEPEST = 30
PLAIN = frozenset((type(None), bool, int, float, str, bytes))
COLLECTIONS = (list, tuple, set, frozenset)
_UNIONS = (typing.Union, getattr(types, "UnionType", typing.Union))
_MICROSECOND = datetime.timedelta(microseconds=1)
Convert = Callable[[Any, Any], Any]  # takes a part of a value, and the annotation of that part


def cached(function: Callable[[Any], T]) -> Callable[[Any], T]:
    """For a function of a class or an annotation."""
    return functools.lru_cache(maxsize=None)(function)


class Form(NamedTuple):
    """How the instances of one class are converted. `is_shared` says that the host and Java know the class itself, so
    that calls need no conversion."""

    kind: Any
    write: Callable[[Any, Convert], Any]
    read: Callable[[Any, Convert], Any]
    is_shared: bool = False


def _form_of(hint: Any) -> Optional[Form]:
    if hint is decimal.Decimal or hint is uuid.UUID:
        return Form(hint, lambda value, _: str(value), lambda data, _: hint(str(data)), True)
    if hint in (datetime.datetime, datetime.date, datetime.time):  # before Python 3.11, fromisoformat() knows no Z
        return Form(hint, lambda value, _: value.isoformat(),
                    lambda data, _: hint.fromisoformat(data.replace("Z", "+00:00")), True)
    if hint is datetime.timedelta:
        return Form(hint, lambda span, _: span // _MICROSECOND, lambda count, _: count * _MICROSECOND, True)
    if isinstance(hint, enum.EnumMeta):
        return Form(hint, _value_of, lambda data, _: _member(hint, data))
    if isinstance(hint, type) and dataclasses.is_dataclass(hint):
        return Form(hint, _fields_of, lambda data, read: fill(object.__new__(hint), data, read))
    return None


@cached
def _meaning(hint: Any) -> Tuple[Optional[Form], Any, Tuple[Any, ...]]:
    """The form, if the class needs a conversion; the class without its parameters; and the annotations of the items."""
    inner = tuple(each for each in typing.get_args(hint) if each is not Ellipsis)
    if typing.get_origin(hint) in _UNIONS:
        others = [each for each in inner if each is not type(None)]
        return _meaning(others[0] if len(others) == 1 else Any)
    return None if inner else _form_of(hint), typing.get_origin(hint) or hint, inner or (Any,)


@cached
def converts(hint: Any) -> bool:
    """Whether a value with this annotation may differ from its data in a call."""
    form, outer, inner = _meaning(hint)
    return form is not None or outer in (tuple, set, frozenset) or (
        isinstance(outer, type) and any(converts(each) for each in inner if each is not Any and type(each) is not list))


@cached
def attributes(kind: Any) -> Dict[str, Any]:
    """The annotations of what is stored of an actor or a dataclass, by name."""
    hints = typing.get_type_hints(kind)
    if dataclasses.is_dataclass(kind):
        return {field.name: hints[field.name] for field in dataclasses.fields(kind)}
    return {name: hint for name, hint in hints.items()
            if not name.startswith("_") and (typing.get_origin(hint) or hint) is not typing.ClassVar}


class Writer:
    """Makes data of the parts of one state, or of one value in a call."""

    def __init__(self, is_call: bool = False) -> None:
        self._is_call, self._depth = is_call, 0

    def write(self, value: Any, hint: Any) -> Any:
        """@raises TypeError: if the data would not become the same value again"""
        form, _, inner = _meaning(hint)
        if self._depth > DEEPEST:
            raise TypeError("it contains itself, or is nested more than %d deep; flatten it" % DEEPEST)
        if value is None or form is None and type(value) in PLAIN:
            return value
        if self._is_call and (not converts(hint) or form is not None and form.is_shared):
            return value
        if form is None and type(value) is not dict and type(value) not in COLLECTIONS:
            raise TypeError("it has a %s; use plain data, or a dataclass, enum, Decimal, UUID, date or time that the "
                            "annotation names" % type(value).__name__)
        if form is not None and value.__class__ != form.kind:
            raise TypeError("it has a %s where its annotation says %s; convert it"
                            % (type(value).__name__, form.kind.__name__))
        self._depth += 1
        data = _each(value, inner, self.write) if form is None else form.write(value, self.write)
        self._depth -= 1
        return data


def is_mutable(value: Any) -> bool:
    """For the values that have a plain form."""
    kind = type(value)
    if kind is list or kind is dict or kind is set:
        return True
    options = getattr(kind, "__dataclass_params__", None)
    return options is not None and not options.frozen and not isinstance(value, enum.Enum)


def from_state(data: Any, hint: Any) -> Any:
    """The value of stored data. It shares no collection with the data."""
    form, _, inner = _meaning(hint)
    if form is None or data is None:
        return _each(data, inner, from_state) if type(data) is dict or type(data) in COLLECTIONS else data
    return copy.deepcopy(data) if type(data) is form.kind else form.read(data, from_state)  # upgrade() may make it


def to_call(value: Any, hint: Any) -> Any:
    """The data of an argument or result. What would not come back the same stays an instance, and is pickled."""
    try:
        return Writer(is_call=True).write(value, hint) if converts(hint) else value
    except (TypeError, NameError, AttributeError):
        return value


def from_call(data: Any, hint: Any) -> Any:
    """The value of an argument or result. Other languages send data, and Python may send the instance itself."""
    if data is None or not converts(hint):
        return data
    form, outer, inner = _meaning(hint)
    if form is not None and isinstance(data, StandIn):
        data = data.as_data(form.kind)
    if type(data) not in PLAIN and type(data) is not dict and type(data) not in COLLECTIONS:
        return _completed(data) if form is not None and dataclasses.is_dataclass(data) else data
    if form is not None:
        return form.read(data, from_call)
    if type(data) is list and outer in COLLECTIONS:  # JSON has only lists
        return outer(_each(tuple(data) if outer is tuple else data, inner, from_call))
    return data if type(data) in PLAIN else _each(data, inner, from_call)


def fill(target: Any, data: Dict[str, Any], read: Convert) -> Any:
    """Sets the attributes of an actor or a dataclass. Those that the data lacks get their defaults."""
    kind = target.__class__
    hints = attributes(kind)
    if not isinstance(data, dict):
        raise TypeError("a %s is made of a dict, not of a %s" % (kind.__name__, type(data).__name__))
    for name in data:
        if name not in hints:
            raise TypeError("%s would lose the attribute '%s'" % (kind.__name__, name))
    for name, hint in hints.items():
        object.__setattr__(target, name, read(data[name], hint) if name in data else _default(kind, name))
    return target


def _default(kind: Any, name: str) -> Any:
    field = getattr(kind, "__dataclass_fields__", {}).get(name)
    if field is not None and field.default_factory is not dataclasses.MISSING:
        return field.default_factory()
    default = getattr(kind, name, dataclasses.MISSING) if field is None else field.default
    if default is dataclasses.MISSING:
        raise TypeError("the attribute '%s' of %s has no default; give it one" % (name, kind.__name__))
    return default if type(default) in PLAIN else _unshared(copy.deepcopy(default))


def _unshared(value: Any) -> Any:
    """A default such as [[0] * 3] * 3 becomes what it would be after a restart."""
    return _each(value, (Any,), lambda item, _: _unshared(copy.copy(item) if is_mutable(item) else item)) if (
        type(value) is dict or type(value) in COLLECTIONS) else value


def _completed(made: Any) -> Any:
    """A pickle has the fields that its class had when it was written."""
    own = getattr(made, "__dict__", None)
    if own is None or isinstance(made, (type, enum.Enum)):
        return made
    kind, names = type(made), [field.name for field in dataclasses.fields(made)]
    for name in [name for name in names if name not in own and not hasattr(getattr(kind, name, None), "__set__")]:
        if any(other not in names and not other.startswith("_") for other in own):  # it may have been renamed
            raise TypeError("it has other fields than %s has now, and no '%s'" % (kind.__name__, name))
        if kind.__dataclass_fields__[name].init:
            own[name] = _default(kind, name)
    try:
        hints = attributes(kind)
    except NameError:  # only a type checker knows an annotation
        return made
    for name in own.keys() & hints.keys():
        if converts(hints[name]) and StandIn.within(own[name]):
            own[name] = from_call(own[name], hints[name])
    return made


def _fields_of(value: Any, write: Convert) -> Dict[str, Any]:
    kind = value.__class__
    hints = attributes(kind)
    for name in getattr(value, "__dict__", ()):
        if name not in hints and not _is_cache(kind, name):
            raise TypeError("its %s has the attribute '%s', which is no field and would be lost; declare it as a field"
                            % (kind.__name__, name))
    if isinstance(value, (dict, list, set)):
        raise TypeError("its %s would lose its items; keep them in a field" % kind.__name__)
    return {name: write(getattr(value, name), hint) for name, hint in hints.items()}


def _is_cache(kind: Any, name: str) -> bool:
    """Whether the class has a value for an instance that lacks this attribute, and means it to be made again."""
    fallback = getattr(kind, name, dataclasses.MISSING)
    return isinstance(fallback, functools.cached_property) or name.startswith("_") and fallback is None or (
        name == "__orig_class__")


def _value_of(member: enum.Enum, _: Convert) -> Any:
    if member.value is None:
        raise TypeError("%s would come back as None; give it another value" % member)
    return Writer().write(member.value, Any)


def _member(kind: Any, data: Any) -> Any:
    """By its value. Java sends the name in lower case, and JSON has a list for a tuple."""
    try:
        return kind(tuple(data) if type(data) is list and tuple(data) in [each.value for each in kind] else data)
    except ValueError:
        for name, member in kind.__members__.items():
            if data in (name, name.lower()):
                return member
        raise


def _each(value: Any, inner: Tuple[Any, ...], convert: Convert) -> Any:
    if type(value) is dict:
        return {convert(key, inner[0]): convert(item, inner[-1]) for key, item in value.items()}
    last = len(inner) - 1 if type(value) is tuple else 0
    return type(value)([convert(item, inner[min(at, last)]) for at, item in enumerate(value)])
