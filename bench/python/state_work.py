"""The actors of state_bench.py."""
import dataclasses
from typing import Any

import holdfast


@dataclasses.dataclass
class Line:
    sku: str
    count: int
    price: int


def lines(kind: Any, count: int) -> list[Any]:
    """About 46 bytes each as JSON."""
    return [kind(sku="article-%05d" % number, count=number % 7, price=1_000 + number) for number in range(count)]


class Tally(holdfast.Actor, type="tally"):
    total: int = 0
    calls: int = 0

    def fill(self, count: int) -> None:
        self.total = count

    def add(self, amount: int) -> int:
        self.total += amount
        self.calls += 1
        return self.calls

    def tell(self, amount: int) -> int:
        self.send("told").add(amount)
        return self.add(amount)


class Shelf(holdfast.Actor, type="shelf"):
    lines: holdfast.Entries[int, Line]

    def fill(self, count: int) -> None:
        self.lines.update(enumerate(lines(Line, count)))

    def change(self, key: int) -> int:
        line = self.lines[key]
        line.count += 1
        return line.count

    def change_next(self, key: int) -> int:
        """The host cannot know this key before the method asks for it."""
        return self.change((key + 1) % len(self.lines))


class Lines(holdfast.Actor):
    """The methods for both kinds of records."""

    _line: Any = Line
    total: int = 0
    lines: list[Any] = []

    def fill(self, count: int) -> None:
        self.lines = lines(self._line, count)

    def add(self, amount: int) -> int:
        self.total += amount
        return self.total

    def replace(self, at: int) -> int:
        self.lines[at] = self._line(sku=self.lines[at].sku, count=self.lines[at].count + 1, price=1_000 + at)
        return at

    @holdfast.reads
    def size(self, _: int) -> int:
        return len(self.lines)


class Cart(Lines, type="cart"):
    lines: list[Line] = []


try:
    import pydantic
except ImportError:
    pass  # state_bench.py leaves out its rows
else:
    class LineModel(pydantic.BaseModel):
        sku: str
        count: int
        price: int

    class ModelCart(Lines, type="model_cart"):
        _line = LineModel
        lines: list[LineModel] = []
