"""Functions that actors run as tasks: after their call is durable, beside them, and again if they fail."""
import contextlib
import contextvars
import copy
import functools
import inspect
import re
import threading
from types import CoroutineType
from typing import (Any, Callable, Dict, Generic, Iterator, List, NamedTuple, Optional, ParamSpec, Tuple, Type,
                    TypeVar, cast, overload)

from ..actor_names import actor_at, defined_tasks
from ..errors import TooLarge
from ..times import Span, in_ms, interval_ms
from ..values import as_json
from .calls import ARGS, Method, method_of
from .context import Entered, is_in_method
from .data.formerly import former_names
from .data.hints import signature_of
from .data.unset import every_unset
from .rates import LONGEST_MS, TaskRate, rate_of
from .unawaited import Unawaited
from .uses import require_called, use_of_attribute

W = ParamSpec("W")
R = TypeVar("R")
A = TypeVar("A")
# The limits of a host.
MOST_AT_ONCE, MOST_ATTEMPTS = 2_000, 2 ** 31 - 1
# No such result has 1 MB or less as JSON. The host checks that limit, but a far larger result would not reach it.
_MOST_BYTES = 6 << 20
_MOST_CAUSES = 10_000  # of one error, with the members of its groups
MOST_REPORTS, LARGEST_REPORT, MOST_REPORT_BYTES = 10_000, 1 << 20, 4 << 20
_context: "contextvars.ContextVar[TaskContext]" = contextvars.ContextVar("holdfast attempt")


class DoNotRetry(Exception):
    """Raise it in a task when another attempt would not help. It may also be a base class, or the cause, of your
    error, or one of the errors of a `TaskGroup`."""


class RetryAfter(Exception):
    """Raise it in a task to name the pause before the next attempt, as the HTTP header Retry-After does:
    `RetryAfter(20, "maintenance")`. The attempt counts as failed, so use `Throttled` for a rate limit. It may also be a
    base class, or the cause, of your error."""

    def __init__(self, pause: Span, message: str = "") -> None:
        super().__init__(pause, message)
        self.pause, self._ms = pause, max(1, min(in_ms(pause), LONGEST_MS))

    def __str__(self) -> str:
        return str(self.args[-1]) or "the next attempt follows in %g s" % (self._ms / 1000)


class Throttled(Exception):
    """Raise it in a task that has met a rate limit, such as HTTP status 429: `Throttled(20)`. The attempt does not
    count as failed. All tasks of the same function and key wait for the pause, and then resume gradually. It may also
    be a base class, or the cause, of your error."""

    _ms = 1_000  # for a subclass that does not call this constructor

    def __init__(self, pause: Span, message: str = "") -> None:
        super().__init__(pause, message)
        if pause is None:
            raise TypeError("Throttled needs a pause; pass a number of seconds or a timedelta")
        self.pause, self._ms, self._message = pause, in_ms(pause), message

    def __str__(self) -> str:
        return (self._message or "throttled for %g s" % (self._ms / 1000)) if "_ms" in vars(self) else super().__str__()


class TaskAttempt(NamedTuple):
    """The attempt of a task that runs. `id` is a UUID that all attempts of the task share. As an idempotency key,
    prefer your own data: after a restore, the same work may start again with another id.
    `actor` is the name of the actor that has made the task. `number` is 1 for the first attempt."""

    id: str
    actor: str
    number: int

    @staticmethod
    def current() -> "TaskAttempt":
        """The attempt that the calling code belongs to. Raises RuntimeError outside a task."""
        return TaskContext.current().attempt


