"""The same as `states`, for asyncio."""
import asyncio
import inspect
from functools import partial
from typing import Any, AsyncIterator, Awaitable, Callable, List, Optional, Tuple, Type, TypeVar, Union, overload

from .actor_names import Key, actor_at
from .aio_namesakes import states_or_namesake
from .errors import HoldfastError
from .namesakes import chosen_by
from .questions import Asking, is_question
from .readers import Undecided, read_as, reader_of
from .remembered_schemas import OtherSchemas, with_schemas
from .searches import Page, Totals, answer_of
from .state_calls import (PAGE, ActorState, Bound, Change, Data, Following, Reading, Where, conditions, entry_reader,
                          found_in, mending, typed)
from .times import Time

A = TypeVar("A")
R = TypeVar("R")


async def _read(reading: Reading, ask: Callable[[], Awaitable[R]]) -> R:
    while True:
        try:
            return await ask()
        except HoldfastError as error:
            await asyncio.sleep(reading.pause_after(error))


async def _next(following: Following) -> Data:
    while True:
        stored: Data = await _read(following, lambda: following.ask(read_as))
        if following.is_news(stored):
            return stored


async def _next_answer(asking: Asking) -> Any:
    async def call(operation: str, /, *args: Any, **named: Any) -> Any:
        await asking.check(operation)
        return await asking.method(operation)(*args, **named)

    async def ask() -> Tuple[int, Any]:
        number, answer = (await asking.ask())["number"], asking.put(call)
        return number, await answer if inspect.isawaitable(answer) else answer

    while True:
        number, answer = await _read(asking, ask)
        if asking.is_new_answer(number, answer):
            return answer


