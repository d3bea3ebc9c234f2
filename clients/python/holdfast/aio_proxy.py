"""Proxies for asyncio. Each method is a coroutine."""
import asyncio
import contextlib
from typing import Any, AsyncIterator, Callable, Coroutine, Dict, Generator, List, Optional, Tuple, TypeVar

from .comparisons import COMPARED, Steps, after_refusal, class_to_compare, comparison, has_contents
from .errors import CannotCompare, HoldfastError, NoSuchObject, ObjectGone, TooLarge
from .natives import class_for_isinstance
from .pages import Pages
from .protocol import INCARNATION, Call, prefix_of
from .proxy import ARGUMENTS_AT, HOST_PREFIX, MOST_MADE, Asked, Life, continue_at, say_why
from .values import Reference, encoded

P = TypeVar("P", bound="Proxy")
V = TypeVar("V")
Answer = Coroutine[Any, Any, V]
Found = Tuple[Reference, Optional[Life], Optional[Asked]]  # an object, and how the program has got it


@contextlib.asynccontextmanager
async def _turn(turns: Dict[str, List[Any]], prefix: str) -> AsyncIterator[None]:
    """Calls of an object run in their order, so later ones wait for a call that takes several steps."""
    entry = turns.setdefault(prefix, [asyncio.Lock(), 0])  # and how many have it or wait for it
    entry[1] += 1
    try:
        async with entry[0]:
            yield
    finally:
        entry[1] -= 1
        if not entry[1]:
            del turns[prefix]


