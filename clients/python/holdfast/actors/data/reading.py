"""The one rule for reading a value that another version of a class may have written.

`Reader.read` first fits the data to the annotation: it renames what was renamed, and drops what can be dropped without
a loss. Then `values` converts the result. Any other difference is a Misfit.

Before version 1.0 a class could be lenient, and store what did not fit its annotations. That must open. So a stored
value that may be of such a class is read leniently, with a warning."""
import collections
import contextlib
import copy
import enum
import operator
from typing import Any, Callable, Dict, FrozenSet, Iterable, Iterator, List, NamedTuple, Optional, Sequence, Tuple, Type

from ...notes import names_in, note_in, note_of, without_note
from .formerly import former_names
from .forms import PLAIN, plain_number
from .instances import class_name, comparable, given_fields, is_set_later, needs_validation, parts_of, remade, update
from .instances import validate
from .models import Invalid
from .own_data import load_own
from .pickles import StandIn
from .places import FIELD, ITEM, KEY, MEMBER, STATE, VALUE, OtherSchemas, Place, Schema
from .places import nodes_at, path_of, properties_named, tags_of
from .rules import rules_of
from .shapes import ANYTHING, Alias, Choice, Constants, Described, Field, Items, Pairs, Record, Scalar, Shape
from .shapes import is_model, is_named_tuple, is_typed_dict, shape_of, state_shape
from .values import COLLECTIONS, TAG, Convert, collected, converts, from_call, from_state
from .values import is_data, is_tagged, member_of, must_fit

Evidence = Callable[[Schema], bool]  # whether a version with this node in its schema writes such data
_JSON_TYPES: Dict[Any, str] = {type(None): "null", bool: "boolean", int: "integer", float: "number", str: "string",
                               dict: "object", **dict.fromkeys(COLLECTIONS, "array")}
_ACCEPTS = operator.attrgetter("accepts")
_IF_RENAMED = "If it was renamed, mark the new name with holdfast.Formerly, unless its unit or meaning changes"


class Misfit(TypeError):
    """This version of the class cannot take a value. The text names the part and the cure."""


def reason(error: Exception) -> str:
    """Why a value could not be read. An upgrade may have raised any error."""
    return "%s: %s" % ("TypeError" if isinstance(error, (Misfit, Invalid)) else type(error).__name__, error)


class ReadState(NamedTuple):
    values: Dict[str, Any]  # of the attributes that the state has
    unknown: Dict[str, Any]  # the components that the class does not know, which have to be stored again
    verbatim: Dict[str, Any]  # those that the class would write exactly as they are


