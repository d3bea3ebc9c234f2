"""Actors that take, store and return values of many types. Echo.java has their twin."""
import collections
import dataclasses
import enum
import pathlib
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from typing import Any, Counter, DefaultDict, Deque, Dict, FrozenSet, List, Literal, NamedTuple, Optional, Set, Tuple
from typing import TypedDict, Union
from uuid import UUID
from zoneinfo import ZoneInfo

import holdfast
import pydantic


class Stage(enum.Enum):
    OPEN = "open"
    IN_PROGRESS = "in_progress"


class Level(enum.IntEnum):
    LOW = 1
    HIGH = 2


@dataclasses.dataclass(frozen=True)
class Cell:
    x: int
    y: int


@dataclasses.dataclass
class Circle:
    radius: float


@dataclasses.dataclass
class Square:
    side: int


@dataclasses.dataclass
class Tree:
    name: str
    children: List["Tree"] = dataclasses.field(default_factory=list)


class Span(NamedTuple):
    first: date
    days: int


class Options(TypedDict, total=False):
    gift: bool
    note: str


class Card(pydantic.BaseModel):
    kind: Literal["card"]
    last_digits: str = pydantic.Field(alias="lastDigits")


class Cash(pydantic.BaseModel):
    kind: Literal["cash"]


class Invoice(pydantic.BaseModel):
    total: Decimal
    due: pydantic.AwareDatetime
    issued: date
    grace: timedelta
    tags: Set[str]
    by_number: Dict[int, Decimal]
    payment: Union[Card, Cash]


@dataclasses.dataclass
class Everything:
    flag: bool
    large: int
    real: float
    price: Decimal
    data: bytes
    moment: datetime
    local: datetime
    day: date
    opens: time
    grace: timedelta
    id: UUID
    stage: Stage
    level: Level
    size: Literal["s", "m"]
    maybe: Optional[Cell]
    tags: Set[str]
    frozen: FrozenSet[int]
    cells: Set[Cell]
    pair: Tuple[str, Decimal, str]
    numbers: Tuple[int, ...]
    seats: Dict[int, str]
    by_day: Dict[date, bytes]
    by_level: Dict[Level, int]
    by_cell: Dict[Cell, str]
    by_pair: Dict[Tuple[int, str], str]
    by_name: Dict[str, Decimal]
    shape: Union[Circle, Square]
    either: Union[int, str, None]
    tree: Tree
    span: Span
    options: Options
    invoice: Invoice
    anything: Any


@dataclasses.dataclass
class Library:
    """Its fields travel as pickles."""

    zoned: datetime
    counts: Counter[str]
    groups: DefaultDict[str, List[int]]
    line: Deque[int]
    path: pathlib.PurePosixPath
    buffer: bytearray
    amount: Union[Decimal, Circle]


@dataclasses.dataclass
class Receipt:
    count: int
    total: Decimal
    due: datetime


class Echo(holdfast.Actor, type="python_echo"):
    """Returns what it gets."""

    items: int = 0
    total: Decimal = Decimal(0)
    kept: Optional[Everything] = None
    prices: holdfast.Entries[str, Decimal]

    def add(self, sku: str, price: Decimal, count: int = 1, stage: Optional[Stage] = None, *,
            grace: timedelta = timedelta(seconds=30)) -> Receipt:
        """Adds items, and returns what they cost."""
        self.items += count
        self.total += price * count
        self.prices[sku] = price
        return Receipt(self.items, price * count, datetime(2026, 12, 1, 10, tzinfo=timezone.utc))

    @holdfast.reads
    def echo(self, value: Everything) -> Everything:
        return value

    @holdfast.reads
    def library(self) -> Library:
        return Library(datetime(2026, 10, 25, 2, 30, fold=1, tzinfo=ZoneInfo("Europe/Paris")),
                       collections.Counter("aab"), collections.defaultdict(list, a=[1]), collections.deque([1, 2]),
                       pathlib.PurePosixPath("/srv/shop"), bytearray(b"\x01"), Decimal("1.50"))

    @holdfast.reads
    def size(self, data: bytes) -> int:
        return len(data)

    def keep(self, value: Everything) -> None:
        self.kept = value

    def fail(self) -> None:
        raise ValueError("sold out")

    def untyped(self, value, **more):  # type: ignore[no-untyped-def]
        return [value, more]
