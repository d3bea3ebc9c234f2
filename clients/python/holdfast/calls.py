"""Other ways to call an object: with a deadline, guarded by a lock, many at a time, all or none."""
import json
import re
from typing import TYPE_CHECKING, Any, AsyncIterator, Callable, Dict, Generic, Iterator, List, NamedTuple, Optional
from typing import Type, TypeVar, Union, overload

from .bypassed import IN_BATCH, without_own_code
from .comparisons import leave_to_host
from .errors import BadArguments, HoldfastError, ObjectGone, StaleToken, Unknown
from .protocol import IDEMPOTENCY_KEY, INCARNATION, Call
from .times import Time, from_ms, in_ms, in_seconds

if TYPE_CHECKING:
    from .aio_proxy import Proxy as AioProxy
    from .holds import Watched
    from .proxy import Proxy

P = TypeVar("P")
V = TypeVar("V")


def within(proxy: P, seconds: Time) -> P:
    """A proxy of the same object whose calls have a deadline. They fail with Timeout if they have not run by then:
    `within(prices, 0.5)["apple"]`"""
    return proxy._with(_timeout=in_seconds(seconds))  # type: ignore[attr-defined,no-any-return]


def idempotent(actor: P, key: str) -> P:
    """A proxy of the same actor or durable object whose call has an idempotency key. The object runs the first call
    with this key, and a repeat gets the first answer, also in another process: `idempotent(account, event.id).pay(20)`.
    A batch takes one key for all its calls: `with idempotent(m.batch(), event.id) as together:`"""
    if not isinstance(key, str):
        raise TypeError("an idempotency key is a str, not %s" % type(key).__name__)
    if own_way := getattr(type(actor), "_with_idempotency_key", None):  # of a batch, or of a kit's proxy
        return own_way(actor, key)  # type: ignore[no-any-return]
    others = re.sub(IDEMPOTENCY_KEY + r'"(\\.|[^"\\])*"', "", actor._tail)  # type: ignore[attr-defined]
    return actor._with(_tail=others + IDEMPOTENCY_KEY + json.dumps(key))  # type: ignore[attr-defined,no-any-return]


def refuse_key_in_batch(proxy: Any) -> None:
    if IDEMPOTENCY_KEY in proxy._tail:
        raise BadArguments("a call in a batch cannot have an idempotency key of its own; give one to the whole "
                           "batch: holdfast.idempotent(m.batch(), key)")


def guarded(proxy: P, held: "Watched") -> P:
    """A proxy of the same object whose calls say by which lock they are protected. The object refuses them with
    StaleToken once a later holder of that lock has called it: `guarded(stock, held).add(-1)`"""
    guard = ',"guard":{"lock":%s,"token":%d}' % (json.dumps(held.lock._at.name), held.token)
    return proxy._with(_tail=proxy._tail + guard, _line=_Guarded(proxy._line, held))  # type: ignore


def guard_of(proxy: Any) -> Optional["Watched"]:
    """The hold that guards the calls of this proxy."""
    return proxy._line._held if isinstance(proxy._line, _Guarded) else None


class _Guarded:
    """A connection for calls under a lock. It refuses them as soon as the program knows that it has lost the lock."""

    def __init__(self, line: Any, held: "Watched") -> None:
        self._line, self._held = line, held

    def __getattr__(self, name: str) -> Any:
        return getattr(self._line, name)

    def call(self, prefix: str, op: str, *rest: Any) -> Any:
        self._check(Call(prefix, op, "", None))
        return self._line.call(prefix, op, *rest)

    def post(self, call: Call) -> None:
        """As a connection for asyncio."""
        self._check(call)
        self._line.post(call)

    def _check(self, call: Call) -> None:
        how = self._held._loss()
        if how is not None:
            raise StaleToken("%s did not run: the lock '%s', which guards it, is no longer held (%s)"
                             % (call, self._held.lock._at.name, how))


