"""Opens the instances in the calls of an actor, also if the manager opens no others, or their classes have moved.

Only holders of the shared key can send an instance. Without `instances=True` nothing is imported and no constructor
runs, and only the classes that the actor's own code names are opened."""
import contextlib
import copyreg
import dataclasses
import enum
import functools
import inspect
import io
import pickle
import sys
import typing
from typing import Any, Callable, Dict, Iterator, Optional, Set, Tuple

from ...errors import Failed
from ...raised import also_failed, loaded_error, members_for, rebuilt
from ...values import PROTOCOL, Find, Getattr, Opener
from .hints import hints_of, hints_of_class

Load = Callable[[Find], Any]  # opens one pickle, and finds its classes with this function


class StandIn:
    """An instance of a class that this program does not have. An annotation may still say what it becomes."""

    origin = ""
    args: Tuple[Any, ...] = ()
    state: Any = None

    def __new__(cls, *args: Any) -> "StandIn":
        made = super().__new__(cls)
        made.args = args
        return made

    def __setstate__(self, state: Any) -> None:
        self.state = state

    def __repr__(self) -> str:
        return "<%s %r>" % (self.origin, self.args if self.state is None else self.state)

    def as_data(self, kind: Any) -> Any:
        """The value of an enum, or the fields of a dataclass or a named tuple."""
        if isinstance(kind, enum.EnumMeta) and len(self.args) == 1:
            return self.args[0]
        if hasattr(kind, "_fields") and self.args:
            return self.args
        if not dataclasses.is_dataclass(kind) or self.args:
            return self
        if type(self.state) is list and len(self.state) == len(dataclasses.fields(kind)):  # frozen, and with slots
            return {field.name: each for field, each in zip(dataclasses.fields(kind), self.state)}
        return {**(self.state[0] or {}), **self.state[1]} if type(self.state) is tuple else self.state or {}

    @staticmethod
    def within(value: Any) -> Optional[str]:
        """The class of a stand-in that is somewhere in the value; None if there is none."""
        search = _Search(io.BytesIO(), PROTOCOL)
        try:
            search.dump(value)
        except Exception:  # some values can be opened, but not pickled again
            pass
        return search.found


class _Search(pickle.Pickler):
    found: Optional[str] = None

    def reducer_override(self, value: Any) -> Any:
        kind = value if isinstance(value, type) else type(value)
        if issubclass(kind, StandIn):
            self.found = kind.origin
        elif not hasattr(kind, "_holdfast_reference") and not isinstance(value, type):
            return NotImplemented
        return NotImplemented if value is int else (int, ())


def opened(load: Load, actors: Tuple[Any, ...], imports: bool) -> Any:
    """What is in a pickle that the usual reader has refused. @param imports: whether any class may be opened"""
    known = _known(actors)

    def find(module: str, name: str, as_data: bool = False) -> Any:
        if (module, name) == ("builtins", "getattr"):  # by which some versions of Python write a member of an enum
            return lambda owner, member: (owner[member] if isinstance(owner, enum.EnumMeta) else owner(member)
                                          if issubclass(owner, StandIn) else Getattr()(owner, member))
        found = _imported(module, name) if imports else None
        own = found or known.get((module, name)) or known.get(name)
        if own is None or as_data and (isinstance(own, enum.EnumMeta) or dataclasses.is_dataclass(own)):
            return stand_in(module, name)
        if as_data and hasattr(own, "_fields") and issubclass(own, tuple):
            return _tuple_or(own, stand_in(module, name))
        return found or _without_constructor(own)

    try:
        return load(find)
    except Exception:  # such as a value that its enum no longer has
        return load(functools.partial(find, as_data=True))


def stand_in(module: str, name: str) -> Any:
    return type("StandIn", (StandIn,), {"origin": module + "." + name})


def _tuple_or(kind: Any, other: Any) -> Any:
    """The pickle of a named tuple may have more or fewer fields than its class has now."""
    def new(_: Any, *args: Any) -> Any:
        try:
            return kind.__new__(kind, *args)
        except TypeError:
            return other(*args)
    return type("Maker", (), {"__new__": new})


def _imported(module: str, name: str) -> Any:
    try:
        return functools.reduce(getattr, name.split("."), __import__(module, fromlist=["_"]))
    except Exception:  # whatever the module does
        return None


def _without_constructor(kind: Any) -> Any:
    if isinstance(kind, enum.EnumMeta):
        return kind
    return type("Maker", (), {"__new__": lambda _, *args: kind.__new__(kind, *args)})


@functools.lru_cache(maxsize=None)
def _known(actors: Tuple[Any, ...]) -> Dict[Any, Any]:
    """By module and name; and by name alone if that is unique, which finds a class that has moved."""
    found: Set[Any] = set()
    for actor in actors:
        for module in _modules(actor):
            for each in list(module.values()):
                if isinstance(each, type) and (dataclasses.is_dataclass(each)
                                               or issubclass(each, (enum.Enum, tuple, Exception))):
                    _collect(each, found)
        for method in actor._methods.values():
            for hint in hints_of(method, imports=True).values():
                _collect(hint, found)
    known: Dict[Any, Any] = {}
    for each in (each for each in found if isinstance(each, type)):
        if any("__call__" in vars(base) or "__del__" in vars(base) for base in each.__mro__):
            continue  # a pickle could run these with arguments and attributes of its choice
        if issubclass(each, (enum.Enum, Exception)) or (each.__reduce__ is object.__reduce__
                                                        and each.__reduce_ex__ is object.__reduce_ex__):
            known[each.__module__, each.__qualname__] = each
            known[each.__qualname__] = None if each.__qualname__ in known else each
    return known


