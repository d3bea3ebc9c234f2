"""Finds the instances whose == may disagree with the host, which runs no class's code and compares only data.

A class that is not known to agree counts as one that may not. That costs time, but never gives a wrong answer."""
import datetime
import enum
import functools
import pickle
import sys
import types
from typing import Any, Callable, Collection, FrozenSet, Optional

from .values import PLAIN, PROTOCOL

# The host knows the equality of these classes, and of all that is in them.
_KNOWN = frozenset((
    "builtins.complex", "builtins.ellipsis", "builtins.NotImplementedType", "datetime.date", "datetime.timedelta",
    "datetime.timezone", "uuid.UUID", "ipaddress.IPv4Address",
    "ipaddress.IPv6Address", "ipaddress.IPv4Network", "ipaddress.IPv6Network", "numpy.float64", "numpy.float32",
    "numpy.bool", "numpy.bool_", "numpy.str_", "numpy.bytes_", "numpy.complex128", "time.struct_time",
    "collections.UserString",
    *("numpy.%sint%d" % (sign, 8 << n) for sign in ("", "u") for n in range(4))))
# It compares the contents of these as Python does.
_CONTAINERS = frozenset((
    "builtins.bytearray", "builtins.dict", "builtins.frozenset", "builtins.list", "builtins.set", "builtins.tuple",
    "collections.OrderedDict", "collections.defaultdict", "collections.deque", "types.SimpleNamespace"))
_NUMBERS = frozenset(("decimal.Decimal", "fractions.Fraction"))  # known up to a length: see PythonNumber.java
_MOST_DIGITS, _MOST_BITS = 400, 1_329
_ZONES = frozenset(("datetime.timezone", "zoneinfo.ZoneInfo", "pydantic_core._pydantic_core.TzInfo"))
_BY_NAME = (type, types.FunctionType, types.BuiltinFunctionType)


class _Found(Exception):
    """Ends the walk."""


class _Walk(pickle.Pickler):
    """Visits all that would be sent."""

    def __init__(self, is_sought: Callable[[Any], bool]) -> None:
        super().__init__(types.SimpleNamespace(write=id), PROTOCOL)
        self._is_sought = is_sought

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, _BY_NAME):
            return NotImplemented
        if _is_known(value):
            return int, ()  # its parts do not matter
        if not _compares_contents(value) and self._is_sought(value):
            raise _Found(type(value))
        return NotImplemented


def unusual_class_in(values: Collection[Any]) -> Optional[type]:
    """The class of the first instance with an equality of its own, at any depth."""
    return _class_in(values, lambda _: True)


def class_like_plain_in(keys: Collection[Any]) -> Optional[type]:
    """The class of the first instance, at any depth, for which plain keys would get a wrong answer from the host."""
    return _class_in(keys, _passes_for_plain)


def _class_in(values: Collection[Any], is_sought: Callable[[Any], bool]) -> Optional[type]:
    if not PLAIN.issuperset(map(type, values)):
        try:
            _Walk(is_sought).dump(list(values))
        except _Found as found:
            return found.args[0]  # type: ignore[no-any-return]
    return None


def equal_no_other_data(names: Collection[str]) -> bool:
    """Whether all these classes are imported, and none has an == that could accept a value of another class.

    A subclass equals its base value, and an enum may equal its value, but the host knows of both."""
    return all(name in _KNOWN or name in _CONTAINERS or _has_ordinary_equality(_imported(name)) for name in names)


def _imported(name: str) -> Any:
    """None unless this process has that class. The name is the host's, so nothing is imported for it."""
    parts = name.split(".")
    for length in range(len(parts) - 1, 0, -1):
        found: Any = sys.modules.get(".".join(parts[:length]))
        if found is not None:
            for part in parts[length:]:
                found = getattr(found, "__dict__", {}).get(part)
            return found
    return None


