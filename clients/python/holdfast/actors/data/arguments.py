"""Builds and validates an argument by its annotation, whoever has sent it.

It adds to the rule of `reading`, because an argument is input, and no version of the class has checked it yet. A method
gets a value of the annotated type, or its call is refused."""
import contextlib
import copy
import datetime
import decimal
import json
import operator
import re
from typing import Any, Callable, Dict, List, Optional, Set

from ...notes import without_notes
from . import values
from .constructors import built, has_constructor, input_shape
from .described import is_described
from .instances import class_name, comparable
from .models import Constraints, Invalid
from .places import FIELD, ITEM, MEMBER, STATE, Place, path_of
from .reading import FIT, Fitting, Misfit, Reader
from .shapes import ANYTHING, Alias, Choice, Constants, Described, Field, Items, Pairs, Record, Scalar, Shape
from .shapes import is_model, shape_of
from .values import Convert, converts, from_call, is_tagged

_NO = frozenset(("false", "no", "n", "f", "off", "0", "none", "null"))
_MOST_EXACT = 2 ** 53  # a larger float may have lost digits
_MOST_SHAPES = 2_000  # a generic class can expand without end
_LONGEST_KEY = 400  # characters of a key that stands for a number
_DURATION = re.compile(r"(-?)P(?=.)(?:(\d{1,9})D)?(?:T(?=.)(?:(-?\d{1,12})H)?(?:(-?\d{1,12})M)?"
                       r"(?:(-?\d{1,15}(?:\.\d{1,9})?)S)?)?")
_EXAMPLES = {"decimal": 'a decimal number such as "19.90"', "uuid": "a UUID", "date": 'a date such as "2026-12-31"',
             "time": 'a time of day such as "09:30"', "date-time": 'a time such as "2026-12-31T09:30:00+01:00"',
             "duration": 'a duration such as "PT30S", or a number of microseconds'}
_EXACT = operator.attrgetter("exact")


def argument(reader: Reader, data: Any, hint: Any, place: Place, is_own: bool = False) -> Any:
    """@param is_own: whether the actor or its task has made the data of its own values, whose rules have run then
    @raises Misfit: names the path of the part that does not fit"""
    field: Optional[Field] = place[2] if place[1] == FIELD else None
    shape = field.shape if field else shape_of(hint)
    if not reader.has_caller and not converts(hint):  # it may have been stored for a model
        data = without_notes(data)
    value = data
    if converts(hint) or shape is not ANYTHING and not _is_plainly_right(data, shape):
        value = reader.fitted(_OwnInput if is_own else _Input, data, shape, hint, place, from_call)
    elif shape is ANYTHING and _is_not_of(data, hint):
        raise Misfit("'%s' must be of the type %s, not %s; pass that, or use holdfast.register_conversion"
                     % (path_of(place), hint.__name__, class_name(data)))
    if field and field.constraints and not is_own:
        value = _Input(reader, True).constrained(value, field, place)
    return value


def duration_in(text: str) -> Optional[datetime.timedelta]:
    """Reads text such as "PT30S"."""
    found = _DURATION.fullmatch(text)
    with contextlib.suppress(OverflowError):
        if found:
            sign, days, hours, minutes, seconds = found.groups("0")
            span = datetime.timedelta(int(days), hours=int(hours), minutes=int(minutes),
                                      microseconds=round(decimal.Decimal(seconds) * 1_000_000))
            return -span if sign else span
    return None


def _is_plainly_right(data: Any, shape: Shape) -> bool:
    """The fast path, for a plain value or a list or dict of those."""
    if type(data) is list and type(shape) is Items and shape.kind is list:
        return shape.items[0].exact.issuperset(map(type, data))
    if type(data) is dict and type(shape) is Pairs and shape.kind is dict:
        return shape.keys.exact.issuperset(map(type, data)) and shape.values.exact.issuperset(map(type, data.values()))
    return type(data) in shape.exact


def _is_not_of(data: Any, hint: Any) -> bool:
    """Whether plain data stands for a class that nothing can make of it."""
    return (type(hint) is type and hint not in (object, Any) and data is not None and values.is_data(data)
            and not isinstance(data, hint))


