"""Converts between the values of a program and plain data, which every client can read and which names no code.

Annotations say what the data becomes again. States, arguments and results all go through `_form_of`. Data that
another version may have written goes through `reading` first."""
import collections.abc
import copy
import dataclasses
import datetime
import decimal
import enum
import functools
import itertools
import operator
import sys
import types
import typing
import uuid
from typing import Any, Callable, Dict, List, Optional, Set, Tuple, Type, TypeVar

from ...notes import without_note
from ...outages import tell
from .columns import Column, of_types, replaced, set_in_each, types_in
from .formerly import QUALIFIERS
from .forms import PLAIN as PLAIN, Convert as Convert, Form, LeftOut, library_form, lost, mismatch, plain_number
from .forms import must_fit as must_fit, registered, registered_form
from .hints import hints_of_class
from .models import Invalid, model_form
from .pickles import StandIn

T = TypeVar("T")
DEEPEST = 30
COLLECTIONS = (list, tuple, set, frozenset)
UNIONS = (typing.Union, types.UnionType)
_LEAST_COLUMN = 3  # fewer items are faster one by one
_MICROSECOND = datetime.timedelta(microseconds=1)
_SETS: Dict[Any, Any] = {set: set, frozenset: frozenset, collections.abc.Set: set, collections.abc.MutableSet: set}
_DICTS = (dict, collections.abc.Mapping, collections.abc.MutableMapping)
_SCALARS = (decimal.Decimal, uuid.UUID, datetime.datetime, datetime.date, datetime.time, datetime.timedelta)
_warned: Set[Any] = set()  # annotations
TAG = "__type__"  # says which member of a union a value is
dependent_caches: List[Any] = []  # of other modules, which register_conversion outdates


def cached(function: Callable[[Any], T]) -> Callable[[Any], T]:
    """For a function of a class or an annotation."""
    return functools.lru_cache(maxsize=None)(function)


def register_conversion(kind: Type[T], to_data: Callable[[T], Any], from_data: Callable[[Any], T]) -> None:
    """Lets actors have this class in states, arguments and results whose annotations name it. `to_data` returns plain
    data. Call it where the class is defined or imported, so that workers and callers both do."""
    if not isinstance(kind, type) or kind in (*PLAIN, *COLLECTIONS, dict, object) or not (
            callable(to_data) and callable(from_data)):
        raise TypeError("register_conversion takes a class that is not plain data, and two functions; not %r"
                        % ((kind, to_data, from_data),))
    registered[kind] = registered_form(kind, to_data, from_data)
    for each in meaning, converts, _ignored, _plain_attributes, *dependent_caches:
        each.cache_clear()  # type: ignore[union-attr]


