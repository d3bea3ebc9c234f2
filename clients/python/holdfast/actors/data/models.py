"""The plain data of pydantic's classes, which is their JSON. Only a program that has such a class imports pydantic."""
import contextlib
import dataclasses
import datetime
import functools
import importlib
import inspect
import marshal
import operator
import types
import typing
from collections import deque
from typing import Any, Callable, Dict, Iterator, List, Optional, Tuple

from ...notes import IN_BYTES, names_in, note_in, taken_apart, without_notes, without_unset
from ...outages import tell
from .columns import Column, joined, of_types, types_in
from .forms import PLAIN, Convert, Form, LeftOut, lost, must_fit
from .pickles import StandIn

_DEEPEST = 64  # of a host's JSON
_RULES = "value_error", "assertion_error", "datetime_future", "date_future"  # among the types of pydantic's errors
_OF_SCHEMA = "missing", "enum", "literal_error", "union_tag_invalid"
_FIELDS_SET = operator.attrgetter("__pydantic_fields_set__")
# Models that are equal in these are equal for pydantic, whose own comparison takes several times as long.
_COMPARED = operator.attrgetter("__class__", "__dict__", "__pydantic_private__", "__pydantic_extra__")


class Invalid(TypeError):
    """What pydantic has refused, without the input, which may be secret."""

    problems: List[Tuple[List[str], str]] = []  # the path of each part, and why it was refused
    may_have_aged = False  # whether a rule has refused it that may have accepted it earlier
    is_of_schema = False  # whether the class's schema excludes it, too. That has no validators and constraints


@contextlib.contextmanager
def invalid_if_refused(name: str) -> Iterator[None]:
    try:
        yield
    except importlib.import_module("pydantic_core").ValidationError as error:
        raise _invalid(name, error) from None


def _invalid(name: str, error: Any) -> Invalid:
    problems = [(list(map(str, each["loc"])), each["msg"]) for each in error.errors()[:5]]
    invalid = Invalid("%s: %s" % (name, "; ".join(".".join(path) + ": " * bool(path) + why for path, why in problems)))
    invalid.problems = problems
    invalid.may_have_aged = any(each["type"] in _RULES for each in error.errors())
    invalid.is_of_schema = any(each["type"] in _OF_SCHEMA or each["type"].endswith("_type") for each in error.errors())
    return invalid


@dataclasses.dataclass(frozen=True)
class Noting:
    """A LeftOut that stores unset fields with a note where it can."""

    otherwise: LeftOut
    # Takes models, their whole data, whether that has aliases, and whether to try each default against its validators.
    # Removes what is not to be stored, and returns each record that needs a note, with that note.
    prepare: Callable[[Column, Column, bool, bool], List[Tuple[Dict[str, Any], str]]]

    def __call__(self, model: Any) -> Any:
        return self.otherwise(model)


class Constraints:
    """An annotation with marks that pydantic checks, as in Annotated[int, Field(gt=0)], outside a model."""

    def __init__(self, annotated: Any) -> None:
        self._annotated = annotated

    @functools.cached_property
    def _adapter(self) -> Any:
        try:
            pydantic = importlib.import_module("pydantic")
            try:
                return pydantic.TypeAdapter(self._annotated)
            except pydantic.PydanticSchemaGenerationError:  # it does not know a class in it
                return pydantic.TypeAdapter(self._annotated, config={"arbitrary_types_allowed": True})
        except Exception as error:  # whatever a mark does
            raise TypeError("its constraints cannot be checked (%s: %.300s). Install pydantic and what these marks "
                            "need in the worker, or remove them" % (type(error).__name__, error)) from error

    def checked(self, value: Any) -> Any:
        """The value as the marks leave it. @raises Exception: Invalid, or whatever a validator raises"""
        adapter = self._adapter
        with invalid_if_refused("the value"):
            return adapter.validate_python(value)