class _Input(Fitting):
    _is_own = False

    def __init__(self, reader: Reader, is_call: bool) -> None:
        super().__init__(reader, is_call)
        self._fits, self._passing = _FIT, _EXACT

    def _text(self, place: Place, problem: str) -> str:
        return "'%s' %s" % (path_of(place, shows_positions=True), problem)

    def _misfit(self, place: Place, problem: str) -> Misfit:
        return Misfit(self._text(place, problem))

    def _invalid(self, place: Place, name: str, error: Exception) -> Misfit:
        if not isinstance(error, Invalid):
            return self._misfit(place, "is not a valid %s: %s" % (name, error if type(error) in (
                TypeError, ValueError) else repr(error)))
        path = path_of(place, shows_positions=True)
        return Misfit("; ".join("'%s' is not valid: %s" % (".".join([path, *where]), why)
                                for where, why in error.problems))

    def _converted(self, data: Any, hint: Any, place: Place, convert: Convert, may_stay_plain: bool = True) -> Any:
        """A conversion does not know its path, so that is looked for only after it has failed."""
        try:
            return super()._converted(data, hint, place, convert, may_stay_plain)
        except Misfit:
            _Probe(self._reader).fit(data, place[2].shape if place[1] == FIELD else shape_of(hint), place)
            raise

    # ------------------------------------------------------------ scalars

    def _scalar(self, data: Any, shape: Scalar, place: Place) -> Any:
        kind, given = shape.kind, type(data)
        if shape.in_model:
            return super()._scalar(data, shape, place)
        if kind is decimal.Decimal and given in (str, int, float):
            if "n" in str(data).lower():  # NaN, or Infinity
                raise self._misfit(place, "must be " + _EXAMPLES["decimal"])
            return data
        if kind is decimal.Decimal and isinstance(data, kind) and not data.is_finite() and not (
                place[1] == FIELD and data is place[2].default):
            raise self._misfit(place, "must be " + _EXAMPLES["decimal"])
        if kind is bool:
            return self._bool(data, shape, place)
        if given is bool or kind is datetime.date and isinstance(data, datetime.datetime):
            return self._wrong_type(data, shape, place)
        if kind is int and given is float and data.is_integer() and abs(data) < _MOST_EXACT:
            return int(data)
        if kind is float and given is int:
            return float(data) if abs(data) <= _MOST_EXACT else data
        if kind is datetime.timedelta and given is str:
            return self._duration(data, place)
        return data if given in shape.accepts else super()._scalar(data, shape, place)

    def _bool(self, data: Any, shape: Scalar, place: Place) -> Any:
        """Python takes any text and any dict that has an item for True."""
        if type(data) is dict and (place[1] == FIELD and place[2].name in data or any(map(_says_no, data.values()))):
            raise self._misfit(place, "must be of the type bool, not dict; pass true or false itself, not in an object")
        if type(data) is str and _says_no(data) or type(data) is list and data and all(map(_says_no, data)):
            raise self._misfit(place, "must be of the type bool, not %s; pass true or false" % class_name(data))
        return super()._scalar(data, shape, place)

    def _duration(self, text: str, place: Place) -> datetime.timedelta:
        if (span := duration_in(text)) is None:
            raise self._misfit(place, "must be " + _EXAMPLES["duration"])
        return span

    def _constant(self, data: Any, shape: Constants, place: Place) -> Any:
        if type(data) in (bool, int, float) and not shape.in_model and data in shape.values and not any(
                each == data and (type(each) is bool) == (type(data) is bool) for each in shape.values):  # True == 1
            raise self._misfit(place, "must be one of %.500s" % ", ".join(map(repr, shape.values)))
        return super()._constant(data, shape, place)

    # ------------------------------------------------------------ collections and records

    def _pairs(self, data: Any, shape: Pairs, place: Place) -> Any:
        """The keys of a JSON object are text."""
        if type(data) is dict and str not in shape.keys.exact and not shape.in_model and str in map(type, data):
            keys = [_key(each, shape.keys) if type(each) is str else each for each in data]
            if len(set(keys)) < len(keys):
                raise self._misfit(place, "has a key twice, in different forms; remove one")
            data = dict(zip(keys, data.values()))
        if type(data) is dict and len(data) > 1 and self._reader.has_caller and _has_key_twice(data, shape.keys):
            self._advise(place, "has a key twice, in different forms")
        return super()._pairs(data, shape, place)

    def _advise(self, place: Place, problem: str) -> None:
        """A caller may send both forms on purpose."""
        if self.risk is None:
            self.risk = "'%s' %s, and only one of the values is used. Send only one" % (path_of(place), problem)

    def _made(self, data: Any, shape: Record, place: Place) -> Any:
        if is_described(data) and not (
                "language" in shape.spellings or shape.keeps_unknown or shape.rewrites_input):
            raise self._misfit(place, "has come as a pickle, which a user of the host may not send, because its data "
                               "would not give the same %s again; pass a dict, or make it equal its JSON" % shape.name)
        if type(data) is dict and len(shape.spellings) > len(shape.fields):
            given: Dict[str, Any] = {}
            for name in data.keys() & shape.spellings.keys():
                if given.setdefault(shape.spellings[name].name, data[name]) is not data[name]:
                    self._advise(place, "has '%s' twice, under different names" % shape.spellings[name].attribute)
        if type(data) is not dict or shape.in_model or not has_rules(shape) or (
                self._is_own and data.keys() == shape.fields.keys()):
            return self._record(data, shape, place)
        return self._built(data, shape, place)

    def _built(self, data: Dict[Any, Any], shape: Record, place: Place) -> Any:
        constructs, taken = has_constructor(shape.kind), input_shape(shape)
        named = data if data.keys() == taken.fields.keys() else self.names(data, taken, place)
        parts = {}
        for name, part in named.items():
            field = taken.spellings.get(name)
            if field is None:  # a TypedDict keeps it
                parts[name] = part
                continue
            at = place, FIELD, field
            try:
                if type(part) not in field.shape.exact or converts(field.hint):
                    part = self._converted(self.fit(part, field.shape, at), field.hint, at, from_call)
                part = self.constrained(part, field, at)
            except Misfit:
                if not taken.rewrites_input:  # else pydantic has the last word, as in a model
                    raise
            parts[field.name] = part
        try:
            return built(shape.kind, parts) if constructs else parts
        except Exception as error:  # whatever the class does
            raise self._invalid(place, shape.name, error) from error

    def constrained(self, value: Any, field: Field, place: Place) -> Any:
        """Applies what pydantic's marks in Annotated say, such as Field(gt=0)."""
        if not field.constraints or value is None and field.default is None:
            return value
        try:
            return field.constraints.checked(value)
        except Exception as error:  # whatever a validator does
            raise self._invalid(place, field.shape.name, error) from error

    def _choice(self, data: Any, shape: Choice, place: Place) -> Any:
        fitted = super()._choice(data, shape, place)
        if type(data) is dict and len(shape.tagged) > 1 and has_constructor(type(fitted)) and not is_tagged(data):
            for member in shape.members:
                if isinstance(member, Record) and member.kind is not type(fitted) and self._can_be(data, member, place):
                    raise self._misfit(place, 'fits several of %s; write it as {"%s": NAME, "value": …}'
                                       % (shape.name, values.TAG))
        return fitted

    def _can_be(self, data: Any, member: Record, place: Place) -> bool:
        trial = type(self)(self._reader, True)
        try:
            trial.value(copy.deepcopy(data), member, member.kind, (place, MEMBER, ()), from_call)
            return True
        except Misfit:
            return False


