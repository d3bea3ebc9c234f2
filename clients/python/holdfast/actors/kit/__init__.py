"""Tests actors without a host."""
import copy
import functools
import json
from collections import Counter, defaultdict, deque
from dataclasses import is_dataclass, replace
from datetime import datetime, timedelta, timezone
from time import monotonic
from typing import (Any, Callable, Coroutine, Deque, Dict, Generic, List, Optional, Sequence, Set, Tuple, Type,
                    TypeVar, Union, cast, overload)
from urllib.parse import unquote
from uuid import NAMESPACE_OID, uuid3

from ..._operations import ObjectOperations
from ...actor_names import Key, actor_at
from ...calls import idempotent
from ...errors import (BY_CODE, BadArguments, Denied, NoSuchObject, NoSuchOperation, Timeout, TooLarge, Unavailable,
                      Unknown)
from ...notes import without_notes
from ...outages import tell
from ...searches import Page, Totals, answer_of
from ...times import Span, in_ms
from ...values import encoded
from .. import Actor, Effects, Message, Recorder, migration, split
from .. import turns as actor_turns
from ..calls import Method, Mismatch
from ..data.places import OtherSchemas
from ..data.reading import Reader
from ..data.rules import rules_of
from ..entries import declared
from ..entries.entry_drafts import EntryEffects
from ..own_errors import attributes_of
from ..states import changed, instance
from ..tasks import Task
from ..unchanged import FalseClaim
from . import kit_migration, kit_results
from .kit_answers import DEEPEST, KitAnswers, is_too_deep
from .kit_conditions import Candidate
from .kit_entries import HEAVIEST_CHANGE, KitEntries
from .kit_loads import Load, weight
from .kit_preflight import KitPreflight
from .kit_schemas import KitSchemas
from .kit_searches import KitSearches
from .kit_tasks import KitTasks, awaited
from .letters import Letter
from .report import PreflightReport, report_of

A = TypeVar("A", bound=Actor)
B = TypeVar("B", bound=Actor)
START_MS = 1_767_225_600_000  # the beginning of 2026
MOST_STEPS = 100_000
# The limits of a host.
MOST_BYTES, MOST_RESULT_BYTES, MOST_BOUND_BYTES = 1 << 20, 1_000_000, 32 << 10
MOST_MESSAGES, MOST_REMINDERS, LONGEST_REMINDER_NAME, LATEST_MS = 10_000, 1_000, 200, 10 ** 13 - 1
MOST_TOTAL_BYTES = 16 << 20  # of the outbox of one actor, of its failed messages, and of its reminders
FOR_CONTINUATIONS = 10  # how many outboxes they may fill
LONGEST_NAME = 255
LONGEST_WAIT_MS = 3_600_000  # for an object that nobody has created
PAUSES_MS = 1_000, 2_000, 4_000, 8_000  # between the attempts of a reminder


class _Change(Message):
    """The message to the queue of changes_to."""


class _KitProxy(Recorder):
    def _with_idempotency_key(self, key: str) -> "_KitProxy":
        keyed = copy.copy(self)
        keyed._take = functools.partial(cast(Any, self._take), key=key)
        return keyed


