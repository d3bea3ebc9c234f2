"""What an annotation says about the structure of its data. It is worked out once, for the reader and the schema."""
import collections
import collections.abc
import dataclasses
import datetime
import decimal
import enum
import functools
import inspect
import typing
import uuid
from typing import Any, Callable, Dict, FrozenSet, Iterator, List, NamedTuple, Optional, Set, Tuple, Union

from .formerly import QUALIFIERS, former_names, former_values, names_in, successors
from .forms import PLAIN, is_text, registered
from .hints import annotations_of, hints_of, hints_of_class
from .models import Constraints, constraints_in
from .values import COLLECTIONS, UNIONS, aliased, attributes, cached, converts, dependent_caches, substituted, tag_of

MISSING: Any = dataclasses.MISSING
_NONE = type(None)
# The type and the format in a schema, and the types of data that the class is made of.
_SCALARS: Dict[Any, Tuple[str, Optional[str], Tuple[type, ...]]] = {
    _NONE: ("null", None, ()), bool: ("boolean", None, ()), int: ("integer", None, ()), float: ("number", None, (int,)),
    str: ("string", None, ()), bytes: ("string", "bytes", (bytearray,)), bytearray: ("string", "bytes", (bytes,)),
    decimal.Decimal: ("string", "decimal", (str, int, float)), uuid.UUID: ("string", "uuid", (str,)),
    datetime.datetime: ("string", "date-time", (str,)), datetime.date: ("string", "date", (str,)),
    datetime.time: ("string", "time", (str,)), datetime.timedelta: ("integer", "duration", (int, float))}
# The classes with which pydantic restricts times, and what each is in a schema.
_TIMES: Dict[str, Dict[str, Any]] = {
    "AwareDatetime": {"format": "date-time", "x-aware": True}, "NaiveDatetime": {"format": "date-time-local"},
    "PastDatetime": {"format": "date-time"}, "FutureDatetime": {"format": "date-time"},
    "PastDate": {"format": "date"}, "FutureDate": {"format": "date"}}
_REWRITING = "BeforeValidator", "PlainValidator", "WrapValidator"
_LIBRARY = "builtins", "collections", "collections.abc"  # the parameters of their classes describe the items


class ModelSettings(NamedTuple):
    """What a model passes on to the records in one of its fields."""

    keeps_unknown: bool = False
    alias_of: Optional[Callable[[str], str]] = None
    rewrites_input: bool = False
    has_iso_durations: bool = True
    encodes_bytes: bool = False


InModel = Union[bool, ModelSettings]  # True stands for the default settings


class Shape:
    """This base class stands for any value. Inside a pydantic model, data is the model's JSON, which it validates."""

    accepts: FrozenSet[type] = frozenset()  # values of these types fit without a closer look
    exact: FrozenSet[type] = frozenset()  # those of them that a method takes as an argument, as they are

    def __init__(self, kind: Any, in_model: InModel) -> None:
        self.kind, self.in_model, self.settings = kind, bool(in_model), in_model
        self.name: str = getattr(kind, "__name__", "")


ANYTHING = Shape(object, False)
ANYTHING.accepts = ANYTHING.exact = frozenset((*PLAIN, *COLLECTIONS, dict))


class Described(Shape):
    """A value that only pydantic checks. Its schema says how to write it."""

    accepts = exact = ANYTHING.accepts

    def __init__(self, kind: Any, in_model: InModel, node: Dict[str, Any]) -> None:
        super().__init__(kind, in_model)
        self.node = node


class Scalar(Shape):
    def __init__(self, kind: Any, in_model: InModel) -> None:
        super().__init__(kind, in_model)
        self.type, self.format, made_of = _SCALARS.get(kind, ("string", None, (str, int, float)))
        self.accepts = frozenset((kind, *made_of))
        self.exact = self.accepts
        if kind in (float, decimal.Decimal) and not in_model:
            self.exact = frozenset([float] if kind is float else [])  # a Decimal may be NaN


class Constants(Shape):
    """An enum, or a Literal."""

    def __init__(self, kind: Any, in_model: InModel, constants: List[Tuple[str, Any]]) -> None:
        super().__init__(kind, in_model)
        self.is_enum = isinstance(kind, enum.EnumMeta)
        self.names = [name for name, _ in constants]
        self.values = [each.value if isinstance(each, enum.Enum) else each for _, each in constants]
        self.former = former_values(kind) if self.is_enum else {}


