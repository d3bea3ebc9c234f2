"""Turns `then` and `or_else` into data: no function can be stored, so each is the name of a method and arguments."""
import copy
import dataclasses
import functools
import types
import typing
from typing import Any, Callable, Dict, Optional, Tuple

from .calls import ARGS, ERROR, RESULT, Method, method_of, packed
from .data.values import is_shared

_UNIONS = (typing.Union, types.UnionType)
_WIDER = {float: (int,), complex: (int, float), bytes: (bytearray,)}  # as type checkers see them
_OUTCOME = object()
LEFT_OUT: Any = object()  # not None, which is what then=self.done() would give


def continuation(actor: Any, given: Optional[Callable[..., Any]], slot: str, outcome: Any) -> Optional[Dict[str, Any]]:
    """As the host takes it. The outcome is the next argument by position, if the method has a parameter for that.

    @param slot: RESULT or ERROR
    @param outcome: its annotation
    @raises TypeError: if it is no method of this actor, or could not take the outcome"""
    if given is LEFT_OUT:
        return None
    which = "then" if slot == RESULT else "or_else"
    if given is None:
        raise TypeError("%s is None; pass the method without calling it, as in %s=self.done, or leave %s out"
                        % (which, which, which))
    bound, args, named = (given.func, given.args, given.keywords) if isinstance(given, functools.partial) else (
        given, (), {})
    op = next((name for name, each in actor._methods.items()
               if getattr(bound, "__self__", None) is actor and getattr(bound, "__func__", None) is each), "")
    method = method_of(type(actor), op)
    if method is None:
        raise TypeError("%s is a method of this actor whose name has no _ in front, as in self.done or "
                        "functools.partial(self.done, tag); not %r. Mark it @holdfast.internal to hide it from clients"
                        % (which, given))
    takes_outcome = _takes_outcome(method, args, named)
    hint = method.hint_at(len(args))
    if takes_outcome and not _takes(hint, outcome):
        raise TypeError("%s takes %s, and the outcome is %s; change that annotation"
                        % (method.name, _shown(hint), _shown(outcome)))
    if takes_outcome and not is_shared(outcome) and any(
            each.annotation is each.empty for each in list(method.signature.parameters.values())[1 + len(args):][:1]):
        raise TypeError("%s would get plain data in place of %s; annotate its parameter for the outcome"
                        % (method.name, _shown(outcome)))
    sent, sent_named = copy.deepcopy(method.as_data(args, named))
    method.require_readable(sent, sent_named, actor.__class__, is_own=True)
    call = {"op": op, "names": method.names_of(len(args) + takes_outcome)}
    if takes_outcome and (named or slot == ERROR) or method.needs_args_key:
        return {**call, "args": {**sent_named, ARGS: list(sent)}, "slot": slot if takes_outcome else None}
    return {**call, "args": packed(sent, sent_named), "slot": len(args) if takes_outcome else None}


def _takes_outcome(method: Method, args: Tuple[Any, ...], named: Dict[str, Any]) -> bool:
    try:
        method.require_fit((*args, _OUTCOME), named)
        return True
    except TypeError as with_outcome:
        try:
            method.require_fit(args, named)
            return False
        except TypeError:
            raise TypeError("%s cannot be called with its further arguments and then the outcome: %s; check its "
                            "parameters" % (method.name, with_outcome)) from None


def _takes(parameter: Any, outcome: Any) -> bool:
    """False only if it is sure that some outcome would not fit."""
    (wanted, wanted_items), (got, got_items) = _parts(parameter), _parts(outcome)
    if got in _UNIONS:
        return all(_takes(parameter, each) for each in got_items)
    if got is typing.Literal:
        return all(_takes(parameter, type(each)) for each in got_items)
    if wanted in _UNIONS:
        return any(_takes(each, outcome) for each in wanted_items)
    if Any in (wanted, got) or not isinstance(wanted, type) or not isinstance(got, type):
        return True
    try:  # the data of a dataclass has its fields, which its base could not take
        fits = got is wanted if dataclasses.is_dataclass(wanted) else issubclass(got, (wanted, *_WIDER.get(wanted, ())))
    except TypeError:  # a protocol, or a TypedDict
        return True
    return fits and (len(wanted_items) != len(got_items) or all(map(_takes, wanted_items, got_items)))


def _parts(hint: Any) -> Tuple[Any, Tuple[Any, ...]]:
    """Its class, and its parameters."""
    while hasattr(hint, "__supertype__"):  # a NewType
        hint = hint.__supertype__
    return type(None) if hint is None else typing.get_origin(hint) or hint, typing.get_args(hint)


def _shown(hint: Any) -> str:
    return "None" if hint is type(None) else hint.__name__ if type(hint) is type else str(hint)
