#!/usr/bin/env python3
# Written by generate.py from worker_template.py and the folder workers: do not edit.
"""Runs your Python classes and functions for the clients of a Holdfast host.

    python3 worker.py staff --at 127.0.0.1:7871 --authkey-file data/authkey

offers the public classes and functions of the module staff: clients of the host create the classes by name. Each object
has a thread of its own, so its methods run one at a time. With

    python3 worker.py server:Office --at 127.0.0.1:7871 --authkey-file data/authkey

the worker offers what the manager class Office of the module server has registered; its objects run as in CPython's own
manager server. Either way the worker also runs the tasks of every m.Pool() of the host, and the actions of barriers.
It runs the actors of the module, too: the classes that extend holdfast.Actor. With

    python3 worker.py shop --at db-1:7870,db-2:7870 --trust ca.pem --user shop --authkey-file shop.key

it runs only these and their tasks, over the bridge, which has TLS and users.
@FILE stands for the options in that file.

This one file needs Python 3.8 or later and nothing else. A worker is an ordinary client of the host: it
asks the host's object "workers" for calls, in a loop. The methods are called by CPython's own manager server.
"""
# mypy: ignore-errors
# ruff: noqa: F403, F405
import argparse
import importlib
import importlib.machinery
import os
import pickle
import queue
import signal
import sys
import threading
import traceback


# The modules of the folder workers: the line of this file at which each begins, and its source.
_MODULES = {}

_MODULES["holdfast_worker"] = 41, r'''
"""The parts of worker.py. They need Python 3.8 or later, and import only backoff.py of this package, because
worker.py carries them for a Python that lacks the client or has another version of it. After a change, run
generate.py."""
# ruff: noqa: F403
import sys

from .base import *
from .calls import *
from .dev import *
from .forks import *
from .functions import *
from .keys import *
from .lending import *
from .links import *
from .objects import *
from .offers import *
from .option_files import *
from .pickles import *
from .pools import *
from .proxies import *
from .readiness import *
from .supervisor import *
from .tasks import *

# Functions of this package travel by name, and each worker may have loaded it under another one.
sys.modules.setdefault("holdfast_worker", sys.modules[__name__])
'''

_MODULES["holdfast_worker.base"] = 70, r'''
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

from .backoff import backoff_pause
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
'''

_MODULES["holdfast_worker.calls"] = 218, r'''
"""Takes calls from the host, and hands in their answers."""
# mypy: ignore-errors
import collections
import pickle
import traceback
from multiprocessing import managers

from .pickles import Absent, Lacks, dumps


class Gone(Exception):
    """The host does not know this worker any more."""


def opened(task, loads=pickle.loads):
    """The arguments of a call: (args, named), and of a function that was sent along also the function."""
    if "problem" in task:
        raise ValueError(task["problem"])
    try:
        return loads(task["pickle"])
    except EOFError as error:
        raise pickle.UnpicklingError("the arguments cannot be unpickled: %s" % error) from error


def raised(error, sent=None):
    """An exception as the host takes it; a Python client raises it again, or what is sent in its place."""
    stack = "".join(traceback.format_exception(type(error), error, error.__traceback__))
    described = {"type": type(error).__name__, "message": str(error), "stack": stack}
    # a SystemExit should not end the client, which cannot import Lacks
    if isinstance(error, Exception) and not isinstance(error, Lacks):
        try:
            instance = dumps(error if sent is None else sent)
            if not isinstance(error, Absent):
                pickle.loads(instance)  # some exceptions can be pickled and not be opened again
            described["pickle"] = instance
        except Exception:
            pass  # the client gets a RemoteError with the stack
    return described


def refused(stack):
    """What the server itself says about a call that did not reach its method."""
    lines = stack.strip().splitlines()
    return {"type": "RemoteError", "message": lines[-1] if lines else "", "stack": stack}


class Taker:
    """Takes calls for a worker, and hands in each answer with the request for the next call.

    With the name of a thread it takes the calls of the objects of that thread."""

    def __init__(self, link, worker, thread=None):
        self.link, self.worker, self.thread = link, worker, thread
        self.done = collections.deque()  # which another thread may hand in

    def take(self, wait, most=1):
        done = []
        while self.done:
            done.append(self.done.popleft())
        try:
            return self.link.take(self.worker, done, most, wait, self.thread)
        except (managers.RemoteError, ValueError, TypeError) as error:
            is_remote = isinstance(error, managers.RemoteError)
            said = str(error.args[0] if is_remote else error)  # a RemoteError would add lines of dashes
            if is_remote and said.startswith("holdfast.ObjectGone:"):
                raise Gone() from error
            elif not done:
                raise
            problem = refused("the call has run, but the host refused its answer: %s" % said)
            return self.link.take(self.worker, [each if "unstarted" in each or "lacks" in each
                                                else dict(id=each["id"], error=problem)
                                                for each in done], most, wait, self.thread)

    def answer(self, task, **outcome):
        self.done.append(dict(outcome, id=task["id"]))
'''

_MODULES["holdfast_worker.containers"] = 296, r'''
"""Gives a list or dict that a method has returned the operations with which clients use the host's own.

Clients choose their proxy by the name of a type, so they call `length` where the object has `__len__`."""
from typing import Any, Callable, Dict, Iterable, Tuple

Arguments = Tuple[Any, ...]
Call = Tuple[str, Arguments, Dict[str, Any]]


def _same(*args: Any) -> Arguments:
    return args


def _sliced(*args: Any) -> Arguments:
    return (slice(*args[:3]), *args[3:])


_OF_BOTH = {"length": ("__len__", _same), "contains": ("__contains__", _same), "set": ("__setitem__", _same),
            "delete": ("__delitem__", _same), "repr": ("__str__", _same)}
_METHODS: Dict[type, Dict[str, Tuple[str, Callable[..., Arguments]]]] = {
    list: {**_OF_BOTH, "get": ("__getitem__", _same), "get_slice": ("__getitem__", _sliced),
           "set_slice": ("__setitem__", _sliced), "delete_slice": ("__delitem__", _sliced),
           "concat": ("__add__", _same), "repeat": ("__mul__", _same), "repeat_in_place": ("__imul__", _same),
           "reversed": ("__getitem__", lambda: (slice(None, None, -1),)),
           "copy": ("__getitem__", lambda: (slice(None),)), "clear": ("__delitem__", lambda: (slice(None),))},
    dict: {**_OF_BOTH, "get_item": ("__getitem__", _same), "pop_or": ("pop", _same), "merge": ("__or__", _same),
           "merge_over": ("__ror__", _same)}}


def operations_of(typeid: str, made: object, exposed: Iterable[str]) -> Tuple[str, ...]:
    """Only those that do what an exposed method does."""
    methods, allowed = _METHODS.get(type(made), {}) if type(made).__name__ == typeid else {}, {*exposed, "__str__"}
    return tuple(name for name, (method, _) in methods.items() if method in allowed and name not in allowed)


def as_method(made: object, operation: str, args: Arguments, named: Dict[str, Any]) -> Call:
    """@param made: an object that has got such operations"""
    if operation == "sort" and len(args) == 1:
        return operation, (), dict(named, reverse=args[0])
    if operation == "update" and len(args) == 2:
        return operation, ({**dict(args[0]), **args[1]},), named
    method, convert = _METHODS[type(made)].get(operation, (operation, _same))
    return method, convert(*args), named
'''

_MODULES["holdfast_worker.deadlocks"] = 342, r'''
"""Proves that only another call of its object can wake a method.

Code can signal a primitive only if it can reach it. So the proof follows all references from the modules, from the
threads that run, from the other objects of the worker and from native code. A thread that waits without a timeout
counts as running once its own primitive is reached."""
import contextlib
import functools
import gc
import sys
import threading
import time
import types
import weakref
from typing import Any, Callable, Dict, Iterable, List, Optional, Set

from .waits import NATIVE, WAITING_METHODS, frames_from, wait_of

SETTLE_S = 0.02  # for a thread that was woken just before the proof
LONGEST_STOP_S = 5.0  # of the other threads. If the heap needs longer, there is no proof
_UNTRACKED = {dict, tuple, *NATIVE}  # the collector may ignore these, although they are or have primitives
_PASSIVE = {"builtins", "_thread", "_queue", "collections", "functools", "itertools", "types", "typing", "weakref"}
_CALLING_ITERATOR = type(iter(int, 0))
_one_proof = threading.Lock()


def is_stuck(thread: int, entry: object, is_over: Callable[[], bool]) -> bool:
    """@param entry: through which the calls that are queued behind this thread reach their object
    @param is_over: whether the answer is no longer needed"""
    search = functools.partial(_search, thread, entry, is_over)
    with _one_proof:
        began = time.thread_time()
        verdict = getattr(sys, "_is_gil_enabled", lambda: True)() and search()
        if verdict is None and not is_over():
            gc.collect()
            verdict = search()
        return bool(verdict) and _alone(search, time.thread_time() - began)


def _alone(search: Callable[[], Optional[bool]], usual_s: float) -> bool:
    """Searches again while no other thread runs, because one could move a reference to where the search has been."""
    interval, collects, stop_s = sys.getswitchinterval(), gc.isenabled(), min(LONGEST_STOP_S, 0.5 + 10 * usual_s)
    sys.setswitchinterval(stop_s)
    try:
        time.sleep(SETTLE_S)  # from now on, the others ask for their turn after the new interval
        gc.disable()  # a finalizer could let them run
        until = time.monotonic() + stop_s
        return bool(search()) and time.monotonic() < until
    finally:
        sys.setswitchinterval(interval)
        if collects:
            gc.enable()


def _search(thread: int, entry: object, is_over: Callable[[], bool]) -> Optional[bool]:
    """Whether nothing else reaches the thread's primitive. None if something does that may be garbage."""
    heap = gc.get_objects()  # first, so that it has nothing of this search
    tops = sys._current_frames()
    tops[threading.get_ident()] = sys._getframe(1)
    try:
        return _Search(thread, entry, tops, is_over).run(heap)
    except Exception:  # the heap is too large for the memory, or has an odd class. The queued call must not fail
        return False


class _Search:
    def __init__(self, thread: int, entry: object, tops: Dict[int, Any], is_over: Callable[[], bool]) -> None:
        self._is_over = is_over
        self._stacks = {each: list(frames_from(top)) for each, top in tops.items()}
        waits = {each: wait_of(each, top) for each, top in tops.items()}
        self._asleep = {each: id(wait.primitive) for each, wait in waits.items()
                        if wait and (each == thread or not wait.is_timed)}
        self._goal = self._asleep.get(thread)
        self._asleep[threading.get_ident()] = 0  # it is queued, too
        # The lists of all threads lead to what each thread has, but only for a debugger.
        self._hidden = [entry, vars(threading).get("_active"), vars(threading).get("_dangling")]
        self._reached: Set[int] = {id(each) for some in (self._hidden, *self._stacks.values()) for each in some}

    def run(self, heap: List[Any]) -> Optional[bool]:
        running = [each for each in self._stacks if each not in self._asleep]
        if self._goal is None or self._reaches([*self._variables(running), sys.modules]):
            return False
        variables = self._variables(self._asleep)
        own: Dict[int, Any] = {}  # what only the threads that wait can reach
        self._add_own(own, [*variables, *gc.get_referents(*self._hidden)])
        codes = {id(frame.f_code) for each in self._asleep for frame in self._stacks[each]}
        known = set(map(id, variables))
        rest = [each for each in heap if id(each) not in self._reached and id(each) not in own]
        self._add_own(own, [each for each in rest if _is_of_call(each, codes, known)])
        # Native code holds the others, or an expression that a thread is evaluating. A cell is a frame's variable.
        level = [each for each in rest if id(each) not in own and type(each) is not types.CellType]
        while not self._reaches(level):
            level = [each for each in own.values() if id(each) not in self._reached
                     and any(id(weak) in self._reached for weak in weakref.getweakrefs(each))]
            if not level:
                return True
        return None

    def _variables(self, threads: Iterable[int]) -> List[Any]:
        found: List[Any] = []
        for frame in (frame for each in threads for frame in self._stacks[each]):
            names = frame.f_locals
            found += [frame.f_globals, names, *(list(names.values()) if frame.f_code.co_flags & 1 else ())]
        return found

    def _reaches(self, level: List[Any]) -> bool:
        """Marks all that these objects lead to, until it meets the goal."""
        while level and self._goal not in self._reached:
            if self._is_over():
                return True
            new = self._unreached(level)
            self._reached.update(new)
            woken = [each for each, primitive in self._asleep.items() if primitive in new]
            level = _referents(new.values()) + self._variables(woken)
            for each in woken:
                del self._asleep[each]
        return self._goal in self._reached

    def _add_own(self, own: Dict[int, Any], level: List[Any]) -> None:
        while level:
            new = {key: each for key, each in self._unreached(level).items() if key not in own}
            own.update(new)
            level = _referents([each for each in new.values() if _is_passive(type(each))])

    def _unreached(self, level: List[Any]) -> Dict[int, Any]:
        reached, is_tracked = self._reached, gc.is_tracked
        return {id(each): each for each in level
                if (is_tracked(each) or type(each) in _UNTRACKED) and id(each) not in reached}


def _referents(things: Iterable[Any]) -> List[Any]:
    """Of a module, only its variables. In Python 3.12, _asyncio also names freed objects, and using them corrupts the
    heap. What else a module holds is found among the objects of native code."""
    modules, others = [], []
    for each in things:
        if issubclass(type(each), types.ModuleType):
            modules.append(object.__getattribute__(each, "__dict__"))
        else:
            others.append(each)
    return modules + gc.get_referents(*others)


def _is_passive(kind: type) -> bool:
    """False for a class of a native library, whose threads may use what an instance holds, such as a callback."""
    return all(each.__module__ in _PASSIVE or each.__base__ is not object
               or "__dict__" in vars(each) or "__slots__" in vars(each) for each in kind.__mro__)


def _is_of_call(thing: Any, codes: Set[int], variables: Set[int]) -> bool:
    """Whether the interpreter holds it for a call or a `with` of the threads that have these codes and variables."""
    kind = type(thing)
    if kind is types.MethodType:
        return _is_of_call(thing.__func__, codes, variables)
    if kind is types.FunctionType:
        return id(thing.__code__) in codes or thing.__name__ == "__exit__"
    if issubclass(kind, types.BuiltinMethodType):
        return thing.__name__ in (*WAITING_METHODS, "__exit__")
    if kind is types.GeneratorType:
        return bool(thing.gi_running) and id(thing.gi_code) in codes
    if kind is _CALLING_ITERATOR:
        return any(_is_of_call(each, codes, variables) for each in gc.get_referents(thing))
    if kind is tuple or kind is dict:  # *args and **named
        return all(id(each) in variables for each in (thing if kind is tuple else list(thing.values())))
    return kind is contextlib._GeneratorContextManager
'''

