"""Holds back the READY of each process until one of each kind has attached, because only then all calls work."""
import importlib
import os
import select
import threading
from typing import Any, Callable, Dict, Iterable, Tuple

from .base import say

# For each kind of process, a pipe that nobody reads, so that it stays readable. On Windows, the name of an event.
Latches = Dict[str, Any]


def latches_for(kinds: Iterable[str]) -> Latches:
    different = set(kinds)
    return {kind: _new_event() if os.name == "nt" else os.pipe() for kind in different} if len(different) > 1 else {}


def descriptors_of(latches: Latches) -> Tuple[int, ...]:
    return () if os.name == "nt" else sum(latches.values(), ())


def _new_event() -> str:
    """It exists until this process ends."""
    name = "holdfast-" + os.urandom(16).hex()
    importlib.import_module("ctypes").windll.kernel32.CreateEventW(None, True, False, name)
    return name


def _pass_event(name: str, is_own: bool) -> None:
    kernel, for_ever = importlib.import_module("ctypes").windll.kernel32, -1
    event = kernel.CreateEventW(None, True, False, name)  # opens the existing one
    if is_own:
        kernel.SetEvent(event)
    kernel.WaitForSingleObject(event, for_ever)
    kernel.CloseHandle(event)


def _pass_pipe(pipe: Tuple[int, int], is_own: bool) -> None:
    if is_own and not select.select(pipe[:1], [], [], 0)[0]:
        os.write(pipe[1], b".")
    select.select(pipe[:1], [], [])


def announcer(latches: Latches, kind: str, name: str) -> Callable[[], None]:
    """@return what a process calls each time that it has attached"""
    for end in descriptors_of(latches):
        os.set_inheritable(end, False)

    def announce() -> None:
        for each in sorted(latches, key=lambda other: other != kind):  # its own first, which the others wait for
            if os.name == "nt":
                _pass_event(latches[each], each == kind)
            else:
                _pass_pipe(latches[each], each == kind)
        say("READY " + name, to=1)
    return lambda: threading.Thread(target=announce, daemon=True).start()
