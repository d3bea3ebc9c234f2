"""Lets the first SIGTERM stop all worker loops. A handler that the program had before runs, too.

If the signal would end the program, its actors first finish their calls and tasks. A program with a handler of its own
must exit by itself, or raise the signal again as uvicorn does: `signal.raise_signal` is wrapped so that it waits, too.
As any handler in Python, this one waits while the main thread is in native code, unless `grace=0`."""
import _thread
import contextlib
import functools
import os
import signal
import threading
import weakref
from typing import Any, Callable, List, Protocol


class Loop(Protocol):
    """What the signal stops."""

    def stop(self) -> None:
        """Must be safe in a signal handler."""


_loops: List["weakref.ref[Loop]"] = []  # unlike a WeakSet, it can be copied while other threads change it
_drains: List[Callable[[], None]] = []
_earlier: Any = signal.SIG_DFL
_is_draining = False  # whether that handler was set last. Only the main thread can take it back
_forking = threading.local()


def stops(loop: Loop) -> None:
    """Only the main thread can set the handler, which then stops the loops of all threads."""
    global _earlier
    if not _loops or signal.getsignal(signal.SIGTERM) == signal.SIG_DFL:
        with contextlib.suppress(ValueError):
            if signal.getsignal(signal.SIGTERM) not in (_handle, None):  # None: not Python's, so it cannot be put back
                _earlier = signal.signal(signal.SIGTERM, _handle)
    _loops.append(weakref.ref(loop, _remove))


def forget(loop: Loop) -> None:
    """The loop has ended."""
    _remove(weakref.ref(loop))


def _remove(loop: "weakref.ref[Loop]") -> None:
    with contextlib.suppress(ValueError):
        _loops.remove(loop)
    if not _loops:
        _restore()
        if _drains:
            _set_default(_DRAINING)


def _restore() -> None:
    if signal.getsignal(signal.SIGTERM) is _handle:
        with contextlib.suppress(ValueError):  # in another thread: the handler stays, and passes the signal on
            signal.signal(signal.SIGTERM, _earlier)


def _handle(number: int, frame: Any) -> None:
    _restore()
    loops = list(filter(None, (each() for each in _loops[:])))
    for loop in loops:
        loop.stop()
    if callable(_earlier):
        _earlier(number, frame)
    elif not loops and signal.getsignal(number) == signal.SIG_DFL:
        _DRAINING(number, frame)


class _Draining(int):
    """The default action, after the drains. The module signal shows it as SIG_DFL, whose number it has, because a
    program may set a handler only if there is none, or may call the earlier one in place of ending."""

    def __int__(self) -> int:
        raise TypeError("or signal.signal would take it for SIG_DFL")

    def __call__(self, number: int, frame: Any) -> None:
        signal.signal(number, signal.SIG_DFL)
        if _drains:
            _thread.start_new_thread(_end_after_drains, ())  # threading has locks, which this thread may hold
        else:
            signal.raise_signal(number)


_DRAINING = _Draining(signal.SIG_DFL)


def awaits(drain: Callable[[], None]) -> None:
    """Has this called on another thread before the signal ends the program. One with a handler ends by itself."""
    if drain not in _drains:
        _drains.append(drain)
    _set_default(_DRAINING)
    _drain_before_raising()


@functools.lru_cache(maxsize=None)  # so it runs once
def _drain_before_raising() -> None:
    """A server such as uvicorn handles the signal itself, restores SIG_DFL, and raises the signal again. That runs
    neither a handler nor an exit hook, so only raise_signal can still wait for the drains."""
    plain = signal.raise_signal

    @functools.wraps(plain)
    def raise_signal(number: int, /) -> None:
        try:
            if (number == signal.SIGTERM and signal.getsignal(number) == signal.SIG_DFL
                    and threading.current_thread() is threading.main_thread()):
                _drain()
        finally:
            plain(number)
    raise_signal.__module__ = signal.__name__  # where pickle finds it
    signal.raise_signal = raise_signal


def drained(drain: Callable[[], None]) -> None:
    """Takes that back."""
    with contextlib.suppress(ValueError):
        _drains.remove(drain)
    if not _drains and _is_draining:
        _set_default(signal.SIG_DFL)


def _set_default(action: Any) -> None:
    global _is_draining
    if signal.getsignal(signal.SIGTERM) == signal.SIG_DFL:
        with contextlib.suppress(ValueError):  # in another thread
            signal.signal(signal.SIGTERM, action)
            _is_draining = action is _DRAINING


def _drain() -> None:
    for drain in _drains[:]:
        drain()


def _end_after_drains() -> None:
    try:
        _drain()
    finally:
        os.kill(os.getpid(), signal.SIGTERM)
        os._exit(128 + signal.SIGTERM)  # the first process of a container does not get that signal


def _hold() -> None:
    """Python would drop a signal that reaches the child before its handler is reset."""
    _forking.mask = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM] if _loops or _is_draining else [])


def _release() -> None:
    if hasattr(_forking, "mask"):  # not if the fork has begun before this module was imported
        signal.pthread_sigmask(signal.SIG_SETMASK, _forking.mask)


def _in_child() -> None:
    """A process that a job forks must end at terminate()."""
    _loops.clear()
    _restore()
    _drains.clear()
    if _is_draining:
        _set_default(signal.SIG_DFL)
    _release()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_hold, after_in_parent=_release, after_in_child=_in_child)
