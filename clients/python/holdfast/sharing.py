"""Shares an instance of this process: a thread attaches as a worker whose only class returns that instance."""
import contextlib
import contextvars
import functools
import inspect
import os
import secrets
import threading
import time
from concurrent.futures import Future
from typing import Any, Callable, Dict, List, Optional, Sequence

from . import workers
from .backoff import backoff_pause
from .errors import HoldfastError, NoSuchObject, ObjectGone, Unavailable, WrongType
from .locks import WORKERS
from .outages import tell
from .processes import is_ending
from .protocol import INCARNATION, prefix_of
from .proxy import HOST_PREFIX, found
from .sync import Connection
from .unreadable import Unreadable, error_text, with_stand_ins
from .values import Opener, encoded
from .workers.turns import Blockers

LEASE_S = 5.0  # for so long, the name stays taken after its process was killed
GRACE_S = 30.0  # how long close() waits for the method that runs
ASKING_S = 2.0  # and for a host that is away
LONGEST_PAUSE_S = 1.0
Task = Dict[str, Any]
Runner = Callable[[Callable[[], Any], Callable[[], bool]], Any]  # gets a method, and whether its caller has given up
_OF_EVERY_PROXY = ("__call__", "__next__", "__str__")
_serving: "contextvars.ContextVar[Optional[Share]]" = contextvars.ContextVar("serving", default=None)


def methods_of(instance: Any, exposed: Optional[Sequence[str]]) -> List[str]:
    """Runs no property."""
    if exposed is None:
        members = {name: inspect.getattr_static(instance, name, None) for name in dir(instance) if name[:1] != "_"}
        return [name for name, each in members.items()
                if callable(each) or isinstance(each, (classmethod, staticmethod, functools.partialmethod,
                                                       functools.singledispatchmethod))]
    for name in exposed:
        if not callable(getattr(instance, name, None)):
            raise TypeError("%s has no method '%s'; 'exposed' is a list of names of its methods"
                            % (type(instance).__name__, name))
        if name[:1] == "_" and name not in _OF_EVERY_PROXY:
            tell("a proxy of holdfast.Manager cannot call %s of a shared %s. Give it a method with a public name",
                 name, type(instance).__name__)
    return list(exposed)


def on_this_thread(method: Callable[[], Any], is_given_up: Callable[[], bool]) -> Any:
    result = method()
    if inspect.iscoroutine(result):
        import asyncio
        return asyncio.run(result)
    return result


class _Tasks(Opener):
    """Opens values as the manager does. Arguments that cannot be opened fail their own call, and not the `take`."""

    def __init__(self, of_manager: Opener) -> None:
        vars(self).update(vars(of_manager))

    def pickled(self, data: bytes) -> Any:
        try:
            return self.loads(data)
        except Exception as error:  # whatever a class does
            return [dict(task, args=Unreadable(error)) for task in with_stand_ins(data)]


