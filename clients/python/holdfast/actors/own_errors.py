"""Gives an actor the error of a task or of another object as an instance of the class that was raised, too."""
import contextlib
import functools
import inspect
import sys
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Any, Dict, Iterator, List, Optional, cast
from uuid import UUID

from ..actor_names import defined
from ..errors import Failed, add_attributes, error_of
from ..values import encoded
from .data.pickles import public_members
from .data.values import COLLECTIONS, PLAIN

# Among the attributes of a reply: the module and the name of the class.
ORIGIN = "__class__"
_PUBLIC = ("DoNotRetry", "RetryAfter", "Throttled")
_HEAVIEST_ATTRIBUTES, _DEEPEST_ATTRIBUTE = 4_096, 8  # the limits of a host


def attributes_of(error: BaseException) -> Dict[str, Any]:
    """What travels of an exception without its pickle: the public attributes with plain data, and its origin."""
    kept, room = {}, _HEAVIEST_ATTRIBUTES
    for name, each in public_members(error).items():
        left = _room_after([name, each], room, _DEEPEST_ATTRIBUTE)
        if left > 0:
            kept[name], room = each, left
    if type(error).__module__ not in ("builtins", "holdfast.errors"):
        kept[ORIGIN] = origin_of(type(error))
    return kept


def _room_after(value: Any, room: int, depth: int) -> int:
    """Weighs as a host does. Not positive if the value is too large, or is not plain data."""
    if room <= 0 or depth < 0:
        return 0
    if type(value) in (dict, *COLLECTIONS):
        room -= 8
        for part in [*value, *value.values()] if type(value) is dict else value:
            room = _room_after(part, room, depth - 1)
        return room
    if type(value) in (*PLAIN, Decimal, UUID, date, datetime, timedelta):
        with contextlib.suppress(Exception):  # a time zone may refuse, and the error itself has to arrive
            encoded((value,))
            return room - 8 - (len(value) if type(value) in (str, bytes)
                               else value.bit_length() // 8 if type(value) is int else 0)
    return 0


def error_in(reply: Dict[str, Any]) -> BaseException:
    """The exception for what another object has answered."""
    error = error_of(reply["code"], reply["type"], reply["message"], (reply["message"],), "")
    attributes = reply.get("attributes") or {}
    add_attributes(error, attributes)
    if reply["code"] == "Failed" and (ORIGIN in attributes or isinstance(error, Failed)):
        with contextlib.suppress(Exception):  # a class may refuse subclasses, or instances without its arguments
            kind = _class_named(reply["type"], attributes.get(ORIGIN))
            if kind is not None and not isinstance(error, kind):
                return _also_of(kind, error)
    return error


def origin_of(kind: type) -> str:
    return "%s.%s" % (kind.__module__, kind.__qualname__)


def _class_named(name: str, origin: Optional[str]) -> Optional[type]:
    """Only among the classes that this process has already. None if it is not clear which one is meant."""
    if origin is not None:
        found = getattr(sys.modules.get(origin.rpartition(".")[0]), "__dict__", {}).get(name)
        if _can_stand_for(found, name):
            return cast(type, found)
    loaded = [each for each in _subclasses() if _can_stand_for(each, name)]
    if same := [each for each in loaded if origin_of(each) == origin]:
        return same[-1]  # a function or a notebook's cell may have defined it again
    modules = [getattr(sys.modules.get(each.__module__), "__dict__", {}) for each in list(defined.values())]
    beside_actors = [each for each in loaded if any(module.get(name) is each for module in modules)]
    candidates = beside_actors or (loaded if origin is None else [])  # a class may have moved to another module
    return candidates[0] if len(candidates) == 1 else None


def _subclasses() -> Iterator[type]:
    seen = {id(Exception)}
    waiting: List[type] = [Exception]
    each: type
    for base in waiting:
        for each in type.__subclasses__(base):
            if id(each) not in seen:
                seen.add(id(each))
                waiting.append(each)
                yield each


def _can_stand_for(kind: Any, name: str) -> bool:
    """A worker takes its own signals, such as Mismatch, for orders, so no reply may become one."""
    return (isinstance(kind, type) and kind.__name__ == name and issubclass(kind, Exception)
            and "_holdfast_plain" not in vars(kind) and not hasattr(kind, "__del__")
            and (name in _PUBLIC or kind.__module__.partition(".")[0] not in ("holdfast", "holdfast_worker")))


def _also_of(kind: Any, error: Any) -> BaseException:
    """No constructor of the class runs."""
    both = _both(error.__class__, kind)
    new = next(base.__new__ for base in kind.__mro__ if not inspect.isfunction(base.__new__))
    made: BaseException = new(both)
    made.args = error.args
    for name, each in vars(error).items():
        if inspect.ismemberdescriptor(getattr(both, name, None)):  # a slot
            setattr(made, name, each)
    vars(made).update(vars(error))
    return made


def _no_attribute(error: BaseException, name: str) -> Any:
    """A property of the class has failed without its private attribute. What it gave has arrived."""
    if name in vars(error):
        return vars(error)[name]
    raise AttributeError("%r object has no attribute %r" % (type(error).__name__, name))


@functools.lru_cache(maxsize=1_000)
def _both(plain: Any, kind: Any) -> Any:
    """It has the name, the text and the pickle of the plain error, on which programs rely."""
    members = {name: getattr(plain, name) for name in (
        "__module__", "__str__", "__repr__", "__eq__", "__hash__", "__setattr__", "__delattr__")}
    if plain is Failed:  # they hide properties of these names
        members.update(type="", message="", arguments=(), stack="")
    members.update(__bool__=lambda self: True, __getattr__=_no_attribute)  # the class's own may need its lost data
    members.update(_holdfast_plain=plain, __reduce__=lambda self: (plain, self.args, vars(self)))
    return type(plain.__name__, (kind,) if issubclass(kind, plain) else (plain, kind), members)
