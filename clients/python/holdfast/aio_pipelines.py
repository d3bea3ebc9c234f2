"""Many calls at a time from asyncio, without waiting for each answer."""
import asyncio
from functools import partial
from typing import Any, Callable, Dict, Generator, List, Optional, Type

from .aio_proxy import FIELDS, Proxy
from .pipelines import _raise
from .protocol import Call

MOST_UNSEEN = 1_000  # answers, before it is worth a look which of them have come


class Answer:
    """The answer of a call that nobody has waited for yet: `await answer`, or `await answer.result()`."""

    def __init__(self, line: Any, call: Call) -> None:
        self._line, self._call, self._seen = line, call, False
        self._get: Optional[Callable[[], Any]] = None  # gives the outcome, once it is here

    async def result(self) -> Any:
        """Waits for the result, or raises the error of the call."""
        self._seen = True
        return await self._received()

    async def _received(self) -> Any:
        if self._get is None:
            await asyncio.shield(self._call.wake)
        return self._open()

    def _open(self) -> Any:
        if self._get is None:
            try:
                self._get = partial(_same, self._line.received_by_program(self._call))
            except Exception as error:
                self._get = partial(_raise, error)
        return self._get()

    def _is_over(self) -> bool:
        """Whether the pipeline need not keep it."""
        if self._call.done and not self._seen:
            try:
                self._open()
            except Exception:
                return False  # to be raised at the end
        return bool(self._call.done)

    def __await__(self) -> Generator[Any, Any, Any]:
        return self.result().__await__()

    def __bool__(self) -> bool:
        raise TypeError("this is an answer to come; await it")


def _same(value: Any) -> Any:
    return value


class _Later(Proxy):
    """A proxy whose calls are sent at once."""

    __slots__ = ()

    def _run(self, op: str, rest: str) -> Any:
        call = Call(self._prefix, op, rest, self._timeout, self._at.incarnation)
        return self._pipeline._sent(self._line, call)  # type: ignore[attr-defined]


_later: Dict[Type[Proxy], Any] = {}


class Pipeline:
    """Sends calls without waiting for their answers.

        async with manager.pipeline() as later:
            price = later(prices).get("apple")
            later(jobs).put("a job")
        print(await price)

    Calls of one object run in their order. At the end, the block waits for all answers, and raises the first error that
    nobody has asked for. Locks belong to a task that waits for them, and so have no place here."""

    def __init__(self) -> None:
        self._answers: List[Answer] = []
        self._look_at = MOST_UNSEEN

    def __call__(self, proxy: Any) -> Any:
        """The same object; its methods return an Answer."""
        if proxy._making is not None:
            raise TypeError("await %r before you use it in a pipeline" % proxy)
        kind = type(proxy)
        if "_by_task" in dir(kind):
            raise TypeError("%s belongs to the task that waits for it; use it outside of the pipeline" % kind.__name__)
        if kind not in _later:
            _later[kind] = type(kind.__name__, (_Later, kind), {"__slots__": ("_pipeline",)})
        later = object.__new__(_later[kind])
        for name in FIELDS:
            setattr(later, name, getattr(proxy, name))
        later._pipeline = self
        return later

    def _sent(self, line: Any, call: Call) -> Answer:
        line.post(call)
        answer = Answer(line, call)
        self._answers.append(answer)
        if len(self._answers) >= self._look_at:
            self._answers = [each for each in self._answers if not each._is_over()]
            self._look_at = 2 * len(self._answers) + MOST_UNSEEN
        return answer

    async def __aenter__(self) -> "Pipeline":
        return self

    async def __aexit__(self, *error: Any) -> None:
        first: Optional[Exception] = None
        for answer in self._answers:
            if not answer._seen:
                try:
                    await answer._received()
                except Exception as failure:
                    first = first or failure
        self._answers = []
        if first is not None and error[0] is None:
            raise first
