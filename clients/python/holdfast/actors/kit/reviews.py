"""Decides what the trial of a value shows, and which of that is wrong or doubtful.

Java's `Reviewer` has the same rule, and `ChangeReportTest` holds both to the same cases."""
from typing import Any, Iterator, List, NamedTuple, Optional

from .. import split
from ..data.drift import drift_in
from ..data.places import Schema
from ..trials import Data
from .amounts import amounts_in, changed_by
from .field_diff import (ABSENT, ANYTHING, CHANGED, DROPPED, NAME_REUSED, NEW_DEFAULT, RESET, Declared, FieldChange,
                         FieldPlace, between, of_meaning, shown)

REPLACED, NO_UPGRADE, CONVERTED_AGAIN = "is replaced", "has no upgrade", "is converted again"
FAILS, DRIFTS = "fails", "drifts"
LOSSES = RESET, DROPPED
LOSS, WARNING, CAUTION, NOTE = range(4)  # the worst first
_LONGEST_FAILURE = 300


class Observed(NamedTuple):
    """It counts as reset if `reset_after` different values all become the same one; 0 is never."""

    field: str
    effect: str
    back_to: int
    severity: int
    example: List[str]
    reset_after: int = 0


def _observed(change: FieldChange, severity: int, effect: str = "", back_to: int = 0,
              may_reset: bool = False) -> Observed:
    before, after = change.before, change.after
    reset_after = 0 if not may_reset or change.effect != CHANGED else (
        2 if after and after != change.place.own.default() else int(bool(before or after)))
    return Observed(change.place.path or "state", effect or change.effect, back_to, severity,
                    [shown(each) for each in (before, after) if each is not ABSENT], reset_after)


def _calls_in(schema: Schema) -> Data:
    return {**schema["tasks"], **schema["operations"]}


def _parameters(schema: Schema, name: str) -> Optional[Declared]:
    return next((Declared(call["parameters"], schema, own) for own, call in _calls_in(schema).items()
                 if name in (own, *call.get("x-formerly", ()))), None)


def _values(schema: Schema, name: str) -> Optional[Declared]:
    node = schema["entries"].get(name) if name else schema["state"]
    return None if node is None else Declared(node, schema)


