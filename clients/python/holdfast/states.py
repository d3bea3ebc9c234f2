"""The methods of a manager for the states of actors."""
import time
from typing import Any, Callable, Coroutine, Iterator, List, Optional, Tuple, Type, TypeVar, Union, overload

from .actor_names import Key, actor_at
from .errors import HoldfastError
from .namesakes import chosen_by, states_or_namesake
from .questions import Asking, is_question
from .readers import Undecided, read_as, reader_of
from .remembered_schemas import OtherSchemas, schemas_from
from .searches import Page, Totals, answer_of
from .state_calls import (PAGE, ActorState, Bound, Change, Data, Following, Reading, Where, conditions, entry_reader,
                          found_in, mending, typed)
from .times import Time

A = TypeVar("A")
R = TypeVar("R")


def _read(reading: Reading, ask: Callable[[], R]) -> R:
    while True:
        try:
            return ask()
        except HoldfastError as error:
            time.sleep(reading.pause_after(error))


def _followed(following: Following) -> Iterator[Data]:
    while True:
        stored = _read(following, lambda: following.ask(read_as))
        if following.is_news(stored):
            yield stored


def _answers(asking: Asking) -> Iterator[Any]:
    def call(operation: str, /, *args: Any, **named: Any) -> Any:
        asking.check(operation)
        return asking.method(operation)(*args, **named)

    while True:
        number, answer = _read(asking, lambda: (asking.ask()["number"], asking.put(call)))
        if asking.is_new_answer(number, answer):
            yield answer


