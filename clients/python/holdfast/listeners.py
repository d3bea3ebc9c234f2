"""Functions and objects that a program passes to shared objects as listeners.

The logic is written once, as coroutines. With threads they block instead of suspending, and `finish` runs them."""
import itertools
import os
import re
import threading
import time
import weakref
from enum import Enum
from types import BuiltinMethodType, CoroutineType, MethodType
from typing import Any, Callable, Coroutine, Dict, Iterable, List, NamedTuple, Optional, Set, Tuple, TypeVar, Union

from .actor_names import proxy_type
from .backoff import backoff_pause
from .errors import Cancelled, NoSuchObject, ObjectGone, Timeout, Unavailable, Unknown
from .lanes import root_of
from .outages import tell
from .protocol import INCARNATION, Call, prefix_of
from .values import _DATA, Reference, encoded, encoded_named

T = TypeVar("T")
Places = List[Dict[str, Any]]  # the parameters of one operation that take a listener
Chosen = Dict[Union[int, str], List[str]]  # the methods of each listener, by the position or name of its argument

POLL_S = 60.0  # the host answers after 20 s at the latest
MOST_REFUSALS = 3
MOST_CLASSES = 1_000
WARNING_PERIOD_S = 60.0
MOST_WARNINGS = 10  # in a period


class ListenerNotice(NamedTuple):
    """Says that a listener has "missed" events, and gets further ones, or that it has "ended". `object` is the name of
    the object to which it was passed, or of that object's parent."""

    listener: Any
    object: str
    kind: str
    reason: str


def finish(work: Coroutine[Any, Any, T]) -> T:
    """Runs a coroutine that never suspends."""
    try:
        work.send(None)
    except StopIteration as end:
        return end.value  # type: ignore[no-any-return]
    raise AssertionError("code for threads has awaited something of asyncio")


def is_transient(error: BaseException) -> bool:
    return isinstance(error, (Unavailable, Unknown, Timeout, Cancelled)) and not isinstance(error, ObjectGone)


def log_failure(name: str) -> None:
    import logging  # not every program needs it
    logging.getLogger("holdfast").exception("a listener of '%s' has failed, and gets the next event as usual", name)


def _without_types(name: str) -> str:
    return name.partition("(")[0]


def _folded(name: str) -> str:
    """What all spellings of an operation or parameter have in common."""
    return _without_types(name).replace("_", "").lower()


def _method(listener: Any, name: str) -> Any:
    found = getattr(listener, name, None)
    if not callable(found):
        found = getattr(listener, re.sub("_(.)", lambda letter: letter[1].upper(), name), None)
    return found if callable(found) else None


def _has_code(value: Any) -> bool:
    """Whether this is a function, or an object with methods that is neither a proxy nor one of the usual values."""
    kind = type(value)
    if kind.__name__ in _DATA.get(kind.__module__, ()) and kind.__name__ != "SimpleNamespace":
        return False
    if value is None or hasattr(kind, "_holdfast_reference"):
        return False
    own = [value] if kind.__dictoffset__ else []
    return callable(value) or any(
        str(name)[:1] != "_" and (callable(member) or isinstance(member, (classmethod, staticmethod)))
        for owner in (*kind.__mro__[:-1], *own) for name, member in list(getattr(owner, "__dict__", {}).items()))


def _identity(listener: Any) -> Any:
    """Each `widget.update` is a new object. Such methods are equal if their function and instance are the same."""
    return listener if isinstance(listener, (MethodType, BuiltinMethodType)) else id(listener)


def may_pass_listener(proxy: Any, args: Tuple[Any, ...], named: Dict[str, Any]) -> bool:
    """Whether this call of a class's method has to go through `Listeners.call`."""
    if not (any(map(_has_code, args)) or named and any(map(_has_code, named.values()))):
        return False
    at = getattr(proxy, "_at", None)  # a proxy for asyncio may not have found its object yet
    if at is not None and not proxy_type(at) and not any(map(_may_listen_to_key, (*args, *named.values()))):
        return False
    return not hasattr(proxy, "_batch")


