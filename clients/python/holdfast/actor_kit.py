"""Tests actors without a host."""
import asyncio
import copy
import json
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from dataclasses import is_dataclass
from typing import Any, Callable, Coroutine, Deque, Dict, Generic, List, Optional, Tuple, Type, TypeVar, cast
from urllib.parse import unquote

from . import actor_turns
from ._operations import ObjectOperations
from .actor_calls import Method, Mismatch
from .actor_names import Key, actor_at
from .actors import Actor, Effects, Message, Recorder, split
from .errors import BY_CODE, BadArguments, Denied, NoSuchObject, NoSuchOperation, TooLarge, Unavailable
from .times import Span, in_ms
from .values import encoded

A = TypeVar("A", bound=Actor)
B = TypeVar("B", bound=Actor)
START_MS = 1_767_225_600_000  # the beginning of 2026
MOST_STEPS = 100_000
# The limits of a host.
MOST_BYTES = 1 << 20
MOST_MESSAGES, MOST_REMINDERS, LONGEST_REMINDER_NAME, LATEST_MS = 10_000, 1_000, 200, 10 ** 13 - 1


class ActorKit(Generic[A]):
    """Runs actors without a host. When a call returns, its messages are delivered. Time passes when the test says so.

    `sent` has all messages so far. `failures` has the errors that no refused() has handled."""

    def __init__(self, kind: Type[A], key: Key, *others: Type[Actor]) -> None:
        """
        @param others: classes of the actors that this one calls. Objects that the kit does not have take every message
        """
        self.sent: List[Message] = []
        self.failures: List[Exception] = []
        self._type, self._key, self._name = kind._type, key, actor_at(kind, key).name
        self._now_ms = START_MS
        self._classes: Dict[str, Type[Actor]] = {}
        self._states: Dict[str, Tuple[int, Dict[str, Any]]] = {}
        self._reminders: Dict[str, Dict[str, Dict[str, Any]]] = {}
        self._stubs: Dict[str, Callable[[Message], Any]] = {}
        self._outbox: Deque[Tuple[str, Message]] = deque()
        self._running: List[str] = []
        self.restart(kind, *others)

    @property
    def actor(self) -> A:
        """Calls the actor under test, as a proxy of `holdfast.Manager` does."""
        return cast(A, self.other(self._classes[self._type], self._key))

    def other(self, kind: Type[B], key: Key) -> B:
        """Calls another actor of the kit."""
        return cast(B, Recorder(kind, key, self._call))

    @property
    def state(self) -> A:
        """A copy of the actor under test, to look at its attributes."""
        made = object.__new__(self._classes[self._type])
        actor_turns.load(made, *copy.deepcopy(self._states.get(self._name, (0, {}))))
        return cast(A, made)

    def is_deleted(self) -> bool:
        """Whether the actor under test has neither a stored state nor a reminder."""
        return self._name not in self._states and not self._reminders.get(self._name)

    def stub(self, name: str, answer: Callable[[Message], Any]) -> None:
        """Plays the object of this name: the function answers questions, and refuses a message by raising."""
        self._stubs[name] = answer

    def restart(self, *classes: Type[Actor]) -> "ActorKit[A]":
        """Goes on with the stored states, and with these versions of their classes."""
        for kind in classes:
            actor_turns.described(kind)
            self._classes[kind._type] = kind
        self._deliver()
        return self

    def advance(self, time: Span) -> "ActorKit[A]":
        """Lets time pass. Reminders come in their order. What was Unavailable is tried again."""
        end_ms = self._now_ms + in_ms(time)
        waiting = set()
        for _ in range(MOST_STEPS):
            self._deliver()
            due = [(each["at_ms"], actor, name) for actor, own in self._reminders.items() for name, each in own.items()
                   if each["at_ms"] <= end_ms and (actor, name) not in waiting]
            if not due:
                self._now_ms = end_ms
                return self
            at_ms, actor, name = min(due)
            self._now_ms = max(self._now_ms, at_ms)
            if not self._remind(actor, name):
                waiting.add((actor, name))
        raise RuntimeError("more than %d reminders have come; let less time pass" % MOST_STEPS)

    def _remind(self, actor: str, name: str) -> bool:
        own = self._reminders[actor]
        due = own.pop(name)
        if due["every_ms"]:
            own[name] = dict(due, at_ms=self._now_ms + due["every_ms"])
        has_come = self._try(actor, Message(actor, due["op"], due["args"]))
        if not has_come:
            own[name] = due
        return has_come

    def _call(self, call: Message, method: Optional[Method]) -> Any:
        result = self._run(_checked(call, method))
        self._deliver()
        return result if method is None else method.result_of(result)

    def _deliver(self) -> None:
        waiting: Dict[Tuple[str, str], List[Message]] = {}
        for _ in range(MOST_STEPS):
            if not self._outbox:
                self._outbox.extend((sender, each) for (sender, _), lane in waiting.items() for each in lane)
                return
            sender, message = self._outbox.popleft()
            is_known = message.object in self._stubs or self._class_of(message.object) is not None
            if (sender, message.object) in waiting or is_known and not self._try(sender, message):
                waiting.setdefault((sender, message.object), []).append(message)
        raise RuntimeError("one call has led to more than %d messages; look for a cycle" % MOST_STEPS)

    def _try(self, sender: str, message: Message) -> bool:
        """@return false if it has to be tried again"""
        try:
            self._run(message, is_tried_again=True)
        except Unavailable:
            return False
        except Exception as error:
            if message.op == actor_turns.REFUSED:
                self.failures.append(error)
            else:
                self._outbox.append((sender, Message(sender, actor_turns.REFUSED, [*message, _reply(error)])))
        return True

    def _class_of(self, name: str) -> Optional[Type[Actor]]:
        return self._classes.get(name.partition("/")[0]) if "/" in name and name not in self._stubs else None

    def _ask(self, question: Message) -> Any:
        kind = self._class_of(question.object)
        if kind is not None and not actor_turns.only_reads(kind._methods.get(question.op)):
            raise BadArguments("ask is for operations that only read; mark %s.%s @holdfast.reads, or use send"
                               % (kind.__name__, question.op))
        if question.object in self._running:
            raise Denied("the question would wait for ever: %s; use send"
                         % " -> ".join([*self._running, question.object]))
        try:
            return self._run(question)
        except Exception as error:
            raise actor_turns.error_in(_reply(error)) from error

    def _run(self, call: Message, is_tried_again: bool = False) -> Any:
        name, kind = call.object, self._class_of(call.object)
        if name in self._stubs:
            return self._stubs[name](call)
        if kind is None:
            raise NoSuchObject("the kit has no '%s'; give it the class, or use stub()" % name)
        version, state = copy.deepcopy(self._states.get(name, (0, {})))
        turn = {"key": unquote(name.partition("/")[2]), "method": call.op, "version": version, "state": state,
                "reminders": {its: each["at_ms"] for its, each in self._reminders.get(name, {}).items()},
                "now_ms": self._now_ms}
        self._running.append(name)
        try:
            outcome = actor_turns.run(kind, turn, *split(copy.deepcopy(call.args)), self._ask, _checked, _finish, True)
        except Mismatch as mismatch:
            raise TypeError(str(mismatch)) from None
        except actor_turns.Unfit as unfit:
            raise Unavailable("%s.%s did not run: it needs %s" % (name, call.op, unfit)) from unfit
        finally:
            self._running.pop()
        encoded((outcome.result,))
        result = copy.deepcopy(outcome.result)
        if outcome.effects is not None:
            if actor_turns.only_reads(kind._methods.get(call.op)):
                raise TypeError("%s.%s is marked reads, but has changed or sent something; remove the mark" % call[:2])
            self._check(name, outcome.effects, outcome.messages)
            for message in outcome.messages if call.op != actor_turns.REFUSED else ():
                target = self._class_of(message.object)
                if target and message.op not in target._methods and not hasattr(ObjectOperations, message.op):
                    raise (Unavailable if is_tried_again else NoSuchOperation)(
                        "%s.%s had no effect: it sends '%s' to %s, whose class has no such method; check the name"
                        % (name, call.op, message.op, message.object))
            self._commit(name, outcome.effects, outcome.messages)
        return result

    def _check(self, name: str, effects: Dict[str, Any], messages: List[Message]) -> None:
        """Refuses what a host would."""
        reminders = effects["reminders"]
        kept = {*self._reminders.get(name, ()), *(each["name"] for each in reminders)} - set(effects["cancelled"])
        if len(messages) > MOST_MESSAGES or len(kept) > MOST_REMINDERS:
            raise TooLarge("%s may send %d messages in one call, and have %d reminders; send or set fewer"
                           % (name, MOST_MESSAGES, MOST_REMINDERS))
        for what, data in (("state", effects["state"]), *(("message", each.args) for each in messages),
                           *(("reminder", each["args"]) for each in reminders)):
            if _least_bytes(data) > MOST_BYTES:
                raise TooLarge("a %s of %s has more than 1 MiB as JSON, the limit; keep less in it" % (what, name))
        if any(not 0 < len(each["name"]) <= LONGEST_REMINDER_NAME or each["at_ms"] > LATEST_MS for each in reminders):
            raise BadArguments("a reminder has a name of 1 to %d characters, and comes before the year 2286; check its "
                               "name and the unit of its time" % LONGEST_REMINDER_NAME)
        if any(not each.object or each.op == "drop" for each in messages):
            raise BadArguments("an actor cannot send drop, or call the host; send other calls of objects")

    def _commit(self, name: str, effects: Dict[str, Any], messages: List[Message]) -> None:
        if effects["deleted"]:
            self._states.pop(name, None)
        if effects["state"] is not None:
            self._states[name] = effects["version"], effects["state"]
        own = self._reminders.setdefault(name, {})
        for cancelled in effects["cancelled"]:
            del own[cancelled]
        own.update((each["name"], each) for each in effects["reminders"])
        self.sent.extend(messages)
        self._outbox.extend((name, each) for each in messages)


