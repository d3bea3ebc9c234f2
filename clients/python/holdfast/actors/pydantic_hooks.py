"""Lets pydantic, and therefore FastAPI, write the copy of an actor as JSON. Only pydantic calls this code."""
import dataclasses
import functools
import importlib
import sys
from typing import Any, Callable, Dict

from .data.state_forms import values_of
from .data.values import Writer, attributes
from .entries import declared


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
    return None if actor is None or dataclasses.is_dataclass(kind) else _serializer_of(kind)


@functools.lru_cache(maxsize=1024)
def _serializer_of(kind: Any) -> Any:
    return importlib.import_module("pydantic").TypeAdapter(kind).serializer


def _schema_of(kind: Any, source: Any, handler: Any) -> Any:
    core = importlib.import_module("pydantic_core.core_schema")
    own = handler(source) if dataclasses.is_dataclass(kind) else instance_schema(kind)
    try:
        if dataclasses.is_dataclass(kind) and not declared(kind):
            return own
        hints = attributes(kind)
    except (NameError, TypeError):  # an annotation names a class that is defined later
        return own if dataclasses.is_dataclass(kind) else written_as(own, values_of, None)
    fields, foreign = {}, {}
    for name, hint in hints.items():
        try:
            fields[name] = core.typed_dict_field(handler.generate_schema(hint))
        except importlib.import_module("pydantic").PydanticUserError:  # such as a class with a registered conversion
            fields[name], foreign[name] = core.typed_dict_field(core.any_schema()), hint

    def parts_of(actor: Any) -> Dict[str, Any]:
        return {name: Writer().write(value, foreign[name]) if name in foreign else value
                for name, value in values_of(actor).items() if name in fields}
    return written_as(own, parts_of, core.typed_dict_schema(fields))


def instance_schema(kind: type) -> Any:
    """Accepts only instances. Outside JSON, its serializer returns them as they are, and looks for no hook."""
    core = importlib.import_module("pydantic_core.core_schema")
    return core.is_instance_schema(kind, serialization=core.to_string_ser_schema(when_used="json"))


def written_as(schema: Any, convert: Callable[[Any], Any], converted: Any) -> Any:
    """The schema with another form in JSON. @param converted: the schema of that form"""
    core = importlib.import_module("pydantic_core.core_schema")
    return core.no_info_after_validator_function(lambda value: value, schema, serialization=(
        core.plain_serializer_function_ser_schema(convert, return_schema=converted, when_used="json")))