class Proxy:
    """Stands for a shared object, for the tasks of one event loop.

    The host makes or finds the object when you `await` the proxy, or with its first call."""

    __slots__ = ("_line", "_at", "_prefix", "_tail", "_timeout", "_life", "_asked", "_making", "__weakref__")
    _line: Any
    _at: Reference
    _prefix: str
    _tail: str
    _timeout: Optional[float]
    _life: Optional[Life]
    _asked: Optional[Asked]
    _making: Optional[Callable[[], Answer[Found]]]

    def __init__(self, line: Any, at: Optional[Reference],
                 making: Optional[Callable[[], Answer[Found]]] = None) -> None:
        """@param making: finds the object; None if it is known"""
        self._line, self._tail, self._timeout, self._making = line, "", None, making
        if at is not None:
            self._found((at, None, None))

    @property  # type: ignore[misc]
    def __class__(self) -> Any:
        kind: Any = type(self)
        return class_for_isinstance(kind)

    def _found(self, found: Found) -> None:
        self._at, self._life, self._asked = found
        self._prefix, self._making = prefix_of(self._at.name or None), None

    def __await__(self: P) -> Generator[Any, Any, P]:
        if self._making is not None:
            self._found((yield from self._making().__await__()))
        elif self._asked is not None and self._asked.ends_when_idle():
            yield from self._find_again().__await__()
        return self

    def _call(self, op: str, *args: Any) -> Answer[Any]:
        return self._run(op, '","args":' + encoded(args) + self._tail if args else '"' + self._tail, args)

    def _send(self, op: str, arguments: str) -> Answer[Any]:
        return self._run(op, '","args":' + arguments + self._tail)

    async def _run(self, op: str, rest: str, args: Tuple[Any, ...] = (), tries: int = MOST_MADE,
                   is_step: bool = False) -> Any:
        """@param is_step: whether it is a step of a comparison, which has the object's turn"""
        if self._making is not None:
            self._found(await self._making())
        if not is_step and (self._line.turns or args and rest[ARGUMENTS_AT] == '"'):
            kind = class_to_compare(self._at, op, args)
            if kind is not None or self._prefix in self._line.turns:
                async with _turn(self._line.turns, self._prefix):
                    if kind is not None:
                        steps = comparison(kind, self._at, op, args, self._line.session.opener)
                        return await self._in_steps(steps, rest, args)
        line, call = self._line, Call(self._prefix, op, rest, self._timeout, self._at.incarnation)
        line.post(call)  # as line.call() does, which would be one more coroutine
        try:
            await call.wake
        except asyncio.CancelledError:
            line._abandon(call)
            await self._given_up(call, args)
            raise
        try:
            result = line.received_by_program(call)
        except (NoSuchObject, ObjectGone) as error:
            if not tries or not await self._made_again(op, error):
                raise
            return await self._run(op, rest, args, tries - 1, is_step)
        except TooLarge as refusal:
            if is_step:
                raise
            return await self._in_pages(Pages(self._at.type, op, args, refusal))
        except CannotCompare as refusal:
            if is_step or not has_contents(self._at):
                raise
            async with _turn(line.turns, self._prefix):
                return await self._in_steps(after_refusal(refusal, self._at, op, args, line.session.opener), rest, args)
        if self._asked is not None:
            self._asked.begun = line.session.begun
        return result

    async def _in_steps(self, steps: Steps, rest: str, given: Tuple[Any, ...]) -> Any:
        """@param rest: has the given arguments as they were when the program made the call"""
        go_on: Callable[[Any], Any] = steps.send
        outcome = None
        while True:
            try:
                op, args = go_on(outcome)
            except StopIteration as done:
                return done.value
            try:
                sent = rest if args is given else '","args":' + encoded(args) + self._tail
                go_on, outcome = steps.send, await self._run(op, sent + COMPARED, is_step=True)
            except Exception as error:
                go_on, outcome = steps.throw, error

    async def _given_up(self, call: Call, args: Tuple[Any, ...]) -> None:
        """Undoes what must be undone before the cancelled task continues."""

    async def _in_pages(self, pages: Pages) -> Any:
        one = pinned(self)
        for call in iter(pages.next_call, None):
            try:
                pages.answered(await one._call(*call))
            except HoldfastError as error:
                pages.failed(error)
        return pages.whole()

    async def _made_again(self, op: str, error: HoldfastError) -> bool:
        """The object is not there. @return whether it is again, and the call has not run"""
        asked, line, at = self._asked, self._line, self._at
        if asked is None or op == "drop":
            return say_why(at, op, error)
        again = asked.can_make(line, error)
        try:
            arguments = encoded((asked.type, at.name, asked.options) if again else (at.name,))
            made = await line.call(HOST_PREFIX, "create" if again else "find", '","args":' + arguments)
        except HoldfastError:
            return False
        continue_at(line, at, asked, made)
        asked.begun = line.session.begun
        if again and asked.fill is not None and made["created"]:
            await self._run(asked.fill[0], '","args":' + asked.fill[1] + self._tail, is_step=True)
        return again

    async def _find_again(self) -> None:
        """Learns which object has the name now, or makes it again as a call would."""
        try:
            made = await self._line.call(HOST_PREFIX, "find", '","args":' + encoded((self._at.name,)))
            continue_at(self._line, self._at, self._asked, made)
        except NoSuchObject as missing:
            if not await self._made_again("batch", missing):
                raise

    def _with(self: P, **changes: Any) -> P:
        """A proxy of the same object that calls it in another way."""
        other = object.__new__(type(self))
        for name in FIELDS:
            if name in changes or hasattr(self, name):  # some are not known before the object is found
                setattr(other, name, changes.get(name, getattr(self, name, None)))
        return other

    def _holdfast_reference(self) -> Reference:
        if self._making is not None:
            raise TypeError("await %r before you put it into another object" % self)
        if self._life is not None:
            self._life.shared = True
        return self._at

    def __reduce__(self) -> Any:
        raise TypeError("a proxy for asyncio stays in its process; send its name, and find it there")

    def __repr__(self) -> str:
        return "<aio.%s %s>" % (type(self).__name__, "not made yet" if self._making is not None
                                else "'%s' at %s:%d" % ((self._at.name,) + self._line.settings.addresses[0]))


FIELDS = ("_line", "_at", "_prefix", "_tail", "_timeout", "_life", "_asked", "_making")  # of every proxy


def pinned(proxy: P) -> P:
    """The same as holdfast.pinned()."""
    if proxy._making is not None:
        raise TypeError("await %r first" % proxy)
    if INCARNATION in proxy._tail or not proxy._at.incarnation:
        return proxy
    at = Reference(proxy._at.type, proxy._at.name, proxy._at.incarnation)  # that of the other proxy follows the name
    return proxy._with(_at=at, _tail=proxy._tail + INCARNATION + str(at.incarnation), _asked=None)
