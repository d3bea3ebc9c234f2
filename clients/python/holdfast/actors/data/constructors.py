"""Makes a dataclass of input, so that its __post_init__ or pydantic's validation runs."""
import dataclasses
from typing import Any, Dict, Iterator, List

from .hints import hints_of_class
from .instances import is_set_later
from .models import invalid_if_refused
from .shapes import Field, Record, field_of
from .values import cached, default_of


@cached
def has_constructor(kind: Any) -> bool:
    """Whether this is a dataclass that does more than set its fields."""
    return isinstance(kind, type) and dataclasses.is_dataclass(kind) and (
        hasattr(kind, "__post_init__") or _is_of_pydantic(kind))


def _is_of_pydantic(kind: Any) -> bool:
    return "__pydantic_validator__" in vars(kind)


@cached
def _init_vars(kind: Any) -> Dict[str, Any]:
    hints = hints_of_class(kind)
    return {name: getattr(hints[name], "type", Any) for name in kind.__dataclass_fields__
            if hints.get(name) is dataclasses.InitVar or isinstance(hints.get(name), dataclasses.InitVar)}


def _aliases(kind: Any, name: str) -> List[str]:
    info = getattr(kind, "__pydantic_fields__", {}).get(name)
    alias = info and (info.validation_alias or info.alias)
    return [each for each in getattr(alias, "choices", [alias]) if isinstance(each, str)]


@cached
def input_shape(shape: Record) -> Record:
    """What a caller passes for a record: also its InitVars, and not necessarily the fields that it derives."""
    kind = shape.kind
    if not has_constructor(kind):
        return shape

    def fields() -> Iterator[Field]:
        for name, each in shape.fields.items():
            yield each._replace(is_required=each.is_required and not is_set_later(kind, name) and not (
                _is_of_pydantic(kind) and not kind.__pydantic_fields__[name].is_required()),
                aliases=tuple(_aliases(kind, name)), constraints=None if _is_of_pydantic(kind) else each.constraints)
        for name, hint in _init_vars(kind).items():
            yield field_of(kind.__name__, name, hint, None, kind.__dataclass_fields__[name])
    return Record(kind, False, fields, rewrites_input=_is_of_pydantic(kind))


def built(kind: Any, parts: Dict[str, Any]) -> Any:
    """@param parts: the values of the fields of `input_shape`; @raises Exception: whatever the class raises"""
    if _is_of_pydantic(kind):
        return _validated(kind, parts)
    made = object.__new__(kind)  # a class may have an __init__ of its own, with other parameters
    for field in dataclasses.fields(kind):
        if field.name in parts:
            object.__setattr__(made, field.name, parts[field.name])
        elif field.init or field.default is not dataclasses.MISSING or field.default_factory is not dataclasses.MISSING:
            object.__setattr__(made, field.name, default_of(kind, field.name))
    made.__post_init__(*(parts[name] if name in parts else default_of(kind, name) for name in _init_vars(kind)))
    return made


def _validated(kind: Any, parts: Dict[str, Any]) -> Any:
    with invalid_if_refused(kind.__name__):
        made = kind(**{(_aliases(kind, name) or [name])[0]: each for name, each in parts.items()
                       if not is_set_later(kind, name)})
    for name, each in parts.items():
        if is_set_later(kind, name) and not (hasattr(kind, "__post_init__") and hasattr(made, name)):
            object.__setattr__(made, name, each)
    return made
