"""Converts between stored states and the classes of a program that reads, searches or mends them."""
import contextlib
import copy
import dataclasses
import datetime
import decimal
import enum
import importlib
import inspect
import uuid
from typing import Any, Callable, Dict, Iterable, List, Mapping, Optional, Tuple

from ..notes import behind_notes
from . import Actor, turns
from .data.places import OtherSchemas
from .data.reading import Reader
from .data.shapes import Choice, Items, Pairs, Record, Shape, shape_of, state_shape
from .data.unset import NOTED, every_unset
from .data.values import Writer, attributes
from .entries import declared
from .paths import members_of
from .schemas import is_within_limits, schema_of_state

_COMPARED = decimal.Decimal, uuid.UUID, datetime.date  # a host compares these with their text, by their values


def reader(kind: Any, entries: Optional[str], with_schema: bool) -> Dict[str, Any]:
    """Tells a host in which version the class wants its states, or these entries."""
    forms = declared(kind)
    upgrades = (forms[entries].upgrade is not None if entries is not None
                else inspect.getattr_static(kind, "upgrade") is not vars(Actor)["upgrade"])
    described = {"versions": [kind._version], "fields": [] if entries else list(attributes(kind)), "upgrades": upgrades}
    with contextlib.suppress(TypeError):  # a class that only reads may have marks that no worker would take
        if with_schema and is_within_limits(schema := schema_of_state(kind)):
            described["schema"] = schema
    return described


def upgraded(kind: Any, stored: Mapping[str, Any], other_schemas: OtherSchemas) -> Dict[str, Any]:
    """The state with its version. If the upgrade fails, the host decides whether the stored one will do."""
    try:
        return {"version": kind._version, "value": loaded(Reader(kind, other_schemas, only_looks=True), stored)[1]}
    except TypeError:
        return {"version": stored["version"], "value": stored["state"]}


def instance(kind: Any, stored: Mapping[str, Any], other_schemas: OtherSchemas = tuple) -> Any:
    """A copy of the actor, of which no method runs. @raises TypeError: if the class cannot take the state"""
    return loaded(Reader(kind, other_schemas, only_looks=True), stored)[0]


def loaded(reader: Reader, stored: Mapping[str, Any]) -> Tuple[Any, Dict[str, Any]]:
    """A copy of the actor, and its state as the class would store it."""
    kind = reader.kind
    made = object.__new__(kind)
    try:
        state = turns.load(made, stored["version"], copy.deepcopy(stored["state"]), reader)  # upgrade() may change it
    except turns.Unfit as unfit:
        raise TypeError("'%s' needs %s; pass \"%s\" in place of the class to get its state as it is stored, or "
                        "convert the states with 'holdfast migrate %s/'"
                        % (stored["actor"], unfit, kind._type, kind._type)) from unfit
    return made, state


def as_stored(kind: Any, path: Any, value: Any, is_compared: bool) -> Any:
    """A value of a condition or a change. @param kind: None if the class may be one of another language"""
    if is_compared and isinstance(value, datetime.datetime):  # a host knows no fold, and only the offset of a zone
        offset = value.utcoffset()
        return value.replace(fold=0, tzinfo=None if offset is None else datetime.timezone(offset))
    if is_compared and isinstance(value, _COMPARED):
        return value
    if kind is None and not isinstance(value, enum.Enum) and not dataclasses.is_dataclass(value):
        return value
    if isinstance(value, datetime.timedelta) and _is_in_model(
            state_shape(kind), path.split(".") if isinstance(path, str) else list(path)):
        return importlib.import_module("pydantic_core").to_jsonable_python(value)  # a number would mean seconds there
    hint = attributes(kind).get(path) if kind is not None and isinstance(path, str) else None
    if is_compared and hint and (isinstance(value, enum.Enum) or not isinstance(value, Iterable)) and all(
            isinstance(each, Items) for each in members_of(shape_of(hint))):
        hint = None  # the value is compared with each element
    hint = hint or (Any if type(value) in (list, dict, tuple, set, frozenset) else type(value))
    if not is_compared:
        return Writer(left_out=kind and NOTED).write(value, hint)
    with contextlib.suppress(TypeError):  # a validator may refuse a model that has all its fields
        return Writer().write(value, hint)  # with this program's defaults, which the host's class may have changed
    return Writer(left_out=every_unset).write(value, hint)


def _is_in_model(shape: Shape, steps: List[Any]) -> bool:
    """Whether the path leads into a model. As in a condition, it may pass over a position or a union's wrapper."""
    if shape.in_model or not steps:
        return shape.in_model
    if isinstance(shape, Record):
        return steps[0] in shape.fields and _is_in_model(shape.fields[steps[0]].shape, steps[1:])
    if isinstance(shape, Items):
        return _is_in_model(shape.items[min(int(steps[0]), len(shape.items) - 1)], steps[1:]) if str(
            steps[0]).isdigit() else _is_in_model(shape.items[0], steps)
    if isinstance(shape, Choice):
        rest = steps[1:] if shape.tagged and steps[0] == "value" else steps
        return any(_is_in_model(each, rest) for each in shape.members
                   if not (rest and isinstance(each, Record) and rest[0] not in each.spellings))
    return isinstance(shape, Pairs) and _is_in_model(shape.values, steps[1:])


def changed(kind: Any, stored: Mapping[str, Any], change: Callable[[Any], object],
            other_schemas: OtherSchemas = tuple) -> Optional[Dict[str, Any]]:
    """The state and its version after the function has changed it in place; None if it is the same."""
    state, whole = (stored["state"], {}) if kind is None else loaded(Reader(kind, other_schemas), stored)
    data: Callable[[Any], Any] = (lambda same: same) if kind is None else (
        lambda actor: {**whole, **turns.state_of(actor)})
    before = repr(data(state))  # in which 1, 1.0 and True differ
    state, returned = behind_notes(lambda own: (own, change(own)), state)
    if inspect.iscoroutine(returned):
        returned.close()
    for name in vars(state) if kind is not None else ():
        if name not in attributes(kind) and not name.startswith("_") and not hasattr(kind, name):
            raise TypeError("%s has no attribute '%s', so '%s' was not mended; it has %s"
                            % (kind.__name__, name, stored["actor"], ", ".join(attributes(kind))))
    if repr(data(state)) != before:
        return {"state": data(state), "version": stored["version"] if kind is None else kind._version}
    if returned is not None:
        raise TypeError("the function has returned a value and changed nothing, so '%s' was not mended; change the "
                        "state in place, in a function that is not async" % stored["actor"])
    return None
