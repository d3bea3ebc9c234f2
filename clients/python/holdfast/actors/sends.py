"""The call that a proxy of a built-in type would make, for `send` and `ask`."""
import functools
import inspect
from typing import Any, Callable, Dict, List, Optional, Tuple

from .. import proxies
from .._operations import PARAMETERS, NamespaceOperations
from ..calls import collecting
from ..errors import NoSuchObject
from ..proxy import classes

Call = Tuple[str, List[Any]]  # an operation, and its arguments by position


class _Notes:
    """Takes the calls of a proxy, as a batch does."""

    def __init__(self) -> None:
        self.calls: List[Call] = []

    def add(self, op: str, *args: Any) -> None:
        self.calls.append((op, list(args)))


def call_of(kind: Any, op: str, args: Tuple[Any, ...], named: Dict[str, Any]) -> Call:
    """What this method of this class of proxies sends. @raises TypeError: as the method does"""
    notes = _Notes()
    proxy = collecting(object.__new__(kind), notes)
    if kind is proxies.Condition:
        proxy._name = ""
    if op.startswith("_") or not inspect.isfunction(getattr(kind, op, None)):
        raise AttributeError("a %s has no method '%s'; check the name" % (kind.__name__, op))
    if op not in ("at", "consume", "follow", "wait_for") or kind is proxies.Schedule:
        getattr(proxy, op)(*args, **named)
    if len(notes.calls) != 1:
        raise TypeError("%s.%s is not one call of its object, so an actor cannot send it; use one of the operations "
                        "in docs/operations.md" % (kind.__name__, op))
    return notes.calls[0]


def by_signature(name: str, op: str, args: Tuple[Any, ...], named: Dict[str, Any]) -> Optional[Call]:
    """For an object of which only the name is known. It may be of any class, and operations take milliseconds. So this
    returns None for a call that an operation can take as it is: one with all arguments by position, or all by name."""
    if not (args and named):
        return None
    call = _of_any_type(name, op, args, named)
    if call is None and _methods(op):
        raise TypeError("the call of %s.%s fits no built-in type; use %s. For a class of your own, pass all arguments "
                        "by position or all by name" % (name, op, " or ".join(sorted(
                            {"%s(%s)" % (op, ", ".join(list(each.parameters)[1:])) for _, each in _methods(op)}))))
    return call


def by_type(name: str, op: str, named: Dict[str, Any], type_of: Callable[[str], Optional[str]]) -> Optional[Call]:
    """For a call with only keywords, which no operation of a built-in type has. It is meant for a proxy or for a class
    of the user, and only the host knows which. @return None if it goes as it is"""
    if not _methods(op) or all("%s.%s" % (op, each) in PARAMETERS for each in named):
        return None
    try:
        kind = classes.get(type_of(name) or "")
    except NoSuchObject:  # the message waits for it
        return _of_any_type(name, op, (), named)
    return call_of(kind, op, (), named) if kind is not classes[""] and kind in dict(_methods(op)) else None


def _of_any_type(name: str, op: str, args: Tuple[Any, ...], named: Dict[str, Any]) -> Optional[Call]:
    calls: List[Call] = []
    for kind, signature in _methods(op):
        try:
            signature.bind(None, *args, **named)
        except TypeError:
            continue
        calls.append(call_of(kind, op, args, named))
    if any(not _same(calls[0], each) for each in calls[1:]):
        raise TypeError("%s.%s means different calls for different types; name the type, as in "
                        "self.send(holdfast.proxies.Queue, %r)" % (name, op, name))
    return calls[0] if calls else None


def _same(one: Call, other: Call) -> bool:
    """Times may differ: a datetime counts from the moment of its conversion."""
    return one[0] == other[0] and list(map(type, one[1])) == list(map(type, other[1]))


@functools.lru_cache(maxsize=1_000)
def _methods(op: str) -> List[Tuple[Any, inspect.Signature]]:
    kinds = [*classes.values(), NamespaceOperations]
    return [(kind, inspect.signature(getattr(kind, op))) for kind in kinds
            if kind is not proxies.Workers and inspect.isfunction(getattr(kind, op, None))]
