"""The changes of a dict, for threads and for asyncio."""
import os
from itertools import zip_longest
from typing import Any, Callable, Generic, Iterator, NamedTuple, Optional, TypeVar, Union

from .calls import Fact, State, _Watch
from .errors import HoldfastError, TooLarge
from .listeners import is_transient
from .outages import tell
from .protocol import Call

F = TypeVar("F")
WAIT_S = 20


class DictChange(NamedTuple):
    """`kind` is "set", "removed", "expired" or "gap". Only "set" has a value. A gap has no key, and says that changes
    may be missing: read the dict again."""

    kind: str
    key: Any = None
    value: Any = None


def _changes(event: Union[Fact, State]) -> Iterator[DictChange]:
    if isinstance(event, State):
        yield DictChange("gap")
    else:
        for key, value in zip_longest(event.parts["keys"], event.parts["values"]):
            yield DictChange(event.name, key, value)


class _Cancellable:
    """A connection, for threads or for asyncio, whose latest call can be cancelled by somebody else."""

    def __init__(self, line: Any) -> None:
        self._line, self._pid = line, os.getpid()
        self._call: Optional[Call] = None
        self.is_stopped = False

    def __getattr__(self, name: str) -> Any:
        return getattr(self._line, name)

    def call(self, prefix: str, op: str, rest: str, timeout: Optional[float] = None, life: int = 0) -> Any:
        if op != "facts":
            return self._line.call(prefix, op, rest, timeout, life)
        self._call = self._line.start(prefix, op, rest, timeout)
        if self.is_stopped:  # by another thread, which has not seen this call
            self.stop()
        return self._line.result(self._call)

    def post(self, call: Call) -> None:
        self._call = call
        self._line.post(call)

    def stop(self) -> None:
        self.is_stopped, call = True, self._call
        if call is not None and call.number and not call.done and self._pid == os.getpid():
            self._line.cancel(call)


class DictListening(Generic[F]):
    """The registration of a dict's listener. The end of a `with` block closes it.

    `ended` is a future, which completes after the listener's last call. Its result is None if this or its manager was
    closed. Otherwise it has the reason as its exception, such as ObjectGone."""

    def __init__(self, proxy: Any, listener: Callable[[DictChange], Any], ended: F) -> None:
        if not callable(listener):
            raise TypeError("listen needs a function, such as lambda change: …")
        if hasattr(proxy, "_batch"):
            raise TypeError("listen is not possible in a batch; call it outside")
        self.ended, self._listener = ended, listener
        self._listeners = proxy._line.listeners
        self._line = _Cancellable(self._listeners.line)
        self._watch = _Watch(proxy._with(_line=self._line), None, WAIT_S, by_key=True)
        self._name = proxy._at.name

    def close(self) -> None:
        """Stops listening. It does not wait for a call of the listener that has begun."""
        self._line.stop()

    def __enter__(self) -> "DictListening[F]":
        return self

    def __exit__(self, *error: Any) -> None:
        self.close()

    def _is_open(self) -> bool:
        return not self._line.is_stopped and bool(self._listeners.is_open())

    async def _poll(self) -> Iterator[DictChange]:
        page = await self._listeners.result(self._watch.ask())
        return (change for event in list(self._watch.changes(page)) for change in _changes(event))

    async def _begin(self) -> "DictListening[F]":
        await self._poll()  # every watch begins with a gap
        self._watch.proxy = self._watch.proxy._with(_timeout=None)
        self._listeners.spawn(self._run)
        return self

    async def _run(self) -> None:
        ended: Any = self.ended
        try:
            await self._follow()
        except Exception as error:  # also a value that cannot be unpickled
            if self._is_open():
                tell("a listener of the dict '%s' has ended: %s", self._name, error)
                if not ended.done():
                    ended.set_exception(error)
                    ended.exception()  # else asyncio would log it again
        if not ended.done():
            ended.set_result(None)

    async def _follow(self) -> None:
        failures = 0
        while self._is_open():
            try:
                changes = await self._poll()
            except HoldfastError as error:
                if is_transient(error) and self._is_open():
                    await self._listeners.pause(failures)
                    failures += 1
                elif isinstance(error, TooLarge) and self._watch.at:
                    self._watch.at = 0  # changes that do not fit a frame become a gap
                else:
                    self._watch.failed(error)
                continue
            failures = 0
            for change in changes:
                if self._is_open():
                    await self._listeners.deliver(self._name, self._listener, change)
