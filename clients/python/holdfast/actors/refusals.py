"""Tells the exceptions with which a class refuses calls on purpose from its bugs. Workers and the test kit share it."""
from typing import Any, Optional

from ..errors import BY_CODE, Empty, Full

Refusals = tuple[type[BaseException], ...]


def refusals_of(kind: type, given: Any) -> Optional[Refusals]:
    """Those of a class statement, with those of its bases. None if none of them has `refusals=`."""
    named = [its for base in kind.__bases__ if (its := getattr(base, "_holdfast_refusals", None)) is not None]
    if given is not None:
        named.append(given if isinstance(given, (list, tuple, set, frozenset)) else [given])
    classes = tuple(each for its in named for each in its)
    for each in classes:
        if not (isinstance(each, type) and issubclass(each, BaseException)):
            raise TypeError("%s has %r among its refusals; list classes of exceptions, as in refusals=[SoldOut]"
                            % (kind.__name__, each))
        if not is_storable(each):
            raise TypeError("%s has %s among its refusals, but that error always leaves an idempotency key free; raise "
                            "an exception of your own" % (kind.__name__, each.__name__))
    return classes if named else None


def is_storable(error: type) -> bool:
    """Holdfast's other errors may pass, so a repeat runs again."""
    return error in (Empty, Full) or error not in BY_CODE.values()


def is_refusal(kind: Any, error: BaseException) -> bool:
    return isinstance(error, kind._holdfast_refusals or ())


def is_bug(kind: Any, error: BaseException) -> bool:
    """Always false for a class without `refusals=`, because nobody knows what its exceptions mean."""
    return kind._holdfast_refusals is not None and not is_refusal(kind, error)
