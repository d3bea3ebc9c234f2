"""Converts stored values for `holdfast migrate`, and downgrades all that a class stores before its rollback."""
import copy
from functools import partial
from typing import Any, Callable, Dict, List, Sequence

from ..errors import Unavailable
from .conversions import CONVERT, converted
from .data.drift import DriftingConversion, steady
from .data.places import OtherSchemas
from .data.reading import Reader, reason
from .entries import declared
from .entries.entry_pages import Stored
from .fingerprints import fingerprint
from .round_trips import downgrades, trip_of_entry, trip_of_state
from .trials import Trials
from .turns import MEND, Outcome, Unfit, load

MIGRATE = "$migrate"  # the method by which the host has a state and some entries converted
VERSION = "$version"  # the one by which it looks for the latest class among the workers


def outcome_of(kind: Any, turn: Dict[str, Any], args: Sequence[Any], others: OtherSchemas,
               run: Callable[[], Outcome]) -> Outcome:
    """The outcome of a turn, in the version that its type stores. @param run: runs any other method than the above"""
    if turn["method"] == VERSION:
        if kind._version <= turn["version"]:
            raise Unfit("a class of %s with a later version than %d" % (kind._type, turn["version"]))
        return Outcome({"version": kind._version, "downgrades": downgrades(kind), **identity(kind)}, None, [])
    if turn["method"] == CONVERT:
        return Outcome(converted(kind, turn["version"], args[0], others), None, [])
    stored = (turn.get("versions") or {}).get("stored", 0)
    if turn["method"] == MIGRATE and args[2:]:
        _require_stores(kind, turn, args[0], args[1], stored)
        trials = Trials(Reader(kind, others), args[0])
        return Outcome([trials.of("", turn["version"], turn["state"]), *(
            trials.of(name, each["version"], each["value"]) for name, own in args[1].items() for each in own)],
            None, [])
    if turn["method"] == MIGRATE:
        return Outcome(None, migrated(kind, turn, args[0], args[1], stored, others), [])
    if not stored or version_to_store(kind, stored) == kind._version:
        return run()
    before = copy.deepcopy(turn["state"]) if turn["version"] == kind._version else {}
    outcome = run()
    if (effects := outcome.effects) is None:
        return outcome
    if effects["state"] is None and effects.get("entries"):  # changed entries need a state of their version
        effects["state"] = load(object.__new__(kind), turn["version"], before, Reader(kind, others))
    try:
        return outcome._replace(effects=downgraded(kind, effects, stored, others))
    except TypeError as error:
        if turn["method"] == MEND:
            raise
        raise Unfit("code that can read and store these values (%s)" % error, "call") from error


def identity(kind: Any) -> Dict[str, Any]:
    """What lets a host recognise the class after a restart. Only a class that can begin a rollback needs that."""
    return {"fingerprint": fingerprint(kind)} if downgrades(kind) else {}


def version_to_store(kind: Any, stored: int) -> int:
    """@param stored: the version that a migration has chosen; 0 for none"""
    return stored if 0 < stored < kind._version and downgrades(kind) else int(kind._version)


def _require_stores(kind: Any, turn: Dict[str, Any], wanted: int, entries: Dict[str, List[Stored]],
                    stored: int) -> None:
    latest = max([turn["version"], *(each["version"] for own in entries.values() for each in own)])
    if wanted and (wanted != version_to_store(kind, stored) or stored and latest > kind._version):
        raise Unfit("a class of %s that converts version %d to %d" % (kind._type, latest, wanted))


def migrated(kind: Any, turn: Dict[str, Any], wanted: int, entries: Dict[str, List[Stored]], stored: int,
             others: OtherSchemas) -> Dict[str, Any]:
    """The effects that store the state of the turn anew, and those of the entries that the class declares.

    @param wanted: the version; 0 if an operator has edited the entries, and any version will do
    @raises TypeError: if a value cannot be converted"""
    _require_stores(kind, turn, wanted, entries, stored)
    reader = Reader(kind, others, is_edit=not wanted)
    try:
        state = load(object.__new__(kind), turn["version"], turn["state"], Reader(kind, others))
        changes = [{"name": name, "cleared": False, "removed": [],
                    "put": [[each["key"], form.data(each["key"], form.value(each, reader)[0])] for each in own]}
                   for name, own in entries.items() if (form := declared(kind).get(name))]
    except Unfit as unfit:
        raise TypeError("it needs %s" % unfit) from unfit
    except Unavailable as unreadable:
        raise TypeError(str(unreadable)) from unreadable
    return downgraded(kind, {"deleted": False, "version": kind._version, "state": state, "reminders": [],
                             "cancelled": [], "to_actors": [], "entries": changes}, stored, others)


def downgraded(kind: Any, effects: Dict[str, Any], stored: int, others: OtherSchemas) -> Dict[str, Any]:
    """The class serves until it is rolled back, so each result is also read back. @raises TypeError: if that fails"""
    if version_to_store(kind, stored) == kind._version:
        return effects
    reader = Reader(kind, others)
    try:
        result = dict(effects, version=stored)
        if effects["state"] is not None:
            result["state"] = steady(partial(trip_of_state, kind, stored, reader), effects["state"], "the state")
        if "entries" in effects:
            result["entries"] = [dict(each, put=[
                [key, steady(partial(trip_of_entry, declared(kind)[each["name"]], key, stored, reader), data,
                             "the entries %r" % each["name"])]
                for key, data in each["put"]]) for each in effects["entries"]]
        return result
    except Exception as error:  # whatever downgrade() does
        failure = DriftingConversion if isinstance(error, DriftingConversion) else TypeError
        raise failure("%s cannot downgrade to version %d (%s); correct the downgrade, or let the type store its own "
                      "version with 'holdfast migrate %s/'"
                      % (kind.__name__, stored, reason(error), kind._type)) from error
