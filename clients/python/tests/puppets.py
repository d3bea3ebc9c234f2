"""Actors that do what their arguments say; see clients/contract/actors/README.md. Their twin is PuppetActor.java."""
import asyncio
import time
from collections import Counter
from concurrent.futures import Future
from datetime import timedelta
from functools import partial
from typing import Any, Callable

import holdfast
from holdfast.errors import BY_CODE

MILLISECOND = timedelta(milliseconds=1)
LONGEST_NOTED_RESULT = 1_000
runs: "list[tuple[holdfast.TaskContext, Future[Any]]]" = []
counts: "Counter[str]" = Counter()  # of runs, by the id of their task


def expanded(value: Any) -> Any:
    """Large values are made here, so that the call which asks for them stays small."""
    if not (isinstance(value, dict) and "length" in value):
        return value
    made = value.get("of", "x") * value["length"]
    for _ in range(value.get("depth", 0)):
        made = [made]
    return made


def padded(actions: Any) -> Any:
    return [["padding", "x" * each[1]] if each[0] == "padding" else each for each in actions]


def shown(error: BaseException) -> str:
    return "%s: %s" % (type(error).__name__ if type(error) in BY_CODE.values() else "Failed", error)


def begin(actions: Any) -> Any:
    """Performs the first action in the first run of a task, the second in the next, and the last from then on."""
    attempt = holdfast.TaskAttempt.current()
    outcome: "Future[Any]" = Future()
    outcome.set_running_or_notify_cancel()  # so that a case can still complete it after its attempt was cancelled
    verb, *args = actions[min(counts[attempt.id], len(actions) - 1)]
    counts[attempt.id] += 1
    runs.append((holdfast.TaskContext.current(), outcome))
    if verb == "report":
        report(holdfast.TaskContext.current(), [args[1]] * args[0])
        verb, *args = args[2]
    if verb == "retry_after":
        raise RuntimeError("busy") from holdfast.RetryAfter(args[0] * MILLISECOND)
    if verb == "throttle":
        raise RuntimeError("too many") from holdfast.Throttled(args[0] * MILLISECOND)
    if verb == "fail":
        raise RuntimeError("down")
    if verb == "give_up":
        raise RuntimeError("declined") from holdfast.DoNotRetry("for good")
    return expanded(args[0]) if verb == "return" else {"actor": attempt.actor, "hang": outcome}[verb]


def report(task: holdfast.TaskContext, actions: Any) -> None:
    for action in actions:
        task.report(Puppet).hidden(padded([action]))


async def work(actions: Any) -> Any:
    outcome = begin(actions)
    return await asyncio.wrap_future(outcome) if isinstance(outcome, Future) else outcome


OPTIONS: dict[str, dict[str, Any]] = {
    "quick": dict(timeout=3_600, attempts=3, pauses=(0.01, 0.01)),
    "hasty": dict(timeout=0.1, attempts=2, pauses=(0.01, 0.01)),
    "slow": dict(timeout=100, attempts=5, pauses=(80, 320)),
    "usual": {}}
TASKS: dict[str, Any] = {}


