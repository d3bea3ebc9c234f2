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
