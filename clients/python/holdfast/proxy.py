"""What all proxies have in common. A proxy is the object's name and the way there; the object lives in the host."""
import os
import pickle
import sys
import weakref
from typing import Any, Callable, Dict, List, Optional, Tuple, Type, TypeVar

from .actor_names import proxy_type
from .comparisons import COMPARED, Steps, after_refusal, class_to_compare, comparison, has_contents, leave_to_host
from .equality import key_in
from .errors import CannotCompare, HoldfastError, NoSuchObject, ObjectGone, TooLarge, Unknown
from .keys import key_of, key_of_private_host, salt_of
from .pages import Pages
from .protocol import INCARNATION, Settings, prefix_of
from .replacements import now
from .sync import Connection
from .values import Opener, Reference, encoded

P = TypeVar("P", bound="Proxy")

lines: "weakref.WeakValueDictionary[str, Any]" = weakref.WeakValueDictionary()  # of this process, the oldest first
proxy_types: Dict[str, Any] = {}  # what all manager classes have registered, by typeid; None if it has no proxy type
adapters: List[Callable[..., Any]] = []  # registered.py adds itself. It is imported only by programs that need it
classes: Dict[str, Type["Proxy"]] = {}  # of proxies, by the type of their object
HOST = Reference("", "", 0)  # what the operations of the host itself are called at
HOST_PREFIX = prefix_of(None)
ARGUMENTS_AT = len('","args":')  # in the rest of a call. A quote there begins a pickle
forks = 0  # of this process


class Life:
    """Drops an object without a name when its only proxies, those of the process that made it, are gone."""

    __slots__ = ("line", "name", "shared", "pid", "forks")

    def __init__(self, line: Any, name: str) -> None:
        self.line, self.name, self.shared = line, name, False
        self.pid, self.forks = os.getpid(), forks

    def __del__(self) -> None:
        if not self.shared and self.forks == forks and self.pid == os.getpid() and not self.line.closed:
            self.line.drop_soon(self.name)


Fill = Tuple[str, str]  # the operation that fills a new object, and its encoded arguments
MOST_KEPT = 10_000  # characters of these, which the program keeps
MOST_MADE = 3  # times for one call: an object that somebody else has made may end just before the call comes


class Asked:
    """What a program asked for by name. A host that has forgotten the object makes it again, unless it began with much
    data. So does one where the object has ended because it was idle."""

    __slots__ = ("type", "options", "fill", "begun", "found_at")

    def __init__(self, type: str, options: Dict[str, Any], fill: Optional[Fill], begun: int) -> None:
        """@param begun: how many sessions the program had had when it last reached the object"""
        if fill is not None and len(fill[1]) > MOST_KEPT and "ttl_idle" not in options:
            type, fill = "", None
        self.type, self.options, self.fill, self.begun = type, options, fill, begun
        self.found_at = now()

    def ends_when_idle(self) -> bool:
        """Whether the program expects the object to be gone now and then."""
        return "ttl_idle" in self.options

    def can_make(self, line: Any, error: HoldfastError) -> bool:
        """Whether the call has not run, and the object was idle, or nobody has dropped it and the host forgot it."""
        if self.ends_when_idle():
            return isinstance(error, NoSuchObject) or error._late and not isinstance(error, Unknown)
        return bool(self.type) and isinstance(error, NoSuchObject) and line.session.begun > max(1, self.begun)

    def __reduce__(self) -> Tuple[Any, ...]:
        return Asked, (self.type, self.options, self.fill, 0)


def continue_at(line: Any, at: Reference, asked: Optional[Asked], made: Dict[str, Any]) -> None:
    """The host has found or made this object for the name of a proxy."""
    earlier, at.incarnation = at.incarnation, made["incarnation"]
    if asked is not None and earlier != at.incarnation:
        if "ttl_ms" not in asked.options:
            line.session.replacements.replaced(made, asked.found_at)
        asked.found_at = now()