class Answer(Generic[V]):
    """The answer of a call that nobody has waited for yet."""

    _is_time = False  # which the host gives in milliseconds

    def __init__(self, get: Callable[[], V]) -> None:
        self._get, self._seen = get, False

    def result(self) -> V:
        """Waits for the result, or raises the error of the call."""
        self._seen = True
        return self._shown(self._get())  # type: ignore[no-any-return]

    def _shown(self, result: Any) -> Any:
        return from_ms(result) if self._is_time else result

    def __bool__(self) -> bool:
        raise TypeError("this is an answer to come; ask for its result()")


class Batch(Generic[P]):
    """Runs several calls of one object together: all of them, or none.

        with holdfast.batch(prices) as together:
            together["apple"] = 3
            count = together.length()
        print(count.result())

    Nothing in a batch waits. With a proxy for asyncio use `async with`."""

    def __init__(self, proxy: P) -> None:
        self._proxy: Any = proxy
        self._calls: List[Dict[str, Any]] = []
        self._results: Optional[List[Any]] = None

    def _with_idempotency_key(self, key: str) -> "Batch[P]":
        self._proxy = idempotent(self._proxy, key)
        return self

    def add(self, op: str, /, *args: Any, **named: Any) -> Answer[Any]:
        """Adds an operation by its own name."""
        number = len(self._calls)
        leave_to_host(self._proxy._at, op, args, "batch")
        self._calls.append({"op": op, "args": in_one_form(op, list(args), named)})
        return Answer(lambda: self._result(number))

    def _result(self, number: int) -> Any:
        if self._results is None:
            raise RuntimeError("the batch has not run; it does at the end of its 'with' block")
        return self._results[number]

    def __enter__(self) -> Any:
        return collecting(self._proxy, self)

    def __exit__(self, *error: Any) -> None:
        if error[0] is None and self._calls:
            self._results = self._proxy._call("batch", self._calls)

    async def __aenter__(self) -> Any:
        await self._proxy
        return collecting(self._proxy, self)

    async def __aexit__(self, *error: Any) -> None:
        if error[0] is None and self._calls:
            self._results = await self._proxy._call("batch", self._calls)


def in_one_form(op: str, args: List[Any], named: Dict[str, Any]) -> Any:
    """The arguments of a call in a batch: a list by position, or a dict by name."""
    if named and (args or any(isinstance(each, Answer) for each in named.values())):
        raise TypeError("%s() is part of a batch, which takes arguments by name only if all have names and none is the "
                        "result of another call; pass them by position" % op)
    return named or args


class _Collector:
    """A proxy whose calls become parts of a batch."""

    __slots__ = ()

    def _call_as(self, claim: Any, op: str, *args: Any) -> Any:
        return self._call(op, *args)

    def _call(self, op: str, *args: Any) -> Answer[Any]:
        return self._batch.add(op, *args)  # type: ignore[attr-defined,no-any-return]

    def _call_named(self, op: str, args: Any, named: Dict[str, Any]) -> Answer[Any]:
        return self._batch.add(op, *args, **named)  # type: ignore[attr-defined,no-any-return]

    def _send(self, op: str, arguments: str) -> Any:
        raise TypeError("%s() is part of a batch, which takes no arguments by name; pass them by position" % op)


_collectors: Dict[Type[Any], Any] = {}


def collecting(proxy: Any, batch: Any) -> Any:
    """The same proxy, whose calls are added to the batch."""
    if hasattr(getattr(proxy, "_id", None), "remote"):  # that of a registered class would call at once
        proxy = without_own_code(proxy._id.remote._with(), type(proxy).__bases__[0], IN_BATCH)
    kind = type(proxy)
    if kind not in _collectors:
        slots = ("_batch",) if hasattr(kind, "_making") else ("_batch", "_making")
        _collectors[kind] = type(kind.__name__, (_Collector, kind), {"__slots__": slots})
    collector = object.__new__(_collectors[kind])
    for name in ("_line", "_at", "_prefix", "_tail", "_timeout", "_life"):
        if hasattr(proxy, name):  # some are not known before the object is found
            object.__setattr__(collector, name, getattr(proxy, name))
    object.__setattr__(collector, "_making", None)
    object.__setattr__(collector, "_batch", batch)
    return collector


