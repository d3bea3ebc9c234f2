"""Runs the tasks of actors in a worker. They have their own threads and event loop, so they hold up no method."""
import asyncio
import collections
import functools
import inspect
import queue
import threading
import time
from typing import Any, Awaitable, Callable, ContextManager, Deque, Dict, List, Optional, Set, Tuple

from ...outages import tell
from ..calls import Mismatch
from ..data.reading import Reader
from .failure_log import FailureLog
from .links import ENDING, REFUSALS, Link, declined, failed, is_of_ending, unreadable, with_verdict, worker
from ..tasks import (MOST_AT_ONCE, Channel, Task, attempting, deciding, is_final, named_pause_ms, require_done,
                    result_sent, throttled_ms)
from ..turns import by_any_name

THREAD = "tasks"  # the pool hands out attempts only under this name
GIVEN_UP_PER_PLACE = 10
PAUSE_S = 0.2  # before an answer is handed in again
FRESH_S = 0.5  # an attempt that was asked for so recently begins at once
REMEMBERED_RETURNS = 1_000


class _Attempt(Channel):
    kind: Any  # its actor's class, once it begins

    def __init__(self, given: Dict[str, Any], task: Task[Any, Any], link: Link,
                 answers: "queue.SimpleQueue[Any]") -> None:
        super().__init__(lambda: answers.put((self, None)))
        self.id, self.turn, self.task, self.link = given["id"], given["turn"], task, link
        self.runs_alone = task.at_once == 1  # then the host waits for its answer even after it has cancelled it
        self.reported = 0  # how many reports the host has got
        self.unconfirmed: List[List[Any]] = []  # the next ones, which it may have got
        self.job: "Optional[asyncio.Task[None]]" = None  # on the event loop


class TaskRunner:
    """One connection takes all attempts, and one hands in reports and answers. A plain function gets a thread."""

    def __init__(self, name: str, tasks: Dict[str, Task[Any, Any]],
                 connect: Callable[[], ContextManager[Link]], reader: Callable[[Dict[str, Any], Link], Reader]) -> None:
        """@param reader: makes one for a turn"""
        self.tasks, self._reader = by_any_name(tasks.values()), reader
        self._name, self._connect = name, connect
        self._lock = threading.Lock()
        self._open: Dict[int, _Attempt] = {}  # the host waits for their answers
        self._running: Dict[str, Set[_Attempt]] = {each: set() for each in tasks}  # also if they are stopped
        self._answers: "queue.SimpleQueue[Optional[Tuple[_Attempt, Dict[str, Any]]]]" = queue.SimpleQueue()
        self._loop: Optional[asyncio.AbstractEventLoop] = None
        self._is_closed = False
        self._failures = FailureLog()

    def serve(self, link: Link, worker_id: str) -> None:
        """Takes attempts until the link fails. The host gives them to others then."""
        answers = self._answers = queue.SimpleQueue()
        threading.Thread(target=self._hand_in, args=(worker_id, answers), name="holdfast-answers", daemon=True).start()
        returned: Deque[Tuple[str, int]] = collections.deque(maxlen=REMEMBERED_RETURNS)
        try:
            while True:
                taken = _take(link, worker_id, returned)
                cancelled = {each["id"] for each in taken if "turn" not in each}
                for given in taken:
                    if "turn" in given:
                        self._begin(given, link, given["id"] in cancelled)
                    elif attempt := self._open.get(given["id"]):
                        if not attempt.runs_alone:
                            self._open.pop(attempt.id, None)
                        self._stop(attempt)
        finally:
            left, self._open = list(self._open.values()), {}
            for attempt in left:
                self._stop(attempt)
            answers.put(None)

    def is_busy(self) -> bool:
        return bool(self._open)

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
            if self._loop is not None:
                self._loop.call_soon_threadsafe(self._loop.stop)

    def _begin(self, given: Dict[str, Any], link: Link, is_cancelled: bool) -> None:
        attempt = self._open[given["id"]] = _Attempt(given, self.tasks[given["turn"]["method"]], link, self._answers)
        task = attempt.task
        if is_cancelled:
            self._stop(attempt)
            return self._end(attempt, {})
        with self._lock:
            running = self._running[task.name]
            most = 1 if attempt.runs_alone else min(GIVEN_UP_PER_PLACE * task.at_once, MOST_AT_ONCE)
            late = sum(each.is_stopped for each in running) if len(running) >= most else 0
            running.add(attempt)
        if late >= most:  # no thread can be stopped, so their number would have no limit
            return self._end(attempt, declined("a free place (%d attempts were given up and still run: give their "
                                               "calls a timeout, and restart %s)" % (late, self._name)))
        try:
            reader = self._reader(attempt.turn, link)
            attempt.kind = reader.kind
            args, named = task.method.received(*link.arguments(given), reader, attempt.turn.get("names"))
        except Exception as unfit:  # another version of the function may have made it
            why = unfit.why if isinstance(unfit, Mismatch) else repr(unfit)
            return self._end(attempt, unreadable(why))
        call = functools.partial(task.function, *args, **named)
        try:
            if inspect.iscoroutinefunction(task.function):
                self._on_loop(attempt, call)
            else:
                threading.Thread(target=self._call, args=(attempt, call), name="holdfast-task", daemon=True).start()
        except RuntimeError:
            self._end(attempt, declined("a thread for it (the system has no more: let fewer tasks run at once)"))

    def _call(self, attempt: _Attempt, call: Callable[[], Any]) -> None:
        try:
            with attempting(attempt.turn, attempt):
                result = call()
            if inspect.iscoroutine(result):  # a decorator has hidden that it is async
                return self._on_loop(attempt, lambda: result)
            answer = _returned(attempt, result)
        except BaseException as error:  # sys.exit() too
            answer = self._raised(attempt, error)
        self._end(attempt, answer)

    def _on_loop(self, attempt: _Attempt, call: Callable[[], Awaitable[Any]]) -> None:
        async def run() -> None:
            attempt.job = asyncio.current_task()
            try:
                with attempting(attempt.turn, attempt):
                    result = None if attempt.is_stopped else await call()
                answer = _returned(attempt, result)
            except BaseException as error:  # SystemExit would end the loop of all tasks
                answer = self._raised(attempt, error)
            self._end(attempt, answer)

        with self._lock:
            if self._loop is None and not self._is_closed:
                loop = asyncio.new_event_loop()
                threading.Thread(target=_run, args=(loop,), name="holdfast-task-loop", daemon=True).start()
                self._loop = loop
            if self._loop is not None and not self._is_closed:
                asyncio.run_coroutine_threadsafe(run(), self._loop)

    def _raised(self, attempt: _Attempt, error: BaseException) -> Dict[str, Any]:
        if is_of_ending(error):
            return declined(ENDING)
        held_ms = throttled_ms(error)
        if not held_ms and not attempt.is_stopped:
            self._failures.raised(attempt.turn, error)
        return failed(attempt.link, deciding(error), is_final=is_final(error), throttled=bool(held_ms) or None,
                      pause_ms=held_ms or named_pause_ms(error))

    def _stop(self, attempt: _Attempt) -> None:
        with self._lock:
            attempt.is_stopped = True
            if self._loop is not None and not self._is_closed:
                self._loop.call_soon_threadsafe(lambda: attempt.job and attempt.job.cancel())

    def _end(self, attempt: _Attempt, answer: Dict[str, Any]) -> None:
        with self._lock:
            self._running[attempt.task.name].discard(attempt)
            attempt.has_ended = True
            if not attempt.is_stopped:
                self._answers.put((attempt, answer))
            elif attempt.runs_alone:
                self._answers.put((attempt, declined("the time to finish it")))

    def _hand_in(self, worker_id: str, answers: "queue.SimpleQueue[Any]") -> None:
        """An answer that does not get through goes to the end, until its time limit ends its attempt."""
        while next_one := answers.get():
            if self._open.get(next_one[0].id) is not next_one[0]:
                continue
            try:
                with self._connect() as link:
                    while next_one:
                        self._hand_in_one(link, worker_id, *next_one)
                        next_one = answers.get()
                    return
            except Exception as error:
                if isinstance(error, REFUSALS):
                    tell("the worker %s cannot hand in the answer of a task: %r", self._name, error)
                answers.put(next_one)
                threading.Event().wait(PAUSE_S)

    def _hand_in_one(self, link: Link, worker_id: str, attempt: _Attempt, answer: Optional[Dict[str, Any]]) -> None:
        """@param answer: None if there are only reports"""
        if self._open.get(attempt.id) is attempt:
            try:
                _report(link, worker_id, attempt)  # what a lost connection has left
                attempt.unconfirmed = attempt.take()
                _report(link, worker_id, attempt)
                if answer is None:
                    return
                link.call("take", worker_id, [dict(answer, id=attempt.id)], 0, 0)
            except REFUSALS as error:
                why = worker.refused("the task has run, but the host cannot take its answer or report: %s" % error)
                self._stop(attempt)
                final = with_verdict(dict(why, type="TypeError"), is_final=True)
                link.call("take", worker_id, [dict(final, id=attempt.id)], 0, 0)
            self._open.pop(attempt.id, None)


