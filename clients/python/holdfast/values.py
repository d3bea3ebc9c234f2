"""How values travel: as pickles that are read as data, and in errors as JSON.

To read an ordinary pickle is to run it. So the host reads pickles without calling anything, and this module opens only
classes that hold plain data, unless the program asked for `instances`."""
import base64
import binascii
import builtins
import datetime
import io
import json
import pickle
import sys
from typing import Any, Callable, Dict, Optional, Tuple, Type

from . import numpy_values

PROTOCOL = 4  # which every supported Python reads and writes
PLAIN = frozenset((type(None), bool, int, float, str, bytes))  # pickled without a look at what is in them
SHORTEST_TAIL = 512  # bytes of a pickle that is sent behind the JSON of its frame; a shorter one gains nothing
_MOST_EXACT = 2 ** 53 - 1  # of JSON's numbers
Find = Callable[[str, str], Any]  # the class for a module and a name in a pickle
_text: Callable[[str], str] = json.encoder.encode_basestring_ascii  # in C, where there is such a thing

# Classes that only carry data: to make an instance, or to set its attributes, does nothing else.
_DATA: Dict[str, Tuple[str, ...]] = {
    "argparse": ("Namespace",),
    "array": ("array", "_array_reconstructor"),
    "builtins": ("set", "frozenset", "bytearray", "complex", "range", "slice", "list", "dict", "tuple", "int", "float",
                 "str", "bytes", "bool", "Ellipsis", "NotImplemented", "BaseException",
                 *(name for name, each in vars(builtins).items() if isinstance(each, type)
                   and issubclass(each, Exception) and each.__module__ == "builtins")),
    "collections": ("OrderedDict", "deque", "Counter", "defaultdict"),
    "datetime": ("datetime", "date", "time", "timedelta", "timezone"),
    "decimal": ("Decimal", "DecimalTuple"),
    "fractions": ("Fraction",),
    "ipaddress": ("IPv4Address", "IPv4Interface", "IPv4Network", "IPv6Address", "IPv6Interface", "IPv6Network"),
    "logging": ("LogRecord",),
    "os": ("stat_result", "terminal_size"),
    "pathlib": ("PosixPath", "PurePosixPath", "PureWindowsPath", "WindowsPath"),
    "pathlib._local": ("PosixPath", "PurePosixPath", "PureWindowsPath", "WindowsPath"),
    "pydantic_core._pydantic_core": ("MultiHostUrl", "TzInfo", "Url"),  # each datetime that it parses has a TzInfo
    "threading": ("BrokenBarrierError",),
    "time": ("struct_time",),
    "types": ("SimpleNamespace",),
    "urllib.parse": ("DefragResult", "ParseResult", "SplitResult"),
    "uuid": ("UUID", "SafeUUID"),
    "zoneinfo": ("ZoneInfo",),  # which reads only the system's files of time zones
}


class Getattr:
    """Stands for getattr in one pickle, in which a time zone finds the method that makes it."""

    __slots__ = ("was_called",)

    def __init__(self) -> None:
        self.was_called = False

    def __call__(self, owner: Any, name: str) -> Any:
        zoneinfo = sys.modules.get("zoneinfo")
        if name != "_unpickle" or zoneinfo is None or owner is not zoneinfo.ZoneInfo:
            raise _refusal("builtins", "getattr")
        self.was_called = True
        return owner._unpickle


def _checked(value: Any, finder: Any) -> Any:
    """Refuses a value that has getattr itself: its reader would get the stand-in."""
    if finder.getattr is not None and not finder.getattr.was_called:
        raise _refusal("builtins", "getattr")
    return value


def _refusal(module: str, name: str) -> pickle.UnpicklingError:
    return pickle.UnpicklingError(
        "the value has an instance of %s.%s, which is not plain data. To unpickle it, which runs code of that "
        "class, use Manager(…, instances=True); do so only if you trust everybody who has the host's key"
        % (module, name))


class _HasNumpy(Exception):
    """The pickle needs the slower reader."""


class Reference:
    """Which object a proxy stands for."""

    __slots__ = ("type", "name", "incarnation")

    def __init__(self, type: str, name: str, incarnation: int) -> None:
        self.type, self.name, self.incarnation = type, name, incarnation

    def _holdfast_reference(self) -> "Reference":
        return self

    def __repr__(self) -> str:
        return "Reference(%r, %r, %d)" % (self.type, self.name, self.incarnation)