class Channel:
    """What the code of one attempt shares with the worker or the kit that runs it."""

    def __init__(self, wake: Callable[[], None]) -> None:
        """@param wake: hears that reports wait"""
        self.unawaited = Unawaited()
        self.is_stopped = False  # nobody waits for its outcome
        self.has_ended = False  # its code has
        self._wake, self._lock = wake, threading.Lock()
        self._waiting: List[List[Any]] = []
        self._bytes = 0

    def add(self, op: str, args: Any) -> None:
        size = len(as_json((args,)))
        with self._lock:
            if self.is_stopped or self.has_ended:
                return
            if size > LARGEST_REPORT:
                raise TooLarge("a report to %s() has more than 1 MiB, the limit; report it in parts" % op)
            if len(self._waiting) >= MOST_REPORTS or self._bytes + size > MOST_REPORT_BYTES:
                raise TooLarge("the task reports faster than its actor can follow, and at most %d reports or 4 MiB may "
                               "wait; report less often" % MOST_REPORTS)
            self._waiting.append([op, args])
            self._bytes += size
            is_first = len(self._waiting) == 1
        if is_first:
            self._wake()

    def take(self) -> List[List[Any]]:
        """Removes the reports that wait. Each is the name of a method and its arguments."""
        with self._lock:
            taken, self._waiting, self._bytes = self._waiting, [], 0
        return taken


class TaskContext:
    """Connects the code of a task with its actor, for one attempt. Any thread may use it."""

    def __init__(self, turn: Dict[str, Any], channel: Channel) -> None:
        self._turn, self._channel = turn, channel

    @staticmethod
    def current() -> "TaskContext":
        """The context of the calling code. Raises RuntimeError outside a task."""
        try:
            return _context.get()
        except LookupError:
            raise RuntimeError("no task runs here; call TaskAttempt.current() or TaskContext.current() in the function "
                               "of the task, and let an actor run that with self.task()") from None

    @property
    def attempt(self) -> TaskAttempt:
        """The id of the task, its actor, and the number of this attempt."""
        turn = self._turn
        return TaskAttempt(turn["task"]["id"], actor_at(turn["type"], turn["key"]).name, turn["task"]["number"])

    def is_cancelled(self) -> bool:
        """True once nobody waits for this attempt: the task was cancelled, replaced or discarded, the attempt has timed
        out or ended, or the worker has lost its host."""
        return self._channel.is_stopped or self._channel.has_ended

    def report(self, kind: Type[A]) -> A:
        """Calls a method of the actor that has made the task, without waiting: `task.report(Chat).streamed(word)`.
        Reports run in order, and before the continuation. If one fails, the attempt fails with its error. They are
        dropped once the attempt is cancelled, or the actor has deleted itself."""
        if getattr(kind, "_type", None) != self._turn["type"]:
            raise TypeError("this task reports to '%s', which is no %r; pass the class of the actor that has made the "
                            "task" % (self.attempt.actor, kind))
        return cast(A, _Reporter(kind, self._channel))


class _Reporter:
    def __init__(self, kind: Any, channel: Channel) -> None:
        self._kind, self._channel = kind, channel

    def __getattr__(self, op: str) -> Callable[..., None]:
        method = None if op.startswith("_") else method_of(self._kind, op)
        if method is None:
            raise AttributeError("the actor of this task has no method '%s'; check the name" % op)
        require_called(use_of_attribute(), "report(…)." + op)

        def report(*args: Any, **named: Any) -> None:
            method.require_fit(args, named)
            sent, sent_named = copy.deepcopy(method.as_data(args, named))
            self._channel.add(op, {**sent_named, ARGS: list(sent)})
        return report


class Task(Generic[W, R]):
    """A function that is marked `@holdfast.task`. It is no function itself, so no worker offers it to clients."""

    def __init__(self, function: Callable[W, R], name: str, terms: Dict[str, int], at_once: int,
                 rate: TaskRate) -> None:
        functools.update_wrapper(self, function)
        self.function, self.name, self.terms, self.at_once, self._rate = function, name, terms, at_once, rate

    def __call__(self, /, *args: "W.args", **named: "W.kwargs") -> R:
        """Calls the function at once, as its own test does. Raises TypeError in a method of an actor."""
        if is_in_method():
            raise TypeError("a method of an actor has called the task %s directly, so it would run before the call is "
                            "durable; write self.task(%s)(…)" % (self.name, self.name))
        return self.function(*args, **named)

    def require_own_name(self) -> None:
        """Closures of one function, or one method of two objects, look like a task that was defined again."""
        own: Any = inspect.unwrap(self.function)
        latest = inspect.unwrap(defined_tasks.get(self.name, self).function)
        if latest != own and getattr(latest, "__code__", 0) is getattr(own, "__code__", 1):
            raise TypeError("another task has taken the name '%s', and workers would run that; give each its own, "
                            "with @holdfast.task(name=…)" % self.name)

    @functools.cached_property
    def method(self) -> Method:
        """Not before its first use, because annotations may name classes that are defined later."""
        return Method(self.function, self.name, formerly=former_names(self))