def constraints_in(hint: Any) -> Optional[Constraints]:
    def has_marks(part: Any) -> bool:
        return _lacks_package(part) or not isinstance(part, type) and type(part).__module__.partition(".")[0] in (
            "annotated_types", "pydantic") or any(map(has_marks, typing.get_args(part)))
    return Constraints(hint) if has_marks(hint) else None


def _is_of_pydantic(kind: Any) -> bool:
    return hasattr(kind, "__get_pydantic_core_schema__") and any(
        base.__module__.startswith("pydantic") for base in kind.__mro__)


def _lacks_package(part: Any) -> bool:
    """Such as EmailStr without its optional package. No conversion validates its values."""
    if not isinstance(part, type) or hasattr(part, "model_fields") or not _is_of_pydantic(part):
        return False
    try:
        importlib.import_module("pydantic").TypeAdapter(part)
        return False
    except Exception as error:  # its conversion reports the others
        return isinstance(error, ImportError)


def model_form(kind: Any) -> Optional[Form]:
    """None unless the class is one of pydantic 2, or extends one."""
    if not _is_of_pydantic(kind):
        return None
    if kind is importlib.import_module("pydantic").BaseModel:  # it has no fields, so it would drop all data
        return None
    try:
        model = _Model(kind)
    except ImportError:  # its stored values are plain data, and Constraints refuses new ones
        return None
    return Form(kind, model.write, model.read, is_lenient=True, load=model.load, load_own=model.load_own,
                write_without=model.write_without, write_all=model.write_all, show=model.show)


