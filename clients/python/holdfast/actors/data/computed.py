"""Adds pydantic's computed fields to the data of a result. No other data has them, because they are only output."""
import copy
import functools
import importlib
import typing
from typing import Any, Dict

from ...outages import tell
from .forms import registered
from .shapes import Record, computed_by, is_model, shape_of
from .values import aliased, cached


@cached
def computes(hint: Any) -> bool:
    """Whether the annotation names a class with a computed field, at any depth."""
    left = [hint]
    seen: Dict[int, Any] = {}  # by identity, because Annotated takes any object
    while left:
        part = left.pop()
        if id(part) in seen:
            continue
        seen[id(part)] = part
        if typing.get_origin(part):
            left += [typing.get_origin(part), *typing.get_args(part)]
        elif type(part).__name__ == "TypeAliasType":
            left.append(aliased(part))
        elif not isinstance(part, type):
            left.append(getattr(part, "__supertype__", None))
        elif computed_by(part):
            return True
        elif is_model(part):  # whose shape ends at a serializer
            left += [each.annotation for each in getattr(part, "model_fields", {}).values()]
        elif isinstance(shape := shape_of(part), Record):
            left += [each.hint for each in shape.fields.values()]
    return False


def with_computed(data: Any, value: Any, kind: Any) -> Any:
    """@param data: of the value, as an instance of this declared class"""
    if kind in registered or not (computes(kind) if is_model(kind) else computed_by(kind)):
        return data
    try:
        dump = functools.partial(_adapter(kind).dump_python, mode="json", warnings=False)
        own = copy.deepcopy(value)  # it may be part of the state, and a property may cache its result in it
        if not is_model(kind):
            return {**data, **dump(own, include=set(computed_by(kind)), by_alias=False)}
        by_alias = repr(data) == repr(dump(value, by_alias=True, round_trip=True))  # NaN is not equal to itself
        return _merged(dump(own, by_alias=by_alias, round_trip=True), dump(own, by_alias=by_alias))
    except Exception as error:  # whatever a property does. The method has run, so its caller gets the other fields
        _tell_of_failure(kind.__name__, type(error).__name__)
        return data


def _merged(data: Any, output: Any) -> Any:
    """Takes only the further fields, because pydantic's output also differs in others, such as those of type Json."""
    if type(data) is dict and type(output) is dict:
        return {**output, **{name: _merged(part, output.get(name)) for name, part in data.items()}}
    if type(data) is list and type(output) is list and len(data) == len(output):
        return list(map(_merged, data, output))
    return data


@cached
def _adapter(kind: Any) -> Any:
    return importlib.import_module("pydantic").TypeAdapter(kind)


@functools.lru_cache(maxsize=1_000)
def _tell_of_failure(name: str, error: str) -> None:
    tell("a result over HTTP lacks the computed fields of %s, because they raise %s. To find the cause, let pydantic "
         "dump a deep copy of such a value", name, error)
