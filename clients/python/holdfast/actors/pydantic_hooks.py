"""Lets pydantic, and therefore FastAPI, write the copy of an actor as JSON. Only pydantic calls this code.

The program's own `json_encoders` and `fallback` come first, and its `include` and `exclude` apply, because they may
hide a part of the state."""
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
    return _of_dataclass(kind, own, parts_of, parts) if is_dataclass else _after_fallback(kind, parts_of, parts)


def _of_dataclass(kind: type, own: Any, convert: Callable[[Any], Any], converted: Any) -> Any:
    """Pydantic's own schema would read the entries, which a copy does not have."""
    def converting(value: Any, write: Any, info: Any) -> Any:
        if not isinstance(value, kind):
            raise _unexpected()
        return write(convert(value))
    return _serialized(own, converting, converted, converted)


def _after_fallback(kind: type, convert: Callable[[Any], Any], converted: Any) -> Any:
    """For a class that pydantic would otherwise pass to a `fallback`. Outside JSON, the instance stays."""
    core = importlib.import_module("pydantic_core.core_schema")

    def converting(value: Any, write: Any, info: Any) -> Any:
        write(loan := _Loan())
        data = _by_fallback(value, loan.infer) if isinstance(value, kind) else _REFUSED  # a union tries each member
        if data is not _REFUSED:
            return data
        if not info.mode_is_json():
            return value
        if not _is_filtered(info):
            return _Parts(convert(value))
        # One by one: if a value has the wrong type, a union ignores the serializers of all that it was given.
        return {name: shown for part in convert(value).items() for name, shown in write(dict([part])).items()}

    lender = core.any_schema(serialization=core.wrap_serializer_function_ser_schema(_Loan.fill))
    some = dict(converted, total=False) if converted["type"] == "typed-dict" else converted
    members = [lender, some, core.int_schema()]  # the last never fits, but makes the union accept subclasses
    return _serialized(_instance_schema(kind), converting, core.union_schema(members), converted)


class _Loan:
    """Takes a handler that infers types out of a union. A serializer gets one handler, but `_after_fallback` needs two
    that apply `include` and `exclude`, and only a union passes these to two schemas."""

    infer: Callable[[Any], Any]

    @staticmethod
    def fill(value: Any, infer: Callable[[Any], Any]) -> None:
        if not isinstance(value, _Loan):
            raise _unexpected()
        value.infer = infer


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


def pair_schema(kind: type, pair: Any) -> Any:
    """For ActorState. Outside JSON, the instance stays unless the program has passed a filter or a `fallback`."""
    core = importlib.import_module("pydantic_core.core_schema")

    def converting(value: Any, write: Any, info: Any) -> Any:
        if not isinstance(value, tuple):
            raise _unexpected()
        return write(tuple(value)) if info.mode_is_json() or _is_filtered(info) or _has_fallback(write) else value

    pair_or_any = core.any_schema(serialization=core.wrap_serializer_function_ser_schema(
        lambda value, write: write(value) if isinstance(value, tuple) else value, schema=pair))
    return _serialized(_instance_schema(kind), converting, pair_or_any, pair)


def _has_fallback(infer: Callable[[Any], Any]) -> bool:
    """Only outside JSON, where pydantic otherwise returns an object of an unknown class as it is."""
    unknown = object()
    try:
        return infer(unknown) is not unknown
    except Exception:  # the fallback refuses it
        return True


def _is_filtered(info: Any) -> bool:
    return info.include is not None or info.exclude is not None


def _unexpected() -> Any:
    """The error that makes a union try its next member."""
    return importlib.import_module("pydantic_core").PydanticSerializationUnexpectedValue("a value of another class")


def _instance_schema(kind: type) -> Any:
    return importlib.import_module("pydantic_core.core_schema").is_instance_schema(kind)


def _serialized(schema: Any, converting: Callable[[Any, Any, Any], Any], handled: Any, shown: Any) -> Any:
    """The schema with a serializer. Pydantic applies `include` and `exclude` in the serializer's handler, and never to
    what it returns. It applies `json_encoders` only to a schema without a serializer, so the outer one has none.

    @param handled: the schema of the handler
    @param shown: the schema of the result, for OpenAPI and for `_Parts`"""
    core = importlib.import_module("pydantic_core.core_schema")
    wrap, around = core.wrap_serializer_function_ser_schema, core.no_info_after_validator_function
    either = dict(shown, serialization=wrap(lambda data, write: write(data) if isinstance(data, _Parts) else data))
    kept = core.any_schema(serialization=core.to_string_ser_schema(when_used="json"))  # outside JSON, it does nothing
    result = around(lambda data: data, kept, serialization=core.plain_serializer_function_ser_schema(
        lambda data: data, return_schema=either, when_used="json"))
    return around(lambda value: value, around(lambda value: value, schema, serialization=wrap(
        converting, schema=handled, return_schema=result, info_arg=True)))
