"""Durable objects of your own classes: the host has the state, and a worker has only the code."""
import builtins
import contextlib
import copy
import functools
import inspect
import re
import threading
from datetime import datetime, timedelta, timezone
from typing import (Any, Callable, ClassVar, Coroutine, Dict, List, NamedTuple, Optional, Sequence, Tuple, Type,
                    TypeVar, Union, overload)

from .._operations import ObjectOperations
from ..actor_names import SHARED_NAMES, Key, actor_at, class_at, defined, is_name
from ..proxy import Proxy
from ..times import Span, Time, in_ms, interval_ms, moment_ms
from .calls import ERROR, RESULT, Method, ProxyMethod, method_of, packed, through_proxy
from .context import log_filter as log_filter
from .continuations import LEFT_OUT, continuation
from .data.formerly import Formerly as Formerly
from .data.forms import PLAIN
from .data.state_forms import restore, state_of
from .data.values import register_conversion as register_conversion
from .entries import Entries as Entries
from .paths import indexes_in
from .pydantic_hooks import PydanticHook, schema_hook, serializer_hook
from .refusals import Refusals, refusals_of
from .sends import by_signature, call_of
from .tasks import DoNotRetry as DoNotRetry, R, Task, TaskAttempt as TaskAttempt, W, task as task
from .unchanged import unchanged_in
from .uses import Use, require_called, use_of_attribute, use_of_result

A = TypeVar("A", bound="Actor")
P = TypeVar("P", bound=Proxy)
F = TypeVar("F", bound=Callable[..., Any])
_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_HOOKS = ("refused", "upgrade")
_YIELDING = ("request", "task", "cancel_task")  # common words, which a class may use for members of its own
_LONGEST_NAME = 200
_INTERNAL, _CONTINUES = "_holdfast_internal", "_holdfast_continues"
_USED = (Use.TESTED, Use.STORED)
_USE_THEN = "Name a method with then=, which gets the result"
_INSTEAD = {"send": "To get the result, use self.request(…, then=…) or self.ask(…)", "request": _USE_THEN,
            "remind": "Make the call a statement of its own"}
Then = Union[Callable[[R], Any], Callable[[], Any]]  # a method of the actor, which may take the outcome


class Message(NamedTuple):
    """A call of the operation `op` of the object with the name `object`. `args` is a list, or a dict by name."""

    object: str
    op: str
    args: Any


Take = Callable[[Message, Optional[Method]], Any]  # a call, and its method if this program has the class