class _Model:
    def __init__(self, kind: Any) -> None:
        self._kind, self._core = kind, importlib.import_module("pydantic_core")
        self._adapter = importlib.import_module("pydantic").TypeAdapter(kind)
        knows_names = "by_name" in inspect.signature(self._adapter.validate_json).parameters  # since 2.11
        self._options = {"by_name": True} if knows_names else {}

    @functools.cached_property
    def _of_lists(self) -> Any:
        """The adapter for a column; None for a class that is no model. Some settings count only at the top."""
        pydantic = importlib.import_module("pydantic")
        with contextlib.suppress(Exception):  # whatever its settings do
            return pydantic.TypeAdapter(types.GenericAlias(list, self._kind), config=self._kind.model_config)

    def write_all(self, values: Column, _: Any, left_out: Optional[LeftOut]) -> Optional[Column]:
        if self._of_lists is None:
            return None
        excluded = None
        if left_out and not _are_all_set(values):
            if isinstance(left_out, Noting):
                return self._noted(values, left_out, True)
            excluded = left_out_in(values, left_out)
        with contextlib.suppress(TypeError, ValueError):
            data: Column = self._dumped(values, True, self._of_lists, exclude=excluded or None)
            if None in data:  # such a model would come back as None, which the writer reports
                return None
            if self._are_equal(self._validated(data, self._of_lists), values):
                return data
        return None

    def _are_equal(self, again: Column, values: Column) -> bool:
        return self._kind.__eq__ is importlib.import_module("pydantic").BaseModel.__eq__ and all(
            map(operator.eq, map(_COMPARED, again), map(_COMPARED, values))) or again == values

    def _noted(self, values: Column, noting: Noting, by_alias: bool) -> Optional[Column]:
        """None if the models would not come back, even without the defaults that a validator refuses or changes."""
        return self._with_notes(values, noting, by_alias, False) or self._with_notes(values, noting, by_alias, True)

    def _with_notes(self, values: Column, noting: Noting, by_alias: bool, tries_each: bool) -> Optional[Column]:
        with contextlib.suppress(Exception):  # whatever a validator does with a default, which it has never got
            data: Column = self._dumped(values, by_alias, self._of_lists)
            notes = noting.prepare(values, data, by_alias, tries_each)
            again = self._validated(data, self._of_lists)
            if None in data or not (self._are_equal(again, values) or _differ_only_in_zones(again, values)):
                return None
            if self._dumped(again, by_alias, self._of_lists, exclude_unset=True) != data:  # as for `cost: Decimal = 0`
                data = self._dumped(again, by_alias, self._of_lists)
                notes = noting.prepare(values, data, by_alias, tries_each)
            for record, note in notes:
                record[note] = None
            return data
        return None

    def write_without(self, value: Any, left_out: LeftOut) -> Any:
        if isinstance(left_out, Noting) and self._of_lists is not None:
            if not left_out_in(value, not_given):
                return self.write(value, None)
            if noted := self._noted([value], left_out, True) or self._noted([value], left_out, False):
                return noted[0]
        if excluded := left_out_in(value, left_out):
            with contextlib.suppress(TypeError):  # a validator or a union may need a field
                data = self.write(value, None, excluded)
                if isinstance(left_out, Noting) and data != self._dumped(value, True):
                    _tell_of_defaults(self._kind.__name__)
                return data
        return self.write(value, None)

    def write(self, value: Any, _: Optional[Convert], excluded: Any = None) -> Any:
        """JSON may leave out or change a part without a word, so this reads it back."""
        why = "is not equal to it"
        for by_alias in True, False:  # an alias may be only for output
            try:
                data = self._dumped(value, by_alias, exclude=excluded)
                if (again := self._validated(data)) == value or _differ_only_in_zones(again, value):
                    return data
            except Exception as error:  # a validator may not expect a default, or its own output
                why = "fails (%s)" % (error if isinstance(error, (TypeError, ValueError)) else type(error).__name__)
        raise TypeError("its %s would not come back the same: the model made of its JSON %s. Look for a secret, an "
                        "excluded field, a private attribute, a subclass, or a validator that changes its input; or "
                        "use holdfast.register_conversion" % (type(value).__name__, why))

    def show(self, value: Any) -> Any:
        """As in `write`, it has aliases unless they are only for output."""
        aliased, named = self._dumped(value, True), self._dumped(value, False)
        return aliased if aliased == named else min(aliased, named, key=self._count_missing)

    def _count_missing(self, data: Any) -> int:
        with contextlib.suppress(Exception):  # a validator may not expect its own output
            try:
                self._adapter.validate_json(self._core.to_json(data), **self._options)
            except self._core.ValidationError as error:
                return sum(each["type"] == "missing" for each in error.errors())
        return 0

    def read(self, data: Any, _: Convert) -> Any:
        """A pickle has the fields that its class had when it was written."""
        is_whole = isinstance(data, self._kind) and not StandIn.within(data) and all(
            name in vars(data) for name in getattr(type(data), "model_fields", ()))
        return data if is_whole else self._validated(_parts(data) if isinstance(data, self._kind) else data)

    def load(self, data: Any, _: Convert) -> Any:
        """By default a model ignores what it does not know, such as a field of its next version. It also coerces."""
        try:
            value, data = self._validated(data), without_notes(data)
        except Invalid as invalid:
            if invalid.may_have_aged:
                invalid.args = ("%s. A model's validators also check stored values; move a rule for input to the "
                                "parameter, as Annotated[%s, AfterValidator(rule)]"
                                % (invalid, self._kind.__name__),)
            raise
        try:
            kept = self.write(value, _)
        except TypeError:  # a default that its validators refuse is left out
            if not (must_fit.get() and left_out_in(value, not_given)):
                raise
            kept = self._dumped(value, True)
        part = lost(data, kept)
        if part and lost(data, self._dumped(value, False)):
            raise TypeError("%s would lose or change %s" % (self._kind.__name__, part))
        return value

    def load_own(self, column: Column) -> Tuple[Column, bool]:
        if None in column:
            raise ValueError
        if self._of_lists is None:
            return [self._own(each, self._adapter, self._json(each)) for each in column], False
        text = self._json(column)
        if IN_BYTES in text:
            return self._own_with_notes(column)
        values = self._own(column, self._of_lists, text)
        return values, types_in(values) == {self._kind} and _are_all_set(values)

    def _own_with_notes(self, column: Column) -> Tuple[Column, bool]:
        """While the defaults are the stored values, pydantic can fill them in, which leaves the fields unset."""
        found: List[Tuple[Dict[Any, Any], List[str]]] = []
        data = taken_apart(column, found)
        unset = [{name: record.pop(name, None) for name in names} for record, names in found]
        values: Column = self._own(data, self._of_lists, self._json(data))
        for (record, _), fields in zip(found, unset):
            record.update(fields)
        whole = self._dumped(values, True, self._of_lists)
        if not (is_whole := whole == data) and lost(data, whole):
            raise ValueError
        return values, is_whole and types_in(values) == {self._kind}

    def _own(self, data: Any, adapter: Any, text: bytes) -> Any:
        value = self._parsed(text, adapter)
        if marshal.dumps(self._dumped(value, True, adapter, exclude_unset=True), 2) != marshal.dumps(data, 2):
            raise ValueError
        return value

    def _dumped(self, value: Any, by_alias: bool, adapter: Any = None, **options: Any) -> Any:
        return (adapter or self._adapter).dump_python(value, mode="json", by_alias=by_alias, round_trip=True,
                                                      warnings=False, **options)

    def _validated(self, data: Any, adapter: Any = None) -> Any:
        text = self._json(data)
        if IN_BYTES not in text:
            return self._parsed(text, adapter)
        value = self._parsed(self._json(taken_apart(data, [])), adapter)
        with contextlib.suppress(Exception):  # a validator may refuse the present defaults
            _unset_as_in(self._parsed(self._json(without_unset(data)), adapter), value)
        _unset_as_noted(data, value)
        return value

    def _json(self, data: Any) -> Any:
        return self._core.to_json(data, fallback=_parts)

    def _parsed(self, text: bytes, adapter: Any) -> Any:
        try:
            return (adapter or self._adapter).validate_json(text, **self._options)
        except self._core.ValidationError as error:
            raise _invalid(self._kind.__name__, error) from None


