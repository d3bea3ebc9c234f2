"""Decides how the unset fields of a pydantic model stay unset in its data.

Their values are stored with a note. Where that is impossible, and in the call of a client, they are left
out. Both apply only to a field with a default that every process has, and that a search finds in the schema."""
import collections
import contextlib
import contextvars
import functools
import marshal
from typing import Any, Callable, Dict, Iterator, List, Literal, Optional, Tuple, TypeVar, get_origin

from ...notes import note_of
from ...outages import tell
from .columns import Column
from .defaults import fixed_default
from .forms import PLAIN, LeftOut
from .models import Noting, comes_back, left_out_in, not_given
from .shapes import ANYTHING, MISSING, Alias, Choice, Constants, Items, Pairs, Record, Scalar, Shape
from .shapes import is_model, is_typed_dict, shape_of
from .values import cached

T = TypeVar("T")
_MOST_BYTES = 1_000_000  # a little below the limit of a state, an entry and a call
_times_noted = contextvars.ContextVar("holdfast times noted", default=0)


def within_limit(write: Callable[[Optional[LeftOut]], T], left_out: Optional[LeftOut]) -> T:
    """What fits only without its unset fields must still be stored."""
    before = _times_noted.get()
    data = write(left_out)
    if _times_noted.get() == before or _is_small(data):
        return data
    _tell_of_size()
    return write(every_unset)


def _is_small(data: Any) -> bool:
    with contextlib.suppress(ValueError):  # a call may have instances
        if len(marshal.dumps(data, 2)) < _MOST_BYTES // 2:
            return True
    return len(ascii(data)) < _MOST_BYTES


@functools.lru_cache(maxsize=None)
def _tell_of_size() -> None:
    tell("a value of an actor is too large to be stored with the unset fields of its models, so they will follow a "
         "change of their defaults. Keep less in one state, entry or call")


def every_unset(model: Any) -> Iterator[str]:
    given, own = model.__pydantic_fields_set__, vars(model)
    for name, default in _defaults(type(model)).items():
        if name not in given and name in own and _is_default(own[name], default):
            yield name


def _is_default(value: Any, default: Any) -> bool:
    """A method may have changed it in place."""
    return type(value) is type(default) and value == default and not getattr(value, "__pydantic_fields_set__", None)


class _Notes:
    """Goes through models and their data side by side."""

    def __init__(self, by_alias: bool, tries_each: bool) -> None:
        self._by_alias, self._tries_each = by_alias, tries_each
        self.found: Dict[int, Tuple[Dict[str, Any], str]] = {}

    def visit(self, value: Any, data: Any, shape: Shape) -> None:
        """Passes over a value of another shape, so each member of a union can be tried."""
        if type(value) in PLAIN:
            return
        if isinstance(shape, Record):
            if type(value) is shape.kind or type(value) is dict and is_typed_dict(shape.kind):
                self._record(value, dict(zip(shape.fields, data)) if type(data) is list else data, shape)
        elif isinstance(shape, Choice):
            for member in shape.members:
                self.visit(value, data, member)
        elif isinstance(shape, Alias):
            self.visit(value.root if type(value) is shape.kind else value, data, shape.target)
        elif isinstance(shape, Items) and isinstance(value, (list, tuple, collections.deque)):
            for at, (item, its) in enumerate(zip(value, data)):
                self.visit(item, its, shape.items[min(at, len(shape.items) - 1)])
        elif isinstance(shape, Pairs) and isinstance(value, dict):
            for item, its in zip(value.values(), data.values()):
                self.visit(item, its, shape.values)
        elif shape is ANYTHING and left_out_in(value, not_given):  # most serializers keep the structure
            own = shape_of(type(value))
            if type(data) is {Record: dict, Pairs: dict, Items: list}.get(type(own)) and (
                    isinstance(own, Record) or len(data) == len(value)):
                self.visit(value, data, own)
            elif left_out_in(value, every_unset):
                raise TypeError("a serializer decides where the fields of a model are")

    def _record(self, value: Any, data: Dict[str, Any], shape: Record) -> None:
        nested, defaults, takes_note = _plan(shape, self._by_alias)
        for attribute, name, inner in nested:
            if name in data:
                self.visit(value[attribute] if type(value) is dict else getattr(value, attribute), data[name], inner)
        if not defaults or id(data) in self.found:
            return
        given, own, names = value.__pydantic_fields_set__, vars(value), []
        for attribute, name, default in defaults:
            if attribute not in given:
                part = own[attribute]
                is_default = part is default and type(part) in PLAIN or _is_default(part, default)
                if is_default and part is not None and self._tries_each and not _can_be_given(value, attribute):
                    del data[name]
                    continue
                if is_default and (part is None or not takes_note):  # no reader can then take a patch to erase it
                    del data[name]
                elif name not in data:
                    raise KeyError(name)
                if takes_note and (is_default or _is_frozen(part)):  # which is the default of an earlier version
                    names.append(name)
        if names:
            self.found[id(data)] = data, note_of(names)


def _can_be_given(model: Any, attribute: str) -> bool:
    """No default is validated, so one such as Field("", min_length=1) may only stand for the lack of a value."""
    return comes_back(model, lambda each: set(every_unset(each)) - {attribute if each is model else None})


@functools.lru_cache(maxsize=None)
def _plan(shape: Record, by_alias: bool) -> Tuple[List[Tuple[str, str, Shape]], List[Tuple[str, str, Any]], bool]:
    """The fields that may have models, those that may stay unset, and whether a note can name them."""
    fields = [(each.attribute, each.name if by_alias else each.attribute, each.shape)
              for each in shape.fields.values() if not each.is_excluded]
    defaults = _defaults(shape.kind) if is_model(shape.kind) else {}
    return ([each for each in fields if not isinstance(each[2], (Scalar, Constants))],
            [(attribute, name, defaults[attribute]) for attribute, name, _ in fields if attribute in defaults],
            "," not in "".join(shape.fields))


def _is_frozen(value: Any) -> bool:
    try:
        hash(value)
        return not getattr(value, "__pydantic_fields_set__", None)
    except TypeError:
        return False


def _prepare(models: Column, data: Column, by_alias: bool, tries_each: bool) -> List[Tuple[Dict[str, Any], str]]:
    notes, shape = _Notes(by_alias, tries_each), shape_of(type(models[0]))
    for model, its in zip(models, data):
        notes.visit(model, its, shape)
    _times_noted.set(_times_noted.get() + 1)
    return list(notes.found.values())


NOTED = Noting(every_unset, _prepare)


@cached
def _defaults(kind: Any) -> Dict[str, Any]:
    """Without the fields that say which member of a union a model is."""
    shape = shape_of(kind)
    return {field.attribute: default for field in (shape.fields.values() if isinstance(shape, Record) else ())
            if (default := fixed_default(field, kind)) is not MISSING
            and not _is_tag(kind.model_fields[field.attribute].annotation)}


def _is_tag(hint: Any) -> bool:
    return get_origin(hint) is Literal and len(hint.__args__) == 1