_MODULES["holdfast_worker.dev"] = 508, r'''
"""`holdfast worker --dev`: one process runs everything, has the terminal, and ends when a source file changes."""
import inspect
import logging
import os
import sys
import threading
import time
import traceback
from typing import Any, Callable, Dict, Iterator, NoReturn, Optional, Set

from .base import say
from .functions import Functions

LOOK_S = 0.25
FINISH_S = 2.0  # how long a reload waits for the calls that run


class OneProcess(Functions):
    """Shares its process with the objects and perhaps a debugger, so nothing that concerns a function ends it."""

    def __init__(self, objects: Any, functions: Dict[str, Any]) -> None:
        super().__init__(objects.host, objects.name, functions)  # type: ignore[no-untyped-call]
        self.objects = objects

    def run(self, attached: Callable[[], None]) -> None:
        has_objects = threading.Event()
        threading.Thread(target=self.objects.run, args=(has_objects.set,), daemon=True).start()
        has_objects.wait()
        super().run(attached)  # type: ignore[no-untyped-call]

    def hear(self, news: Dict[str, Any]) -> None:
        if news["type"] == "cancel_task":
            self.given_up.add(news["id"])

    def make_room(self) -> None:
        """maxtasksperchild has no effect."""

    def finish(self) -> None:
        super().finish()
        self.objects.finish()


class Sources:
    """Watches the files of the imported modules, without installed ones. The parent starts the next process."""

    def __init__(self) -> None:
        self.finish: Callable[[], None] = lambda: None
        self._times: Dict[str, Optional[int]] = {}
        self._installed: Set[str] = set()
        sys.dont_write_bytecode = True  # a cache misses a change within the same second
        threading.Thread(target=self._watch, daemon=True).start()

    def look(self, *more: str) -> Optional[str]:
        """Notes new modules, and these files. @return a file that has changed"""
        for file in {*_imported(), *more} - self._times.keys() - self._installed:
            if file.startswith(os.path.dirname(os.__file__)) or "-packages" + os.sep in file:
                self._installed.add(file)
            else:
                self._times[file] = _modified(file)
        return next((file for file, known in list(self._times.items()) if _modified(file) != known), None)

    def await_fix(self, error: Any) -> NoReturn:
        """A module whose import has failed is not among the others."""
        frames = traceback.extract_tb(error.__traceback__)
        self.look(*(each.filename for each in frames), *filter(None, [getattr(error, "filename", None)]))
        say("holdfast worker: starts again when you save a file")
        while True:
            threading.Event().wait()

    def _watch(self) -> None:
        while True:
            time.sleep(LOOK_S)
            changed = self.look()
            if changed and not _is_debugging():
                break
        say("holdfast worker: %s has changed; reloading" % changed)
        finishing = threading.Thread(target=self.finish, daemon=True)
        finishing.start()
        finishing.join(FINISH_S)
        os._exit(0)


def _imported() -> Iterator[str]:
    files = (inspect.getattr_static(module, "__file__", None) for module in list(sys.modules.values()))
    return (file for file in files if isinstance(file, str))


def _modified(file: str) -> Optional[int]:
    try:
        return os.stat(file).st_mtime_ns
    except OSError:
        return None


def _is_debugging() -> bool:
    return any(frame.f_globals.get("__name__") == "bdb"
               for top in sys._current_frames().values() for frame, _ in traceback.walk_stack(top))


def take_terminal(descriptor: int) -> None:
    """Makes it the standard input, and shows what the program prints at once."""
    os.dup2(descriptor, 0)
    os.close(descriptor)
    sys.stdout.reconfigure(line_buffering=True)  # type: ignore[union-attr]


def show_logs(of_actors: Optional[Callable[[logging.LogRecord], bool]]) -> None:
    """Call it after the import: it does nothing if the program has set up logging.

    @param of_actors: holdfast.log_filter, if the program has actors"""
    def with_actor(record: Any) -> bool:
        is_in_actor = of_actors and of_actors(record) and record.holdfast_object
        record.holdfast_turn = " [%s %s]" % (record.holdfast_object, record.holdfast_operation) if is_in_actor else ""
        return True
    handler = logging.StreamHandler()
    handler.addFilter(with_actor)
    logging.basicConfig(level=logging.INFO, handlers=[handler],
                        format="%(asctime)s %(levelname)s %(name)s%(holdfast_turn)s: %(message)s")


def skip_breakpoints() -> None:
    """For the other workers, where a prompt could get no input. PYTHONBREAKPOINT may name a remote debugger."""
    if not os.environ.get("PYTHONBREAKPOINT"):
        sys.breakpointhook = lambda *args, **named: say("holdfast worker: breakpoint() is skipped; use --dev to debug")


def end_with_parent() -> None:
    """In place of end_with_input(), because the input is the terminal."""
    parent = os.getppid()

    def wait() -> None:
        while os.getppid() == parent:
            time.sleep(LOOK_S)
        os._exit(0)
    threading.Thread(target=wait, daemon=True).start()
'''

_MODULES["holdfast_worker.forks"] = 646, r'''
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
'''

_MODULES["holdfast_worker.functions"] = 707, r'''
"""The worker that runs functions."""
# mypy: ignore-errors
import collections
import functools
import os
import queue
import threading
import time
from multiprocessing import managers, pool

from .base import Worker, say
from .calls import Gone, Taker, opened, raised
from .links import Link
from .pickles import Lacks, dumps, imported
from .tasks import ready

MOST_AHEAD = 16  # calls that a process takes at once, while functions are short
SHORT_S = 0.0005  # on average
AHEAD_S = 0.005  # after this time, others get those that it has not begun


class Functions(Worker):
    """Runs functions, one at a time, on the main thread of its process."""

    def __init__(self, host, name, functions):
        super().__init__(host, name)
        Worker.here = self
        self.functions, self.begun = functions, queue.SimpleQueue()
        self.current = None  # the call that runs now
        self.ahead, self.given_up = collections.deque(), set()  # calls that it has taken, too
        self.batch, self.size = 0, 0  # what it has taken last: a number, and how many calls
        self.watched, self.watches = queue.SimpleQueue(), False

    def offer(self):
        return list(self.functions), {}, True

    def begin(self):
        self.begun.put(self.id)

    def run(self, attached):
        threading.Thread(target=super().run, args=(attached,), daemon=True).start()
        threading.Thread(target=self.watch, daemon=True).start()
        while True:
            self.serve(self.begun.get())

    def hear(self, news):
        if news["type"] == "cancel_task" and news["id"] != self.current:
            self.given_up.add(news["id"])
        elif news["type"] == "cancel_task":
            say("holdfast worker %s ends, because nobody waits for the function that it runs" % self.name)
            os._exit(1)  # nothing else interrupts a function; another process begins

    def make_room(self) -> None:
        """For another process, as maxtasksperchild asks."""
        self.leave()

    def work(self, taker):
        most = 1
        while True:
            self.given_up.clear()
            self.ahead.extend(task for task in taker.take(None, 0 if self.leaving else most)
                              if task["type"] != "cancel_task")  # of a call that this thread has finished
            self.batch, self.size, begun = self.batch + 1, len(self.ahead), time.monotonic()
            if self.size > 1 and not self.watches:
                self.watches = True
                self.watched.put(taker)
            while True:
                try:
                    task = self.ahead.popleft()
                except IndexError:  # also when they were given back
                    break
                if task["id"] not in self.given_up:
                    self.current = task["id"]
                    self.answer(taker, task)
                    self.current = task = None  # keeps nothing alive while it waits
                if self.leaving or time.monotonic() - begun > AHEAD_S:
                    self.give_back(taker)
            most = MOST_AHEAD if time.monotonic() - begun < SHORT_S * self.size else 1

    def give_back(self, taker):
        """Calls that it has not begun. Whoever takes one out of the line deals with it."""
        while self.ahead:
            try:
                taker.answer(self.ahead.pop(), unstarted=True)
            except IndexError:
                return

    def watch(self):
        """When a function takes longer than those before it, hands in their results and gives back the next calls."""
        while True:
            taker, seen = self.watched.get(), None
            while self.size > 1 and self.batch != seen:
                seen = self.batch
                time.sleep(AHEAD_S)
            self.watches = False  # from now on the next calls are watched anew
            self.give_back(taker)
            if taker.done:
                try:
                    with Link(self.host) as link:
                        other = Taker(link, taker.worker)
                        other.done = taker.done
                        for news in other.take(0, 0):
                            self.hear(news)
                except (OSError, EOFError, Gone, managers.RemoteError):
                    pass  # the host has lost this worker, and others run its calls

    def answer(self, taker, task):
        try:
            try:
                if task["type"] == "run_code":
                    args, named, function = opened(task, imported)
                    run = ready(function, args, named)
                else:
                    args, named = opened(task)
                    run = functools.partial(self.functions[task["function"]], *args, **named)
            except Lacks as lacks:
                return self.decline(taker, task, lacks)
            taker.answer(task, pickle=dumps(run()))
        except BaseException as error:  # sys.exit() too: the caller has to know
            taker.answer(task, error=raised(error, pool.ExceptionWithTraceback(error, error.__traceback__)))
'''

_MODULES["holdfast_worker.garbage"] = 830, r'''
"""Frees objects that are part of a cycle, as each SQLite connection is. An idle process would never collect them."""
import gc
import threading
import time

SHORTEST_REST_S = 0.1
REST_FACTOR = 50  # the pause after a collection, as a multiple of the time that it took


class Collector:
    def __init__(self) -> None:
        self._is_due = threading.Event()
        threading.Thread(target=self._run, daemon=True).start()

    def collect_soon(self) -> None:
        self._is_due.set()

    def _run(self) -> None:
        while self._is_due.wait():
            time.sleep(SHORTEST_REST_S)  # threads that are ending may still have an object
            self._is_due.clear()
            began = time.thread_time()
            gc.collect()
            time.sleep(REST_FACTOR * (time.thread_time() - began))
'''

