"""Looks into the instances that arrive as pickles. They have the fields that their class had at the sender."""
import collections
import dataclasses
import datetime
import enum
import functools
import inspect
from typing import Any, Dict, Optional, Set

from .forms import PLAIN
from .pickles import StandIn
from .shapes import Record, is_model, is_named_tuple
from .values import COLLECTIONS, DEEPEST, default_of


def class_name(value: Any) -> str:
    return value.origin.rpartition(".")[2] if isinstance(value, StandIn) else type(value).__name__


def parts_of(value: Any, wanted: Any = None) -> Optional[Dict[str, Any]]:
    """The attributes of a record, without its caches; None for any other value.

    @param wanted: the class that a stand-in is to become"""
    kind = type(value)
    if isinstance(value, StandIn):
        state = value.as_data(wanted) if dataclasses.is_dataclass(wanted) else value.state
        return {**state.get("__dict__", state), **(state.get("__pydantic_extra__") or {})} if (
            type(state) is dict) else None
    if is_named_tuple(kind):
        return dict(zip(value._fields, value))
    if isinstance(value, enum.Enum) or not (dataclasses.is_dataclass(kind) or is_model(kind)):
        return None
    declared = getattr(kind, "__dataclass_fields__", ())
    parts = {name: each for name, each in getattr(value, "__dict__", {}).items() if name in declared or not (
        name.startswith("_") or isinstance(getattr(kind, name, None), functools.cached_property))}
    for name in declared:
        if name not in parts and inspect.isdatadescriptor(inspect.getattr_static(kind, name, None)) and hasattr(
                value, name):  # such as a slot
            parts[name] = getattr(value, name)
    return parts


def is_set_later(kind: Any, name: str) -> bool:
    """Whether an instance may lack this field, because it has init=False."""
    return name in getattr(kind, "__dataclass_fields__", ()) and not kind.__dataclass_fields__[name].init


def update(value: Any, shape: Record, before: Dict[str, Any], after: Dict[str, Any]) -> None:
    """Gives an instance other attributes, and the defaults of those that it lacks. It keeps its private ones."""
    given: Any = getattr(value, "__pydantic_fields_set__", set())
    was_given = [before[name] for name in given & before.keys() - after.keys()]
    for name in before.keys() - after.keys():
        del vars(value)[name]
        given.discard(name)
    for name, part in after.items():
        if name not in before or part is not before[name]:
            attribute = shape.spellings[name].attribute
            object.__setattr__(value, attribute, part)
            if any(part is each for each in was_given):
                given.add(attribute)
    if shape.keeps_unknown and is_model(type(value)):  # the fields of another version are extras of this one
        moved = {name: vars(value).pop(name, part) for name, part in after.items() if name not in shape.spellings}
        object.__setattr__(value, "__pydantic_extra__", {**(value.__pydantic_extra__ or {}), **moved})
    if after.keys() <= shape.spellings.keys():  # else one of the others may be a field under its former name
        present = {shape.spellings[name].attribute for name in after}
        for field in shape.fields.values():
            if not (field.attribute in present or field.is_required or is_set_later(shape.kind, field.attribute)):
                object.__setattr__(value, field.attribute, _default(value, field.attribute))


def needs_validation(value: Any, shape: Record) -> bool:
    """Whether this is a model that lacks a field, which may get something other than its default."""
    kind: Any = type(value)
    if not is_model(kind):
        return False
    absent = [kind.model_fields[each.attribute] for each in shape.fields.values() if each.attribute not in vars(value)]
    decorators = kind.__pydantic_decorators__
    return bool(absent) and any((
        shape.keeps_unknown, shape.rewrites_input, decorators.model_validators, decorators.root_validators,
        kind.__pydantic_post_init__, kind.model_config.get("validate_default"),
        *(each.validate_default for each in absent)))


def given_fields(value: Any) -> Optional[Set[str]]:
    """Of a model, or of what stands for one; None for any other record."""
    given = value.state.get("__pydantic_fields_set__") if isinstance(value, StandIn) and type(
        value.state) is dict else getattr(value, "__pydantic_fields_set__", None)
    return None if given is None else set(given)


def remade(kind: Any, parts: Dict[str, Any], unset: Set[str]) -> Any:
    """A model of these attributes. As when it was first made, no validator gets the default of an unset field."""
    defaults = {name: field.default for name, field in kind.model_fields.items() if name in unset}
    knows_names = "by_name" in inspect.signature(kind.model_validate).parameters  # since pydantic 2.11
    made = kind.model_validate({name: part for name, part in parts.items() if not (
        name in defaults and type(part) in PLAIN and repr(part) == repr(defaults[name]))},
        **({"by_name": True} if knows_names else {}))
    made.__pydantic_fields_set__.difference_update(unset)
    return made


def validate(value: Any, parts: Dict[str, Any]) -> None:
    """Makes a model anew in place. It does not go through JSON, which would mask its secrets."""
    made = remade(type(value), parts, vars(value).keys() - value.__pydantic_fields_set__)
    if made.__pydantic_private__ is not None:
        made.__pydantic_private__.update(value.__pydantic_private__ or {})
    value.__setstate__(made.__getstate__())


def _default(value: Any, name: str) -> Any:
    if not is_model(type(value)):
        return default_of(type(value), name)
    return getattr(type(value).model_construct(**vars(value)), name)  # a factory may take the other fields


def comparable(value: Any, depth: int = 0) -> Any:
    """A form in which an instance equals its stored data, so that it can be compared with a default in a schema."""
    if type(value) in PLAIN or depth > DEEPEST:
        return (value,) if type(value) is bool else value  # True is not the default 1
    if isinstance(value, enum.Enum) or isinstance(value, StandIn) and len(value.args) == 1:
        return comparable(value.value if isinstance(value, enum.Enum) else value.args[0], depth + 1)
    parts = value if isinstance(value, dict) else parts_of(value)
    if parts is not None:
        return {key: comparable(each, depth + 1) for key, each in parts.items()}
    if isinstance(value, (*COLLECTIONS, collections.deque)):
        items = [comparable(each, depth + 1) for each in value]
        return sorted(items, key=repr) if isinstance(value, (set, frozenset)) else items
    if isinstance(value, datetime.timedelta):
        return value // datetime.timedelta(microseconds=1)
    return value.isoformat() if isinstance(value, (datetime.date, datetime.time)) else str(value)
