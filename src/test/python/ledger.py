"""The code of one project. The workers of the others cannot import it."""
import collections
import enum
import os
from typing import Any, List

Pair = collections.namedtuple("Pair", "left right")
_start = 0


class Side(enum.Enum):
    DEBIT = 1


class Overdrawn(Exception):
    pass


class Lines(list):
    pass


class Entry:
    def __init__(self, amount: int) -> None:
        self.amount, self.itself = amount, self

    def plus(self, more: int) -> int:
        return self.amount + more


def double(number: int) -> int:
    return 2 * number


def same(value: Any) -> Any:
    return value


def overdraw(amount: int) -> None:
    raise Overdrawn(amount)


def begin(start: int) -> None:
    global _start
    _start = start


def after_start(number: int) -> int:
    return _start + number


def import_late() -> None:
    __import__("not_installed_anywhere")


def nested(at: str, key: bytes) -> List[int]:
    import holdfast
    with holdfast.Manager(at, key) as manager, manager.Pool() as pool:
        return pool.map(double, [1, 2])


def pid() -> int:
    return os.getpid()