def _form_of(hint: Any, inner: Tuple[Any, ...]) -> Optional[Form]:
    """@param hint: without its parameters, which are `inner`"""
    if hint in registered:
        return registered[hint]
    if type(hint).__name__ == "TypeAliasType":  # which may contain itself, so it is resolved only for a value
        def hand_on(value: Any, convert: Convert) -> Any:
            return convert(value, aliased(hint))
        return Form(None, hand_on, hand_on, load=hand_on)
    if hint is decimal.Decimal or hint is uuid.UUID:
        return _scalar_form(hint, str, lambda data: hint(str(data)))
    if hint in (datetime.datetime, datetime.date, datetime.time):
        return _scalar_form(hint, operator.methodcaller("isoformat"), hint.fromisoformat)
    if hint is datetime.timedelta:
        return _scalar_form(hint, lambda span: span // _MICROSECOND, lambda count: count * _MICROSECOND)
    if isinstance(hint, enum.EnumMeta):
        return Form(hint, value_of, lambda data, _: member_of(hint, data), write_all=_values_of_all)
    if isinstance(hint, type) and dataclasses.is_dataclass(hint):
        return Form(hint, fields_of, lambda data, read: fill(object.__new__(hint), data, read),
                    write_all=_fields_of_all)
    if not isinstance(hint, type):
        return None
    return model_form(hint) or library_form(hint, inner, lambda: all(map(is_shared, inner)))


def _scalar_form(kind: Any, to_data: Callable[[Any], Any], from_data: Callable[[Any], Any]) -> Form:
    return Form(kind, lambda value, _: to_data(value), lambda data, _: from_data(data), is_shared=True,
                write_all=lambda values, *_: list(map(to_data, values)))


def aliased(alias: Any) -> Any:
    try:
        return alias.__value__
    except NameError:  # only a type checker knows it
        return Any


def is_shared(hint: Any) -> bool:
    if type(hint) is list:  # the parameters of a Callable
        return True
    form, outer, inner = meaning(hint)
    return not converts(hint) or (all(map(is_shared, inner)) if form is None else form.is_shared)


def substituted(arguments: Dict[Any, Any], hint: Any) -> Any:
    """An annotation in a generic class, with the arguments in place of its variables."""
    if not arguments:
        return hint
    variables = typing.get_origin(hint) and getattr(hint, "__parameters__", ())
    return hint[tuple(arguments.get(each, each) for each in variables)] if variables else arguments.get(hint, hint)


def _bound(form: Form, arguments: Dict[Any, Any]) -> Form:
    """For a generic class, whose annotations have variables."""
    def bound(step: Any) -> Any:
        return step and (lambda value, convert: step(
            value, lambda part, hint: convert(part, substituted(arguments, hint))))
    return form._replace(write=bound(form.write), read=bound(form.read), load=bound(form.load), write_all=None)


@cached
def meaning(hint: Any) -> Tuple[Optional[Form], Any, Tuple[Any, ...]]:
    """The form, if the class needs a conversion; the class without its parameters; and the annotations of the items."""
    inner = tuple(each for each in typing.get_args(hint) if each is not Ellipsis)
    outer = typing.get_origin(hint) or hint
    if hasattr(outer, "__supertype__"):  # a NewType
        return meaning(outer.__supertype__)
    if inner and (outer is typing.Annotated or getattr(outer, "_name", None) in QUALIFIERS):
        return meaning(inner[0])
    if outer is typing.Literal and len(set(map(type, inner))) == 1 and isinstance(inner[0], enum.Enum):
        return meaning(type(inner[0]))
    if outer in UNIONS:
        others = [each for each in inner if each is not type(None)]
        if len(others) == 1 or not any(map(converts, others)):
            return meaning(others[0] if len(others) == 1 else Any)
        union = _Union(others)
        return Form(None, union.write, union.read, load=union.load), outer, (Any,)
    form, variables = _form_of(outer, inner or (Any,)), getattr(outer, "__parameters__", ())
    if form is not None and inner and variables and outer not in registered:
        form = _bound(form, dict(zip(variables, inner)))
    return form, outer, inner or (Any,)


@cached
def converts(hint: Any) -> bool:
    """Whether a value with this annotation may differ from its data in a call."""
    form, outer, inner = meaning(hint)
    return form is not None or outer in (tuple, set, frozenset) or (
        isinstance(outer, type) and any(converts(each) for each in inner if each is not Any and type(each) is not list))


@cached
def _ignored(hint: Any) -> Optional[Tuple[Any, ...]]:
    """Version 0.3 stored any plain data under most annotations, so there it stays if it does not fit.

    @return the annotations that its items had then; None if the data must fit"""
    inner, origin = tuple(each for each in typing.get_args(hint) if each is not Ellipsis), typing.get_origin(hint)
    if origin in UNIONS:
        others = [each for each in inner if each is not type(None)]
        if len(others) == 1:
            return _ignored(others[0])
        inner = ()
    form, outer, _ = meaning(hint)
    must_fit = outer is (origin or hint) if form is None else form.kind in registered or not origin and (
        hint in _SCALARS or isinstance(hint, enum.EnumMeta) or dataclasses.is_dataclass(hint))
    return None if must_fit or not converts(hint) else inner or (Any,)


def _warn_of_plain(hint: Any, error: Exception) -> None:
    if hint not in _warned:
        _warned.add(hint)
        why = error if type(error) in (TypeError, Invalid) else type(error).__name__  # others may show the data
        tell("a value of an actor stays plain data, because it does not fit %s (%s). Pass data that fits, or convert "
             "the state in upgrade()", hint, why)


@cached
def attributes(kind: Any) -> Dict[str, Any]:
    """The annotations of what is stored of an actor or a dataclass, by name. An actor's entries are stored apart."""
    hints = {name: hint for name, hint in hints_of_class(kind).items()
             if not (is_entries(hint) and hasattr(kind, "_holdfast_method"))}
    if dataclasses.is_dataclass(kind):
        return {field.name: hints[field.name] for field in dataclasses.fields(kind) if field.name in hints}
    return {name: hint for name, hint in hints.items()
            if not name.startswith("_") and (typing.get_origin(hint) or hint) is not typing.ClassVar}


@cached
def _plain_attributes(kind: Any) -> Set[str]:
    """Those under which a plain value needs no conversion. Most are, so skipping them makes loading much faster."""
    return {name for name, hint in attributes(kind).items() if meaning(hint)[1] in PLAIN}


def is_entries(hint: Any) -> bool:
    outer = typing.get_origin(hint) or hint
    return isinstance(outer, type) and "_holdfast_is_entries" in vars(outer)


class Writer:
    """Makes data of the parts of one state, or of one value in a call."""

    def __init__(self, is_call: bool = False, needs_names: bool = False, left_out: Optional[LeftOut] = None) -> None:
        self._is_call, self._needs_names, self._left_out, self._depth = is_call, needs_names, left_out, 0
        self.needs_data = False  # whether it has written an instance that must not travel as a pickle

    def write(self, value: Any, hint: Any) -> Any:
        """@raises TypeError: if the data would not become the same value again"""
        if type(value) is hint and hint in PLAIN and self._depth <= DEEPEST:
            return value
        try:
            return self._written(value, hint)
        except TypeError as error:
            inner = _ignored(hint)
            if inner is None or not is_data(value):
                raise
            try:
                return self._plain(value, None, inner)
            except TypeError:
                raise error from None

    def write_all(self, values: Column, hint: Any) -> Column:
        """As `write` for each. It looks only once at the annotation if all values are of the class that it names."""
        if not values or self._depth > DEEPEST:
            return [self.write(each, hint) for each in values]
        form, kinds = meaning(hint)[0], types_in(values)
        if form is None and kinds <= PLAIN:
            return values
        if form is not None and form.write_all and kinds - {type(None)} == {form.kind} and not self._is_call:
            self._depth += 1
            try:
                data = form.write_all(values if len(kinds) == 1 else of_types(values, {form.kind}), self.write_all,
                                      self._left_out)
            finally:
                self._depth -= 1
            if data is not None:
                return data if len(kinds) == 1 else replaced(values, {form.kind}, data)
        return [self.write(each, hint) for each in values]

    def _written(self, value: Any, hint: Any) -> Any:
        form, outer, inner = meaning(hint)
        if self._depth > DEEPEST:
            raise TypeError("it contains itself, or is nested more than %d deep; flatten it" % DEEPEST)
        if value is None or form is None and type(value) in PLAIN:
            return value
        if self._is_call and (not converts(hint) or form is not None and form.is_shared):
            return value if hint is Any or form is not None or "numpy" not in sys.modules else _without_numpy(value)
        if form is not None and form.kind is None:
            return form.write(value, self.write)
        self._depth += 1
        try:
            if form is None:
                return self._plain(value, outer, inner)
            if form.kind in registered and is_data(value):
                return _readable(self._plain(value, outer, inner), hint, outer)
            if not (isinstance(value, form.kind) if form.is_lenient else value.__class__ == form.kind):
                raise mismatch(value, form.kind)
            self.needs_data = self.needs_data or form.kind in registered or self._needs_names and (
                isinstance(value, tuple) or not hasattr(value, "__dict__"))
            data = form.write_without(value, self._left_out) if form.write_without and self._left_out else (
                form.write(value, self.write))
        finally:
            self._depth -= 1
        if data is None and form.write is not value_of:
            raise TypeError("its %s would come back as None; convert it to other data" % form.kind.__name__)
        return data

    def _plain(self, value: Any, outer: Any, inner: Tuple[Any, ...]) -> Any:
        if not is_data(value := plain_number(value)):
            raise TypeError("it has a %s; use plain data, or name the class in the annotation. For a class that is no "
                            "dataclass, enum or model, see holdfast.register_conversion" % type(value).__name__)
        data = value if type(value) in PLAIN else self._collection(value, inner)
        if type(data) is not type(value) and outer not in (_DICTS if type(value) is dict else _SETS):
            raise TypeError("it has a %s where its annotation says another collection; convert it"
                            % type(value).__name__)
        return data

    def _collection(self, value: Any, inner: Tuple[Any, ...]) -> Any:
        if len(value) < _LEAST_COLUMN or type(value) is tuple and len(inner) > 1:
            return _each(value, inner, self.write)
        if type(value) is not dict:
            return collected(type(value), self.write_all(list(value), inner[0]))
        value = value.copy()  # another thread must not change it between its keys and its values
        keys, items = self.write_all(list(value), inner[0]), self.write_all(list(value.values()), inner[-1])
        try:
            return dict(zip(keys, items))
        except TypeError:
            return list(map(list, zip(keys, items)))


def is_data(value: Any) -> bool:
    """Whatever its items are."""
    return type(value) in PLAIN or type(value) is dict or type(value) in COLLECTIONS


def _readable(data: Any, hint: Any, kind: Any) -> Any:
    """Plain data in place of an instance. It must not keep its state from being loaded."""
    try:
        from_state(data, hint)
        return data
    except Exception as error:  # whatever the class does
        raise TypeError("it has a %s that is no %s (%s); convert it"
                        % (type(data).__name__, getattr(kind, "__name__", kind), error)) from None


def _without_numpy(value: Any, depth: int = 0) -> Any:
    """Other languages cannot read its numbers."""
    if depth > DEEPEST:
        raise TypeError("it contains itself, or is nested more than %d deep" % DEEPEST)
    if type(value) in PLAIN or not is_data(value):
        return plain_number(value)
    return _each(value, (Any,), lambda item, _: _without_numpy(item, depth + 1))


class _Union:
    """Of several classes, of which some need a conversion. Plain data stays as it is. Any other value gets the name of
    its class, because two may have the same fields."""

    def __init__(self, members: List[Any]) -> None:
        self._members = [(tag_of(each), each) for each in members]
        self._names = " | ".join(name for name, _ in self._members)

    def write(self, value: Any, write: Convert) -> Any:
        try:
            plain = Writer().write(value, Any)
        except TypeError as error:
            return self._tagged(value, write, error)
        return write(plain, Any)

    def _tagged(self, value: Any, write: Convert, error: TypeError) -> Any:
        for name, member in self._members:
            if _is_of(value, member):
                try:
                    data = write(value, member)
                except TypeError as its_error:
                    error = its_error
                    continue
                self._named(name)
                return data if data is value else {TAG: name, "value": data}
        raise error

    def _named(self, name: str) -> Any:
        found = [member for its_name, member in self._members if its_name == name]
        if len(found) != 1:
            raise TypeError("%s needs exactly one member with the name %r; change the annotation" % (self._names, name))
        return found[0]

    def load(self, data: Any, read: Convert) -> Any:
        return self.read(data, read, is_stored=True)

    def read(self, data: Any, read: Convert, is_stored: bool = False) -> Any:
        """Other languages may leave out the name, and so has a state from before its annotation became a union."""
        as_member: Convert = functools.partial(_loaded, is_exact=not is_tagged(data)) if is_stored else _received
        if is_tagged(data):
            return as_member(data["value"], self._named(data[TAG]))
        if not is_data(data) and not isinstance(data, StandIn):
            return read(data, next((each for _, each in self._members if meaning(each)[1] is type(data)), Any))
        if any(not converts(each) and _is_of(data, each) for _, each in self._members):
            return read(data, Any)
        fits = {name: value for name, member in self._members for value in _attempt(data, member, as_member)}
        if any(type(value) is type(data) and value == data for value in fits.values()):
            return read(data, Any)
        if len(fits) == 1:
            return fits.popitem()[1]
        if not fits and (is_stored or type(data) is not dict) and not must_fit.get():
            return read(data, Any)
        raise TypeError('the %s fits %s of %s; write it as {"%s": NAME, "value": …}'
                        % (type(data).__name__, "several" if fits else "none", self._names, TAG))


def tag_of(member: Any) -> str:
    return getattr(meaning(member)[1], "__name__", "")


def is_tagged(data: Any) -> bool:
    return type(data) is dict and data.keys() == {TAG, "value"}


def _is_of(value: Any, member: Any) -> bool:
    """Whether the value may be of this member of a union, whatever its items are."""
    form, kind, inner = meaning(member)
    if kind is typing.Literal:
        return type(value) in PLAIN and value in inner
    if kind is Any or form is not None and form.kind is None or kind is float and type(value) is int:
        return True
    return isinstance(kind, type) and (kind in type(value).__mro__ or kind.__module__ == "collections.abc"
                                       and isinstance(value, kind))


def _attempt(data: Any, member: Any, read: Convert) -> List[Any]:
    """The value, if the data fits this member of a union."""
    try:
        value = read(data, member)
    except Exception:  # whatever the class does
        return []
    return [value] if _is_of(value, member) else []


def is_mutable(value: Any) -> bool:
    """For the values that have a plain form."""
    kind = type(value)
    if kind is list or kind is dict or kind is set:
        return True
    options = getattr(kind, "__dataclass_params__", None)
    return options is not None and not options.frozen and not isinstance(value, enum.Enum)


def from_state(data: Any, hint: Any, is_exact: bool = False) -> Any:
    """The value of stored data. It shares no collection with the data.

    @param is_exact: whether to refuse a conversion after which other data would be stored"""
    inner = _ignored(hint)
    try:
        return _loaded(data, hint, is_exact or inner is not None)
    except Exception as error:  # whatever the class does
        if inner is None or not is_data(data) or must_fit.get():
            raise
        try:
            plain = data if type(data) in PLAIN else _each(data, inner, from_state)
        except Exception:
            raise error from None
        _warn_of_plain(hint, error)
        return plain


def _loaded(data: Any, hint: Any, is_exact: bool) -> Any:
    form, outer, inner = meaning(hint)
    if data is None or form is None and (type(data) in PLAIN or not is_data(data)):
        return data
    # 0.3 converted the items of the standard library's collections, too
    read = _exactly if is_exact and getattr(outer, "__module__", "") != "collections" else from_state
    if form is None:
        return _items(data, outer, inner, read)
    if not is_data(data) and form.kind is not None and isinstance(data, form.kind):  # upgrade() may make it
        return copy.deepcopy(data)
    if is_exact and form.kind and not form.load and form.kind not in registered and not issubclass(form.kind, dict):
        if lost(data, form.write(form.read(data, _unconverted), _unconverted)):  # its parts are checked by `read`
            raise TypeError("a %s would be stored as other data" % form.kind.__name__)
    return (form.load or form.read)(data, read)


def _exactly(data: Any, hint: Any) -> Any:
    return from_state(data, hint, True)


def _unconverted(data: Any, _: Any) -> Any:
    return data


def to_call(value: Any, hint: Any, can_be_pickled: bool = False, needs_names: bool = False,
            left_out: Optional[LeftOut] = None) -> Any:
    """The data of an argument or result. What would not come back the same stays an instance, and is pickled.

    @param can_be_pickled: then it stays, unless a class in it is registered, whose pickle the other side may refuse
    @param needs_names: then it also becomes data if its pickle would have fields only by position"""
    if can_be_pickled and not registered and not needs_names:
        return value
    writer = Writer(True, needs_names, left_out)
    try:
        data = writer.write(value, hint)
    except (TypeError, NameError, AttributeError, LookupError):  # a validator may not expect its own output
        return value
    return value if can_be_pickled and not writer.needs_data else data


def from_call(data: Any, hint: Any) -> Any:
    """The value of an argument or result. Other languages send data, and Python may send the instance itself."""
    try:
        return _received(data, hint)
    except Exception as error:  # whatever the class does
        if _ignored(hint) is None or must_fit.get() or StandIn.within(data):
            raise
        _warn_of_plain(hint, error)
        return data


def _received(data: Any, hint: Any) -> Any:
    if data is None or not converts(hint):
        return data
    form, outer, inner = meaning(hint)
    if form is not None and form.load is not None:
        return form.read(data, from_call)
    if form is not None and isinstance(data, StandIn):
        data = data.as_data(form.kind)
    if not is_data(data):
        return _completed(data) if form is not None and dataclasses.is_dataclass(data) else data
    if form is not None:
        return form.read(data, from_call)
    if type(data) is list and outer in COLLECTIONS:  # JSON has only lists
        return outer(_each(tuple(data) if outer is tuple else data, inner, from_call))
    return data if type(data) in PLAIN else _items(data, outer, inner, from_call)


def fill(target: Any, data: Dict[str, Any], read: Convert) -> Any:
    """Sets the attributes of an actor or a dataclass. Those that the data lacks get their defaults."""
    kind = target.__class__
    hints = attributes(kind)
    if not isinstance(data, (dict, collections.abc.Mapping)):  # upgrade() may return any mapping
        raise TypeError("a %s is made of a dict, not of a %s" % (kind.__name__, type(data).__name__))
    for name in data:
        if name not in hints:
            raise TypeError("%s would lose the attribute '%s'" % (kind.__name__, name))
    plain = _plain_attributes(kind)
    for name, hint in hints.items():
        if name not in data:
            value = default_of(kind, name)
        elif type(value := data[name]) not in PLAIN or name not in plain:
            value = read(value, hint)
        object.__setattr__(target, name, value)
    return target


def default_of(kind: Any, name: str) -> Any:
    default: Any = getattr(kind, "__dataclass_fields__", {}).get(name) or getattr(kind, name, dataclasses.MISSING)
    if isinstance(default, dataclasses.Field):
        if default.default_factory is not dataclasses.MISSING:
            return default.default_factory()
        default = default.default
    if type(default).__module__ == "pydantic.fields":
        default = dataclasses.MISSING if default.is_required() else default.get_default(call_default_factory=True)
    if default is dataclasses.MISSING:
        raise TypeError("the attribute '%s' of %s has no default; give it one" % (name, kind.__name__))
    return default if type(default) in PLAIN else _unshared(copy.deepcopy(default))


def _unshared(value: Any) -> Any:
    """A default such as [[0] * 3] * 3 becomes what it would be after a restart."""
    return _each(value, (Any,), lambda item, _: _unshared(copy.copy(item) if is_mutable(item) else item)) if (
        type(value) is dict or type(value) in COLLECTIONS) else value


def _completed(made: Any) -> Any:
    """A pickle has the fields that its class had when it was written."""
    own = getattr(made, "__dict__", None)
    if own is None or isinstance(made, (type, enum.Enum)):
        return made
    kind, names = type(made), [field.name for field in dataclasses.fields(made)]
    for name in [name for name in names if name not in own and not hasattr(getattr(kind, name, None), "__set__")]:
        if any(other not in names and not other.startswith("_") for other in own):  # it may have been renamed
            raise TypeError("it has other fields than %s has now, and no '%s'" % (kind.__name__, name))
        if kind.__dataclass_fields__[name].init:
            own[name] = default_of(kind, name)
    try:
        hints = attributes(kind)
    except NameError:  # only a type checker knows an annotation
        return made
    for name in own.keys() & hints.keys():
        if converts(hints[name]) and StandIn.within(own[name]):
            own[name] = from_call(own[name], hints[name])
    return made


def fields_of(value: Any, write: Convert) -> Dict[str, Any]:
    kind = value.__class__
    hints = attributes(kind)
    for name in getattr(value, "__dict__", ()):
        if name not in hints and not _is_cache(kind, name):
            raise TypeError("its %s has the attribute '%s', which is no field and would be lost; declare it as a field"
                            % (kind.__name__, name))
    if isinstance(value, (dict, list, set)):
        raise TypeError("its %s would lose its items; keep them in a field" % kind.__name__)
    return {name: write(getattr(value, name), hint) for name, hint in hints.items()}


def _fields_of_all(values: Column, write_all: Callable[[Column, Any], Column], _: Any) -> Optional[Column]:
    hints = attributes(type(values[0]))
    if isinstance(values[0], (dict, list, set)) or values[0].__class__ is not type(values[0]) or (
            hasattr(values[0], "__dict__") and not hints.keys() >= set().union(*map(vars, values))):
        return None
    records = list(map(dict.copy, itertools.repeat(dict.fromkeys(hints), len(values))))
    for name, hint in hints.items():
        set_in_each(operator.setitem, records, name, write_all(list(map(operator.attrgetter(name), values)), hint))
    return records


def _is_cache(kind: Any, name: str) -> bool:
    """Whether the class has a value for an instance that lacks this attribute, and means it to be made again."""
    fallback = getattr(kind, name, dataclasses.MISSING)
    return isinstance(fallback, functools.cached_property) or name.startswith("_") and fallback is None or (
        name == "__orig_class__")


def value_of(member: enum.Enum, _: Convert) -> Any:
    if member.value is None:
        raise TypeError("%s would come back as None; give it another value" % member)
    return Writer().write(member.value, Any)


def _values_of_all(members: Column, *_: Any) -> Optional[Column]:
    data = [each.value for each in members]
    return data if types_in(data) <= PLAIN - {type(None)} else None


def member_of(kind: Any, data: Any) -> Any:
    """By its value. Java sends the name in lower case, and JSON has a list for a tuple."""
    try:
        values = [each.value for each in kind] if type(data) is list else []
        return kind(tuple(data) if values and tuple(data) in values and data not in values else data)
    except ValueError:
        for name, member in kind.__members__.items():
            if data in (name, name.lower()):
                return member
        raise


def _each(value: Any, inner: Tuple[Any, ...], convert: Convert) -> Any:
    """A set whose items cannot be hashed any more becomes a list, and such a dict a list of pairs."""
    if type(value) is dict:
        items: List[Any] = [[convert(key, inner[0]), convert(item, inner[-1])] for key, item in value.items()]
    else:
        last = len(inner) - 1 if type(value) is tuple else 0
        items = [convert(item, inner[min(at, last)]) for at, item in enumerate(value)]
    return collected(type(value), items)


def collected(kind: Any, items: List[Any]) -> Any:
    try:
        return kind(items)
    except TypeError:
        return items


def _items(data: Any, outer: Any, inner: Tuple[Any, ...], read: Convert) -> Any:
    """Reads a collection, also one that has become a list."""
    if type(data) is list and (outer in _SETS or outer in _DICTS) and converts(inner[0]) and (
            type(collected(set, data)) is list):
        if outer in _SETS:
            items = _each(data, inner, read)
            members = collected(_SETS[outer], items)
            return members if len(members) == len(items) or read is from_call else items  # 0.3 stored any list
        if read is from_call or all(type(each) in (list, tuple) and len(each) == 2 for each in data):
            return {read(key, inner[0]): read(item, inner[-1]) for key, item in data}
    return _each(without_note(data), inner, read)
