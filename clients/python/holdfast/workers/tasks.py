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
