"""Many calls at a time from asyncio, without waiting for each answer."""
import asyncio
from collections import deque
from functools import partial
from typing import Any, Callable, Deque, Dict, Generator, List, Optional, Type

from .aio_proxy import FIELDS, Proxy
from .comparisons import leave_to_host
from .pipelines import _raise, can_be_given_up, given_up
from .protocol import Call, takes
from .times import from_ms

MOST_UNSEEN = 1_000  # answers, before it is worth a look which of them have come
MOST_KEPT = 500  # items that can still go back while the end of a block waits for more; the host remembers each


class Answer:
    """The answer of a call that nobody has waited for yet: `await answer`, or `await answer.result()`."""

    _is_time = False  # which the host gives in milliseconds

    def __init__(self, line: Any, call: Call) -> None:
        self._line, self._call, self._seen = line, call, False
        self._get: Optional[Callable[[], Any]] = None  # gives the outcome, once it is here

    async def result(self) -> Any:
        """Waits for the result, or raises the error of the call."""
        self._seen = True
        await self._arrived()
        return self._shown(self._open())

    def _shown(self, result: Any) -> Any:
        return from_ms(result) if self._is_time else result

    async def _arrived(self) -> None:
        if self._get is None and not self._call.done:
            try:
                await asyncio.shield(self._call.wake)
            except asyncio.CancelledError:
                self._give_up()
                raise

    def _give_up(self) -> None:
        """Cancels the call, and undoes it if it has taken something that the program has not received."""
        if self._get is None and can_be_given_up(self._call):
            self._get = partial(_raise, given_up(self._call))
            self._call.wake.cancel()
            self._line._abandon(self._call)

    def _stop_waiting(self) -> None:
        """Ends a call that waits for an item. One that has got its item keeps it."""
        if takes(self._call) and not self._call.done:
            if self._call.sent:
                self._line.cancel(self._call)
            else:
                self._give_up()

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

    def _run(self, op: str, rest: str, args: Any = (), tries: int = 0, is_step: bool = False) -> Any:
        leave_to_host(self._at, op, args, "pipeline")
        call = Call(self._prefix, op, rest, self._timeout, self._at.incarnation)
        return self._pipeline._sent(self._line, call)  # type: ignore[attr-defined]

    def _with(self, **changes: Any) -> Any:
        other: Any = super()._with(**changes)
        other._pipeline = self._pipeline  # type: ignore[attr-defined]
        return other


_later: Dict[Type[Proxy], Any] = {}


class Pipeline:
    """Sends calls without waiting for their answers.

        async with manager.pipeline() as later:
            price = later(prices).get("apple")
            later(jobs).put("a job")
        print(await price)

    Calls of one object run in their order. At the end, the block waits for all answers, and raises the first error that
    nobody has asked for. Locks belong to a task that waits for them, and so have no place here. Await the
    object that a job calls before you plan the job here. Write `later(await proxy)` for an object with `idle_ttl`, so
    that it is created again if it has expired.

    If the task is cancelled, so are the calls. Items that it has not received go back."""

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
        answers, self._answers = self._answers, []
        try:
            if isinstance(error[1], (asyncio.CancelledError, KeyboardInterrupt)):
                return
            if error[0] is not None:  # nobody would use an item
                for answer in answers:
                    if not answer._seen:
                        answer._stop_waiting()
            await _all_arrived(answers)
            failed = [answer for answer in answers if not answer._is_over() and not answer._seen]
        finally:
            for answer in answers:
                if not answer._seen:
                    answer._give_up()
        if failed and error[0] is None:
            failed[0]._open()


async def _all_arrived(answers: List[Answer]) -> None:
    """Waits for them, and receives items as late as possible: until then they can go back."""
    kept: Deque[Answer] = deque()
    for answer in answers:
        if not answer._seen:
            await answer._arrived()
            kept.append(answer)
            if not can_be_given_up(answer._call):
                kept.pop()._is_over()
            elif len(kept) > MOST_KEPT:
                kept.popleft()._is_over()
