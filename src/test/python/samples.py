"""The twin of Samples.java. As a program, it makes the calls that it reads: samples.py HOST:PORT calls"""
import dataclasses
import enum
import json
import sys
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from typing import Any, Dict, List, Optional, Set
from uuid import UUID

import holdfast


class Stage(enum.Enum):
    OPEN = "open"
    IN_PROGRESS = "in_progress"


@dataclasses.dataclass
class Line:
    sku: str
    price: Decimal


NOON = datetime(2026, 12, 1, 10)
TEA = Line("tea", Decimal("19.90"))
# The annotation, the sample, and another value.
TYPES: Dict[str, Any] = {
    "flag": (bool, False, True), "whole": (int, 5000, 10_000), "real": (float, 0.5, 10.0),
    "decimal": (Decimal, Decimal("12345678901234567.10"), Decimal("12345678901234567.11")),
    "text": (str, "1.10", "1.2"), "stage": (Stage, Stage.IN_PROGRESS, Stage.OPEN),
    "moment": (datetime, NOON.replace(tzinfo=timezone.utc), NOON.replace(second=1, tzinfo=timezone.utc)),
    "local": (datetime, NOON, NOON.replace(second=1)), "day": (date, date(2026, 12, 5), date(2026, 12, 15)),
    "opens": (time, time(9, 30), time(10)), "grace": (timedelta, timedelta(seconds=90), timedelta(minutes=10)),
    "id": (UUID, UUID("123e4567-e89b-12d3-a456-426614174000"), UUID(int=2 ** 128 - 1)),
    "maybe": (Optional[int], None, 1), "numbers": (List[int], [1, 2], []), "tags": (Set[str], {"gift"}, {"bulk"}),
    "seats": (Dict[int, str], {7: "ann"}, {}), "line": (Line, TEA, Line("milk", Decimal(1))),
    "lines": (List[Line], [TEA], [])}


def compared(name: str, value: Any) -> str:
    """The repr also shows the class, the digits of a decimal, and the offset of a time."""
    return "same" if repr(value) == repr(TYPES[name][1]) else "got %r" % (value,)


def operation(name: str) -> Any:
    def method(self: Any, value: Any) -> str:
        return compared(name, value)
    method.__annotations__["value"] = TYPES[name][0]
    return method


def fill(self: Any, with_samples: bool) -> None:
    for name, (_, sample, other) in TYPES.items():
        setattr(self, "its_" + name, sample if with_samples else other)


def check(self: Any, component: str) -> str:
    return compared(component, getattr(self, "its_" + component))


# An attribute cannot have the name of a method.
Samples = type(holdfast.Actor)("Samples", (holdfast.Actor,), {
    "__module__": __name__, "__annotations__": {"its_" + name: each[0] for name, each in TYPES.items()},
    **{"its_" + name: each[2] for name, each in TYPES.items()}, **{name: operation(name) for name in TYPES},
    "fill": fill, "check": check}, type="python_samples")


class Approval(holdfast.Actor, type="approval"):
    grace: timedelta = timedelta(0)

    def decide(self, approved: bool) -> str:
        return "paid" if approved else "declined"

    def limit(self, most: int) -> str:
        self.grace = timedelta(minutes=1)
        return repr(most)


def calls(m: Any) -> None:
    """Each line is a type of actors, an operation, and its argument as JSON or the word sample."""
    for line in sys.stdin:
        kind, name, given = line.strip().split(" ", 2)
        value = TYPES[name][1] if given == "sample" else json.loads(given)
        if given == "sample" and name in ("stage", "line", "lines"):  # a caller without the class sends data
            value = {"stage": "in_progress", "line": dataclasses.asdict(TEA), "lines": [dataclasses.asdict(TEA)]}[name]
        try:
            print(getattr(m.actor(kind, "1"), name)(value))
        except Exception as error:
            print("refused", type(error).__name__)


if __name__ == "__main__":
    with holdfast.Manager(sys.argv[1]) as manager:
        calls(manager)
