"""The reader's fast path, for stored data that is exactly as this version of the class would write it.

Almost all data is. One function for each annotation checks and converts a whole column of it. It decides nothing: at
the first difference it raises, and the reader applies its rule to the whole value."""
import collections
import functools
import inspect
import itertools
import math
import operator
from typing import Any, Callable, Collection, Dict, NoReturn, Tuple

from ...notes import is_note
from .columns import Column, divided, joined, of_types, replaced, set_in_each, types_in
from .forms import PLAIN, Form
from .shapes import ANYTHING, Alias, Choice, Constants, Described, Items, Pairs, Record, Scalar, Shape
from .shapes import is_named_tuple, shape_of
from .values import DEEPEST, TAG, attributes, cached, dependent_caches, from_state, meaning, must_fit

# The values, and how many levels deep the writer would go to write the very same data again.
Loaded = Tuple[Column, float]
Load = Callable[[Column], Loaded]  # never gets an empty column, and changes none
_UNSURE = math.inf  # in place of the levels: the writer may give other data, such as a set in another order
_NONE = type(None)


def _differs(_: Any = None) -> NoReturn:
    raise ValueError


def load_own(data: Any, hint: Any) -> Tuple[Any, bool]:
    """The value, and whether writing it is certain to give this data again.

    Raises some Exception unless the data is in the annotation's own form."""
    values, levels = _loader(hint)([data])
    return values[0], levels <= DEEPEST


def _value(data: Any, hint: Any) -> Any:
    return load_own(data, hint)[0]


def _column(data: Column, hint: Any) -> Loaded:
    return _loader(hint)(data) if data else (data, 0)


def _one_by_one(load: Callable[[Any], Any], levels: float = _UNSURE) -> Load:
    return lambda column: (list(map(load, column)), levels)


def _unless_of(kinds: Collection[type], load: Load) -> Load:
    """Data of these types stays as it is."""
    def others(column: Column) -> Loaded:
        found = types_in(column)
        if found.isdisjoint(kinds):
            return load(column)
        found.difference_update(kinds)
        if not found:
            return column, 0
        values, levels = load(of_types(column, found))
        return replaced(column, found, values), levels
    return others


@cached
def _loader(hint: Any) -> Load:
    shape = shape_of(hint)
    form, _, inner = meaning(hint)
    if isinstance(shape, Choice):
        return _of_choice(shape)
    if hint is Any:
        return _unless_of(PLAIN, _of_anything)
    if shape is ANYTHING or isinstance(shape, Described):
        return _unless_of(PLAIN if form is None else (), _one_by_one(lambda data: _converted(data, hint)))
    if form is not None and form.load_own is not None:
        return _of_model(form.load_own)
    if isinstance(shape, Constants):
        constants = {(type(each), each): shape.kind(each) if shape.is_enum else each
                     for each in shape.values if type(each) in PLAIN and each is not None}
        levels = _UNSURE if float in types_in(shape.values) else 1  # -0.0 equals 0.0
        return _one_by_one(lambda data: constants[type(data), data], levels)
    if isinstance(shape, Record):
        return _of_record(shape)
    return _of_plain(shape, inner) if form is None else _of_form(shape, form)


dependent_caches.append(_loader)


def _converted(data: Any, hint: Any) -> Any:
    token = must_fit.set(True)
    try:
        return from_state(data, hint, is_exact=True)
    finally:
        must_fit.reset(token)


def _of_anything(column: Column) -> Loaded:
    kinds = types_in(column)
    if kinds == {list} or kinds == {dict}:
        return _column(column, kinds.pop())
    return [_converted(each, Any) for each in column], _UNSURE


def _of_model(load: Callable[[Column], Tuple[Column, bool]]) -> Load:
    def models(column: Column) -> Loaded:
        values, is_same = load(column)
        return values, 1 if is_same else _UNSURE
    return models


def _of_form(shape: Shape, form: Form) -> Load:
    def scalar(data: Any) -> Any:
        value = form.read(data, _value)
        again = form.write(value, _value)
        return value if type(again) is type(data) and again == data else _differs()

    if isinstance(shape, Alias) or shape.kind.__module__ == collections.__name__:
        return _one_by_one(lambda data: form.read(data, _value))
    return _one_by_one(scalar, 1 if isinstance(shape, Scalar) else _UNSURE)