_MODULES["holdfast_worker.keys"] = 857, r'''
"""The key of the host."""
# mypy: ignore-errors
import os
import re

SPACE = ("\t\n\v\f\r\x1c\x1d\x1e\x1f \u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2008\u2009\u200a"
         "\u2028\u2029\u205f\u3000")  # what the host takes for white space


def key_of(file):
    """The host's key: that of the file, else of HOLDFAST_AUTHKEY, else the one that a host here has made."""
    if file is None and "HOLDFAST_AUTHKEY" in os.environ:
        return trimmed(os.fsencode(os.environ["HOLDFAST_AUTHKEY"]))
    with open(file or "data/authkey", "rb") as content:
        return trimmed(content.read())


def trimmed(key: bytes) -> bytes:
    """The host's rule, as in keys.py. A byte order mark and white space around a text do not belong to it: editors add
    them. Random bytes may end like white space, so they lose only one line end."""
    try:
        text = key.decode("utf-8-sig").strip(SPACE)
        if not re.search("[\x00-\x1f\x7f-\x9f]", text):
            return text.encode()
    except UnicodeDecodeError:
        pass  # random bytes
    return re.sub(rb"\r?\n\Z", b"", key)
'''

_MODULES["holdfast_worker.lending"] = 887, r'''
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
'''

_MODULES["holdfast_worker.links"] = 958, r'''
"""Connections to the Python listener of the host."""
# mypy: ignore-errors
import contextlib
import pickle
import socket
import threading
import time
from multiprocessing import connection, managers, process

from .backoff import backoff_pause
from . import forks
from .pickles import dumps, passed_on
from .proxies import OF_WORKER, adapt_proxies

WORKERS = "workers"  # the name of the host's pool
GREETING_S = 10  # how long the host may take for its first words
# after 10 s of silence the system asks 3 times, every 5 s. macOS has the second name for the first option
PROBES = {"TCP_KEEPIDLE": 10, "TCP_KEEPALIVE": 10, "TCP_KEEPINTVL": 5, "TCP_KEEPCNT": 3}
LONG = b"\xff" * 4  # in place of the length of a message: it follows in 8 bytes
SILENT_S = 2  # the Python listener greets at once, whereas the bridge waits for its client
PING = b'\0\0\0\x0f{"type":"ping"}'


class Host:
    """Where the host is, and its key."""

    def __init__(self, at, authkey):
        name, _, port = at.rpartition(":")
        self.address, self.authkey = (name.strip("[]"), int(port)), authkey
        process.current_process().authkey = authkey  # for the proxies among arguments
        managers.listener_client["pickle"] = connection.Listener, watched_client
        adapt_proxies(self.address)


def watch_peer(made: socket.socket) -> None:
    """Has the system ask an idle peer as often as the host does. A host that has given up a connection while the
    network was away cannot say so, and by default the system would ask after two hours."""
    made.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for name, value in PROBES.items():
        with contextlib.suppress(AttributeError, OSError):  # Python or the system lacks this option
            made.setsockopt(socket.IPPROTO_TCP, getattr(socket, name), value)


def watched_client(address, family=None, authkey=None) -> connection.Connection:
    """The connection of a proxy among the arguments: a function that waits there would occupy its worker."""
    made = connection.Client(address, family, authkey)
    if isinstance(address, tuple):
        same = socket.socket(fileno=made.fileno())
        watch_peer(same)
        same.setblocking(True)  # it has got the program's default timeout
        same.detach()
    return made


def is_of_bridge(start: bytes) -> bool:
    """Both listeners send a length first. Only the bridge continues with JSON."""
    return start[4:5] == b"{"


def watch_for_bridge(at: str) -> threading.Event:
    """Returns an event that is set if the listener at this address turns out to be a bridge. It may start later."""
    name, _, port = at.rpartition(":")
    found = threading.Event()

    def first_words() -> bytes:
        try:
            with socket.create_connection((name.strip("[]"), port), SILENT_S) as probe:
                try:
                    return probe.recv(1024)
                except socket.timeout:
                    probe.sendall(PING)
                    probe.settimeout(GREETING_S)
                    return probe.recv(1024)
        except OSError:
            return b""  # the workers report it

    def watch() -> None:
        pauses = 0
        start = first_words()
        while len(start) < 5:
            time.sleep(backoff_pause(0.1, SILENT_S, pauses))
            start, pauses = first_words(), pauses + 1
        if is_of_bridge(start):
            found.set()
    threading.Thread(target=watch, daemon=True).start()
    return found


class Link:
    """A connection to the host's pool. It takes one request at a time.

    It is no Connection of multiprocessing, which fails if the program has a default timeout or uses gevent."""

    def __init__(self, host, makes_proxies: bool = False):
        """@param makes_proxies: of all references. Otherwise one whose type the host has not described is a dict"""
        self.socket = socket.create_connection(host.address, GREETING_S)
        forks.sockets.add(self.socket)
        self.input = self.socket.makefile("rb")
        try:
            self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            watch_peer(self.socket)
            try:
                if is_of_bridge(self.input.peek(1)):
                    raise OSError("this is the address of the host's bridge, not of its Python listener")
            except socket.timeout:
                raise OSError("it does not answer; is this the address of the host's Python listener? For a bridge "
                              "with TLS, add --trust") from None
            self.socket.settimeout(None)
            connection.answer_challenge(self, host.authkey)
            connection.deliver_challenge(self, host.authkey)
            self.ask(None, "accept_connection", "MainProcess|worker" + OF_WORKER * makes_proxies)
        except BaseException:
            self.close()
            raise

    def send_bytes(self, data: bytes) -> None:
        size = len(data)
        head = size.to_bytes(4, "big") if size < 1 << 31 else LONG + size.to_bytes(8, "big")
        for piece in (head + data,) if size < 16_384 else (head, data):  # no copy of a long one
            self.socket.sendall(piece)

    def recv_bytes(self, most=None) -> bytes:
        head = self._read(4)
        size = int.from_bytes(self._read(8) if head == LONG else head, "big")
        if most is not None and size > most:
            raise OSError("its answer is too long; is this the address of the host's python entrance?")
        return self._read(size)

    def _read(self, size: int) -> bytes:
        data = self.input.read(size)
        if len(data) < size:
            raise EOFError
        return data

    def ask(self, ident, method, *arguments):
        return self.send(dumps((ident, method, arguments, {})))

    def take(self, *arguments):
        return self.send(pickle.dumps((WORKERS, "take", arguments, {})))  # plain data, and often

    def send(self, request):
        self.send_bytes(request)
        kind, result = passed_on(self.recv_bytes())
        if kind == "#RETURN":
            return result
        raise result if kind == "#ERROR" else managers.RemoteError(result)

    def close(self):
        """Ends it, also for a thread that waits for an answer."""
        try:
            self.socket.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass  # the host has closed it
        self.socket.close()

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.close()
'''

_MODULES["holdfast_worker.objects"] = 1121, r'''
"""The worker that has objects."""
# mypy: ignore-errors
import contextlib
import io
import pickle
import threading
from multiprocessing import managers, process, reduction

from .base import Worker
from .calls import opened, raised, refused
from .containers import as_method, operations_of
from .garbage import Collector
from .links import WORKERS
from .pickles import Lacks, dumps, imported, passed_on
from .pools import Pool
from .threads import PER_CALLER, CallerThreads
from .turns import Blockers, Turns

IDLE_MS = 20_000  # a thread that has waited so long for a call ends, if another one waits, too
MOST_THREADS = 256  # that have objects of their own; when there are more objects, some share a thread
MAKE = ".make"  # the method by which the worker has one of these threads make an object


class Server(managers.Server):
    """CPython's manager server, without a port of its own."""

    def __init__(self, registry, authkey):
        self.registry, self.authkey, self.address = registry, process.AuthenticationString(authkey), None
        self.id_to_obj, self.id_to_refcount, self.id_to_local_proxy_obj = {"0": (None, ())}, {}, {}
        self.mutex, self.stop_event = threading.Lock(), threading.Event()

    def create(self, connection: object, typeid: str, /, *args: object, **named: object) -> tuple:
        ident, exposed = super().create(connection, typeid, *args, **named)
        made, allowed, _ = self.id_to_obj[ident]
        operations = operations_of(typeid, made, exposed)
        allowed.update(operations)
        return ident, (*exposed, *operations)


def own_id(ident):
    """What the server calls the object: before it may be the name of its thread, and after it the caller."""
    return ident.rpartition("/")[2].partition(PER_CALLER)[0]


def require_here(callbacks: tuple) -> None:
    """Callbacks run in the process that has the Pool. One that fails there would stop all results of the pool."""
    try:
        reduction.ForkingPickler(io.BytesIO()).dump(callbacks)
    except Lacks as lacks:
        raise ImportError("the worker that has this Pool cannot import the callback: it has no %s. Install that for "
                          "all workers, or use holdfast.Manager, whose callbacks run in the client"
                          % lacks.what) from None


class Line:
    """What the server takes for the connection of a client, who makes one call."""

    def __init__(self, taker, task, made=None, exposed=()):
        self.taker, self.task, self.of_pool = taker, task, isinstance(made, Pool)
        self.container = made if type(made) in (list, dict) and "repr" in exposed else None

    def recv(self):
        if self.task is None:
            raise EOFError  # the server leaves, and keeps nothing of the call alive
        # what is raised here, the server reports to the caller
        args, named = opened(self.task, passed_on if self.of_pool else pickle.loads)
        if self.of_pool and self.task["method"].endswith("_async"):
            require_here(args[3:] + (named.get("callback"), named.get("error_callback")))
        if self.container is not None:
            return own_id(self.task["object"]), *as_method(self.container, self.task["method"], args, named)
        return own_id(self.task["object"]), self.task["method"], args, named

    def send(self, message):
        kind, payload = message
        if kind == "#RETURN":
            outcome = {"pickle": dumps(payload)}
        elif kind == "#ERROR":
            outcome = {"error": raised(payload)}
        elif kind == "#PROXY":
            exposed, token = payload
            outcome = {"object": {"id": token.id + PER_CALLER, "typeid": token.typeid, "methods": list(exposed)}}
        else:
            outcome = {"error": refused(payload)}
        self.taker.answer(self.task, **outcome)
        self.task = None

    def close(self):
        pass


class Objects(Worker):
    """Has objects. The methods of most run one at a time, and always on the same thread: such an object may own a
    database connection. The others are called as in CPython's own server, by as many threads as there are calls."""

    def __init__(self, host, name, registry, offered, alone):
        """@param alone: the typeids of the first kind"""
        super().__init__(host, name)
        self.registry, self.offered, self.alone, self.lock = registry, offered, alone, threading.Lock()
        self.server = Server(registry, host.authkey)
        self.idle, self.threads = 0, {}
        self.callers, self.collector = CallerThreads(), Collector()
        self.blockers = Blockers()
        self.turns = Turns(self.blockers, self.only_entry)

    def offer(self):
        plain = {"doc": "", "methods": {}}
        return [], dict(self.offered, Pool=plain, Barrier=plain), False

    def detached(self) -> None:
        """Nobody can call the objects any more, and they may hold files and locks that their successors need."""
        before, self.server = self.server, Server(self.registry, self.host.authkey)
        before.id_to_obj.clear()  # a method that still runs keeps that server
        self.callers.close()
        self.callers, self.turns = CallerThreads(), Turns(self.blockers, self.only_entry)
        self.collector.collect_soon()

    def only_entry(self, ident: str) -> object:
        """An instance that was returned twice is two objects of the host, and each has its own turns."""
        return self.server.id_to_obj.get(ident) if self.server.id_to_refcount.get(ident) == 1 else None

    def begin(self):
        self.idle, self.threads = 0, {}  # those with objects of their own, and how many they have
        self.hire()

    def hire(self):
        threading.Thread(target=self.serve, args=(self.id,), daemon=True).start()

    def hear(self, news):
        if news["type"] == "cancel_task":
            self.turns.give_up(news["id"])
        elif news["type"] == "forget_object":
            thread, ident = news["object"].rpartition("/")[0], own_id(news["object"])
            try:
                self.server.decref(None, ident)
            except (KeyError, AssertionError):
                return  # it is not there any more
            self.turns.forget(ident)
            self.collector.collect_soon()
            if thread and ident not in self.server.id_to_refcount:
                self.left(thread)

    def next(self, taker):
        """The next call, while another thread waits for the one after it. None if enough others wait."""
        while True:
            with self.lock:
                self.idle += 1
            try:
                tasks = taker.take(IDLE_MS)
            finally:
                with self.lock:
                    self.idle -= 1
                    alone = self.idle == 0
            for task in tasks:
                if "id" in task and task["type"] != "cancel_task":
                    if alone:
                        self.hire()
                    return task
                self.hear(task)
            if not tasks and not alone:
                return None

    def work(self, taker):
        while taker.thread:
            for task in taker.take(None):
                self.serve_own(taker, task)
                task = None  # keeps nothing alive while it waits
        while True:
            task = self.next(taker)
            if task is None:
                return
            elif task["type"] != "make_object":
                self.call(taker, task)
            elif task["typeid"] in self.alone:
                self.make_elsewhere(taker, task)
            else:
                self.make(taker, task)
            task = None

    def serve_own(self, taker, task):
        """On a thread with objects of its own."""
        if task["type"] == "forget_object":
            self.hear(task)
        elif task["method"] == MAKE:
            (made,), _ = opened(task)
            self.make(taker, made, taker.thread + "/")
            taker.answer(task, pickle=dumps(None))
        else:
            self.call(taker, task)

    def make_elsewhere(self, taker, task):
        """Has the thread make the object that will own it. That thread waits for the host, so the host tells it."""
        thread = self.thread()
        try:
            taker.link.ask(WORKERS, "invoke", "%d.%s/" % (self.number, thread), MAKE, [task])
        except (managers.RemoteError, ValueError, TypeError) as error:
            self.left(thread)
            taker.answer(task, error=raised(error))

    def thread(self):
        """The name of the thread that gets the next object: a new one, unless one is free or there are too many."""
        with self.lock:
            name = min(self.threads, key=self.threads.get, default=None)
            if name is None or self.threads[name] > 0 and len(self.threads) < MOST_THREADS:
                name = str(len(self.threads))
                self.threads[name] = 0
                threading.Thread(target=self.serve, args=(self.id, name), daemon=True).start()
            self.threads[name] += 1
            return name

    def left(self, thread):
        """An object of this thread is gone."""
        with self.lock:
            if thread in self.threads:  # otherwise it was attached before
                self.threads[thread] -= 1

    def make(self, taker, task, prefix=""):
        try:
            try:  # all workers offer these two, whatever their project
                args, named = opened(task, imported if task["typeid"] in ("Pool", "Barrier") else pickle.loads)
            except Lacks as lacks:
                if prefix or not self.declines:
                    raise lacks.__cause__ from None
                return self.decline(taker, task, lacks)
            ident, exposed = self.server.create(None, task["typeid"], *args, **named)
            ident = prefix + ident if prefix else ident + PER_CALLER
            taker.answer(task, object={"id": ident, "typeid": task["typeid"], "methods": list(exposed)})
        except BaseException as error:
            taker.answer(task, error=dict(raised(error), type="RemoteError"))
            if prefix:
                self.left(taker.thread)
        if taker.worker != self.id:
            self.collector.collect_soon()

    def call(self, taker, task):
        key, _, caller = task["object"].partition(PER_CALLER)[2].partition(".")
        method = type(self.server.id_to_obj.get(own_id(task["object"]), (None,))[0]), task["method"]
        # The host keeps the other calls back meanwhile, so the worker cannot see them.
        watched = self.blockers.watching(method) if taker.thread or key and not caller else contextlib.nullcontext()
        if key:
            self.callers.run(caller or key, lambda: self.call_in_turn(taker, task, key, method, watched))
        else:
            with watched:
                self.call_here(taker, task)
        if own_id(task["object"]) not in self.server.id_to_obj:  # it was forgotten while the method ran
            self.collector.collect_soon()

    def call_in_turn(self, taker: object, task: dict, key: str, method: tuple, watched: object) -> None:
        with self.turns.taken(key, task["id"], method, own_id(task["object"])) as is_wanted:
            if is_wanted:
                with watched:
                    self.call_here(taker, task)
            else:
                taker.answer(task, error=refused(is_wanted.reason))

    def call_here(self, taker, task):
        line = Line(taker, task, *self.server.id_to_obj.get(own_id(task["object"]), ())[:2])
        try:
            self.server.serve_client(line)
        except SystemExit as error:
            if line.task:
                line.send(("#ERROR", error))  # the method has called sys.exit()
'''