def batch(proxy: P) -> Batch[P]:
    """See Batch."""
    return Batch(proxy)


class Fact(NamedTuple):
    """The smallest change of an object's state. They are numbered from 1, without gaps."""

    number: int
    name: str
    parts: Dict[str, Any]


class State(NamedTuple):
    """Forget what you knew: the object has now the state of a new one after these facts. `facts` is None if the state
    is too large to be sent; then read it with the object's own methods."""

    number: int
    facts: Optional[List[Fact]]


class Successor(State):
    """The same, at another object: the one that was watched is gone, and its name has this one now."""

    __slots__ = ()


class _Watch:
    """Where a watch is. It goes on at the next object of the name, unless the proxy means one object."""

    def __init__(self, proxy: Any, after: Optional[int], timeout: Optional[Time], by_key: bool = False) -> None:
        self.proxy, self.timeout = proxy, in_ms(timeout)
        self.by_key = (True,) if by_key else ()
        self.at = 0 if after is None else after + 1
        self.life = 0  # the object; 0 for the one that has the name now
        self.lost: Optional[HoldfastError] = None  # why the last one cannot be watched

    def ask(self) -> Any:
        """Calls the object."""
        proxy = self.proxy
        if self.life and INCARNATION not in proxy._tail:
            proxy = proxy._with(_tail=proxy._tail + INCARNATION + str(self.life), _asked=None)
        return proxy._call("facts", self.at, 1024, self.timeout, *self.by_key)

    def failed(self, error: HoldfastError) -> None:
        """Returns if it is worth to ask again."""
        if self.lost is not None or INCARNATION in self.proxy._tail:
            raise self.lost or error
        if isinstance(error, ObjectGone) and self.life:
            self.lost, self.life, self.at = error, 0, 0
        elif not isinstance(error, Unknown) or self.proxy._line.stream is None:
            raise error
        # else the session was lost: reading again does no harm

    def changes(self, page: Dict[str, Any]) -> Iterator[Union[Fact, State]]:
        """What the object has answered."""
        gap = page["gap"]
        if gap is not None:
            state = gap["state"]
            yield (State if self.lost is None else Successor)(gap["number"], None if state is None else [
                Fact(gap["number"], each["fact"], each["parts"]) for each in state])
        for each in page["facts"]:
            yield Fact(each["number"], each["fact"], each["parts"])
        self.at, self.life, self.lost = page["next"], page["incarnation"], None


@overload
def watch(proxy: "AioProxy", after: Optional[int] = None,
          timeout: Optional[Time] = None) -> AsyncIterator[Union[Fact, State]]: ...


@overload
def watch(proxy: "Proxy", after: Optional[int] = None,
          timeout: Optional[Time] = None) -> Iterator[Union[Fact, State]]: ...


def watch(proxy: Any, after: Optional[int] = None, timeout: Optional[Time] = None) -> Any:
    """All changes of an object, in order and without omissions. Begins with its state, or behind the fact with the
    number `after`. Ends when nothing changes for so many seconds. If the name gets another object, goes on there with a
    Successor. With a proxy for asyncio: `async for change in watch(prices)`"""
    return (_awatched if hasattr(proxy, "__await__") else _watched)(_Watch(proxy, after, timeout))


def _watched(watch: _Watch) -> Iterator[Union[Fact, State]]:
    while True:
        try:
            page = watch.ask()
        except HoldfastError as error:
            watch.failed(error)
            continue
        if not page["facts"] and page["gap"] is None:
            return
        yield from watch.changes(page)


async def _awatched(watch: _Watch) -> AsyncIterator[Union[Fact, State]]:
    while True:
        try:
            page = await watch.ask()
        except HoldfastError as error:
            watch.failed(error)
            continue
        if not page["facts"] and page["gap"] is None:
            return
        for change in watch.changes(page):
            yield change