@overload
def task(function: Callable[W, R], /) -> Task[W, R]: ...


@overload
def task(*, timeout: Span = 60, attempts: int = 10, pauses: Tuple[Span, Span] = (1, 300), at_once: int = 100,
         name: Optional[str] = None, rate: Optional[int] = None, per: Optional[Span] = None, key: Optional[str] = None,
         throttled_for: Span = 86_400) -> Callable[[Callable[W, R]], Task[W, R]]: ...


def task(function: Optional[Callable[..., Any]] = None, /, *, timeout: Span = 60, attempts: int = 10,
         pauses: Tuple[Span, Span] = (1, 300), at_once: int = 100, name: Optional[str] = None,
         rate: Optional[int] = None, per: Optional[Span] = None, key: Optional[str] = None,
         throttled_for: Span = 86_400) -> Any:
    """Marks a plain or async function that actors run with `self.task`. Each attempt has `timeout`, and so many
    `attempts` may fail. The `pauses` between them double from the first to the longest. A host runs `at_once` for each
    type of actors. Waiting tasks find the function by `name`, which is its own by default. With `rate=20,
    key="tenant"`, at most 20 attempts begin in a second, or in `per`, for each value of that parameter, in the whole
    cluster. A task that is still `Throttled` after `throttled_for` fails. Changed options also reach the tasks that
    wait or have failed."""
    limit_ms, first_ms, longest_ms = (interval_ms(each) or 0 for each in (timeout, *pauses))
    if not (0 < limit_ms <= LONGEST_MS and 0 < first_ms <= longest_ms <= LONGEST_MS):
        raise ValueError("a task has timeout=%r and pauses=%r; use times from 0.001 s to 30 days, and the shorter "
                         "pause first" % (timeout, pauses))
    for option, count, most in ("attempts", attempts, MOST_ATTEMPTS), ("at_once", at_once, MOST_AT_ONCE):
        if type(count) is not int or not 0 < count <= most:
            raise ValueError("a task has %s=%r; use a whole number from 1 to %d" % (option, count, most))
    terms = {"timeout_ms": limit_ms, "attempts": attempts, "first_pause_ms": first_ms, "longest_pause_ms": longest_ms}

    def mark(marked: Callable[..., Any]) -> Task[Any, Any]:
        own = getattr(marked, "__name__", "") if name is None else name
        if not callable(marked) or not re.fullmatch(r"\w{1,200}", own):
            raise TypeError("%r cannot be a task with the name %r; mark a function, or pass name= with up to 200 "
                            "letters, digits and underscores" % (marked, own))
        if inspect.isfunction(marked) and next(iter(signature_of(marked).parameters), "") == "self":
            raise TypeError("the task %s takes self, but a task has only its arguments; define it outside the class"
                            % own)
        earlier = defined_tasks.get(own)
        if earlier is not None and not _is_defined_again(marked, earlier.function):
            raise TypeError("%r and %r are both tasks with the name '%s', by which workers find them; give one "
                            "another, with @holdfast.task(name=…)" % (earlier.function, marked, own))
        made = defined_tasks[own] = Task(marked, own, terms, at_once,
                                         rate_of(marked, own, rate, per, key, throttled_for))
        return made
    return mark if function is None else mark(function)


def _is_defined_again(one: Any, other: Any) -> bool:
    """As when a notebook's cell runs again, or a script is also imported."""
    def places(function: Any) -> Any:
        code = getattr(inspect.unwrap(function), "__code__", None)
        return {(getattr(function, "__qualname__", None), each)
                for each in (function.__module__, code.co_filename if code else function.__module__)}
    return bool(places(one) & places(other))


# ---------------------------------------------------------------- an attempt, in a worker or in the test kit