_MODULES["holdfast_worker.offers"] = 1385, r'''
"""Finds what a module or a manager class offers."""
# mypy: ignore-errors
import functools
import importlib
import inspect
import pkgutil
import sys
from multiprocessing import managers

from .pools import Pool
from .proxies import proxy_types


def summary(thing):
    return (inspect.getdoc(thing) or "").split("\n\n")[0]


def described(type_):
    methods = {name: {"doc": summary(getattr(type_, name)), "reads": False} for name in managers.public_methods(type_)}
    return {"doc": summary(type_), "methods": methods}


def of_module(module):
    """The classes, as a registry, and the functions that the module itself defines."""
    own = {name: thing for name, thing in vars(module).items()
           if not name.startswith("_") and getattr(thing, "__module__", None) == module.__name__}
    actor = getattr(sys.modules.get("holdfast.actors"), "Actor", ())
    classes = {name: thing for name, thing in own.items()
               if inspect.isclass(thing) and not issubclass(thing, (BaseException, managers.BaseManager, actor))}
    registry = {name: (type_, managers.public_methods(type_), None, managers.AutoProxy)
                for name, type_ in classes.items()}
    return (registry, {name: described(type_) for name, type_ in classes.items()},
            {name: thing for name, thing in own.items() if inspect.isfunction(thing)})


def of_manager(type_):
    """What a manager class has registered beside the types that every SyncManager has."""
    if not issubclass(type_, managers.BaseManager):  # a holdfast.Manager, which has such a class for this
        type_ = type_._registered() or managers.SyncManager
    return of_registry(type_._registry)


def of_registry(registry):
    registry = {typeid: entry for typeid, entry in registry.items()
                if managers.SyncManager._registry.get(typeid) != entry}
    return registry, {typeid: {"doc": summary(entry[0]), "methods": {}} for typeid, entry in registry.items()
                      if entry[0] is not None}


def code_of(host, spec):
    """The registry of what is offered, its classes, those whose objects have a thread, and the functions."""
    module, _, manager = spec.partition(":")
    module = importlib.import_module(module)
    if manager:
        registry, classes = of_manager(getattr(module, manager))
        return with_pool(host, registry), classes, (), {}
    registry, classes, functions = of_module(module)
    return with_pool(host, registry), classes, set(classes), functions


def without_offers(spec: str) -> str:
    """What to tell of code that has no actors, classes or functions. It may be meant only for the tasks of pools."""
    name, _, manager = spec.partition(":")
    inside = [each.name for each in pkgutil.iter_modules(getattr(sys.modules[name], "__path__", []), name + ".")
              if not each.name.rpartition(".")[2].startswith("_")]
    if manager:
        step = "Register your classes with %s.register() when the module is imported" % manager
    elif inside:
        step = ("Name the module that defines them, or import the modules of your actors in the __init__.py of the "
                "package. It has %s" % ", ".join(inside[:5] + ["more"] * (len(inside) > 5)))
    else:
        step = "Name the module that defines them: what a module only imports, or names with _ first, is not offered"
    return "'%s' offers no actors, classes or functions, so this worker runs only the tasks of pools. %s" % (spec, step)


def with_pool(host, registry):
    """Also what every worker has: the types of multiprocessing that run functions."""
    standard = dict(managers.SyncManager._registry)
    standard["Pool"] = (functools.partial(Pool, host),) + tuple(standard["Pool"][1:])
    proxy_types.update({typeid: entry[3] for typeid, entry in registry.items() if entry[3]})
    return dict(standard, **registry)
'''

_MODULES["holdfast_worker.option_files"] = 1469, r'''
"""Replaces @FILE on the command line with the words in that file, by the rules of the command holdfast."""
import codecs
import os
import re
from typing import Iterator, List, Set, Tuple

_MOST_BYTES = 16 << 20
_PATHS = ("--trust", "--certificate", "--certificate-key", "--authkey-file")
_NAMES = ("--name", "--user")  # their values may begin with @
_TOKEN = r"""(?s)#[^\r\n]*|(["'])((?:\\.|(?!\1)[^\\\r\n])*)(\1?)|([^\0- #"']+)"""
_ESCAPE = r"(?s)\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))"
_CONTROLS = dict(zip("abfnrtv", "\a\b\f\n\r\t\v"))


class BadOptionFile(ValueError):
    """The message says what to change in the file."""


def with_option_files(arguments: List[str]) -> List[str]:
    """@raises OSError, ValueError: if a file of options cannot be read"""
    words: List[str] = []
    expanded: Set[Tuple[str, str]] = set()  # a file may name itself
    rest = [(each, each) for each in reversed(arguments)]
    while rest:
        word, as_path = rest.pop()
        before = words[-1] if words else ""
        is_path = before in _PATHS or before not in _NAMES and (word[:1] == "@" or word.split("=")[0] in _PATHS)
        if is_path and word != as_path:
            escaped = re.sub("^(@|--[a-z-]+=)", "", word)
            if os.path.exists(escaped):
                raise BadOptionFile("'%s' keeps its backslashes, but %r exists, which is that path with them as "
                                    "escapes; rename that file, or write its name without escapes" % (as_path, escaped))
            word = as_path
        use = (word, before if before in _PATHS else "")
        if not re.match("@[^@]", word) or before in _NAMES or before in _PATHS and not os.path.exists(word[1:]):
            words.append(word)
        elif use not in expanded:
            expanded.add(use)
            rest += reversed(list(_split(_read(word[1:]))))
    return words


def _read(file: str) -> str:
    with open(file, "rb") as opened:
        content = opened.read(_MOST_BYTES + 1)
    if len(content) > _MOST_BYTES:
        raise ValueError("%r has more than %d bytes" % (file, _MOST_BYTES))
    is_wide = content[:2] in (codecs.BOM_LE, codecs.BOM_BE)
    encoding = "utf-16" if is_wide else "utf-8-sig"
    try:
        return content.decode(encoding)
    except UnicodeDecodeError:
        text = content.decode(encoding, "replace")
    for number, line in enumerate(re.split("\r\n?|\n", text), 1):
        if any("\ufffd" in word for word, _ in _split(line)):  # a comment may be in any encoding
            raise BadOptionFile("'@%s': line %d: this line has a character that is not in %s. Another encoding, such "
                                "as Latin-1, was used; save the text as UTF-8"
                                % (file, number, "UTF-16" if is_wide else "UTF-8"))
    return text


def _split(content: str) -> Iterator[Tuple[str, str]]:
    """Yields each word with its escapes replaced, and as a path, in which Windows' backslashes stay."""
    for quote, written, closing, bare in re.findall(_TOKEN, content):
        if bare:
            yield bare, bare
        elif quote:
            text = re.sub(_ESCAPE, lambda it: chr(int(it[1], 8)) if it[1] else _CONTROLS.get(it[2], it[2]), written)
            if written.startswith("/") or not re.search(r"(?<!\\)\\[\w.]", written):
                yield text, text
            else:  # the last backslash of a directory hides the closing quote
                yield text, written if closing else re.sub(quote + r"\s*$", "", written)
'''