class Effects:
    """What the running method can see of its host, and what it wants done there. Change it inside `with`, because
    another thread may come just as the method returns."""

    def __init__(self, turn: Dict[str, Any], ask: Callable[[Message], Any], sent: Take) -> None:
        """@param sent: gives the call as it travels"""
        self.key: str = turn["key"]
        self.now_ms: int = turn["now_ms"]
        self.due: Dict[str, int] = dict(turn["reminders"])
        self.ask, self.sent = ask, sent
        self.wait: Callable[[Callable[[], Any]], Any] = lambda get: get()  # an async method gets an awaitable
        self.deleted = self.has_ended = False
        self.blank: Dict[str, Any] = {}  # the state that delete() has left
        self.messages: List[Tuple[Message, bool]] = []  # and whether the target is an actor
        self.names: List[List[str]] = []  # of the parameters, for each message
        self.tasks: List[Task[Any, Any]] = []  # that it has made
        self.reminders: Dict[str, Dict[str, Any]] = {}  # that it has set
        self.unset: set[str] = set()  # reminders that it has named, but not yet said what they call
        self.plans: List[Dict[str, Any]] = []  # its requests and tasks
        self.cancelled_tasks: List[Tuple[str, bool]] = []  # each name, and whether a new task only replaces it
        self.unmade: Dict[object, str] = {}  # requests and tasks that it has begun but not called, and how to
        self.unasked: Dict[object, str] = {}  # operations that it has taken from ask(), but not called
        self._lock = threading.RLock()

    def __enter__(self) -> "Effects":
        self._lock.acquire()
        if self.has_ended:
            self._lock.release()
            raise RuntimeError("the call of this actor has ended; do this before the method returns")
        return self

    def __exit__(self, *error: Any) -> None:
        self._lock.release()

    def __deepcopy__(self, memo: Any) -> "Effects":
        """A method may try something out on a deep copy of its actor. What that copy sends or sets has no effect."""
        made = copy.copy(self)
        vars(made).update({name: copy.copy(each) for name, each in vars(self).items()
                           if isinstance(each, (dict, list, set))}, plans=[])
        return made

    def end(self) -> None:
        with self._lock:
            self.has_ended = True

    def require_calls(self, method: str) -> None:
        """When the method has returned: it must have made each call that it has begun."""
        if self.unmade:
            raise TypeError("%s() has begun a request or a task, but made no call of it; write it as %s. The call had "
                            "no effect" % (method, min(self.unmade.values())))
        if self.unset:
            raise TypeError("%s() has begun the reminder %r, but called no method of it, so it is not set. Write it as "
                            "self.remind(name, when).method()" % (method, min(self.unset)))
        if self.unasked:
            raise TypeError("%s() has used %s without brackets, which is a function and not the answer. Call it"
                            % (method, min(self.unasked.values())))

    def send(self, to_actor: bool, call: Message, method: Optional[Method]) -> None:
        with self:
            self.messages.append((self.sent(call, method), to_actor))
            self.names.append(_names(call, method if to_actor else None))

    def plan(self, actor: "Actor", result: Any, then: Then[Any], or_else: Then[Any]) -> Dict[str, Any]:
        """The continuations of a request or a task. @param result: its annotation"""
        calls = {"then": continuation(actor, then, RESULT, result),
                 "or_else": continuation(actor, or_else, ERROR, Exception)}
        for op in (each["op"] for each in calls.values() if each):
            kind: Any = type(actor)
            if not may_continue(kind, op):
                raise TypeError("clients can call %s.%s, and so fake the outcome that it continues. Mark it "
                                "@holdfast.internal, or @holdfast.internal(False) if they may call it"
                                % (kind.__name__, op))
        return {**calls, "dropped": False}

    def cancel_task(self, name: str, replaces: bool = False) -> None:
        with self:
            if (name, True) in self.cancelled_tasks:  # each that has a name was noted there
                self.plans = [each for each in self.plans if each.get("task", {}).get("name") != name]
            if (name, replaces) not in self.cancelled_tasks:
                self.cancelled_tasks.append((name, replaces))

    def answer_to(self, question: Message, method: Optional[Method]) -> Any:
        def get() -> Any:
            with self:
                sent = self.sent(question, method)
            result = self.ask(sent)
            return result if method is None else method.result_of(result)
        with self:
            wait = self.wait
        return wait(get)


def _check_result(use: Use, expression: str, instead: str) -> None:
    if use in _USED:
        raise TypeError("the result of %s is used, but it is always None, because that call runs after this method. %s"
                        % (expression, instead))


def _names(call: Message, method: Optional[Method]) -> List[str]:
    return [] if method is None or isinstance(call.args, dict) else method.names_of(len(call.args))


def reads(method: F) -> F:
    """Marks a method of an actor that changes nothing. Other actors may ask it, and so may users who only read."""
    method.__dict__["_holdfast_reads"] = True
    return method


@overload
def internal(method: bool) -> Callable[[F], F]: ...


@overload
def internal(method: F) -> F: ...


def internal(method: Any) -> Any:
    """Marks a method that only actors can call: by a message, a request, a reminder, or as a continuation. Clients get
    Denied. A method that overrides it is internal, too. Every continuation needs this mark, or `internal(False)` if
    clients may call it."""
    def mark(marked: F) -> F:
        marked.__dict__[_CONTINUES if method is False else _INTERNAL] = True
        return marked
    return mark if isinstance(method, bool) else mark(method)


def is_marked_internal(kind: Type[Any], name: str) -> bool:
    return any(_has_mark(vars(base).get(name), name, _INTERNAL) for base in kind.__mro__)


@functools.lru_cache(maxsize=10_000)
def may_continue(kind: Type[Any], name: str) -> bool:
    return any(_has_mark(vars(base).get(name), name, mark) for base in kind.__mro__ for mark in (_INTERNAL, _CONTINUES))


def _has_mark(method: Any, name: str, mark: str, depth: int = 8) -> bool:
    """A decorator without functools.wraps has the marked method only in its closure."""
    if hasattr(method, mark):
        return True
    for cell in method.__closure__ or () if depth and inspect.isfunction(method) else ():
        with contextlib.suppress(ValueError):  # an empty cell
            inner = cell.cell_contents
            if inspect.isfunction(inner) and (inner.__name__ == name or mark not in vars(inner)) \
                    and _has_mark(inner, name, mark, depth - 1):
                return True
    return False


