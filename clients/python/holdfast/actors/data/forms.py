"""The plain data of the standard library's classes, of numpy's numbers, and of the classes that a program registers."""
import collections
import contextvars
import copy
import functools
import pathlib
import sys
import types
import typing
from typing import Any, Callable, Dict, Iterable, NamedTuple, Optional, Tuple

from .columns import Column
from .hints import hints_of_class

PLAIN = frozenset((type(None), bool, int, float, str, bytes))
Convert = Callable[[Any, Any], Any]  # takes a part of a value, and the annotation of that part
Step = Callable[[Any, Convert], Any]  # converts a value, and its parts with that function
LeftOut = Callable[[Any], Iterable[str]]  # names the fields of a model that its data need not have
# Writes a column of instances of exactly one class, and columns of their parts with that function. It returns None if
# they have to be written one by one.
WriteAll = Callable[[Column, Callable[[Column, Any], Column], Optional[LeftOut]], Optional[Column]]
registered: Dict[Any, "Form"] = {}
_PATHS = (pathlib.Path, pathlib.PosixPath, pathlib.WindowsPath, pathlib.PurePath, pathlib.PurePosixPath,
          pathlib.PureWindowsPath)
_AS_TEXT = ("builtins.complex", "fractions.Fraction", "zoneinfo.ZoneInfo",
            *("ipaddress.IPv%d%s" % (v, name) for v in (4, 6) for name in ("Address", "Interface", "Network")))
must_fit = contextvars.ContextVar("holdfast must fit", default=False)  # then no data stays plain in place of a class


class Form(NamedTuple):
    """How the instances of one class are converted. Without a `kind`, it hands its value on to another annotation."""

    kind: Any
    write: Step
    read: Step
    is_shared: bool = False  # every client opens the class itself, so calls need no conversion
    is_lenient: bool = False  # it takes subclasses
    load: Optional[Step] = None  # reads a state. If there is one, `read` is for calls, and gets their instances, too
    # A faster `load` for a column, which raises if it would lose anything. It says if `write` gives the very same data.
    load_own: Optional[Callable[[Column], Tuple[Column, bool]]] = None
    write_without: Optional[Callable[[Any, LeftOut], Any]] = None  # a `write` that can leave out fields
    write_all: Optional[WriteAll] = None
    show: Optional[Callable[[Any], Any]] = None  # a `write` that may hide parts, as its class wants


def registered_form(kind: Any, to_data: Callable[[Any], Any], from_data: Callable[[Any], Any]) -> Form:
    return Form(kind, lambda value, write: write(to_data(value), Any), lambda data, read: from_data(read(data, Any)),
                is_lenient=True)


def library_form(kind: Any, inner: Tuple[Any, ...], are_shared: Callable[[], bool]) -> Optional[Form]:
    """@param inner: the annotations of the items; @param are_shared: whether those need no conversion in a call"""
    def form(write: Step, read: Step, is_shared: bool = True) -> Form:
        def exactly(value: Any, convert: Convert) -> Any:
            if type(value) is not kind and type(value) not in _PATHS:
                raise mismatch(value, kind)
            return write(value, convert)
        return Form(kind, exactly, read, is_shared, True)

    if is_text(kind):
        return form(lambda value, _: str(value), lambda data, _: kind(data))
    if kind is bytearray:
        return form(lambda value, _: bytes(value), lambda data, _: bytearray(memoryview(data)))
    if kind is range:
        return form(lambda value, _: [value.start, value.stop, value.step], lambda data, _: range(*data))
    if _is_number(kind):
        return form(lambda value, _: value.item(), lambda data, _: kind(data), False)
    if kind is collections.deque:
        items = types.GenericAlias(list, inner[:1])
        return form(lambda value, write: _of_deque(value, write(list(value), items)),
                    lambda data, read: _deque(data, lambda part: read(part, items)), are_shared())
    entries = types.GenericAlias(dict, (inner[0], Any if kind is collections.Counter else inner[-1]))
    if kind is collections.Counter or kind is collections.OrderedDict:
        return form(lambda value, write: write(dict(value), entries),
                    lambda data, read: kind({**read(data, entries)}), are_shared())
    if kind is collections.defaultdict:
        return form(lambda value, write: write(_of_defaultdict(value, inner[-1]), entries),
                    lambda data, read: kind(_factory(inner[-1]), {**read(data, entries)}), are_shared())
    if issubclass(kind, tuple) and hasattr(kind, "_fields"):
        return form(lambda value, write: _by_name(kind, value._asdict(), write),
                    lambda data, read: _named_tuple(kind, data, read), False)
    if issubclass(kind, dict) and hasattr(kind, "__total__"):  # a TypedDict, whose instances are dicts
        return Form(None, lambda value, write: _by_name(kind, value, write),
                    lambda data, read: _by_name(kind, data, read))
    return None


