"""The reader's fast path, for stored data that is exactly as this version of the class would write it.

Almost all data is. One function for each annotation checks and converts it in a single pass. It decides nothing: at the
first difference it raises, and the reader applies its rule to the whole value."""
import collections
import functools
from typing import Any, Callable, NoReturn

from .forms import PLAIN
from .shapes import ANYTHING, Alias, Choice, Constants, Described, Items, Pairs, Record, Scalar
from .shapes import is_named_tuple, shape_of
from .values import TAG, cached, dependent_caches, from_state, meaning, must_fit

Load = Callable[[Any], Any]


def _differs(_: Any = None) -> NoReturn:
    raise ValueError


def load_own(data: Any, hint: Any) -> Any:
    """Raises some Exception unless the data is in the annotation's own form."""
    return _loader(hint)(data)


@cached
def _loader(hint: Any) -> Load:
    shape = shape_of(hint)
    form, _, inner = meaning(hint)
    if isinstance(shape, Choice):
        return _of_choice(shape)
    if shape is ANYTHING or isinstance(shape, Described):
        return lambda data: data if form is None and type(data) in PLAIN else _converted(data, hint)
    if form is not None and form.load_own is not None:
        return form.load_own
    if isinstance(shape, Constants):
        constants = {(type(each), each): shape.kind(each) if shape.is_enum else each
                     for each in shape.values if type(each) in PLAIN and each is not None}
        return lambda data: constants[type(data), data]
    if isinstance(shape, Record):
        return _of_record(shape)
    if form is None:
        return _of_plain(shape, [_loader(each) for each in inner])

    def scalar(data: Any) -> Any:
        value = form.read(data, load_own)
        again = form.write(value, load_own)
        return value if type(again) is type(data) and again == data else _differs()

    if isinstance(shape, Alias) or shape.kind.__module__ == collections.__name__:
        return lambda data: form.read(data, load_own)
    return scalar


dependent_caches.append(_loader)


def _converted(data: Any, hint: Any) -> Any:
    token = must_fit.set(True)
    try:
        return from_state(data, hint, is_exact=True)
    finally:
        must_fit.reset(token)


def _of_plain(shape: Any, parts: "list[Load]") -> Load:
    kind, first, last = shape.kind, parts[0], parts[-1]
    if isinstance(shape, Scalar):
        return lambda data: data if type(data) in shape.accepts else _differs()
    if isinstance(shape, Pairs) and issubclass(dict, kind):
        return lambda data: {first(key): last(each) for key, each in data.items()} if type(data) is dict else _differs()
    if not isinstance(shape, Items):
        return _differs
    if shape.is_fixed:
        return lambda data: tuple(load(each) for load, each in zip(parts, data)) if (
            type(data) is tuple and len(data) == len(parts)) else _differs()
    stored = list if issubclass(list, kind) else kind

    def items(data: Any) -> Any:
        if type(data) is not stored and not (kind in (set, frozenset) and type(data) is list and type(data[0]) is dict):
            _differs()
        loaded = stored(map(first, data))
        return loaded if len(loaded) == len(data) else _differs()
    return items


def _of_choice(shape: Choice) -> Load:
    plain = {each.kind for each in shape.members if each.kind in PLAIN} | shape.accepts & {type(None)}
    members = {member: _loader(hint) for member, hint in zip(shape.members, shape.hints)}
    tagged = {tag: members[each] for tag, each in shape.tagged.items()}
    load = members[shape.members[0]] if len(members) == 1 else (
        lambda data: tagged[data[TAG]](data["value"]) if len(data) == 2 else _differs())
    return lambda data: data if type(data) in plain else load(data)


def _of_record(shape: Record) -> Load:
    kind, is_tuple = shape.kind, is_named_tuple(shape.kind)

    @functools.lru_cache(maxsize=None)
    def fields() -> Any:
        """Not before the first value, because a record may contain itself."""
        return {name: (each.shape.accepts & (PLAIN if each.hint in PLAIN else {type(None)}), _loader(each.hint))
                for name, each in shape.fields.items()}

    def typed_dict(data: Any) -> Any:
        if type(data) is not dict or len(data) < len(shape.fields) and any(
                each.is_required and name not in data for name, each in shape.fields.items()):
            _differs()
        return {name: fields()[name][1](each) for name, each in data.items()}

    def record(data: Any) -> Any:
        if type(data) is not dict or len(data) != len(shape.fields):
            _differs()
        if is_tuple:
            return tuple.__new__(kind, [part if type(part := data[name]) in plain else load(part)
                                        for name, (plain, load) in fields().items()])
        made = object.__new__(kind)
        for name, (plain, load) in fields().items():
            part = data[name]
            object.__setattr__(made, name, part if type(part) in plain else load(part))
        return made
    return _differs if shape.in_model else typed_dict if shape.keeps_unknown else record
