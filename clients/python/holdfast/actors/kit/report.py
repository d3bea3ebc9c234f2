"""Counts and words what a preflight in the test kit has found, as Java's `Findings` and `ChangeTable` do."""
import re
from collections import Counter, defaultdict
from typing import Collection, Dict, Iterable, Iterator, List, NamedTuple, Set, Tuple

from ..trials import Data
from .field_diff import CHANGED, DROPPED, NAME_REUSED, NEW_DEFAULT, RESET, SAME_NUMBER
from .reviews import CAUTION, CONVERTED_AGAIN, DRIFTS, FAILS, LOSS, LOSSES, NO_UPGRADE, NOTE, WARNING, Observed

_EXAMPLES, _MOST_ROWS = 3, 200
_VERBS = {"stuck": "would be declined", "loss": "would be read with a loss", "note": "would be ignored"}
_NOT_RESTORED = "a rollback does not restore '%s'; let the downgrade return it as it was"
_COMPLAINTS = {
    RESET: "the upgrade resets '%s'; return its stored value, too",
    DROPPED: "the upgrade drops '%s', and no downgrade brings it back; keep it",
    NO_UPGRADE: "the entries '%s' have no upgrade. A migration marks them as converted, so an upgrade that you add "
                "later does not reach them; add it now",
    CONVERTED_AGAIN: "the upgrade changes '%s' whichever version it is given, so it may convert a value twice; let it "
                     "check its version",
    NEW_DEFAULT: "the default of '%s' changes, and stored values that lack the field change with it; keep the default "
                 "until you have migrated, and no such call waits",
    NAME_REUSED: "'%s' reuses a former name, which stored values still have in its old meaning; choose another name "
                 "until you have migrated, and no such call waits",
    SAME_NUMBER: "'%s' has a new name, and gets the numbers of waiting calls unconverted; if its unit has changed, "
                 "keep the operation as it was, and add a new one",
    FAILS: "the downgrade fails for '%s', so you could not roll back; correct it",
    DRIFTS: "the downgrade does not undo the upgrade: each round trip changes '%s'; correct one of them"}


class PreflightReport(NamedTuple):
    """`problems` counts what is certainly wrong, and `warnings` what may be meant. `cautions` counts what a right class
    often has, too. str() gives the `lines`."""

    problems: int
    warnings: int
    lines: List[str]
    cautions: int = 0

    def is_clean(self) -> bool:
        """Whether there is no problem, warning or caution."""
        return not (self.problems or self.warnings or self.cautions)

    def __str__(self) -> str:
        return "\n".join(self.lines)


class Heading(NamedTuple):
    """The values that a table is about. `name` is that of the entries, and `version` is 0 for calls."""

    name: str
    place: str
    version: int


class _Row:
    """One effect on one field."""

    def __init__(self, field: str, first: Observed, where: str) -> None:
        self._field, self._example, self.where, self.count = field, first, where, 0
        self._sources_vary = self._results_vary = False

    def add(self, one: Observed, where: str) -> None:
        old = self._example
        if self.count and one.effect == CHANGED:
            self._sources_vary |= one.example[0] != old.example[0]
            self._results_vary |= one.example[1] != old.example[1] or one.example[1].endswith("...")
        if (one.severity, not one.reset_after, where) < (old.severity, not old.reset_after, self.where):
            self._example, self.where = one, where

    def verdict(self) -> Observed:
        one = self._example._replace(field=self._field)
        is_reset = not self._results_vary and 0 < one.reset_after <= 1 + self._sources_vary
        return one._replace(effect=RESET, severity=WARNING) if is_reset else one

    def cells(self) -> Tuple[str, str, str]:
        one = self.verdict()
        return (("back to %d: " % one.back_to if one.back_to else "") + one.field, f"{one.effect} in {self.count:,}",
                "%s  (%s)" % (" -> ".join(one.example), self.where))


