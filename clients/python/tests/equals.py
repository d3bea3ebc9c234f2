"""The ways in which a class can have an equality of its own."""
import collections
import dataclasses
import datetime
import decimal
import enum
import functools
import pathlib
import zoneinfo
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


class Grade(enum.IntEnum):
    FIRST = 1


class Coin(enum.Enum):
    HEADS = 1


@dataclasses.dataclass(frozen=True)
class Tag:
    text: str

    def __eq__(self, other: Any) -> bool:
        return self.text == getattr(other, "text", other)

    def __hash__(self) -> int:
        return hash(self.text)


class Version:
    """It equals a text that is none of its attributes."""

    def __init__(self, *numbers: int) -> None:
        self.numbers = numbers

    def __str__(self) -> str:
        return ".".join(map(str, self.numbers))

    def __eq__(self, other: Any) -> bool:
        return str(self) == str(other)

    def __hash__(self) -> int:
        return hash(str(self))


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


def meeting(hour: int, zone: str) -> datetime.datetime:
    return datetime.datetime(2024, 1, 1, hour, tzinfo=zoneinfo.ZoneInfo(zone))


# A value, an equal one with other data, and one that differs. The host sees that the first two may be equal.
ALIKE: list[tuple[Any, Any, Any]] = [
    (Color.RED, "red", "blue"),
    ("red", Color.RED, Color.BLUE),
    (Level.ONE, 1.0, 2),
    (Level.ONE, Grade.FIRST, Level.TWO),
    (Pair(Level.ONE, 2), (1, 2), (2, 2)),
    (Order(Color.RED), Order("red"), Order("blue")),
    (frozenset([Level.ONE]), frozenset([1]), frozenset([2])),
    (noon(12, 0), noon(13, 1), noon(12, 1)),
    (meeting(13, "Europe/Paris"), meeting(12, "Europe/London"), meeting(13, "Europe/London")),
    (meeting(13, "Europe/Paris"), meeting(13, "Europe/Paris").astimezone(datetime.timezone.utc), meeting(1, "UTC")),
    (datetime.datetime(2024, 1, 1, fold=1), datetime.datetime(2024, 1, 1), datetime.datetime(2024, 1, 2)),
]
# The same where only the client sees that.
TRIPLES: list[tuple[Any, Any, Any]] = [
    (Job(1), Job(1, tries=1), Job(2)),
    (Job(1, Order(5)), Job(1, "other"), Job(2)),
    (Order(Job(1)), Order(Job(1, 1)), Order(Job(2))),
    (UrgentOrder(1, "a"), UrgentOrder(1, "b"), UrgentOrder(2)),
    (measured(1), Circle(1), Circle(2)),
    (Account(1, "ann"), Account(1, "bob"), Account(2, "ann")),
    ((1, Job(1)), Pair(1, Job(1, 1)), (1, Job(2))),
    (frozenset([Job(1)]), frozenset([Job(1, 1)]), frozenset([Job(2)])),
    (pathlib.PurePosixPath("a/b"), pathlib.PurePosixPath("a", "b"), pathlib.PurePosixPath("a")),
    *ALIKE,
]
# The same for items of a list. They cannot be keys.
ITEMS: list[tuple[Any, Any, Any]] = [
    (Word("Tea"), Word("TEA"), Word("milk")), (Word("Tea"), "tea", "milk"), (("a",), Single("a"), ("b",)),
    (Tag("a"), "a", "b"), (decimal.Decimal(10 ** 500), 10 ** 500, 1)]
# Only their classes know which plain keys these equal.
NO_KEYS: list[Any] = [*(stricter(type(each))(each) for each in ("a", b"a", 1, 1.5, (1, 2))), Single("a"), Word("a"),
                      Tag("a"), decimal.Decimal(10 ** 500), Order(Word("a")), (Job(1), frozenset([Word("a")]))]
# The host compares these alone.
USUAL: list[Any] = [Order(1), Order((Order("a"), 2.5)), Pair(1, 2), Suit.HEARTS, datetime.date(2024, 1, 1), len, Job,
                    datetime.datetime(2024, 1, 1, tzinfo=datetime.timezone.utc), collections.OrderedDict(a=[1]),
                    Level.ONE, Color.RED, meeting(1, "Europe/Paris")]
