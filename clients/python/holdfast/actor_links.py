"""The two ways from a worker of actors to the host's pool. Each link is a session, and makes one call at a time."""
import importlib
from typing import Any, Dict, Protocol, Sequence, Tuple

from .protocol import Settings, prefix_of
from .proxy import pinned, proxy_of
from .sync import Connection
from .values import Opener, encoded

worker: Any = importlib.import_module("holdfast.worker")  # a file of its own, without types
LEASE_S = 5.0  # for so long, the calls of a killed worker wait before another one gets them


class Link(Protocol):
    def call(self, op: str, *args: Any) -> Any:
        """Calls an operation of the pool."""

    def arguments(self, task: Dict[str, Any]) -> Tuple[Sequence[Any], Dict[str, Any]]:
        """Those of a task, by position and by name."""

    def result(self, value: Any) -> Dict[str, Any]:
        """The part of an answer that has this result."""

    def error(self, error: BaseException) -> Dict[str, Any]:
        """The exception as the pool takes it."""

    def close(self) -> None:
        """Ends the session. The host gives its tasks to others."""


class ListenerLink:
    """Through the Python listener, which takes only the shared key."""

    def __init__(self, host: Any) -> None:
        self._link = worker.Link(host)

    def call(self, op: str, *args: Any) -> Any:
        return self._link.take(*args) if op == "take" else self._link.ask(worker.WORKERS, op, *args)

    def arguments(self, task: Dict[str, Any]) -> Tuple[Sequence[Any], Dict[str, Any]]:
        args, named = worker.opened(task)
        return args, named

    def result(self, value: Any) -> Dict[str, Any]:
        return {"pickle": worker.dumps(value)}

    def error(self, error: BaseException) -> Dict[str, Any]:
        return dict(worker.raised(error))

    def close(self) -> None:
        self._link.close()


class BridgeLink:
    """Through the bridge, which has users and TLS."""

    def __init__(self, settings: Settings) -> None:
        self._line: Connection = Connection(settings._replace(lease=min(settings.lease, LEASE_S), idle=None),
                                            Opener(lambda at: pinned(proxy_of(self._line, at)), settings.instances))
        try:
            self._line.open()
        except BaseException:
            self.close()
            raise

    def call(self, op: str, *args: Any) -> Any:
        return self._line.call(prefix_of(worker.WORKERS), op, '","args":' + encoded(args))

    def arguments(self, task: Dict[str, Any]) -> Tuple[Sequence[Any], Dict[str, Any]]:
        return task["args"], task["named"]

    def result(self, value: Any) -> Dict[str, Any]:
        encoded((value,))  # fails now, while the caller can be told why
        return {"result": value}

    def error(self, error: BaseException) -> Dict[str, Any]:
        described = dict(worker.raised(error))
        if described.pop("pickle", None) and self._line.settings.user is None:  # nobody opens a user's instances
            described["instance"] = error
        return described

    def close(self) -> None:
        for waiting in self._line.session.unanswered():  # its answer wakes the thread that reads
            self._line.cancel(waiting)
        self._line.close()
