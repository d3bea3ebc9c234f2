"""How a search of the kit reads, compares and sorts single values. clients/contract/searches holds it to a host."""
import enum
import re
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from typing import Any, Callable, Dict, Optional, Tuple
from uuid import UUID

from ..data.forms import is_text
from ..data.shapes import Constants, Described, Scalar, Shape

Key = Tuple[int, Any]  # values compare only with those of the same rank
FLAG, NUMBER, TEXT, MOMENT, TIME, DURATION = range(6)
_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_FLAGS = {**dict.fromkeys("true yes on 1 y t".split(), True), **dict.fromkeys("false no off 0 n f".split(), False)}
_UNITS = {"ms": "milliseconds", "s": "seconds", "m": "minutes", "h": "hours", "d": "days", "w": "weeks"}
_AMOUNT = r"(\d+(?:\.\d+)?)(ms|[smhdw])"


def key_of(value: Any) -> Optional[Key]:
    """None if the value has no order."""
    if isinstance(value, enum.Enum):
        return key_of(value.value)
    if isinstance(value, bool):
        return FLAG, value
    if isinstance(value, (int, float, Decimal)):
        number = Decimal(str(value))  # 0.1, not the binary fraction next to it
        return None if number.is_nan() else (NUMBER, number)
    if isinstance(value, date):
        return MOMENT, _since_epoch(value if isinstance(value, datetime) else datetime.combine(value, time()))
    if isinstance(value, time):
        return TIME, _since_epoch(datetime.combine(_EPOCH, value)) % timedelta(days=1)
    if isinstance(value, timedelta):
        return DURATION, value
    return (TEXT, str(value)) if isinstance(value, (str, UUID)) or is_text(type(value)) else None


def _since_epoch(moment: datetime) -> timedelta:
    return moment.replace(tzinfo=moment.tzinfo or timezone.utc) - _EPOCH


def read_as(shape: Shape, given: Any) -> Any:
    """The value of a condition, as this type. @raises ValueError: if it is no such value"""
    if isinstance(shape, Constants):
        return _constant(shape, given)
    kind = shape.kind
    if isinstance(shape, Described):
        kind = timedelta if shape.node["format"] == "duration" else datetime
    elif not isinstance(shape, Scalar) or kind in (bytes, bytearray):
        return given
    try:
        return _READERS[kind](given) if kind in _READERS else _text(given)
    except (ValueError, ArithmeticError, KeyError):
        raise ValueError("cannot be compared with %r; pass a value of the type %s" % (given, kind.__name__)) from None


def _constant(shape: Constants, given: Any) -> Any:
    if given in shape.values:
        return given
    for name, value in zip(shape.names, shape.values):
        if _loosely(given) in (_loosely(name), _loosely(value)):
            return value
    raise ValueError("is an enum that has no %r; it has %s" % (given, ", ".join(shape.names)))


def _loosely(name: Any) -> str:
    return re.sub(r"(?<=\w)[-_ ]", "", str(name).lower())


def _text(given: Any) -> str:
    if not isinstance(given, (str, UUID)):
        raise ValueError(given)
    return str(given)


def _iso(given: Any, beginning: str) -> str:
    """Later versions of Python read more forms than a host does, and earlier ones know no Z."""
    if not re.match(beginning, str(given)):
        raise ValueError(given)
    return str(given).replace("Z", "+00:00")


def _duration(given: Any) -> timedelta:
    if isinstance(given, (int, timedelta)):
        return given if isinstance(given, timedelta) else timedelta(microseconds=given)  # as it is stored
    text = re.sub(r"^p(\d+d)?(t|$)", r"\1", str(given).lower())
    if not re.fullmatch("(%s)+" % _AMOUNT, text):
        raise ValueError(given)
    return sum((timedelta(**{_UNITS[unit]: float(count)}) for count, unit in re.findall(_AMOUNT, text)), timedelta())


_READERS: Dict[Any, Callable[[Any], Any]] = {
    **dict.fromkeys((int, float, Decimal), lambda given: Decimal(str(given))),
    **dict.fromkeys((date, datetime), lambda given: datetime.fromisoformat(_iso(given, r"\d{4}-\d\d-"))),
    bool: lambda given: _FLAGS[str(given).lower()], UUID: lambda given: UUID(str(given)),
    time: lambda given: time.fromisoformat(_iso(given, r"\d\d:")), timedelta: _duration}