_MODULES["holdfast_worker.pickles"] = 1544, r'''
"""Writes and opens pickles, also those that name what this process cannot import."""
# mypy: ignore-errors
import io
import pickle
import sys
import types
from multiprocessing import reduction

from .stops import map_chunk, starmap_chunk

PLAIN = {type(None), bool, int, float, str, bytes}  # what every kind of pickler writes in the same way


class Lacks(pickle.UnpicklingError):
    """This process cannot import something that a pickle names. Another worker may be able to."""

    def __init__(self, what: str) -> None:
        super().__init__(what)
        self.what = what

    def __str__(self) -> str:
        return "the worker has no %s" % self.what


class Script(types.ModuleType):
    """Stands for the program of a client, which a worker does not have."""

    def __getattr__(self, name):
        if name.startswith("__"):
            raise AttributeError(name)
        raise pickle.UnpicklingError(
            "the worker has no '%s': it is defined in the program that the client runs, or in its notebook. Define it "
            "in a module that workers can import, too. Or use holdfast.Manager in the client, and install cloudpickle "
            "there and for the workers: then functions are sent along" % name)


def dumps(value):
    if type(value) in PLAIN:  # takes a tenth of the time
        return pickle.dumps(value)
    # not ForkingPickler.dumps(), nor Connection.recv(): some versions of Python may crash when they collect the garbage
    # of BytesIO.getbuffer()
    out = io.BytesIO()
    try:
        reduction.ForkingPickler(out).dump(value)
    except Lacks:
        out = io.BytesIO()
        AbsentPickler(out).dump(value)
    except pickle.PickleError as error:  # from Python 3.14 on, what Script raises is passed on as it is
        if not isinstance(sys.modules["__main__"], Script) or (
                isinstance(error, pickle.PicklingError) and "__main__" not in str(error)):
            raise
        out = io.BytesIO()
        ProgramPickler(out).dump(value)
        sys.modules["__main__"] = Script("__main__")  # another client may have such a class, too
    return out.getvalue()


class ProgramPickler(reduction.ForkingPickler):
    """Writes instances of classes that came with a function: their names are those in the program of the client."""

    def reducer_override(self, value):
        if isinstance(value, type) and value.__module__ == "__main__":
            setattr(sys.modules["__main__"], value.__name__, value)  # where pickle looks for it
        return NotImplemented


class Reader(pickle.Unpickler):
    """Raises Lacks for what cannot be imported. Another project may have a module of the same name."""

    def find_class(self, module: str, name: str):
        if module == "multiprocessing.pool" and name in ("mapstar", "starmapstar"):
            return map_chunk if name == "mapstar" else starmap_chunk
        try:
            return super().find_class(module, name)
        except AttributeError as error:
            if module not in sys.modules:  # its import has failed
                raise
            raise Lacks("'%s' in module '%s'" % (name, module)) from error

    def load(self):
        try:
            return super().load()
        except ImportError as error:
            is_module = isinstance(error, ModuleNotFoundError) and error.name
            raise Lacks("module '%s'" % error.name if is_module else "working import (%s)" % error) from error


def imported(data: bytes):
    """What is in the pickle. @raises Lacks"""
    return Reader(io.BytesIO(data)).load()


class Absent(Exception):
    """Stands for a function, class or instance that this process cannot import and only passes on: the Pool of a
    multiprocessing client may live in a worker of another project. It keeps the steps by which its pickle makes the
    real one. It is an exception because a task may raise it."""

    def __init__(self, what: str, opcode: bytes, *operands) -> None:
        super().__init__(what)
        self.what, self.steps = what, [(opcode, operands)]

    def __setstate__(self, state) -> None:
        self.steps.append((pickle.BUILD, (state,)))

    def __setitem__(self, key, value) -> None:
        self.steps.append((pickle.SETITEM, (key, value)))

    def append(self, item) -> None:
        self.steps.append((pickle.APPEND, (item,)))

    def _refuse(self, *args, **named):
        raise Lacks(self.what)

    __call__ = __iter__ = __reduce_ex__ = _refuse


class AbsentReader(pickle._Unpickler):  # only the one that is written in Python lets single opcodes be replaced
    """Puts an Absent in place of what cannot be imported, and of all that is made with it."""

    dispatch = dict(pickle._Unpickler.dispatch)

    def find_class(self, module: str, name: str):
        try:
            return super().find_class(module, name)
        except (ImportError, AttributeError):
            return Absent("'%s' of module '%s'" % (name, module), pickle.STACK_GLOBAL, module, name)

    def make(self, opcode: bytes, count: int) -> None:
        operands = self.stack[-count:]
        maker = operands[1][0] if operands[0] is getattr else operands[0]  # a bound method
        if isinstance(maker, Absent):
            self.stack[-count:] = [Absent(maker.what, opcode, *operands)]
        else:
            pickle._Unpickler.dispatch[opcode[0]](self)

    dispatch[pickle.REDUCE[0]] = lambda self: self.make(pickle.REDUCE, 2)
    dispatch[pickle.NEWOBJ[0]] = lambda self: self.make(pickle.NEWOBJ, 2)
    dispatch[pickle.NEWOBJ_EX[0]] = lambda self: self.make(pickle.NEWOBJ_EX, 3)


class AbsentPickler(pickle._Pickler):
    """Writes each Absent as what it stands for."""

    def __init__(self, out: io.BytesIO) -> None:
        super().__init__(out, 4)
        self.dispatch_table = reduction.ForkingPickler(out).dispatch_table

    def save(self, value, save_persistent_id: bool = True) -> None:
        if not isinstance(value, Absent) or id(value) in self.memo:
            return super().save(value, save_persistent_id)
        for number, (opcode, operands) in enumerate(value.steps):
            for operand in operands:
                self.save(operand)
            self.write(opcode)
            if number == 0 and id(value) in self.memo:  # its own arguments contain it, so it is complete
                return self.write(pickle.POP + self.get(self.memo[id(value)][0]))
            elif number == 0:
                self.memoize(value)


def passed_on(data: bytes):
    """What is in a pickle that is meant for another process."""
    try:
        return pickle.loads(data)
    except (ImportError, AttributeError):
        return AbsentReader(io.BytesIO(data)).load()
'''

_MODULES["holdfast_worker.pools"] = 1713, r'''
"""The Pool of a multiprocessing client, which lives in a worker."""
# mypy: ignore-errors
import itertools
import threading
import weakref
from multiprocessing import pool

from .links import WORKERS, Link
from .pickles import dumps
from .stops import refuse_stops
from .tasks import Preparation

MOST_GROUPED = 128  # tasks that all threads of a pool have sent in groups
LONGEST_GROUPED = 16_384  # bytes of a task; with more, its own request costs little beside them


class Group:
    """Tasks of a map that share one request, which costs more than a short task. The host still gives each of them to
    whichever worker is free. A map has no result before its last task, so it loses nothing by the common answer."""

    def __init__(self, numbers: list, pickles: list, tell) -> None:
        """@param numbers: the job and index of each; @param tell: takes these and an outcome"""
        self.numbers, self.pickles, self.tell = numbers, pickles, tell

    def run(self, link):
        """Ends as the first task, whose place it has in the pool."""
        try:
            results = link().ask(WORKERS, "run_all", self.pickles)
        except Exception as error:
            for number in self.numbers[1:]:
                self.tell(number + ((False, error),))
            raise
        for place in range(1, len(results)):
            self.tell(self.numbers[place] + ((True, results[place]),))
        return results[0]


class Elsewhere:
    """Runs the tasks of one pool in the workers of the host. Each thread of the pool has a connection of its own."""

    def __init__(self, host, preparation):
        self.host, self.lock, self.links, self.over = host, threading.Lock(), {}, False
        self.preparation = preparation

    def __call__(self, function, args, named):
        if isinstance(function, Group):
            return function.run(self.link)
        return self.link().ask(WORKERS, "run", *self.preparation.of(function, args, named))

    def grouped(self, tasks, size: int, tell):
        """The tasks of a map, with a Group in place of several for as long as they are small."""
        for some in iter(lambda: list(itertools.islice(tasks, size)), []):
            pickles = list(itertools.takewhile(bool, map(self.small_pickle, some)))
            if len(pickles) < len(some):
                yield from itertools.chain(some, tasks)
            else:
                yield some[0][:2] + (Group([task[:2] for task in some], pickles, tell), (), {})

    def small_pickle(self, task: tuple) -> bytes:
        """Empty if the task needs a request of its own."""
        try:
            data = dumps(self.preparation.of(*task[2:]))
        except Exception:
            return b""  # it fails again there, and the caller gets the error
        return data if len(data) <= LONGEST_GROUPED else b""

    def link(self):
        thread = threading.get_ident()
        with self.lock:
            if self.over:
                raise ValueError("the pool was terminated")
            if thread not in self.links:
                self.links[thread] = Link(self.host)
            return self.links[thread]

    def close(self):
        """Gives up the tasks that still run; the host tells the workers."""
        with self.lock:
            self.over = True
            while self.links:
                self.links.popitem()[1].close()


class Pool(pool.ThreadPool):
    """multiprocessing's own Pool. Its tasks are run by all workers of the host; each of its threads waits for one."""

    runs_in_workers = True
    _state = None  # until it has begun: wrong options are refused earlier
    _group_size = 1  # with groups, more tasks may run at one time than the pool has threads

    def __init__(self, host, processes=None, initializer=None, initargs=(), maxtasksperchild=None):
        preparation = Preparation(initializer, initargs, maxtasksperchild)
        if processes is None:
            with Link(host) as link:
                workers = sum(worker["code"] for worker in link.ask(WORKERS, "offered")["workers"])
                processes = 2 * workers or 1  # while one task runs, the next waits in the host
                self._group_size = MOST_GROUPED // processes
        self._elsewhere = Elsewhere(host, preparation)
        pool.Pool.__init__(self, processes)
        weakref.finalize(self, self._elsewhere.close)

    def _setup_queues(self):
        super()._setup_queues()
        put, elsewhere = self._inqueue.put, self._elsewhere  # a reference to the pool itself would keep it alive
        self._quick_put = lambda task: put(task and (task[0], task[1], elsewhere, task[2:], {}))

    def _guarded_task_generation(self, job: int, function, iterable):
        tasks = super()._guarded_task_generation(job, function, iterable)
        if isinstance(self._cache.get(job), pool.IMapIterator):
            refuse_stops(self._cache[job])
        if self._group_size > 1 and isinstance(self._cache.get(job), pool.MapResult):
            return self._elsewhere.grouped(tasks, self._group_size, self._outqueue.put)
        return tasks

    def terminate(self):
        self._elsewhere.close()
        super().terminate()

    def join(self):
        super().join()
        self._elsewhere.close()
'''

_MODULES["holdfast_worker.proxies"] = 1837, r'''
"""The proxies that code in a worker gets. They are the standard library's, because a worker may lack the client.

That library has no hook for how a proxy is rebuilt, connected or compared, so a worker replaces those three parts."""
# mypy: ignore-errors
import collections
import contextlib
import functools
import threading
from multiprocessing import managers, process

OF_WORKER = "|references"  # ends the name of a connection. The host then sends TYPE*INCARNATION as a typeid
proxy_types = collections.ChainMap()  # of the classes that this process has registered; None stands for AutoProxy
_own_host = {}  # its address
_rebuild = managers.RebuildProxy
_holder = threading.local()  # has the holds of its thread, by unnamed lock
_TYPEIDS = {"joinable_queue": "JoinableQueue", "rlock": "RLock", "bounded_semaphore": "BoundedSemaphore",
            **{each.lower(): each for each in managers.SyncManager._registry}}  # by the type of the host


def adapt_proxies(address: tuple) -> None:
    _own_host["address"] = address
    managers.RebuildProxy = _rebuilt
    managers.BaseProxy._connect = _connect
    managers.AcquirerProxy._callmethod = _call_lock
    managers.BaseProxy.__eq__ = _equals
    managers.BaseProxy.__hash__ = lambda proxy: hash(_referent(proxy))


def _referent(proxy: managers.BaseProxy) -> tuple:
    """The host numbers the proxies of a lock."""
    return proxy._token.address, proxy._token.id.partition("*")[0]


def _equals(proxy: managers.BaseProxy, other: object) -> bool:
    return _referent(proxy) == _referent(other) if isinstance(other, managers.BaseProxy) else NotImplemented


def _connect(proxy: managers.BaseProxy) -> None:
    thread = threading.current_thread().name
    name = process.current_process().name + ("" if thread == "MainThread" else "|" + thread)
    made = proxy._Client(proxy._token.address, authkey=proxy._authkey)
    managers.dispatch(made, None, "accept_connection", (name + OF_WORKER,))
    proxy._tls.connection = made


class _Hold:
    """Counts as a proxy for as long as it exists."""

    def __init__(self, proxies: set) -> None:
        """@param proxies: what the standard library counts them in; its name depends on the version"""
        self.proxies = proxies
        proxies.add(id(self))

    def __del__(self) -> None:
        self.proxies.discard(id(self))


def _call_lock(proxy: managers.BaseProxy, method: str, args: tuple = (), kwds: dict = None) -> object:
    """The host knows the owner by the thread's connection, which would end with the last proxy."""
    result = managers.BaseProxy._callmethod(proxy, method, args, kwds or {})
    kind = proxy._token.typeid.partition("*")[0].lower()
    runs_methods = threading.current_thread() is not threading.main_thread()  # that one outlives a lost host
    if runs_methods and kind in ("rlock", "condition") and proxy._token.id.startswith("~"):
        holds = vars(_holder).pop(_referent(proxy), [])
        if method == "acquire" and result:
            holds.append(_Hold(vars(proxy).get("_all_serials", vars(proxy).get("_idset", set()))))
        elif method == "release":
            del holds[-1:]
        if holds:
            vars(_holder)[_referent(proxy)] = holds
    return result


class AnyProxy(managers.BaseProxy):
    """Has every method. To ask for the real ones could wait for ever: the object may be the caller of this worker."""

    _isauto, _exposed_ = True, ()

    def __getattr__(self, name: str) -> object:
        if name.startswith("_"):
            raise AttributeError(name)
        return lambda *args, **named: self._callmethod(name, args, named)


@functools.wraps(_rebuild)  # pickles name it
def _rebuilt(function: object, token: managers.Token, serializer: str, keywords: dict) -> object:
    if isinstance(token.address, int):  # as Holdfast's client wrote it, in a value that the host could not take apart
        kind, token.typeid = token.typeid, "%s*%d" % (token.typeid, token.address)
        function, token.address = managers.AutoProxy, _own_host["address"]
        if kind in _TYPEIDS:
            return _of_type(managers.SyncManager._registry[_TYPEIDS[kind]][3], token, keywords)
    kind, star, _ = token.typeid.rpartition("*")
    if not star or kind in _TYPEIDS or function is not managers.AutoProxy:
        return _rebuild(function, token, serializer, keywords)
    typeid = kind[len("worker:"):] if kind.startswith("worker:") else kind
    if typeid not in proxy_types and typeid in ("Iterator", "dict", "list") and token.id.startswith("~"):
        return _of_type(managers.SyncManager._registry[typeid][3], token, keywords)  # of method_to_typeid
    if typeid in proxy_types or keywords.get("exposed"):
        return _of_type(proxy_types.get(typeid) or function, token, keywords)
    return AnyProxy(token, serializer, incref=False)


def _of_type(proxytype: object, token: managers.Token, keywords: dict) -> object:
    if not keywords.get("exposed"):
        keywords = dict(keywords, exposed=(), incref=False)
        connect = managers.listener_client["pickle"][1]
        with connect(token.address, authkey=process.current_process().authkey) as asking:
            with contextlib.suppress(managers.RemoteError):  # the object is gone, which its first call will say
                keywords["exposed"] = managers.dispatch(asking, None, "get_methods", (token,))
        if proxytype is managers.AutoProxy and not keywords["exposed"]:
            proxytype = AnyProxy
    made = _rebuild(proxytype, token, "pickle", keywords)
    vars(made).update(_isauto=True, _exposed_=keywords["exposed"])  # its pickle needs no class of the program
    return made
'''

