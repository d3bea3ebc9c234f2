"""Odd but correct actors, written for version 0.3. A row that is recorded never changes."""
import copy
import enum
import itertools
import pickle
import threading
from collections import Counter, defaultdict, deque
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any, Callable, ClassVar, NamedTuple, NewType, Optional, TypedDict, Union
from uuid import UUID

from table import CONTRADICTS, REPAIRED, SAME, WARNS, Odd, row

Price = NewType("Price", Decimal)
later: list[Callable[[], Any]] = []


@dataclass
class Line:
    count: int = 1

    def __post_init__(self) -> None:
        self.total = 3 * self.count


@dataclass
class Guarded:
    count: int = 0

    def __post_init__(self) -> None:
        self._lock = threading.Lock()


@dataclass
class Ticket(Line):
    used: bool = field(default=False, init=False)


@dataclass(frozen=True)
class Point:
    x: int = 0


class Pair(NamedTuple):
    left: int
    right: int


class Bill(TypedDict):
    amount: Decimal


class Level(enum.Enum):
    UNSET = None
    HIGH = "high"


class Declined(Exception):
    __slots__ = ("code",)

    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code


class Client:
    def request(self, path: str) -> str:
        return "GET " + path

    def cancel_task(self, name: str) -> str:
        return "cancelled " + name


class Configured:
    def __init_subclass__(cls, time_limit: int = 0, strict: str = "", **others: Any) -> None:
        super().__init_subclass__(**others)
        cls._options = time_limit, strict


def finish_later(actor: Any) -> Any:
    """Runs what the method has left for another thread, when its call is certainly over."""
    actor.do()
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(later.pop()).result()


def code_of_error(actor: Any) -> Any:
    try:
        return actor.do()
    except Declined as error:
        return error.code


@row(WARNS)
class DerivedAttribute(Odd, type="derived_attribute"):
    lines: list[Line] = []

    def do(self) -> str:
        self.lines.append(Line(2))
        return self._count(self.lines[-1].total)


@row(WARNS)
class DerivedInDefault(Odd, type="derived_in_default"):
    line: Line = Line()

    def do(self) -> str:
        self.delete()
        return self._count(self.line.total)


@row(WARNS)
class PrivateAttribute(Odd, type="private_attribute"):
    guarded: Optional[Guarded] = None

    def do(self) -> str:
        self.guarded = Guarded(self.calls)
        return self._count()


@row(WARNS, lambda actor: actor.do(Ticket(2)))
class DerivedInArgument(Odd, type="derived_in_argument"):
    def do(self, ticket: Ticket) -> str:
        return self._count((ticket.total, ticket.used))


@row(WARNS)
class EnumOfNone(Odd, type="enum_of_none"):
    level: Optional[Level] = Level.HIGH

    def do(self) -> str:
        self.level = Level.UNSET
        return self._count()


@row(WARNS)
class CacheInInit(Odd, type="cache_in_init"):
    def __init__(self) -> None:
        self.cache: dict[str, int] = {}

    def do(self) -> str:
        return self._count(self.cache.setdefault("a", self.calls))


@row(WARNS)
class FlagInInit(Odd, type="flag_in_init"):
    def __init__(self) -> None:
        self.is_dirty = False

    def do(self) -> str:
        self.is_dirty = True
        return self._count(self.is_dirty)


@row(WARNS)
class ScratchInSlot(Odd, type="scratch_in_slot"):
    __slots__ = ("scratch",)

    def do(self) -> str:
        self.scratch = self.calls
        return self._count(self.scratch)


@row(WARNS)
class CacheInClass(Odd, type="cache_in_class"):
    cache = {}

    def do(self) -> str:
        return self._count(self.cache.setdefault("a", self.calls))


@row(WARNS)
class CounterInClass(Odd, type="counter_in_class"):
    served = 0

    def do(self) -> str:
        type(self).served += 1
        return self._count(self.served)


@row(WARNS)
class LazyTable(Odd, type="lazy_table"):
    squares = None

    def do(self) -> str:
        LazyTable.squares = self.squares or [each * each for each in range(1_000)]
        return self._count(self.squares[7])


@row(WARNS)
class CacheInDefault(Odd, type="cache_in_default"):
    def do(self, cache: dict[str, int] = {}) -> str:  # noqa: B006
        return self._count(cache.setdefault("a", self.calls))


@row(WARNS, finish_later)
class LateScratch(Odd, type="late_scratch"):
    names: list[str] = []

    def do(self) -> str:
        self.names.append("ann")
        later.append(lambda: self.names.pop())
        return self._count()


@row(WARNS, finish_later)
class LateAssignment(Odd, type="late_assignment"):
    def do(self) -> str:
        later.append(lambda: setattr(self, "calls", 0))
        return self._count()


@row(REPAIRED)
class IdsFromFactory(Odd, type="ids_from_factory"):
    _ids: ClassVar[Any] = defaultdict(itertools.count().__next__)

    def do(self) -> str:
        return self._count(self._ids[self.calls])


@row(REPAIRED)
class DryRun(Odd, type="dry_run"):
    def do(self) -> str:
        trial = copy.deepcopy(self)
        trial.calls += 10
        trial.send(DryRun, self.key).do()
        return self._count(trial.calls)


@row(REPAIRED, lambda actor: actor.do().calls)
class ReturnsItself(Odd, type="returns_itself"):
    def do(self) -> Any:
        self._count()
        return self


@row(REPAIRED, lambda actor: bool(pickle.dumps(actor.do)))
class PickledMethod(Odd, type="pickled_method"):
    def do(self) -> str:
        return self._count()