def proxy(*state: Any) -> None:
    """Marks the proxies of this package in pickles. It is never called."""
    raise TypeError("unpickle this with holdfast")


class _Token:
    """Stands for multiprocessing.managers.Token, without the time to import that module."""

    typeid: str
    address: int
    id: str

    def __setstate__(self, state: Tuple[str, int, str]) -> None:
        self.typeid, self.address, self.id = state


class _Pickler(pickle.Pickler):
    """Writes proxies as references."""

    def reducer_override(self, value: Any) -> Any:
        reference = getattr(type(value), "_holdfast_reference", None)
        if reference is None:
            return NotImplemented
        from multiprocessing.managers import RebuildProxy, Token  # type: ignore[attr-defined]
        at = reference(value)
        return RebuildProxy, (proxy, Token(at.type, at.incarnation, at.name), "pickle", {})


def pickle_in(body: Dict[str, Any]) -> bytes:
    """That of an answer. It replaces its text, which would otherwise stay in memory beside the value."""
    if isinstance(body["pickle"], str):
        body["pickle"] = binascii.a2b_base64(body["pickle"])
    return body["pickle"]  # type: ignore[no-any-return]


class WithPickle(str):
    """A part of a frame whose arguments are an empty text, and their pickle.

    Join it to other parts only with +. It compares and counts as its text alone, so use `as_json` for that."""

    pickle: bytes

    def __new__(cls, text: str, data: bytes) -> "WithPickle":
        made = super().__new__(cls, text)
        made.pickle = data
        return made

    def __add__(self, after: str) -> "WithPickle":
        return WithPickle(str.__add__(self, after), self.pickle)

    def __radd__(self, before: str) -> "WithPickle":
        return WithPickle(str.__add__(before, self), self.pickle)


def encoded(arguments: Tuple[Any, ...]) -> str:
    """The arguments of a call by position, as they stand in its frame: JSON if they are simple, else a pickle."""
    parts = []
    for each in arguments:
        kind = type(each)
        if kind is int and -_MOST_EXACT <= each <= _MOST_EXACT:
            parts.append(repr(each))
        elif kind is str and len(each) < SHORTEST_TAIL and each.isascii():
            parts.append(_text(each))
        elif each is None:
            parts.append("null")
        elif each is True or each is False:
            parts.append("true" if each else "false")
        else:
            return _pickled(arguments)
    return f"[{','.join(parts)}]"


def pickled(arguments: Any) -> bytes:
    """As the host gets it."""
    if type(arguments) is tuple and PLAIN.issuperset(map(type, arguments)):
        return pickle.dumps(arguments, PROTOCOL)
    out = io.BytesIO()
    _Pickler(out, PROTOCOL).dump(arguments)
    return out.getvalue()


def _pickled(arguments: Any) -> str:
    data = pickled(arguments)
    return f'"{in_base64(data)}"' if len(data) < SHORTEST_TAIL else WithPickle('""', data)


def in_base64(data: bytes) -> str:
    return binascii.b2a_base64(data, newline=False).decode("ascii")


def as_json(arguments: Tuple[Any, ...]) -> str:
    """As `encoded`, but all in the text, for those who compare or measure it."""
    if all(type(each) is str and each.isascii() for each in arguments):
        return f"[{','.join(map(_text, arguments))}]"
    text = encoded(arguments)
    return f'"{in_base64(text.pickle)}"' if isinstance(text, WithPickle) else text


def encoded_named(arguments: Tuple[Any, ...], named: Dict[str, Any]) -> str:
    """The same with some arguments by name."""
    return _pickled({**dict(enumerate(arguments)), **named})