class States:
    """With a class, a state is an instance of it that has the attributes. With the name of a type, it is a dict."""

    _line: Any
    _actors: Any
    _host: Any

    async def _host_of_states(self: Any) -> Any:
        if start := self._actors.starter(self._line.settings, self._host is not None):
            await asyncio.to_thread(start)
        return self.host

    async def _asking(self, actor: Any, question: Any, timeout: Optional[Time]) -> Asking:
        if actor._making is not None:
            await actor
        return Asking(await self._host_of_states(), actor, question, timeout)

    async def _converted(self: Any, kind: Any, read: Callable[[OtherSchemas], A]) -> A:
        return await with_schemas(self.host, kind, read)

    async def _read_states(self, ask: Callable[[Any], Awaitable[R]]) -> R:
        host = await self._host_of_states()
        return await _read(Reading(host, self._line.settings.patience), lambda: ask(host))

    async def _search(self, kind: Any, operation: str, args: Tuple[Any, ...]) -> Union[Page[Any], Totals]:
        answer = await self._read_states(lambda host: read_as(host, reader_of(kind, None, True), operation, *args))
        return await self._converted(kind, partial(answer_of, kind, answer))

    async def _matches(self, page: Undecided) -> List[Data]:
        return page.matches(page.question and await self._read_states(
            lambda host: host.matching_states(*page.question)))

    @overload
    async def state(self, type: Type[A], key: Key) -> Optional[A]: ...

    @overload
    def state(self, type: str, key: Key) -> Awaitable[Optional[Data]]: ...

    @chosen_by(states_or_namesake)
    async def state(self, type: Union[str, Type[A]], key: Key) -> Any:
        """The last committed state of an actor; None if it has none."""
        name = actor_at(type, key).name
        stored = await self._read_states(lambda host: read_as(host, reader_of(type), "actor_state", name))
        return await self._converted(type, partial(typed, type, stored))

    @overload
    def states(self, type: Type[A], where: Where = None, *, prefix: str = "") -> AsyncIterator[ActorState[A]]: ...

    @overload
    def states(self, type: str, where: Where = None, *, prefix: str = "") -> AsyncIterator[ActorState[Data]]: ...

    @chosen_by(states_or_namesake)
    async def states(self, type: Union[str, Type[A]], where: Where = None, *,
                     prefix: str = "") -> AsyncIterator[ActorState[Any]]:
        """Finds actors by their states: `async for key, state in m.states(Order)`."""
        names, asked = actor_at(type, prefix).name, conditions(type, where)
        page: Data = {"next": ""}
        while page["next"] is not None:
            page = await self._read_states(lambda host: read_as(
                host, reader_of(type, None, bool(asked)), "actor_states", names, asked, page["next"], PAGE))
            found = await self._matches(await self._converted(type, partial(Undecided, type, asked, page)))
            for each in await self._converted(type, lambda known: [found_in(type, one, known) for one in found]):
                yield each

    @chosen_by(states_or_namesake)
    async def entries(self, type: Union[str, Type[Any]], key: Key, name: str, *, from_: Bound = None,
                      through: Bound = None, before: Bound = None, prefix: Optional[str] = None,
                      reverse: bool = False) -> AsyncIterator[Tuple[Any, Any]]:
        """The entries of an actor, by their keys: `async for seat, order in m.entries(Event, "gala", "seats")`."""
        asked, read = (actor_at(type, key).name, name, from_, through, before, prefix), entry_reader(type, name)
        page: Data = {"next": None}
        while True:
            page = await self._read_states(lambda host: read_as(
                host, reader_of(type, name), "actor_entries", *asked, page["next"], reverse, PAGE))
            for each in await self._converted(type, lambda known: [read(one, known) for one in page["entries"]]):
                yield each
            if page["next"] is None:
                return

    @overload
    async def mend(self, type: Type[A], key: Key, change: Change[A]) -> None: ...

    @overload
    def mend(self, type: str, key: Key, change: Change[Data]) -> Awaitable[None]: ...

    @chosen_by(states_or_namesake)
    async def mend(self, type: Union[str, Type[A]], key: Key, change: Change[Any]) -> None:
        """Changes a state without an operation."""
        name = actor_at(type, key).name
        stored = await self._read_states(lambda host: read_as(host, reader_of(type), "actor_state", name))
        if arguments := await self._converted(type, partial(mending, type, stored, change)):
            await (await self._host_of_states()).mend_state(**arguments)

    @overload
    def follow(self, type: Type[A], key: Key) -> AsyncIterator[Optional[A]]: ...

    @overload
    def follow(self, type: str, key: Key) -> AsyncIterator[Optional[Data]]: ...

    @overload
    def follow(self, actor: A, question: Callable[[A], Awaitable[R]], /) -> AsyncIterator[R]: ...

    @chosen_by(states_or_namesake)
    async def follow(self, type: Any, key: Any) -> AsyncIterator[Any]:
        """The state now, and the latest one after each change: `async for state in m.follow(Order, "42")`. Or each new
        answer of a reading operation: `async for bid in m.follow(auction, lambda a: a.highest())`."""
        if is_question(type, key):
            asking = await self._asking(type, key, None)
            while True:
                yield await _next_answer(asking)
        following = Following(await self._host_of_states(), actor_at(type, key).name, None, type)
        while True:
            yield (await self._converted(type, partial(found_in, type, await _next(following)))).state

    @overload
    async def until(self, type: Type[A], key: Key, condition: Callable[[A], object],
                    timeout: Optional[Time] = None) -> A: ...

    @overload
    async def until(self, type: str, key: Key, condition: Callable[[Data], object],
                    timeout: Optional[Time] = None) -> Data: ...

    @overload
    async def until(self, actor: A, question: Callable[[A], Awaitable[R]], /, condition: Callable[[R], object],
                    timeout: Optional[Time] = None) -> R: ...

    @chosen_by(states_or_namesake)
    async def until(self, type: Any, key: Any, condition: Callable[[Any], object],
                    timeout: Optional[Time] = None) -> Any:
        """Waits until the actor has a state that meets the condition, and returns it. Or waits for an answer of a
        reading operation: `await m.until(auction, lambda a: a.bid_of("ann"), is_decided)`."""
        if is_question(type, key):
            asking = await self._asking(type, key, timeout)
            while not condition(answer := await _next_answer(asking)):
                pass
            return answer
        following = Following(await self._host_of_states(), actor_at(type, key).name, timeout, type)
        while True:
            state = await self._converted(type, partial(typed, type, await _next(following)))
            if state is not None and condition(state):
                return state
