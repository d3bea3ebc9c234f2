"""Converts between the attributes of an actor and its stored state."""
import marshal
from typing import Any, Dict, Optional

from .flat import flat_state
from .originals import Originals
from .reading import Misfit, Reader, ReadState
from .unset import NOTED, within_limit
from .values import Writer, attributes, fill


def restore(target: Any, state: Dict[str, Any], reader: Optional[Reader] = None,
            is_upgraded: bool = False) -> ReadState:
    """Sets the attributes of an actor. Those that the state lacks get their defaults."""
    if not hasattr(state, "keys"):  # upgrade() may return any mapping
        raise TypeError("a %s is made of a dict, not of a %s" % (target.__class__.__name__, type(state).__name__))
    read = (reader or Reader(target.__class__)).state(state, is_upgraded)
    fill(target, read.values, lambda value, _: value)
    return read


def require_readable(kind: Any, changed: Dict[str, Any]) -> None:
    """A class must not store what it would decline in its next call. @param changed: components of a state"""
    try:
        Reader(kind, is_new=True).state({name: changed[name] for name in attributes(kind) if name in changed})
    except Misfit as misfit:
        raise TypeError("the state of %s cannot be stored: %s. The call had no effect"
                        % (kind.__name__, misfit)) from None


def values_of(actor: Any) -> Dict[str, Any]:
    values = {}
    for name in attributes(type(actor)):
        values[name] = getattr(actor, name, None)
    return values


def state_of(actor: Any) -> Dict[str, Any]:
    return written(type(actor), values_of(actor))


def written(kind: Any, values: Dict[str, Any], known: Optional[Dict[str, Any]] = None,
            originals: Optional[Dict[str, Originals]] = None) -> Dict[str, Any]:
    """A copy, as data. @raises TypeError: names the attribute that cannot be stored

    @param known: the data of those attributes that need not be written
    @param originals: of those attributes whose unchanged records need not be written"""
    if (flat := flat_state(kind)) and flat.fits(values):
        return values.copy()
    if known is not None and len(known) == len(values):
        return {name: known[name] for name in values}
    return within_limit(
        lambda left_out: _written(kind, values, Writer(left_out=left_out).write, known or {}, originals or {}), NOTED)


def _written(kind: Any, values: Dict[str, Any], write: Any, known: Dict[str, Any],
             originals: Dict[str, Originals]) -> Dict[str, Any]:
    state = {}
    for name, hint in attributes(kind).items():
        try:
            if name in originals:
                state[name] = originals[name].written(values[name], hint, write)
            else:
                state[name] = known[name] if name in known else write(values[name], hint)
        except TypeError as error:
            raise TypeError("the attribute '%s' of %s cannot be stored: %s. The call had no effect"
                            % (name, kind.__name__, error)) from None
    return state


def exact(data: Any) -> bytes:
    """To compare states: 1 and True are equal, but different states. This format ignores the identity of objects."""
    return marshal.dumps(data, 2)