def _has_ordinary_equality(kind: Any) -> bool:
    """The host takes a named tuple with one field for a subclass of that field's class."""
    bases: Any = object, str, bytes, int, float, tuple, list, dict, set, frozenset
    return issubclass(type(kind), type) and len(getattr(kind, "_fields", ())) != 1 and (
        _compared_fields(kind) is not None or any(kind.__eq__ is base.__eq__ for base in bases))


def class_with_own_order_in(items: Collection[Any]) -> Optional[type]:
    """A subclass that the host would sort by its base value, although it has another order."""
    for item in items:
        kind: Any = type(item)
        for base in (str, bytes, int, float, tuple, list):
            if isinstance(item, base) and not _is_known(item) and any(
                    getattr(kind, name) is not getattr(base, name) for name in ("__lt__", "__gt__", "__eq__")):
                return kind  # type: ignore[no-any-return]
        if isinstance(item, (tuple, list)) and (inner := class_with_own_order_in(item)) is not None:
            return inner
    return None


def _passes_for_plain(value: Any) -> bool:
    """Whether it and a plain value are one key for Python and two for the host, or the reverse."""
    if isinstance(value, (str, bytes, int, float, tuple)) or name_of(type(value)) in _NUMBERS:
        return True
    try:
        return any(type(part) in PLAIN and value == part for part in vars(value).values())
    except Exception:  # it has no attributes, or its == takes only its own class
        return False


def equals_only_itself(kind: Any) -> bool:
    return kind.__eq__ is object.__eq__


def name_of(kind: type) -> str:
    return "%s.%s" % (kind.__module__, kind.__qualname__)


def _is_known(value: Any) -> bool:
    """Whether the host knows its equality, or refuses each call in which that could matter: see Lookalikes.java."""
    kind: Any = type(value)
    if kind is datetime.datetime:
        return value.tzinfo is None or name_of(type(value.tzinfo)) in _ZONES
    if kind is datetime.time:
        return not value.fold and type(value.tzinfo) in (type(None), datetime.timezone)
    if isinstance(value, enum.Enum):
        return equals_only_itself(kind) or (
            kind.__eq__ in (str.__eq__, bytes.__eq__, int.__eq__, float.__eq__) and type(value.value) in PLAIN
            and value == value.value and value.__reduce_ex__(PROTOCOL) == (kind, (value.value,)))
    name = name_of(kind)
    if name == "decimal.Decimal":
        return len(str(value)) <= _MOST_DIGITS and abs(value.adjusted()) < _MOST_DIGITS
    if name == "fractions.Fraction":
        return bool(max(value.numerator.bit_length(), value.denominator.bit_length()) < _MOST_BITS)
    return name in _KNOWN or hasattr(kind, "_holdfast_reference")


def _compares_contents(value: Any) -> bool:
    kind: Any = type(value)
    if name_of(kind) in _CONTAINERS:
        return True
    if kind.__reduce_ex__ is not object.__reduce_ex__ or kind.__reduce__ is not object.__reduce__:
        return False
    if kind.__eq__ is tuple.__eq__:
        # A named tuple with one field is pickled as a subclass of that field's class is.
        return len(value) > 1 or not hasattr(kind, "_fields")
    if any(kind.__eq__ is each.__eq__ for each in (str, bytes, int, float)):
        return True
    fields = _compared_fields(kind)
    return fields is not None and (not getattr(value, "__dict__", None) or vars(value).keys() == fields)


@functools.lru_cache(maxsize=1_000)
def _compared_fields(kind: Any) -> Optional[FrozenSet[str]]:
    """The fields of a class of dataclasses or attrs, if its == is the generated one, and compares each as it is."""
    own = vars(kind)
    code = getattr(own.get("__eq__"), "__code__", None)
    if code is None or not code.co_filename.startswith("<") or any(
            isinstance(each, functools.cached_property) for base in kind.__mro__ for each in vars(base).values()):
        return None
    fields = frozenset(own.get("__dataclass_fields__") or (each.name for each in own.get("__attrs_attrs__", ())))
    # The code names no field with compare=False, and also names the key functions of attrs.
    return fields if set(code.co_names) ^ fields == {"__class__", "NotImplemented"} else None