class Reviewer:
    def __init__(self, schema: Schema, known: List[Schema]) -> None:
        """@param known: the schemas that the type has had, the running one last"""
        self._next, self._others, self._has_run = schema, [each for each in known if each != schema], schema in known

    def of_call(self, name: str, args: Any, names: Optional[List[str]]) -> List[Observed]:
        if (own := _parameters(self._next, name)) is None:
            return []
        top = self._top_of_call(name, own)
        running = {} if self._has_run or not self._others else _calls_in(self._others[-1])
        reused = [FieldChange(top, NAME_REUSED, meant, name) for meant, call in running.items()
                  if name in call.get("x-formerly", ()) and _parameters(self._next, meant) not in (None, own)]
        return [_observed(each, WARNING) for each in reused + self._meanings(self._named(top, args, names), top)]

    def _top_of_call(self, name: str, own: Declared) -> FieldPlace:
        return FieldPlace(name, name, own, [found for each in self._others if (found := _parameters(each, name))])

    def _named(self, top: FieldPlace, args: Any, names: Optional[List[str]]) -> Data:
        positional, named = split(args or [])
        written = names or (top.own if self._has_run or not top.others else top.others[-1]).node["properties"]
        return {**named, **dict(zip(written, named.get("*args", positional)))}

    def successor_of(self, name: str, version: int) -> Optional[str]:
        """A later version may do without some entries. New ones in their place may expect their content."""
        if version >= self._next["version"] or name in self._next["entries"]:
            return None
        known = {each for old in self._others if old["version"] == version for each in old["entries"]}
        return min(self._next["entries"].keys() - known, default=None)

    def changed_amount(self, name: str, stored: Any, trial: Data) -> Optional[str]:
        """A field in which the upgrade has changed a number."""
        top = FieldPlace(name, name, _values(self._next, name) or ANYTHING, [])
        return changed_by(between(stored, trial["read"], top)) if trial["upgraded"] else None

    def is_new(self, operation: str) -> bool:
        """Whether it has come with the class's version, so that no call of it can have an earlier unit."""
        own = _parameters(self._next, operation)
        earlier = [each for each in self._others if each["version"] < self._next["version"]]
        return bool(own and earlier) and all(_parameters(self._next, name) != own
                                             for each in earlier for name in each["operations"])

    def passes_amounts(self, name: str, args: Any, names: Optional[List[str]]) -> bool:
        own = _parameters(self._next, name)
        return any(amounts_in(args, ANYTHING)) or own is not None and any(
            amounts_in(self._named(self._top_of_call(name, own), args, names), own))

    def _meanings(self, stored: Any, top: FieldPlace) -> List[FieldChange]:
        """Once the class has run, a constant may be stored in its new meaning."""
        return [each for each in of_meaning(stored, top)
                if not self._has_run or each.effect != NAME_REUSED or isinstance(each.before, dict)]

    def of_value(self, name: str, version: int, stored: Any, trial: Data) -> Iterator[Observed]:
        """@param name: of the entries; empty for a state"""
        if trial["read"] is None:
            return
        top = FieldPlace(name, name, _values(self._next, name) or ANYTHING,
                         [found for each in self._others if (found := _values(each, name))])
        writer, back, upgraded, unrestored = _of_version(top, version), trial["back"], trial["upgraded"], None
        if upgraded and back and back["version"] == version and back["values"]:
            unrestored = [each for each in between(stored, back["stored"], FieldPlace(name, name, writer, []), True)
                          if each.effect in (CHANGED, *LOSSES)
                          and not (each.after is ABSENT and each.before == each.place.own.default())]
        changes = between(stored, trial["read"], top)
        for meaning in self._meanings(stored, top):
            yield from _of_meaning(meaning, changes, upgraded)
        probes = [[(each.place.path, each.after) for each in between(stored, probe, top)] for probe in trial["probes"]
                  if name not in writer.document.get("entries_as_stored", ())]
        for change in changes:
            if change.effect == CHANGED and probes and all((change.place.path, change.after) in its for its in probes):
                yield _observed(change, WARNING, CONVERTED_AGAIN)
            elif unrestored is not None and not any(each.place.overlaps(change.place) for each in unrestored):
                yield _observed(change, NOTE, REPLACED if change.effect in LOSSES else "")
            else:  # without an upgrade, the reader itself objects to a loss
                yield _observed(change, WARNING if upgraded and change.effect in LOSSES and change.before else NOTE,
                                may_reset=upgraded)
        if version < trial["version"] and not upgraded:
            yield Observed(name, NO_UPGRADE, 0, WARNING, [shown(stored)])
        if back:
            yield from _of_downgrade(trial["read"], back, unrestored, top)


def _of_version(top: FieldPlace, version: int) -> Declared:
    return next((each for each in reversed(top.others) if each.document["version"] == version), ANYTHING)


def _of_meaning(meaning: FieldChange, changes: List[FieldChange], upgraded: bool) -> Iterator[Observed]:
    """An upgrade may have dealt with it. Removes the change that the result replaces."""
    there = [each for each in changes if each.place.path == meaning.place.path]
    for each in there if meaning.effect == NEW_DEFAULT else ():
        if each.before is ABSENT and each.after == meaning.after:
            changes.remove(each)
            yield _observed(meaning, WARNING)
    if meaning.effect == NAME_REUSED and not there:
        is_lost = not upgraded and isinstance(meaning.before, dict) and not any(
            each.after in meaning.before.values() for each in changes)
        yield _observed(meaning, LOSS if is_lost else WARNING)


def _of_downgrade(read: Any, back: Data, unrestored: Optional[List[FieldChange]],
                  top: FieldPlace) -> Iterator[Observed]:
    version, values = back["version"], back["values"]
    if not values:
        yield Observed(top.path or "state", FAILS, version, WARNING, [shown(back["failure"], _LONGEST_FAILURE)])
    elif unrestored is not None:
        yield from (_observed(each, WARNING, back_to=version) for each in unrestored)
    else:  # a downgrade may lose detail, and what the earlier version does not have
        for each in between(read, values[0], top._replace(others=[_of_version(top, version)]), True):
            has_room = bool(each.place.others)
            yield _observed(each, WARNING if has_room and each.effect in LOSSES else NOTE, "", version, has_room)
    if values[1:] and drift_in(*values):
        once, twice, repeated = values
        random = {each.place.path for each in between(once, repeated, top)}
        drifts = {each.place.path: each for each in reversed(between(once, twice, top, True))
                  if each.place.path not in random}
        for each in drifts.values() or [FieldChange(top, DRIFTS, once, twice)]:
            yield _observed(each, LOSS, DRIFTS, version)
