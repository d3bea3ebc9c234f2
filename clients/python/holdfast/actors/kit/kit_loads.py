"""How much the test kit counts towards the limits of an outbox, of failed messages and of reminders."""
from dataclasses import dataclass, fields, is_dataclass
from typing import Any, Iterable

from ..data.values import COLLECTIONS


def weight(data: Any) -> int:
    """As a host weighs a value. An instance of another class weighs less than it does there."""
    if type(data) in (str, bytes):
        return 8 + len(data)
    if type(data) is dict:
        data = [*data, *data.values()]
    elif is_dataclass(type(data)):
        data = [vars(data).get(each.name) for each in fields(data)] if hasattr(data, "__dict__") else []
    return 8 + (sum(map(weight, data)) if type(data) in COLLECTIONS else 0)


@dataclass(frozen=True)
class Load:
    """A number of calls, and the weight of their arguments."""

    count: int = 0
    bytes: int = 0

    @staticmethod
    def of(arguments: Iterable[Any]) -> "Load":
        weights = list(map(weight, arguments))
        return Load(len(weights), sum(weights))

    def __add__(self, other: "Load") -> "Load":
        return Load(self.count + other.count, self.bytes + other.bytes)

    def __mul__(self, times: int) -> "Load":
        return Load(self.count * times, self.bytes * times)

    def exceeds(self, limit: "Load") -> bool:
        return self.count > limit.count or self.bytes > limit.bytes
