"""The two ways from a worker of actors to the host's pool. Each link is a session, and makes one call at a time."""
import functools
import io
import pickle
from multiprocessing import AuthenticationError
from multiprocessing.managers import RemoteError
from typing import Any, Dict, Optional, Protocol, Sequence, Tuple

from ... import workers
from ...errors import BY_CODE, Denied
from ...processes import is_ending
from ...protocol import Settings, prefix_of
from ...proxy import pinned, proxy_of
from ...sync import Connection
from ...values import Find, Opener, encoded
from ...witness import LEASE_S as LEASE_S, line_of_worker
from ..data.forms import PLAIN
from ..data.pickles import WithAttributes, opened
from ..own_errors import attributes_of

worker: Any = workers  # which has no types
ENDING = "a worker whose program is not ending"
# The host has understood the request and said no, or it could not be written. Another attempt would not help.
REFUSALS = (ValueError, TypeError, AttributeError, pickle.PicklingError, Denied, AuthenticationError)
_last_reached: Dict[Any, int] = {}  # among these hosts. Otherwise each new thread would wait for a dead first one


def is_trouble(error: BaseException) -> bool:
    """Whether the link has failed, so that its session has to end."""
    return isinstance(error, (OSError, EOFError, RemoteError)) and not isinstance(error, REFUSALS)


class Link(Protocol):
    is_of_user: bool  # then nobody opens the instances that it sends

    def call(self, op: str, *args: Any) -> Any:
        """Calls an operation of the pool."""

    def arguments(self, task: Dict[str, Any]) -> Tuple[Sequence[Any], Dict[str, Any]]:
        """Those of a task, by position and by name."""

    def result(self, value: Any) -> Dict[str, Any]:
        """The part of an answer that has this result."""

    def error(self, error: BaseException, only_public: bool) -> Dict[str, Any]:
        """The exception as the pool takes it."""

    def close(self) -> None:
        """Ends the session. The host gives its tasks to others."""


def failed(link: Link, error: BaseException, keeps_code: bool = True, only_public: bool = False,
           **verdict: Any) -> Dict[str, Any]:
    """The answer for an error.

    @param keeps_code: whether one of Holdfast's errors stays that
    @param only_public: whether its pickle leaves out the private attributes, too"""
    if type(error) in BY_CODE.values() and keeps_code:
        return with_verdict({"type": type(error).__name__, "message": str(error)}, code=type(error).__name__, **verdict)
    described = link.error(error, only_public)
    if all(type(each) in worker.PLAIN for each in error.args):
        described["arguments"] = list(error.args)
    return with_verdict(described, attributes=attributes_of(error), **verdict)


def with_verdict(error: Dict[str, Any], **verdict: Any) -> Dict[str, Any]:
    return {"error": error, "verdict": verdict}


def declined(lacks: str, unfit: str = "call") -> Dict[str, Any]:
    return {"lacks": lacks, "verdict": {"unfit": unfit}}


def unreadable(why: str) -> Dict[str, Any]:
    """Declines a call because of its arguments. A host that lacks the field finds the reason in these very words."""
    return {"lacks": "code that can read these arguments (%s)" % why, "verdict": {"unfit": "call", "unreadable": why}}


def is_of_ending(error: BaseException) -> bool:
    """Whether Python may have refused a thread or an executor, as it does while a program ends."""
    return type(error) is RuntimeError and is_ending()


class _Reader(pickle.Unpickler):
    def __init__(self, data: bytes, find: Find) -> None:
        super().__init__(io.BytesIO(data))
        self._find = find

    def find_class(self, module: str, name: str) -> Any:
        return self._find(module, name)


def unpickled(data: bytes, classes: Tuple[Any, ...]) -> Any:
    """Opens a pickle from a holder of the shared key, also if its classes have changed or moved."""
    try:
        return pickle.loads(data)
    except Exception:  # whatever a class does
        return opened(lambda find: _Reader(data, find).load(), classes, True)


class ListenerLink:
    """Through the Python listener, which takes only the shared key."""

    is_of_user = False

    def __init__(self, host: Any, classes: Tuple[Any, ...]) -> None:
        self._link, self._classes = worker.Link(host), classes

    def call(self, op: str, *args: Any) -> Any:
        if op == "actor_entries":  # it is frequent, and its plain data needs no special pickler
            return self._link.send(pickle.dumps((worker.WORKERS, op, args, {})))
        return self._link.take(*args) if op == "take" else self._link.ask(worker.WORKERS, op, *args)

    def arguments(self, task: Dict[str, Any]) -> Tuple[Sequence[Any], Dict[str, Any]]:
        args, named = worker.opened(task, self._loads)
        return args, named

    def _loads(self, data: bytes) -> Any:
        return unpickled(data, self._classes)

    def result(self, value: Any) -> Dict[str, Any]:
        return {"pickle": worker.dumps(value)}

    def error(self, error: BaseException, only_public: bool) -> Dict[str, Any]:
        return dict(worker.raised(error, WithAttributes(error, worker.dumps, only_public)))

    def close(self) -> None:
        self._link.close()


class _Opener(Opener):
    """An argument that cannot be opened must fail its call, not the session."""

    classes: Tuple[Any, ...] = ()

    def pickled(self, data: bytes) -> Any:
        try:
            return self.loads(data)
        except Exception:  # whatever a class does
            return opened(functools.partial(self.loads, data), self.classes, self.instances)


class BridgeLink:
    """Through the bridge, which has users and TLS."""

    def __init__(self, settings: Settings, classes: Tuple[Any, ...], idle: Optional[float] = None) -> None:
        """@param idle: only for a link that always waits for the host, and so runs no methods"""
        self.is_of_user = settings.user is not None
        opener = _Opener(lambda at: pinned(proxy_of(self._line, at)), settings.instances)
        opener.classes = classes
        self._line: Connection = line_of_worker(settings._replace(idle=idle), opener)
        hosts = tuple(settings.addresses)
        self._line.turn = _last_reached.get(hosts, 0)
        try:
            self._line.open()
            _last_reached[hosts] = self._line.turn - 1
        except BaseException:
            self.close()
            raise

    def call(self, op: str, *args: Any) -> Any:
        return self._line.call(prefix_of(worker.WORKERS), op, '","args":' + encoded(args))

    def arguments(self, task: Dict[str, Any]) -> Tuple[Sequence[Any], Dict[str, Any]]:
        return task["args"], task["named"]

    def result(self, value: Any) -> Dict[str, Any]:
        if type(value) not in PLAIN:
            encoded((value,))  # fails now, while the caller can be told why
        return {"result": value}

    def error(self, error: BaseException, only_public: bool) -> Dict[str, Any]:
        sent = WithAttributes(error, worker.dumps, only_public)
        described = dict(worker.raised(error, sent))
        if described.pop("pickle", None) and not self.is_of_user:
            described["instance"] = sent
        return described

    def close(self) -> None:
        for waiting in self._line.session.unanswered():  # its answer wakes the thread that reads
            self._line.cancel(waiting)
        self._line.close()