def _of_plain(shape: Any, inner: Tuple[Any, ...]) -> Load:
    kind, stored = shape.kind, list if issubclass(list, shape.kind) else shape.kind

    def scalars(column: Column) -> Loaded:
        kinds = types_in(column)
        return (column, 0 if kinds <= PLAIN else _UNSURE) if kinds <= shape.accepts else _differs()

    def dicts(column: Column) -> Loaded:
        if types_in(column) != {dict}:
            _differs()
        keys, of_keys = _column(joined(column), inner[0])
        values, of_values = _column(joined(map(dict.values, column)), inner[-1])
        if _NONE in map(type, values) and any(map(is_note, set(keys))):  # it was stored as a model
            _differs()
        loaded = divided(zip(keys, values), column, dict)
        return loaded, 1 + max(of_keys, of_values) if sum(map(len, loaded)) == len(keys) else _UNSURE

    def fixed(data: Any) -> Any:
        return tuple(map(_value, data, inner)) if type(data) is tuple and len(data) == len(inner) else _differs()

    def items(column: Column) -> Loaded:
        is_set = kind in (set, frozenset)  # one of records is stored as a list
        if types_in(column) != {stored} and not (is_set and all(
                type(each) is stored or type(each) is list and type(each[0]) is dict for each in column)):
            _differs()
        values, levels = _column(joined(column), inner[0])
        loaded = divided(values, column, stored)
        if sum(map(len, loaded)) != len(values):
            _differs()
        return loaded, 1 + levels if stored in (list, tuple) else _UNSURE

    if isinstance(shape, Scalar):
        return scalars
    if isinstance(shape, Pairs) and issubclass(dict, kind):
        return dicts
    return _differs if not isinstance(shape, Items) else _one_by_one(fixed) if shape.is_fixed else items


def _of_choice(shape: Choice) -> Load:
    plain = {each.kind for each in shape.members if each.kind in PLAIN} | shape.accepts & {_NONE}
    members = dict(zip(shape.members, shape.hints))
    tagged = {tag: members[each] for tag, each in shape.tagged.items()}
    return _unless_of(plain, _loader(shape.hints[0]) if len(members) == 1 else _one_by_one(
        lambda data: _value(data["value"], tagged[data[TAG]]) if len(data) == 2 else _differs()))


def _of_record(shape: Record) -> Load:
    kind, is_tuple = shape.kind, is_named_tuple(shape.kind)
    setter = setattr if kind.__setattr__ is object.__setattr__ else object.__setattr__  # the first is faster

    @functools.lru_cache(maxsize=None)
    def fields() -> Tuple[Dict[str, Load], Dict[str, Collection[type]], bool]:
        """Not before the first value, because a record may contain itself."""
        plain: Dict[str, Collection[type]] = {name: each.shape.accepts & (PLAIN if each.hint in PLAIN else {_NONE})
                                              for name, each in shape.fields.items()}
        return ({name: _unless_of(plain[name], _loader(each.hint)) for name, each in shape.fields.items()}, plain,
                not is_tuple and gives_back_its_fields(shape))

    def typed_dict(data: Any) -> Any:
        if type(data) is not dict or len(data) < len(shape.fields) and any(
                each.is_required and name not in data for name, each in shape.fields.items()):
            _differs()
        return {name: _value(each, shape.fields[name].hint) for name, each in data.items()}

    def single(data: Any) -> Loaded:
        """For one record, such as an entry, the steps over columns would cost more than they save."""
        loads, plain, is_ordinary = fields()
        if type(data) is not dict or len(data) != len(loads):
            _differs()
        made, levels = object.__new__(kind), 0.0
        for name, load in loads.items():
            if type(part := data[name]) not in plain[name]:
                (part,), of_part = load([part])
                levels = max(levels, of_part)
            setter(made, name, part)
        return [made], 1 + levels if is_ordinary and list(data) == list(loads) else _UNSURE

    def records(column: Column) -> Loaded:
        if len(column) == 1 and not is_tuple:
            return single(column[0])
        loads, _, is_ordinary = fields()
        if types_in(column) != {dict}:
            _differs()
        is_in_order = joined(column) == list(loads) * len(column)
        if not is_in_order and set(map(len, column)) != {len(loads)}:
            _differs()
        parts = [load(list(map(operator.itemgetter(name), column))) for name, load in loads.items()]
        if is_tuple:
            return [tuple.__new__(kind, [own[at] for own, _ in parts]) for at in range(len(column))], _UNSURE
        made = list(map(object.__new__, itertools.repeat(kind, len(column))))
        for name, (own, _) in zip(loads, parts):
            set_in_each(setter, made, name, own)
        return made, 1 + max((levels for _, levels in parts), default=0) if is_ordinary and is_in_order else _UNSURE
    return _differs if shape.in_model else _one_by_one(typed_dict) if shape.keeps_unknown else records


def gives_back_its_fields(shape: Record) -> bool:
    """Whether the writer gets from this dataclass what was set, and converts it by the same annotations."""
    kind = shape.kind
    try:
        hints = list(attributes(kind).items())
    except Exception:  # an annotation may be any expression
        return False
    members = [inspect.getattr_static(kind, name, None) for name in shape.fields]
    return (hints == [(name, each.hint) for name, each in shape.fields.items()]
            and kind.__getattribute__ is object.__getattribute__ and not issubclass(kind, (dict, list, set))
            and all(inspect.ismemberdescriptor(each) or not inspect.isdatadescriptor(each) for each in members))