@contextlib.contextmanager
def attempting(turn: Dict[str, Any], channel: Channel) -> Iterator[None]:
    """Gives the code its attempt, its trace and its log fields."""
    token = _context.set(TaskContext(turn, channel))
    try:
        with Entered(turn["type"], turn["method"], turn), channel.unawaited:
            yield
    finally:
        _context.reset(token)


def require_done(of: Task[Any, Any], result: Any, channel: Channel) -> None:
    """Refuses a result that is work still to be done. That is final, because the function may have done other work."""
    parts = result.values() if type(result) is dict else result if type(result) in (list, tuple) else (result,)
    unstarted = [each for each in parts if type(each) is CoroutineType
                 and inspect.getcoroutinestate(each) == inspect.CORO_CREATED]
    for each in unstarted:
        each.close()  # or Python would warn of it, too
    if unstarted:
        raise TypeError("the task %s has returned the coroutine %s(), which has not run because nobody awaits it; "
                        "await it in an async function" % (of.name, unstarted[0].__qualname__)) from DoNotRetry()
    code = getattr(result, "gi_code", None) if inspect.isgenerator(result) else (
        result.ag_code if inspect.isasyncgen(result) else None)
    if code is not None and code is getattr(inspect.unwrap(of.function), "__code__", None):
        raise TypeError("the task %s contains yield, so none of its code has run; return a result instead, and tell of "
                        "progress with TaskContext.report()" % of.name) from DoNotRetry()
    if inspect.isawaitable(result):
        raise TypeError("the task %s has returned an awaitable %s, so it would count as done whatever becomes of that. "
                        "Await it, and return data" % (of.name, type(result).__name__)) from DoNotRetry()
    channel.unawaited.require_none(of.name, DoNotRetry)


def result_sent(of: Task[Any, Any], result: Any, kind: Any, then: Optional[str]) -> Any:
    """The result as data. What this raises is final, because the function has done its work.

    @param then: the method of this class of actors that takes it; None if the host does not say"""
    taker = method_of(kind, then or "")
    left_out = taker.left_out_of_outcome(of.method.result) if taker else every_unset
    try:
        data = of.method.result_sent(result, True, left_out)
        size = len(as_json((data,)))
    except Exception as error:  # whatever a class does
        raise TypeError("the task %s has run, but its result cannot be stored: %s" % (of.name, error)) from DoNotRetry()
    if size > _MOST_BYTES:
        raise TooLarge("the task %s has run, but its result has more than 1 MB, the limit for a continuation; keep "
                       "large data elsewhere, and return its key" % of.name) from DoNotRetry()
    return data


def is_final(error: BaseException) -> bool:
    return bool(_found_in(error, DoNotRetry))


def deciding(error: BaseException) -> BaseException:
    """What the actor is told. Of a group, that is the member that ends the task, if there is one."""
    while (final := next(filter(is_final, _members(error)), None)) is not None:
        error = final
    return error


def named_pause_ms(error: BaseException) -> Optional[int]:
    """None unless the error names the next pause. Of several in a group, the longest satisfies all."""
    return max((getattr(each, "_ms", 0) for each in _found_in(error, RetryAfter)), default=0) or None


def throttled_ms(error: BaseException) -> Optional[int]:
    """The pause of an attempt that was throttled, and otherwise None. DoNotRetry outranks Throttled."""
    pauses = [cast(Throttled, each)._ms for each in _found_in(error, Throttled)]
    return min(max(1, *pauses), LONGEST_MS) if pauses and not is_final(error) else None


def _found_in(error: BaseException, kind: type) -> List[BaseException]:
    """A framework may have wrapped what the code has raised, and a TaskGroup has put it into a group."""
    errors, seen = [error], {id(error)}
    for each in errors:
        for part in () if isinstance(each, kind) else (each.__cause__, *_members(each)):
            if part is not None and id(part) not in seen and len(errors) < _MOST_CAUSES:
                seen.add(id(part))
                errors.append(part)
    return [each for each in errors if isinstance(each, kind)]


def _members(error: Any) -> Tuple[BaseException, ...]:
    return tuple(error.exceptions) if isinstance(error, BaseExceptionGroup) else ()