class ActorKit(Generic[A]):
    """Runs actors without a host. When a call returns, its messages are delivered. Time passes when the test says so.

    `sent` has all messages and requests so far. `failures` has the errors that no refused() has handled.
    `holdfast.search` takes a kit in place of a manager."""

    def __init__(self, kind: Type[A], key: Key, *others: Type[Actor]) -> None:
        """
        @param others: classes of the actors that this one calls. Objects that the kit does not have take every message
        that is no request
        """
        self.sent: List[Message] = []
        self.failures: List[Exception] = []
        self._type, self._key, self._name = kind._type, key, actor_at(kind, key).name
        self._now_ms = START_MS
        self._classes: Dict[str, Type[Actor]] = {}
        self._states: Dict[str, Tuple[int, Dict[str, Any]]] = {}
        self._entries: Dict[str, KitEntries] = defaultdict(KitEntries)
        self._reminders: Dict[str, Dict[str, Dict[str, Any]]] = {}
        self._stubs: Dict[str, Callable[[Message], Any]] = {}
        self._outbox: Deque[Letter] = deque()
        self._unsent: Dict[str, Load] = defaultdict(Load)  # by sender
        self._to_itself: Dict[str, Load] = defaultdict(Load)  # of those
        self._full: Set[str] = set()  # actors whose outboxes have lacked room
        self._failed: Dict[str, List[Letter]] = {}
        self._kept: Dict[str, Load] = defaultdict(Load)  # of those
        self._running: List[str] = []
        self._tasks = KitTasks(self._deliver, self._run, self._reader)
        self._schemas = KitSchemas()
        self._answers = KitAnswers()
        self._searches = KitSearches()
        self._downgraded_to: Dict[str, int] = defaultdict(int)  # by type
        self._tasks_made = 0
        self._planned: Dict[str, Dict[Letter, None]] = {}  # by actor: the letters that may yet continue or be cancelled
        self._delivers = False
        self._changes = 0  # gives the numbers of states
        self._numbers: Dict[str, int] = defaultdict(int)  # by actor
        self.restart(kind, *others)

    @property
    def actor(self) -> A:
        """Calls the actor under test, as a proxy of `holdfast.Manager` does."""
        return cast(A, self.other(self._classes[self._type], self._key))

    def other(self, kind: Type[B], key: Key) -> B:
        """Calls another actor of the kit."""
        return cast(B, _KitProxy(kind, key, functools.partial(self._call, kind)))

    def idempotent(self, key: str) -> A:
        """Calls the actor under test with an idempotency key, whose answer it keeps for 24 hours of the kit's time.
        `holdfast.idempotent` takes the proxies of a kit, too."""
        return idempotent(self.actor, key)

    @property
    def state(self) -> A:
        """A copy of the actor under test, to look at its attributes and its entries."""
        return cast(A, self.state_of(self._classes[self._type], self._key))

    def state_of(self, kind: Type[B], key: Key) -> B:
        """The same for another actor of the kit. One that has stored nothing has its defaults."""
        actor = actor_at(kind, key).name
        if kind._type not in self._classes:
            raise NoSuchObject("the kit has no '%s'; give it the class" % actor)
        made = object.__new__(self._classes[kind._type])
        reader = self._reader(actor, only_looks=True)
        actor_turns.load(made, *copy.deepcopy(self._states.get(actor, (0, {}))), reader)
        stored = self._entries[actor].snapshot()
        known = {name: each for name, each in stored.described().items() if name in declared(type(made))}
        actor_turns.give_entries(made, known, stored.page, reader, "kit.state is a copy; use kit.mend()")
        return cast(B, made)

    def _search(self, kind: Any, operation: str, args: Tuple[Any, ...]) -> Union[Page[Any], Totals]:
        prefix = args[0]
        running = self._class_of(prefix)
        if running is None:
            raise NoSuchObject("the kit has no actors '%s'; give it the class" % prefix)
        reader = running if isinstance(kind, str) else kind
        schemas = self._other_schemas(reader)
        stored = [{"actor": name, "key": unquote(name.partition("/")[2]), "number": self._numbers[name],
                   "version": version, "state": copy.deepcopy(state),
                   "entries": {its: each["size"] for its, each in self._entries[name].described().items()}}
                  for name, (version, state) in self._states.items() if name.startswith(prefix)]
        try:
            candidates = [Candidate(each, instance(reader, each, schemas)) for each in stored]
        except TypeError as unfit:
            if unfit.__cause__ and isinstance(unfit.__cause__.__cause__, FalseClaim):
                raise Unavailable("the search needs %s" % unfit.__cause__) from unfit
            raise
        return answer_of(kind, getattr(self._searches, operation)(reader, candidates, *args), schemas)

    def mend(self, change: Callable[[A], object]) -> "ActorKit[A]":
        """Mends the state of the actor under test, as `m.mend()` does: the function changes it in place. Unlike
        there, it can change entries, too."""
        if self._name not in self._states:
            raise NoSuchObject("'%s' has no state, and mending makes none; call a method first" % self._name)
        kind, (version, state) = self._classes[self._type], self._states[self._name]
        stored, before = self._entries[self._name], {"actor": self._name, "version": version, "state": state}
        entries, changes = EntryEffects(declared(kind), stored.described(), stored.page, self._reader(self._name)), []

        def with_entries(actor: A) -> object:
            vars(actor)["_holdfast_entries"] = entries
            returned = change(actor)
            changes.extend(entries.end(True))
            return None if changes else returned

        if (mended := changed(kind, before, with_entries, self._other_schemas(kind))) or changes:
            try:
                outcome = actor_turns.mended(kind, mended or copy.deepcopy(before), self._other_schemas(kind))
                effects = migration.downgraded(kind, dict(outcome.effects or {}, entries=changes),
                                               self._downgraded_to[self._type], self._other_schemas(kind))
            except TypeError as unfit:
                raise BadArguments("'%s' was not changed: the mended state does not fit its class. %s"
                                   % (self._name, unfit)) from None
            self._edit(self._name, effects)
            self._deliver()
        return self

    def preflight(self, kind: Type[Actor], *others: Type[Actor], accept: Sequence[str] = ()) -> PreflightReport:
        """Says what these classes would do to the kit's states, entries and waiting calls, as `holdfast preflight`
        does, and changes nothing. The result has `is_clean()`, the counts `problems` and `warnings`, and `lines`.
        `accept` lists the warnings that are meant, as for `--accept`."""
        letters = [each for each in self.failed if each.reminder is None or not each.waits] + [
            Letter(actor, Message(actor, each["op"], each["args"]), reminder=name, names=each["names"])
            for actor, own in sorted(self._reminders.items()) for name, each in own.items()]
        lines: List[Tuple[int, str]] = []
        for new in sorted((kind, *others), key=lambda each: each._type):
            check = KitPreflight(new, self._classes.get(new._type), self._schemas)
            for name in sorted(self._states):
                check.check_actor(name, self._states[name], self._entries[name])
            for number, letter in enumerate(letters, 1):
                check.check_letter(letter, number)
            lines += check.findings.lines(accept)
        return report_of(lines)

    def migrate(self, to: Optional[int] = None) -> "ActorKit[A]":
        """Stores all states and entries of the tested type anew, as `holdfast migrate` does. With `to`, the type stores
        that version until a restart with another class. Raises TypeError for an actor that cannot be converted."""
        kind = self._classes[self._type]
        stored, others = kit_migration.version_chosen(kind, to), self._other_schemas(kind)
        names = sorted(name for name in self._states if name.startswith(self._type + "/"))
        for name in names if stored else ():
            kit_migration.check(kit_migration.steps(kind, self._states[name], self._entries[name], stored, others))
        self._downgraded_to[self._type] = stored
        for name in names:
            for effects in kit_migration.steps(kind, self._states[name], self._entries[name], stored, others):
                self._edit(name, effects)
        self._deliver()
        return self

    def _edit(self, name: str, effects: Dict[str, Any]) -> None:
        outcome = actor_turns.Outcome(None, effects, [])
        self._check(name, effects, [])
        self._add_change(name, effects, outcome.messages)
        self._require_room(name, outcome, None)
        self._commit(name, effects, outcome.messages)

    def warnings(self) -> List[str]:
        """The warnings about the classes of this kit. Each class collects its warnings for as long
        as the process runs, also in other kits."""
        return [each for kind in self._classes.values() for each in rules_of(kind).warnings()]

    def is_deleted(self) -> bool:
        """Whether the actor under test has neither a stored state nor a reminder."""
        return self._name not in self._states and not self._reminders.get(self._name)

    @overload
    def stub(self, name: str, answer: Callable[[Message], Any]) -> None: ...

    @overload
    def stub(self, name: "Task[Any, Any]", answer: Callable[..., Any]) -> None: ...

    def stub(self, name: "Union[str, Task[Any, Any]]", answer: Callable[..., Any]) -> None:
        """Plays the object of this name: the function gets each Message, answers it, and refuses it by raising. Or it
        plays a task, which waits until it has a stub: then it gets the arguments. If it returns a
        `concurrent.futures.Future`, the attempt runs until the test completes that, or its time is over."""
        if isinstance(name, Task):
            self._tasks.stub(name, answer)
            self._schemas.note(name)
            self._deliver()
        elif isinstance(name, str):
            self._stubs[name] = answer
        else:
            raise TypeError("%r is neither the name of an object nor a task; mark it @holdfast.task" % (name,))

    @property
    def failed(self) -> List[Any]:
        """What `holdfast failed` would list: the messages, tasks and reminders that have failed, and then those that
        wait. Each has `actor`, `message`, `reminder` (its name or None), `waits`, `times`, `error` and `stack`."""
        due = (each.get("letter") for own in self._reminders.values() for each in own.values())
        return [*(each for own in self._failed.values() for each in own), *self._outbox, *self._tasks.open,
                *filter(None, due)]

    def retry(self, failed: Any) -> "ActorKit[A]":
        """Sends one of `failed` again, or tries it now if it waits."""
        if not failed.waits:
            self.discard(failed)
            self._post(Letter(failed.actor, failed.message, failed.to_actor, plan=failed.plan, names=failed.names))
        elif failed in self._tasks.open:
            self._tasks.schedule(failed, self._now_ms)
        elif failed.reminder is not None:
            self._reminders[failed.actor][failed.reminder].pop("next_ms", None)
        return self.advance(0)

    def discard(self, failed: Any) -> "ActorKit[A]":
        """Removes one of `failed`. A request or task that waits goes to its `or_else`, with Unknown."""
        if not failed.waits:
            self._failed[failed.actor].remove(failed)
            self._kept[failed.actor] += failed.load * -1
            self._planned.get(failed.actor, {}).pop(failed, None)
        elif failed.reminder is not None:
            self._end_turn(failed.actor, failed.reminder)
        else:
            (self._tasks if failed.planned("task") else self._outbox).remove(failed)
            self._count(failed, -1)
            self._continue(failed, "or_else", _reply(Unknown(
                "an operator has discarded %s.%s, which may have taken effect" % failed.message[:2])))
            self._deliver()
        return self

    def restart(self, *classes: Type[Actor]) -> "ActorKit[A]":
        """Goes on with the stored states, and with these versions of their classes. Tasks that run begin again."""
        for kind in classes:
            actor_turns.described(kind)
            if self._classes.get(kind._type) is not kind:
                self._downgraded_to[kind._type] = 0
            self._classes[kind._type] = kind
            self._schemas.note(kind)
        self._tasks.restart()
        self._deliver()
        return self

    def now(self) -> datetime:
        """The kit's time, in UTC. A stub can read it to play a service with a rate limit."""
        return datetime.fromtimestamp(0, timezone.utc) + timedelta(milliseconds=self._now_ms)

    def advance(self, time: Span) -> "ActorKit[A]":
        """Lets time pass. Reminders and attempts of tasks come in their order. What was Unavailable is tried again."""
        end_ms = self._now_ms + in_ms(time)
        waiting = set()
        for _ in range(MOST_STEPS):
            self._deliver()
            due = [(at_ms, actor, name) for actor, own in self._reminders.items() for name, each in own.items()
                   if (at_ms := each.get("next_ms", each["at_ms"])) <= end_ms and (actor, name) not in waiting]
            of_tasks = min(self._tasks.next_ms(self._now_ms), default=end_ms + 1)
            if of_tasks <= min(due, default=(end_ms,))[0]:
                self._now_ms = of_tasks
                continue
            if not due:
                self._now_ms = end_ms
                if any(isinstance(each.error, NoSuchObject) and not self._may_wait(each) for each in self._outbox):
                    self._deliver()
                return self
            at_ms, actor, name = min(due)
            self._now_ms = max(self._now_ms, at_ms)
            if not self._remind(actor, name):
                waiting.add((actor, name))
        raise RuntimeError("more than %d reminders and attempts have come; let less time pass" % MOST_STEPS)

    def _end_turn(self, actor: str, name: str) -> Dict[str, Any]:
        """A reminder that repeats goes on. @return the reminder as it was"""
        own = self._reminders[actor]
        due = own.pop(name)
        if every_ms := due["every_ms"]:
            at_ms = due["at_ms"] + ((self._now_ms - due["at_ms"]) // every_ms + 1) * every_ms
            own[name] = dict({part: due[part] for part in ("name", "every_ms", "op", "args", "names", "bytes")},
                             at_ms=at_ms)
        return due

    def _remind(self, actor: str, name: str) -> bool:
        """@return false if it cannot run now"""
        own = self._reminders[actor]
        due = self._end_turn(actor, name)
        failures, every_ms = due.get("failures", 0), due["every_ms"]
        letter = Letter(actor, Message(actor, due["op"], due["args"]), reminder=name, repeats=bool(every_ms),
                        names=due["names"])
        if self._try(letter):
            return True
        if isinstance(letter.error, Unavailable):
            own[name] = dict(due, letter=letter)
            return False
        next_ms = self._now_ms + PAUSES_MS[min(failures, len(PAUSES_MS) - 1)]
        if self._handles_refusals(actor) or failures == len(PAUSES_MS) or every_ms and next_ms >= own[name]["at_ms"]:
            self._refuse(letter)
        else:
            own[name] = dict(due, letter=letter, failures=failures + 1, next_ms=next_ms)
        return True

    def _call(self, kind: Type[Actor], call: Message, method: Optional[Method], key: Optional[str] = None) -> Any:
        _checked(call, method)
        running = key is not None and (actor_turns.method_for(call.op, self._reader(call.object))
                                       if self._class_of(call.object) else method)
        if key is None or not running:
            result = self._run(call)
        else:
            keeps = not actor_turns.only_reads(kind._methods.get(call.op))
            result = self._answers.answer(key, call, self._class_of(call.object) or kind, running, self._now_ms, keeps,
                                          lambda: self._run(call, is_kept=keeps))
        self._deliver()
        return result if method is None else method.result_of(result, self._other_schemas(kind))

    def _other_schemas(self, kind: Type[Actor]) -> OtherSchemas:
        return functools.partial(self._schemas.of, kind)

    def _reader(self, actor: str, only_looks: bool = False) -> Reader:
        kind = self._classes[actor.partition("/")[0]]
        return Reader(kind, self._other_schemas(kind), only_looks)

    def _post(self, letter: Letter) -> None:
        letter.since_ms = self._now_ms
        # A host holds outcomes back until they have room, so their size must not fail an operation here.
        letter.load = Load(1) if letter.planned("is_outcome") else Load.of([letter.message.args])
        if letter.planned("task"):
            self._tasks.schedule(letter, self._now_ms)
        else:
            self._outbox.append(letter)
        if letter.plan is not None:
            self._planned.setdefault(letter.actor, {})[letter] = None
        self._count(letter, 1)

    def _count(self, letter: Letter, more: int) -> None:
        self._unsent[letter.actor] += letter.load * more
        if letter.message.object == letter.actor:
            self._to_itself[letter.actor] += letter.load * more

    def _may_wait(self, letter: Letter) -> bool:
        """For its target to be created."""
        return not self._is_handled(letter) and self._now_ms - letter.since_ms < LONGEST_WAIT_MS

    def _deliver(self) -> None:
        """Messages and tasks, until none can go on. A stub or a method may lead here again, by completing a Future."""
        if self._delivers or self._running:
            return
        self._delivers = True
        try:
            for _ in range(MOST_STEPS):
                self._deliver_messages()
                reports = self._tasks.reports
                ended = self._tasks.run(self._now_ms) or self._tasks.run(self._now_ms)  # one may complete another
                if not ended and reports == self._tasks.reports:
                    return
                for letter, result in ended:
                    self._count(letter, -1)
                    self._end(letter, result)
            raise RuntimeError("one call has led to more than %d tasks; look for a cycle" % MOST_STEPS)
        finally:
            self._delivers = False

    def _deliver_messages(self) -> None:
        waiting: Dict[Tuple[str, str], List[Letter]] = {}
        has_made_room = False
        for _ in range(MOST_STEPS):
            if not self._outbox:
                self._outbox.extend(each for lane in waiting.values() for each in lane)
                if not has_made_room:
                    return
                waiting, has_made_room = {}, False
                continue
            letter = self._outbox.popleft()
            lane = letter.actor, letter.message.object
            is_actor = self._class_of(lane[1]) is not None
            is_tried = is_actor or lane[1] in self._stubs or letter.plan is not None
            is_dropped = letter.planned("dropped") and letter.planned("is_outcome")
            is_taken = lane not in waiting and (not is_tried or is_dropped or self._try(letter))
            is_missing = isinstance(letter.error, NoSuchObject) and not is_actor
            if not is_taken and (lane in waiting or isinstance(letter.error, Unavailable)
                                 or is_missing and self._may_wait(letter)):
                waiting.setdefault(lane, []).append(letter)
                continue
            self._count(letter, -1)
            has_made_room = has_made_room or letter.actor in self._full
            self._full.discard(letter.actor)
            letter.error = None if is_taken else letter.error
            self._end(letter, letter.result)
        raise RuntimeError("one call has led to more than %d messages; look for a cycle" % MOST_STEPS)

    def _try(self, letter: Letter) -> bool:
        try:
            letter.result = self._run(letter.message, letter)
            return True
        except Exception as error:
            letter.error = error
            return False

    def _end(self, letter: Letter, result: Any) -> None:
        """A message or a task is over. It has failed if it has an error."""
        letter.error = letter.error or _refusal_of(result, letter, "has run, but")
        if letter.error is None:
            self._continue(letter, "then", result)
        elif isinstance(letter.error, kit_results.GivenUp):
            self._planned.get(letter.actor, {}).pop(letter, None)
            self._continue(letter.planned("source"), "or_else", _reply(TypeError(str(letter.error))))
        elif letter.planned("or_else"):
            self._continue(letter, "or_else", _reply(letter.error))
        else:
            self._planned.get(letter.actor, {}).pop(letter, None)
            self._refuse(letter)

    def _continue(self, letter: Letter, which: str, outcome: Any) -> None:
        self._planned.get(letter.actor, {}).pop(letter, None)
        if letter.planned(which) and letter.planned("dropped"):
            tell("%s.%s of %r has %s, but its outcome is dropped, because the actor was deleted or has cancelled it. "
                 "Check whether its effect must be undone", *letter.message[:2], letter.actor,
                 "succeeded" if which == "then" else "failed")
        elif letter.planned(which):
            self._post(Letter(letter.actor, letter.continued(letter.planned(which), copy.deepcopy(outcome)),
                              plan={"is_outcome": True, "name": letter.planned("name"), "result": outcome,
                                    "source": letter if which == "then" else None},
                              names=letter.planned(which)["names"]))

    def _is_handled(self, letter: Letter) -> bool:
        """Whether its actor hears of its error."""
        return bool(letter.planned("or_else")) or self._goes_to_refused(letter)

    def _goes_to_refused(self, letter: Letter) -> bool:
        """A change never does: if refused() changed the state, that would be refused, too, without end."""
        return self._handles_refusals(letter.actor) and not isinstance(letter.message, _Change)

    def _handles_refusals(self, actor: str) -> bool:
        return actor_turns.handles_refusals(self._classes[actor.partition("/")[0]])

    def _refuse(self, letter: Letter) -> None:
        """Tells its actor, or keeps it as failed."""
        error = cast(Exception, letter.error)
        if letter.about is None and self._goes_to_refused(letter):
            notice = Message(letter.actor, actor_turns.REFUSED, [*letter.message, _reply(error)])
            return self._post(Letter(letter.actor, notice, about=letter))
        self.failures.append(error if letter.about else cast(Exception, actor_turns.error_in(_reply(error))))
        failed, own = letter.about or letter, self._failed.setdefault(letter.actor, [])
        for earlier in own if failed.repeats else ():
            if (earlier.reminder, earlier.message) == (failed.reminder, failed.message):
                earlier.times, earlier.error = earlier.times + 1, failed.error
                return
        own.append(replace(failed, waits=False, times=1, load=Load.of([failed.message.args])))
        self._kept[letter.actor] += own[-1].load
        if failed.plan is not None:
            self._planned[letter.actor][own[-1]] = None

    def _class_of(self, name: str) -> Optional[Type[Actor]]:
        return self._classes.get(name.partition("/")[0]) if "/" in name and name not in self._stubs else None

    def _function(self, call: Message) -> Any:
        """The method that the call of an actor means, by any of its names; None if there is none."""
        reader = self._reader(call.object)
        method = actor_turns.method_for(call.op, reader)
        return method and reader.kind._methods[method.op]

    def _ask(self, question: Message) -> Any:
        kind = self._class_of(question.object)
        if kind is not None and not actor_turns.only_reads(self._function(question)):
            raise BadArguments("ask is for operations that only read; mark %s.%s @holdfast.reads, or use send"
                               % (kind.__name__, question.op))
        if question.object in self._running:
            raise Denied("the question would wait for ever: %s; use send"
                         % " -> ".join([*self._running, question.object]))
        try:
            return self._run(question)
        except Exception as error:
            raise actor_turns.error_in(_reply(error)) from error

    def _run(self, call: Message, letter: Optional[Letter] = None, is_kept: bool = False) -> Any:
        """@param letter: None for a call of the test, or a question; @param is_kept: for an idempotency key"""
        name, kind = call.object, self._class_of(call.object)
        if name in self._stubs:
            return self._stubs[name](call)
        if kind is None:
            raise NoSuchObject("the kit has no '%s'; give it the class, or use stub()" % name)
        if letter is None and (method := actor_turns.method_for(call.op, self._reader(name))) and (
                actor_turns.is_internal(kind, method.op)):
            raise Denied("%s.%s is internal: only the messages, requests and reminders of actors can call it; call "
                         "another operation" % call[:2])
        version, state = copy.deepcopy(self._states.get(name, (0, {})))
        turn = {"key": unquote(name.partition("/")[2]), "method": call.op, "version": version, "state": state,
                "reminders": {its: each["at_ms"] for its, each in self._reminders.get(name, {}).items()},
                "now_ms": self._now_ms, "data_only": True, "entries": self._entries[name].described(),
                "waits_for_code": letter is not None,
                "names": letter and letter.names, "versions": {"stored": self._downgraded_to[kind._type]}}
        self._running.append(name)
        began = monotonic()
        try:
            others = self._other_schemas(kind)
            outcome = migration.outcome_of(kind, turn, (), others, lambda: actor_turns.run(
                kind, turn, *split(copy.deepcopy(call.args)), self._ask, _checked, _finish,
                True, self._entries[name].page, others))
        except Mismatch as mismatch:
            waits = letter and letter.to_actor and not self._is_handled(letter)
            if letter and waits and letter.planned("is_outcome"):
                raise kit_results.declined(letter, mismatch.why, kind, self._schemas) from None
            raise (Unavailable if waits else TypeError)(str(mismatch)) from None
        except actor_turns.Unfit as unfit:
            raise Unavailable("%s.%s did not run: it needs %s" % (name, call.op, unfit)) from unfit
        finally:
            self._running.pop()
        if kind._holdfast_limit_ms and (monotonic() - began) * 1000 > kind._holdfast_limit_ms:
            raise Timeout("%s.%s took longer than %d ms, the time limit of its class, and had no effect; make it "
                          "faster, or raise the limit" % (name, call.op, kind._holdfast_limit_ms))
        encoded((outcome.result,))  # raises if it could not travel
        result = copy.deepcopy(outcome.result)
        if letter is not None and (refusal := _refusal_of(result, letter, "had no effect:")):
            raise refusal
        if is_kept and (is_too_deep(result) or _least_bytes(result) > MOST_BYTES):
            raise TooLarge("the call had no effect: its result cannot be kept for its idempotency key, because it has "
                           "more than %d bytes as JSON or more than %d levels; return less, and read the rest with "
                           "another operation" % (MOST_BYTES, DEEPEST))
        if outcome.effects is not None and self._has_effect(name, outcome.effects):
            if actor_turns.only_reads(self._function(call)) and not (letter and letter.reminder):
                raise TypeError("%s.%s is marked reads, but has changed or sent something; remove the mark" % call[:2])
            self._check(name, outcome.effects, outcome.messages)
            self._add_change(name, outcome.effects, outcome.messages)
            self._require_room(name, outcome, letter)
            for message in outcome.messages if call.op != actor_turns.REFUSED else ():
                target = self._class_of(message.object)
                if target and self._function(message) is None and not hasattr(ObjectOperations, message.op):
                    raise (Unavailable if letter else NoSuchOperation)(
                        "%s.%s had no effect: it sends '%s' to %s, whose class has no such method; check the name"
                        % (name, call.op, message.op, message.object))
            self._schemas.note(*outcome.tasks)
            self._commit(name, outcome.effects, outcome.messages)
        return result

    def _has_effect(self, name: str, effects: Dict[str, Any]) -> bool:
        """False if the method has only deleted or cancelled what does not exist."""
        if effects["state"] is not None or effects["deleted"] and name in self._states or any(
                effects.get(part) for part in ("reminders", "cancelled", "to_actors", "plans", "entries")):
            return True
        return any(effects["deleted"] and not each.planned("dropped")
                   or each.planned("name") in effects.get("cancelled_tasks", ())
                   for each in self._planned.get(name, ()))

    def _add_change(self, name: str, effects: Dict[str, Any], messages: List[Message]) -> None:
        """What a host sends for a class with changes_to."""
        type, _, key = name.partition("/")
        queue, state = self._classes[type]._holdfast_changes_to, effects["state"]
        of_entries = self._entries[name].changed_by(effects)
        if state is None and "changed" in of_entries and not effects["deleted"]:
            state = self._states[name][1]
        if queue is not None and (state is not None or effects["deleted"] and name in self._states):
            if weight([state, of_entries]) > HEAVIEST_CHANGE:
                raise TooLarge("the changes of this call do not fit into one item for '%s', so it had no effect; "
                               "change fewer entries at once" % queue)
            self._changes += 1
            messages.append(_Change(queue, "put", [without_notes({
                "actor": name, "key": unquote(key), "number": self._changes,
                "version": 0 if state is None else effects["version"], "state": copy.deepcopy(state), **of_entries})]))
            effects["to_actors"].append(False)

    def _check(self, name: str, effects: Dict[str, Any], messages: List[Message]) -> None:
        """Refuses what a host would."""
        reminders = effects["reminders"]
        known = {**self._reminders.get(name, {}), **{each["name"]: each for each in reminders}}
        kept = known.keys() - effects["cancelled"]
        tasks = _tasks_in(effects)
        bound = [each[which]["args"] for each in effects.get("plans", ()) for which in ("then", "or_else")
                 if each[which]]
        encoded((tasks, bound))
        if any(_least_bytes(each) > MOST_BOUND_BYTES for each in bound):
            raise TooLarge("the further arguments for a continuation of %s have more than %d bytes, the limit; keep "
                           "them in the state" % (name, MOST_BOUND_BYTES))
        if len(messages) + len(tasks) > MOST_MESSAGES or len(kept) > MOST_REMINDERS:
            raise TooLarge("%s may send %d messages and tasks in one call, and have %d reminders; send or set fewer"
                           % (name, MOST_MESSAGES, MOST_REMINDERS))
        for what, data in (("state", effects["state"]), *(("message", each.args) for each in messages),
                           *(("reminder", each["args"]) for each in reminders),
                           *(("task", each["args"]) for each in tasks)):
            if _least_bytes(data) > MOST_BYTES:
                raise TooLarge("a %s of %s has more than 1 MiB as JSON, the limit; keep less in it" % (what, name))
        for each in reminders:
            each["bytes"] = weight(each["args"])
        if reminders and sum(known[each]["bytes"] for each in kept) > MOST_TOTAL_BYTES:
            raise TooLarge("the reminders of %s have more than %d bytes together, the limit; cancel some, or give them "
                           "smaller arguments" % (name, MOST_TOTAL_BYTES))
        if any(not 0 < len(each["name"]) <= LONGEST_REMINDER_NAME or each["at_ms"] > LATEST_MS for each in reminders):
            raise BadArguments("a reminder has a name of 1 to %d characters, and comes before the year 2286; check its "
                               "name and the unit of its time" % LONGEST_REMINDER_NAME)
        if any(to_actor and len(each.object) > LONGEST_NAME for each, to_actor in zip(messages, effects["to_actors"])):
            raise BadArguments("the name of an actor has at most %d characters, with its type and escapes; use a "
                               "shorter key" % LONGEST_NAME)
        if any(not each.object or each.op == "drop" for each in messages):
            raise BadArguments("an actor cannot send drop, or call the host; send other calls of objects")

    def _require_room(self, name: str, outcome: actor_turns.Outcome, letter: Optional[Letter]) -> None:
        """In the outbox, and among the failed messages. A message may fill the outbox twice, a refusal three times."""
        known = {*self._reminders.get(name, ()), letter and letter.reminder}
        adds = any(each["name"] not in known for each in (outcome.effects or {})["reminders"])
        more = Load.of([*(each.args for each in outcome.messages),
                        *(each["args"] for each in _tasks_in(outcome.effects or {}))])
        limit, kept = Load(MOST_MESSAGES, MOST_TOTAL_BYTES), self._kept[name]
        if (kept.count >= limit.count or kept.bytes >= limit.bytes) and (more.count or adds):
            raise TooLarge("%s keeps %d failed messages, so it cannot send or add a reminder; retry or discard them"
                           % (name, kept.count))
        if more.exceeds(limit):
            raise TooLarge("a call of %s has sent %d messages of %d bytes, and its outbox takes %d messages or %d "
                           "bytes; send the rest in a later call"
                           % (name, more.count, more.bytes, limit.count, limit.bytes))
        outboxes = 1 if letter is None or letter.reminder else 3 if letter.about else 2
        if more.count and (self._unsent[name] + more).exceeds(limit * outboxes):
            is_own = outboxes > 1 and letter and letter.actor == name
            if is_own and (self._to_itself[name] + more).exceeds(limit * outboxes):
                if self._planned.get(name) and not (self._unsent[name] + more).exceeds(limit * FOR_CONTINUATIONS):
                    return
                raise TooLarge("the outbox of %s is full, and would never have room, because it sends to itself. "
                               "Keep the backlog in a queue, and send fewer messages at a time" % name)
            self._full.add(name)
            raise Unavailable("the outbox of %s is full, at %d messages or %d bytes; try again later"
                              % (name, limit.count, limit.bytes))

    def _commit(self, name: str, effects: Dict[str, Any], messages: List[Message]) -> None:
        if effects["deleted"]:
            self._states.pop(name, None)
        if effects["state"] is not None:
            self._states[name] = effects["version"], effects["state"]
        self._entries[name].commit(effects)
        if effects["state"] is not None or effects.get("entries"):
            self._numbers[name] = max(self._numbers[name] + 1, self._changes)
        own = self._reminders.setdefault(name, {})
        for cancelled in effects["cancelled"]:
            del own[cancelled]
        own.update((each["name"], each) for each in effects["reminders"])
        self.sent.extend(messages)
        if effects["deleted"] or effects.get("cancelled_tasks"):
            self._drop(name, effects)
        requests = {each.get("message"): each for each in effects.get("plans", ())}
        names = dict(enumerate(effects.get("names", ())))
        for at, (message, to_actor) in enumerate(zip(messages, effects["to_actors"])):
            self._post(Letter(name, message, to_actor, plan=requests.get(at), names=names.get(at)))
        for plan in effects.get("plans", ()):
            if task := plan.get("task"):
                self._tasks_made += 1
                self._tasks.terms[task["function"]] = task
                plan = dict(plan, id=str(uuid3(NAMESPACE_OID, "%s#%d" % (name, self._tasks_made))),
                            name=task["name"])
                self._post(Letter(name, Message("%s.%s" % (name.partition("/")[0], task["function"]), "run",
                                                task["args"]), False, plan=plan, names=task["names"]))

    def _drop(self, actor: str, effects: Dict[str, Any]) -> None:
        """No continuation of these runs. A task ends if it is cancelled, or replaced with no deletion in between."""
        own, names = self._planned.get(actor, {}), Counter(effects.get("cancelled_tasks", ()))
        cancelled = names - Counter(each["name"] for each in _tasks_in(effects))
        for letter in [each for each in own if effects["deleted"] or each.planned("name") in names]:
            ends = letter.planned("name") in (cancelled if letter.planned("dropped") else names)
            if ends and letter in self._tasks.open:
                self._tasks.remove(letter)
                self._count(letter, -1)
            letter.plan = dict(letter.plan or {}, dropped=True, name=None if ends else letter.planned("name"))
            if not letter.planned("name"):
                del own[letter]


def _tasks_in(effects: Dict[str, Any]) -> List[Dict[str, Any]]:
    return [each["task"] for each in effects.get("plans", ()) if "task" in each]


def _refusal_of(result: Any, letter: Letter, what_happened: str) -> Optional[Exception]:
    """Why the result cannot go to its continuation; None if it can."""
    return None if not letter.wants_result() or _least_bytes(result) <= MOST_RESULT_BYTES else TooLarge(
        "%s.%s %s its result has more than %d bytes, the limit for a continuation; keep large data elsewhere, and "
        "return its key" % (*letter.message[:2], what_happened, MOST_RESULT_BYTES))


def _checked(call: Message, method: Optional[Method]) -> Message:
    """The call stays as it was written, for the test to look at."""
    encoded((actor_turns.as_sent(call, method).args,))  # raises if it could not travel
    return call


def _reply(error: Exception) -> Dict[str, Any]:
    """What a host tells an actor of the error of another object."""
    name = type(error).__name__
    return {"code": name if BY_CODE.get(name) is type(error) else "Failed", "type": name, "message": str(error),
            "attributes": attributes_of(error)}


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
    async def at_once(get: Callable[[], Any]) -> Any:
        return get()

    effects.wait = at_once
    return awaited(method)
