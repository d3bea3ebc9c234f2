"""The keys and values of entries as they are stored, with the limits of a host."""
import base64
import copy
import dataclasses
import datetime
import decimal
import enum
import functools
import json
import math
import uuid
from json.encoder import encode_basestring
from typing import Any, Callable, NamedTuple, Optional, Tuple

from ...errors import BadArguments, TooLarge, Unavailable
from ..data.copied_notes import convert_with_notes
from ..data.flat import flat_record
from ..data.forms import PLAIN, plain_number
from ..data.places import section
from ..data.reading import Misfit, Reader, reason
from ..data.unset import NOTED, within_limit
from ..data.values import Writer
from .entry_pages import Stored

LONGEST_KEY, LARGEST_VALUE, DEEPEST_JSON = 1_024, 1 << 20, 64
_MOST_EXACT = 2 ** 53 - 1  # of JSON's numbers
_JSON = json.JSONEncoder(ensure_ascii=False, separators=(",", ":"), check_circular=False)
_IMMUTABLE = (enum.Enum, decimal.Decimal, uuid.UUID, datetime.date, datetime.time, datetime.timedelta)


class EntryForm(NamedTuple):
    """What a class declares of its entries with one name."""

    name: str
    owner: str  # the name of the class
    version: int  # of the class
    keys: type
    values: Any  # their annotation
    upgrade: Optional[Callable[[int, Any], Any]]
    downgrade: Optional[Callable[[int, Any], Any]] = None

    def __str__(self) -> str:
        return "'%s' of %s" % (self.name, self.owner)

    def entry(self, key: Any) -> str:
        return "the entry %.100r in %s" % (key, self)

    def key(self, given: Any) -> Any:
        """Raises if no entry can have this key."""
        key = given if type(given) is self.keys else plain_number(given)
        if type(key) is not self.keys:
            raise TypeError("a key of the entries %s is of the type %s, not %s; convert it"
                            % (self, self.keys.__name__, type(key).__name__))
        if isinstance(key, int) and not -2 ** 63 <= key < 2 ** 63:
            raise BadArguments("a key of the entries %s has more than 64 bits; use text for such keys" % (self,))
        if isinstance(key, str):
            try:
                size = len(key.encode())
            except UnicodeEncodeError:
                raise BadArguments("a key of the entries %s has half of a surrogate pair; remove it"
                                   % (self,)) from None
            if size > LONGEST_KEY:
                raise TooLarge("a key of the entries %s has %d bytes as UTF-8, and the limit is %d; use a hash of it, "
                               "and keep the text in the value" % (self, size, LONGEST_KEY))
        return key

    def data(self, key: Any, value: Any) -> Any:
        """A copy of the value. @raises TypeError: if it would not come back"""
        if value is None:
            raise TypeError("%s cannot be None; to remove it, use del or pop()" % self.entry(key))
        try:
            return self._written(value)
        except TypeError as error:
            raise TypeError("%s cannot be stored: %s" % (self.entry(key), error)) from None

    def _written(self, value: Any) -> Any:
        if type(value) is self.values:
            if self.values in PLAIN:
                return value
            if (flat := flat_record(self.values)) and flat.fits(data := vars(value).copy()):
                return data
        return within_limit(lambda left_out: Writer(left_out=left_out).write(value, self.values), NOTED)

    def weigh(self, key: Any, data: Any) -> int:
        """What a change counts for. @param data: None to remove the entry; @raises TooLarge: if it cannot be stored"""
        of_key = 1 + (len(key.encode()) if isinstance(key, str) else (max(key, ~key).bit_length() + 7) // 8)
        if data is None:
            return of_key
        if (size := _size_if_simple(data)) and size <= LARGEST_VALUE:
            return of_key + size
        tagged = _tagged(data)
        size = len(_JSON.encode(tagged).encode(errors="backslashreplace"))
        if size > LARGEST_VALUE:
            raise TooLarge("%s has %d bytes as JSON, and the limit is %d; divide it among several entries"
                           % (self.entry(key), size, LARGEST_VALUE))
        if size > 2 * DEEPEST_JSON and _depth(tagged) > DEEPEST_JSON:
            raise TooLarge("%s is nested more than %d levels deep as JSON; make it flatter"
                           % (self.entry(key), DEEPEST_JSON))
        return of_key + size

    def require_readable(self, key: Any, data: Any, kind: Any) -> None:
        """A class must not store what it would decline in its next call."""
        if (flat := flat_record(self.values)) and flat.fits(data):
            return
        try:
            Reader(kind, is_new=True).read(data, self.values, section("entries", self.name))
        except Misfit as misfit:
            raise TypeError("%s cannot be stored: %s" % (self.entry(key), misfit)) from None

    def value(self, stored: Stored, reader: Reader) -> Tuple[Any, Any]:
        """With its data as this class would store it; None for that if the value cannot change.

        @raises Unavailable: as for a state, because another version of the class may take it"""
        data = stored["value"]
        try:
            if stored["version"] > self.version:
                raise TypeError("this class has version %d" % self.version)
            if stored["version"] < self.version and self.upgrade is not None:
                data = convert_with_notes(functools.partial(self.upgrade, stored["version"]), copy.deepcopy(data))
            elif stored["version"] < self.version and not reader.only_looks:
                self._refuse_if_upgrade_is_gone(stored["version"], reader)
            value = reader.read(data, self.values, section("entries", self.name))
            if value is None:
                raise TypeError("it has become None")
            return value, None if is_immutable(value) else self._written(value)
        except Exception as error:  # whatever the class does
            raise Unavailable("%s has version %d, and cannot be read (%s); run the class that has stored it, or "
                              "raise the version and convert it with Entries.upgrade_with(). It is unchanged"
                              % (self.entry(stored["key"]), stored["version"], reason(error))) from error

    def _refuse_if_upgrade_is_gone(self, stored: int, reader: Reader) -> None:
        """Old units would be read as new ones. Java has the rule in ClassSchema.anyUpgrades."""
        if any(stored < each.get("version", 1) <= self.version and self.name in each.get("entries", ())
               and self.name not in each.get("entries_as_stored", (self.name,)) for each in reader.others_at(None)):
            raise TypeError("the entries '%s' of version %d were converted once, and the class no longer has their "
                            "upgrade. Put one back, even if it only returns the value" % (self.name, stored))


def is_immutable(value: Any) -> bool:
    """False unless it is certain."""
    if type(value) in PLAIN or isinstance(value, _IMMUTABLE):
        return True
    if isinstance(value, (tuple, frozenset)):
        return all(map(is_immutable, value))
    return bool(getattr(getattr(value, "__dataclass_params__", None), "frozen", False)) and all(
        is_immutable(getattr(value, field.name)) for field in dataclasses.fields(value))


def _size_if_simple(data: Any) -> int:
    """The bytes in the JSON of a record that has only ASCII text and small whole numbers. 0 for any other data."""
    if type(data) is not dict or not data:
        return 0
    size = 1
    for name, part in data.items():
        if type(name) is not str or not (name.isascii() and name.isidentifier()):
            return 0
        if type(part) is str and part.isascii():
            size += len(name) + 4 + len(encode_basestring(part))
        elif type(part) is int and abs(part) <= _MOST_EXACT:
            size += len(name) + 4 + len(str(part))
        else:
            return 0
    return size


def _tagged(data: Any) -> Any:
    """With the tags that the JSON of a host has."""
    kind = type(data)
    if kind is dict and all(type(key) is str for key in data):
        return {"$" + key if key[:1] == "$" else key: _tagged(item) for key, item in data.items()}
    if kind is dict:
        return {"$dict": [[_tagged(key), _tagged(item)] for key, item in data.items()]}
    if kind in (list, tuple, set, frozenset):
        items = [_tagged(item) for item in data]
        return items if kind is list else {"$" + kind.__name__: items}
    if kind is bytes:
        return {"$bytes": base64.b64encode(data).decode()}
    if kind is int and abs(data) > _MOST_EXACT or kind is float and not math.isfinite(data):
        return {"$" + kind.__name__: str(data)}
    return data


def _depth(tagged: Any) -> int:
    if type(tagged) not in (dict, list):
        return 0
    return 1 + max(map(_depth, tagged.values() if type(tagged) is dict else tagged), default=0)
