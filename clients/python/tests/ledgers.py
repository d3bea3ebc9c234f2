"""Actors and random values for the tests of what an actor must not lose."""
import asyncio
import collections
import dataclasses
import enum
import random
import threading
import uuid
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from typing import Any, Callable, NamedTuple, Optional

import holdfast


class Colour(enum.Enum):
    RED = "r"
    GREY = (1, 1)
    NONE = None


@dataclasses.dataclass(frozen=True)
class Price:
    amount: Decimal
    colour: Optional[Colour] = None


@dataclasses.dataclass
class Line:
    price: Price
    at: Optional[datetime] = None
    tags: set[str] = dataclasses.field(default_factory=set)
    spans: tuple[timedelta, ...] = ()
    more: Any = None


@dataclasses.dataclass
class Gift(Line):
    wish: str = ""


@dataclasses.dataclass
class Shell:
    def __call__(self) -> None:
        """A pickle could call this."""


class Service:
    """No annotation names it."""


class Point(NamedTuple):
    x: int


class Overdrawn(Exception):
    def __init__(self, account: str, *, missing: Price) -> None:
        super().__init__("%s lacks %s" % (account, missing.amount))
        self.missing, self.lock = missing, threading.Lock()


class Ledger(holdfast.Actor, type="ledger"):
    lines: dict[uuid.UUID, list[Line]] = {}
    anything: Any = None

    def keep(self, lines: dict[uuid.UUID, list[Line]], anything: Any = None) -> None:
        self.lines, self.anything = lines, anything

    @holdfast.reads
    def kept(self) -> dict[uuid.UUID, list[Line]]:
        return self.lines

    @holdfast.reads
    def others(self) -> Any:
        return self.anything

    @holdfast.reads
    def echo(self, line: Line, *colours: Colour) -> tuple[Line, tuple[Colour, ...]]:
        return line, colours

    def untyped(self, value):  # type: ignore[no-untyped-def]
        return value

    async def copy(self, key: str) -> None:
        self.send(Ledger, key + "-sent").keep(await self.ask(Ledger, key).kept())  # type: ignore[misc]

    def post(self, *args: Any, **named: Any) -> None:
        self.send("ledger-jobs").put(*args, **named)

    def post_to(self, name: str, **named: Any) -> None:
        self.send(name).put(**named)

    def overdraw(self, how: str) -> None:
        error = {"own": Overdrawn(self.key, missing=Price(Decimal(5))), "built in": ValueError("odd"),
                 "elsewhere": asyncio.IncompleteReadError(b"ab", 3)}[how]
        error.code = 7  # type: ignore[attr-defined]
        raise error

    @holdfast.reads
    def fail(self) -> None:
        self.overdraw("own")

    @holdfast.reads
    def refuse(self) -> None:
        error = Overdrawn(self.key, missing=Price(Decimal(5)))
        vars(error).update(limits={"day": [Decimal("1.5")]}, type="own")
        raise error

    def attributes(self) -> Any:
        try:
            self.ask(Ledger, "asked").refuse()
        except holdfast.Failed as failed:
            return failed.type, vars(failed)["limits"], hasattr(failed, "missing")

    def question(self) -> str:
        try:
            self.ask(Ledger, "asked").fail()
        except holdfast.Failed as failed:
            return failed.type
        return ""


class Crowd(holdfast.Actor, type="crowd"):
    def wonder(self) -> Any:
        return self.ask(Crowd, "oracle").answer()

    @holdfast.reads
    def answer(self) -> int:
        return 42


class Draw:
    """Values that fit their annotations, and now and then one that no state can hold."""

    def __init__(self, seed: int) -> None:
        self._random = random.Random(seed)

    def _one(self, *makers: Callable[[], Any]) -> Any:
        return self._random.choice(makers)()

    def _some(self, make: Callable[[], Any]) -> list[Any]:
        return [make() for _ in range(self._random.randrange(3))]

    def _is_odd(self) -> bool:
        return self._random.random() < 0.05

    def _scalar(self) -> Any:
        return self._random.choice((None, True, 0, -1, 2 ** 70, 1.0, -0.0, 1e300, float("inf"), "", "$set", "\0é😀",
                                    "\ud800", b"", b"\xff"))

    def anything(self, depth: int = 3) -> Any:
        def inner() -> Any:
            return self.anything(depth - 1)
        if self._is_odd():
            return self._one(lambda: collections.OrderedDict(a=1), lambda: collections.defaultdict(list), bytearray,
                             lambda: [[]] * 2, lambda: Point(1), lambda: Colour.RED, self.price, time, lambda: date.max)
        return self._scalar() if not depth else self._one(
            self._scalar, lambda: self._some(inner), lambda: tuple(self._some(inner)),
            lambda: {self._scalar(): each for each in self._some(inner)}, lambda: {self._scalar()},
            lambda: frozenset([(self._scalar(),)]))

    def price(self) -> Price:
        return Price(Decimal(self._random.choice(("1.10", "-0", "1E+30"))),
                     Colour.NONE if self._is_odd() else self._random.choice((None, Colour.RED, Colour.GREY)))

    def line(self) -> Line:
        zone = self._random.choice((None, timezone.utc, timezone(timedelta(minutes=-90))))
        line = (Gift if self._is_odd() else Line)(
            self.price(), datetime(2020, 2, 29, 1, 2, 3, self._random.randrange(10 ** 6), zone),
            set(self._some(lambda: "tag")), tuple(self._some(lambda: timedelta(self._random.uniform(-9, 9)))),
            self.anything(1))
        if self._is_odd():
            line.note = "no field"  # type: ignore[attr-defined]
        return line

    def lines(self) -> dict[uuid.UUID, list[Line]]:
        return {uuid.UUID(int=self._random.getrandbits(128)): each
                for each in self._some(lambda: [self.line()] * 2 if self._is_odd() else self._some(self.line))}


def exactly(value: Any) -> Any:
    """Equal only for values with the same classes and attributes."""
    if dataclasses.is_dataclass(value):
        return type(value), {name: exactly(each) for name, each in vars(value).items()}
    if isinstance(value, dict):
        return type(value), [(exactly(key), exactly(each)) for key, each in value.items()]
    if isinstance(value, (list, tuple, set, frozenset)):
        return type(value), [exactly(each) for each in value]
    return repr(value)