_MODULES["holdfast_worker.readiness"] = 1954, r'''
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
'''

_MODULES["holdfast_worker.stops"] = 2014, r'''
"""Makes an error of a StopIteration that a task raises. multiprocessing takes it for the end of a chunk or of an imap,
so that results are missing without a word."""
import weakref
from typing import Any, Callable, Iterable, List, Tuple

Chunk = Tuple[Callable[..., Any], Iterable[Any]]


def _error_for(stop: StopIteration) -> RuntimeError:
    error = RuntimeError("the function of a map raised %r; catch that in the function, or raise another error" % stop)
    error.__cause__ = stop
    return error


def map_chunk(chunk: Chunk) -> List[Any]:
    """A worker runs this in place of multiprocessing.pool.mapstar."""
    return starmap_chunk((chunk[0], zip(chunk[1])))


def starmap_chunk(chunk: Chunk) -> List[Any]:
    """And this in place of starmapstar."""
    function, items = chunk
    try:
        return [function(*item) for item in items]
    except StopIteration as stop:
        raise _error_for(stop) from stop


def refuse_stops(results: Any) -> None:
    """For the results of an imap, whose tasks may have no chunks. Call it before the first task is sent."""
    plain, alive = type(results)._set, weakref.ref(results)

    def set_outcome(index: int, outcome: Tuple[bool, Any]) -> None:
        is_stop = not outcome[0] and isinstance(outcome[1], StopIteration)
        plain(alive(), index, (False, _error_for(outcome[1])) if is_stop else outcome)
    results._set = set_outcome
'''

_MODULES["holdfast_worker.supervisor"] = 2053, r'''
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
'''

_MODULES["holdfast_worker.tasks"] = 2179, r'''
"""What a pool sends with the function of a task, and how a worker runs that."""
# mypy: ignore-errors
import functools
import io
import pickle
import secrets
import sys
import types
from multiprocessing import managers, pool

from .base import Worker
from .pickles import Reader, imported

MOST_PROGRAMS = 100  # whose functions a process keeps, if they were sent along
_initialized = set()
_counts = {}


def initialized(number, initializer, initargs, function, args, named):
    """Runs a task of a pool that has an initializer."""
    initialize(_initialized, number, initializer, initargs)
    return function(*args, **named)


def counted(number, most, function, args, named):
    """Runs a task of a pool that has maxtasksperchild. After so many, another process takes the place of this one."""
    _counts[number] = _counts.get(number, 0) + 1
    if _counts[number] >= most:
        Worker.here.make_room()
    return function(*args, **named)


@functools.lru_cache(maxsize=MOST_PROGRAMS)
def opened_code(code):
    """The initializer and the function share their global variables, also from one task to the next.

    @return what was sent, and the pools whose initializers have run there: both are forgotten together"""
    return imported(code), set()


def initialize(done: set, number: str, initializer, initargs: tuple) -> None:
    if initializer is not None and number not in done:
        initializer(*initargs)
        done.add(number)


def sent(code, number, initargs, chunk, args, named):
    """Runs a task whose function, and that of the initializer, were sent along. @param chunk: how map() calls them"""
    (initializer, function), done = opened_code(code)
    initialize(done, number, initializer, initargs)
    return chunk(((function,) + args[0][1:])) if chunk else function(*args, **named)


def sent_in_parts(code: bytes, number: str, task: bytes, proxies: list):
    """Runs a task that has functions or classes of the program anywhere in it; see Parts."""
    return ready_parts(code, number, task, proxies)()


def ready_parts(code: bytes, number: str, task: bytes, proxies: list):
    things, done = opened_code(code)

    class PartsReader(Reader):
        def find_class(self, module, name):
            if (module, name) == ("holdfast_worker", "part"):
                return lambda is_proxy, place: (proxies if is_proxy else things)[place]
            return super().find_class(module, name)

    initializer, initargs, function, args, named = PartsReader(io.BytesIO(task)).load()

    def run():
        initialize(done, number, initializer, initargs)
        return function(*args, **named)
    return run


def ready(function, args: tuple, named: dict):
    """Opens the pickles inside a task, and returns what runs it. So a task that lacks something has not begun."""
    if function is counted:
        number, most, *task = args
        args = number, most, ready(*task), (), {}
    elif function is sent_in_parts:
        return ready_parts(*args)
    elif function is sent:
        opened_code(args[0])  # it is kept
    return lambda: function(*args, **named)


def part(is_proxy: bool, place: int):
    """Marks what Parts has taken out of a pickle. It is never called."""
    raise TypeError("only a worker can unpickle this")


initialized.__module__ = counted.__module__ = sent.__module__ = "holdfast_worker"
sent_in_parts.__module__ = part.__module__ = "holdfast_worker"


def is_of_program(function):
    """Whether no other process can import it."""
    return isinstance(function, (types.FunctionType, type)) and (
        function.__module__ == "__main__" or "<" in function.__qualname__)


class Parts(pickle.Pickler):
    """Takes a value apart. Functions and classes of the program are code, which a worker keeps. Proxies have to be seen
    by the host. The rest is data, of which each task gets a copy of its own."""

    def __init__(self, value) -> None:
        self.data, self.things, self.proxies = io.BytesIO(), [], []
        super().__init__(self.data, 4)  # the protocol that every worker reads
        self.dump(value)

    def reducer_override(self, value):
        is_proxy = isinstance(value, managers.BaseProxy) or hasattr(type(value), "_holdfast_reference")
        if not is_proxy and not is_of_program(value):
            return NotImplemented
        found = self.proxies if is_proxy else self.things
        found.append(value)
        return sys.modules["holdfast_worker"].part, (is_proxy, len(found) - 1)


class Preparation:
    """What the workers do beside running a task, as the options of its pool say."""

    def __init__(self, initializer=None, initargs=(), maxtasksperchild=None, by_value=False):
        """@param by_value: whether functions that workers cannot import are sent along"""
        if initializer is not None and not callable(initializer):
            raise TypeError("initializer must be a callable")
        if maxtasksperchild is not None and (not isinstance(maxtasksperchild, int) or maxtasksperchild <= 0):
            raise ValueError("maxtasksperchild must be a positive int or None")
        number = secrets.token_hex(8)
        self.first = initializer and (number, initializer, tuple(initargs))
        self.count = maxtasksperchild and (number, maxtasksperchild)
        self.codes = {}  # by the ids of their functions and classes
        self.dumps = None
        if by_value:
            try:
                from cloudpickle import dumps
                self.dumps = dumps
            except ImportError:
                pass  # the worker says what to do

    def of(self, function, args, named):
        """The task with that: a function and its arguments."""
        alias = sys.modules["holdfast_worker"]  # by which the worker knows the functions of this file
        number, initializer, initargs = self.first or (None, None, ())
        chunk = function if function in (pool.mapstar, pool.starmapstar) else None
        inner = args[0][0] if chunk else function
        rest = ((None,) + args[0][1:],) if chunk else args
        if self.dumps and hasattr(alias, "part") and self.needs_parts((initializer, inner), (initargs, rest, named)):
            parts = Parts((initializer, initargs, function, args, named))
            code = self.code(tuple(parts.things))
            function, args, named = alias.sent_in_parts, (code, number, parts.data.getvalue(), parts.proxies), {}
        elif self.dumps and (is_of_program(inner) or is_of_program(initializer)):
            code = self.code((initializer, inner))
            function, args, named = alias.sent, (code, number, initargs, chunk, rest, named), {}
        elif self.first:
            function, args, named = alias.initialized, self.first + (function, args, named), {}
        if self.count:
            function, args, named = alias.counted, self.count + (function, args, named), {}
        return function, args, named

    @staticmethod
    def needs_parts(functions: tuple, arguments: tuple) -> bool:
        """Whether a task has more of the program than plain functions to call."""
        others = [each for each in functions if not isinstance(each, types.FunctionType)]
        return bool(Parts((others, arguments)).things)

    def code(self, things: tuple) -> bytes:
        key = tuple(map(id, things))
        if key not in self.codes:
            if len(self.codes) >= MOST_PROGRAMS:
                self.codes.clear()
            self.codes[key] = things, self.dumps(things)  # while they are kept, nothing else gets their ids
        return self.codes[key][1]
'''

_MODULES["holdfast_worker.threads"] = 2356, r'''
"""A thread for each caller, as in CPython's manager server. An RLock or a database connection depends on that."""
# mypy: ignore-errors
import queue
import threading

PER_CALLER = "@caller:"  # ends the id of an object. A stand-in adds its own key, and ".CALLER" if calls may overlap
MOST_IDLE_CALLERS = 256  # nobody says when a caller has ended, so the thread that was idle for longest ends


class CallerThreads:
    def __init__(self) -> None:
        self._lock, self._idle, self._most = threading.Lock(), {}, MOST_IDLE_CALLERS

    def run(self, caller: str, work: object) -> None:
        """Returns when the work is done. If the caller has given up a call that still runs, it gets a new thread."""
        with self._lock:
            jobs = self._idle.pop(caller, None)
        if jobs is None:
            jobs = queue.SimpleQueue()
            threading.Thread(target=self._serve, args=(jobs,), daemon=True).start()
        done = queue.SimpleQueue()
        jobs.put((work, done))
        error = done.get()
        with self._lock:
            if self._idle.setdefault(caller, jobs) is not jobs:
                jobs.put(None)
            self._trim()
        if error is not None:
            raise error

    def close(self) -> None:
        with self._lock:
            self._most = 0
            self._trim()

    def _trim(self) -> None:
        while len(self._idle) > self._most:
            self._idle.pop(next(iter(self._idle))).put(None)

    @staticmethod
    def _serve(jobs: queue.SimpleQueue) -> None:
        for work, done in iter(jobs.get, None):
            try:
                work()
                done.put(None)
            except BaseException as error:
                done.put(error)
            del work  # keeps nothing alive while it waits
'''

