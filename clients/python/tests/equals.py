"""The ways in which a class can have an equality of its own."""
import collections
import dataclasses
import datetime
import enum
import functools
import pathlib
from typing import Any, NamedTuple


@dataclasses.dataclass(frozen=True)
class Job:
    id: int
    tries: Any = dataclasses.field(default=0, compare=False)


@dataclasses.dataclass(frozen=True)
class Order:
    """The host knows this equality, but not always that of the field."""

    item: Any


@dataclasses.dataclass(frozen=True, eq=False)
class UrgentOrder(Order):
    """It inherits an equality that ignores this field."""

    reason: str = ""


@dataclasses.dataclass(frozen=True)
class Circle:
    radius: int

    @functools.cached_property
    def area(self) -> int:
        return 3 * self.radius ** 2


@dataclasses.dataclass(frozen=True)
class Account:
    number: int
    owner: str

    def __eq__(self, other: Any) -> bool:
        return isinstance(other, Account) and self.number == other.number

    def __hash__(self) -> int:
        return self.number


class Word(str):
    def __eq__(self, other: Any) -> bool:
        return isinstance(other, str) and self.lower() == other.lower()

    def __hash__(self) -> int:
        return hash(self.lower())


def stricter(base: Any) -> Any:
    """A subclass whose instances do not equal their base value."""
    name = "Strict" + base.__name__.title()
    globals()[name] = type(name, (base,), {"__module__": __name__, "__hash__": base.__hash__,
                                           "__eq__": lambda a, b: type(a) is type(b) and base.__eq__(a, b)})
    return globals()[name]


class Level(enum.IntEnum):
    ONE, TWO = 1, 2


class Color(str, enum.Enum):
    RED, BLUE = "red", "blue"


class Suit(enum.Enum):
    HEARTS = 1


class Single(NamedTuple):
    only: Any


class Pair(NamedTuple):
    first: Any
    second: Any


class Thing:
    """It equals only itself."""


@dataclasses.dataclass(eq=False)
class Unique:
    id: int


class Picky:
    def __eq__(self, other: Any) -> bool:
        return vars(self) == vars(other)  # fails for a number


def measured(radius: int) -> Circle:
    circle = Circle(radius)
    assert circle.area
    return circle


def noon(hour: int, offset: int) -> datetime.time:
    return datetime.time(hour, tzinfo=datetime.timezone(datetime.timedelta(hours=offset)))


# A value, an equal one with other data, and one that differs.
TRIPLES: list[tuple[Any, Any, Any]] = [
    (Job(1), Job(1, tries=1), Job(2)),
    (Job(1, Order(5)), Job(1, "other"), Job(2)),
    (Order(Job(1)), Order(Job(1, 1)), Order(Job(2))),
    (UrgentOrder(1, "a"), UrgentOrder(1, "b"), UrgentOrder(2)),
    (measured(1), Circle(1), Circle(2)),
    (Account(1, "ann"), Account(1, "bob"), Account(2, "ann")),
    (Word("Tea"), Word("TEA"), Word("milk")),
    (Word("Tea"), "tea", "milk"),
    (Level.ONE, 1, 2),
    ("red", Color.RED, Color.BLUE),
    (("a",), Single("a"), ("b",)),
    ((1, Job(1)), Pair(1, Job(1, 1)), (1, Job(2))),
    (frozenset([Job(1)]), frozenset([Job(1, 1)]), frozenset([Job(2)])),
    (noon(12, 0), noon(13, 1), noon(12, 1)),
    (pathlib.PurePosixPath("a/b"), pathlib.PurePosixPath("a", "b"), pathlib.PurePosixPath("a")),
]
# Two values that differ, but are one key for the host.
LOOKALIKES: list[tuple[Any, Any]] = [
    *((each, stricter(type(each))(each)) for each in ("a", b"a", 1, 1.5, (1, 2))), ("a", Single("a"))]
LOOKALIKES += [tuple(map(wrap, LOOKALIKES[0])) for wrap in (Order, lambda each: (1, frozenset([each])))]
# The host compares these alone.
USUAL: list[Any] = [Order(1), Order((Order("a"), 2.5)), Pair(1, 2), Suit.HEARTS, datetime.date(2024, 1, 1), len, Job,
                    datetime.datetime(2024, 1, 1, tzinfo=datetime.timezone.utc), collections.OrderedDict(a=[1])]