class _OwnInput(_Input):
    """A __post_init__ that runs twice may change a value twice."""

    _is_own = True


class _Probe(_Input):
    """Converts each part of fitted data alone, and raises for the first that fails."""

    def __init__(self, reader: Reader) -> None:
        super().__init__(reader, True)
        self._checks_names = self._checks_types = False
        self._passing = lambda shape: shape.accepts & {shape.kind, type(None)}

    def fit(self, data: Any, shape: Shape, place: Place) -> Any:
        if shape is ANYTHING or not values.is_data(data):
            return data
        if not isinstance(shape, (Scalar, Constants, Described)) and not is_model(shape.kind):
            return FIT[type(shape)](self, data, shape, place)
        token = values.must_fit.set(True)
        try:
            from_call(data, shape.kind)
            return data
        except Exception as error:  # whatever the class does
            if isinstance(shape, Constants):
                raise self._misfit(place, "must be one of %.500s" % ", ".join(map(repr, shape.values))) from error
            if isinstance(shape, Scalar) and shape.format in _EXAMPLES:
                raise self._misfit(place, "must be " + _EXAMPLES[shape.format or ""]) from error
            raise self._invalid(place, shape.name, error) from error
        finally:
            values.must_fit.reset(token)


_FIT: Dict[type, Callable[[Any, Any, Any, Place], Any]] = {
    **FIT, Scalar: _Input._scalar, Constants: _Input._constant, Pairs: _Input._pairs, Choice: _Input._choice,
    Record: _Input._made}


