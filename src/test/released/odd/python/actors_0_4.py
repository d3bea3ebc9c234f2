"""Odd but correct actors that need version 0.4. A row that is recorded never changes."""
import functools
from collections import defaultdict, deque
from dataclasses import dataclass, field
from fractions import Fraction
from pathlib import Path
from typing import Union

import holdfast
from actors_0_3 import Client, Pair, Point
from table import SAME, Odd, row

mails: list[str] = []


@dataclass
class Circle:
    x: int = 1

    @functools.cached_property
    def width(self) -> int:
        return 2 * self.x


@row(SAME)
class BoundedDeque(Odd, type="bounded_deque"):
    latest: deque[Path] = deque(maxlen=2)

    def do(self) -> str:
        self.latest.append(Path("logs", str(self.calls)))
        return self._count()


@row(SAME)
class TwinsInUnion(Odd, type="twins_in_union"):
    shapes: list[Union[Point, Circle]] = field(default_factory=list)

    def do(self) -> str:
        self.shapes += [Point(1), Circle(1)]
        return self._count(self.shapes[-1].width)


@row(SAME)
class DataclassAsKey(Odd, type="dataclass_as_key"):
    pairs: dict[Point, Pair] = {}

    def do(self) -> str:
        self.pairs[Point(self.calls)] = Pair(1, 2)
        return self._count()


@row(SAME, lambda actor: actor.do("1/3"))
class SumsOfFractions(Odd, type="sums_of_fractions"):
    sums: defaultdict[str, Fraction] = defaultdict(Fraction)

    def do(self, part: Fraction) -> str:
        self.sums["a"] += part
        return self._count()


@row(SAME)
class SharedDependency(Odd, type="shared_dependency"):
    def __init__(self) -> None:
        self.mails = mails

    def do(self) -> str:
        self.mails.append("hello")
        return self._count(len(mails))


@row(SAME)
class ReadsADefaultdict(Odd, type="reads_a_defaultdict"):
    GROUPS = defaultdict(list)

    def do(self) -> str:
        return self._count(self.GROUPS[self.calls])


@row(SAME)
class BothMeanings(Odd, Client, type="both_meanings"):
    def do(self) -> str:
        return self._count((self.cancel_task("a"), holdfast.Actor.cancel_task(self, "a")))


@row(SAME)
class EntryInPlace(Odd, type="entry_in_place"):
    circles: holdfast.Entries[str, Circle]

    @holdfast.reads
    def look(self) -> str:
        return repr(dict(self.circles))

    def do(self) -> str:
        self.circles.setdefault("a", Circle()).x += 1
        return self._count()
