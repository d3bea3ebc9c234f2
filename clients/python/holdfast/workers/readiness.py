"""Holds back the READY of each process until one of each kind has attached, because only then all calls work."""
import os
import select
import threading
from typing import Callable, Dict, Iterable, Tuple

from .base import say

Latches = Dict[str, Tuple[int, int]]  # a pipe for each kind of process. Nobody reads it, so it stays readable


def latches_for(kinds: Iterable[str]) -> Latches:
    different = set(kinds)
    return {kind: os.pipe() for kind in different} if len(different) > 1 and os.name == "posix" else {}


def announcer(latches: Latches, kind: str, name: str) -> Callable[[], None]:
    """@return what a process calls each time that it has attached"""
    for end in sum(latches.values(), ()):
        os.set_inheritable(end, False)

    def announce() -> None:
        if latches and not select.select(latches[kind][:1], [], [], 0)[0]:
            os.write(latches[kind][1], b".")
        for latch, _ in latches.values():
            select.select([latch], [], [])
        say("READY " + name, to=1)
    return lambda: threading.Thread(target=announce, daemon=True).start()
