"""Durable objects of your own classes: the host has the state, and a worker has only the code."""
import builtins
import copy
import inspect
import re
from datetime import datetime, timedelta, timezone
from typing import Any, Callable, ClassVar, Dict, List, NamedTuple, Optional, Tuple, Type, TypeVar, Union, overload

from ._operations import ObjectOperations
from .actor_names import Key, actor_at, defined
from .actor_state import restore
from .times import Span, Time, in_ms, interval_ms, moment_ms

A = TypeVar("A", bound="Actor")
F = TypeVar("F", bound=Callable[..., Any])
_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_HOOKS = ("refused", "upgrade")


class Message(NamedTuple):
    """A call of the operation `op` of the object with the name `object`. `args` is a list, or a dict by name."""

    object: str
    op: str
    args: Any


class Effects:
    """What the running method can see of its host, and what it wants done there."""

    def __init__(self, turn: Dict[str, Any], ask: Callable[[Message], Any]) -> None:
        self.key: str = turn["key"]
        self.now_ms: int = turn["now_ms"]
        self.due: Dict[str, int] = dict(turn["reminders"])
        self.ask = ask
        self.deleted = False
        self.messages: List[Tuple[Message, bool]] = []  # and whether the target is an actor
        self.reminders: Dict[str, Dict[str, Any]] = {}  # that it has set


def reads(method: F) -> F:
    """Marks a method of an actor that changes nothing. Other actors may ask it, and so may users who only read."""
    method.__dict__["_holdfast_reads"] = True
    return method


class Actor:
    """A durable object, one for each key: `class Cart(holdfast.Actor, type="cart", version=1)`. Its annotated
    attributes are its state, and its public methods are its operations. A method takes effect whole or not at all."""

    _type: ClassVar[str] = ""  # empty for a base of other classes
    _version: ClassVar[int] = 1
    _methods: ClassVar[Dict[str, Callable[..., Any]]] = {}
    _factory: ClassVar[Any] = None
    _effects: Optional[Effects] = None

    def __init_subclass__(cls, type: str = "", version: int = 1, **others: Any) -> None:
        super().__init_subclass__(**others)
        if type and not re.fullmatch("[a-z][a-z0-9_]{0,99}", type):
            raise TypeError("%s has type=%r; use up to 100 lower-case letters, digits and underscores, a letter first"
                            % (cls.__name__, type))
        if builtins.type(version) is not int or version < 1:
            raise TypeError("%s has version=%r; use a whole number from 1" % (cls.__name__, version))
        cls._type, cls._version, cls._factory, cls._methods = type, version, None, {}
        for name in dir(cls):
            member = inspect.getattr_static(cls, name, None)
            if name.startswith("_") or name in _HOOKS or name in vars(Actor) and member is vars(Actor)[name]:
                continue
            if name in vars(Actor) or inspect.isfunction(member) and hasattr(ObjectOperations, name):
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
        """Override it to handle a message or reminder that has failed. It may do all that a method may. By default it
        raises the error, and `holdfast top` shows that."""
        raise error

    @property
    def key(self) -> str:
        """The key of this actor: `42` for `cart/42`."""
        return self._running().key

    def now(self) -> datetime:
        """When the host began this call, in UTC. In a test kit it is the test's time."""
        return _EPOCH + timedelta(milliseconds=self._running().now_ms)

    def delete(self) -> None:
        """Removes the state and all reminders. Messages are still delivered."""
        effects = self._running()
        effects.deleted, effects.due, effects.reminders = True, {}, {}
        restore(self, {})

    @overload
    def send(self, target: Type[A], key: Key) -> A: ...

    @overload
    def send(self, target: str, key: Optional[Key] = None) -> Any: ...

    def send(self, target: Union[str, Type[A]], key: Optional[Key] = None) -> Any:
        """Sends a message to an actor, or without a key to the object of that name: `self.send("jobs").put(1)`. It
        arrives once, when this method is durable. Nobody gets its result."""
        return Recorder(target, key, lambda message: self._running().messages.append((message, key is not None)))

    @overload
    def ask(self, target: Type[A], key: Key) -> A: ...

    @overload
    def ask(self, target: str, key: Optional[Key] = None) -> Any: ...

    def ask(self, target: Union[str, Type[A]], key: Optional[Key] = None) -> Any:
        """Calls an operation that only reads, and waits at most 30 s for its result. An async method awaits it."""
        return Recorder(target, key, lambda message: self._running().ask(message))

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
        effects = self._running()
        effects.due.pop(name, None)
        effects.reminders.pop(name, None)

    def _reminding(self: A, name: str, at_ms: int, every_ms: Optional[int]) -> A:
        def note(call: Message) -> None:
            effects = self._running()
            effects.due[name] = at_ms
            effects.reminders[name] = dict(name=name, at_ms=at_ms, every_ms=every_ms, op=call.op, args=call.args)
        return Recorder(type(self), self.key, note)  # type: ignore[return-value]

    def _running(self) -> Effects:
        if self._effects is None:
            raise RuntimeError("no call of this %s runs. Do this in a method, before it returns; call the actor with "
                               "m.actor(), or in a test with holdfast.ActorKit" % type(self).__name__)
        return self._effects


class Recorder:
    """Makes a Message of each call of a method. If it knows the class of the target, it checks the call."""

    def __init__(self, target: Union[str, Type[Actor]], key: Any, take: Callable[[Message], Any]) -> None:
        self._name = target if key is None and isinstance(target, str) else actor_at(target, key).name
        self._methods = None if isinstance(target, str) else target._methods
        self._take = take

    def __getattr__(self, op: str) -> Callable[..., Any]:
        if op.startswith("_"):
            raise AttributeError(op)
        if self._methods is not None and op not in self._methods:
            raise AttributeError("%s has no method '%s', but %s" % (self._name, op, ", ".join(self._methods)))
        return lambda *args, **named: self._take(Message(self._name, op, copy.deepcopy(self._one(op, args, named))))

    def _one(self, op: str, args: Tuple[Any, ...], named: Dict[str, Any]) -> Any:
        """A message has its arguments either by position or by name."""
        if self._methods is not None:
            signature = inspect.signature(self._methods[op])
            signature.bind(None, *args, **named)
            given = list(signature.parameters.values())[1:1 + len(args)]
            if named and all(each.kind is each.POSITIONAL_OR_KEYWORD for each in given):
                return {**{each.name: value for each, value in zip(given, args)}, **named}
        if args and named:
            raise TypeError("the call of %s.%s has arguments by position and by name; pass all in one way"
                            % (self._name, op))
        return named or list(args)
