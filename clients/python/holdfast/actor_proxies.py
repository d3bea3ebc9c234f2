"""What both managers need for actors whose classes the program has."""
import functools
import os
from typing import TYPE_CHECKING, Any, Callable, Coroutine, Generic, Iterable, List, Optional, Tuple, TypeVar, overload

from . import sigterm
from .actor_names import defined, defined_tasks
from .protocol import Settings
from .times import Time, in_seconds

if TYPE_CHECKING:
    from .actors.worker import InProgram

T = TypeVar("T")
LONGEST_GRACE_S = 31_536_000
of_tests: List[Tuple["OwnActors", Settings]] = []  # the private managers of pytest's fixtures


@overload
def returned(call: Coroutine[Any, Any, T]) -> T: ...


@overload
def returned(call: T) -> T: ...


def returned(call: Any) -> Any:
    """Returns its argument. It tells a type checker that the call of an actor's async method needs no await here."""
    return call


class ActorProxy(Generic[T]):
    """Only for annotations: the type that mypy_plugin gives the proxy of an actor whose calls are awaited."""

    def __getattr__(self, name: str) -> Any:
        raise AttributeError(name)


@functools.lru_cache(maxsize=None)
def proxy_class(remote: Any, kind: Any) -> Any:
    """Of the proxies for the actors of one class. @param remote: the class for threads, or that for asyncio"""
    return type("ActorProxy", (remote,), {"__slots__": (), "_kind": kind})


class OwnActors:
    """Runs the actors of one manager. Until it has any, it imports nothing and has no thread."""

    def __init__(self) -> None:
        self._by_process: "dict[int, InProgram]" = {}
        self._grace_s = 0.0

    def missing(self) -> List[Any]:
        """The classes of the program that no thread runs yet, neither here nor in the parent of a fork, or not with
        all its tasks."""
        running = [each for each in list(self._by_process.values()) if each.tasks == defined_tasks]
        return [kind for kind in list(defined.values())
                if not any(each.classes.get(kind._type) is kind for each in running)]

    def starter(self, settings: Settings, is_private: bool) -> Optional[Callable[[], None]]:
        """What has to run before a manager's actor can be called: the program's classes, if its host is private or that
        of a test. None if they run already."""
        for own, its in [(self, settings)] if is_private else of_tests:
            is_same = its.key == settings.key and any(port == its.addresses[0][1] for _, port in settings.addresses)
            if is_same and own.missing():
                return lambda: own.run(its, own.missing())
        return None

    def drain_within(self, grace: Time, settings: Settings) -> None:
        """Call it before `run`, if possible on the main thread. A private host ends, too, and so repeats nothing."""
        grace_s = in_seconds(grace)
        if not 0 <= grace_s <= LONGEST_GRACE_S:
            raise ValueError("grace is a number of seconds from 0 to %d, not %r" % (LONGEST_GRACE_S, grace))
        self._grace_s = 0.0 if settings.private else grace_s
        if self._grace_s:
            sigterm.awaits(self.close)

    def run(self, settings: Settings, classes: Iterable[Any]) -> None:
        from .actors.worker import InProgram
        running = self._by_process.setdefault(os.getpid(), InProgram(settings))
        running.grace_s = self._grace_s
        running.add(classes)

    def are_running(self) -> bool:
        return os.getpid() in self._by_process

    def close(self) -> None:
        """Each of several threads that call this waits for the calls that run."""
        try:
            if running := self._by_process.get(os.getpid()):
                running.close()
        finally:
            self._by_process.pop(os.getpid(), None)
            sigterm.drained(self.close)