class Reader:
    """Reads the values of one call, or of one search, for a class of actors."""

    def __init__(self, kind: Any, other_schemas: OtherSchemas = tuple, only_looks: bool = False,
                 is_edit: bool = False, has_caller: bool = False, is_new: bool = False) -> None:
        """@param other_schemas: gives those of the type's versions, oldest first, and is called only if a value differs
        @param only_looks: whether the values are never stored again, so that unknown fields can be ignored
        @param is_edit: whether a person has typed the values, who may have made a typo
        @param has_caller: whether somebody waits for the call, who can correct its arguments
        @param is_new: whether the values are only about to be stored, so that none is read leniently"""
        self.has_caller, self._is_new = has_caller, is_new or is_edit
        self.kind, self.rules, self.only_looks, self.is_edit = kind, rules_of(kind), only_looks, is_edit
        self._other_schemas = other_schemas
        self._documents: Optional[Sequence[Schema]] = None

    def others_at(self, place: Optional[Place]) -> List[Schema]:
        """What the other schemas allow at this place. For None, it returns the whole documents."""
        if self._documents is None:
            self._documents = self._other_schemas()
        return [node for document in self._documents for node in nodes_at(place, document)]

    def has_both(self, one: Any, other: str, place: Place) -> bool:
        """Whether some version has these fields side by side, so that neither is a new name for the other."""
        return any({one, other} <= node.get("properties", {}).keys() for node in self.others_at(place))

    def read(self, data: Any, hint: Any, place: Place, convert: Convert = from_state) -> Any:
        """@param convert: from_state for stored data, and from_call for a result
        @raises Misfit: if this version of the class has to decline the value"""
        return self._read(data, hint, place, convert)[0]

    def _read(self, data: Any, hint: Any, place: Place, convert: Convert) -> Tuple[Any, bool]:
        """The value, and whether writing it is certain to give this data again."""
        if type(data) is hint and hint in PLAIN:
            return data, True
        if convert is from_state:
            with contextlib.suppress(Exception):
                return load_own(data, hint)
        shape = place[2].shape if place[1] == FIELD else shape_of(hint)
        if convert is from_call and not converts(hint) and (shape is ANYTHING or type(data) in shape.accepts):
            return data, False
        return self.fitted(Fitting, data, shape, hint, place, convert), False

    def fitted(self, by: "Type[Fitting]", data: Any, shape: Shape, hint: Any, place: Place, convert: Convert) -> Any:
        """As `read`, without its fast paths. @param by: arguments have a subclass"""
        fitting = by(self, convert is from_call)
        try:
            value = fitting.value(data, shape, hint, place, convert)
        except Misfit as misfit:
            if convert is from_call or self._is_new or not self._may_have_been_lenient(misfit):
                raise
            return self._leniently(data, shape, hint, place)
        fitting.warn()
        return value

    def _may_have_been_lenient(self, misfit: Misfit) -> bool:
        known = self.others_at(None)
        if not known and self.only_looks:  # as for an item of changes_to, whose reader can be told without a loss
            return False
        if not all(each.get("strict") for each in known):
            return True
        # If neither a change of the class nor a validator explains it, the value is older than the remembered schemas.
        return (not isinstance(misfit.__cause__, Invalid) or misfit.__cause__.is_of_schema) and all(
            all(each.get(part) == known[0].get(part) for part in ("state", "entries"))
            and all(known[0].get("$defs", {}).get(name, node) == node for name, node in each.get("$defs", {}).items())
            for each in known)

    def _leniently(self, data: Any, shape: Shape, hint: Any, place: Place) -> Any:
        """Declines only what no class could read, and what a schema shows to be the data of another version."""
        fitting = Fitting(self, False, checks_names=False, checks_types=False)
        try:
            value = fitting.value(data, shape, hint, place, from_state)
        except Misfit:
            if fitting.is_of_other_version:
                raise
            fitting = Fitting(self, False, checks_types=False)  # the rule for names may accept it, or names the part
            value = fitting.value(data, shape, hint, place, from_state)
        fitting.warn()
        return value

    def state(self, state: Dict[str, Any], is_upgraded: bool = False) -> ReadState:
        shape = state_shape(self.kind)
        fields = shape.fields
        if not state.keys() <= fields.keys():
            state = Fitting(self, False).components(state, shape, is_upgraded)
        values, unknown, verbatim = {}, {name: each for name, each in state.items() if name not in fields}, {}
        for name, field in fields.items():
            if name in state:
                values[name], is_verbatim = self._read(state[name], field.hint, (STATE, FIELD, field), from_state)
                if is_verbatim:
                    verbatim[name] = state[name]
        return ReadState(values, unknown, verbatim)

    def renamed(self, data: Dict[Any, Any], shape: Record, place: Place) -> Dict[Any, Any]:
        """A copy in the same order, with this version's names for the fields that either version marks as renamed."""
        absent, result = {each.name for each in _absent(data, shape)}, {}
        for name, part in data.items():
            if absent and name not in shape.spellings:
                names = [shape.former[name]] if name in shape.former else [
                    shape.former.get(old, old) for each in properties_named(name, self.others_at(place))
                    for old in each.get("x-formerly", ())]
                name = next((each for each in names if each in absent), name)
                absent.discard(name)
            result[name] = part
        return result

    def arguments(self, named: Dict[str, Any], shape: Record, place: Place) -> Dict[str, Any]:
        """Matches the names of arguments to parameters, as those of fields are matched. It converts nothing."""
        return Fitting(self, True).names(named, shape, place)


def _absent(data: Dict[Any, Any], shape: Record) -> List[Field]:
    present = {shape.spellings[name].name for name in data if name in shape.spellings}
    return [field for name, field in shape.fields.items() if name not in present]


def _describes(node: Schema, record: Dict[Any, Any]) -> bool:
    return "properties" in node and set(node.get("required", ())) <= record.keys() <= node["properties"].keys()


def _has_type(node: Schema, data: Any) -> bool:
    """The length of a tuple and the discriminator of a model count, or else the reader's own schema would match."""
    return node.get("type") == _JSON_TYPES.get(type(data), "") and (
        "prefixItems" not in node or len(node["prefixItems"]) == len(data)) and all(
        data[name] in each["enum"] for name, each in node.get("properties", {}).items()
        if name in data and len(each.get("enum", ())) == 1)


