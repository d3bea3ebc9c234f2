"""The errors of a Holdfast host. Most are also the errors that Python's own types raise in the same case."""
import builtins
import queue
import threading
from typing import Any, Dict, Optional, Tuple, Type

from .times import in_own_units


class HoldfastError(Exception):
    """Any error that a host reports, except those that the methods of a shared object raise themselves."""

    # The fields of the frame; see docs/bridge-protocol.md, "Options of a call".
    _about: Optional[str] = None
    _late = False  # the object had ended before the call came, so the call cannot have run this time
    _expired = False


class NoSuchObject(HoldfastError, LookupError):
    """No object has this name."""


class WrongType(HoldfastError, TypeError):
    """The object with this name has another type or other options."""


class ObjectGone(HoldfastError, LookupError):
    """The object was dropped or lost."""


class NoSuchOperation(HoldfastError, AttributeError):
    """The type does not have this operation."""


class BadArguments(HoldfastError, ValueError):
    """The arguments are wrong; nothing ran."""


class Empty(HoldfastError, queue.Empty):
    """The queue is empty, and the time to wait is over."""


class Full(HoldfastError, queue.Full):
    """The queue is full, and the time to wait is over."""


class NotOwner(HoldfastError, RuntimeError):
    """The caller does not hold what it tried to use or release."""


class StaleToken(HoldfastError, RuntimeError):
    """A later holder of the lock has used the object; the call had no effect."""


class Broken(HoldfastError, RuntimeError):
    """The object cannot be used; the message says why."""


class Gap(HoldfastError, LookupError):
    """The requested history is no longer stored."""


class Timeout(HoldfastError, TimeoutError):
    """The deadline passed; the call had no effect."""


class Cancelled(HoldfastError):
    """The call was cancelled; it had no effect."""


class Denied(HoldfastError, PermissionError):
    """You have no permission, or the key is wrong; nothing ran."""


class TooLarge(HoldfastError, ValueError):
    """A limit was exceeded; the message names it, and says so if the call has run."""


class Outage(HoldfastError, ConnectionError):
    """Holdfast could not serve the call. Catch this rather than ConnectionError, which a method may raise, too."""


class Unavailable(Outage):
    """The call did not run. Trying again later may help."""


class Unknown(Outage):
    """Nobody can know whether the call ran."""


class Replaced(Unknown, ObjectGone):
    """A call was repeated after a broken connection, but its object is gone. It may have run before. It never runs on
    another object that has the name now."""


class Failed(HoldfastError):
    """An exception of an object's own code, of a type that this program does not have.

    `type` is its name, `arguments` are its arguments, `stack` is its traceback as text."""

    def __init__(self, type: str, message: str, arguments: Tuple[Any, ...] = (), stack: str = "") -> None:
        super().__init__(type, message, arguments, stack)
        self.type, self.message, self.arguments, self.stack = type, message, arguments, stack

    def __str__(self) -> str:
        return "%s: %s" % (self.type, self.message)


class CannotCompare(TypeError):
    """The answer depends on the classes of the values, which the host does not have. The call had no effect.

    Further arguments name the stored classes, if only their equality is in doubt."""

    def __str__(self) -> str:
        return str(self.args[0]) if self.args else ""


class RemoteTraceback(Exception):
    """The cause of an exception that was raised elsewhere: shows its traceback there."""

    def __init__(self, stack: str) -> None:
        super().__init__(stack)
        self.stack = stack

    def __str__(self) -> str:
        return "\n" + self.stack


ShutDown = queue.ShutDown

BY_CODE: Dict[str, Type[HoldfastError]] = {
    each.__name__: each
    for each in (NoSuchObject, WrongType, ObjectGone, NoSuchOperation, BadArguments, Empty, Full, NotOwner, StaleToken,
                 Broken, Gap, Timeout, Cancelled, Denied, TooLarge, Unavailable, Unknown)}

_OTHERS: Dict[str, Type[Exception]] = {"BrokenBarrierError": threading.BrokenBarrierError, "ShutDown": ShutDown,
                                       "CannotCompare": CannotCompare}


def _native(name: str) -> Optional[Type[Exception]]:
    found = _OTHERS.get(name) or getattr(builtins, name, None)
    return found if isinstance(found, type) and issubclass(found, Exception) else None


def add_attributes(error: BaseException, attributes: Dict[str, Any]) -> None:
    """Gives an error the attributes of the exception that it stands for. Its own stay."""
    vars(error).update({name: each for name, each in attributes.items() if not hasattr(error, name)})


def error_of(code: str, type: str, message: str, arguments: Tuple[Any, ...], stack: str,
             instance: Optional[BaseException] = None) -> BaseException:
    """The exception for what a host reports. @param instance: the exception itself, if it could be opened"""
    if code != "Failed":
        return BY_CODE.get(code, HoldfastError)(in_own_units(message) if code == "BadArguments" else message)
    error = instance
    if error is None:
        native = _native(type)
        try:
            error = native(*arguments) if native else Failed(type, message, arguments, stack)
        except TypeError:  # UnicodeDecodeError and others want arguments of their own
            error = Failed(type, message, arguments, stack)
    if error.__cause__ is None and not isinstance(error, Failed):
        if stack:
            error.__cause__ = RemoteTraceback(stack)
        elif message not in (str(error), *map(str, error.args)):
            error.__cause__ = RemoteTraceback("%s: %s" % (type, message))
    return error
