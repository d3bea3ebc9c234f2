"""Finds the fields of one value that change. Java's `FieldPlace` and `FieldDiff` have the same rule."""
import re
from typing import Any, Dict, List, NamedTuple, Optional, Tuple

from ...notes import taken_apart
from ..data.drift import drift_in
from ..data.places import Schema, alternatives, tags_of
from ..data.values import TAG

ABSENT: Any = object()
# The effects, by their words in the report.
CHANGED, ADDED, RENAMED, RESET, DROPPED = "changes", "is added", "is renamed", "is reset", "is dropped"
NEW_DEFAULT, NAME_REUSED, SAME_NUMBER = "gets another default", "reuses a former name", "keeps its number"
_COLLECTIONS = list, tuple, set, frozenset
_LONGEST_PATH = 100


def shown(value: Any, longest: int = 40) -> str:
    text = repr(value)
    return text if len(text) <= longest else text[:longest - 3] + "..."


class Declared(NamedTuple):
    """What one version of a class declares about a value. @param name: if it is a field"""

    node: Schema
    document: Schema
    name: Any = None

    def member(self, value: Any) -> Schema:
        """The node without references, and of a union the member that the value is of."""
        found = [each for each in alternatives(self.node, self.document, set()) if each.get("type") != "null"]
        if len(found) > 1 and isinstance(value, dict):
            found = [each for each in found if each.get("type") == "object"
                     and value.get(TAG, "") in (tags_of(each) or [""])]
        elif len(found) > 1:
            found = [each for each in found if each.get("type") == "array" and isinstance(value, _COLLECTIONS)]
        return found[0] if len(found) == 1 else {}

    def fields(self, record: Any) -> List["Declared"]:
        return [Declared(node, self.document, name) for name, node in self.member(record).get("properties", {}).items()]

    def field(self, record: Any, name: Any) -> Optional["Declared"]:
        """By any name that it has or had."""
        return next((each for each in self.fields(record) if name in each.names()), None)

    def names(self) -> List[Any]:
        return [self.name, *self.node.get("x-other-names", ()), *self.formerly()]

    def formerly(self) -> List[Any]:
        return list(self.node.get("x-formerly", ()))

    def default(self) -> Any:
        return self.node.get("default", ABSENT)

    def item(self, container: Any) -> "Declared":
        node = self.member(container)
        return Declared(node.get("items") or node.get("additionalProperties") or {}, self.document)


ANYTHING = Declared({}, {})


class FieldPlace(NamedTuple):
    """`origin` is the path with the stored names. `others` is what other versions declare, the latest last."""

    path: str
    origin: str
    own: Declared
    others: List[Declared]

    def is_record(self, value: Any) -> bool:
        return isinstance(value, dict) and "properties" in self.own.member(value)

    def other_fields(self, record: Any, name: Any) -> List[Declared]:
        return [field for each in self.others if (field := each.field(record, name))]

    def field(self, record: Any, name: Any, stored: Any) -> "FieldPlace":
        return FieldPlace(_join(self.path, _text(name)), _join(self.origin, _text(stored)),
                          self.own.field(record, name) or ANYTHING, self.other_fields(record, stored))

    def item(self, container: Any) -> "FieldPlace":
        return FieldPlace(_join(self.path, "*"), _join(self.origin, "*"), self.own.item(container),
                          [each.item(container) for each in self.others])

    def overlaps(self, other: "FieldPlace") -> bool:
        return all(one == two for one, two in zip(self.origin.split("."), other.origin.split(".")))


def _text(name: Any) -> str:
    return name if isinstance(name, str) and re.fullmatch(r"[\w-]*", name) else shown(name)


def _join(path: str, step: str) -> str:
    return (path + "." + step if path else step)[:_LONGEST_PATH]


class FieldChange(NamedTuple):
    place: FieldPlace
    effect: str
    before: Any
    after: Any


def between(before: Any, after: Any, top: FieldPlace, allows_rounding: bool = False) -> List[FieldChange]:
    diff = _Diff(allows_rounding)
    diff.compare(_without_notes(before), _without_notes(after), top)
    return list(diff.found.values())


def of_meaning(stored: Any, top: FieldPlace) -> List[FieldChange]:
    """What stays stored as it is, but means something else to the new class than to the latest other one."""
    diff = _Diff(False)
    diff.reinterpret(_without_notes(stored), top)
    return list(diff.found.values())


def _without_notes(data: Any) -> Any:
    noted: List[Tuple[Dict[Any, Any], List[str]]] = []
    data = taken_apart(data, noted)
    for record, names in noted:
        record.update({name: record.get(name) for name in names})
    return data