def _holds_default(value: Any, properties: List[Schema]) -> bool:
    """@param properties: the field in each schema that has it"""
    own = comparable(value)
    if not properties:
        return own in (None, [], {})
    return all("default" in each and comparable(each["default"]) == own for each in properties)


def _minds_computed(shape: Record, absent: List[Field]) -> bool:
    """Whether the class would refuse or store a computed field. A validator may need it to derive a missing field."""
    return not is_model(shape.kind) or shape.kind.model_config.get("extra") in ("allow", "forbid") and not (
        shape.rewrites_input and any(each.is_required for each in absent))


class Fitting:
    """Fits one value to its shape. Data that already fits is returned as the same object, and no data is changed."""

    def __init__(self, reader: Reader, is_call: bool, checks_names: bool = True, checks_types: bool = True) -> None:
        self._reader, self._is_call = reader, is_call
        self._checks_names, self._checks_types = checks_names, checks_types
        self.risk: Optional[str] = None  # the first misfit that has passed
        self._passing: Callable[[Shape], FrozenSet[type]] = _ACCEPTS  # the types that need no closer look
        self._fits = FIT
        self.is_of_other_version = False  # then nothing may stay plain data
        self._undecided: Dict[int, Tuple[Any, Choice, Place]] = {}  # by their ids: dicts whose member pydantic chooses
        self._left_to_models = 0  # counts the misfits that a model has to validate
        self._instances: Dict[int, Any] = {}  # that have been visited: a pickle may have cycles
        self._failed: Dict[Tuple[int, Shape], Any] = {}  # keeps nested unions from taking exponential time

    def warn(self) -> None:
        if self.risk and not self._reader.only_looks:
            self._reader.rules.warn("a value does not fit its annotation: " + self.risk)

    def value(self, data: Any, shape: Shape, hint: Any, place: Place, convert: Convert) -> Any:
        fitted = data
        try:
            fitted = self.fit(data, shape, place)
        except RecursionError:
            self._doubt(self._checks_types, shape, place, "is nested too deeply to be checked; flatten it")
        if fitted is data or self._checks_names or self.is_of_other_version:
            value = self._converted(fitted, hint, place, convert)
            for _, union, at in self._undecided.values():  # it is in a set, or a validator has moved it
                raise Misfit(self._text(at, "fits no member of %s exactly, so pydantic may choose one that drops a "
                                        "field; correct it, or give the union a discriminator" % union.name))
            return value
        with contextlib.suppress(Misfit):
            return self._converted(fitted, hint, place, convert, may_stay_plain=False)
        return self._converted(data, hint, place, convert)  # what stays plain must stay whole

    def _converted(self, data: Any, hint: Any, place: Place, convert: Convert, may_stay_plain: bool = True) -> Any:
        token = must_fit.set(self._checks_types or self.is_of_other_version or not may_stay_plain)
        try:
            value = convert(data, hint)
        except Exception as error:  # whatever a class does
            why = error if type(error) in (TypeError, ValueError, Invalid) else repr(error)
            raise Misfit(self._text(place, "does not fit its annotation: %s" % why)) from error
        finally:
            must_fit.reset(token)
        if self._undecided:
            self._require_whole(data, value)
        return value

    def fit(self, data: Any, shape: Shape, place: Place) -> Any:
        if type(data) in self._passing(shape) or shape is ANYTHING:
            return data
        return self._fits[type(shape)](self, data, shape, place)

    # ------------------------------------------------------------ what does not fit

    def _text(self, place: Place, problem: str) -> str:
        path = path_of(place, self._reader.is_edit)
        return "%s %s" % ("'%s'" % path if path else "the value", problem)

    def _doubt(self, is_checked: bool, shape: Shape, place: Place, problem: str,
               evidence: Optional[Evidence] = None) -> None:
        """Declines, or lets the data pass. A model may coerce it, so inside a model that has the last word."""
        if not is_checked and evidence is not None and any(map(evidence, self._reader.others_at(place))):
            is_checked = self.is_of_other_version = True
        if shape.in_model:
            self._left_to_models += is_checked
        elif is_checked:
            raise Misfit(self._text(place, problem))
        elif self.risk is None:
            self.risk = self._text(place, problem)

    def _wrong_type(self, data: Any, shape: Shape, place: Place) -> Any:
        if not is_data(data) and shape_of(type(data)) is ANYTHING:
            return data  # such as a proxy or a mock, which may act as anything
        problem = "must be of the type %s, not %s; convert it, or change the annotation" % (
            shape.name, class_name(data))
        if self._checks_types and is_model(shape.kind) and not isinstance(data, (dict, list, str)) and not (
                isinstance(shape, Record) and shape.rewrites_input and data is not None):
            raise Misfit(self._text(place, problem))  # None would never reach the model
        would_stay_plain = not (isinstance(shape, Items) and type(data) in COLLECTIONS) if shape.in_model else (
            isinstance(shape, Record) and not shape.keeps_unknown and data is not None)
        self._doubt(self._checks_types, shape, place, problem,
                    (lambda node: _has_type(node, data)) if would_stay_plain else None)
        return data

    def _unknown(self, name: Any, shape: Record, place: Place) -> str:
        path = path_of(place, self._reader.is_edit)
        cure = "run the version that has it. " + _IF_RENAMED
        if self._is_call and self._reader.has_caller:  # most likely a typo
            cure = "it has %.1000s. Correct the name, or run the version that has it" % (
                "only " + ", ".join(shape.fields) if shape.fields else "none")
        return "%s would lose the %s '%.100s'%s; %s" % (
            shape.name, "attribute" if isinstance(shape.kind, type) else "argument", name,
            path and " at '%s'" % path, cure)

    def _require_no_rename(self, name: Any, absent: List[Field], shape: Record, place: Place) -> None:
        """An unknown field beside a missing one is what a rename without its mark looks like."""
        for field in absent:
            if not self._reader.has_both(name, field.name, place):
                raise Misfit("%s would lose the attribute '%.100s', and the value lacks '%s'. %s; otherwise raise the "
                             "version of the class, and convert the value in its upgrade"
                             % (shape.name, name, field.name, _IF_RENAMED))

    # ------------------------------------------------------------ records

    def components(self, state: Dict[str, Any], shape: Record, is_upgraded: bool) -> Dict[str, Any]:
        """The top of a state keeps what the class does not know."""
        state = self._reader.renamed(state, shape, STATE)
        absent = _absent(state, shape)
        for name in [name for name in state if name not in shape.fields]:
            is_kept = not is_upgraded and name not in shape.former
            if is_kept and not absent and not self._reader.is_edit:
                continue
            properties = properties_named(name, self._reader.others_at(STATE))
            is_default = _holds_default(state[name], properties)
            if self._reader.is_edit and not properties or not (is_kept or is_default):  # an edit may have a typo
                raise Misfit(self._unknown(name, shape, STATE))
            if absent and not is_default:
                self._require_no_rename(name, absent, shape, STATE)
            if not is_kept:
                del state[name]
        return state

    def names(self, data: Dict[Any, Any], shape: Record, place: Place, instance: Any = None) -> Dict[Any, Any]:
        """Applies the rule to the names of one record. @param instance: that the data is from"""
        named = self._reader.renamed(data, shape, place)
        absent = [each for each in _absent(named, shape) if instance is None or not is_set_later(shape.kind, each.name)]
        for name in [name for name in named if name not in shape.spellings]:
            if self._is_call and instance is None and name in shape.computed:  # a caller sends back what it has got
                if _minds_computed(shape, absent):
                    del named[name]
            elif not shape.keeps_unknown and self._is_dropped(name, named[name], absent, shape, place, instance):
                del named[name]
        for field in absent:
            if field.is_required and (shape.in_model or not shape.rewrites_input):
                is_dict = is_typed_dict(shape.kind) and not shape.in_model  # whose reader may use get()
                self._doubt(self._checks_types if is_dict else self._checks_names, shape, place,
                            "lacks '%s', which has no default in %s; give it one. %s"
                            % (field.name, shape.name, _IF_RENAMED),
                            None if is_dict else lambda node: _describes(node, data))
        return data if named.keys() == data.keys() else named

    def _is_dropped(self, name: Any, value: Any, absent: List[Field], shape: Record, place: Place,
                    instance: Any) -> bool:
        """Decides on an unknown field. False leaves it to the conversion."""
        if name in getattr(shape.kind, "model_computed_fields", ()) or (
                shape.rewrites_input and absent and shape.in_model and self._is_call and instance is None):
            return False
        if self._reader.only_looks and not absent and self._checks_names:
            return shape.in_model or shape.kind not in type(instance).__mro__  # without asking the host for schemas
        properties = properties_named(name, self._reader.others_at(place))
        is_field = bool(properties) or is_model(type(instance))  # a model has no attributes but its fields
        if self._reader.only_looks and (is_field or self._checks_names or not (absent or self._reader.others_at(None))):
            if absent and not _holds_default(value, properties):
                self._require_no_rename(name, absent, shape, place)
            return is_field or shape.kind not in type(instance).__mro__
        may_be_derived = shape.rewrites_input or instance is not None and hasattr(shape.kind, "__post_init__")
        if not is_field and (may_be_derived or not self._checks_names):
            if instance is None and not shape.rewrites_input:
                self.risk = self.risk or self._unknown(name, shape, place)
            return False
        may_be_typo = self._reader.is_edit or bool(absent) and self._is_call and self._reader.has_caller
        if _holds_default(value, properties) and (is_field or not may_be_typo):
            return True
        self.is_of_other_version = self.is_of_other_version or is_field
        raise Misfit(self._unknown(name, shape, place))

    def _record(self, data: Any, shape: Record, place: Place, instance: Any = None) -> Any:
        if type(data) is not dict:
            return self._other_than_dict(data, shape, place)
        if data.keys() != shape.fields.keys():
            if note := note_in(data):
                return self._noted(without_note(data), names_in(note), shape, place)
            data = self.names(data, shape, place, instance)
        fitted, fields, passing = data, shape.spellings, self._passing
        for name, part in data.items():
            field = fields.get(name)
            if field is not None and type(part) not in passing(field.shape):
                new = self.fit(part, field.shape, (place, FIELD, field))
                if new is not part:
                    fitted = {**fitted, name: new}
        return fitted

    def _noted(self, data: Dict[Any, Any], unset: List[str], shape: Record, place: Place) -> Any:
        """Nobody has given an unset field, so a version that does not know it loses nothing."""
        whole, parts, names = {**data, **{name: data.get(name) for name in unset}}, {}, []
        for (stored, part), name in zip(whole.items(), self._reader.renamed(whole, shape, place)):
            field = shape.spellings.get(name)
            if stored not in unset:
                parts[name] = part
            elif field is not None and (stored in data or type(None) in field.shape.accepts):
                if stored in data or field.default is not None:
                    parts[name] = part
                if is_model(shape.kind) and not field.is_required:
                    names.append(name)
        fitted = self._record(parts, shape, place)
        return {**fitted, note_of(names): None} if names else fitted

    def _other_than_dict(self, data: Any, shape: Record, place: Place) -> Any:
        items = data.args if isinstance(data, StandIn) and data.args else data
        if is_named_tuple(shape.kind) and type(items) in (list, tuple):
            names = names_by_position(len(items), list(shape.fields), self._reader, place)
            if names is None:
                return self._wrong_type(data, shape, place)
            named = dict(zip(names, items))
            fitted = self._record(named, shape, place)
            return data if fitted is named else list(fitted.values()) if shape.in_model else fitted
        is_own = shape.kind in type(data).__mro__
        parts = parts_of(data, shape.kind)
        if parts is None:
            return data if is_typed_dict(shape.kind) and isinstance(data, dict) else self._wrong_type(
                data, shape, place)
        if is_own:
            own = shape if type(data) is shape.kind else shape_of(type(data), shape.settings)
            return self._instance(data, parts, own, place) if isinstance(own, Record) else data
        if isinstance(data, StandIn) or self._checks_names or shape.in_model or class_name(data) == shape.name:
            if class_name(data) not in (shape.name, *former_names(shape.kind)):
                self._require_no_other_member(class_name(data), shape, place)
            fitted = self._record(parts, shape, place, data if class_name(data) == shape.name else None)
            given = given_fields(data) if is_model(shape.kind) else None
            if given is not None and not StandIn.within(fitted):
                with contextlib.suppress(Exception):  # the conversion tries its JSON, and hides the data in its error
                    return remade(shape.kind, fitted, parts.keys() - given)
            return fitted
        return self._wrong_type(data, shape, place)

    def _require_no_other_member(self, tag: str, shape: Record, place: Place) -> None:
        """A class may have been renamed, but not if a later version has both in a union."""
        for document in self._reader.others_at(None)[0 if self._checks_names else 1:]:
            if {tag, shape.name} <= {name for node in nodes_at(place, document) for name in tags_of(node)[:1]}:
                self.is_of_other_version = True
                raise Misfit(self._text(place, "is a %.100s, not a %s; run the version that has both"
                                        % (tag, shape.name)))

    def _instance(self, value: Any, parts: Dict[str, Any], shape: Record, place: Place) -> Any:
        """It is changed in place where possible, because a new one would lack its private attributes."""
        if id(value) in self._instances:
            return self._instances[id(value)][1]
        self._instances[id(value)] = value, value
        left = self._left_to_models
        if shape.keeps_unknown:
            parts = {**(getattr(value, "__pydantic_extra__", None) or {}), **parts}
        fitted = dict(self._record(parts, shape, place, value))
        originals = set(map(id, parts.values()))
        replaced = [name for name, part in fitted.items() if id(part) not in originals]
        if (shape.in_model or isinstance(value, tuple)) and (
                replaced or left != self._left_to_models or needs_validation(value, shape)):
            if is_model(type(value)):
                with contextlib.suppress(Exception):  # the conversion tries its JSON, and hides the data in its error
                    validate(value, dict(fitted))
                    return value
            self._instances[id(value)] = value, fitted
            return fitted
        if not shape.in_model and not isinstance(value, tuple):
            for name, field in shape.fields.items():
                if name in replaced or self._checks_types and is_data(fitted.get(name, self)):
                    fitted[name] = self._converted(fitted[name], field.hint, (place, FIELD, field), from_call)
        update(value, shape, parts, fitted)
        return value

    # ------------------------------------------------------------ other shapes

    def _scalar(self, data: Any, shape: Scalar, place: Place) -> Any:
        if type(data) is bool:  # which is a number for a type checker, but not for a person
            fits = shape.kind in (int, float) and not self._reader.is_edit
        else:
            fits = isinstance(plain_number(data), tuple(shape.accepts))
        return data if fits else self._wrong_type(data, shape, place)

    def _constant(self, data: Any, shape: Constants, place: Place) -> Any:
        is_foreign = isinstance(data, enum.Enum) and shape.is_enum and (
            self._checks_names or class_name(data) == shape.name)
        if type(data) is shape.kind or isinstance(data, enum.Enum) and not is_foreign:
            return data
        value = data.value if is_foreign else data.args[0] if isinstance(data, StandIn) and data.args else data
        if not is_data(value):
            return self._wrong_type(data, shape, place)
        if value in shape.values:
            return value
        for old, new in shape.former.items():
            if old == value:
                return new
        if shape.is_enum and value is not None:
            try:
                member_of(shape.kind, value)  # a name, a combination of flags, or what _missing_ accepts
                return value
            except (ValueError, TypeError):
                for node in self._reader.others_at(place):
                    for old, new in node.get("x-former-values", ()):
                        if new == value and old in shape.values:
                            return old
        is_converted = (shape.is_enum or shape.in_model) and value is not None
        self._doubt(self._checks_types or is_converted and self._checks_names, shape, place,
                    "must be one of %.500s; run the version that has its value, or mark a changed value of an enum "
                    "with holdfast.Formerly" % ", ".join(map(repr, shape.values)),
                    (lambda node: value in node.get("enum", ())) if is_converted else None)
        return data

    def _items(self, data: Any, shape: Items, place: Place) -> Any:
        if shape.kind is collections.deque and type(data) is dict and data.keys() == {"items", "maxlen"}:
            inner = self._items(data["items"], shape, place)
            return data if inner is data["items"] else dict(data, items=inner)
        # JSON has only lists, and a set of records is stored as one.
        if not isinstance(data, shape.kind) and not (type(data) is list and (
                self._is_call or shape.in_model or shape.kind is collections.deque
                or shape.kind is not tuple and type(collected(set, data)) is list)):
            self._wrong_type(data, shape, place)
        if type(data) not in COLLECTIONS and type(data) is not collections.deque:
            return data
        if shape.is_fixed and len(data) != len(shape.items):
            self._doubt(self._checks_types, shape, place, "must have %d items; convert it, or change the annotation"
                        % len(shape.items))
        last = len(shape.items) - 1
        if not last and self._passing(shape.items[0]).issuperset(map(type, data)):
            return data
        items = [self.fit(item, shape.items[at if at < last else last], (place, ITEM, at))
                 for at, item in enumerate(data)]
        if all(new is old for new, old in zip(items, data)):
            return data
        if type(data) is collections.deque:
            return items if data.maxlen is None or shape.in_model else {"items": items, "maxlen": data.maxlen}
        return collected(type(data), items)

    def _pairs(self, data: Any, shape: Pairs, place: Place) -> Any:
        data = without_note(data)
        is_listed = type(data) is list and not isinstance(shape.keys, Scalar) and shape.keys is not ANYTHING and bool(
            data) and all(type(each) in (list, tuple) and len(each) == 2 for each in data)  # its keys are records
        if not is_listed and not isinstance(data, dict):
            return data if isinstance(data, shape.kind) else self._wrong_type(data, shape, place)
        keys = ANYTHING if shape.in_model and isinstance(shape.keys, Scalar) else shape.keys  # JSON makes them text
        if not is_listed and self._passing(keys).issuperset(map(type, data)) and self._passing(
                shape.values).issuperset(map(type, data.values())):
            return data
        before = data if is_listed else data.items()
        pairs = [[self.fit(key, keys, (place, KEY, key)), self.fit(item, shape.values, (place, VALUE, key))]
                 for key, item in before]
        if all(new[0] is old[0] and new[1] is old[1] for new, old in zip(pairs, before)):
            return data
        fitted = collected(dict, pairs)
        if len(fitted) < len(pairs):
            raise Misfit(self._text(place, "has a key under both its former and its present value; remove one"))
        return fitted

    def _alias(self, data: Any, shape: Alias, place: Place) -> Any:
        root = (parts_of(data) or {}).get("root", data) if is_model(shape.kind) else data
        fitted = self.fit(root, shape.target, place)
        if fitted is root and not isinstance(data, StandIn):
            return data
        if root is not data and not StandIn.within(fitted):
            with contextlib.suppress(Exception):  # as for any other model
                return shape.kind.model_validate(fitted)
        return fitted

    def _choice(self, data: Any, shape: Choice, place: Place) -> Any:
        if len(shape.members) == 1:
            return self.fit(data, shape.members[0], place)
        if shape.tagged and is_tagged(data) and type(data[TAG]) is str:
            return self._member(data, data[TAG], data["value"], shape, place)
        if not is_data(data):
            own = next((each for base in type(data).__mro__[:-1] for each in shape.members if each.kind is base), None)
            own = own or next((each for each in shape.members if each.kind is float and isinstance(data, int)
                               or isinstance(each, (Items, Pairs)) and isinstance(data, each.kind)), None)
            if shape.tagged and (own.name in shape.tagged if own else ANYTHING not in shape.members and (
                    isinstance(data, (StandIn, enum.Enum)) or parts_of(data) is not None)):
                return self._member(data, own.name if own else class_name(data), data, shape, place)
            if own is not None:
                return self.fit(data, own, place)
        candidates = sorted((each for each in shape.members if _distance(data, each) is not None),
                            key=lambda each: _distance(data, each) or 0)
        for member in candidates if len(candidates) > 1 else ():
            if (id(data), member) not in self._failed:
                trial = copy.copy(self)
                trial._checks_types, trial._instances, trial._undecided = True, dict(self._instances), {}
                try:
                    fitted = trial.fit(data, member, place)
                    if trial._left_to_models == self._left_to_models:
                        return fitted
                except Misfit:
                    pass
                self._failed[id(data), member] = data
        fitted = self.fit(data, candidates[0], place) if candidates else self._wrong_type(data, shape, place)
        if shape.in_model and type(fitted) is dict and self._is_call and self._checks_types and any(
                isinstance(each, Record) and not each.keeps_unknown and fitted.keys() - each.spellings.keys()
                for each in candidates[1:]) and not self._reader.only_looks:
            self._undecided[id(fitted)] = fitted, shape, place
        return fitted

    def _require_whole(self, data: Any, value: Any) -> None:
        """Looks which member of each undecided union pydantic has chosen. @param value: made of this data"""
        pairs = [(part, made) for part, made in _side_by_side(data, value) if id(part) in self._undecided]
        for part, made in pairs:
            if _has_dropped(part, made):
                _, union, place = self._undecided[id(part)]
                raise Misfit(self._text(place, "fits no member of %s exactly, and pydantic would choose one that drops "
                                        "a field; correct it, or give the union a discriminator" % union.name))
        for part, _ in pairs:
            self._undecided.pop(id(part), None)

    def _member(self, whole: Any, given: str, data: Any, shape: Choice, place: Place) -> Any:
        """@param whole: the data with its tag, or an instance"""
        tag = shape.former.get(given, given)
        if tag not in shape.tagged:
            others = [tags_of(node) for node in self._reader.others_at(place)]
            tag = next((old for tags in others if given in tags for old in tags if old in shape.tagged), given)
        if tag not in shape.tagged:
            if not any(each.name == tag for each in shape.members):  # other languages may tag plain data, too
                self._doubt(self._checks_names, shape, place, "is a %.100s, which is no member of %s; run the version "
                            "that has it. %s" % (tag, shape.name, _IF_RENAMED),
                            lambda node: tag in tags_of(node))
            return whole
        member = shape.tagged[tag]
        fitted = self.fit(data, member, (place, MEMBER, (tag, *former_names(member.kind))))
        return whole if fitted is data and tag == given else {TAG: tag, "value": fitted}