@row(REPAIRED, code_of_error)
class ErrorWithSlots(Odd, type="error_with_slots"):
    def do(self) -> str:
        raise Declined(51)


@row(REPAIRED)
class SuperOfMixin(Client, Odd, type="super_of_mixin"):
    def cancel_task(self, name: str) -> str:
        return "%s!" % super().cancel_task(name)

    def do(self) -> str:
        return self._count(self.cancel_task("a"))


@row(REPAIRED)
class KeywordOfMixin(Configured, Odd, time_limit=90, type="keyword_of_mixin"):
    def do(self) -> str:
        return self._count(self._options)


@row(REPAIRED)
class ListUnderDict(Odd, type="list_under_dict"):
    points: dict[Point, int] = {}

    def do(self) -> str:
        self.points = [*self.points, Point(self.calls)]
        return self._count()


@row(REPAIRED)
class CallablesInDeque(Odd, type="callables_in_deque"):
    def do(self, steps: Optional[deque[Callable[[Point], Point]]] = None) -> str:
        return self._count(steps)


@row(CONTRADICTS)
class TextUnderPath(Odd, type="text_under_path"):
    value: Path = "logs/a"

    def do(self) -> str:
        return self._count(self.value)


@row(CONTRADICTS)
class ListUnderDeque(Odd, type="list_under_deque"):
    value: deque[int] = [1, 2]

    def do(self) -> str:
        return self._count(self.value)


@row(CONTRADICTS)
class DictUnderCounter(Odd, type="dict_under_counter"):
    value: Counter[str] = {"a": 1}

    def do(self) -> str:
        return self._count(self.value)


@row(CONTRADICTS)
class DictUnderNamedTuple(Odd, type="dict_under_named_tuple"):
    value: Pair = {"left": 1, "right": 2}

    def do(self) -> str:
        return self._count(self.value)


@row(CONTRADICTS)
class TextUnderTypedDict(Odd, type="text_under_typed_dict"):
    value: Bill = {"amount": "1.5"}

    def do(self) -> str:
        return self._count(self.value)


@row(CONTRADICTS)
class TextUnderNewType(Odd, type="text_under_new_type"):
    value: Price = "1.5"

    def do(self) -> str:
        return self._count(self.value)


@row(CONTRADICTS)
class DictUnderUnion(Odd, type="dict_under_union"):
    value: Union[Point, str] = {"x": 1}

    def do(self) -> str:
        return self._count(self.value)


@row(CONTRADICTS, lambda actor: actor.do(30))
class NumberForTimedelta(Odd, type="number_for_timedelta"):
    def do(self, given: timedelta) -> str:
        return self._count(given)


@row(CONTRADICTS, lambda actor: actor.do("2026-01-02"))
class TextForDate(Odd, type="text_for_date"):
    def do(self, given: date) -> str:
        return self._count(given)


@row(CONTRADICTS, lambda actor: actor.do(1.5))
class FloatForDecimal(Odd, type="float_for_decimal"):
    def do(self, given: Decimal) -> str:
        return self._count(given)


@row(CONTRADICTS, lambda actor: actor.do("high"))
class TextForEnum(Odd, type="text_for_enum"):
    def do(self, given: Level) -> str:
        return self._count(given)


@row(CONTRADICTS, lambda actor: actor.do({"x": 1}))
class DictForDataclass(Odd, type="dict_for_dataclass"):
    def do(self, given: Point) -> str:
        return self._count(given)


@row(CONTRADICTS, lambda actor: actor.do([1, 1]))
class ListForSet(Odd, type="list_for_set"):
    def do(self, given: set[int]) -> str:
        return self._count(given)


@row(CONTRADICTS, lambda actor: actor.do("order-1"))
class OtherTextForUuid(Odd, type="other_text_for_uuid"):
    def do(self, given: UUID) -> str:
        return self._count(given)


@row(CONTRADICTS, lambda actor: actor.do({"x": 1, "y": 2}))
class LargerDictForDataclass(Odd, type="larger_dict_for_dataclass"):
    def do(self, given: Point) -> str:
        return self._count(given)


@row(CONTRADICTS)
class ListAsTupleResult(Odd, type="list_as_tuple_result"):
    def do(self) -> tuple[int, int]:
        return [1, 2]


@row(SAME)
class OwnStrictKeyword(Configured, Odd, strict="very", type="own_strict_keyword"):
    def do(self) -> str:
        return self._count(self._options)


@row(SAME)
class OwnNames(Odd, Client, type="own_names"):
    task: str = "sweep"
    strict: bool = True
    warnings: int = 0

    def do(self) -> str:
        return self._count(self.request(self.task))


@row(SAME)
class DeclaredCaches(Odd, type="declared_caches"):
    _seen: ClassVar[list[int]] = []
    _all: ClassVar[list[int]] = []

    def do(self) -> str:
        self._seen.append(1)
        self._all.append(2)
        return self._count(self._seen + self._all)


@row(SAME)
class UnfitPlainData(Odd, type="unfit_plain_data"):
    folder: Path = "logs/"
    pair: Pair = (1, 2)

    def do(self) -> str:
        return self._count((self.folder, self.pair))


@row(SAME, lambda actor: actor.do(30))
class SecondsOrTimedelta(Odd, type="seconds_or_timedelta"):
    def do(self, wait: Union[timedelta, float]) -> str:
        return self._count(wait)


@row(SAME)
class ConvertedState(Odd, type="converted_state"):
    value: tuple[Decimal, date, timedelta, Point] = (Decimal("1.10"), date(2026, 1, 2), timedelta(1), Point(1))

    def do(self) -> str:
        return self._count(self.value)