def _modules(actor: Any) -> Iterator[Dict[str, Any]]:
    return (vars(sys.modules[base.__module__]) for base in actor.__mro__ if base.__module__ in sys.modules
            and base.__module__ not in ("builtins", "typing", "abc", "holdfast.actors"))


def classes_in(*hints: Any) -> Set[Any]:
    """The classes that these annotations name, and those of their fields."""
    found: Set[Any] = set()
    for hint in hints:
        _collect(hint, found)
    return found


def _collect(hint: Any, found: Set[Any]) -> None:
    for each in (*typing.get_args(hint), *filter(None, [typing.get_origin(hint), getattr(hint, "__supertype__", 0)])):
        _collect(each, found)
    if type(hint).__name__ == "TypeAliasType" and hint not in found:
        found.add(hint)
        with contextlib.suppress(NameError):
            _collect(hint.__value__, found)
    if (not isinstance(hint, type) or typing.get_origin(hint) or hint in found or hint.__module__ == "builtins"
            or hasattr(hint, "use_factory") or issubclass(hint, type)):
        return
    found.add(hint)
    try:
        parts = ([each.annotation for each in hint.model_fields.values()] if hasattr(hint, "model_fields")  # pydantic
                 else list(hints_of_class(hint).values()))
    except Exception:
        parts = []
    for each in parts + (hint.__subclasses__() if dataclasses.is_dataclass(hint) else []):
        _collect(each, found)


def members_of_error(error: BaseException) -> Dict[str, Any]:
    """Its attributes, with those in slots."""
    own = {name: getattr(error, name) for name in ("args", "errno", "strerror", "filename")
           if isinstance(error, OSError) and getattr(error, name) is not None}
    own.update({name: getattr(error, name) for base in type(error).__mro__ if "__slots__" in vars(base)
                for name, each in vars(base).items() if inspect.ismemberdescriptor(each) and hasattr(error, name)})
    return {**own, **vars(error)}


def _is_public(name: str) -> bool:
    return name[:1] != "_" or name == "__notes__"


def public_members(error: BaseException) -> Dict[str, Any]:
    """Its attributes without an underscore in front, and what the properties of its class give."""
    shown = {name: each for name, each in members_of_error(error).items() if _is_public(name)}
    for name in dir(type(error)):
        if _is_public(name) and isinstance(getattr(type(error), name, None), property):
            with contextlib.suppress(Exception):  # the error itself has to arrive
                shown[name] = getattr(error, name)
    return shown


class WithAttributes:
    """Is pickled as its exception, with the attributes that can be. The usual pickle would call the constructor with
    `args`, which few constructors take."""

    def __init__(self, error: BaseException, dumps: Callable[[Any], bytes], only_public: bool) -> None:
        self._error = error
        self._state = {name: value for name, value in members_of_error(error).items()
                       if (_is_public(name) or not only_public) and _travels(value, dumps)}

    @property  # type: ignore[misc]
    def __class__(self) -> Any:  # pickle compares it with the class that it is to make
        return type(self._error)

    def __reduce_ex__(self, protocol: Any) -> Any:
        kind = type(self._error)
        if inspect.isfunction(kind.__reduce__) or inspect.isfunction(kind.__reduce_ex__):
            return self._error.__reduce_ex__(protocol)
        if inspect.isfunction(kind.__init__):
            return copyreg.__newobj__, (kind, *self._error.args), self._state or None  # type: ignore[attr-defined]
        usual: Any = self._error.__reduce__()
        _, args, *state = usual
        return kind, args, {name: value for name, value in (state[0] if state else {}).items()
                            if name in self._state or name not in vars(self._error)} or None


def _travels(value: Any, dumps: Callable[[Any], bytes]) -> bool:
    try:
        pickle.loads(dumps(value))
        return True
    except Exception:
        return False


def own_error(actor: Any, failed: Failed, opener: Opener) -> Exception:
    """The exception as its own class, if this program has that. Nothing is imported."""
    kinds = (module.get(failed.type) for module in _modules(actor))
    kind = next((each for each in kinds if isinstance(each, type) and issubclass(each, Exception)), None)
    sent = _sent(actor, failed, opener)
    plain = {name: each for name, each in vars(failed).pop("_attributes", {}).items() if name[:2] != "__"}
    if kind is None and sent is not None:
        kind = loaded_error(*sent.origin.partition(" ")[::2])
        if kind is not None:
            return _made(also_failed(kind), failed, sent, members_for(kind, failed, plain)) or failed
    return kind not in (None, Failed) and _made(kind, failed, sent, plain) or failed


def _sent(actor: Any, failed: Failed, opener: Opener) -> Optional[StandIn]:
    """The exception as the worker has pickled it."""
    data = vars(failed).pop("_pickle", None)

    def load(find: Find) -> Any:
        return opener.loads(data, lambda module, name: find(module, name) if name.rpartition(".")[2] != failed.type
                            else type("StandIn", (StandIn,), {"origin": module + " " + name}))
    try:
        sent = data and opened(load, (actor,), False)
    except Exception:  # it still has its arguments
        return None
    return sent if isinstance(sent, StandIn) else None


def _made(kind: Any, failed: Failed, sent: Optional[StandIn], more: Dict[str, Any]) -> Optional[Exception]:
    state = sent and sent.state or {}
    if not isinstance(state, dict):
        return None
    args = failed.arguments if sent is None or StandIn.within(sent.args) else sent.args
    members = {name: value for name, value in {**more, **state}.items() if not StandIn.within(value)}
    return rebuilt(kind, args, members, failed.stack)
