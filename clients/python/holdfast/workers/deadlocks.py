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