FIT: Dict[type, Callable[[Fitting, Any, Any, Place], Any]] = {
    Scalar: Fitting._scalar, Constants: Fitting._constant, Items: Fitting._items, Pairs: Fitting._pairs,
    Described: lambda fitting, data, shape, place: data,
    Alias: Fitting._alias, Choice: Fitting._choice, Record: Fitting._record}


def _side_by_side(data: Any, value: Any) -> Iterator[Tuple[Dict[Any, Any], Any]]:
    """Each dict in the data, with what it has become."""
    if hasattr(type(value), "__pydantic_root_model__") and value.__pydantic_root_model__:
        value = value.root
    pairs: Iterable[Tuple[Any, Any]] = ()
    if type(data) is dict:
        yield data, value
        if is_tagged(data) and not isinstance(value, dict):
            pairs = [(data["value"], value)]
        elif isinstance(shape := shape_of(type(value)), Record):
            pairs = [(part, getattr(value, shape.spellings[name].attribute, None))
                     for name, part in data.items() if name in shape.spellings]
        elif isinstance(value, dict):
            pairs = ([(part, value[key]) for key, part in data.items()] if data.keys() <= value.keys()
                     else zip(data.values(), value.values()))
    elif type(data) in (list, tuple) and isinstance(value, (list, tuple, collections.deque)):
        pairs = zip(data, value)
    for part, made in pairs:
        yield from _side_by_side(part, made)


