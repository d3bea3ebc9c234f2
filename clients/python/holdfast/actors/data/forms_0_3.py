"""Converts states as version 0.3 did, for HOLDFAST_VALUE_FORMS=0.3.

That version converted only dataclasses, enums and the scalars below. Under any other annotation, data stayed plain."""
import dataclasses
import datetime
import decimal
import enum
import types
import typing
import uuid
from typing import Any, Callable, Dict, Tuple

from .forms import PLAIN, Convert, mismatch
from .rules import VALUE_FORMS
from .values import COLLECTIONS, DEEPEST, cached, fields_of, fill, value_of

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


def write(value: Any, hint: Any, depth: int = 0) -> Any:
    """@raises TypeError: if the data would not become the same value again"""
    def write_part(part: Any, its_hint: Any) -> Any:
        return write(part, its_hint, depth + 1)

    kind, inner = _meaning(hint)
    if depth > DEEPEST:
        raise TypeError("it contains itself, or is nested more than %d deep; flatten it" % DEEPEST)
    if kind is None or value is None:
        return _plain(value, inner, write_part)
    if value.__class__ != kind:
        raise mismatch(value, kind)
    if kind in _SCALARS:
        return _SCALARS[kind][0](value)
    return value_of(value, write_part) if isinstance(value, enum.Enum) else fields_of(value, write_part)


def read(data: Any, hint: Any) -> Any:
    kind, inner = _meaning(hint)
    if kind is None or data is None:
        return _plain(data, inner, read)
    if type(data) is kind:  # upgrade() has made it
        return data
    if kind in _SCALARS:
        return _SCALARS[kind][1](data)
    return kind(data) if issubclass(kind, enum.Enum) else fill(object.__new__(kind), data, read)


@cached
def _meaning(hint: Any) -> Tuple[Any, Tuple[Any, ...]]:
    """The class that needs a conversion, or None; and the annotations of the items."""
    inner = tuple(each for each in typing.get_args(hint) if each is not Ellipsis)
    if typing.get_origin(hint) in _UNIONS:
        others = [each for each in inner if each is not type(None)]
        return _meaning(others[0]) if len(others) == 1 else (None, (Any,))
    converts = not inner and (hint in _SCALARS or isinstance(hint, enum.EnumMeta) or dataclasses.is_dataclass(hint))
    return hint if converts else None, inner or (Any,)


def _plain(value: Any, inner: Tuple[Any, ...], convert: Convert) -> Any:
    if type(value) in PLAIN:
        return value
    if type(value) is dict:
        return {convert(key, inner[0]): convert(item, inner[-1]) for key, item in value.items()}
    if type(value) in COLLECTIONS:
        last = len(inner) - 1 if type(value) is tuple else 0
        return type(value)(convert(item, inner[min(at, last)]) for at, item in enumerate(value))
    raise TypeError("it has a %s, and %s is 0.3; use plain data, or a dataclass, enum, Decimal, UUID, date or time "
                    "that the annotation names. A class with strict=True can store more"
                    % (type(value).__name__, VALUE_FORMS))
