"""Finds the instances whose == may disagree with the host, which runs no class's code and compares only data.

A class that is not known to agree counts as one that may not. That costs time, but never gives a wrong answer."""
import datetime
import enum
import functools
import pickle
import sys
import types
from typing import Any, Collection, FrozenSet, Optional

from .values import PLAIN, PROTOCOL

# The host knows the equality of these classes, and of all that is in them.
_KNOWN = frozenset((
    "builtins.complex", "builtins.ellipsis", "builtins.NotImplementedType", "datetime.date", "datetime.timedelta",
    "datetime.timezone", "decimal.Decimal", "fractions.Fraction", "uuid.UUID", "ipaddress.IPv4Address",
    "ipaddress.IPv6Address", "ipaddress.IPv4Network", "ipaddress.IPv6Network", "numpy.float64", "numpy.float32",
    "numpy.bool", "numpy.bool_", "numpy.str_",
    *("numpy.%sint%d" % (sign, 8 << n) for sign in ("", "u") for n in range(4)),
    # since 3.13, a path is pickled in the pieces from which it was made
    *(("pathlib.PosixPath", "pathlib.PurePosixPath") if sys.version_info < (3, 13) else ())))
# It compares the contents of these as Python does.
_CONTAINERS = frozenset((
    "builtins.bytearray", "builtins.dict", "builtins.frozenset", "builtins.list", "builtins.set", "builtins.tuple",
    "collections.OrderedDict", "collections.defaultdict", "collections.deque", "types.SimpleNamespace"))
_BY_NAME = (type, types.FunctionType, types.BuiltinFunctionType)


class _Found(Exception):
    """Ends the walk."""


class _Walk(pickle.Pickler):
    """Visits all that would be sent."""

    def __init__(self) -> None:
        super().__init__(types.SimpleNamespace(write=id), PROTOCOL)

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, _BY_NAME):
            return NotImplemented
        if _is_known(value):
            return int, ()  # its parts do not matter
        if not _compares_contents(value):
            raise _Found(type(value))
        return NotImplemented


def unusual_class_in(values: Collection[Any]) -> Optional[type]:
    """The class of the first instance with an equality of its own, at any depth."""
    if not PLAIN.issuperset(map(type, values)):
        try:
            _Walk().dump(list(values))
        except _Found as found:
            return found.args[0]  # type: ignore[no-any-return]
    return None


def class_that_equals_others(values: Collection[Any]) -> Optional[type]:
    """A class among those of these values whose instances may equal a value with other data."""
    for value in {type(each): each for each in values}.values():
        kind = type(value)
        if not (kind in PLAIN or equals_only_itself(kind) or isinstance(value, _BY_NAME) or _is_known(value)
                or _compares_contents(value)):
            return kind
    return None


def base_value_of(key: Any) -> Any:
    """Equal for keys that the host cannot tell apart: it takes a subclass of a built-in type for its base value."""
    kind: Any = type(key)
    if kind in PLAIN or isinstance(key, enum.Enum):
        return key
    for base in str, bytes, int, float:
        if isinstance(key, base):
            return base.__getnewargs__(key)[0]  # type: ignore[arg-type]
    if isinstance(key, tuple) and hasattr(kind, "_fields") and len(key) == 1:
        return base_value_of(key[0])
    fields = _compared_fields(kind)
    if fields is not None:
        return (kind, *(base_value_of(getattr(key, name)) for name in sorted(fields)))
    for container in tuple, frozenset:
        if isinstance(key, container):
            return container(map(base_value_of, key))
    return key


def may_pass_for_base_value(kind: type) -> bool:
    """Whether the host may take an instance and a key that it does not equal for the same key."""
    return issubclass(kind, (str, bytes, int, float, tuple)) and not issubclass(kind, enum.Enum)


def equals_only_itself(kind: Any) -> bool:
    return kind.__eq__ is object.__eq__


def name_of(kind: type) -> str:
    return "%s.%s" % (kind.__module__, kind.__qualname__)


def _is_known(value: Any) -> bool:
    kind: Any = type(value)
    if kind is datetime.datetime:
        return not value.fold and type(value.tzinfo) in (type(None), datetime.timezone)
    if kind is datetime.time:
        return not value.fold and value.tzinfo is None
    if isinstance(value, enum.Enum):  # the pickle of an IntEnum does not say that it is an int
        return equals_only_itself(kind)
    return name_of(kind) in _KNOWN or hasattr(kind, "_holdfast_reference")


def _compares_contents(value: Any) -> bool:
    kind: Any = type(value)
    if name_of(kind) in _CONTAINERS:
        return True
    if kind.__reduce_ex__ is not object.__reduce_ex__ or kind.__reduce__ is not object.__reduce__:
        return False
    if kind.__eq__ is tuple.__eq__:
        return len(value) > 1  # a named tuple with one field is pickled as a subclass of that field's class is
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