def _may_listen_to_key(value: Any) -> bool:
    """Of all actors, only a key of `perKey` takes listeners. The usual arguments of actors must cost no question."""
    is_record = isinstance(value, (tuple, Enum, BaseException)) or any(
        hasattr(type(value), mark) for mark in ("__dataclass_fields__", "__pydantic_fields__", "__attrs_attrs__"))
    return callable(value) or not is_record and _has_code(value)


class Passing:
    """One attempt of a call that passes listeners."""

    call: Optional[Call] = None  # if its caller does not wait for it
    has_returned = False

    def is_over(self) -> bool:
        return self.has_returned if self.call is None else self.call.done or self.call.over


class Outgoing:
    """The arguments of a call, some of which may be listeners."""

    def __init__(self, proxy: Any, op: str, args: Tuple[Any, ...], named: Dict[str, Any]) -> None:
        self.proxy, self.op, self._args, self._named = proxy, op, args, named
        self.given: Dict[Any, Any] = {**dict(enumerate(args)), **named}
        self.as_data: Optional[str] = None  # if they were encoded before it was known that there is no listener

    def listeners(self, places: Places) -> Chosen:
        chosen: Chosen = {}
        for key, value in self.given.items():
            methods = [_without_types(name) for place in places for name in place["methods"]
                       if (key == place["position"] if isinstance(key, int)
                           else _folded(key) == _folded(place["name"]))]
            if methods and _has_code(value) and (callable(value) or any(_method(value, name) for name in methods)):
                chosen[key] = methods
        return chosen

    def encoded(self, references: Dict[Any, Reference]) -> str:
        args = tuple(references.get(position, each) for position, each in enumerate(self._args))
        named = {name: references.get(name, each) for name, each in self._named.items()}
        return encoded_named(args, named) if named else encoded(args)


class _Registration:
    """A listener at one object and its children."""

    def __init__(self, number: int, listener: Any) -> None:
        self.number, self.listener = number, listener
        self.is_function = False
        self.methods: Set[str] = set()  # the host may call no others
        self.stream = ""
        self.passings: List[Passing] = []  # that were not over when the latest poll was sent

    def hear(self, name: str, args: List[Any]) -> Any:
        method = _method(self.listener, name) if name in self.methods else None
        if method is not None:
            return method(*args)
        return self.listener(*args) if self.is_function else None


class _Inbox:
    """The listeners at one object and its children, and the poll that brings their events."""

    def __init__(self, owner: "Listeners", root: str, first: Dict[str, Any]) -> None:
        self._owner, self._root = owner, root
        self._line = owner.line  # a listener keeps its connection alive
        self._stream, self._next = first["stream"], first["next"]
        self._by_number: Dict[int, _Registration] = {}
        self._by_identity: Dict[Any, _Registration] = {}

    def add(self, listener: Any, methods: List[str], passing: Passing) -> Reference:
        """The caller has the owner's lock."""
        is_object = any(_method(listener, name) for name in methods)
        known = self._by_identity.get(_identity(listener)) or _Registration(next(self._owner.numbers), listener)
        self._by_number[known.number] = self._by_identity[_identity(listener)] = known
        known.is_function |= not is_object
        known.methods.update(methods)
        known.stream = self._stream
        known.passings.append(passing)
        return Reference("$listener" if is_object else "$function", str(known.number), 0)

    async def run(self) -> None:
        failures = refusals = 0
        while self._begin_poll():
            try:
                answer = await self._owner.poll(self._root, self._stream, self._next, POLL_S)
            except Exception as error:  # also an event that cannot be unpickled
                refusals = 0 if is_transient(error) else refusals + 1
                if refusals >= MOST_REFUSALS:
                    await self._tell(self._forget_all_but(set()), "ended", str(error))
                if self._by_number:
                    await self._owner.pause(failures)
                failures += 1
            else:
                failures = refusals = 0
                await self._handle(answer)

    def _begin_poll(self) -> bool:
        with self._owner.lock:
            for known in self._by_number.values():
                known.passings = [each for each in known.passings if not each.is_over()]
            if self._by_number and self._owner.is_open():
                return True
            del self._owner.inboxes[self._root]
            return False

    async def _handle(self, answer: Dict[str, Any]) -> None:
        self._stream, self._next = answer["stream"], answer["next"]
        for (number,), method, args in answer["events"]:
            known = self._by_number.get(number)
            if known is not None and method is None:
                await self._tell([known], "missed", "the object has restarted or moved to another host, or the "
                                 "listener was too slow, or an event could not be sent")
            elif known is not None and self._owner.is_open():
                await self._owner.deliver(self._root, known.hear, _without_types(method), args)
        if answer["held"] is not None:
            ended = [known for known in self._forget_all_but(set(answer["held"])) if known.stream != self._stream]
            await self._tell(ended, "ended", "the session was lost, or the object was replaced")

    def _forget_all_but(self, held: Set[int]) -> List[_Registration]:
        gone = []
        with self._owner.lock:
            for known in list(self._by_number.values()):
                if known.number in held:
                    known.stream = self._stream
                elif not known.passings:  # a poll says nothing about a listener that was still on its way
                    del self._by_number[known.number], self._by_identity[_identity(known.listener)]
                    gone.append(known)
        return gone

    async def _tell(self, affected: Iterable[_Registration], kind: str, reason: str) -> None:
        for known in affected:
            if self._owner.is_open():
                notice = ListenerNotice(known.listener, self._root, kind, reason)
                await self._owner.deliver(self._root, self._owner.on_notice, notice)