_model_of = functools.lru_cache(maxsize=1_000)(_Model)


@functools.lru_cache(maxsize=1_000)
def _opener(kind: Any) -> Optional[Callable[[Any], Dict[Any, Any]]]:
    """Gives the parts of a model, a dataclass or a collection, by the keys that pydantic's `exclude` takes."""
    if hasattr(kind, "__pydantic_root_model__"):
        return vars
    if dataclasses.is_dataclass(kind):
        return lambda value: {each.name: getattr(value, each.name, None) for each in dataclasses.fields(kind)}
    return dict if issubclass(kind, dict) else (lambda value: dict(enumerate(value))) if issubclass(
        kind, (list, tuple, deque)) else None


def are_just_their_fields(values: Column) -> bool:
    """Whether these values of one class are models with every field set, and without private or extra attributes."""
    kind: Any = type(values[0])
    return (_opener(kind) is vars and not kind.__private_attributes__ and kind.model_config.get("extra") != "allow"
            and vars(values[0]).keys() == (names := set(kind.model_fields))
            and all(map(names.issubset, map(_FIELDS_SET, values))))


def _are_all_set(values: Column) -> bool:
    """Whether no model in these values, however deep, has an unset field. It looks at one level at a time."""
    for depth in range(_DEEPEST):
        inner: Column = []
        for kind in types_in(values) - PLAIN:
            if (parts_of := _opener(kind)) is not None:
                own = of_types(values, {kind})
                if depth:  # values that contain themselves would multiply
                    own = list(dict(zip(map(id, own), own)).values())
                if parts_of is vars and not all(map(set(kind.model_fields).issubset, map(_FIELDS_SET, own))):
                    return False
                inner += joined(map(dict.values, map(parts_of, own)))
        if not inner:
            return True
        values = inner
    return False


def not_given(model: Any) -> Any:
    return vars(model).keys() - _FIELDS_SET(model)