def _is_empty(value: Any) -> bool:
    return value is None or isinstance(value, (str, dict, *_COLLECTIONS)) and not value


class _Diff:
    def __init__(self, allows_rounding: bool) -> None:
        self.found: Dict[Tuple[str, str], FieldChange] = {}
        self._allows_rounding = allows_rounding

    def _add(self, place: FieldPlace, effect: str, before: Any, after: Any) -> None:
        first = self.found.get((place.path, effect))
        if first is None or effect == DROPPED and not first.before:
            self.found[place.path, effect] = FieldChange(place, effect, before, after)

    def compare(self, before: Any, after: Any, place: FieldPlace) -> None:
        if before == after or before is None and after is ABSENT or before != before and after != after:  # two NaNs
            return
        if before is ABSENT or after is ABSENT:
            self._add(place, ADDED if before is ABSENT else DROPPED, before, after)
        elif isinstance(before, dict) and place.is_record(after):
            self._compare_records(before, after, place)
        elif _is_empty(after) and not _is_empty(before):
            self._add(place, RESET, before, after)
        elif isinstance(before, dict) and isinstance(after, dict):
            for key in {**before, **after}:
                self.compare(before.get(key, ABSENT), after.get(key, ABSENT), place.item(after))
        elif not self._allows_rounding or drift_in(before, after, before):
            self._compare_others(before, after, place)

    def _compare_others(self, before: Any, after: Any, place: FieldPlace) -> None:
        if isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
            for old, now in zip(before, after):
                self.compare(old, now, place.item(after))
        elif isinstance(before, _COLLECTIONS) and isinstance(after, _COLLECTIONS) and len(after) < len(before):
            self._add(place.item(after), DROPPED, before, after)
        else:
            self._add(place, CHANGED, before, after)

    def _compare_records(self, old: Dict[Any, Any], now: Dict[Any, Any], place: FieldPlace) -> None:
        added = [name for name in now if name not in old]
        for stored, before in old.items():
            names = [] if stored in now else [(place.own.field(now, stored) or ANYTHING).name, *(
                name for later in place.other_fields(now, stored) for name in later.formerly())]
            name = next((each for each in names if each in added), stored)
            field = place.field(now, name, stored)
            if name != stored:
                added.remove(name)
                self._add(field, RENAMED, {stored: before}, {name: now[name]})
            self.compare(before, now.get(name, ABSENT), field)
        for name in added:
            self.compare(ABSENT, now[name], place.field(now, name, name))

    def reinterpret(self, stored: Any, place: FieldPlace) -> None:
        own = place.own.member(stored)
        if place.is_record(stored):
            for field in place.own.fields(stored):
                self._reinterpret_field(stored, field, place)
        elif own and isinstance(stored, (dict, *_COLLECTIONS)):
            for each in stored.values() if isinstance(stored, dict) else stored:
                self.reinterpret(each, place.item(stored))
        elif stored in own.get("enum", ()) and place.others:
            for former, meant in place.others[-1].member(stored).get("x-former-values", ()):
                if former == stored and meant in own["enum"]:
                    self._add(place, NAME_REUSED, meant, stored)

    def _reinterpret_field(self, record: Dict[Any, Any], field: Declared, place: FieldPlace) -> None:
        name = next((each for each in field.names() if each in record), None)
        if name is None:
            others = [found for latest in place.others[-1:] for each in field.names()
                      if (found := latest.field(record, each)) and not found.node.get("x-omitted")]
            if others:
                self._reinterpret_missing(record, field, others[0], place)
            return
        value, inner = record[name], place.field(record, field.name, name)
        node = field.member(value)
        if name in field.formerly() and node.get("format", node.get("type")) in ("integer", "number", "decimal"):
            if value:
                self._add(inner, SAME_NUMBER, {name: value}, {field.name: value})
        else:
            self.reinterpret(value, inner)

    def _reinterpret_missing(self, record: Dict[Any, Any], field: Declared, other: Declared, place: FieldPlace) -> None:
        name = next((name for name in (other.name, *other.formerly()) if name in record), None)
        former, now = other.default(), field.default()
        if name in place.own.member(record)["properties"]:
            self._add(place.field(record, name, name), NAME_REUSED, {field.name: record[name]}, {name: record[name]})
        elif name is None and ABSENT not in (former, now) and former != now:
            self._add(place.field(record, field.name, field.name), NEW_DEFAULT, former, now)