class _NoticeLog:
    """Warns of a few notices. A restart can end thousands of listeners, most of them used up."""

    def __init__(self) -> None:
        self._logged: Set[Tuple[str, str]] = set()
        self._period_end = 0.0

    def __call__(self, notice: ListenerNotice) -> None:
        if time.monotonic() >= self._period_end:
            self._logged, self._period_end = set(), time.monotonic() + WARNING_PERIOD_S
        key = notice.object, notice.kind
        if len(self._logged) < MOST_WARNINGS and key not in self._logged:
            self._logged.add(key)
            what = "has ended: %s. Pass it again" if notice.kind == "ended" else \
                "may have missed events: %s. Read the object's state again"
            tell("a listener of '%s' %s; on_listener_notice tells your program when to do that. Similar warnings are "
                 "left out for a minute", notice.object, what % notice.reason)


class Listeners:
    """The listeners of one connection for threads. A subclass has the differences for asyncio."""

    def __init__(self, line: Any, on_notice: Optional[Callable[[ListenerNotice], Any]] = None) -> None:
        self._line = weakref.ref(line)  # without a cycle, a private host ends as soon as its last proxy does
        self.on_notice: Callable[[ListenerNotice], Any] = _NoticeLog() if on_notice is None else on_notice
        self.lock = threading.RLock()  # never held during a call
        self.numbers = itertools.count(1)
        self.inboxes: Dict[str, _Inbox] = {}  # by the name of the root object
        self._classes: Dict[Tuple[str, str, int], Dict[str, Places]] = {}  # what $listeners has answered
        self._pid = os.getpid()

    @property
    def line(self) -> Any:
        return self._line()

    def is_open(self) -> bool:
        """A child process leaves the listeners to its parent."""
        return not self.line.closed and self._pid == os.getpid()

    async def pause(self, earlier: int) -> None:
        """Waits before a poll is repeated."""
        if self.is_open():
            await self._sleep(backoff_pause(0.05, 2.0, earlier))

    async def poll(self, root: str, stream: str, position: int, timeout: Optional[float]) -> Any:
        return await self._ask_in_session(prefix_of(root), "$events", '","args":' + encoded((stream, position)),
                                          timeout)

    def known_places(self, at: Reference, op: str) -> Optional[Places]:
        """None if the object has not been asked yet."""
        known = self._classes.get(_class_of(at))
        return None if known is None else known.get(_folded(op), [])

    async def _places(self, proxy: Any, op: str) -> Places:
        places = self.known_places(proxy._at, op)
        if places is not None:
            return places
        try:
            answer = await self.result(self.line.call(proxy._prefix, "$listeners", '"', proxy._timeout))
        except Exception as error:
            if is_transient(error) or isinstance(error, (NoSuchObject, ObjectGone)):
                raise
            answer = None
        known: Dict[str, Places] = {_folded(name): each for name, each in (answer or {}).items()}
        with self.lock:
            if len(self._classes) >= MOST_CLASSES:
                del self._classes[next(iter(self._classes))]
            self._classes[_class_of(proxy._at)] = known
        return known.get(_folded(op), [])

    async def arguments(self, outgoing: Outgoing, passing: Passing) -> str:
        """The encoded arguments, in which listeners are references. From now on, these get their events."""
        try:
            chosen = outgoing.listeners(await self._places(outgoing.proxy, outgoing.op))
            if chosen:
                return outgoing.encoded(await self._register(outgoing, chosen, passing))
        except Unknown as error:
            raise Unavailable("%s() did not run, so you can repeat it: %s" % (outgoing.op, error)) from None
        except NoSuchObject as error:
            if INCARNATION not in outgoing.proxy._tail:
                raise
            raise ObjectGone(*error.args) from None  # as the host would answer the call itself
        return outgoing.as_data or self.as_data(outgoing)

    def as_data(self, outgoing: Outgoing) -> str:
        try:
            return outgoing.encoded({})
        except Exception as error:
            with self.lock:
                self._classes.pop(_class_of(outgoing.proxy._at), None)  # its host or class may be upgraded
            if len(error.args) == 1:  # programs catch pickle's own classes
                error.args = ("%s. If you meant a listener: %s() must be a method of a Java object, and the listener "
                              "must be callable or have a method of the parameter's interface" % (error, outgoing.op),)
            raise

    async def _register(self, outgoing: Outgoing, chosen: Chosen, passing: Passing) -> Dict[Any, Reference]:
        root, first = root_of(outgoing.proxy._at.name), None
        while True:
            with self.lock:
                if first is not None and root not in self.inboxes:
                    inbox = _Inbox(self, root, first)
                    self.spawn(inbox.run)
                    self.inboxes[root] = inbox
                if root in self.inboxes:
                    return {key: self.inboxes[root].add(outgoing.given[key], methods, passing)
                            for key, methods in chosen.items()}
            first = await self.poll(root, "", 0, outgoing.proxy._timeout)

    # ---------------------------------------------------------------- what differs for asyncio

    def call(self, outgoing: Outgoing) -> Any:
        """Calls a method with arguments that may be listeners."""
        proxy, passing = outgoing.proxy, Passing()
        try:
            try:
                arguments = finish(self.arguments(outgoing, passing))
            except (NoSuchObject, ObjectGone) as error:
                if not proxy._with(_line=self.line)._made_again(outgoing.op, error):  # not through a pipeline
                    raise
                arguments = finish(self.arguments(outgoing, passing))
            result = proxy._send(outgoing.op, arguments)
            if proxy._line is not self.line and isinstance(getattr(result, "call", None), Call):  # in a pipeline
                passing.call = result.call
            return result
        finally:
            passing.has_returned = True

    async def result(self, answer: Any) -> Any:
        """@param answer: what a call has returned"""
        return answer

    async def _ask_in_session(self, prefix: str, op: str, rest: str, timeout: Optional[float]) -> Any:
        """Unlike `line.call`, this never uses the spare connection, which has a session of its own."""
        return self.line.result(self.line.start(prefix, op, rest, timeout))

    async def _sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def spawn(self, work: Callable[[], Coroutine[Any, Any, None]]) -> Any:
        threading.Thread(target=lambda: finish(work()), name="holdfast-listener", daemon=True).start()

    async def deliver(self, name: str, code: Callable[..., Any], *args: Any) -> None:
        """Runs the program's code, whose failure must not stop later events."""
        try:
            result = code(*args)
            if isinstance(result, CoroutineType):
                result.close()
                raise TypeError("holdfast.Manager cannot run an async listener; use holdfast.aio.Manager")
        except BaseException:  # even sys.exit() would only end this thread, without a word
            log_failure(name)


def _class_of(at: Reference) -> Tuple[str, str, int]:
    """The same for the children of one type, and for the actors of one type."""
    return root_of(at.name) if proxy_type(at) else "", at.type, at.incarnation
