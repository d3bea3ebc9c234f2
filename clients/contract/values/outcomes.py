"""Collects failures, and holds what a release has answered and stored."""
from __future__ import annotations

import json
import lzma
import re
import time
from collections import Counter, defaultdict
from pathlib import Path
from typing import Any

RECORDING = Path(__file__).with_name("recorded-0.5.json.xz")
EXPIRY = "<expiry>"


def part_of(export: list[str], types: set[str]) -> list[str]:
    """Keeps the schemas of these types of actors, and those of their actors that have the keys."""
    kept, is_wanted = [], False
    counts: Counter[str] = Counter()
    for line in export:
        kind, name = re.findall(r'^\{"(\w+)":"?([^"]*)', line)[0]
        if kind == "object":
            is_wanted = name.removesuffix("/see") in types
        if (kind in ("holdfast", "type") or kind == "schemas" and name in types
                or kind in ("object", "fact") and is_wanted):
            kept.append(line)
            counts[kind] += 1
    return [*kept, json.dumps({"end": True, "objects": counts["object"], "facts": counts["fact"], "sessions": 0,
                               "answers": 0, "drops": 0})]


class Outcomes:
    def __init__(self, records: bool) -> None:
        self.records = records
        self.label = "recorded" if records else "present"
        self.recorded: dict[str, Any] = ({"answers": {}, "keys": {}, "failed": {}} if records
                                         else json.loads(lzma.decompress(RECORDING.read_bytes())))
        self.passed: set[tuple[str, str, str]] = set()
        self.failures: dict[str, list[str]] = defaultdict(list)

    def expect(self, case: str, check: str, listener: str, given: Any, expected: Any, actual: Any) -> bool:
        if expected == actual:
            self.passed.add((case, check, listener))
            return True
        failed = self.recorded["failed"].setdefault(case, [])
        if self.records:
            failed.append(f"{check} {listener}")
        error = re.match(r"(holdfast: )?([A-Z]\w+): |finds .*", str(actual))
        cause = error[2] or error[0] if error else "another value"
        self.failures[f"{check}, {case.partition('/')[0]} actor, {listener}: {cause}"].append(
            f"{case}{' (0.5 fails too)' if f'{check} {listener}' in failed else ''}\n"
            f"    input:    {given}\n    expected: {expected}\n    actual:   {actual}")
        return False

    def has_passed(self, case: str, check: str, listener: str) -> bool:
        return (case, check, listener) in self.passed

    def pin(self, case: str, what: str, given: Any, actual: Any, is_right: bool = True) -> None:
        """Records a right answer, or compares an answer with the recorded one."""
        answers, text = self.recorded["answers"].setdefault(case, {}), json.dumps(actual, sort_keys=True)
        if self.records and is_right:
            answers[what] = text
        elif what in answers:
            self.expect(case, "e as recorded", what, given, answers[what], text)

    def note_key(self, actor_type: str, *repeat: Any) -> None:
        if self.records:
            self.recorded["keys"].setdefault(actor_type, []).append(repeat)

    def old_keys(self, actor_type: str) -> list[Any]:
        return [] if self.records else self.recorded["keys"].get(actor_type, [])

    def export(self, types: set[str]) -> str:
        """Returns the recorded export, with keys that expire a day from now."""
        text = "\n".join(part_of(self.recorded["export"], types)) + "\n"
        return text.replace(EXPIRY, str(int(time.time() + 86_400) * 1000))

    def save(self, export: str, types: set[str]) -> None:
        self.recorded["export"] = [re.sub(r"(?<=[:,])\d{13}(?=[,}])", EXPIRY, line) if '["answers_' in line else line
                                   for line in part_of(export.splitlines(), types)]
        RECORDING.write_bytes(lzma.compress(json.dumps(self.recorded, sort_keys=True).encode()))

    def report(self, file: Path) -> str:
        """Writes all failures, and returns a summary with the simplest failure of each group."""
        groups = [(f"== {cause} ({len(found)})", sorted(found, key=lambda text: (text.split()[0].count("/"), text)))
                  for cause, found in sorted(self.failures.items())]
        file.write_text("".join("\n".join([head, *found, "\n"]) for head, found in groups), "utf-8")
        return "".join(f"{head}\n{found[0][:800]}\n" for head, found in groups) + (
            f"{len(self.passed)} checks passed, and {sum(len(found) for _, found in groups)} failed; see {file}")