def say_why(at: Reference, op: str, error: HoldfastError) -> bool:
    """An object is gone for good. @return false"""
    if at.name[:1] == "~" and isinstance(error, NoSuchObject):
        if at.type not in classes:
            raise NoSuchObject(
                "%s() did not run: this %s is gone. An object without a name ends when it is dropped, and when the "
                "worker or other process that has it ends or loses its connection. Make a new object"
                % (op, at.type)) from None
        raise NoSuchObject(
            "%s() did not run: objects without a name live in the memory of their host, which was restarted or has "
            "dropped this one. Make a new object, or use one with a name" % op) from None
    return False


class Proxy:
    """Stands for a shared object. Any thread may use it, and any process that it is sent to.

    If the program asked for the object by name, the proxy means the name. If it got the proxy as a value, it means that
    one object."""

    __slots__ = ("_line", "_at", "_prefix", "_tail", "_timeout", "_life", "_asked", "__weakref__")

    _line: Any
    _at: Reference
    _prefix: str
    _tail: str  # more fields of each call
    _timeout: Optional[float]
    _life: Optional[Life]
    _asked: Optional[Asked]

    def __init__(self, line: Any, at: Reference, life: Optional[Life] = None) -> None:
        set_ = object.__setattr__  # a Namespace has attributes of its own
        set_(self, "_line", line)
        set_(self, "_at", at)
        set_(self, "_prefix", prefix_of(at.name or None))
        set_(self, "_tail", "")
        set_(self, "_timeout", None)
        set_(self, "_life", life)
        set_(self, "_asked", None)

    def _call(self, op: str, *args: Any) -> Any:
        rest = '","args":' + encoded(args) + self._tail if args else '"' + self._tail
        kind = class_to_compare(self._at, op, args) if args and rest[ARGUMENTS_AT] == '"' else None
        if kind is not None:
            if self._line.waits:
                return self._in_steps(comparison(kind, self._at, op, args, self._line.opener))
            leave_to_host(self._at, op, args, "pipeline")
        try:
            return self._request(op, rest)
        except TooLarge as refusal:
            return self._in_pages(Pages(self._at.type, op, args, refusal))
        except CannotCompare as refusal:
            if not has_contents(self._at):
                raise
            steps = after_refusal(refusal, self._at, op, args, self._line.opener)
        return self._in_steps(steps)

    def _in_steps(self, steps: Steps) -> Any:
        go_on: Callable[[Any], Any] = steps.send
        outcome = None
        while True:
            try:
                op, args = go_on(outcome)
            except StopIteration as done:
                return done.value
            try:
                go_on, outcome = steps.send, self._send(op, encoded(args) + COMPARED)
            except Exception as error:
                go_on, outcome = steps.throw, error

    def _in_pages(self, pages: Pages) -> Any:
        one = pinned(self)
        for call in iter(pages.next_call, None):
            try:
                pages.answered(one._call(*call))
            except HoldfastError as error:
                pages.failed(error)
        return pages.whole()

    def _send(self, op: str, arguments: str) -> Any:
        return self._request(op, '","args":' + arguments + self._tail if arguments else '"' + self._tail)

    def _request(self, op: str, rest: str, tries: int = MOST_MADE) -> Any:
        try:
            result = self._line.call(self._prefix, op, rest, self._timeout, self._at.incarnation)
        except (NoSuchObject, ObjectGone) as error:
            if not tries or not self._made_again(op, error):
                raise
            return self._request(op, rest, tries - 1)
        asked = self._asked
        if asked is not None:
            asked.begun = self._line.session.begun
        return result

    def _made_again(self, op: str, error: HoldfastError) -> bool:
        """The object is not there. @return whether it is again, and the call has not run"""
        asked, line, at = self._asked, self._line, self._at
        if asked is None or op == "drop":
            return say_why(at, op, error)
        again = asked.can_make(line, error)
        try:
            if again:
                made = found(line, "create", asked.type, at.name, asked.options)
            else:
                made = found(line, "find", at.name)  # so that the next call knows which object it means
        except HoldfastError:
            return False
        continue_at(line, at, asked, made)
        asked.begun = line.session.begun
        if again and asked.fill is not None and made["created"]:
            self._send(*asked.fill)
        return again

    def _find_again(self) -> None:
        """Learns which object has the name now, or makes it again as a call would."""
        try:
            continue_at(self._line, self._at, self._asked, found(self._line, "find", self._at.name))
        except NoSuchObject as missing:
            if not self._made_again("batch", missing):
                raise

    def _with(self: P, **changes: Any) -> P:
        """A proxy of the same object that calls it in another way."""
        return self._as(type(self), **changes)

    def _as(self, kind: Type[P], **changes: Any) -> P:
        """A proxy of the same object, of another class."""
        other = object.__new__(kind)
        for name in FIELDS:
            object.__setattr__(other, name, changes.get(name, getattr(self, name)))
        return other

    def _holdfast_reference(self) -> Reference:
        if self._life is not None:
            self._life.shared = True
        return self._at

    def _getvalue(self) -> Any:
        """A copy of the whole object."""
        return self._call("copy")

    def __reduce__(self) -> Tuple[Any, ...]:
        settings: Settings = self._line.settings
        if settings.tls is not None and _is_spawning():
            raise TypeError("a process that is started anew cannot get a proxy of a connection with TLS; "
                            "make a Manager there")
        # The key stays out of all other pickles.
        key = settings.key if _is_spawning() else salt_of(settings.key) if settings.private else b""
        at = self._holdfast_reference()
        self._line.spread.note_pickle()
        parts = (settings._replace(key=key, tls=None), at.type, at.name, at.incarnation, self._asked,
                 INCARNATION in self._tail)
        if _is_spawning():  # the child lacks what the program has registered while it ran
            return _opened, (*parts, "", {typeid: each for typeid, each in proxy_types_of(self._line).items()
                                          if can_be_pickled(each)}, adapters)
        # The pickle names its connection only if that is not the usual one.
        usual = _lines_to(settings)[:1]
        return _opened, (*parts, self._line.ident) if usual and usual[0].ident != self._line.ident else parts

    def __deepcopy__(self, memo: Any) -> Any:
        return self._getvalue()

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Proxy) and self._at.name == other._at.name and \
            self._line.settings.addresses == other._line.settings.addresses and \
            key_in(self._tail) == key_in(other._tail)

    def __hash__(self) -> int:
        return hash((self._at.name, key_in(self._tail)))

    def __repr__(self) -> str:
        return "<%s '%s' at %s:%d>" % ((type(self).__name__, self._at.name) + self._line.settings.addresses[0])

    def __str__(self) -> str:
        """What the object itself shows."""
        try:
            return str(self._call("repr"))
        except Exception:
            return repr(self)


