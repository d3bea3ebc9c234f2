"""What all workers do: they attach, attach again, and leave."""
# mypy: ignore-errors
import os
import queue
import secrets
import signal
import sys
import threading
import time
from multiprocessing import AuthenticationError, managers, pool

from ..backoff import backoff_pause
from .calls import Gone, Taker, raised
from .forks import handle_here
from .links import WORKERS, Link
from .pickles import Lacks

UNUSABLE = 2  # how a process ends that cannot be started like this
LONGEST_PAUSE_S = 5  # between two attempts to reach the host


def say(text: str, to: int = 2) -> None:
    os.write(to, (text + "\n").encode())  # in one piece, because other processes write there, too


def usable_processors() -> int:
    """How many this process may use, which a container or taskset may limit."""
    if hasattr(os, "process_cpu_count"):  # from Python 3.13 on. It also follows PYTHON_CPU_COUNT
        return os.process_cpu_count() or 1
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


class Worker:
    """Something that is attached to the host for as long as this process lives."""

    here = None  # the one that runs the functions of this process
    declines = True  # whether it leaves a call to others if it cannot import what the call needs
    actors = None  # the worker of actors that shares its process

    def __init__(self, host, name):
        self.host, self.name = host, name
        self.lacked = None  # what it has said last that it does not have
        self.id = None  # a new one each time that it is attached
        self.leaving, self._leave = False, queue.SimpleQueue()
        self.number = None  # by which others know it

    def offer(self):
        """Names of functions, classes, and whether functions by value are accepted."""
        raise NotImplementedError

    def begin(self):
        """Starts to take calls; the worker has a new id."""
        raise NotImplementedError

    def detached(self) -> None:
        """The host has lost this worker."""

    def hear(self, news):
        """The host says something that needs no answer."""
        raise NotImplementedError

    def run(self, attached):
        """Attaches, and does so again whenever the host was away. @param attached: called each time"""
        threading.Thread(target=self._end, daemon=True).start()
        pauses = 0
        while True:
            try:
                with Link(self.host) as link:
                    self.id = secrets.token_hex(16)
                    self.number = link.ask(WORKERS, "attach", self.id, self.name, *self.offer())
                    self.begin()
                    attached()
                    pauses = 0
                    while True:
                        for news in link.take(self.id, [], 0, None):
                            self.hear(news)
            except AuthenticationError:
                say("holdfast worker %s ends: the host at %s:%d has another key" % ((self.name,) + self.host.address))
                os._exit(UNUSABLE)
            except (OSError, EOFError, managers.RemoteError) as error:
                if pauses == 0:
                    why = str(error).strip() or "the connection has ended"
                    say("holdfast worker %s is not attached to %s:%d, and tries again: %s"
                        % ((self.name,) + self.host.address + (why,)))
            if self.id is not None:
                self.id = None
                self.detached()
            time.sleep(backoff_pause(0.1, LONGEST_PAUSE_S, pauses))
            pauses += 1

    def decline(self, taker: Taker, task: dict, lacks: Lacks) -> None:
        """Gives back a call that has not begun."""
        cause = lacks.__cause__
        error = raised(cause, pool.ExceptionWithTraceback(cause, cause.__traceback__))
        if not self.declines:
            return taker.answer(task, error=error)
        if self.lacked != lacks.what:
            self.lacked = lacks.what
            say("holdfast worker %s leaves tasks to other workers: it has no %s" % (self.name, lacks.what))
        taker.answer(task, lacks=lacks.what, error=error)

    def leave_on_signal(self):
        """SIGTERM lets this process end as soon as it has answered the calls that it runs."""
        handle_here(signal.SIGTERM, self.leave)

    def leave(self):
        self.leaving = True
        self._leave.put(None)  # all that is allowed here: a signal may interrupt the thread anywhere

    def finish(self) -> None:
        """Takes no more calls, and waits for those that run."""
        if self.actors is not None:
            self.actors.leave()
        try:
            with Link(self.host) as link:
                link.ask(WORKERS, "leave", self.id, None)
        except Exception:
            pass  # it is not attached, so nobody waits for its answers

    def _end(self):
        self._leave.get()
        self.finish()
        for stream in sys.stdout, sys.stderr:
            stream.flush()
        os._exit(0)

    def serve(self, worker, thread=None):
        """Takes calls, over a connection of its own, until the worker has another id."""
        while self.id == worker:
            try:
                with Link(self.host, makes_proxies=True) as link:
                    self.work(Taker(link, worker, thread))
                    return
            except (OSError, EOFError):
                time.sleep(0.1)  # the host is away, or this connection alone broke
            except managers.RemoteError as error:
                if not str(error.args[0]).startswith("holdfast.Cancelled:"):
                    raise
                time.sleep(0.1)  # a host that stops ends the session before it closes the connection
            except Gone:
                return

    def work(self, taker):
        """Runs calls until no more are wanted."""
        raise NotImplementedError
