"""Lets another process take the place of one whose function waits for a pool."""
# mypy: ignore-errors
import sys
import threading
import time
import weakref
from multiprocessing import managers, pool

from .links import WORKERS, Link

LEND_AFTER_S = 0.25  # a function that waits for a pool is seen after twice that time


own_pools = weakref.WeakValueDictionary()  # those of Holdfast's own client in this process


def note_pool(made):
    """Tells the worker of this process, if there is one, of a pool of Holdfast's own client."""
    getattr(sys.modules["holdfast_worker"], "own_pools", {})[id(made)] = made


def waits_in(frame):
    """Whether the code in this frame, or what it has called, waits for tasks that workers run."""
    while frame is not None:
        code = frame.f_code
        if code is managers.BaseProxy._callmethod.__code__:
            token = getattr(frame.f_locals.get("self"), "_token", None)
            return token is not None and token.typeid in ("Pool", "AsyncResult", "Iterator")
        elif code in (pool.ApplyResult.wait.__code__, pool.IMapIterator.next.__code__):
            return hasattr(getattr(frame.f_locals.get("self"), "_pool", None), "runs_in_workers")
        frame = frame.f_back
    return False


def waits_for_pool():
    """Whether a thread of this process waits for tasks. With Holdfast's own client, a function can do that in many
    ways, such as with an event loop or a callback. So there it counts that a pool has tasks."""
    pools = (each() for each in own_pools.valuerefs())
    return (any(each is not None and each._has_tasks() for each in pools)
            or any(waits_in(frame) for thread, frame in sys._current_frames().items()
                   if thread != threading.get_ident()))


def lend(worker, start_substitute):
    """Lets another process take the place of this one for as long as its function waits for a pool. Otherwise functions
    that use pools could occupy all workers, and wait for each other for ever.

    @param start_substitute: returns something with poll() and terminate(), as a Popen has them"""
    before, substitute = None, None
    while True:
        time.sleep(LEND_AFTER_S)
        current = worker.current
        waits = current is not None and waits_for_pool()
        if substitute is not None and (not waits or substitute.poll() is not None):
            substitute.terminate()  # it finishes its call
            substitute = None
        elif waits and substitute is None and before == current and all_are_busy(worker.host):
            substitute = start_substitute()
        before = current if waits else None


def all_are_busy(host):
    try:
        with Link(host) as link:
            offered = link.ask(WORKERS, "offered")  # if a declined call waits, those who are idle cannot run it
            return "declined" in offered or not any(each["code"] and each["idle"] for each in offered["workers"])
    except (OSError, EOFError, managers.RemoteError):
        return False  # the host is away
