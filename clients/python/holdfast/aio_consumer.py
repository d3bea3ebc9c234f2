"""The worker loop for asyncio."""
import asyncio
from typing import Any, AsyncIterator, Generic, Optional, TypeVar

from .aio_proxy import pinned
from .calls import within
from .consuming import NOT_ENTERED, OUTAGE, POLL_S, TAKEN_AWAY, BaseConsumer, BaseJob
from .errors import Empty, HoldfastError, ShutDown
from .results import Delivery
from .times import Span

V = TypeVar("V")


class Job(BaseJob[V]):
    """A job of `consume()`, for `async with job:`. The block is cancelled if the job is lost."""

    async def fail(self, error: object, retry: bool = True, delay: Optional[Span] = None) -> None:
        """Gives the job back now, with a delay of your own. Without retry, it becomes a dead letter."""
        if self._settles():
            with self._consumer._settling():
                await self._queue.fail(*self._failure(error, retry, delay))

    async def __aenter__(self) -> V:
        self._enter()
        self._task: Any = asyncio.current_task()
        self._extender = asyncio.create_task(self._watch())
        return self.item

    async def __aexit__(self, kind: Any, error: Optional[BaseException], traceback: Any) -> bool:
        goes_on = isinstance(error, Exception)
        if self._lost is not None:
            by_others = self._task.uncancel() > 0
            await self._extender
            return goes_on or isinstance(error, asyncio.CancelledError) and not by_others
        self._extender.cancel()
        if error is not None:
            await self.fail(error, delay=None if goes_on else 0)
        elif self._settles():
            with self._consumer._settling():
                await self._queue.acknowledge(self.id)
        return goes_on

    async def _watch(self) -> None:
        lost = await self._extend()
        if self._claim():
            self._lost = lost
            self._task.cancel()
            failure = self._failure(lost)
            if not isinstance(lost, TAKEN_AWAY):
                with self._consumer._settling():
                    await self._queue.fail(*failure)

    async def _extend(self) -> Exception:
        """Until it is cancelled. @return why the job is lost, if that comes first"""
        while True:
            await asyncio.sleep(self._pause())
            if overdue := self._overdue():
                return overdue
            try:
                await within(self._queue, self._pause()).extend(self.id, self._consumer._lease)
            except OUTAGE:
                pass  # the lease starts again in full when the host does
            except HoldfastError as error:
                return error


class Consumer(BaseConsumer, Generic[V]):
    """What `consume()` returns: `async for job in consumer`. Several tasks may each loop over it."""

    async def __aiter__(self) -> AsyncIterator[Job[V]]:
        with self._looping():
            while (delivery := await self._next()) is not None:
                job: Job[V] = Job(self, pinned(self._queue), delivery)
                try:
                    if not self._stopped:
                        yield job
                finally:
                    untried = not job._entered and job._claim()
                    if untried:
                        with self._settling():
                            await job._queue.release_untried([job.id])
                if untried and not self._stopped:
                    raise RuntimeError(NOT_ENTERED.replace("'with", "'async with"))

    async def _next(self) -> Optional[Delivery]:
        waits = self._waits()
        while (wait := next(waits, None)) is not None:
            try:
                delivery: Delivery = await self._queue.lease(self._lease, wait)
                return delivery
            except Empty:
                pass
            except ShutDown:
                break
            except OUTAGE as outage:
                if not self._outlasts(outage):
                    raise
                await asyncio.sleep(POLL_S)
            except Exception as error:
                failure = self._unopened(error)
                with self._settling():
                    await self._queue.fail(*failure)
                waits = self._waits()
        return None
