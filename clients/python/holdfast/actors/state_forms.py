"""Converts between the attributes of an actor and its stored state, by the rules of its class."""
import marshal
from typing import Any, Dict, Optional

from . import forms_0_3
from .reading import Misfit, Reader
from .rules import rules_of
from .unset import left_out_by
from .values import Writer, attributes, fill


def restore(target: Any, state: Dict[str, Any], reader: Optional[Reader] = None,
            is_upgraded: bool = False) -> Dict[str, Any]:
    """Sets the attributes of an actor. Those that the state lacks get their defaults.

    @return the components that the class does not know, which have to be stored again"""
    if not hasattr(state, "keys"):  # upgrade() may return any mapping
        raise TypeError("a %s is made of a dict, not of a %s" % (target.__class__.__name__, type(state).__name__))
    values, unknown = (reader or Reader(target.__class__)).state(state, is_upgraded)
    fill(target, values, lambda value, _: value)
    return unknown


def require_readable(kind: Any, state: Dict[str, Any], before: Dict[str, Any]) -> None:
    """A strict class must not store what it would decline in its next call."""
    if rules_of(kind).is_strict:
        try:
            Reader(kind).state({name: state[name] for name in attributes(kind)
                                if name not in before or exact(state[name]) != exact(before[name])})
        except Misfit as misfit:
            raise TypeError("the state of %s cannot be stored: %s. The call had no effect"
                            % (kind.__name__, misfit)) from None


def values_of(actor: Any) -> Dict[str, Any]:
    return {name: getattr(actor, name, None) for name in attributes(type(actor))}


def state_of(actor: Any) -> Dict[str, Any]:
    return written(type(actor), values_of(actor))


def written(kind: Any, values: Dict[str, Any]) -> Dict[str, Any]:
    """A copy, as data. @raises TypeError: names the attribute that cannot be stored"""
    rules = rules_of(kind)
    write = forms_0_3.write if rules.has_forms_of_0_3 else Writer(left_out=left_out_by(rules)).write
    return rules.apply(_written, kind, values, write)


def _written(kind: Any, values: Dict[str, Any], write: Any) -> Dict[str, Any]:
    state = {}
    for name, hint in attributes(kind).items():
        try:
            state[name] = write(values[name], hint)
        except TypeError as error:
            raise TypeError("the attribute '%s' of %s cannot be stored: %s. The call had no effect"
                            % (name, kind.__name__, error)) from None
    return state


def exact(data: Any) -> bytes:
    """To compare states: 1 and True are equal, but different states. This format ignores the identity of objects."""
    return marshal.dumps(data, 2)
