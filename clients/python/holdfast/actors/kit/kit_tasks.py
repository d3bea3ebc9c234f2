"""Runs tasks for the test kit, in its time."""
import asyncio
import contextvars
import copy
import functools
import inspect
import random
from collections import Counter, deque
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any, Callable, Coroutine, Deque, Dict, Iterator, List, NamedTuple, Optional, Tuple, cast
from urllib.parse import unquote

from ...backoff import backoff_pause
from ...errors import Unavailable, Unknown
from .. import Message, split
from ..calls import Mismatch
from ..data.reading import Reader
from ..tasks import Channel, Task, attempting, deciding, is_final, named_pause_ms, require_done, result_sent
from ..turns import task_for
from .letters import Letter

End = Tuple[Letter, Any]  # a task, and its result unless it has an error


class _Running(NamedTuple):
    task: Task[Any, Any]
    outcome: "Future[Any]"
    channel: Channel
    timeout_ms: int
    limit_ms: int


class KitTasks:
    """The tasks that have not ended. `Letter.times` counts their failed attempts."""

    def __init__(self, wake: Callable[[], None], deliver: Callable[[Message, Letter], Any],
                 reader: Callable[[str], Reader]) -> None:
        """
        @param wake: hears that the test has completed a Future of a stub, or has made a report
        @param deliver: runs a report
        @param reader: makes one for the name of an actor
        """
        self.stubs: Dict[str, Tuple[Task[Any, Any], Callable[..., Any]]] = {}
        self.terms: Dict[str, Dict[str, int]] = {}  # by function: those of the latest version that the kit has seen
        self.open: Dict[Letter, int] = {}  # when each may begin
        self.reports = 0  # how many have run
        self._running: Dict[Letter, _Running] = {}
        self._begun = 0
        self._turns: Dict[str, int] = {}  # by actor: that count at its latest attempt
        self._wake, self._deliver, self._reader = wake, deliver, reader

    def remove(self, letter: Letter) -> None:
        del self.open[letter]
        self._stop(letter)

    def _stop(self, letter: Letter) -> None:
        if letter in self._running:
            self._running.pop(letter).channel.is_stopped = True

    def restart(self) -> None:
        """The attempts that run begin again, with the same numbers."""
        for letter in list(self._running):
            self._stop(letter)

    def next_ms(self, now_ms: int) -> List[int]:
        """When pauses end, and attempts have taken too long."""
        return [at_ms for at_ms in (*self.open.values(), *(each.limit_ms for each in self._running.values()))
                if at_ms > now_ms]

    def run(self, now_ms: int) -> List[End]:
        """Does what is due. @return the tasks that have ended"""
        ended = [end for letter in list(self._running) for end in self._look(letter, now_ms)]
        places = Counter(each.message.object for each in self._running)
        for letter in self._in_turns(now_ms):
            channel = Channel(self._wake)
            if (begun := self._begin(letter, places[letter.message.object], channel)) is not None:
                task, outcome = begun
                self._turns[letter.actor] = self._begun = self._begun + 1
                timeout_ms = self.terms[letter.planned("task")["function"]]["timeout_ms"]
                self._running[letter] = _Running(task, outcome, channel, timeout_ms, now_ms + timeout_ms)
                outcome.add_done_callback(functools.partial(self._completed, channel))
                ended += self._look(letter, now_ms)
                places[letter.message.object] += letter in self._running
        return ended

    def _in_turns(self, now_ms: int) -> Iterator[Letter]:
        """The tasks that may begin. Actors take turns, and a report may cancel a task meanwhile."""
        by_actor: Dict[str, Deque[Letter]] = {}
        for letter, at_ms in self.open.items():
            if at_ms <= now_ms and letter not in self._running:
                by_actor.setdefault(letter.actor, deque()).append(letter)
        lines = deque(sorted(by_actor.values(), key=lambda own: self._turns.get(own[0].actor, 0)))
        while lines:
            own = lines.popleft()
            if (letter := own.popleft()) in self.open:
                yield letter
            if own:
                lines.append(own)

    def _completed(self, channel: Channel, future: "Future[Any]") -> None:
        channel.has_ended = True
        if not channel.is_stopped:
            self._wake()

    def _look(self, letter: Letter, now_ms: int) -> List[End]:
        """Runs the reports of an attempt, and then settles it if it is over."""
        attempt = self._running.get(letter)
        if attempt is None:
            return []
        try:
            for op, args in attempt.channel.take():
                if not letter.planned("dropped"):
                    self.reports += 1
                    report = Message(letter.actor, op, args)
                    self._deliver(report, Letter(letter.actor, report, to_actor=False))
        except Exception as error:
            return self._failed(letter, error, now_ms)
        if attempt.channel.is_stopped or not attempt.outcome.done() and now_ms < attempt.limit_ms:
            return []
        return self._settle(letter, attempt, now_ms)

    def _begin(self, letter: Letter, running: int, channel: Channel) -> "Optional[Tuple[Task[Any, Any], Future[Any]]]":
        """None if it has to wait."""
        name = letter.planned("task")["function"]
        reader = self._reader(letter.actor)
        if (found := task_for(name, self.stubs, reader)) is None:
            letter.error = Unavailable("the kit has no code for the task '%s'; give it some, with kit.stub(%s, "
                                       "function)" % (name, name))
            return None
        task, stub = found
        if running >= task.at_once:
            return None
        try:
            args, named = task.method.received(*split(copy.deepcopy(letter.message.args)), reader, letter.names)
        except Mismatch as unfit:
            letter.error = Unavailable(str(unfit))
            return None
        letter.error = letter.error if letter.times else None
        type, _, key = letter.actor.partition("/")
        done: "Future[Any]" = Future()
        try:
            with attempting({"type": type, "key": unquote(key), "method": name,
                             "task": {"id": letter.planned("id"), "number": letter.times + 1, "token": 0}}, channel):
                result = stub(*args, **named)
                result = awaited(result) if inspect.iscoroutine(result) else result
            if isinstance(result, Future):
                return task, result
            require_done(task, result, reader.rules, channel)
            done.set_result(result)
        except Exception as error:
            done.set_exception(error)
        return task, done

    def _settle(self, letter: Letter, attempt: _Running, now_ms: int) -> List[End]:
        try:
            if not attempt.outcome.done():
                raise Unknown("%s.%s has not ended within %d ms, its time limit, and may still take effect; check "
                              "what it calls, or raise the limit" % (*letter.message[:2], attempt.timeout_ms))
            result = attempt.outcome.result()
            kind, then = self._reader(letter.actor).kind, letter.planned("then")
            result = result_sent(attempt.task, result, kind, then["op"]) if letter.wants_result() else None
        except Exception as error:
            return self._failed(letter, cast(Exception, deciding(error)), now_ms, not is_final(error),
                                named_pause_ms(error))
        letter.error = None
        self.remove(letter)
        return [(letter, result)]

    def _failed(self, letter: Letter, error: Exception, now_ms: int, may_retry: bool = True,
                pause_ms: Optional[int] = None) -> List[End]:
        terms = self.terms[letter.planned("task")["function"]]
        letter.error, letter.times = error, letter.times + 1
        if letter.times >= terms["attempts"] or not may_retry:
            self.remove(letter)
            return [(letter, None)]
        self._stop(letter)
        full_ms = int(backoff_pause(terms["first_pause_ms"], terms["longest_pause_ms"], letter.times - 1))
        jitter = random.Random("%s %d" % (letter.planned("id"), letter.times))
        self.open[letter] = now_ms + (pause_ms or full_ms - jitter.randint(0, full_ms // 4))
        return []


def awaited(code: Coroutine[Any, Any, Any]) -> Any:
    """On another thread, because the test may have an event loop of its own."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(contextvars.copy_context().run, asyncio.run, code).result()