FIELDS = ("_line", "_at", "_prefix", "_tail", "_timeout", "_life", "_asked")  # of every proxy


def found(line: Any, op: str, *args: Any) -> Dict[str, Any]:
    """What the host says about an object that it finds or makes."""
    answer: Dict[str, Any] = line.call(HOST_PREFIX, op, '","args":' + encoded(args))
    return answer


def proxy_of(line: Any, at: Reference, life: Optional[Life] = None) -> Proxy:
    """The proxy for an object of any type."""
    return classes.get(proxy_type(at), classes[""])(line, at, life)


def named(line: Any, at: Reference, asked: Asked) -> Proxy:
    """The proxy for an object that the program asked for by name."""
    proxy = proxy_of(line, at)
    asked.begun = line.session.begun
    if "ttl_ms" in asked.options:
        line.session.replacements.expires(at.name)  # for the other proxies of the name
    object.__setattr__(proxy, "_asked", asked)
    return proxy


def pinned(proxy: P) -> P:
    """A proxy that means the present object of the name. If that is gone, calls fail with ObjectGone, also when another
    object has the name: `holdfast.pinned(m.find("stock"))`"""
    if INCARNATION in proxy._tail or not proxy._at.incarnation:
        return proxy
    at = Reference(proxy._at.type, proxy._at.name, proxy._at.incarnation)  # that of the other proxy follows the name
    return proxy._with(_at=at, _tail=proxy._tail + INCARNATION + str(at.incarnation), _asked=None)