def _checked(call: Message, method: Optional[Method]) -> Message:
    """Fails as a worker does if the call cannot travel. It stays as it was written, for the test to look at."""
    encoded((actor_turns.as_sent(call, method).args,))
    return call


def _reply(error: Exception) -> Dict[str, Any]:
    """What a host tells an actor of the error of another object."""
    name = type(error).__name__
    return {"code": name if BY_CODE.get(name) is type(error) else "Failed", "type": name, "message": str(error)}


def _least_bytes(data: Any) -> int:
    """As JSON, without the tags that a host adds."""
    if isinstance(data, dict):
        return 1 + sum(2 + _least_bytes(key) + _least_bytes(item) for key, item in data.items())
    if isinstance(data, (list, tuple, set, frozenset)):
        return 1 + sum(1 + _least_bytes(item) for item in data)
    if isinstance(data, (str, float, bool, type(None))):
        return len(json.dumps(data, ensure_ascii=False).encode(errors="replace"))
    if isinstance(data, (bytes, int)):
        return len(data) * 4 // 3 if isinstance(data, bytes) else 1 + data.bit_length() * 3 // 10
    return _least_bytes(getattr(data, "__dict__", None)) if is_dataclass(data) and not isinstance(data, type) else 1


def _finish(method: Coroutine[Any, Any, Any], effects: Effects) -> Any:
    """On another thread, because the test may have an event loop of its own."""
    async def awaited(get: Callable[[], Any]) -> Any:
        return get()

    effects.wait = awaited
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(asyncio.run, method).result()