_MODULES["holdfast_worker.turns"] = 2407, r'''
"""Runs the methods of an object one at a time, unless its class is safe for threads or its calls would deadlock."""
import contextlib
import logging
import sys
import threading
import time
import uuid
from multiprocessing import managers
from types import SimpleNamespace
from typing import Any, Callable, Dict, Iterator, List, NamedTuple, Optional, Set, Tuple, Union

from .deadlocks import is_stuck
from .garbage import REST_FACTOR
from .waits import frames_from, wait_of

LOOK_EVERY_S = 0.002
PROVE_AFTER_S = 0.1  # most waits for a thread are over by then
WARN_AFTER_S = 10.0  # and after a tenth of that if the method waits for a signal without a timeout
_THREAD_SAFE = {"threading", "_thread", "queue", "_queue", "multiprocessing.queues", "multiprocessing.synchronize",
                "concurrent.futures._base", "multiprocessing.pool"}
_NO_NAMESPACE: Any = SimpleNamespace(bytes=b"")
Method = Tuple[type, str]
Place = Tuple[Tuple[object, int], ...]  # the code and the line of each frame


def key_called_by(thread: int) -> str:
    """The host's key of the object whose proxy this thread is calling; empty if there is none."""
    for frame in frames_from(sys._current_frames().get(thread)):
        if frame.f_code is managers.BaseProxy._callmethod.__code__:
            return str(uuid.uuid3(_NO_NAMESPACE, frame.f_locals["self"]._token.id))
    return ""


def waits_for_signal(thread: int, is_timed: bool) -> bool:
    """Whether this thread waits at a lock, an event, a queue or the like, and not for work that it has begun."""
    frame: Any = sys._current_frames().get(thread)
    wait = wait_of(thread, frame)
    if wait is None or wait.is_timed != is_timed:
        return False
    while frame.f_back and frame.f_globals.get("__name__") in ("threading", "queue") \
            and frame.f_code not in (threading.Thread.start.__code__, threading.Thread.join.__code__):
        frame = frame.f_back
    return frame.f_globals.get("__name__") not in _THREAD_SAFE


def place_of_wait(thread: int, is_timed: bool) -> Optional[Place]:
    """Where this thread waits with or without a timeout; None if it does not."""
    top = sys._current_frames().get(thread)
    wait = wait_of(thread, top)
    if wait is None or wait.is_timed != is_timed:
        return None
    return tuple((each.f_code, each.f_lineno) for each in frames_from(top))


def is_thread_safe(method: Method) -> bool:
    owner = next((each for each in method[0].__mro__ if method[1] in vars(each)), object)
    return getattr(method[0], "_concurrent_", owner.__module__ in _THREAD_SAFE) is True


class Refusal(NamedTuple):
    """Why a call does not get its turn."""

    reason: str

    def __bool__(self) -> bool:
        return False


GIVEN_UP = Refusal("the call did not run, because its caller has given up")


class Blockers:
    """Warns once of each method that keeps other calls out for long. Has a thread only while methods run."""

    def __init__(self) -> None:
        self._lock, self._looks = threading.Lock(), False
        self._running: Dict[object, Tuple[Method, int, float]] = {}  # with its thread, and since when
        self._told: Set[Method] = set()

    @contextlib.contextmanager
    def watching(self, method: Method, thread: Optional[int] = None) -> Iterator[None]:
        """@param thread: that runs the method, if it is not this one"""
        call = object()
        with self._lock:
            if not self._looks:
                threading.Thread(target=self._look, name="holdfast-blockers", daemon=True).start()
            self._looks, self._running[call] = True, (method, thread or threading.get_ident(), time.monotonic())
        try:
            yield
        finally:
            with self._lock:
                del self._running[call]

    def _look(self) -> None:
        looks = True
        while looks:
            time.sleep(WARN_AFTER_S / 20)
            with self._lock:
                running = [each for each in self._running.values() if each[0] not in self._told]
                looks = self._looks = bool(self._running)
            for method, thread, since in running:
                if time.monotonic() > since + WARN_AFTER_S / 10 and waits_for_signal(thread, is_timed=False):
                    self.warn(method, "waits for a signal without a timeout")
                elif time.monotonic() > since + WARN_AFTER_S:
                    self.warn(method, "has run for %g s" % WARN_AFTER_S)

    def warn(self, method: Method, what: str) -> None:
        with self._lock:
            if method in self._told:
                return
            self._told.add(method)
        logging.getLogger("holdfast").warning(
            "%s.%s() %s, and other calls of its object wait until it returns. If it waits for one of them, set "
            "_concurrent_ = True in the class, which must then be safe for threads. That helps only an unnamed object "
            "of a registered class whose callers use Python without asyncio. Otherwise, let the caller wait at a "
            "shared Queue or Event", method[0].__name__, method[1], what)


class _Turn:
    def __init__(self, call: object, method: Method, ident: str) -> None:
        self.call, self.method, self.ident, self.thread = call, method, ident, threading.get_ident()
        self.moved = threading.Event()  # to one of the first two places of its line, or out of it
        self.refusal = GIVEN_UP  # if it is out


class Turns:
    def __init__(self, blockers: Blockers, only_entry: Callable[[str], object] = lambda ident: None) -> None:
        """@param only_entry: what the worker keeps for an object; None if the object has several lines of calls"""
        self._lock, self._blockers, self._only_entry = threading.Lock(), blockers, only_entry
        self._deadlocks: Dict[str, Set[Tuple[Place, bool]]] = {}  # proved, by the id of their object; if timed
        self._rests: Dict[str, float] = {}  # until when, after a proof for that object has failed
        self._lines: Dict[str, List[_Turn]] = {}  # by object; the first call of each runs

    @contextlib.contextmanager
    def taken(self, key: str, call: object, method: Method, ident: str = "") -> Iterator[Union[bool, Refusal]]:
        """Waits for the turn. Gives True, or else why the call must not run."""
        if is_thread_safe(method):
            yield True
            return
        turn = _Turn(call, method, ident)
        with self._lock:
            self._lines.setdefault(key, []).append(turn)
        try:
            yield self._reached(key, turn) or turn.refusal
        finally:
            self._leave(key, turn)

    def give_up(self, call: object) -> None:
        with self._lock:
            found = [(key, turn) for key, line in self._lines.items() for turn in line if turn.call == call]
        for key, turn in found:
            self._leave(key, turn)

    def forget(self, ident: str) -> None:
        self._deadlocks.pop(ident, None)
        self._rests.pop(ident, None)

    def _reached(self, key: str, turn: _Turn) -> bool:
        while True:
            with self._lock:
                line = self._lines.get(key, [])
                if turn not in line or turn is line[0]:
                    return turn in line
                running: Optional[_Turn] = line[0] if turn is line[1] else None
                turn.moved.clear()
            if running is None:
                turn.moved.wait()
            else:
                with self._blockers.watching(running.method, running.thread):
                    self._wait_behind(key, running, turn)

    def _wait_behind(self, key: str, running: _Turn, turn: _Turn) -> None:
        prove_at = time.monotonic() + PROVE_AFTER_S
        while not turn.moved.wait(LOOK_EVERY_S):
            # A wait with a timeout may be for a caller, or a pause in the middle of an update. The class has to say.
            is_timed = not hasattr(running.method[0], "_concurrent_") and waits_for_signal(running.thread, True)
            place = place_of_wait(running.thread, is_timed)
            # A program that has got past a deadlock cannot rely on the turn there, so one proof is enough.
            is_proved = (place, is_timed) in self._deadlocks.get(running.ident, ())
            if is_proved and is_timed:
                turn.refusal = Refusal(
                    "%s() did not run: %s.%s() waits with a timeout for a signal that only another call can give. Set "
                    "_concurrent_ = True in the class to let calls overlap, or _concurrent_ = False to let them wait"
                    % (turn.method[1], running.method[0].__name__, running.method[1]))
                self._leave(key, turn)
            elif is_proved or self._waits_for_itself(key, running):
                self._leave(key, running)
            elif place is None:
                prove_at = time.monotonic() + PROVE_AFTER_S
            else:
                if is_timed:  # without a proof, it would time out without a hint
                    self._blockers.warn(running.method, "waits for a signal with a timeout")
                if time.monotonic() > max(prove_at, self._rests.get(running.ident, 0)):
                    self._prove(running, turn, place, is_timed)

    def _prove(self, running: _Turn, turn: _Turn, place: Place, is_timed: bool) -> None:
        ident, began = running.ident, time.thread_time()
        entry = self._only_entry(ident)
        is_proved = entry is not None and is_stuck(running.thread, entry, turn.moved.is_set)
        if entry is None or self._only_entry(ident) is not entry:
            return
        if is_proved and not turn.moved.is_set() and place_of_wait(running.thread, is_timed) == place:
            self._deadlocks.setdefault(ident, set()).add((place, is_timed))
        else:
            self._rests[ident] = time.monotonic() + REST_FACTOR * (time.thread_time() - began)

    def _waits_for_itself(self, key: str, running: _Turn) -> bool:
        """Whether it is calling its own object, directly or through other objects of this process."""
        with self._lock:
            seen = set()
            while (called := key_called_by(running.thread)) in self._lines and called not in seen:
                seen.add(called)
                running = self._lines[called][0]
        return key in seen

    def _leave(self, key: str, turn: _Turn) -> None:
        with self._lock:
            line = self._lines.get(key, [])
            if turn in line:
                place = line.index(turn)
                del line[place]
                for each in (turn, *line[place:2]):
                    each.moved.set()
                if not line:
                    del self._lines[key]
'''

_MODULES["holdfast_worker.waits"] = 2635, r'''
"""Reads from a thread's frames at which primitive it waits. Runs no code of the program, and knows only plain cases."""
import collections
import dis
import functools
import inspect
import queue
import threading
import types
from typing import Any, Iterator, List, NamedTuple, Optional, Tuple

_LOCK, _RLOCK = type(threading.Lock()), type(threading.RLock())
NATIVE: Tuple[type, ...] = (_LOCK, _RLOCK, queue.SimpleQueue)  # a thread waits at these without a frame of theirs
WAITING_METHODS = ("acquire", "__enter__", "get")
_CALLS = ("CALL", "PRECALL", "CALL_METHOD", "CALL_FUNCTION", "CALL_KW", "CALL_FUNCTION_KW")
_UNKNOWN = object()
Expression = Tuple[Any, ...]  # ("constant", value), ("name", name), ("attribute", owner, name) or ("item", owner, key)


class Wait(NamedTuple):
    primitive: object  # only code that can reach this object can end the wait early
    is_timed: bool


def frames_from(frame: Any) -> Iterator[Any]:
    while frame is not None:
        yield frame
        frame = frame.f_back


def wait_of(thread: int, frame: Any) -> Optional[Wait]:
    """None if the thread runs, has been woken, or waits in another way. @param frame: its innermost one"""
    if frame is None:
        return None
    if frame.f_code is threading.Condition.wait.__code__:  # also of an Event, a Queue, a Barrier, a Future and so on
        names = frame.f_locals
        waiter = names.get("waiter")
        return Wait(waiter, names["timeout"] is not None) if waiter in names["self"]._waiters else None
    call = _call_at(frame.f_code, frame.f_lasti)
    method: Any = _value(call[0], frame) if call else None
    if not call or not issubclass(type(method), types.BuiltinMethodType) or method.__name__ not in WAITING_METHODS \
            or not _is_closed(method.__self__, thread):
        return None
    values, keywords = [_value(each, frame) for each in call[1]], call[2]
    given = dict(zip([*("block", "timeout")[:len(values) - len(keywords)], *keywords], values))
    blocks, timeout = given.get("block", given.get("blocking", True)), given.get("timeout")
    if blocks is not True or type(timeout) not in (type(None), int, float):
        return None
    return Wait(method.__self__, timeout not in (None, -1))


def _is_closed(primitive: Any, thread: int) -> bool:
    if type(primitive) is _RLOCK:
        return repr(primitive).startswith("<locked") and "owner=%d " % thread not in repr(primitive)
    return type(primitive) is _LOCK and primitive.locked() or type(primitive) is queue.SimpleQueue and primitive.empty()


def _value(expression: Expression, frame: Any) -> Any:
    kind, first = expression[:2]
    if kind == "constant":
        return first
    if kind == "name":
        return frame.f_locals.get(first, frame.f_globals.get(first, _UNKNOWN))
    owner = _value(first, frame)
    if kind == "item":
        key = _value(expression[2], frame)
        if type(owner) in (list, tuple) and type(key) is int:
            return next(iter(owner[key:]), _UNKNOWN)
        is_plain = type(owner) in (dict, collections.defaultdict) and type(key) in (str, int, bytes)
        return owner.get(key, _UNKNOWN) if is_plain else _UNKNOWN
    found = inspect.getattr_static(owner, expression[2], _UNKNOWN)
    if type(owner) in NATIVE or type(found) is types.MemberDescriptorType:
        return getattr(owner, expression[2], _UNKNOWN)
    return found


@functools.lru_cache(maxsize=1_000)
def _call_at(code: types.CodeType, offset: int) -> Optional[Tuple[Expression, List[Expression], Tuple[str, ...]]]:
    """The function, the arguments and the keywords of the call or the `with` at this place, if they are plain."""
    steps = [each for each in dis.get_instructions(code) if each.offset <= offset]
    stack: List[Expression] = []  # the top of the real one
    keywords: Tuple[str, ...] = ()
    before = ""
    for step in steps:
        name = step.opname
        if step.is_jump_target:
            stack.clear()
        if step is steps[-1]:
            break
        if name == "KW_NAMES":
            keywords = code.co_consts[step.arg or 0]
        elif name == "SWAP" and before == "LOAD_SPECIAL":  # from Python 3.14 on, `with` puts its __exit__ away
            continue
        elif name not in ("PUSH_NULL", "PRECALL", "NOP", "EXTENDED_ARG"):
            keywords = ()
            _imitate(step, stack)
        before = name
    if not stack:
        return None
    if name in ("SETUP_WITH", "BEFORE_WITH"):
        return ("attribute", stack[-1], "__enter__"), [], ()
    if name in ("CALL_KW", "CALL_FUNCTION_KW"):
        keywords = stack.pop()[1]
    count = steps[-1].arg or 0
    return (stack[-count - 1], stack[len(stack) - count:], keywords) if name in _CALLS and len(stack) > count else None


def _imitate(step: dis.Instruction, stack: List[Expression]) -> None:
    name = step.opname
    if name in ("LOAD_CONST", "LOAD_SMALL_INT", "LOAD_COMMON_CONSTANT"):
        stack.append(("constant", step.argval))
    elif name.startswith("LOAD_FAST") or name in ("LOAD_DEREF", "LOAD_GLOBAL"):
        stack += [("name", each) for each in (step.argval if type(step.argval) is tuple else [step.argval])]
    elif name == "STORE_FAST_LOAD_FAST":
        stack[:] = [("name", step.argval[1])]
    elif name == "COPY" and step.arg == 1 and stack:
        stack.append(stack[-1])
    elif name == "LOAD_SPECIAL" and step.argrepr == "__exit__" and stack:
        stack.pop()
    elif name in ("LOAD_ATTR", "LOAD_METHOD", "LOAD_SPECIAL") and stack:
        stack[-1] = "attribute", stack[-1], step.argrepr if name == "LOAD_SPECIAL" else step.argval
    elif (name == "BINARY_SUBSCR" or name == "BINARY_OP" and step.argrepr == "[]") and len(stack) > 1:
        stack[-2:] = [("item", *stack[-2:])]
    else:
        stack.clear()
'''

