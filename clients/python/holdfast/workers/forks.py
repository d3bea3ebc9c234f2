"""Keeps what belongs to a worker from the processes that its tasks start."""
import os
import signal
import socket
import threading
import weakref
from typing import Any, Callable, Dict

# The host notices that a worker is lost only when no process has its connections any more.
sockets: "weakref.WeakSet[socket.socket]" = weakref.WeakSet()
_handlers: Dict[int, Any] = {}
_forking = threading.local()


def handle_here(number: int, handler: Callable[[], None]) -> None:
    """Handles a signal in this process only. In a child, terminate() and Ctrl-C have their usual effect."""
    _handlers[number] = lambda number, frame: handler()
    signal.signal(number, _handlers[number])


def imitate_signal(number: int) -> None:
    """Runs the handler in this thread. Without one, the process ends."""
    if number not in _handlers:
        os._exit(0)
    _handlers[number](number, None)


def take_input() -> int:
    """Moves standard input to a descriptor that programs do not inherit. Whoever reads the usual one finds its end."""
    own = os.dup(0)
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    return own


def _hold_signals() -> None:
    """Python would drop a signal that reaches the child before its handler is reset."""
    _forking.mask = signal.pthread_sigmask(signal.SIG_BLOCK, list(_handlers))


def _release_signals() -> None:
    if hasattr(_forking, "mask"):  # not if the fork has begun before this module was imported
        signal.pthread_sigmask(signal.SIG_SETMASK, _forking.mask)


def _in_child() -> None:
    for number, handler in _handlers.items():
        if signal.getsignal(number) is handler:
            signal.signal(number, signal.default_int_handler if number == signal.SIGINT else signal.SIG_DFL)
    _handlers.clear()
    _release_signals()
    for each in list(sockets):
        if each.fileno() >= 0:
            os.close(each.detach())


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_hold_signals, after_in_parent=_release_signals, after_in_child=_in_child)
