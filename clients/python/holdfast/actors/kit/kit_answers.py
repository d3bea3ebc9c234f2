"""The answers that a kit keeps for idempotency keys, by the rules of a host."""
import contextlib
import copy
import datetime
import decimal
import enum
import uuid
from collections import deque
from typing import Any, Callable, Dict, NamedTuple, Optional, Tuple

from ...errors import BadArguments
from .. import Message, split
from ..calls import Method, Mismatch
from ..data.arguments import duration_in
from ..data.instances import parts_of
from ..data.shapes import ANYTHING, MISSING, Alias, Choice, Constants, Field, Items, Pairs, Record, Shape
from ..data.values import COLLECTIONS, TAG, from_call, is_tagged
from ..refusals import is_bug, is_storable

KEPT_MS = 24 * 3_600_000
LONGEST_KEY = 255
DEEPEST = 64
_FROM_TEXT = decimal.Decimal, uuid.UUID, datetime.datetime, datetime.date, datetime.time


class _First(NamedTuple):
    call: Message
    method: Method
    at_ms: int
    result: Any
    error: Optional[Exception]


class KitAnswers:
    """They outlive the deletion of their actor, and a restart."""

    def __init__(self) -> None:
        self._kept: Dict[Tuple[str, str], _First] = {}

    def answer(self, key: str, call: Message, kind: type, method: Method, now_ms: int, keeps: bool,
               run: Callable[[], Any]) -> Any:
        """That of the first call with this key, which may be this one. @param keeps: False if the method only reads"""
        if not 0 < len(key) <= LONGEST_KEY:
            raise BadArguments("an idempotency key has 1 to %d characters, but this one has %d; use a UUID, or the id "
                               "of the event that causes the call" % (LONGEST_KEY, len(key)))
        first = self._kept.get((call.object, key))
        if first is None or now_ms - first.at_ms >= KEPT_MS:
            try:
                first = _First(call, method, now_ms, run(), None)
            except Exception as error:
                if not _is_answer(kind, error):
                    raise
                first = _First(call, method, now_ms, None, error)
            if keeps:
                self._kept[call.object, key] = first
        elif not _repeats(first, call, method):
            raise BadArguments("%s.%s did not run: its idempotency key was used with another operation or other "
                               "arguments, and that call has run; repeat it as it was, or use a new key if you mean a "
                               "further call" % call[:2])
        if first.error is not None:
            raise first.error
        return copy.deepcopy(first.result)


def is_too_deep(data: Any, room: int = DEEPEST - 1) -> bool:
    """For a result, which a host keeps inside a list."""
    return type(data) in (dict, *COLLECTIONS) and (room == 0 or any(
        is_too_deep(each, room - 1) for each in (data.values() if type(data) is dict else data)))


def _is_answer(kind: type, error: Exception) -> bool:
    """Other errors may pass, so a repeat runs."""
    return is_storable(type(error)) and not isinstance(error.__context__, Mismatch) and not is_bug(kind, error)


def _repeats(first: _First, call: Message, method: Method) -> bool:
    """The first call may have met another version of the class, with other names and defaults."""
    if {first.method.op, *first.method.formerly}.isdisjoint((method.op, *method.formerly)):
        return False
    old, new = first.method.parameters, method.parameters
    return _meaning(first.call.args, ANYTHING) == _meaning(call.args, ANYTHING) or any(
        _meaning(_by_name(first.call, first.method), one) == _meaning(_by_name(call, method), other)
        for one, other in ((old, new), (old, old), (new, new)))


def _by_name(call: Message, method: Method) -> Dict[Any, Any]:
    """An argument without a parameter has its position as its name."""
    args, named = split(call.args)
    return {**dict(zip([*method.positional, *range(len(method.positional), len(args))], args)), **named}


def _meaning(value: Any, shape: Shape, depth: int = 0) -> Any:
    """Equal for all forms of a value, such as an instance and its data. As on a host, no validator runs for this."""
    def inner(part: Any, its: Shape) -> Any:
        return _meaning(part, its, depth + 1)

    if value is None or depth > DEEPEST:
        return None
    if isinstance(shape, Alias):
        return inner(value.root if type(value) is shape.kind else value, shape.target)
    if isinstance(shape, Choice):
        member = _member(value, shape)
        if is_tagged(value) and value[TAG] in shape.tagged:
            member, value = shape.tagged[value[TAG]], value["value"]
        return member.name if isinstance(member, (Record, Constants)) else "", inner(value, member)
    parts = value if isinstance(value, dict) else parts_of(value)
    if parts is not None and isinstance(shape, Record):
        found = set()
        for name, part in {**parts, **(getattr(value, "__pydantic_extra__", None) or {})}.items():
            field = shape.spellings.get(shape.former.get(name, name))
            its = inner(part, field.shape if field else ANYTHING)
            if field is None or (default := _default(field)) is MISSING or its != inner(default, field.shape):
                found.add((field.name if field else name, its))
        return frozenset(found)
    if parts is not None:
        keys, items = (shape.keys, shape.values) if isinstance(shape, Pairs) else (ANYTHING, ANYTHING)
        return "dict" if parts is value else type(value).__name__, frozenset(
            (inner(key, keys), inner(item, items)) for key, item in parts.items())
    if isinstance(value, (*COLLECTIONS, deque)):
        shapes = shape.items if isinstance(shape, Items) and shape.items else [ANYTHING]
        is_set = isinstance(value, (set, frozenset)) or shape.kind in (set, frozenset)
        meanings = [inner(each, shapes[min(at, len(shapes) - 1)]) for at, each in enumerate(value)]
        return "items", frozenset(meanings) if is_set else tuple(meanings)
    if isinstance(value, enum.Enum):
        return inner(value.value, ANYTHING)
    if isinstance(shape, Constants) and shape.is_enum and value not in shape.values and value in shape.names:
        return inner(shape.values[shape.names.index(value)], ANYTHING)
    value = _scalar(value, shape)
    if type(value) in (int, float, decimal.Decimal) and value == value:
        return decimal.Decimal(repr(value) if type(value) is float else value)
    has_no_text = repr(value) == object.__repr__(value) and hasattr(value, "__dict__")
    return type(value).__name__, inner(vars(value), ANYTHING) if has_no_text else str(value)


def _scalar(value: Any, shape: Shape) -> Any:
    """The decimal, UUID or time that a text or a number stands for."""
    with contextlib.suppress(Exception):  # then the method refuses it, or takes it as it is
        if shape.kind in _FROM_TEXT:
            return from_call(value, shape.kind)
        if shape.kind is datetime.timedelta:
            if type(value) is str and (span := duration_in(value)) is not None:
                return span
            return datetime.timedelta(seconds=value) if shape.in_model else datetime.timedelta(microseconds=value)
    return value


def _default(field: Field) -> Any:
    with contextlib.suppress(TypeError):  # a factory of pydantic may want the other fields
        if field.factory is not None and (made := field.factory()) == field.factory():
            return made
    return field.default


def _member(value: Any, union: Choice) -> Shape:
    """The one of its class, or else the first that could take it."""
    def takes(member: Shape) -> bool:
        if isinstance(member, Record):
            return isinstance(value, dict) and value.keys() <= member.spellings.keys()
        return value in member.values if isinstance(member, Constants) else type(value) in member.accepts

    fitting = [each for each in union.members if each.name == type(value).__name__] or [*filter(takes, union.members)]
    return (fitting or union.members)[0]