def is_text(kind: Any) -> bool:
    return kind in _PATHS or "%s.%s" % (kind.__module__, kind.__name__) in _AS_TEXT


def mismatch(value: Any, kind: Any) -> TypeError:
    return TypeError("it has a %s where its annotation says %s; convert it" % (type(value).__name__, kind.__name__))


def lost(data: Any, kept: Any, where: str = "its value") -> Optional[str]:
    """Names a part of the first that the second lacks, or has in another form. A list may be a set, in any order."""
    if data is kept:
        return None
    if type(data) is dict and type(kept) is dict:
        names = ((key, "the attribute '%s'" % (key,)) for key in data)
        return next(filter(None, (lost(data[key], kept[key], name) if key in kept else name
                                  for key, name in names)), None)
    if type(data) is list and type(kept) is list and len(data) == len(kept):
        def first(one: Any, other: Any) -> Optional[str]:
            return next(filter(None, (lost(a, b, where) for a, b in zip(one, other))), None)
        return first(data, kept) and first(sorted(data, key=repr), sorted(kept, key=repr))
    return None if _are_alike(data, kept) or data != data and kept != kept else where


def _is_number(kind: Any) -> bool:
    numpy = sys.modules.get("numpy")
    return numpy is not None and kind in numpy.sctypeDict.values() and numpy.dtype(kind).char in "?bBhHiIlLqQefdUS"


def plain_number(value: Any) -> Any:
    """Python's own number or text for one of numpy. Any other value stays."""
    return value.item() if type(value).__module__ == "numpy" and _is_number(type(value)) else value


def _of_deque(value: Any, items: Any) -> Any:
    return items if value.maxlen is None else {"items": items, "maxlen": value.maxlen}


def _deque(data: Any, read: Callable[[Any], Any]) -> Any:
    if type(data) is dict and data.keys() == {"items", "maxlen"} and len(data["items"]) <= data["maxlen"]:
        return collections.deque(read(data["items"]), data["maxlen"])
    if type(data) not in (list, tuple):
        raise TypeError("a deque is made of a list, or of a dict with items and maxlen")
    return collections.deque(read(data))


def _factory(hint: Any) -> Any:
    """Of a defaultdict with such values. No code is stored, so only the annotation can say it."""
    kind = typing.get_origin(hint) or hint
    if kind is collections.defaultdict:
        return lambda: kind(_factory((typing.get_args(hint) or (Any,))[-1]))
    return kind if isinstance(kind, type) and kind not in (Any, types.UnionType) else None


def _of_defaultdict(value: Any, hint: Any) -> Dict[Any, Any]:
    own, later = value.default_factory, _factory(hint)
    if own is not later and not (own and later and _are_alike(own(), later())):
        raise TypeError("its defaultdict would get another factory, because that is made from the annotation, as "
                        "list is for defaultdict[str, list[int]]; change the annotation, or use a dict")
    return dict(value)


def _are_alike(one: Any, other: Any) -> bool:
    return bool(one == other) and (type(one) is type(other) or {type(one), type(other)} == {int, float})


@functools.lru_cache(maxsize=None)
def _hints(kind: Any) -> Dict[str, Any]:
    try:
        return hints_of_class(kind)
    except (NameError, AttributeError, TypeError):  # an annotation may be any expression, and then data stays plain
        return {}


def _by_name(kind: Any, fields: Any, convert: Convert) -> Any:
    if type(fields) is not dict:
        return convert(fields, Any)
    return {convert(name, Any): convert(each, _hints(kind).get(name, Any)) for name, each in fields.items()}


def _named_tuple(kind: Any, data: Any, read: Convert) -> Any:
    if type(data) in (list, tuple) and len(data) <= len(kind._fields):
        data = dict(zip(kind._fields, data))
    if type(data) is not dict:
        raise TypeError("a %s is made of a dict or a list with %s" % (kind.__name__, ", ".join(kind._fields)))
    return tuple.__new__(kind, _in_order(kind, _by_name(kind, data, read)))


def _in_order(kind: Any, fields: Dict[str, Any]) -> Any:
    for name in fields.keys() - set(kind._fields):
        raise TypeError("%s would lose the attribute '%s'" % (kind.__name__, name))
    for name in set(kind._fields) - fields.keys() - kind._field_defaults.keys():
        raise TypeError("the attribute '%s' of %s has no default; give it one" % (name, kind.__name__))
    return [fields[name] if name in fields else copy.deepcopy(kind._field_defaults[name]) for name in kind._fields]