class Puppet(holdfast.Actor, type="puppet"):
    notes: list[Any] = []
    numbers: holdfast.Entries[int, Any]
    texts: holdfast.Entries[str, Any]

    def run(self, actions: Any) -> Any:
        last, verbs = None, self._verbs()
        for verb, *args in actions:
            last = verbs[verb](*map(expanded, args))
        return last

    @holdfast.reads
    def look(self, actions: Any) -> Any:
        return self.run(actions)

    @holdfast.internal
    def hidden(self, actions: Any) -> Any:
        return self.run(actions)

    @holdfast.internal
    def then(self, actions: Any, result: Any) -> Any:
        is_long = isinstance(result, str) and len(result) > LONGEST_NOTED_RESULT
        self.notes.append("then %s" % ("%d characters" % len(result) if is_long else "null" if result is None
                                       else result))
        return self.run(actions)

    @holdfast.internal
    def or_else(self, actions: Any, error: Exception) -> Any:
        self.notes.append("or_else " + shown(error))
        return self.run(actions)

    def _verbs(self) -> dict[str, Callable[..., Any]]:
        return {
            "return": lambda value: value,
            "notes": lambda: list(self.notes),
            "key": lambda: self.key,
            "repeat": lambda times, action: self.run([[at if part == "#" else part for part in action]
                                                      for at in range(times)]),
            "stall": lambda: time.sleep(2),
            "note": lambda value: self.notes.append(value),
            "note_time": lambda: self.notes.append(round(self.now().timestamp() * 1_000) % 86_400_000),
            "set": lambda value: setattr(self, "notes", [value]),
            "delete": self.delete,
            "fail": lambda: self._require(object(), RuntimeError("a bug")),
            "fail_until": lambda note: self._require(note, RuntimeError("a bug")),
            "refuse_until": lambda note: self._require(note, ZeroDivisionError("refused")),
            "wait_until": lambda note: self._require(note, holdfast.Unavailable("not yet")),
            "padding": lambda text: None,
            "send": partial(self._call, self.send),
            "ask": partial(self._call, self.ask),
            "request": partial(self._call, self.request),
            "task": self._task,
            "cancel_task": self.cancel_task,
            "remind": partial(self._remind, self.remind),
            "remind_every": partial(self._remind, self.remind_every),
            "reminder": lambda name: (at := self.reminder(name)) and (at - self.now()) // MILLISECOND,
            "cancel_reminder": self.cancel_reminder,
            "get": lambda name, key: getattr(self, name).get(key),
            "size": lambda name: len(getattr(self, name)),
            "append": lambda name, key, item: getattr(self, name)[key].append(item),
            "keys": lambda name, bounds=(): list(getattr(self, name).keys(**dict(bounds))),
            "values": lambda name, bounds=(): list(getattr(self, name).values(**dict(bounds))),
            "put": lambda name, key, value: getattr(self, name).__setitem__(key, value),
            "remove": self._remove,
            "clear": lambda name: getattr(self, name).clear()}

    def _require(self, note: Any, otherwise: Exception) -> None:
        if note not in self.notes:
            raise otherwise

    def _remove(self, name: str, key: Any) -> None:
        if key in getattr(self, name):
            del getattr(self, name)[key]

    def _continuations(self, options: dict[str, Any]) -> dict[str, Any]:
        return {which: partial(getattr(self, which), padded(options[which]))
                for which in ("then", "or_else") if which in options}

    def _call(self, way: Callable[..., Any], target: str, *rest: Any) -> Any:
        options = rest[-1] if isinstance(rest[-1], dict) else {}
        way = partial(way, **self._continuations(options))
        if isinstance(rest[0], list):
            return getattr(way(*target.split("/")), options.get("op", "run"))(padded(rest[0]))
        return getattr(way(target), rest[0])(*map(expanded, rest[1]))

    def _task(self, kind: str, actions: Any, options: Any = ()) -> None:
        self.task(TASKS[kind], name=expanded(dict(options).get("name")),
                  **self._continuations(options))(padded(actions))

    def _remind(self, way: Callable[..., Any], name: Any, ms: int, actions: Any, options: Any = ()) -> None:
        getattr(way(str(name), ms * MILLISECOND), dict(options).get("op", "run"))(padded(actions))


class Second(Puppet, type="puppet", version=2):
    numbers: holdfast.Entries[int, Any] = holdfast.Entries.upgrade_with(
        lambda version, old: "%s of version %d" % (old, version))

    @classmethod
    def upgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        if "break upgrade" in state["notes"]:
            raise RuntimeError("upgrade has a bug")
        return {"notes": [*state["notes"], "upgraded from %d" % version]}

    def added(self, actions: Any) -> Any:
        return self.run(actions)


class Handler(Puppet, type="handler", refusals=[ArithmeticError]):
    def refused(self, message: holdfast.Message, error: Exception) -> None:
        self.notes.append("refused %s.%s %s" % (message.object, message.op, shown(error)))
        if isinstance(self.notes[0], list):
            self.run(self.notes[0])


class Feeder(Handler, type="feeder", changes_to="changes", refusals=[EOFError]):
    pass


class Limited(Puppet, type="limited", time_limit=0.2):
    pass


def classes(version: int) -> dict[str, Any]:
    """By type, with this version of `puppet`. Defines the tasks of that version, too."""
    for name, options in OPTIONS.items():
        options = options if version == 1 else dict(OPTIONS["quick"], timeout=0.25)
        TASKS[name] = holdfast.task(name=name, at_once=2, **options)(work)
    return {"puppet": Puppet if version == 1 else Second, "handler": Handler, "feeder": Feeder, "limited": Limited}
