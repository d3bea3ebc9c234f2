"""What the annotations of a class say of its state: the outline for a host, and the check of a mended state."""
import collections.abc
import dataclasses
import datetime
import decimal
import enum
import types
import typing
import uuid
from typing import Any, Optional, Tuple

from .forms import registered
from .values import PLAIN, attributes, cached

_DEEPEST = 8  # parts of a path
_TEXTS = str, decimal.Decimal, uuid.UUID, datetime.datetime, datetime.date, datetime.time
_OF_COLLECTIONS = "builtins", "collections.abc"  # the parameters of their classes are the annotations of the items
_UNIONS = typing.Union, getattr(types, "UnionType", typing.Union)


def _parts(hint: Any) -> Tuple[Any, Tuple[Any, ...]]:
    while hasattr(hint, "__supertype__"):  # a NewType
        hint = hint.__supertype__
    return typing.get_origin(hint) or hint, tuple(each for each in typing.get_args(hint) if each is not Ellipsis)


@cached
def outline(kind: Any) -> Any:
    """With it a host knows the components, and reads what people type: status=PAID, zip=01234."""
    return _of_class(kind, ())


def _of_class(kind: Any, around: Tuple[Any, ...]) -> Any:
    try:
        return {name: _outline(hint, (*around, kind)) for name, hint in attributes(kind).items()}
    except Exception:  # only a type checker knows an annotation
        return None


def _outline(hint: Any, around: Tuple[Any, ...]) -> Any:
    outer, inner = _parts(hint)
    if outer in _UNIONS:
        others = [each for each in inner if each is not type(None)]
        return _outline(others[0], around) if len(others) == 1 else None
    if not isinstance(outer, type) or outer in registered:
        return None
    if outer in _TEXTS:
        return "text"
    if issubclass(outer, enum.Enum):
        return [[name, each.value] for name, each in outer.__members__.items() if type(each.value) in PLAIN] or None
    if len(around) >= _DEEPEST or outer in around:
        return None
    if dataclasses.is_dataclass(outer):
        return _of_class(outer, around)
    return {"*": _outline(inner[-1], (*around, None))} if inner and outer in (list, dict) else None


def require_fit(actor: Any) -> None:
    """Loading lets plain data pass under any plain annotation, but a person may have typed it.

    @raises TypeError: names the first part that does not fit"""
    if why := _misfit_in(actor, ""):
        raise TypeError(why)


def _misfit_in(whole: Any, path: str) -> Optional[str]:
    for name, hint in attributes(type(whole)).items():
        value = getattr(whole, name)
        is_default = value is None and getattr(type(whole), name, ...) is None  # as in `note: str = None`
        if not is_default and (why := _misfit(value, hint, path + name)):
            return why
    return None


def _misfit(value: Any, hint: Any, path: str) -> Optional[str]:
    outer, inner = _parts(hint)
    if outer in _UNIONS:
        whys = [_misfit(value, each, path) for each in inner]
        return whys[0] if all(whys) else None
    if outer is typing.Literal:
        return None if value in inner else "'%s' must be one of %s" % (path, ", ".join(map(repr, inner)))
    if outer is Any or not isinstance(outer, type) or getattr(outer, "_is_protocol", False):
        return None
    allowed = (int, float) if outer is float else dict if hasattr(outer, "__total__") else outer  # a TypedDict
    if not isinstance(value, allowed) or type(value) is bool and outer in (int, float):
        return "'%s' must be of the type %s, not %s" % (path, outer.__name__, type(value).__name__)
    if dataclasses.is_dataclass(outer) and outer not in registered:
        return _misfit_in(value, path + ".")
    if inner and type(value) is dict and issubclass(outer, collections.abc.Mapping):
        items = [each for key, item in value.items() for each in ((key, key, inner[0]), (key, item, inner[-1]))]
    elif inner and isinstance(value, (list, tuple, set, frozenset)) and outer.__module__ in _OF_COLLECTIONS:
        items = [(at, item, inner[min(at, len(inner) - 1)]) for at, item in enumerate(value)]
    else:
        return None
    return next(filter(None, (_misfit(item, its, "%s.%s" % (path, at)) for at, item, its in items)), None)