class Findings:
    """Of one type, whose new class has this version."""

    def __init__(self, type: str, version: int) -> None:
        self._type, self._version = type, version
        self._fitting: "Counter[str]" = Counter()
        self._objections: Dict[Tuple[str, str, str], Tuple[str, List[str]]] = {}
        self._cautions: Dict[Tuple[str, str, str], List[str]] = defaultdict(list)
        self._values: "Counter[Heading]" = Counter()
        self._tables: Dict[Heading, Dict[Tuple[int, str, str], _Row]] = defaultdict(dict)

    def add(self, heading: Heading, where: str, trial: Data, changes: Iterable[Observed]) -> None:
        for each in trial["objections"]:
            alike = heading.place, each["severity"], re.sub(r"\b\d+\b", "0", each["reason"])
            self._objections.setdefault(alike, (each["reason"], []))[1].append(where)
        if not trial["objections"]:
            self._fitting[heading.place] += 1
        elif trial["read"] is None:
            return
        self._values[heading] += 1
        rows, counted = self._tables[heading], set()
        for one in changes:
            key = one.back_to, one.field, one.effect
            key = key if len(rows) < _MOST_ROWS or key in rows else (one.back_to, "...", one.effect)
            row = rows.setdefault(key, _Row(key[1], one, where))
            row.add(one, where)
            row.count += key not in counted
            counted.add(key)

    def add_caution(self, place: str, where: str, name: str, reason: str) -> None:
        """@param name: of the entries, the operation or the task"""
        self._cautions[place, "%s.%s@%d" % (self._type, name, self._version), reason].append(where)

    def lines(self, accepted: Collection[str]) -> Iterator[Tuple[int, str]]:
        """Each with its severity."""
        head = self._type + ": "
        parts = [_counted(self._fitting[place], place)
                 for place in sorted(self._fitting, key=lambda place: (place != "state", place != "entry", place))]
        if parts:
            yield NOTE, head + " and ".join(filter(None, (", ".join(parts[:-1]), parts[-1]))) + (
                " fits" if sum(self._fitting.values()) == 1 else " fit")
        elif not self._objections:
            yield NOTE, head + "no stored values were found"
        verdicts: List[Observed] = []
        for heading in sorted(self._tables, key=lambda each: (not each.version, each)):
            rows = [row for _, row in sorted(self._tables[heading].items())]
            verdicts += (row.verdict() for row in rows)
            yield from ((NOTE, line) for line in self._table(heading, [row.cells() for row in rows]))
        for (place, subject, reason), examples in self._cautions.items():
            if subject not in accepted:
                yield CAUTION, head + "caution: %s. If it is meant: --accept %s" % (
                    _finding(place, "may be misread", examples, reason), subject)
        for (place, severity, _), (reason, examples) in self._objections.items():
            yield NOTE if severity == "note" else LOSS, head + _finding(place, _VERBS[severity], examples, reason)
        yield from dict.fromkeys(self._complaints(verdicts, accepted))

    def _table(self, heading: Heading, cells: List[Tuple[str, str, str]]) -> Iterator[str]:
        converts = heading.version not in (0, self._version)
        if cells or converts:
            yield "".join((self._type, ": ", _counted(self._values[heading], heading.place),
                           heading.name and " of " + heading.name,
                           ", version %d" % heading.version if heading.version else "",
                           " -> %d" % self._version if converts else "", "" if cells else ", no field changes"))
        widths = [max(map(len, column)) for column in zip(*cells)]
        for field, effect, example in cells:
            yield "  %-*s  %-*s  %s" % (widths[0], field, widths[1], effect, example)

    def _complaints(self, verdicts: List[Observed], accepted: Collection[str]) -> Iterator[Tuple[int, str]]:
        told: Set[str] = set()
        for one in sorted((each for each in verdicts if each.severity != NOTE), key=lambda each: each.severity):
            subject = "%s.%s@%d" % (self._type, one.field.replace(".*", ""), self._version)
            text = (_NOT_RESTORED if one.back_to and one.effect in (CHANGED, *LOSSES)
                    else _COMPLAINTS[one.effect]) % one.field
            if one.severity == LOSS:
                yield LOSS, "%s: %s" % (self._type, text)
            elif subject not in accepted and not (one.back_to and subject in told):
                yield WARNING, "%s: warning: %s. If it is meant: --accept %s" % (self._type, text, subject)
            told.add(subject)


def report_of(lines: List[Tuple[int, str]]) -> PreflightReport:
    counts = Counter(severity for severity, _ in lines)
    last = "Found %s%s." % (_counted(counts[LOSS], "problem") if counts[LOSS] else "no problems",
                            " and " + _counted(counts[WARNING], "warning") if counts[WARNING] else "")
    last += " Check %s." % _counted(counts[CAUTION], "caution") if counts[CAUTION] else ""
    return PreflightReport(counts[LOSS], counts[WARNING], [
        *("".join(each if each.isprintable() else " " for each in line) for _, line in lines), last],
        counts[CAUTION])


def _finding(place: str, verb: str, examples: List[str], reason: str) -> str:
    return "%s %s (%s%s): %s" % (_counted(len(examples), place), verb, ", ".join(examples[:_EXAMPLES]),
                                 ", ..." if examples[_EXAMPLES:] else "", reason)


def _counted(count: int, noun: str) -> str:
    return f"{count:,} " + (noun if count == 1 else re.sub("y$", "ie", noun) + "s")