_MODULES["holdfast_worker.backoff"] = 2762, r'''
"""Exponential backoff. worker.py carries this module, so it needs only Python 3.8, and nothing else of the package."""
import math


def backoff_pause(first: float, longest: float, earlier: int) -> float:
    """The pause between two attempts: `first`, doubled for each earlier pause, and at most `longest`."""
    try:
        return min(longest, math.ldexp(first, earlier))
    except OverflowError:
        return longest
'''


class _Carried:
    """Imports those as the package holdfast_worker. The name "workers" stays free for the modules of the program."""

    program = os.path.abspath(__file__)

    def find_spec(self, name: str, *_: object) -> object:
        return importlib.machinery.ModuleSpec(name, self, is_package="." not in name) if name in _MODULES else None

    def create_module(self, spec: object) -> None:
        """The usual one will do."""

    def exec_module(self, module: object) -> None:
        line, source = _MODULES[module.__name__]
        exec(compile("\n" * (line - 1) + source, self.program, "exec"), vars(module))  # tracebacks show these lines


if __package__ == "holdfast":
    from .workers import *
else:
    _namesake = sys.modules.pop(__name__) if __name__ == "holdfast_worker" else None  # a copy may have that name
    sys.meta_path.insert(0, _Carried())
    from holdfast_worker import *
    if _namesake:
        sys.modules[__name__] = _namesake


def give_up(error: Exception) -> None:
    os._exit(UNUSABLE)


def actors_of(module: str, name: str, host: Host, bridge):
    """The installed client may be older than this file. @param bridge: the options for it, if it is used"""
    client = importlib.import_module("holdfast.actor_worker")
    if bridge and hasattr(client, "over_bridge"):
        return client.over_bridge(module, name, host.authkey, **bridge)
    if bridge and (bridge.keys() - {"idle"} != {"at", "user"} or "," in bridge["at"]):
        raise ValueError("the package holdfast of %s is too old for these options; upgrade it" % sys.executable)
    return client.of_module(module, name, host, bridge and bridge["user"])


def start_actors(spec: str, name: str, host: Host, bridge, failed=give_up):
    """The worker for the actors of the module, when it is attached; None if there are none."""
    module, actors = spec.partition(":")[0], None
    try:
        if "holdfast.actors" in sys.modules:
            actors = actors_of(module, name, host, bridge)
        if actors is not None:
            actors.start()
        elif bridge:
            raise ValueError("over the bridge it runs only actors, and no class of %s extends holdfast.Actor. For "
                             "other code, give the address of one Python listener, without --user or --trust" % module)
    except Exception as error:
        say("holdfast worker %s ends: %s: %s" % (name, type(error).__name__, error))
        failed(error)
    return actors


def tell_if_empty(spec: str, *offers: object) -> None:
    if not any(offers):
        say("holdfast worker: " + without_offers(spec))


def run_only_actors(actors, name: str) -> None:
    stops = queue.SimpleQueue()
    handle_here(signal.SIGTERM, lambda: stops.put(None))
    say("READY " + name, to=1)
    stops.get()
    actors.leave()
    sys.stdout.flush()
    os._exit(0)


def run_for_development(about: tuple, name: str) -> None:
    """What started() spreads over several processes."""
    _, spec, _, at, authkey, _, bridge = about[:7]
    take_terminal(int(sys.argv.pop()))
    host, sources = Host(at, authkey), Sources()
    try:
        registry, classes, alone, functions = code_of(host, spec)
    except Exception as error:
        traceback.print_exc()
        sources.await_fix(error)
    sources.look()
    show_logs(getattr(sys.modules.get("holdfast.actors"), "log_filter", None))
    actors = start_actors(spec, name, host, bridge, sources.await_fix)
    if bridge:
        sources.finish = actors.leave
        run_only_actors(actors, name)
    tell_if_empty(spec, actors, classes, functions)
    worker = OneProcess(Objects(host, name, registry, classes, alone), functions)
    worker.objects.actors, sources.finish = actors, worker.finish
    threading.Thread(target=lend, args=(worker, lambda: start(("functions",) + about[1:])), daemon=True).start()
    worker.leave_on_signal()
    worker.run(lambda: say("READY " + name, to=1))


def started():
    """The main function of a process that supervise() has started."""
    about = kind, spec, title, at, authkey, sys.path[:], bridge, *more = pickle.load(sys.stdin.buffer)
    is_first, latches = more if len(more) == 2 else (False, {})
    handle_here(signal.SIGINT, lambda: None)  # Ctrl-C ends the parent, and that ends this process
    end_with_input(take_input())
    allow_many_connections()
    name = "%s-%d" % (title, os.getpid())
    sys.modules["__main__"] = Script("__main__")
    if kind == "dev":
        run_for_development(about, name)
    skip_breakpoints()
    attached = announcer(latches, kind, name)
    try:
        host = Host(at, authkey)
        registry, classes, alone, functions = code_of(host, spec) if spec else ({}, {}, (), {})
    except Exception:
        traceback.print_exc()
        os._exit(UNUSABLE)
    if bridge:
        run_only_actors(start_actors(spec, name, host, bridge), name)
    elif kind == "objects":
        worker = Objects(host, name, registry, classes, alone)
        worker.actors = start_actors(spec, name, host, None)
        if is_first:
            tell_if_empty(spec, worker.actors, classes, functions)
    else:
        worker = Functions(host, name, functions)
        threading.Thread(target=lend, args=(worker, lambda: start(about)), daemon=True).start()
    worker.leave_on_signal()
    worker.run(attached)


def attach(manager, at, processes=None):
    """Serves what a manager has registered, in place of manager.get_server().serve_forever().

    Pools run their tasks in so many other processes; None means one for each processor."""
    name, authkey = type(manager).__name__, trimmed(bytes(manager._authkey))
    functions = ("functions", None, name, at, authkey, sys.path, None)
    threading.Thread(target=supervise, args=([functions] * (processes or usable_processors()),), daemon=True).start()
    registry, classes = of_manager(type(manager))
    host = Host(at, authkey)
    Objects(host, "%s-%d" % (name, os.getpid()), with_pool(host, registry), classes, ()).run(lambda: None)


def bridge_of(options: argparse.Namespace, parser: argparse.ArgumentParser):
    """The options for the bridge that were given; None if the worker uses the Python listener."""
    files = {name: os.path.abspath(getattr(options, name)) for name in ("trust", "certificate", "certificate_key")
             if getattr(options, name) is not None}
    if files and len(files) < 3 and list(files) != ["trust"]:
        parser.error("--certificate and --certificate-key: give both, and --trust as well")
    if options.idle is not None and not 1 <= options.idle <= 86_400:
        parser.error("--idle: use a number of seconds from 1 to 86400")
    given = dict(files, **{name: getattr(options, name) for name in ("user", "idle") if getattr(options, name)})
    at = options.at or "127.0.0.1:7870"
    debugged = {"idle": 86_400} if options.dev else {}  # a debugger may stop the process for long
    return {**debugged, **given, "at": at} if given or options.bridge or "," in at else None


def processes_for(options: argparse.Namespace, authkey: bytes, path: list, bridge) -> list:
    """What started() gets in each process."""
    at = bridge["at"].split(",")[0] if bridge else options.at or "127.0.0.1:7871"
    about = (options.code, options.name or options.code, at, authkey, path, bridge)
    # what a manager class returns may be one object for all clients, so one process has it
    count = usable_processors() if options.processes is None else options.processes
    kinds = ["objects"] * (1 if ":" in options.code else count) + ["functions"] * (0 if bridge else count)
    kinds = ["dev"] if options.dev else kinds
    latches = latches_for(kinds)
    return [(kind,) + about + (number == 0, latches) for number, kind in enumerate(kinds)]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("code", metavar="MODULE[:MANAGER]", help="what to offer")
    parser.add_argument("--at", metavar="HOST:PORT", help="the host's Python listener (default: 127.0.0.1:7871), or "
                        "its bridge (with --bridge, default: 127.0.0.1:7870), or several bridges, separated by commas")
    parser.add_argument("--bridge", action="store_true", help="connect to the bridge, and run only the actors and "
                        "their tasks. Implied by --user, --trust, --idle, and the address of a bridge in --at")
    parser.add_argument("--user", metavar="NAME", help="connect as this user; the key must be the user's")
    parser.add_argument("--trust", metavar="FILE", help="use TLS and trust the certificates in this PEM file")
    parser.add_argument("--certificate", metavar="FILE", help="the client certificate chain, a PEM file")
    parser.add_argument("--certificate-key", metavar="FILE", help="the private key of the certificate, a PEM file")
    parser.add_argument("--authkey-file", metavar="FILE",
                        help="the host's key (default: the variable HOLDFAST_AUTHKEY, else data/authkey)")
    parser.add_argument("--name", help="as others see these workers (default: the code)")
    parser.add_argument("--processes", metavar="N", type=int,
                        help="how many run functions, and how many have objects (default: one for each processor)")
    parser.add_argument("--grace", metavar="SECONDS", type=float, default=30,
                        help="how long calls may still run after SIGTERM or Ctrl-C (default: %(default)s)")
    parser.add_argument("--idle", metavar="SECONDS", type=float,
                        help="a process that is frozen for so long loses its calls to the others (default: 15)")
    parser.add_argument("--dev", action="store_true", help="run everything in one process that has the terminal for "
                        "breakpoint(), shows logs, and reloads when a source file changes")
    parser.add_argument("--end-with-input", action="store_true", help=argparse.SUPPRESS)
    try:
        options = parser.parse_args(with_option_files(sys.argv[1:]))
    except BadOptionFile as error:
        parser.error(str(error))
    except (OSError, ValueError) as error:
        parser.error("cannot read a file of options: %s; check the name after the @" % error)
    if sys.version_info < (3, 8):  # or its processes would fail, and be replaced, without end
        parser.exit(UNUSABLE, "holdfast worker: this is Python %d.%d; use 3.8 or later\n" % sys.version_info[:2])
    if options.dev and (options.processes is not None or os.name != "posix"):
        parser.error("--dev has one process, and needs Linux or macOS; leave out --processes, or --dev")
    try:
        authkey = key_of(options.authkey_file)
    except OSError as error:
        parser.error("--authkey-file: %s" % error)
    if options.end_with_input:
        (end_with_parent if options.dev else end_with_input)()
    path = [os.getcwd()] + sys.path[1:]
    module = options.code.split(":")[0].split(".")[0]
    if not module or module not in sys.modules and importlib.machinery.PathFinder.find_spec(module, path) is None:
        parser.exit(UNUSABLE, "holdfast worker: there is no module '%s' in this directory or on the PYTHONPATH\n"
                    % module)
    bridge, stop = bridge_of(options, parser), Stop(options.grace, options.end_with_input)
    at_bridge = watch_for_bridge(options.at) if options.at and not bridge else None
    supervise(processes_for(options, authkey, path, bridge), stop, at_bridge)
    if stop.deadline is None:
        say("holdfast worker: %s is a bridge, so this worker runs only actors and their tasks" % options.at)
        options.bridge = True
        supervise(processes_for(options, authkey, path, bridge_of(options, parser)), stop)


if __name__ == "__main__":
    if sys.argv[1:2] == [STARTED]:
        started()
    main()