class Items(Shape):
    """A collection. A tuple of fixed length has one shape for each position."""

    def __init__(self, kind: Any, in_model: InModel, items: List[Shape], is_fixed: bool) -> None:
        super().__init__(kind, in_model)
        self.items, self.is_fixed = items, is_fixed


class Pairs(Shape):
    """A mapping."""

    def __init__(self, kind: Any, in_model: InModel, keys: Shape, values: Shape) -> None:
        super().__init__(kind, in_model)
        self.keys, self.values = keys, values


class Alias(Shape):
    """A type alias or a pydantic RootModel. It may contain itself, so its target is resolved on first use."""

    def __init__(self, kind: Any, in_model: InModel, hint: Any) -> None:
        super().__init__(kind, in_model)
        self._hint = hint

    @functools.cached_property
    def target(self) -> Shape:
        return shape_of(self._hint, self.settings)


class Choice(Shape):
    """A union. `tagged` has the members that are stored with their names."""

    def __init__(self, hints: Tuple[Any, ...], in_model: InModel) -> None:
        super().__init__(object, in_model)
        others = self.hints = [each for each in hints if each is not _NONE]
        self.is_nullable = len(others) < len(hints)
        self.members = [shape_of(each, in_model) for each in others]
        self.name = " | ".join(each.name for each in self.members)
        self.accepts = frozenset([_NONE] * self.is_nullable).union(*(each.accepts & PLAIN for each in self.members))
        self.exact = self.accepts if len(others) != 1 else self.accepts & (self.members[0].exact | {_NONE})
        self.tagged = {tag_of(hint): shape for hint, shape in zip(others, self.members)
                       if len(others) > 1 and not in_model and converts(hint)}
        self.former = successors({tag: former_names(each.kind) for tag, each in self.tagged.items()}, self.name)


class Field(NamedTuple):
    """An attribute, a field or a parameter."""

    name: str  # as it is stored
    attribute: str  # in the code
    hint: Any
    shape: Shape
    formerly: Tuple[str, ...]
    is_required: bool
    default: Any
    factory: Optional[Callable[[], Any]]
    aliases: Tuple[str, ...] = ()  # that a model accepts, too
    constraints: Optional[Constraints] = None
    is_excluded: bool = False  # from what pydantic writes
    is_serialized: bool = False  # whether code of the program decides what pydantic writes of it


def field_of(owner: str, name: str, hint: Any, annotated: Any, default: Any, in_model: InModel = False) -> Field:
    """@param annotated: the annotation with its marks; @param default: may be a field() or a Field() of pydantic"""
    factory: Any = None
    if isinstance(default, dataclasses.Field):
        default, factory = default.default, None if default.default_factory is MISSING else default.default_factory
    infos = [each for each in (default, *typing.get_args(annotated)) if type(each).__module__ == "pydantic.fields"]
    if type(default).__module__ == "pydantic.fields":
        factory = default.default_factory
        default = MISSING if default.is_required() or factory else default.default
    shape = shape_of(hint, in_model)
    if default is None and _NONE not in shape.accepts:  # as in `note: str = None`
        shape = Choice((*(shape.hints if isinstance(shape, Choice) else [hint]), _NONE), in_model)
    return Field(name, name, hint, shape, names_in(annotated, default, "'%s' of %s" % (name, owner)),
                 default is MISSING and factory is None, default, factory,
                 constraints=None if in_model else constraints_in(annotated),
                 is_excluded=any(getattr(each, "exclude", None) is True for each in infos),
                 is_serialized=bool(in_model) and (any(getattr(each, "exclude_if", None) for each in infos)
                                                   or _has_serializer(annotated, _settings(in_model))))