class Share:
    """An instance that `Manager.share` has given a name. As a context manager, it closes at the end of its block."""

    def __init__(self, of_manager: Any, shares: List["Share"], name: str, instance: Any,
                 exposed: Optional[Sequence[str]], run: Runner = on_this_thread) -> None:
        """@param of_manager: its connection, to which the proxies among arguments belong
        @param shares: those that the manager has to close"""
        if not isinstance(name, str):
            raise TypeError("share takes a name and an instance, as in share('bob', employee)")
        if of_manager.closed:
            raise Unavailable("this manager is closed")
        self._of_manager, self._shares, self._name, self._run = of_manager, shares, name, run
        self._instance, self._methods, self._type = instance, methods_of(instance, exposed), type(instance).__name__
        if inspect.getattr_static(instance, "_concurrent_", False) is True:
            raise TypeError("this %s cannot be shared: it sets _concurrent_, but the methods of a shared instance run "
                            "one at a time. Register its class instead. If no method waits for another caller, set "
                            "_concurrent_ = False on the instance" % self._type)
        self._news: List[Task] = []  # that the host has sent since the latest method began
        self._pid, self._closing, self._running = os.getpid(), threading.Event(), threading.Lock()
        self._worker, self._incarnation = "", 0
        self._line, self._blockers = self._new_line(), Blockers()
        self._begun: "Future[None]" = Future()
        self._begun.set_running_or_notify_cancel()
        self._thread = threading.Thread(target=self._keep_shared, name="holdfast-share", daemon=True)
        shares.append(self)
        self._thread.start()

    def _wait(self) -> "Share":
        try:
            self._begun.result()
        except BaseException:
            self.close()
            raise
        return self

    def close(self) -> None:
        """Waits up to 30 s for the method that is running, and frees the name. It does not close the instance."""
        if self._pid != os.getpid():
            return
        self._closing.set()
        if _serving.get() is self:
            return  # its thread ends when this method has answered
        line = self._line
        if self._running.acquire(timeout=GRACE_S):
            self._running.release()
        for waiting in line.session.unanswered():
            line.cancel(waiting)
        self._thread.join(3 * ASKING_S)
        line.close()

    def __enter__(self) -> "Share":
        return self

    def __exit__(self, *error: Any) -> None:
        self.close()

    def _new_line(self) -> Connection:
        settings = self._of_manager.settings
        return Connection(settings._replace(lease=min(settings.lease, LEASE_S)),
                          _Tasks(self._of_manager.session.opener))

    def _keep_shared(self) -> None:
        _serving.set(self)
        failures, told = 0, ""
        while True:
            try:
                self._attach()
                failures, told = 0, ""
                if not self._begun.done():
                    self._begun.set_result(None)
                self._serve()
            except Exception as error:
                if not self._begun.done():
                    self._closing.set()
                    self._begun.set_exception(error)
                elif told != type(error).__name__ and not self._closing.is_set() and not is_ending():
                    told = type(error).__name__
                    tell("'%s' is not shared now, and the client keeps trying: %s", self._name, error_text(error))
            self._detach()
            if self._closing.wait(backoff_pause(0.05, LONGEST_PAUSE_S, failures)) or is_ending():
                break
            self._line, failures = self._new_line(), failures + 1
        self._instance = self._of_manager = None
        self._shares.remove(self)

    def _attach(self) -> None:
        self._line.open()
        self._await_name()
        self._worker, typeid = secrets.token_hex(16), "%s@instance:%s" % (self._type, secrets.token_hex(16))
        classes = {typeid: {"doc": "", "methods": {}}}
        try:
            self._ask("attach", self._name, [], classes)
        except NoSuchObject:  # a host inside an application may start without the pool
            found(self._line, "create", "pool", WORKERS)
            self._ask("attach", self._name, [], classes)
        creating = self._line.start(HOST_PREFIX, "create", '","args":' + encoded((typeid, self._name)))
        while not creating.done:
            if tasks := self._ask("take", [], 1, 100):
                made = {"id": "1", "typeid": typeid, "methods": self._methods}
                self._ask("take", [{"id": tasks[0]["id"], "object": made}], 0, 0)
                break
        self._incarnation = self._line.result(creating)["incarnation"]

    def _await_name(self) -> None:
        """An earlier run of this program has the name until its lease has passed."""
        until = time.monotonic() + self._line.settings.lease + ASKING_S
        with contextlib.suppress(NoSuchObject):
            while True:
                there = found(self._line, "find", self._name)["type"].removeprefix("worker:").partition("@")[0]
                if there != self._type or time.monotonic() > until or self._closing.wait(0.1):
                    raise WrongType("the name '%s' is taken by an object of the type %s; end that object first, or use "
                                    "another name" % (self._name, there))

    def _detach(self) -> None:
        """The host would drop the object by itself, but perhaps only after close() has returned."""
        incarnation, self._incarnation = self._incarnation, 0
        if incarnation and self._line.stream is not None:
            with contextlib.suppress(HoldfastError):
                self._ask("leave", 0, timeout=ASKING_S)
                tail = '"' + INCARNATION + str(incarnation) + ',"overload":"$host"'  # the class may have a drop
                self._line.call(prefix_of(self._name), "drop", tail, ASKING_S)
        self._line.close()

    def _ask(self, op: str, *args: Any, timeout: Optional[float] = None) -> Any:
        return self._line.call(prefix_of(WORKERS), op, '","args":' + encoded((self._worker, *args)), timeout)

    def _serve(self) -> None:
        """Returns when the program closes it, or when somebody has dropped the object."""
        while not self._closing.is_set():
            for task in self._ask("take", [], 1, int(ASKING_S * 1000)):
                if task["type"] == "forget_object":
                    return
                if task["type"] != "cancel_task":
                    with self._running:
                        self._news = []
                        news = self._answer(task, self._outcome(task))
                    if any(each["type"] == "forget_object" for each in (*self._news, *news)):
                        return

    def _is_given_up(self, task: Task) -> bool:
        with contextlib.suppress(HoldfastError):  # the method goes on, and its answer meets the same error
            self._news += self._ask("take", [], 0, 0, timeout=ASKING_S)
        return any(each["type"] == "cancel_task" and each["id"] == task["id"] for each in self._news)

    def _outcome(self, task: Task) -> Task:
        if self._closing.is_set():
            return {"unstarted": True}
        try:
            if task.get("method") not in self._methods:
                raise AttributeError("'%s' shares only these methods: %s" % (self._name, ", ".join(self._methods)))
            if isinstance(task["args"], Unreadable):
                raise task["args"].error
            method = getattr(self._instance, task["method"])
            with self._blockers.watching((type(self._instance), task["method"])):
                return {"result": self._run(functools.partial(method, *task["args"], **task["named"]),
                                            functools.partial(self._is_given_up, task))}
        except BaseException as error:  # also sys.exit(), which would end only this thread
            described = workers.raised(error)  # type: ignore[no-untyped-call]
            is_of_inner_call = isinstance(error, HoldfastError)  # as itself, it would say that this call has not run
            if described.pop("pickle", None) and self._line.settings.user is None and not is_of_inner_call:
                described["instance"] = error
            if all(type(each) in workers.PLAIN for each in error.args):
                described["arguments"] = list(error.args)
            return {"error": described}

    def _answer(self, task: Task, outcome: Task) -> Any:
        """Returns the host's news."""
        try:
            return self._ask("take", [dict(outcome, id=task["id"])], 0, 0)
        except (ConnectionError, ObjectGone):
            raise
        except Exception as error:  # it cannot be pickled, or is too large
            why = "%s() has run, but its answer cannot be sent: %s" % (task.get("method"), error_text(error))
            return self._ask("take", [{"id": task["id"], "error": {"type": "RemoteError", "message": why}}], 0, 0)
