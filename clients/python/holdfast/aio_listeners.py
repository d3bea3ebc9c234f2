"""Listeners for asyncio."""
import asyncio
import contextlib
import contextvars
import inspect
import time
from collections import deque
from typing import Any, Callable, Coroutine, Deque, Dict, Optional, Set

from .errors import Unavailable
from .lanes import root_of
from .listeners import Listeners, Outgoing, Passing, log_failure
from .protocol import Call


class _Unfinished(str):
    """As `Call.rest`: only the fields behind the arguments, which cannot be encoded yet."""

    outgoing: Outgoing

    def __new__(cls, fields: str, outgoing: Outgoing) -> "_Unfinished":
        made = super().__new__(cls, fields)
        made.outgoing = outgoing
        return made

    def __add__(self, fields: str) -> "_Unfinished":
        return _Unfinished(str(self) + fields, self.outgoing)


class AsyncListeners(Listeners):
    """While a call waits for its arguments, later calls of its object wait behind it."""

    def __init__(self, line: Any) -> None:
        super().__init__(line)
        self._waiting: Dict[str, Deque[Call]] = {}  # by the name of the root object
        self._tasks: Set["asyncio.Task[None]"] = set()  # the loop has only weak references

    def call(self, outgoing: Outgoing) -> Any:
        proxy = outgoing.proxy
        places = self.known_places(proxy._at, outgoing.op) if proxy._making is None else None
        if places is None:
            with contextlib.suppress(Exception):  # now, because the program may change an argument after the call
                outgoing.as_data = outgoing.encoded({})
        elif not outgoing.listeners(places):
            return proxy._send(outgoing.op, self.as_data(outgoing))
        return proxy._run(outgoing.op, _Unfinished(proxy._tail, outgoing))

    def holds_back(self, call: Call) -> bool:
        """Returns true if the call has to wait, and is sent from here."""
        is_finished = not isinstance(call.rest, _Unfinished)
        if is_finished and (not self._waiting or call.op in ("$listeners", "$events")):
            return False
        root = root_of(call.name)
        if root not in self._waiting:
            if is_finished:
                return False
            self._waiting[root] = deque()
            self.spawn(lambda: self._send_waiting(root))
        self._waiting[root].append(call)
        return True

    async def send_all(self, seconds: float) -> None:
        """Before the connection closes. If an object does not say in time what it takes, its arguments are data."""
        until = time.monotonic() + seconds
        while self._waiting and self.line.stream is not None and time.monotonic() < until:
            await asyncio.sleep(0.002)
        for waiting in self._waiting.values():
            while waiting:
                call = waiting.popleft()
                if isinstance(call.rest, _Unfinished) and (as_data := call.rest.outgoing.as_data):
                    call.rest = '","args":' + as_data + call.rest
                try:
                    if isinstance(call.rest, _Unfinished):
                        raise Unavailable("%s did not run: this manager was closed" % call)
                    if not call.done:
                        self.line.enqueue(call)
                except Exception as error:
                    self._fail(call, error)

    def expire(self) -> None:
        """Fails the waiting calls whose deadline has passed."""
        for waiting in self._waiting.values():
            for call in waiting:
                self._fail(call, self.line.session.overdue(call, self.line.away_since))

    def _fail(self, call: Call, error: Optional[Exception]) -> None:
        if error is not None and not call.done:
            call.error = error
            self.line._answered(call)

    async def _send_waiting(self, root: str) -> None:
        waiting = self._waiting[root]
        while waiting:
            call, rest, failure = waiting[0], waiting[0].rest, None
            try:
                if isinstance(rest, _Unfinished) and not call.done:
                    passing = Passing()
                    passing.call = call
                    rest = '","args":' + await self.arguments(rest.outgoing, passing) + rest
                if waiting and not call.done:  # otherwise send_all has taken it meanwhile
                    call.rest = rest
                    self.line.enqueue(call)
            except Exception as error:
                failure = error
            if waiting:
                self._fail(waiting.popleft(), failure)
        del self._waiting[root]

    async def result(self, answer: Any) -> Any:
        return await answer

    async def _ask_in_session(self, prefix: str, op: str, rest: str, timeout: Optional[float]) -> Any:
        return await self.line.call(prefix, op, rest, timeout)

    async def _sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    def spawn(self, work: Callable[[], Coroutine[Any, Any, None]]) -> "asyncio.Task[None]":
        async def later() -> None:
            await asyncio.sleep(0)  # an eager task would run before its maker is ready
            await work()
        task = contextvars.Context().run(asyncio.create_task, later())  # it outlives the caller's trace and locks
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def deliver(self, name: str, code: Callable[..., Any], *args: Any) -> None:
        try:
            result = code(*args)
            if inspect.isawaitable(result):
                task = asyncio.ensure_future(result)  # so that a cancelled listener does not end the poll
                await asyncio.wait([task])
                if not task.cancelled():
                    task.result()
        except Exception:
            log_failure(name)
