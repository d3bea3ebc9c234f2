"""Tries what a class makes of stored values, and stores nothing. A trial has the form of Java's `Trial`."""
import copy
from functools import partial
from typing import Any, Callable, Dict, List, Optional

from ..errors import Unavailable
from . import split, turns
from .calls import UNKNOWN, Mismatch
from .data.copied_notes import convert_with_notes
from .data.reading import Reader
from .entries import declared
from .round_trips import downgrades, trip_of_entry, trip_of_state

Data = Dict[str, Any]


def objecting(severity: str, *reasons: str) -> Data:
    """The trial of a value that was not converted."""
    return {"objections": [{"severity": severity, "reason": each} for each in reasons], "version": 0, "read": None,
            "upgraded": False, "probes": [], "back": None}


class Trials:
    def __init__(self, reader: Reader, wanted: int = 0) -> None:
        """@param wanted: the version that a migration would store; 0 for that of the class"""
        self._reader, self._kind, self._own = reader, reader.kind, reader.kind._version
        self._wanted = wanted or self._own

    def of(self, name: str, version: int, stored: Any) -> Data:
        """@param name: of the entries; empty for a state"""
        if name and name not in declared(self._kind):
            text = "the class does not declare the entries '%s'" % name
            return objecting("note", text) if version < self._own else objecting(
                "stuck", text + "; declare them, or raise its version to do without them")
        trial = self._attempt(lambda: self._read(name, version, copy.deepcopy(stored)))
        if trial["read"] is None:
            return trial
        upgrade = declared(self._kind)[name].upgrade if name else object.__new__(self._kind).upgrade
        trial.update(version=self._own, upgraded=upgrade is not None and version < self._own)
        if upgrade is not None and 1 < version < self._own:  # an upgrade that refuses a version heeds it
            trial["probes"] = self._attempt(lambda: [
                self._read(name, self._own, convert_with_notes(partial(upgrade, told), copy.deepcopy(stored)))
                for told in (version - 1, self._own)])["read"] or []
        if downgrades(self._kind):
            known = version, *(each.get("version", 1) for each in self._reader.others_at(None))
            earlier = self._wanted if self._wanted < self._own else max(
                (each for each in known if each < self._own), default=0)
            trial["back"] = self._back(name, earlier, trial["read"]) if earlier else None
        return trial

    def of_call(self, name: str, args: Any, names: Optional[List[str]], slot: Any, tasks: Optional[Data]) -> Data:
        """@param slot: of an outcome that has not come yet; @param tasks: by any name; None for an operation"""
        def read() -> None:
            task = None if tasks is None else turns.task_for(name, tasks, self._reader)
            method = turns.method_for(name, self._reader) if tasks is None else task and task.method
            if method is None:
                raise Mismatch("the %s '%s' is gone; keep it, or mark its successor @holdfast.Formerly(\"%s\")"
                               % ("operation" if tasks is None else "task", name, name))
            if slot is not None:
                args[slot] = UNKNOWN
            method.received(*split(args or []), self._reader, names)

        return self._attempt(read)

    def _attempt(self, read: Callable[[], Any]) -> Data:
        try:
            with self._reader.rules.collecting() as risks:
                value = read()
            return dict(objecting("loss", *risks), read=value)
        except Exception as error:  # whatever a class does
            return objecting("stuck", reason_of(error))

    def _read(self, name: str, version: int, data: Any) -> Any:
        if not name:
            return turns.load(object.__new__(self._kind), version, data, self._reader)
        form = declared(self._kind)[name]
        return form.data("", form.value({"key": "", "version": version, "value": data}, self._reader)[0])

    def _back(self, name: str, version: int, original: Any) -> Data:
        trip = partial(trip_of_entry, declared(self._kind)[name], "", version, self._reader) if name else partial(
            trip_of_state, self._kind, version, self._reader)

        def trips() -> List[Any]:
            stored, once = trip(original)
            return [stored, once] if once == original else [stored, once, trip(once)[1], trip(original)[1]]

        done = self._attempt(trips)
        stored, *values = done["read"] or [None]
        return {"version": version, "stored": stored, "values": values,
                "failure": None if values else done["objections"][0]["reason"]}


def reason_of(error: Exception) -> str:
    """Without what only concerns a call that was really made."""
    if isinstance(error, Mismatch):
        return error.why
    if isinstance(error, turns.Unfit):
        return "each needs %s" % error
    return str(error).replace("the entry ''", "an entry", 1) if isinstance(error, Unavailable) else repr(error)
