"""Converts between the attributes of an actor and its stored state, by the rules of its class."""
import marshal
from typing import Any, Dict

from . import forms_0_3
from .rules import rules_of
from .values import Writer, attributes, fill, from_state


def restore(target: Any, state: Dict[str, Any]) -> None:
    """Sets the attributes of an actor. Those that the state lacks get their defaults."""
    fill(target, state, forms_0_3.read if rules_of(target.__class__).has_forms_of_0_3 else from_state)


def values_of(actor: Any) -> Dict[str, Any]:
    return {name: getattr(actor, name, None) for name in attributes(type(actor))}


def state_of(actor: Any) -> Dict[str, Any]:
    return written(type(actor), values_of(actor))


def written(kind: Any, values: Dict[str, Any]) -> Dict[str, Any]:
    """A copy, as data. @raises TypeError: names the attribute that cannot be stored"""
    rules = rules_of(kind)
    return rules.apply(_written, kind, values, forms_0_3.write if rules.has_forms_of_0_3 else Writer().write)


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