class States:
    """With a class, a state is an instance of it that has the attributes. With the name of a type, it is a dict."""

    _line: Any
    _actors: Any
    _host: Any

    def _host_of_states(self: Any) -> Any:
        """A private host knows a type only when the program runs its class."""
        if start := self._actors.starter(self._line.settings, self._host is not None):
            start()
        return self.host

    def _schemas_of(self: Any, kind: Any) -> OtherSchemas:
        return schemas_from(self.host, kind)

    def _read_states(self, ask: Callable[[Any], R]) -> R:
        host = self._host_of_states()
        return _read(Reading(host, self._line.settings.patience), lambda: ask(host))

    def _search(self, kind: Any, operation: str, args: Tuple[Any, ...]) -> Union[Page[Any], Totals]:
        answer = self._read_states(lambda host: read_as(host, reader_of(kind, None, True), operation, *args))
        return answer_of(kind, answer, self._schemas_of(kind))

    def _matches(self, page: Undecided) -> List[Data]:
        return page.matches(page.question and self._read_states(lambda host: host.matching_states(*page.question)))

    @overload
    def state(self, type: Type[A], key: Key) -> Optional[A]: ...

    @overload
    def state(self, type: str, key: Key) -> Optional[Data]: ...

    @chosen_by(states_or_namesake)
    def state(self, type: Union[str, Type[A]], key: Key) -> Any:
        """The last committed state of an actor; None if it has none. With a class it is a copy of the actor, whose
        attributes have their types. With the name of a type it is a dict, as it is stored."""
        name = actor_at(type, key).name
        stored = self._read_states(lambda host: read_as(host, reader_of(type), "actor_state", name))
        return typed(type, stored, self._schemas_of(type))

    @overload
    def states(self, type: Type[A], where: Where = None, *, prefix: str = "") -> Iterator[ActorState[A]]: ...

    @overload
    def states(self, type: str, where: Where = None, *, prefix: str = "") -> Iterator[ActorState[Data]]: ...

    @chosen_by(states_or_namesake)
    def states(self, type: Union[str, Type[A]], where: Where = None, *, prefix: str = "") -> Iterator[ActorState[Any]]:
        """Finds actors by their states, page by page as you read: `for key, state in m.states(Order)`.
        To sort or count them, call `holdfast.search`.

        @param where: `{"status": Status.PAYING}` for equality, or conditions such as `[("total", ">=", 100)]`
        @param prefix: the beginning of the keys"""
        names, asked = actor_at(type, prefix).name, conditions(type, where)

        def found() -> Iterator[ActorState[Any]]:
            page: Data = {"next": ""}
            while page["next"] is not None:
                page = self._read_states(lambda host: read_as(
                    host, reader_of(type, None, bool(asked)), "actor_states", names, asked, page["next"], PAGE))
                schemas = self._schemas_of(type)
                yield from (found_in(type, each, schemas) for each in
                            self._matches(Undecided(type, asked, page, schemas)))
        return found()

    @chosen_by(states_or_namesake)
    def entries(self, type: Union[str, Type[Any]], key: Key, name: str, *, from_: Bound = None, through: Bound = None,
                before: Bound = None, prefix: Optional[str] = None, reverse: bool = False) -> Iterator[Tuple[Any, Any]]:
        """The entries that an actor has under this name, by their keys, page by page as you read:
        `for seat, order in m.entries(Event, "gala", "seats")`. With a class, the values have their type.

        @param from_: only this key and higher ones
        @param through: only this key and lower ones
        @param before: only lower keys
        @param prefix: only keys that begin with this text
        @param reverse: the highest key first"""
        asked, read = (actor_at(type, key).name, name, from_, through, before, prefix), entry_reader(type, name)

        def found() -> Iterator[Tuple[Any, Any]]:
            page: Data = {"next": None}
            while True:
                page = self._read_states(lambda host: read_as(
                    host, reader_of(type, name), "actor_entries", *asked, page["next"], reverse, PAGE))
                schemas = self._schemas_of(type)
                yield from (read(each, schemas) for each in page["entries"])
                if page["next"] is None:
                    return
        return found()

    @overload
    def mend(self, type: Type[A], key: Key, change: Change[A]) -> None: ...

    @overload
    def mend(self, type: str, key: Key, change: Change[Data]) -> None: ...

    @chosen_by(states_or_namesake)
    def mend(self, type: Union[str, Type[A]], key: Key, change: Change[Any]) -> None:
        """Changes a state without an operation. Fails with StaleToken if it changes meanwhile, and with BadArguments
        if the result does not fit the class.

        @param change: new values by their paths, as in `{"address.city": "Ulm"}`; or a function that changes the state
            in place"""
        name = actor_at(type, key).name
        stored = self._read_states(lambda host: read_as(host, reader_of(type), "actor_state", name))
        if arguments := mending(type, stored, change, self._schemas_of(type)):
            self._host_of_states().mend_state(**arguments)

    @overload
    def follow(self, type: Type[A], key: Key) -> Iterator[Optional[A]]: ...

    @overload
    def follow(self, type: str, key: Key) -> Iterator[Optional[Data]]: ...

    @overload
    def follow(self, actor: A, question: Callable[[A], Coroutine[Any, Any, R]], /) -> Iterator[R]: ...

    @overload
    def follow(self, actor: A, question: Callable[[A], R], /) -> Iterator[R]: ...

    @chosen_by(states_or_namesake)
    def follow(self, type: Any, key: Any) -> Iterator[Any]:
        """The state now, and the latest one after each change; None while there is none. It can skip states, and goes
        on through lost connections and changes of the leader. With a proxy and a question in place of the type and the
        key, it gives each new answer of a reading operation: `m.follow(auction, lambda a: a.highest())`."""
        if is_question(type, key):
            return _answers(Asking(self._host_of_states(), type, key, None))
        following = Following(self._host_of_states(), actor_at(type, key).name, None, type)
        return (found_in(type, stored, self._schemas_of(type)).state for stored in _followed(following))

    @overload
    def until(self, type: Type[A], key: Key, condition: Callable[[A], object], timeout: Optional[Time] = None) -> A: ...

    @overload
    def until(self, type: str, key: Key, condition: Callable[[Data], object],
              timeout: Optional[Time] = None) -> Data: ...

    @overload
    def until(self, actor: A, question: Callable[[A], Coroutine[Any, Any, R]], /, condition: Callable[[R], object],
              timeout: Optional[Time] = None) -> R: ...

    @overload
    def until(self, actor: A, question: Callable[[A], R], /, condition: Callable[[R], object],
              timeout: Optional[Time] = None) -> R: ...

    @chosen_by(states_or_namesake)
    def until(self, type: Any, key: Any, condition: Callable[[Any], object], timeout: Optional[Time] = None) -> Any:
        """Waits until the actor has a state that meets the condition, and returns it. It can skip states, so give a
        condition that stays true. Fails with Timeout. With a proxy and a question in place of the type and the key, it
        waits for an answer of a reading operation: `m.until(auction, lambda a: a.bid_of("ann"), is_decided)`."""
        if is_question(type, key):
            return next(each for each in _answers(Asking(self._host_of_states(), type, key, timeout))
                        if condition(each))
        for stored in _followed(Following(self._host_of_states(), actor_at(type, key).name, timeout, type)):
            if (state := typed(type, stored, self._schemas_of(type))) is not None and condition(state):
                return state
