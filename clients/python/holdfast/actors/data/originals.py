"""Remembers during one call which data each record of a long list or dict was read from. A record that the method has
left alone keeps that data, so it is not written, checked and compared again.

This covers dataclasses and pydantic models whose fields cannot change in place. Such a record is unchanged if each
field still has the very same object."""
import dataclasses
import datetime
import decimal
import enum
import inspect
import itertools
import operator
import typing
import uuid
from typing import Any, Dict, List, Optional

from .columns import Column, types_in
from .forms import PLAIN, Convert
from .models import are_just_their_fields
from .values import attributes, cached

LEAST_RECORDS = 8  # fewer are faster to write again
_IMMUTABLE = PLAIN | {decimal.Decimal, uuid.UUID, datetime.datetime, datetime.date, datetime.time, datetime.timedelta}


class Originals:
    """The records of one attribute, as they were before the method."""

    def __init__(self, value: Any, data: Any) -> None:
        """@param data: what writing the value is certain to give"""
        self._data, self._keys = data, list(value) if type(value) is dict else []
        self._records = _items(value)  # which stay alive, so that no other object gets one of their ids
        self._kind = type(self._records[0])
        self._names = list(getattr(self._records[0], "__dict__", ()))
        self._fields = self._fields_now()

    def can_tell_changes(self) -> bool:
        return self._fields is not None and all(
            isinstance(kind, enum.EnumMeta) for column in self._fields for kind in types_in(column) - _IMMUTABLE)

    def _fields_now(self) -> Optional[List[Column]]:
        """A column for each field. None if a record has anything else that the writer would look at."""
        records, names = self._records, self._names
        if not names or types_in(records) != {self._kind} or not (
                names == list(attributes(self._kind)) if dataclasses.is_dataclass(self._kind)
                else are_just_their_fields(records)):
            return None
        own = list(map(operator.attrgetter("__dict__"), records))
        try:
            columns = [list(map(operator.itemgetter(name), own)) for name in names]
        except KeyError:
            return None
        return columns if sum(map(len, own)) == len(names) * len(own) else None

    def _unchanged(self) -> Dict[int, Any]:
        """The data of the unchanged records, by their ids."""
        now = self._fields_now()
        if now is None or self._fields is None:
            return {}
        found = dict(zip(map(id, self._records), _items(self._data)))
        for column, before in zip(now, self._fields):
            for record in itertools.compress(self._records, map(operator.is_not, column, before)):
                found.pop(id(record), None)
        return found

    def written(self, value: Any, hint: Any, write: Convert) -> Any:
        """Gives what `write(value, hint)` would. If nothing has changed, that is the original data itself."""
        if type(value) is not type(self._data):
            return write(value, hint)
        value = value.copy()  # another thread must not change it between the steps
        items = _items(value)
        # A record that is there twice is written the second time, because no two parts of a state may be one object.
        kept = list(map(self._unchanged().pop, map(id, items), itertools.repeat(None)))
        if _are_same(kept, _items(self._data)) and (type(value) is list or _are_same(list(value), self._keys)):
            return self._data
        rest = write(_like(value, [item if data is None else None for item, data in zip(items, kept)]), hint)
        if type(rest) is not type(value) or len(rest) != len(value):  # as with keys that are records
            return write(value, hint)
        return _like(rest, [new if data is None else data for new, data in zip(_items(rest), kept)])


def originals_of(actor: Any, stored: Dict[str, Any], loaded: Dict[str, Any]) -> Dict[str, Originals]:
    """By attribute. @param loaded: has the very components of `stored` that the actor would write as they are"""
    if _may_change_while_loaded(type(actor)):
        return {}
    found = {}
    for name, data in loaded.items():
        if type(data) in (list, dict) and len(data) >= LEAST_RECORDS and data is stored.get(name) and (
                typing.get_origin(attributes(type(actor)).get(name)) is type(data)):
            originals = Originals(getattr(actor, name), data)
            if originals.can_tell_changes():
                found[name] = originals
    return found


@cached
def _may_change_while_loaded(kind: Any) -> bool:
    """A property of the state may sort or edit another attribute, whose records then no longer match their data."""
    return kind.__getattribute__ is not object.__getattribute__ or any(
        inspect.isdatadescriptor(inspect.getattr_static(kind, name, None)) for name in attributes(kind))


def _items(collection: Any) -> Column:
    return list(collection.values() if type(collection) is dict else collection)


def _like(collection: Any, items: Column) -> Any:
    return dict(zip(collection, items)) if type(collection) is dict else items


def _are_same(one: Column, other: Column) -> bool:
    return len(one) == len(other) and all(map(operator.is_, one, other))