def _has_serializer(part: Any, settings: ModelSettings, around: Tuple[Any, ...] = ()) -> bool:
    """Of an annotation, without the records in it, which have their own say."""
    if any(part is each for each in around):
        return False
    if part is bytes:
        return settings.encodes_bytes
    inner = [*typing.get_args(part), *filter(None, [typing.get_origin(part)])]
    if type(part).__name__ == "TypeAliasType":
        inner.append(aliased(part))
    elif isinstance(part, type) and getattr(part, "__pydantic_root_model__", False):
        root = getattr(part, "model_fields", {})["root"]
        if serialized_by(part):
            return True
        inner += [root.annotation, *root.metadata]
    return type(part).__name__.endswith(("Serializer", "Json", "EncodedBytes", "EncodedStr")) or any(
        _has_serializer(each, settings, (*around, part)) for each in inner)


def serialized_by(kind: Any) -> Set[str]:
    """The attributes that the methods or settings of a class write for pydantic. "*" stands for all."""
    decorators = getattr(kind, "__pydantic_decorators__", None)
    if decorators is None:
        return set()
    if decorators.model_serializers or getattr(kind, "model_config", {}).get("json_encoders"):
        return {"*"}
    return {name for each in decorators.field_serializers.values() for name in each.info.fields}


@cached
def computed_by(kind: Any) -> Dict[str, Any]:
    """What pydantic knows about the computed fields of a model or a dataclass, by their attributes."""
    if hasattr(kind, "__pydantic_decorators__"):
        return {name: each.info for name, each in kind.__pydantic_decorators__.computed_fields.items()}
    members = {name: each for base in reversed(getattr(kind, "__mro__", ())) for name, each in vars(base).items()}
    return {name: each.decorator_info for name, each in members.items() if dataclasses.is_dataclass(kind)
            and type(each).__name__ == "PydanticDescriptorProxy" and hasattr(each.decorator_info, "wrapped_property")}


class Record(Shape):
    """A state, a list of parameters, a dataclass, a model, a NamedTuple or a TypedDict."""

    def __init__(self, kind: Any, in_model: InModel, fields: Callable[[], Iterator[Field]],
                 keeps_unknown: bool = False, rewrites_input: bool = False) -> None:
        """@param rewrites_input: whether a validator or decorator may accept other fields than these"""
        super().__init__(kind, in_model)
        self._fields, self.keeps_unknown, self.rewrites_input = fields, keeps_unknown, rewrites_input

    @functools.cached_property
    def fields(self) -> Dict[str, Field]:
        """Resolved on first use, because a record may contain itself."""
        return {each.name: each for each in self._fields()}

    @functools.cached_property
    def spellings(self) -> Dict[str, Field]:
        return {**{name: each for each in self.fields.values() for name in (each.attribute, *each.aliases)},
                **self.fields}

    @functools.cached_property
    def former(self) -> Dict[str, str]:
        return successors({name: each.formerly for name, each in self.fields.items()}, self.name)

    @functools.cached_property
    def computed(self) -> Dict[str, Field]:
        """Pydantic's computed fields, under each of their names. Only results have them."""
        return {name: each for each in _computed_fields(self) for name in each.aliases if name not in self.spellings}


def shape_of(hint: Any, in_model: InModel = False) -> Shape:
    try:
        hash(hint)
    except TypeError:  # Annotated takes any object
        return _shape_of.__wrapped__(hint, in_model)
    return _shape_of(hint, in_model)


@functools.lru_cache(maxsize=None)
def _shape_of(hint: Any, in_model: InModel) -> Shape:
    outer: Any = _NONE if hint is None else typing.get_origin(hint) or hint
    inner = typing.get_args(hint)
    if hasattr(outer, "__supertype__"):  # a NewType
        return shape_of(outer.__supertype__, in_model)
    if inner and (outer is typing.Annotated or getattr(outer, "_name", None) in QUALIFIERS):
        has_own_json = in_model and any(type(each).__name__.endswith(("Serializer", "Json")) for each in inner[1:])
        if in_model and any(type(each).__name__ in _REWRITING for each in inner[1:]):
            in_model = _settings(in_model)._replace(rewrites_input=True)
        return ANYTHING if has_own_json else shape_of(inner[0], in_model)
    if outer in UNIONS and inner:
        return Choice(inner, in_model)
    if outer is typing.Literal and inner:
        is_of_enum = len(set(map(type, inner))) == 1 and isinstance(inner[0], enum.Enum)
        return Constants(type(inner[0]) if is_of_enum else object, in_model,
                         [(getattr(each, "name", str(each)), each) for each in inner])
    bound = functools.partial(substituted, dict(zip(getattr(outer, "__parameters__", ()), inner)) if inner else {})
    if type(outer).__name__ == "TypeAliasType":
        return Alias(outer, in_model, bound(aliased(outer)))
    if not isinstance(outer, type) or outer in registered and not in_model:
        return ANYTHING
    return _of_class(outer, inner, in_model, bound)


