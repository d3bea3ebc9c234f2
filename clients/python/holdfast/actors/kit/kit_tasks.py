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
from ..data.formerly import former_names
from ..data.reading import Reader
from ..tasks import (Channel, Task, Throttled, attempting, deciding, is_final, named_pause_ms, require_done,
                     result_sent, throttled_ms)
from ..turns import task_for
from .kit_rates import KitRates, RateKey, key_of
from .letters import Letter

End = Tuple[Letter, Any]  # a task, and its result unless it has an error
ALWAYS_COUNTED_MS = 1_000


class _Running(NamedTuple):
    task: Task[Any, Any]
    outcome: "Future[Any]"
    channel: Channel
    key: RateKey
    began_ms: int
    limit_ms: int


class _ThrottledTime(NamedTuple):
    """How much of its time limit a task has used. `ThrottledTime.java` explains the rule."""
    used_ms: int
    at_ms: int
    pause_ms: int

    def used_ms_at(self, now_ms: int) -> int:
        return self.used_ms + min(now_ms - self.at_ms, max(self.pause_ms, ALWAYS_COUNTED_MS))


class KitTasks:
    """The tasks that have not ended. `Letter.times` counts their failed attempts."""

    def __init__(self, wake: Callable[[], None], deliver: Callable[[Message, Letter], Any],
                 reader: Callable[[str], Reader]) -> None:
        """
        @param wake: hears that the test has completed a Future of a stub, or has made a report
        @param deliver: runs a report
        @param reader: makes one for the name of an actor
        """
        self._stubs: Dict[str, Tuple[Task[Any, Any], Callable[..., Any]]] = {}
        self.terms: Dict[str, Dict[str, int]] = {}  # by function: those of the latest version that the kit has seen
        self.open: Dict[Letter, None] = {}
        self._due: Dict[Letter, int] = {}  # when each may begin. It lacks those that wait for their rates
        self._rates = KitRates()
        self._throttled_time: Dict[Letter, _ThrottledTime] = {}  # of those whose latest attempt was throttled
        self.reports = 0  # how many have run
        self._running: Dict[Letter, _Running] = {}
        self._begun = 0
        self._turns: Dict[str, int] = {}  # by actor: that count at its latest attempt
        self._wake, self._deliver, self._reader = wake, deliver, reader

    def stub(self, task: Task[Any, Any], code: Callable[..., Any]) -> None:
        if self._stubs.get(task.name, (None,))[0] is not task:  # another version may have other keys
            self._leave_lines()
        for name in task.name, *former_names(task):
            self._stubs[name], self.terms[name] = (task, code), task.terms

    def _leave_lines(self) -> None:
        self._due = {**dict.fromkeys(self._rates.release_all(), 0), **self._due}

    def schedule(self, letter: Letter, at_ms: int) -> None:
        self.open[letter], self._due[letter] = None, at_ms

    def remove(self, letter: Letter) -> None:
        del self.open[letter]
        self._due.pop(letter, None)
        self._throttled_time.pop(letter, None)
        self._rates.remove(letter)
        self._stop(letter)

    def _stop(self, letter: Letter) -> None:
        if letter in self._running:
            self._running.pop(letter).channel.is_stopped = True

    def restart(self) -> None:
        """The attempts that run begin again, with the same numbers. As on a host, no pace survives."""
        self._leave_lines()
        self._rates = KitRates()
        for letter in list(self._running):
            self._stop(letter)

    def next_ms(self, now_ms: int) -> List[int]:
        """When pauses end, slots come, and attempts have taken too long."""
        return [at_ms for at_ms in (*self._due.values(), *self._rates.firsts().values(),
                                    *(each.limit_ms for each in self._running.values())) if at_ms > now_ms]

    def run(self, now_ms: int) -> List[End]:
        """Does what is due. @return the tasks that have ended"""
        ended = [end for letter in list(self._running) for end in self._look(letter, now_ms)]
        self._call_up(now_ms)
        while True:
            ended += self._give_up(now_ms) + self._begin_all(now_ms)
            if not self._call_up(now_ms):
                return ended + self._give_up(now_ms)

    def _call_up(self, now_ms: int) -> bool:
        """Makes the tasks due whose slots have come. @return whether there were any"""
        called = {each: at_ms for each, at_ms in self._rates.firsts().items()
                  if at_ms <= now_ms and each not in self._due}
        self._due.update(called)
        return bool(called)

    def _give_up(self, now_ms: int) -> List[End]:
        return [end for letter, rate in self._rates.expired(now_ms)
                for end in self._throttled_too_long(letter, "all attempts with its key", rate.throttled_ms, now_ms)]

    def _throttled_too_long(self, letter: Letter, attempts: str, limit_ms: int, now_ms: int) -> List[End]:
        return self._failed(letter, Throttled(
            0, "the task %s was given up, because %s were throttled for %d ms, its limit; check the quota of the "
            "service that it calls, or raise the limit with @holdfast.task(throttled_for=…)"
            % (letter.message.object, attempts, limit_ms)), now_ms, may_retry=False)

    def _begin_all(self, now_ms: int) -> List[End]:
        ended: List[End] = []
        places = Counter(each.message.object for each in self._running)
        for letter in self._in_turns(now_ms):
            if (attempt := self._begin(letter, places[letter.message.object], now_ms)) is not None:
                self._turns[letter.actor] = self._begun = self._begun + 1
                self._running[letter] = attempt
                attempt.outcome.add_done_callback(functools.partial(self._completed, attempt.channel))
                ended += self._look(letter, now_ms)
                places[letter.message.object] += letter in self._running
        return ended

    def _in_turns(self, now_ms: int) -> Iterator[Letter]:
        """The tasks that may begin. Actors take turns, and a report may cancel a task meanwhile."""
        by_actor: Dict[str, Deque[Letter]] = {}
        for letter, at_ms in self._due.items():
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

    def _begin(self, letter: Letter, running: int, now_ms: int) -> Optional[_Running]:
        """None if it has to wait."""
        name = letter.planned("task")["function"]
        reader = self._reader(letter.actor)
        if (found := task_for(name, self._stubs, reader)) is None:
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
        letter.error = letter.error if letter.times or letter in self._throttled_time else None
        rate_key = key_of(task, args, named)
        if not self._rates.admits(letter, rate_key, task._rate, now_ms):
            del self._due[letter]
            return None
        channel = Channel(self._wake)
        type, _, key = letter.actor.partition("/")
        done: "Future[Any]" = Future()
        try:
            with attempting({"type": type, "key": unquote(key), "method": name,
                             "task": {"id": letter.planned("id"), "number": letter.times + 1, "token": 0}}, channel):
                result = stub(*args, **named)
                result = awaited(result) if inspect.iscoroutine(result) else result
            if isinstance(result, Future):
                done = result
            else:
                require_done(task, result, channel)
                done.set_result(result)
        except Exception as error:
            done.set_exception(error)
        return _Running(task, done, channel, rate_key, now_ms, now_ms + self.terms[name]["timeout_ms"])

    def _settle(self, letter: Letter, attempt: _Running, now_ms: int) -> List[End]:
        try:
            if not attempt.outcome.done():
                raise Unknown("%s.%s has not ended within %d ms, its time limit, and may still take effect; check "
                              "what it calls, or raise the limit"
                              % (*letter.message[:2], attempt.limit_ms - attempt.began_ms))
            result = attempt.outcome.result()
            kind, then = self._reader(letter.actor).kind, letter.planned("then")
            result = result_sent(attempt.task, result, kind, then["op"]) if letter.wants_result() else None
        except Exception as error:
            if pause_ms := throttled_ms(error):
                return self._throttled(letter, attempt, error, pause_ms, now_ms)
            self._rates.passed(attempt.key)
            return self._failed(letter, cast(Exception, deciding(error)), now_ms, not is_final(error),
                                named_pause_ms(error))
        self._rates.passed(attempt.key)
        letter.error = None
        self.remove(letter)
        return [(letter, result)]

    def _throttled(self, letter: Letter, attempt: _Running, error: Exception, pause_ms: int, now_ms: int) -> List[End]:
        rate = attempt.task._rate
        pause_ms = min(pause_ms, rate.throttled_ms)
        self._rates.throttled(attempt.key, rate, pause_ms, attempt.began_ms, now_ms)
        used_ms = self._throttled_time[letter].used_ms_at(now_ms) if letter in self._throttled_time else 0
        if used_ms >= rate.throttled_ms:
            return self._throttled_too_long(letter, "its attempts (%s)" % error, rate.throttled_ms, now_ms)
        self._throttled_time[letter] = _ThrottledTime(used_ms, now_ms, pause_ms)
        letter.error = error
        self._stop(letter)
        self.schedule(letter, now_ms + pause_ms)
        return []

    def _failed(self, letter: Letter, error: Exception, now_ms: int, may_retry: bool = True,
                pause_ms: Optional[int] = None) -> List[End]:
        terms = self.terms[letter.planned("task")["function"]]
        letter.error, letter.times = error, letter.times + 1
        if letter.times >= terms["attempts"] or not may_retry:
            self.remove(letter)
            return [(letter, None)]
        self._stop(letter)
        self._throttled_time.pop(letter, None)
        full_ms = int(backoff_pause(terms["first_pause_ms"], terms["longest_pause_ms"], letter.times - 1))
        jitter = random.Random("%s %d" % (letter.planned("id"), letter.times))
        self.schedule(letter, now_ms + (pause_ms or full_ms - jitter.randint(0, full_ms // 4)))
        return []


def awaited(code: Coroutine[Any, Any, Any]) -> Any:
    """On another thread, because the test may have an event loop of its own."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(contextvars.copy_context().run, asyncio.run, code).result()
