"""Finds the numbers that may have a unit. Zero is the same in all units. Java's `Amounts` has the same rule."""
import re
from dataclasses import fields, is_dataclass
from decimal import Decimal
from typing import Any, Iterator, List, Optional, Tuple

from .field_diff import ANYTHING, Declared, FieldChange

_DECIMAL = re.compile(r"-?\d+(\.\d+)?([eE][-+]?\d{1,3})?")


def changed_by(changes: List[FieldChange]) -> Optional[str]:
    """A field that gets a new number while another number disappears. One that only moves does not count."""
    before = set(amounts_in([each.before for each in changes]))
    if before <= set(amounts_in([each.after for each in changes])):
        return None
    return next((each.place.path for each in changes if not before.issuperset(amounts_in(each.after))), None)


def amounts_in(value: Any, declared: Optional[Declared] = None, around: Tuple[int, ...] = ()) -> Iterator[float]:
    """At any depth. @param declared: says which text is a decimal; None to count all text that looks like one"""
    if id(value) in around:  # the kit keeps arguments as they were given, even with cycles
        return
    around = *around, id(value)
    if isinstance(value, dict):
        for name, each in value.items():
            yield from amounts_in(each, declared and (declared.field(value, name) or declared.item(value)), around)
    elif isinstance(value, (list, tuple, set, frozenset)):
        for each in value:
            yield from amounts_in(each, declared and declared.item(value), around)
    elif is_dataclass(value):
        yield from amounts_in([getattr(value, each.name, None) for each in fields(value)], ANYTHING, around)
    elif hasattr(type(value), "model_fields"):  # of pydantic
        yield from amounts_in(vars(value), ANYTHING, around)
    elif type(value) in (int, float, Decimal) or type(value) is str and _DECIMAL.fullmatch(value) and (
            declared is None or declared.member(value).get("format") == "decimal"):
        if (number := Decimal(value)).is_finite() and number:
            yield float(number)
