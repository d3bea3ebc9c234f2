"""What the rows of the table have in common."""
import typing
from typing import Any, Callable, Dict, NamedTuple

import holdfast

SAME = "same"  # every release that can run it gives the same answers
WARNS = "warns"  # it would lose data, and is refused as in 0.4
REPAIRED = "repaired"  # it met a bug of 0.4. It runs as in 0.3
CONTRADICTS = "contradicts"  # the releases differ, and it runs as in 0.4
Call = Callable[[Any], Any]  # takes the proxy of an actor


class Row(NamedTuple):
    kind: Any
    verdict: str
    call: Call


rows: Dict[str, Row] = {}


def row(verdict: str, call: Call = lambda actor: actor.do()) -> Callable[[Any], Any]:
    def add(kind: Any) -> Any:
        rows[kind._type] = Row(kind, verdict, call)
        return kind
    return add


class Odd(holdfast.Actor, strict=True):
    calls: int = 0

    @holdfast.reads
    def look(self) -> str:
        """The state as a method sees it."""
        return repr({name: getattr(self, name) for name in typing.get_type_hints(type(self)) if name[0] != "_"})

    def _count(self, answer: Any = None) -> str:
        self.calls += 1
        return repr(answer)