def _says_no(data: Any) -> bool:
    return data is False or type(data) is str and data.strip().lower() in _NO


def _has_key_twice(data: Dict[Any, Any], keys: Shape) -> bool:
    """Such as "1.5" and "1.50", or the name and the value of an enum's member."""
    if isinstance(keys, (Scalar, Constants)) and keys.kind is not str and str in map(type, data):
        with contextlib.suppress(Exception):  # the conversion reports a key that does not fit
            return len({_lenient(keys.kind).checked(key) if keys.in_model else from_call(key, keys.kind)
                        for key in data}) < len(data)
    return False


_lenient = values.cached(Constraints)


def _key(text: str, shape: Shape) -> Any:
    """The number or bool that this key stands for, or else the same text."""
    if isinstance(shape, Alias):
        return _key(text, shape.target)
    if isinstance(shape, Choice):
        return next((key for each in shape.members if (key := _key(text, each)) is not text), text)
    if len(text) > _LONGEST_KEY or text != text.strip() or text[:1] in '"[{':
        return text
    try:
        key = json.loads(text)
    except ValueError:
        return text
    if isinstance(shape, Constants):
        return key if text not in shape.values and any(
            each == key and type(each) is type(key) for each in shape.values) else text
    return key if str not in shape.accepts and type(key) in shape.accepts else text


@values.cached
def has_rules(shape: Record) -> bool:
    """Whether the program's own code decides if a dict is such a record. A model is left to its conversion."""
    return not shape.in_model and (has_constructor(shape.kind) or any(
        each.constraints for each in shape.fields.values()))


def has_rules_within(parameters: Record, *more: Any) -> bool:
    """@param more: the annotations of the parameters that have no field"""
    left: List[Shape] = [parameters, *map(shape_of, more)]
    seen: Set[Shape] = set()
    while left and len(seen) < _MOST_SHAPES:
        shape = left.pop()
        if shape in seen or shape.in_model:
            continue
        seen.add(shape)
        if isinstance(shape, Record):
            if has_rules(shape):
                return True
            left += [each.shape for each in shape.fields.values()]
        else:
            left += (shape.items if isinstance(shape, Items) else [shape.keys, shape.values] if isinstance(shape, Pairs)
                     else shape.members if isinstance(shape, Choice) else [shape.target] if isinstance(shape, Alias)
                     else [])
    return bool(left)


def require_repeatable(reader: Reader, value: Any, data: Any, hint: Any) -> None:
    """The worker cannot tell the data of an instance from other input, so it runs the rules of the class again.

    @raises Misfit: if that would give another value than the sender has"""
    if data is value:
        return
    place = STATE, ITEM, 0
    try:
        wanted = argument(reader, copy.deepcopy(value), hint, place)
    except Misfit:
        return  # the worker refuses it, and names the parameter
    with contextlib.suppress(Misfit):
        again = argument(reader, copy.deepcopy(data), hint, place)
        if comparable(again) == comparable(wanted) or again == wanted:
            return
    raise Misfit("a %s travels as its fields here, and its __post_init__ or a validator would refuse or change them "
                 "when it runs again. Make that repeatable, or pass a dict of what its constructor takes"
                 % class_name(value))