def _goes_back(attempt: Dict[str, Any], returned: Deque[Tuple[str, int]]) -> bool:
    """Only once, because over a slow link it would arrive late each time, and never run."""
    name = attempt["id"], attempt["number"]
    if not attempt.get("paced") or name in returned:
        return False
    returned.append(name)
    return True


def _take(link: Link, worker_id: str, returned: Deque[Tuple[str, int]]) -> List[Dict[str, Any]]:
    """Attempts and cancellations. An attempt may have arrived while this process was frozen, and another worker may
    have run it since. So after a wait, this asks again: the host then refuses the worker, or cancels the attempt.
    A host that knows rates gets the attempt back, and hands it out again unless its slot is over or it is paused."""
    began = time.monotonic()
    taken: List[Dict[str, Any]] = link.call("take", worker_id, [], 1, None, THREAD)
    if time.monotonic() - began > FRESH_S:
        stale = [each["id"] for each in taken if "turn" in each and _goes_back(each["turn"]["task"], returned)]
        taken = [each for each in taken if each["id"] not in stale]
        taken += link.call("take", worker_id, [{"id": each, "unstarted": True} for each in stale], 1, 0, THREAD)
    return taken


def _report(link: Link, worker_id: str, attempt: _Attempt) -> None:
    if attempt.unconfirmed:
        link.call("task_reports", worker_id, attempt.id, attempt.reported, attempt.unconfirmed)
        attempt.reported += len(attempt.unconfirmed)
        attempt.unconfirmed = []


def _returned(attempt: _Attempt, result: Any) -> Dict[str, Any]:
    require_done(attempt.task, result, attempt)
    is_wanted, then = attempt.turn["task"]["wants_result"], attempt.turn["task"].get("then")
    return attempt.link.result(result_sent(attempt.task, result, attempt.kind, then) if is_wanted else None)


def _run(loop: asyncio.AbstractEventLoop) -> None:
    """When the worker closes, the attempts that are left may still clean up."""
    try:
        loop.run_forever()
        if left := asyncio.all_tasks(loop):
            for each in left:
                each.cancel()
            loop.run_until_complete(asyncio.wait(left))
    finally:
        loop.close()