def comes_back(model: Any, left_out: LeftOut) -> bool:
    with contextlib.suppress(Exception):  # whatever a validator does with a default
        _model_of(model.__class__).write(model, None, left_out_in(model, left_out))
        return True
    return False


@functools.lru_cache(maxsize=1_000)
def _tell_of_defaults(name: str) -> None:
    tell("the serializers or validators of %s keep its unset fields from being stored, so they will follow a change of "
         "their defaults. Set these fields explicitly", name)


def _unset_as_in(pattern: Any, value: Any) -> None:
    kind: Any = type(value)
    if (parts_of := _opener(kind)) is not None and type(pattern) is kind:
        if parts_of is vars:
            _FIELDS_SET(value).intersection_update(_FIELDS_SET(pattern))
        others = parts_of(pattern)
        for key, part in parts_of(value).items():
            _unset_as_in(others.get(key), part)


def _unset_as_noted(data: Any, value: Any) -> None:
    """For data that means something else without its unset fields, as when one of them chooses a union's member."""
    kind: Any = type(value)
    parts_of = _opener(kind)
    if parts_of is None or type(data) not in (dict, list):
        return
    if parts_of is vars and kind.__pydantic_root_model__:
        _unset_as_noted(data, value.root)
    elif parts_of is vars and type(data) is dict:
        unset = names_in(note) if (note := note_in(data)) else ()
        for attribute, field in kind.model_fields.items():
            name = alias if (alias := field.serialization_alias) in data or alias in unset else attribute
            if name in unset and name not in data and attribute not in _FIELDS_SET(value) and (
                    field.annotation is Any or type(None) in typing.get_args(field.annotation)):
                vars(value)[attribute] = None  # below a serializer, no reader has filled in this earlier default
            _FIELDS_SET(value).discard(attribute if name in unset else None)
            _unset_as_noted(data.get(name), vars(value).get(attribute))
    elif len(parts := parts_of(value)) == len(data):
        for (key, part), its in zip(parts.items(), data.values() if type(data) is dict else data):
            _unset_as_noted(data.get(key, its) if type(data) is dict else its, part)


def left_out_in(value: Any, left_out: LeftOut, depth: int = 0) -> Dict[Any, Any]:
    kind: Any = type(value)
    parts_of = _opener(kind)
    if parts_of is None or depth > _DEEPEST:
        return {}
    if parts_of is vars and kind.__pydantic_root_model__:
        return left_out_in(value.root, left_out, depth + 1)
    found: Dict[Any, Any] = dict.fromkeys(left_out(value), True) if parts_of is vars else {}
    for key, part in parts_of(value).items():
        if type(part) not in PLAIN and key not in found and (inner := left_out_in(part, left_out, depth + 1)):
            found[key] = inner
    return found


def _differ_only_in_zones(one: Any, other: Any) -> bool:
    """In the hour that a change of the clocks repeats or skips, a time is unequal to every time of another zone."""
    def with_offsets(value: Any) -> Any:
        if isinstance(value, datetime.datetime):
            return value.replace(tzinfo=None), value.utcoffset()
        if isinstance(value, (set, frozenset)):
            return frozenset(map(with_offsets, value))
        kind: Any = type(value)
        parts_of = _opener(kind)
        parts = parts_of and parts_of(value)
        return value if parts is None else (
            kind, _Parts({with_offsets(key): with_offsets(each) for key, each in parts.items()}),
            *(_Parts(getattr(value, name, None) or {}) for name in ("__pydantic_private__", "__pydantic_extra__")))
    return bool(with_offsets(one) == with_offsets(other))


class _Parts(Dict[Any, Any]):
    """A dict that can be in a set, as its frozen model can."""

    def __hash__(self) -> int:  # type: ignore[override]
        return len(self)


def _parts(value: Any) -> Any:
    """Of a model, or of what stands for one or for an enum."""
    if isinstance(value, StandIn):
        return value.args[0] if value.args else value.state.get("__dict__", value.state)
    return {**value.__getstate__()["__dict__"], **(value.__pydantic_extra__ or {})}