def _of_class(kind: Any, inner: Tuple[Any, ...], in_model: InModel, bound: Callable[[Any], Any]) -> Shape:
    if kind.__module__ == "pydantic.types" and kind.__name__ in _TIMES:
        return Described(kind, in_model, _TIMES[kind.__name__])
    if in_model and kind is datetime.timedelta and _settings(in_model).has_iso_durations:
        return Described(kind, in_model, {"format": "duration"})
    if in_model and kind in (bytes, bytearray, datetime.timedelta):  # the model's settings decide on their JSON
        return ANYTHING
    if kind in _SCALARS or is_text(kind):
        return Scalar(kind, in_model)
    if issubclass(kind, enum.Enum):
        return Constants(kind, in_model, list(kind.__members__.items()))
    if is_model(kind):
        return _of_model(kind, _settings(in_model).rewrites_input)
    if in_model and (dataclasses.is_dataclass(kind) or is_typed_dict(kind)):
        own = _configured(kind.__pydantic_config__) if hasattr(kind, "__pydantic_config__") else _settings(in_model)
        return Record(kind, in_model, lambda: _fields(kind, own._replace(rewrites_input=False), bound),
                      own.keeps_unknown and is_typed_dict(kind), _settings(in_model).rewrites_input)
    if dataclasses.is_dataclass(kind) or is_named_tuple(kind) or is_typed_dict(kind):
        return Record(kind, in_model, lambda: _fields(kind, in_model, bound), is_typed_dict(kind))
    if kind.__module__ not in _LIBRARY or kind is range or not issubclass(kind, collections.abc.Iterable):
        return ANYTHING
    if any(getattr(each, "__unpacked__", False) or getattr(typing.get_origin(each), "_name", None) == "Unpack"
           for each in inner):  # its items have no fixed positions
        return ANYTHING
    items = [shape_of(each, in_model) for each in inner if each is not Ellipsis and each != ()]
    if issubclass(kind, collections.abc.Mapping):
        return Pairs(kind, in_model, *[*items, ANYTHING, ANYTHING][:2])
    return Items(kind, in_model, items or [ANYTHING], kind is tuple and bool(items) and Ellipsis not in inner)


@functools.lru_cache(maxsize=None)
def state_shape(kind: Any) -> Record:
    return Record(kind, False, lambda: _fields(kind, False, lambda hint: hint, is_state=True))


dependent_caches += [_shape_of, state_shape]


def is_model(kind: Any) -> bool:
    return hasattr(kind, "__pydantic_root_model__") and (kind.__module__, kind.__name__) != (
        "pydantic.main", "BaseModel")


def is_named_tuple(kind: Any) -> bool:
    return isinstance(kind, type) and issubclass(kind, tuple) and hasattr(kind, "_fields")


def is_typed_dict(kind: Any) -> bool:
    return hasattr(kind, "__total__") and issubclass(kind, dict)


def _fields(kind: Any, in_model: InModel, bound: Callable[[Any], Any], is_state: bool = False) -> Iterator[Field]:
    try:
        hints, annotated = hints_of_class(kind), hints_of_class(kind, with_marks=True)
    except Exception:  # an annotation may be any expression
        hints = annotated = {}
    if is_state:
        defaults = {name: getattr(kind, "__dataclass_fields__", {}).get(name) or getattr(kind, name, MISSING)
                    for name in attributes(kind)}
    elif dataclasses.is_dataclass(kind):
        defaults = {each.name: each for each in dataclasses.fields(kind)}
    elif is_named_tuple(kind):
        defaults = {name: getattr(kind, "_field_defaults", {}).get(name, MISSING) for name in kind._fields}
    else:
        defaults = dict.fromkeys(annotations_of(kind), MISSING)
    for name, default in defaults.items():
        field = field_of(kind.__name__, name, bound(hints.get(name, Any)), annotated.get(name), default, in_model)
        if is_typed_dict(kind):  # its __required_keys__ miss the qualifiers of annotations that are text
            qualifier = getattr(typing.get_origin(annotated.get(name)), "_name", None)
            field = field._replace(is_required=qualifier == "Required" or (
                qualifier != "NotRequired" and name in getattr(kind, "__required_keys__", ())))
        yield _with_alias(field, default, _settings(in_model)) if in_model and not is_named_tuple(kind) else field


