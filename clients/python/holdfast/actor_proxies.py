"""What both managers need for actors whose classes the program has."""
import functools
import os
import sys
from typing import TYPE_CHECKING, Any, Coroutine, Iterable, List, Optional, TypeVar, overload

from .actor_names import defined
from .errors import Failed, RemoteTraceback
from .protocol import Settings
from .proxies import Remote
from .proxy import MOST_MADE

if TYPE_CHECKING:
    from .actor_worker import InProgram

T = TypeVar("T")


@overload
def returned(call: Coroutine[Any, Any, T]) -> T: ...


@overload
def returned(call: T) -> T: ...


def returned(call: Any) -> Any:
    """Returns its argument. It tells a type checker that the call of an actor's async method needs no await here."""
    return call


def own_error(kind: Any, failed: Failed) -> Exception:
    """The exception as its own class, if the module of the actor has one of that name. Nothing is imported."""
    for base in kind.__mro__:
        found = getattr(sys.modules.get(base.__module__), "__dict__", {}).get(failed.type)
        if isinstance(found, type) and issubclass(found, Exception) and found is not Failed:
            try:
                error = found.__new__(found)
                error.args, error.__cause__ = failed.arguments, RemoteTraceback(failed.stack)
                str(error)
                return error
            except Exception:  # it needs more than its arguments
                break
    return failed


@functools.lru_cache(maxsize=None)
def proxy_class(kind: Any) -> Any:
    """Of proxies for threads."""
    class ActorProxy(Remote):
        __slots__ = ()

        def _send(self, op: str, arguments: str, tries: int = MOST_MADE) -> Any:
            try:
                return super()._send(op, arguments, tries)
            except Failed as failed:
                error = own_error(kind, failed)
            raise error
    return ActorProxy


class OwnActors:
    """Runs the actors of one manager. Until it has any, it imports nothing and has no thread."""

    def __init__(self) -> None:
        self._by_process: "dict[int, InProgram]" = {}

    def missing(self) -> List[Any]:
        """The classes of the program that no thread runs yet, neither here nor in the parent of a fork."""
        return [kind for kind in list(defined.values())
                if not any(each.classes.get(kind._type) is kind for each in list(self._by_process.values()))]

    def run(self, settings: Settings, classes: Iterable[Any]) -> None:
        from .actor_worker import InProgram
        self._by_process.setdefault(os.getpid(), InProgram(settings)).add(classes)

    def are_running(self) -> bool:
        return os.getpid() in self._by_process

    def close(self) -> None:
        running: "Optional[InProgram]" = self._by_process.pop(os.getpid(), None)
        if running is not None:
            running.close()
