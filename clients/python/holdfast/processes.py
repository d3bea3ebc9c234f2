"""What becomes of the connections of a process when it forks or ends."""
import atexit
import os
import sys
import threading
import weakref
from typing import Protocol

from .keeper import Keeper


class Connection(Protocol):
    """What a process needs of its connections."""

    keeper: Keeper

    def forked(self) -> None:
        """This is the child."""

    def close(self) -> None:
        """Ends the session."""


connections: "weakref.WeakSet[Connection]" = weakref.WeakSet()
_ending = 0  # the process that closes them when it ends


def close_at_exit() -> None:
    """So that a program's locks are free as soon as it ends, and not when its session's lease has run out."""
    global _ending
    if _ending == os.getpid():
        return
    _ending = os.getpid()
    util = sys.modules.get("multiprocessing.util")
    if util is not None and sys.modules["multiprocessing.process"].parent_process() is not None:
        util.Finalize(None, _close_all, exitpriority=0)  # such a process runs nothing else when it ends
    else:
        atexit.register(_close_all)


def _close_all() -> None:
    for connection in list(connections):
        connection.close()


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
    os.register_at_fork(after_in_child=_in_child)
    if sys.version_info >= (3, 12):
        os.register_at_fork(before=_before_fork, after_in_parent=_in_parent)
