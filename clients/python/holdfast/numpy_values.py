"""Opens numpy's arrays, scalars and dtypes as data.

Their own pickles are not safe: the state of a dtype can say that any bytes are pointers to objects. So no such state
reaches numpy. Each dtype is made by its constructor, which checks it, and is never changed afterwards."""
import importlib
import math
import pickle
from typing import Any, Callable, Dict, Optional, Tuple

ALIGNED = 0x80  # among the flags of a dtype
_NAMES = {("numpy", "dtype"): "dtype", ("numpy", "ndarray"): "ndarray", **{
    ("%s.%s" % (core, module), name): name.lstrip("_") for core in ("numpy.core", "numpy._core")
    for module, name in (("multiarray", "scalar"), ("multiarray", "_reconstruct"), ("numeric", "_frombuffer"))}}


def is_of_numpy(module: str, name: str) -> bool:
    """Whether Reader opens this."""
    return (module, name) in _NAMES


def _require(is_right: bool, what: str) -> None:
    if not is_right:
        raise pickle.UnpicklingError("the value has %s that numpy has not written like this" % what)


class _Unfinished:
    """A dtype whose state has not come yet."""

    __slots__ = ("code",)

    def __init__(self, code: str) -> None:
        self.code = code


class Reader(pickle._Unpickler):
    """The unpickler that is written in Python: only there the state of an instance can be intercepted.

    @param others: finds all that is not of numpy"""

    stack: Any
    memo: Any

    def __init__(self, file: Any, others: Callable[[str, str], Any]) -> None:
        super().__init__(file)
        self._others = others
        self._numpy: Any = importlib.import_module("numpy")
        self._empty: Dict[int, Any] = {}  # arrays whose state has not come yet, by their ids

    def find_class(self, module: str, name: str) -> Any:
        """Methods of this reader stand for the functions of numpy."""
        return getattr(self, "_" + _NAMES[module, name]) if is_of_numpy(module, name) else self._others(module, name)

    def _dtype(self, code: str, *ignored: Any) -> _Unfinished:
        return _Unfinished(code)

    def _ndarray(self, *ignored: Any) -> None:
        _require(False, "an array")

    def _reconstruct(self, kind: Any, *ignored: Any) -> Any:
        _require(kind == self._ndarray, "an array")
        array = self._numpy.empty(0, "b")
        self._empty[id(array)] = array
        return array

    def _scalar(self, dtype: Any, data: Any) -> Any:
        _require(isinstance(dtype, self._numpy.dtype) and type(data) is bytes and len(data) == dtype.itemsize
                 and not dtype.hasobject, "a scalar")
        if not data:
            return dtype.type("" if dtype.kind == "U" else b"")
        return self._numpy.frombuffer(bytearray(data), dtype)[0]

    def _frombuffer(self, data: Any, dtype: Any, shape: Any, order: str, axes: Any = None) -> Any:
        _require(type(data) in (bytes, bytearray) and isinstance(dtype, self._numpy.dtype), "an array")
        flat = self._numpy.frombuffer(bytearray(data), dtype)  # which refuses objects
        return flat.reshape(shape, order=order) if axes is None else flat.reshape(shape).transpose(axes)

    def _build(self) -> None:
        made, state = self.stack[-2:]
        if isinstance(made, _Unfinished):
            self.stack[-2:] = [self._finished(made.code, *state)]
            place = next((key for key in reversed(self.memo) if self.memo[key] is made), None)
            if place is not None:
                self.memo[place] = self.stack[-1]
        elif isinstance(made, (self._numpy.ndarray, self._numpy.generic, self._numpy.dtype)):
            _require(self._empty.pop(id(made), None) is made, "an array")
            _, shape, dtype, _, data = self.stack.pop()
            _require(isinstance(dtype, self._numpy.dtype) and type(data) is (list if dtype.hasobject else bytes)
                     and len(data) == math.prod(shape) * (1 if dtype.hasobject else dtype.itemsize), "an array")
            made.__setstate__(state)
        else:
            pickle._Unpickler.dispatch[pickle.BUILD[0]](self)  # type: ignore[arg-type]

    dispatch = {**pickle._Unpickler.dispatch, pickle.BUILD[0]: _build}  # type: ignore[dict-item]

    def _finished(self, code: str, version: int, order: str, repeated: Any, names: Optional[Tuple[str, ...]],
                  fields: Any, size: int, alignment: int, flags: int, metadata: Any = None) -> Any:
        dtype = self._numpy.dtype
        if repeated is not None:
            made = dtype(tuple(repeated))
        elif names is not None:
            parts = [fields[name] + (None,) for name in names]
            made = dtype({"names": list(names), "formats": [part[0] for part in parts], "itemsize": size,
                          "offsets": [part[1] for part in parts], "titles": [part[2] for part in parts]},
                         align=bool(flags & ALIGNED))
        elif code in ("M8", "m8"):
            metadata, (unit, count, *_) = metadata
            made = dtype(order + code + ("" if unit == b"generic" else "[%d%s]" % (count, unit.decode())))
        else:
            made = dtype("O" if code.startswith("O") else order + code)
        return dtype(made, metadata=metadata) if metadata else made
