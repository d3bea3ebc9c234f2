"""Starts the processes of workers, replaces them, and ends them."""
# mypy: ignore-errors
import contextlib
import os
import pickle
import signal
import subprocess
import sys
import threading
import time

from .base import UNUSABLE, say
from .forks import handle_here, imitate_signal
from .readiness import descriptors_of

STARTED = "--started-by-worker"  # the first argument of a process whose parent sends it what it needs
# the file that carries this module, or else that of the package
PROGRAM = getattr(__spec__.loader, "program", None) or os.path.abspath(os.path.join(__file__, "..", "..", "worker.py"))


class Stop:
    """What SIGTERM and Ctrl-C ask for: the first lets the processes finish their calls, for so many seconds at most,
    and the second ends them at once."""

    def __init__(self, seconds, directed):
        """@param directed: whether another process passes its signals on, and ends this one by its input. A signal for
        a group of processes reaches both, so there a second one means nothing"""
        self.seconds, self.directed, self.deadline = seconds, directed, None
        for each in signal.SIGTERM, signal.SIGINT:
            handle_here(each, self.hear)

    def hear(self):
        if self.deadline is None:
            self.deadline = time.monotonic() + self.seconds
        elif not self.directed:
            self.deadline = 0

    def let_finish(self, processes):
        """Returns when they have ended, or when it is time."""
        for each in processes:
            each.terminate()
        told = time.monotonic() + 1
        while time.monotonic() < self.deadline:
            running = sum(each.poll() is None for each in processes)
            if not running:
                return
            if time.monotonic() > told:
                told = self.deadline
                say("holdfast worker: %d processes finish their calls, for %g s at most; another signal ends them now"
                    % (running, self.seconds))
            time.sleep(0.02)


class _WindowsProcess(subprocess.Popen):
    """Windows has no SIGTERM, and terminate() would kill the process amid a call. A byte of input stands for it."""

    def terminate(self) -> None:
        threading.Thread(target=self._ask_to_end, daemon=True).start()

    def _ask_to_end(self) -> None:
        with contextlib.suppress(OSError):  # it has ended
            while self.poll() is None:  # a process that is still starting may overlook a byte
                os.write(self.stdin.fileno(), b".")
                time.sleep(0.5)


def start(about):
    """Starts a process that ends when this one does."""
    terminal = [os.dup(0)] if about[0] == "dev" else []
    latches = about[8] if len(about) > 8 else {}
    launch = _WindowsProcess if os.name == "nt" else subprocess.Popen
    started = launch([sys.executable, PROGRAM, STARTED, *map(str, terminal)], stdin=subprocess.PIPE,
                     pass_fds=(*terminal, *descriptors_of(latches)))
    for each in terminal:
        os.close(each)
    try:
        started.stdin.write(pickle.dumps(about))
        started.stdin.flush()
    except OSError:
        pass  # it has ended already
    return started


def supervise(processes, stop=None, withdrawn=None):
    """Starts these processes, and another one for each that ends, until it is told to stop. They end with this one.

    @param withdrawn: an event that ends them at once, because they will never get a call"""
    running = {}
    while stop is None or stop.deadline is None:
        if withdrawn is not None and withdrawn.is_set():
            for each in running.values():
                each.kill()
                each.communicate()
            return
        for number, about in enumerate(processes):
            ended = running.get(number)
            if ended is None or ended.poll() is not None:
                if ended is not None and ended.returncode == UNUSABLE:
                    os._exit(UNUSABLE)
                running[number] = start(about)
        time.sleep(0.1)
    for kind in "functions", "objects", "dev":  # functions may still use the objects
        stop.let_finish([running[number] for number in running if processes[number][0] == kind])


def allow_many_connections():
    """Each call that runs has a connection; many systems allow only 1,024 files unless a process asks for more."""
    try:
        import resource
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    except (ImportError, ValueError, OSError):
        pass  # not every system has this limit, or lets it be raised so far


def end_with_input(descriptor=0):
    """Ends this process when its standard input does, which is when the process that has started it is gone."""
    def wait():
        while os.read(descriptor, 4096):  # sys.stdin has a lock, which would disturb the end of the interpreter
            if os.name == "nt":
                imitate_signal(signal.SIGTERM)
        os._exit(0)
    threading.Thread(target=wait, daemon=True).start()
