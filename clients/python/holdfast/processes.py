"""What becomes of the connections of a process when it forks or ends."""
import atexit
import contextlib
import os
import sys
import threading
import weakref
from typing import Any, Callable, List, Protocol

from .keeper import Keeper


class Connection(Protocol):
    """What a process needs of its connections."""

    keeper: Keeper

    def forked(self) -> None:
        """This is the child."""

    def close(self) -> None:
        """Ends the session."""


class Spread:
    """Who may reach a host without this process's connection. A private host has to stay for them."""

    def __init__(self) -> None:
        self.is_anywhere = False  # the program has the address, or the pickle of a proxy
        self.children: "weakref.WeakValueDictionary[int, Any]" = weakref.WeakValueDictionary()  # their Popens

    def note_pickle(self) -> None:
        context: Any = sys.modules.get("multiprocessing.context")
        child = context and context.get_spawning_popen()
        if child is None:
            self.is_anywhere = True
        else:
            self.children[id(child)] = child


connections: "weakref.WeakSet[Connection]" = weakref.WeakSet()
LAST = -1_000  # the priority of a finalizer of multiprocessing that runs after all others


class _Ending:
    """Closes the connections of a process after all its code that may use them: its threads, and its atexit handlers.

    Handlers run in reverse order, so those that were registered earlier run after ours. But Python lets go of the
    handlers when all have run, and so this object ends last."""

    pid = 0  # the process that has one
    has_begun = False
    beforehand: List[Callable[[], None]] = []
    afterwards: List[Callable[[], None]] = []

    def __init__(self) -> None:
        self.owner, self.is_due = os.getpid(), False

    def note(self) -> None:
        """The handler."""
        self.is_due = True

    def __del__(self) -> None:
        # a handler that another one has registered is not run
        if self.owner == os.getpid() and (self.is_due or not threading.main_thread().is_alive()):
            _close_all()


def close_at_exit() -> None:
    """So that a program's locks are free as soon as it ends, and not when its session's lease has run out."""
    if _Ending.pid == os.getpid():
        return
    _Ending.pid = os.getpid()
    atexit.register(_Ending().note)
    util: Any = sys.modules.get("multiprocessing.util")
    multiprocessing: Any = sys.modules.get("multiprocessing")
    if util is not None and multiprocessing.parent_process() and multiprocessing.get_start_method(True) != "spawn":
        finalizer = util.Finalize(None, _close_after_threads, exitpriority=LAST)
        if util.is_exiting():
            finalizer()


def stop_at_exit(stop: Callable[[], None]) -> None:
    """Has this called when the connections are closed."""
    close_at_exit()
    _Ending.afterwards.append(stop)


def finish_at_exit(finish: Callable[[], None]) -> None:
    """Has this called just before the connections are closed."""
    close_at_exit()
    _Ending.beforehand.append(finish)


def forget(stop: Callable[[], None]) -> None:
    """Takes either back."""
    for each in _Ending.beforehand, _Ending.afterwards:
        with contextlib.suppress(ValueError):
            each.remove(stop)


def _close_after_threads() -> None:
    """A forked Process of older Pythons runs no atexit handlers, and its finalizers before its threads have ended."""
    def others() -> List[threading.Thread]:
        return [each for each in threading.enumerate()
                if each.is_alive() and not each.daemon and each is not threading.current_thread()]

    def close() -> None:
        while others():
            for each in others():
                each.join()
        _close_all()
    if others() or threading.current_thread() is not threading.main_thread():
        with contextlib.suppress(RuntimeError):  # the interpreter ends in the usual way, with the handlers
            threading.Thread(target=close, name="holdfast-ending", daemon=False).start()
    elif threading.main_thread().is_alive():  # otherwise the handlers are running
        _close_all()


def is_ending() -> bool:
    """Whether all the program's own code has run, apart from its daemon threads."""
    return _Ending.has_begun


def _close_all() -> None:
    _Ending.has_begun = True
    while _Ending.beforehand:
        with contextlib.suppress(KeyboardInterrupt):  # which ends only the wait
            _Ending.beforehand.pop()()
    for connection in list(connections):
        connection.close()
    while _Ending.afterwards:
        _Ending.afterwards.pop()()


def _before_fork() -> None:
    """Python warns if a program with threads forks. If those are our own, they are not there for this moment."""
    keepers = [connection.keeper for connection in list(connections) if connection.keeper.thread is not None]
    if keepers and threading.active_count() == len(keepers) + 1:
        for keeper in keepers:
            keeper.pause()


def _in_parent() -> None:
    for connection in list(connections):
        connection.keeper.go_on()


def _in_child() -> None:
    for connection in list(connections):
        connection.forked()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork, after_in_parent=_in_parent, after_in_child=_in_child)
