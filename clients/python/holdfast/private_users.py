"""Ends a private host when nothing can call it any more: no manager, proxy, pickle, address or child process."""
import contextlib
import os
import threading
import time
import weakref
from multiprocessing import connection
from typing import Any, List

from .proxy import open_lines

POLL_S = 0.5


class Users:
    """Lives for as long as the manager's connection does, and then for as long as others may have proxies."""

    def __init__(self, line: Any, host: Any, actors: Any) -> None:
        self._host, self._actors, self._addresses = host, actors, line.settings.addresses
        self._spread = line.spread
        # Each forked child inherits the second end, so the first one becomes readable when all have ended.
        self._forks, self._inherited = connection.Pipe(False)
        _all.add(self)
        weakref.finalize(line, self._forgotten).atexit = False

    def _forgotten(self) -> None:
        if self._host.pid != os.getpid() or self._host.is_stopped or self._spread.is_anywhere:
            return
        self._inherited.close()
        children = list(self._spread.children.values())
        if not self._remain(children):
            self._host.stop()
            return

        def stop_later() -> None:
            while self._remain(children):
                time.sleep(POLL_S)
            if not self._host.is_stopped:
                self._host.stop()
        with contextlib.suppress(RuntimeError):  # the program ends, and so does the host
            threading.Thread(target=stop_later, name="holdfast-private", daemon=True).start()

    def _remain(self, children: List[Any]) -> bool:
        return not self._host.is_stopped and (
            self._actors.are_running() or not connection.wait([self._forks], 0) or any(map(_runs, children))
            or any(line.settings.addresses == self._addresses for line in open_lines()))


_all: "weakref.WeakSet[Users]" = weakref.WeakSet()


def count_this_process_out() -> None:
    """For the workers of a private host, which end with it."""
    for each in _all:
        each._inherited.close()


def _runs(child: Any) -> bool:
    try:
        return child.returncode is None and not connection.wait([child.sentinel], 0)
    except (AttributeError, ValueError, OSError):  # it has failed to start, or the program has closed it
        return False
