"""Sorted pages and totals of the states of actors, for threads, asyncio and the kit."""
import copy
import dataclasses
import inspect
from typing import (Any, AsyncIterator, Dict, Generic, Iterator, List, Optional, Protocol, Sequence, Tuple, Type,
                    TypeVar, Union, overload)

from .actor_names import actor_at
from .remembered_schemas import OtherSchemas
from .state_calls import PAGE, ActorState, Data, Where, conditions, found_in

S = TypeVar("S")
Q = TypeVar("Q", bound="_Query")
SEARCH, TOTAL = "search_states", "total_states"


@dataclasses.dataclass(frozen=True)
class Page(Generic[S]):
    """One page of a search. Pass `next` as `after` to get the following page; it is None on the last one. `read` says
    how many states the hosts have read, and `index` has the paths of the index that they have used, if any."""

    states: List[ActorState[S]]
    next: Optional[str]
    read: int
    index: List[str]


@dataclasses.dataclass(frozen=True)
class Totals:
    """How many actors a search finds, and their `sums` by path. Each sum has the type of its attribute, and that of a
    Decimal is exact. `read` and `index` are as in a Page."""

    count: int
    sums: Dict[str, Any]
    read: int
    index: List[str]


def answer_of(kind: Any, answer: Data, schemas: OtherSchemas) -> Union[Page[Any], Totals]:
    if "count" in answer:
        return Totals(answer["count"], answer["sums"], answer["read"], answer["index"])
    return Page([found_in(kind, each, schemas) for each in answer["states"]], answer["next"], answer["read"],
                answer["index"])


def _paths(paths: Sequence[str]) -> List[str]:
    for path in paths:
        if not isinstance(path, str):
            raise TypeError('a path is text such as "address.city", not %r; give each as an argument of its own'
                            % (path,))
    return list(paths)


class _Query:
    def __init__(self, source: Any, kind: Any, where: Where, prefix: str) -> None:
        self._source, self._kind = source, kind
        self._which = actor_at(kind, prefix).name, conditions(kind, where)
        self._order: List[str] = []

    def order_by(self: Q, *paths: str) -> Q:
        """The same search, sorted by these paths. `"-placed"` puts the highest value first. None comes last."""
        made = copy.copy(self)
        made._order = _paths(paths)
        return made

    def _ask(self, operation: str, *args: Any) -> Any:
        return self._source._search(self._kind, operation, (*self._which, *args))


class Search(_Query, Generic[S]):
    """What `holdfast.search` returns. A loop over it gives all results in their order, page by page. With a manager
    for asyncio, await `page`, `count` and `totals`, and loop with `async for`."""

    def page(self, limit: int, after: Optional[str] = None) -> Page[S]:
        """The first results, at most 1,000; or those that follow the page whose `next` is `after`."""
        page: Page[S] = self._ask(SEARCH, self._order, after or "", limit)
        return page

    def totals(self, *paths: str) -> Totals:
        """Counts the results, and adds up their numbers at these paths."""
        totals: Totals = self._ask(TOTAL, _paths(paths))
        return totals

    def count(self) -> int:
        """How many actors the search finds."""
        return self.totals().count

    def __iter__(self) -> Iterator[ActorState[S]]:
        after: Optional[str] = ""
        while after is not None:
            page = self.page(PAGE, after)
            yield from page.states
            after = page.next


class AsyncSearch(_Query, Generic[S]):
    """The same as Search, for asyncio."""

    async def page(self, limit: int, after: Optional[str] = None) -> Page[S]:
        page: Page[S] = await self._ask(SEARCH, self._order, after or "", limit)
        return page

    async def totals(self, *paths: str) -> Totals:
        totals: Totals = await self._ask(TOTAL, _paths(paths))
        return totals

    async def count(self) -> int:
        return (await self.totals()).count

    async def __aiter__(self) -> AsyncIterator[ActorState[S]]:
        after: Optional[str] = ""
        while after is not None:
            page = await self.page(PAGE, after)
            for each in page.states:
                yield each
            after = page.next


class _Source(Protocol):
    def _search(self, kind: Any, operation: str, args: Tuple[Any, ...]) -> Union[Page[Any], Totals]: ...


class _AsyncSource(Protocol):
    async def _search(self, kind: Any, operation: str, args: Tuple[Any, ...]) -> Union[Page[Any], Totals]: ...


@overload
def search(source: _Source, type: Type[S], where: Where = None, *, prefix: str = "") -> Search[S]: ...


@overload
def search(source: _Source, type: str, where: Where = None, *, prefix: str = "") -> Search[Data]: ...


@overload
def search(source: _AsyncSource, type: Type[S], where: Where = None, *, prefix: str = "") -> AsyncSearch[S]: ...


@overload
def search(source: _AsyncSource, type: str, where: Where = None, *, prefix: str = "") -> AsyncSearch[Data]: ...


# This is no method of a manager, where it would hide a worker's class that is named "search".
def search(source: Any, type: Union[str, Type[S]], where: Where = None, *,
           prefix: str = "") -> Union[Search[Any], AsyncSearch[Any]]:
    """Sorts, counts and adds up actors: `search(m, Order, {"customer": "ann"}).order_by("-placed").page(20)`.

    @param source: a manager for threads or for asyncio, or an ActorKit
    @param where: `{"status": Status.PAYING}` for equality, or conditions such as `[("total", ">=", 100)]`
    @param prefix: the beginning of the keys"""
    if not hasattr(source.__class__, "_search"):
        raise TypeError("search() takes a manager or a kit first, as in holdfast.search(m, Order)")
    return (AsyncSearch if inspect.iscoroutinefunction(source._search) else Search)(source, type, where, prefix)
