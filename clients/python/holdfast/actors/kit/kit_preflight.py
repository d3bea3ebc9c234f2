"""What the test kit does in the place of `holdfast preflight`, for one type."""
import copy
from typing import Any, Dict, List, Optional, Tuple

from ...actor_names import defined_tasks
from .. import turns
from ..data.reading import Reader
from ..entries import declared
from ..schemas import schema_of
from ..trials import Trials, objecting
from .field_diff import shown
from .kit_entries import KitEntries
from .kit_schemas import KitSchemas
from .letters import Letter
from .report import Findings, Heading
from .reviews import Reviewer


class KitPreflight:
    def __init__(self, kind: Any, running: Any, seen: KitSchemas) -> None:
        """@param running: the class that the kit has for the type, or None"""
        turns.described(kind)
        self._kind, self._tasks = kind, turns.by_any_name(defined_tasks.values())
        own = schema_of(kind, {self._tasks.get(each.name, each): None for each in seen.tasks()})
        known = [schema_of(each, seen.tasks()) for each in (*seen.classes(kind._type), running) if each]
        self._trials, self._reviewer = Trials(Reader(kind, lambda: [*known, own])), Reviewer(own, known)
        self.findings = Findings(kind._type, kind._version)
        self._changed_amount: Optional[str] = None  # the first such field

    def check_actor(self, actor: str, state: Tuple[int, Dict[str, Any]], entries: KitEntries) -> None:
        if actor.startswith(self._kind._type + "/"):
            self._check_value(Heading("", "state", state[0]), actor, None, state[1])
            for name, own in sorted(entries.whole().items()):
                for each in own:
                    self._check_value(Heading(name, "entry", each["version"]),
                                      "%s %s[%s]" % (actor, name, shown(each["key"])), each["key"], each["value"])

    def _check_value(self, heading: Heading, where: str, key: Any, value: Any) -> None:
        name, _, version = heading
        if (form := declared(self._kind).get(name)) and form.keys is not type(key):
            trial = objecting("stuck", "the keys of the entries '%s' are stored as %s; keep the type of the keys"
                              % (name, "text" if type(key) is str else "numbers"))
        elif version > self._kind._version:
            trial = objecting("stuck", "they have version %d; run 'holdfast migrate %s/ --to %d' while the newer class "
                              "still runs" % (version, self._kind._type, self._kind._version))
        else:
            trial = self._trials.of(name, version, value)
        self._changed_amount = self._changed_amount or self._reviewer.changed_amount(name, value, trial)
        if name and (added := self._reviewer.successor_of(name, version)):
            self.findings.add_caution("entry", where, name, "the class no longer declares the entries '%s', and they "
                                      "do not move to '%s'; entries cannot be renamed, so keep their name"
                                      % (name, added))
        self.findings.add(heading, where, trial, self._reviewer.of_value(name, version, value, trial))

    def check_letter(self, letter: Letter, number: int) -> None:
        where = "%s id %s" % (letter.actor, number if letter.reminder is None else "reminder:" + letter.reminder)
        failed, call, prefix = "" if letter.waits else "failed ", letter.message, self._kind._type + "/"
        is_own, is_dropped = letter.actor.startswith(prefix), letter.planned("dropped")
        place = "outcome" if letter.planned("is_outcome") else "message" if letter.reminder is None else "reminder"
        if is_own and letter.planned("task"):
            self._check_call(failed + "task", where, letter.planned("task")["function"], call.args, letter.names)
        elif call.object.startswith(prefix) and call.op != turns.REFUSED and not (place == "outcome" and is_dropped):
            self._check_call(failed + place, where, call.op, call.args, letter.names)
        for following in map(letter.planned, ("then", "or_else")):
            if following and is_own and not is_dropped:
                self._check_call(failed + "continuation", where, following["op"],
                                 letter.continued(following, None).args, following["names"], following["slot"])

    def _check_call(self, place: str, where: str, name: str, args: Any, names: Optional[List[str]],
                    slot: Any = None) -> None:
        tasks = self._tasks if place.endswith("task") else None
        if self._changed_amount and (tasks is not None or not self._reviewer.is_new(name)) and (
                self._reviewer.passes_amounts(name, args, names)):
            self.findings.add_caution(place, where, name, "the upgrade changes numbers in '%s', but not those that "
                                      "wait for '%s'; keep their unit, and add an operation or task for the new unit"
                                      % (self._changed_amount, name))
        self.findings.add(Heading("", place, 0), where,
                          self._trials.of_call(name, copy.deepcopy(args), names, slot, tasks),
                          self._reviewer.of_call(name, args, names))
