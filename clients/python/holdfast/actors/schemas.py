"""Describes all that a class of actors stores and takes, as the schema of docs/bridge-protocol.md."""
import collections
import collections.abc
import enum
import importlib
import marshal
import re
from typing import Any, Dict, Iterable, List

from . import is_marked_internal
from .calls import Method, new_method
from .data.defaults import fixed_default
from .data.formerly import former_names
from .data.forms import PLAIN
from .data.places import Schema
from .data.shapes import MISSING, Alias, Choice, Constants, Described, Field, Items, Pairs, Record, Scalar, Shape
from .data.shapes import is_named_tuple, is_typed_dict, serialized_by, shape_of, state_shape
from .data.values import TAG, Writer
from .entries import declared
from .tasks import Task

MOST_BYTES, DEEPEST = 256 << 10, 32  # the limits of a host
_MOST_DEFINITIONS = 2_000  # a generic class can expand without end


def schema_of(kind: Any, tasks: Iterable[Task[Any, Any]] = ()) -> Schema:
    """@raises TypeError: if a field or parameter has a mark that would be ignored"""
    nodes = _Nodes()
    # These methods are not kept, because their annotations may name classes that the program defines only later.
    operations = {name: nodes.of_method(new_method(kind, name)) for name in kind._methods}
    for name, each in operations.items():
        each.update({"x-internal": True} if is_marked_internal(kind, name) else {})
    return {"version": kind._version, "strict": True, "state": nodes.of_record(state_shape(kind)),
            "entries": {name: nodes.of(shape_of(form.values)) for name, form in declared(kind).items()},
            "entries_as_stored": [name for name, form in declared(kind).items() if form.upgrade is None],
            **({"indexes": kind._holdfast_indexes} if kind._holdfast_indexes else {}),
            **({"unchanged_fields": kind._holdfast_unchanged} if kind._holdfast_unchanged else {}),
            "operations": operations,
            "tasks": {each.name: nodes.of_method(Method(each.function, each.name, formerly=former_names(each)))
                      for each in tasks},
            "$defs": nodes.definitions()}


def schema_of_state(kind: Any) -> Schema:
    nodes = _Nodes()
    unchanged = {"version": kind._version, "strict": True,
                 "unchanged_fields": kind._holdfast_unchanged} if kind._holdfast_unchanged else {}
    return {**unchanged, "state": nodes.of_record(state_shape(kind)), "$defs": nodes.definitions()}


def is_within_limits(schema: Schema) -> bool:
    return _depth(schema) <= DEEPEST and len(marshal.dumps(schema, 2)) <= MOST_BYTES


def _depth(data: Any) -> int:
    if type(data) in PLAIN:
        return 0
    return 1 + max(map(_depth, data.values() if type(data) is dict else data), default=0)


