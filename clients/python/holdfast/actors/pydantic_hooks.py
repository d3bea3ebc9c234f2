"""Lets pydantic, and therefore FastAPI, write the copy of an actor as JSON. Only pydantic calls this code.

The program's own `json_encoders` and `fallback` come first, because they may hide a part of the state."""
import contextlib
import contextvars
import dataclasses
import functools
import importlib
import sys
import types
from typing import Any, Callable, Dict

from .data.state_forms import values_of
from .data.values import Writer, attributes
from .entries import declared

_unhooked: "contextvars.ContextVar[Any]" = contextvars.ContextVar("unhooked", default=None)
_REFUSED = object()


class _Parts(Dict[str, Any]):
    """The attributes of a state, as opposed to what a `fallback` has made of it."""


class PydanticHook:
    """A member of Actor that pydantic looks for. A class that pydantic can write by other means does not have it."""

    def __init__(self, make: Callable[[Any, Any], Any]) -> None:
        self._make = make

    def __set_name__(self, owner: Any, name: str) -> None:
        self._owner, self._name = owner, name

    def __get__(self, actor: Any, kind: Any) -> Any:
        others = super(self._owner, kind)
        is_needed = "pydantic_core" in sys.modules and not hasattr(others, self._name) and not hasattr(
            kind, "__pydantic_decorators__")
        return is_needed and self._make(actor, kind) or getattr(others, self._name)


def schema_hook(actor: Any, kind: Any) -> Any:
    """For an annotation that names the class."""
    return functools.partial(_schema_of, kind)


def serializer_hook(actor: Any, kind: Any) -> Any:
    """For an instance under an annotation such as Any or dict."""
    is_needed = actor is not None and actor is not _unhooked.get() and not dataclasses.is_dataclass(kind)
    return _serializer_of(kind) if is_needed else None


@functools.lru_cache(maxsize=1024)
def _serializer_of(kind: Any) -> Any:
    return importlib.import_module("pydantic").TypeAdapter(kind).serializer


def _schema_of(kind: Any, source: Any, handler: Any) -> Any:
    core = importlib.import_module("pydantic_core.core_schema")
    is_dataclass = dataclasses.is_dataclass(kind)
    own = handler(source) if is_dataclass else None
    try:
        if is_dataclass and not declared(kind):
            return own
        hints = attributes(kind)
    except (NameError, TypeError):  # an annotation names a class that is defined later
        return own if is_dataclass else _after_fallback(kind, values_of, core.any_schema())
    fields, foreign = {}, {}
    for name, hint in hints.items():
        try:
            fields[name] = core.typed_dict_field(handler.generate_schema(hint))
        except importlib.import_module("pydantic").PydanticUserError:  # such as a class with a registered conversion
            fields[name], foreign[name] = core.typed_dict_field(core.any_schema()), hint

    def parts_of(actor: Any) -> Dict[str, Any]:
        return {name: Writer().write(value, foreign[name]) if name in foreign else value
                for name, value in values_of(actor).items() if name in fields}
    parts = core.typed_dict_schema(fields)
    return written_as(own, parts_of, parts) if is_dataclass else _after_fallback(kind, parts_of, parts)


def _after_fallback(kind: type, convert: Callable[[Any], Any], converted: Any) -> Any:
    """As `written_as`, for a class that pydantic would otherwise pass to a `fallback`."""
    core = importlib.import_module("pydantic_core.core_schema")
    wrap = core.wrap_serializer_function_ser_schema

    def converting(value: Any, infer: Any, info: Any) -> Any:
        data = _by_fallback(value, infer) if isinstance(value, kind) else _REFUSED  # a union tries each member
        if data is not _REFUSED:
            return data
        return _Parts(convert(value)) if info.mode_is_json() else value

    either = dict(converted, serialization=wrap(lambda data, write: write(data) if isinstance(data, _Parts) else data))
    return _serialized(instance_schema(kind), wrap(
        converting, schema=core.any_schema(), return_schema=either, info_arg=True))


def _by_fallback(actor: Any, infer: Callable[[Any], Any]) -> Any:
    """_REFUSED if there is no fallback, or it refuses the class. Pydantic does not tell a serializer whether there is
    one, so this lets it write the actor without the hook."""
    twin = _twin(actor)
    hidden = _unhooked.set(twin)
    try:
        data = infer(twin)
        return _REFUSED if data is twin else data
    except TypeError:  # the usual way to refuse, as for the `default` of json.dumps
        return _REFUSED
    except importlib.import_module("pydantic_core").PydanticSerializationError as error:
        if error.__cause__ is not None:  # a serializer has failed on what the fallback returned
            raise
        return _REFUSED
    finally:
        _unhooked.reset(hidden)


def _twin(actor: Any) -> Any:
    """Pydantic would take the actor itself for a circular reference. copy.copy could run code of its class."""
    twin = object.__new__(type(actor))
    vars(twin).update(vars(actor))
    for base in type(actor).__mro__:
        for slot in vars(base).values():
            if isinstance(slot, types.MemberDescriptorType):
                with contextlib.suppress(AttributeError):  # it is not set
                    slot.__set__(twin, slot.__get__(actor))
    return twin


def instance_schema(kind: type) -> Any:
    """Accepts only instances. Outside JSON, its serializer returns them as they are, and looks for no hook."""
    core = importlib.import_module("pydantic_core.core_schema")
    return core.is_instance_schema(kind, serialization=core.to_string_ser_schema(when_used="json"))


def written_as(schema: Any, convert: Callable[[Any], Any], converted: Any) -> Any:
    """The schema with another form in JSON. @param converted: the schema of that form"""
    core = importlib.import_module("pydantic_core.core_schema")
    return _serialized(schema, core.plain_serializer_function_ser_schema(
        convert, return_schema=converted, when_used="json"))


def _serialized(schema: Any, serialization: Any) -> Any:
    """Pydantic applies `json_encoders` only to a schema that has no serialization, so the outer one has none."""
    around = importlib.import_module("pydantic_core.core_schema").no_info_after_validator_function
    return around(lambda value: value, around(lambda value: value, schema, serialization=serialization))