class Opener:
    """Reads the values of one connection.

    @param proxies: makes the proxy for a reference
    @param instances: whether instances of any class are opened, which runs their code"""

    def __init__(self, proxies: Callable[[Reference], Any], instances: bool) -> None:
        self.instances = instances
        outer = self

        def rebuild(function: Any, token: _Token, serializer: str, keywords: Any) -> Any:
            kind, star, incarnation = token.typeid.rpartition("*")
            if star:  # as a worker wrote it, in a value that the host could not take apart
                return proxies(Reference(kind, token.id, int(incarnation)))
            if function is not proxy:
                raise pickle.UnpicklingError("the value has a proxy of another manager, '%s'" % token.typeid)
            return proxies(Reference(token.typeid, token.id, token.address))

        class Reader(pickle.Unpickler):
            getattr: Optional[Getattr] = None
            others: Optional[Find] = None

            def find_class(self, module: str, name: str) -> Any:
                if module == "multiprocessing.managers" and name in ("RebuildProxy", "Token"):
                    return rebuild if name == "RebuildProxy" else _Token
                if module == __name__ and name == "proxy":
                    return proxy
                if outer.instances and self.others is None or name in _DATA.get(module, ()):
                    return super().find_class(module, name)
                if self.others is not None and not numpy_values.is_of_numpy(module, name):
                    return self.others(module, name)
                if (module, name) == ("builtins", "getattr"):
                    self.getattr = self.getattr or Getattr()
                    return self.getattr
                raise _HasNumpy if numpy_values.is_of_numpy(module, name) else _refusal(module, name)

        class PartReader(Reader):
            def persistent_load(self, origin: str) -> Any:
                return self.find_class(*origin.split(" ", 1))

        self._reader: Type[pickle.Unpickler] = Reader
        self._part_reader: Type[pickle.Unpickler] = PartReader

    def pickled(self, data: bytes) -> Any:
        try:
            return self.loads(data)
        except Exception as error:
            error.__dict__["_unopened"] = data  # the class of an actor may know what is in it
            raise

    def loads(self, data: bytes, others: Optional[Find] = None) -> Any:
        """@param others: finds the classes that are not plain data"""
        reader: Any = self._reader(io.BytesIO(data))
        reader.others = others
        try:
            return _checked(reader.load(), reader)
        except _HasNumpy:
            pass
        return _checked(self._with_numpy(data, reader).load(), reader)

    def loads_part(self, data: bytes) -> Any:
        """The same for a pickle of `unreadable`, whose persistent ids name the classes."""
        first = self._part_reader(io.BytesIO(data))
        try:
            return _checked(first.load(), first)
        except _HasNumpy:
            reader = self._with_numpy(data, first)
        reader.persistent_load = lambda origin: reader.find_class(*origin.split(" ", 1))
        return _checked(reader.load(), first)

    def _with_numpy(self, data: bytes, finder: pickle.Unpickler) -> Any:
        try:
            return numpy_values.Reader(io.BytesIO(data), finder.find_class)
        except ImportError as error:
            raise pickle.UnpicklingError("the value is of numpy, which this program lacks; install numpy") from error

    def instance(self, value: Any, kind: str = "") -> Optional[BaseException]:
        """The exception itself, which an error may have as {"$bytes": …}. None if it may or can not be opened.

        @param kind: the type of the error. Without `instances`, that decides the class"""
        try:
            opened = self.loads(from_json(value)) if value else None
        except Exception:  # whatever the class does: then the error is described instead
            return None
        if self.instances:
            return opened if isinstance(opened, BaseException) else None
        return opened if isinstance(opened, Exception) and type(opened).__name__ == kind else None


def from_json(value: Any) -> Any:
    """A value in the JSON form of the bridge's protocol."""
    if isinstance(value, list):
        return [from_json(each) for each in value]
    if not isinstance(value, dict):
        return value
    if len(value) == 1:
        (key, inner), = value.items()
        if key in _TAGS:
            return _TAGS[key](inner)
    return {key[1:] if key.startswith("$$") else key: from_json(each) for key, each in value.items()}


def _time(text: str) -> datetime.datetime:
    return datetime.datetime.fromisoformat(text[:-1] + "+00:00" if text.endswith("Z") else text)


_TAGS: Dict[str, Callable[[Any], Any]] = {
    "$tuple": lambda items: tuple(from_json(items)),
    "$set": lambda items: set(from_json(items)),
    "$frozenset": lambda items: frozenset(from_json(items)),
    "$bytes": base64.b64decode,
    "$int": int,
    "$float": float,
    "$dict": lambda entries: {from_json(key): from_json(each) for key, each in entries},
    "$datetime": _time,
    "$ref": lambda at: Reference(at["type"], at["name"], at["incarnation"]),
    "$foreign": lambda parts: {key: from_json(each) for key, each in parts.items()},
}