def _has_dropped(data: Dict[Any, Any], value: Any) -> bool:
    names, shape = without_note(data).keys(), shape_of(type(value))
    if isinstance(value, dict):
        return len(value) < len(names)
    return isinstance(shape, Record) and not (shape.keeps_unknown or shape.rewrites_input) and bool(
        names - shape.spellings.keys() - shape.computed.keys())


def _distance(data: Any, member: Shape) -> Optional[int]:
    """For a union without tags: by how many fields the data differs from this member. None if it cannot be one."""
    if isinstance(member, Record):
        parts = data if isinstance(data, dict) else parts_of(data)
        if parts is None:
            return 0 if is_named_tuple(member.kind) and type(data) in (list, tuple) else None
        if any(isinstance(field.shape, Constants) and len(field.shape.values) == 1 and name in parts
               and comparable(parts[name]) != comparable(field.shape.values[0])
               for name, field in member.fields.items()):  # a discriminator
            return None
        return 1 + len({member.former.get(name, name) for name in parts} ^ member.fields.keys())
    if isinstance(member, (Items, Pairs)):
        return 0 if isinstance(data, (member.kind, list)) or type(data) is dict and (
            member.kind.__module__ == "collections") else None
    return None if isinstance(member, (Scalar, Constants)) and isinstance(data, dict) else 0


def names_by_position(count: int, own: List[str], reader: Reader, place: Place) -> Optional[List[str]]:
    """The names of values that have none. If there are too many, the versions that take so many must agree on them."""
    if count <= len(own):
        return own[:count]
    found = {tuple(names[:count]) for node in reader.others_at(place) for names in [
        [name for name, each in node.get("properties", {}).items() if not each.get("x-keyword-only")]]
        if len(names) >= count}
    return list(found.pop()) if len(found) == 1 else None