def _with_alias(field: Field, default: Any, settings: ModelSettings) -> Field:
    """For a dataclass or a TypedDict inside a model."""
    info: Any = default.default if isinstance(default, dataclasses.Field) else default
    alias = info.alias if type(info).__module__ == "pydantic.fields" else None
    return field._replace(name=alias or (settings.alias_of or str)(field.name))


def _settings(in_model: InModel) -> ModelSettings:
    return in_model if isinstance(in_model, ModelSettings) else ModelSettings()


def _configured(config: Any) -> ModelSettings:
    generator = config.get("alias_generator")
    return ModelSettings(config.get("extra") == "allow", getattr(generator, "alias", generator), False,
                         {config.get("ser_json_timedelta"), config.get("ser_json_temporal")} <= {None, "iso8601"},
                         config.get("ser_json_bytes", "utf8") != "utf8")


@functools.lru_cache(maxsize=None)
def _of_model(kind: Any, is_rewritten: bool) -> Shape:
    if not kind.__pydantic_complete__:  # it names a class that was defined after it
        kind.model_rebuild(raise_errors=False)
    decorators = kind.__pydantic_decorators__
    if decorators.model_serializers:
        return ANYTHING
    if kind.__pydantic_root_model__:
        return Alias(kind, True, kind.model_fields["root"].annotation)
    rewrites = is_rewritten or any(each.info.mode != "after" for each in (
        *decorators.model_validators.values(), *decorators.root_validators.values()))
    return Record(kind, True, lambda: _model_fields(kind), kind.model_config.get("extra") == "allow",
                  rewrites or inspect.getattr_static(kind, "__pydantic_custom_init__", False))


def _model_fields(kind: Any) -> Iterator[Field]:
    serialized = {name for each in kind.__pydantic_decorators__.field_serializers.values() for name in each.info.fields}
    rewritten = {name for each in kind.__pydantic_decorators__.field_validators.values() if each.info.mode != "after"
                 for name in each.info.fields}
    for name, info in kind.model_fields.items():
        settings = _configured(kind.model_config)._replace(rewrites_input=bool(rewritten & {name, "*"}))
        annotated: Any = typing.Annotated[(info.annotation, *info.metadata)] if info.metadata else info.annotation
        choices = getattr(info.validation_alias, "choices", [info.validation_alias])
        aliases = tuple(each if isinstance(each, str) else each.path[0] for each in choices if each)
        is_opaque = serialized & {name, "*"} or any(hasattr(each, "path") for each in choices)
        field = field_of(kind.__name__, name, Any if is_opaque else annotated, annotated, info, settings)
        yield field._replace(name=info.serialization_alias if info.serialization_alias in aliases else name,
                             aliases=(*aliases, info.serialization_alias or name))


def _computed_fields(owner: Record) -> Iterator[Field]:
    for name, info in computed_by(owner.kind).items() if isinstance(owner.kind, type) else ():
        # A model is written without aliases if one of them is only for output.
        has_aliases = owner.in_model and all(each.aliases[-1:] in ((), (each.name,)) for each in owner.fields.values())
        hint, getter = info.return_type, info.wrapped_property
        if type(hint).__name__ in ("PydanticUndefinedType", "str"):
            hint = hints_of(getattr(getter, "fget", None) or getattr(getter, "func", None), True).get("return", Any)
        shape = ANYTHING if serialized_by(owner.kind) & {name, "*"} else shape_of(
            hint, _configured(getattr(owner.kind, "model_config", {})))
        alias = info.alias or name
        yield Field(alias if has_aliases else name, name, hint, shape, (), False, MISSING, None, (name, alias))
