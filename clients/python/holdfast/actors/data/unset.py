"""Decides which unset fields of a pydantic model are left out of its data, so that they stay unset.

A field is left out only if it holds a default that every process has, and that a search finds in the schema."""
import functools
from typing import Any, Dict, Iterable, Iterator, Literal, get_origin

from .defaults import fixed_default
from .forms import LeftOut
from .rules import Rules
from .shapes import MISSING, Record, shape_of
from .values import cached


def left_out_by(rules: Rules) -> LeftOut:
    """For states and entries. Programs may read those of a class that is not strict without the class, and expect
    every field."""
    return every_unset if rules.is_strict else functools.partial(_none_with_warning, rules)


def left_out_of_calls(is_strict: bool) -> LeftOut:
    """A call may wait through a deployment that changes a default. Without the mark it keeps its values, except for
    the None with which a patch would erase something."""
    return every_unset if is_strict else _unset_none


def every_unset(model: Any) -> Iterator[str]:
    given, own = model.__pydantic_fields_set__, vars(model)
    for name, default in _defaults(type(model)).items():
        if name not in given and name in own and type(own[name]) is type(default) and own[name] == default and not (
                getattr(own[name], "__pydantic_fields_set__", None)):  # a method may have changed it in place
            yield name


def _unset_none(model: Any) -> Iterable[str]:
    return [name for name in every_unset(model) if vars(model)[name] is None]


def _none_with_warning(rules: Rules, model: Any) -> Iterable[str]:
    if _is_patch(type(model)) and _unset_none(model):
        rules.warn("the unset fields of %s are stored as None, and then count as set. If it is a patch, store "
                   "model_dump(exclude_unset=True)" % type(model).__name__, "they stay unset")
    return ()


@cached
def _is_patch(kind: Any) -> bool:
    return not any(each.is_required() for each in kind.model_fields.values())


@cached
def _defaults(kind: Any) -> Dict[str, Any]:
    """Without the fields that say which member of a union a model is."""
    shape = shape_of(kind)
    return {field.attribute: default for field in (shape.fields.values() if isinstance(shape, Record) else ())
            if (default := fixed_default(field, kind)) is not MISSING
            and not _is_tag(kind.model_fields[field.attribute].annotation)}


def _is_tag(hint: Any) -> bool:
    return get_origin(hint) is Literal and len(hint.__args__) == 1
