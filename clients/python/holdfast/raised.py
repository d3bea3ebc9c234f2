"""Gives the exception of a worker its own class, for a manager that unpickles no instances.

Nothing is imported, and no constructor of the program runs. The exception is a Failed, too."""
import functools
import inspect
import sys
from typing import Any, Container, Dict, Optional, Tuple

from .errors import Failed, HoldfastError, RemoteTraceback
from .unreadable import Unreadable, opened_apart, with_stand_ins
from .values import Opener

_OF_FAILED = ("type", "message", "arguments", "stack")


def as_raised(failed: Failed, opener: Opener) -> Exception:
    """Returns `failed` itself if this program does not have the class."""
    try:
        if failed.type == "RemoteError" and (kind := loaded_error("multiprocessing.managers", "RemoteError")):
            return rebuilt(also_failed(kind), (failed.stack or failed.message,), vars(failed), "") or failed
        sent = with_stand_ins(vars(failed)["_pickle"])
        kind = loaded_error(*sent.origin)
        if kind is None or kind.__name__ != failed.type or hasattr(kind, "__del__"):
            return failed
        if issubclass(kind, HoldfastError):  # of a call inside the method. It would say that this call has not run
            return failed
        args = opened_apart(sent.making[1], opener)
        state = {name: opened_apart(each, opener) for name, each in (sent.state or {}).items()
                 if name[:2] != "__" or name == "__notes__"}
        readable = {name: each for name, each in state.items() if not isinstance(each, Unreadable)}
        members = members_for(kind, failed, vars(failed).get("_attributes", {}), state)
        return rebuilt(also_failed(kind), failed.arguments if isinstance(args, Unreadable) else args,
                       {**members, **readable}, failed.stack, failed.message) or failed
    except Exception:  # it has no pickle or an unusual one, or its class refuses subclasses
        return failed


def members_for(kind: Any, failed: Failed, sent: Dict[str, Any], own: Container[str] = ()) -> Dict[str, Any]:
    """The attributes of Failed must not hide those of the exception.

    @param sent: its public attributes and properties
    @param own: the names in its pickle"""
    members = dict(vars(failed))
    for name in _OF_FAILED:
        if name in sent:
            members[name] = sent[name]
        elif name in own or hasattr(kind, name):
            del members[name]
    return members


def as_remote_error(error: Exception) -> Exception:
    """What a worker's constructor has raised, also as the RemoteError that CPython raises in its place."""
    try:
        reduced: Any = error.__reduce__()
        kind, args, *state = reduced
        if reduced[0] is not type(error):
            return error
        both: Any = _also_remote(kind)(*args)
        if state and state[0]:
            both.__setstate__(state[0])
        both.args, both.__cause__ = error.args, error.__cause__
        return both  # type: ignore[no-any-return]
    except Exception:  # its class is a RemoteError already, or refuses subclasses
        return error


@functools.lru_cache(maxsize=None)
def _also_remote(kind: Any) -> Any:
    from multiprocessing.managers import RemoteError

    def reduce(error: Any, protocol: int) -> Any:
        return (kind, *kind.__reduce__(error)[1:])
    return type(kind.__name__, (kind, RemoteError),
                {"__module__": kind.__module__, "__str__": kind.__str__, "__reduce_ex__": reduce})


def loaded_error(module: str, name: str) -> Any:
    """The class of exceptions with this name; None if the program has not imported it."""
    found: Any = sys.modules.get(module)
    for part in name.split("."):
        found = getattr(found, "__dict__", {}).get(part)
    return found if isinstance(found, type) and issubclass(found, Exception) and not issubclass(found, Failed) else None


@functools.lru_cache(maxsize=None)
def also_failed(kind: Any) -> Any:
    """A subclass for programs that catch Failed."""
    def text(error: Any) -> Any:
        return vars(error).get("_text") or kind.__str__(error)

    def reduce(error: Any, protocol: int) -> Any:
        return _unpickled, (kind, error.args, vars(error))
    return type(kind.__name__, (kind, Failed),
                {"__module__": kind.__module__, "__str__": text, "__reduce_ex__": reduce})


def _unpickled(kind: Any, args: Tuple[Any, ...], members: Dict[str, Any]) -> Any:
    return rebuilt(also_failed(kind), args, members, "")


@functools.lru_cache(maxsize=None)
def _with_getters(kind: Any) -> Any:
    """A subclass in which a property gives what it gave in the worker, because its private attribute was not sent."""
    def arrived(error: Any, name: str) -> Any:
        if name not in vars(error):
            raise AttributeError("%r object has no attribute %r" % (kind.__name__, name))
        return vars(error)[name]

    def reduce(error: Any, protocol: int) -> Any:
        return kind.__reduce_ex__(error, protocol) if issubclass(kind, Failed) else (
            rebuilt, (kind, error.args, vars(error), ""))
    return type(kind.__name__, (kind,), {"__module__": kind.__module__, "__slots__": (), "__getattr__": arrived,
                                         "__reduce_ex__": reduce})


def rebuilt(kind: Any, args: Tuple[Any, ...], members: Dict[str, Any], stack: str,
            text: Optional[str] = None) -> Optional[Exception]:
    """An instance, made without the class's constructor. None if the class needs more than this.

    @param text: what str() gave for the original, whose constructor may have composed it"""
    try:
        error: Exception = kind.__new__(kind, *(() if inspect.isfunction(kind.__new__) else args))
        if text is not None:
            members = dict(members, _text=text)
            if isinstance(error, OSError):  # which keeps errno outside its attributes
                OSError.__init__(error, *args)
        object.__setattr__(error, "args", args)
        getters = {name for name in members if isinstance(getattr(kind, name, None), property)}
        for name, value in members.items():
            if name not in getters:
                object.__setattr__(error, name, value)
        if lost := [name for name in getters if not hasattr(error, name)]:
            vars(error).update({name: members[name] for name in lost})
            error.__class__ = _with_getters(kind)
        object.__setattr__(error, "__cause__", RemoteTraceback(stack) if stack else None)
        str(error)
        return error
    except Exception:  # whatever the class does
        return None