class _Nodes:
    """Makes the nodes of one document. Each record is defined once, and referred to by its name."""

    def __init__(self) -> None:
        self._names: Dict[Shape, str] = {}
        self._undefined: List[Any] = []

    def definitions(self) -> Schema:
        found = {}
        while self._undefined:
            shape = self._undefined.pop(0)
            node = self.of_record(shape) if isinstance(shape, Record) else self.of(shape.target)
            found[self._names[shape]] = {**node, "x-model": True} if node and shape.in_model else node
        return found

    def of_method(self, method: Method) -> Schema:
        parameters = self.of_record(method.parameters)
        for name in parameters["properties"].keys() - method.positional:
            parameters["properties"][name]["x-keyword-only"] = True
        return {"parameters": parameters, "result": self.of(shape_of(method.result)), **_formerly(method.formerly)}

    def of_record(self, shape: Record) -> Schema:
        if shape.in_model and is_named_tuple(shape.kind):
            return {"type": "array", "prefixItems": [self.of(each.shape) for each in shape.fields.values()],
                    "x-positions": list(shape.fields)}
        properties = {name: {**self.of(field.shape), **_default(field, shape),
                             **_formerly([old for old, new in shape.former.items() if new == name]),
                             **({"x-other-names": list(dict.fromkeys((name, *field.aliases)))}
                                if set(field.aliases) - {name, field.attribute} else {}),
                             **({"writeOnly": True} if field.is_excluded else {}),
                             **({} if field.attribute == name else {"x-attribute": field.attribute})}
                      for name, field in shape.fields.items()}
        for name, field in shape.fields.items() if is_typed_dict(shape.kind) else ():
            properties[name].update({} if field.is_required else {"x-omitted": True})
        aliases = sorted(shape.spellings.keys() - shape.fields.keys())
        computed = {each.name: {**self.of(each.shape), "x-other-names": list(dict.fromkeys(each.aliases))}
                    for each in shape.computed.values()}
        return {"type": "object", "properties": properties, **({"x-other-names": aliases} if aliases else {}),
                "required": [name for name, field in shape.fields.items() if field.is_required],
                **({"x-serialized": _serialized(shape)} if shape.in_model else {}),
                **({"x-computed": {"properties": computed}} if computed else {}),
                **({"additionalProperties": {}} if shape.keeps_unknown else {})}

    def of(self, shape: Shape) -> Schema:
        if isinstance(shape, Scalar):
            return {"type": shape.type, **({"format": shape.format} if shape.format else {})}
        if isinstance(shape, Described):
            return dict(shape.node)
        if isinstance(shape, Constants):
            return _of_constants(shape)
        if isinstance(shape, Items):
            return self._of_items(shape)
        if isinstance(shape, Pairs):
            is_text = shape.keys.kind is str or shape.in_model and not isinstance(
                shape.keys, (Constants, Scalar, Described))
            has_pairs = not is_text and shape.kind is dict and (isinstance(shape.keys, (Record, Items)) or isinstance(
                shape.keys, Choice) and (bool(shape.keys.tagged) or Record in map(type, shape.keys.members)))
            return {"type": "object", "additionalProperties": self.of(shape.values),
                    **({} if is_text else {"propertyNames": self.of(shape.keys)}),
                    **({"x-pairs": True} if has_pairs else {})}
        if isinstance(shape, Choice):
            return self._of_choice(shape)
        return self._reference(shape) if isinstance(shape, (Record, Alias)) else {}

    def _of_items(self, shape: Items) -> Schema:
        stored: Schema = {"x-collection": shape.kind.__name__} if (
            shape.kind in (set, frozenset, tuple) and not shape.in_model) else {}
        if shape.is_fixed:
            return {"type": "array", "prefixItems": [self.of(each) for each in shape.items], **stored}
        node = {"type": "array", "items": self.of(shape.items[0]), **stored}
        if shape.kind is collections.deque and not shape.in_model:
            return {"anyOf": [node, _object({"items": dict(node), "maxlen": {"type": "integer"}})]}
        return dict(node, uniqueItems=True) if issubclass(shape.kind, collections.abc.Set) else node

    def _of_choice(self, shape: Choice) -> Schema:
        tagged = [_object({TAG: {"const": tag, **_formerly(former_names(each.kind))}, "value": self.of(each)})
                  for tag, each in shape.tagged.items()]
        plain = [self.of(each) for each in shape.members if each not in shape.tagged.values()
                 or isinstance(each, (Items, Pairs, Alias)) or is_typed_dict(each.kind)]  # plain data gets no tag
        return {"anyOf": tagged + plain + [{"type": "null"}] * shape.is_nullable}

    def _reference(self, shape: Shape) -> Schema:
        if shape not in self._names:
            if len(self._names) >= _MOST_DEFINITIONS or sum(each.kind is shape.kind for each in self._names) > DEEPEST:
                return {}
            name = re.sub(r"\W", "_", shape.name)
            self._names[shape] = "%s-%d" % (name, len(self._names)) if name in self._names.values() else name
            self._undefined.append(shape)
        return {"$ref": "#/$defs/" + self._names[shape]}


def _serialized(shape: Record) -> List[str]:
    by_class = serialized_by(shape.kind)
    return [name for name, field in shape.fields.items() if field.is_serialized or by_class & {field.attribute, "*"}]


def _object(properties: Schema) -> Schema:
    return {"type": "object", "properties": properties, "required": list(properties)}


def _formerly(names: Iterable[str]) -> Schema:
    return {"x-formerly": list(names)} if names else {}


def _of_constants(shape: Constants) -> Schema:
    try:
        values, former = Writer().write([shape.values, [list(each) for each in shape.former.items()]], Any)
    except TypeError:  # such an enum only travels as a pickle
        return {}
    node = {"enum": values, "x-names": shape.names, **({"x-former-values": former} if former else {}),
            **({"title": shape.name} if shape.is_enum else {})}
    return {} if not values else {"anyOf": [node, {"type": "integer"}]} if issubclass(shape.kind, enum.Flag) else node


def _default(field: Field, owner: Record) -> Schema:
    """Empty if the field has no default, or one that may vary."""
    try:
        value = fixed_default(field, owner.kind)
        if value is MISSING:
            return {}
        if owner.in_model:
            adapter = importlib.import_module("pydantic").TypeAdapter(field.hint)
            return {"default": adapter.dump_python(value, mode="json", by_alias=True, round_trip=True, warnings=False)}
        return {"default": Writer().write(value, field.hint)}
    except Exception:  # a default may be any object, such as a sentinel
        return {}