def can_be_pickled(value: Any) -> bool:
    try:
        pickle.dumps(value)
        return True
    except Exception:  # such as a class that a function has made
        return False


def proxy_types_of(line: Any) -> Dict[str, Any]:
    """Those that the manager of this connection has registered. A child process may have no manager."""
    return proxy_types if line.registry is None else line.registry._proxy_types


def adapted(proxy: Proxy, typeid: Optional[str] = None) -> Any:
    """With the proxy type that the program has registered. @param typeid: by which the program has asked for it"""
    return adapters[0](proxy, typeid) if adapters and proxy_types_of(proxy._line) else proxy


def open_lines() -> List[Any]:
    return [line for line in (each() for each in lines.valuerefs()) if line is not None and not line.closed]


def _lines_to(settings: Settings) -> List[Any]:
    """Those of managers come first. An earlier private host may have had the same port, but not the same salt."""
    salt = salt_of(settings.key) if settings.private else b""
    return sorted((line for line in open_lines()
                   if (line.settings.addresses, line.settings.user) == (settings.addresses, settings.user)
                   and line.settings.key.startswith(salt)),
                  key=lambda line: line.registry is None)


def move_guests(closed: Any) -> None:
    """Gives another connection to the unpickled proxies that have only borrowed this one."""
    for guest in [each() for each in closed.guests.valuerefs()]:
        if guest is not None:
            line = line_of(closed.settings)
            object.__setattr__(guest, "_line", line)
            line.guests[id(guest)] = guest
    closed.guests.clear()


def line_of(settings: Settings) -> Any:
    """This process's connection to that host."""
    for line in _lines_to(settings):
        return line
    line = connected(Connection, settings._replace(key=_own_key(settings)))
    line.session.is_guest = settings.private
    return line


def _own_key(settings: Settings) -> bytes:
    """A proxy comes without its key, unless it is for a new process. That of a private host brings the salt."""
    if settings.private and settings.key == salt_of(settings.key):
        return key_of_private_host(settings.key)
    return settings.key or key_of(None)


def connected(connection: Any, settings: Settings) -> Any:
    """A new connection, whose proxies come from here."""
    def proxies(at: Reference) -> Any:
        return adapted(pinned(proxy_of(own() or line_of(settings), at)))
    line = connection(settings, Opener(proxies, settings.instances))
    own = weakref.ref(line)  # without a cycle, a private host ends as soon as its last proxy does
    lines[line.ident] = line
    return line


def _opened(settings: Settings, type: str, name: str, incarnation: int, asked: Optional[Asked] = None,
            is_pinned: bool = False, ident: str = "", types: Optional[Dict[str, Any]] = None,
            imported: Any = None) -> Proxy:
    """@param imported: only makes the pickle import the adapters"""
    proxy_types.update(types or {})
    line, at = lines.get(ident), Reference(type, name, incarnation)
    if line is None or line.closed:
        line = line_of(settings)
    if asked is not None:
        proxy = named(line, at, asked)
    else:
        proxy = pinned(proxy_of(line, at)) if is_pinned else proxy_of(line, at)
    line.guests[id(proxy)] = proxy
    return proxy


def _is_spawning() -> bool:
    context = sys.modules.get("multiprocessing.context")
    return context is not None and context.get_spawning_popen() is not None


def _forking() -> None:
    global forks
    forks += 1  # from now on the child may use what this process made


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_forking)
