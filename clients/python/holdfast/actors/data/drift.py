"""Finds what a second round trip through a downgrade and its upgrade changes.

The first may lose detail. What changes again would change with every call. Java's `Drift` has the same rule."""
from collections import Counter
from decimal import Decimal, InvalidOperation
from typing import Any, Callable, Optional, Tuple

ROUNDING = 1e-6  # floats that differ by less than this fraction were only rounded


class DriftingConversion(TypeError):
    """The host knows this error by its name."""


def steady(trip: Callable[[Any], Tuple[Any, Any]], data: Any, what: str) -> Any:
    """The downgrade of the data. @param trip: gives the downgrade of a value, and the upgrade of that"""
    stored, once = trip(data)
    if once != data:
        stored_again, twice = trip(once)
        if stored_again != stored and (part := drift_in(once, twice, trip(data)[1])):
            raise DriftingConversion("the downgrade does not undo the upgrade: each round trip changes %.100s in %s"
                                     % (part, what))
    return stored


def drift_in(once: Any, twice: Any, repeated: Any) -> Optional[str]:
    """@param repeated: the first trip, made again. Where it differs, a conversion reads a clock or draws a number"""
    values = once, twice, repeated
    if all(isinstance(each, dict) for each in values):
        keys = {**once, **twice} if once.keys() == repeated.keys() else {}
        return next((repr(key) for key in keys if drift_in(*(each.get(key) for each in values))), None)
    if all(isinstance(each, (list, tuple)) for each in values) and len(once) == len(repeated):
        is_shuffled = Counter(map(repr, once)) == Counter(map(repr, twice))  # as after a set
        drifts = len(once) != len(twice) or not is_shuffled and any(map(drift_in, *values))
    else:
        drifts = once == repeated and once != twice and not _is_same_number(once, twice)
    return "the value" if drifts else None


def _is_same_number(one: Any, other: Any) -> bool:
    if isinstance(one, float) and isinstance(other, float):
        return abs(one - other) <= ROUNDING * max(ROUNDING, abs(one))
    try:  # a decimal may gain zeros
        return isinstance(one, str) and isinstance(other, str) and Decimal(one) == Decimal(other)
    except InvalidOperation:
        return False