class Actor:
    """A durable object, one for each key: `class Cart(holdfast.Actor, type="cart")`. Its annotated attributes are its
    state, and its public methods are its operations. A method takes effect whole or not at all. A change that would
    not be stored is refused. `strict=True` is allowed, and has no effect.
    `version=2` has upgrade() convert earlier states, and a classmethod
    `downgrade(cls, version, state)` converts them back for `holdfast migrate --to`.
    With `time_limit=30`, a method that a worker has run for so many seconds fails with Timeout. With
    `changes_to="cart-changes"`, each change of a state is put into that queue. A class can have
    `indexes=[("customer", "placed")]`, which make searches fast. With `refusals=[SoldOut]`, the repeat of a call with
    an idempotency key gets only these exceptions again; any other leaves the key free. With
    `unchanged_fields=["customer", "placed"]`, conversions must keep these fields, and their indexes also serve earlier
    versions."""

    _type: ClassVar[str] = ""  # empty for a base of other classes
    _version: ClassVar[int] = 1
    _methods: ClassVar[Dict[str, Callable[..., Any]]] = {}
    _factory: ClassVar[Any] = None
    _holdfast_limit_ms: ClassVar[Optional[int]] = None
    _holdfast_changes_to: ClassVar[Optional[str]] = None
    _holdfast_indexes: ClassVar[List[List[str]]] = []
    _holdfast_unchanged: ClassVar[Dict[str, int]] = {}
    _holdfast_refusals: ClassVar[Optional[Refusals]] = None
    _effects: Optional[Effects] = None
    __get_pydantic_core_schema__: ClassVar[Any] = PydanticHook(schema_hook)
    __pydantic_serializer__: ClassVar[Any] = PydanticHook(serializer_hook)

    def __init_subclass__(cls, type: str = "", version: int = 1, time_limit: Optional[Span] = None,
                          changes_to: Optional[str] = None, strict: bool = True,
                          indexes: Optional[Sequence[Sequence[str]]] = None,
                          refusals: Union[Type[BaseException], Sequence[Type[BaseException]], None] = None,
                          unchanged_fields: Union[Sequence[str], Dict[str, int], None] = None,
                          **others: Any) -> None:
        super().__init_subclass__(**others)
        if strict is not True:
            raise TypeError("%s has strict=%r, but every class is strict. Remove that keyword, run your tests, and run "
                            "'holdfast preflight' on your data; see docs/upgrading.md" % (cls.__name__, strict))
        cls._holdfast_refusals = refusals_of(cls, refusals)
        if indexes is not None:
            cls._holdfast_indexes = indexes_in(cls.__name__, indexes)
        if unchanged_fields is not None:
            cls._holdfast_unchanged = unchanged_in(cls.__name__, unchanged_fields)
        if changes_to is not None:
            if not is_name(changes_to):
                raise TypeError("%s has changes_to=%r; use the name of a queue: 1 to 255 printable characters, without "
                                "* \\ ' or \", and no ~ first" % (cls.__name__, changes_to))
            cls._holdfast_changes_to = changes_to
        if time_limit is not None:
            cls._holdfast_limit_ms = in_ms(time_limit)
            if cls._holdfast_limit_ms < 1:
                raise TypeError("%s has time_limit=%r; use 0.001 s or more, or leave it out for no limit"
                                % (cls.__name__, time_limit))
        if type and not re.fullmatch("[a-z][a-z0-9_]{0,99}", type):
            raise TypeError("%s has type=%r; use up to 100 lower-case letters, digits and underscores, a letter first"
                            % (cls.__name__, type))
        if builtins.type(version) is not int or version < 1:
            raise TypeError("%s has version=%r; use a whole number from 1" % (cls.__name__, version))
        cls._type, cls._version, cls._factory, cls._methods = type, version, None, {}
        for name in _YIELDING:  # also to a base class that comes after this one
            members = [vars(base)[name] for base in cls.__mro__ if name in vars(base)]
            if members[0] is vars(Actor)[name] and len(members) > 1:
                setattr(cls, name, members[1])
        for name in dir(cls):
            member = inspect.getattr_static(cls, name, None)
            if name.startswith("_") or name in _HOOKS or name in vars(Actor) and (
                    member is vars(Actor)[name] or member is getattr(Actor, name)):
                continue
            if name in vars(Actor) and name not in _YIELDING or (
                    inspect.isfunction(member) and hasattr(ObjectOperations, name) and name not in SHARED_NAMES):
                raise TypeError("%s cannot have '%s', because every actor has that; rename it" % (cls.__name__, name))
            if inspect.isfunction(member):
                cls._methods[name] = member
        if type:
            defined[type] = cls

    @classmethod
    def use_factory(cls: Type[A], factory: Callable[[], A]) -> None:
        """Says how to make the instance for a call, with what it depends on: `Cart.use_factory(lambda: Cart(db))`."""
        cls._factory = factory

    @classmethod
    def upgrade(cls, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
        """Override it to convert a state that an earlier version has stored. It is a dict of plain data."""
        raise NotImplementedError("%s has no upgrade()" % cls.__name__)

    def refused(self, message: Message, error: Exception) -> Any:
        """Override it to handle a message or reminder that has failed. It may do all that a method may. If it raises,
        or you do not override it, the message is kept as failed, and `holdfast failed` lists it."""
        raise error

    @property
    def key(self) -> str:
        """The key of this actor: `42` for `cart/42`."""
        return self._running().key

    def now(self) -> datetime:
        """When the host began this call, in UTC. In a test kit it is the test's time."""
        return _EPOCH + timedelta(milliseconds=self._running().now_ms)

    def delete(self) -> None:
        """Removes the state, all entries and all reminders. Messages, requests and tasks still run, but no continuation
        does."""
        with self._running() as effects:
            effects.deleted, effects.due, effects.reminders = True, {}, {}
            for plan in effects.plans:
                plan["dropped"] = True
            if "_holdfast_entries" in vars(self):
                vars(self)["_holdfast_entries"].delete()
            restore(self, {})
            effects.blank = state_of(self)

    @overload
    def send(self, target: Type[A], key: Key) -> A: ...

    @overload
    def send(self, target: Type[P], key: str) -> P: ...

    @overload
    def send(self, target: str, key: Optional[Key] = None) -> Any: ...

    def send(self, target: Union[str, Type[Any]], key: Optional[Key] = None) -> Any:
        """Sends a message to an actor, or without a key to the object of that name: `self.send("jobs").put(1)`. It
        arrives once, when this method is durable. Nobody gets its result. With the class of its proxy, the call is
        checked as that checks it: `self.send(holdfast.proxies.Queue, "jobs").put(1)`."""
        to_actor = key is not None and not _is_proxy_class(target)
        return _Sender(self, "send", target, key, lambda call, method: self._running().send(to_actor, call, method),
                       use_of_result())

    @overload
    def ask(self, target: Type[A], key: Key) -> A: ...

    @overload
    def ask(self, target: Type[P], key: str) -> P: ...

    @overload
    def ask(self, target: str, key: Optional[Key] = None) -> Any: ...

    def ask(self, target: Union[str, Type[Any]], key: Optional[Key] = None) -> Any:
        """Calls an operation that only reads, and waits at most 30 s for its result. An async method awaits it."""
        return _Sender(self, "ask", target, key, lambda call, method: self._running().answer_to(call, method),
                       use_of_result())

    @overload
    def request(self, target: Type[A], key: Key, *, then: Then[Any] = ..., or_else: Then[Exception] = ...) -> A: ...

    @overload
    def request(self, target: Type[P], key: str, *, then: Then[Any] = ..., or_else: Then[Exception] = ...) -> P: ...

    @overload
    def request(self, target: str, key: Optional[Key] = None, *, then: Then[Any] = ...,
                or_else: Then[Exception] = ...) -> Any: ...

    def request(self, target: Union[str, Type[Any]], key: Optional[Key] = None, *, then: Then[Any] = LEFT_OUT,
                or_else: Then[Exception] = LEFT_OUT) -> Any:
        """Sends a message as send() does. Then one method of this actor is called, once: `then` with the result, or
        `or_else` with the error. `self.request(Event, key, then=self.reserved).reserve(seats)`."""
        def note(call: Message, method: Optional[Method]) -> None:
            with self._running() as effects:
                effects.unmade.pop(note, None)
                plan = effects.plan(self, Any if method is None else method.result, then, or_else)
                effects.send(key is not None and not _is_proxy_class(target), call, method)
                if plan["then"] or plan["or_else"]:
                    effects.plans.append(dict(plan, message=len(effects.messages) - 1))
        recorder = _Sender(self, "request", target, key, note)
        self._running().unmade[note] = "self.request(…).method(…)"
        return recorder

    @overload
    def task(self, function: "Task[W, Coroutine[Any, Any, R]]", *, then: Then[R] = ...,
             or_else: Then[Exception] = ..., name: Optional[str] = None) -> "Callable[W, None]": ...

    @overload
    def task(self, function: "Task[W, R]", *, then: Then[R] = ..., or_else: Then[Exception] = ...,
             name: Optional[str] = None) -> "Callable[W, None]": ...

    def task(self, function: "Task[Any, Any]", *, then: Then[Any] = LEFT_OUT, or_else: Then[Exception] = LEFT_OUT,
             name: Optional[str] = None) -> Callable[..., None]:
        """Runs a function that is marked `@holdfast.task` when this method is durable, at least once:
        `self.task(charge, then=self.charged)(price)`. `then` gets its result, or `or_else` the error of its last
        attempt. With a name, it cancels the earlier task of that name."""
        if not isinstance(function, Task):
            raise TypeError("%r is not a task; mark it @holdfast.task" % (function,))
        if name is not None and not (isinstance(name, str) and 0 < len(name) <= _LONGEST_NAME):
            raise ValueError("the name of a task is text of 1 to %d characters; change it" % _LONGEST_NAME)
        function.require_own_name()
        method = function.method

        def note(*args: Any, **named: Any) -> None:
            _check_result(use_of_result(), "self.task(%s)(…)" % function.name, _USE_THEN)
            with self._running() as effects:
                effects.unmade.pop(note, None)
                method.require_fit(args, named)
                plan = effects.plan(self, method.result, then, or_else)
                data = copy.deepcopy(method.as_data(args, named))
                method.require_readable(*data, self.__class__)
                effects.tasks.append(function)
                if name is not None:
                    effects.cancel_task(name, replaces=True)
                effects.plans.append(dict(plan, task=dict(function.terms, function=function.name, args=packed(*data),
                                                          name=name, names=method.names_of(len(args)))))
        self._running().unmade[note] = "self.task(%s, …)(…)" % function.name
        return note

    def cancel_task(self, name: str) -> None:
        """Ends the task of this name, if there is one, and drops its outcome. It may have taken effect already."""
        if not isinstance(name, str):
            raise TypeError("the name of a task is text, not %r; pass what self.task() got as name=" % (name,))
        self._running().cancel_task(name)

    def remind(self: A, name: str, when: Time) -> A:
        """Has a method of this actor called once: `self.remind("end", 60).abandon()`. Replaces the reminder of this
        name."""
        at_ms = moment_ms(when) if hasattr(when, "year") else self._running().now_ms + in_ms(when)
        return self._reminding(name, at_ms, None)

    def remind_every(self: A, name: str, period: Span) -> A:
        """As remind(), again and again: first after one period, which is 0.1 s or more."""
        every_ms = interval_ms(period) or 0
        if every_ms < 100:
            raise ValueError("the period of a reminder is 0.1 s or more, not %r" % (period,))
        return self._reminding(name, self._running().now_ms + every_ms, every_ms)

    def reminder(self, name: str) -> Optional[datetime]:
        """When the reminder of this name comes next; None if there is none."""
        at_ms = self._running().due.get(name)
        return None if at_ms is None else _EPOCH + timedelta(milliseconds=at_ms)

    def cancel_reminder(self, name: str) -> None:
        """Removes the reminder of this name, if there is one."""
        with self._running() as effects:
            effects.due.pop(name, None)
            effects.reminders.pop(name, None)

    def _reminding(self: A, name: str, at_ms: int, every_ms: Optional[int]) -> A:
        def note(call: Message, method: Optional[Method]) -> None:
            with self._running() as effects:
                args = effects.sent(call, method).args
                effects.unset.discard(name)
                effects.due[name] = at_ms
                effects.reminders[name] = dict(name=name, at_ms=at_ms, every_ms=every_ms, op=call.op, args=args,
                                               names=_names(call, method))
        self._running().unset.add(name)
        return _Sender(self, "remind", type(self), self.key, note)  # type: ignore[return-value]

    @classmethod
    def _holdfast_method(cls, name: str, line: Any, call: Callable[..., Any]) -> Callable[..., Any]:
        """For proxies, which do not import the modules of actors."""
        return ProxyMethod(through_proxy, cls, name, line, call)

    def _running(self) -> Effects:
        if self._effects is None or self._effects.has_ended:
            raise RuntimeError("no call of this %s runs. Do this in a method, before it returns; call the actor with "
                               "m.actor(), or in a test with holdfast.ActorKit" % type(self).__name__)
        return self._effects


def split(args: Any) -> Tuple[Any, Dict[str, Any]]:
    """The arguments of a Message: by position, and by name."""
    return ((), args) if isinstance(args, dict) else (args, {})


def _is_proxy_class(target: Any) -> bool:
    return isinstance(target, type) and issubclass(target, Proxy)


class Recorder:
    """Makes a Message of each call of a method. If it knows the class of the target, it checks the call."""

    def __init__(self, target: Union[str, Type[Any]], key: Any, take: Take, waits: bool = False) -> None:
        """@param waits: whether the calls are stored, and run later"""
        self._proxy = target if _is_proxy_class(target) else None
        self._kind: Any = None if isinstance(target, str) or self._proxy else target
        self._is_by_name = key is None and isinstance(target, str)
        if self._proxy and not isinstance(key, str):
            raise TypeError("the name of an object is text, not %r; pass it after the class of its proxy" % (key,))
        self._name: str = key if self._proxy else str(target) if self._is_by_name else actor_at(target, key).name
        self._take, self._waits = take, waits

    def __getattr__(self, op: str) -> Callable[..., Any]:
        if op.startswith("_"):
            raise AttributeError(op)
        if self._kind is not None and op not in self._kind._methods:
            raise AttributeError("%s has no method '%s', but %s" % (self._name, op, ", ".join(self._kind._methods)))
        return lambda *args, **named: self._record(op, args, named)

    def _record(self, op: str, args: Tuple[Any, ...], named: Dict[str, Any]) -> Any:
        method = None if self._proxy else method_of(self._kind or class_at(self._name), op)
        if method is not None and not named and (*map(type, args),) in method.plain_calls:
            return self._take(Message(self._name, op, list(args)), method)
        of_proxy = (call_of(self._proxy, op, args, named) if self._proxy
                    else by_signature(self._name, op, args, named) if self._is_by_name and method is None else None)
        op, given = of_proxy or (op, self._in_one_way(op, method if self._kind else None, args, named))
        if type(given) is not list or not PLAIN.issuperset(map(type, given)):
            given = copy.deepcopy(given)
        if self._waits and self._kind and method is not None:
            method.require_readable(*split(given), self._kind)
        return self._take(Message(self._name, op, given), method)

    def _in_one_way(self, op: str, method: Optional[Method], args: Tuple[Any, ...], named: Dict[str, Any]) -> Any:
        """A message has its arguments either by position or by name."""
        if method is not None:
            method.signature.bind(None, *args, **named)
            given = list(method.signature.parameters.values())[1:1 + len(args)]
            if named and all(each.kind is each.POSITIONAL_OR_KEYWORD for each in given):
                return {**{each.name: value for each, value in zip(given, args)}, **named}
        if args and named:
            raise TypeError("the call of %s.%s has arguments by position and by name; pass all in one way"
                            % (self._name, op))
        return named or list(args)


class _Sender(Recorder):
    """The recorder of send, ask, request and remind. It notices code that does not do what it seems to say."""

    def __init__(self, actor: Actor, verb: str, target: Union[str, Type[Any]], key: Any, take: Take,
                 use: Use = Use.OTHER) -> None:
        """@param use: what the method does with this recorder"""
        super().__init__(target, key, take, waits=verb != "ask")
        self._verb, self._effects = verb, actor._effects
        if use is Use.DROPPED:
            raise TypeError("self.%s(…) only names the target, so nothing is called. Write it as "
                            "self.%s(…).method(…)" % (verb, verb))

    def __getattr__(self, op: str) -> Callable[..., Any]:
        record, use = super().__getattr__(op), use_of_attribute()
        expression = "self.%s(…).%s" % (self._verb, op)
        require_called(use, expression)
        unasked = self._effects.unasked if self._effects and not self._waits and use is Use.STORED else {}
        unasked[record] = expression

        def call(*args: Any, **named: Any) -> Any:
            if self._waits:
                _check_result(use_of_result(), expression + "(…)", _INSTEAD[self._verb])
                return record(*args, **named)
            unasked.pop(record, None)
            answer = record(*args, **named)
            if inspect.isawaitable(answer) and use_of_result() is Use.TESTED:
                raise TypeError("%s(…) is tested without await, so the test does not see the answer. In an async "
                                "method, write await before it" % expression)
            return answer
        return call
