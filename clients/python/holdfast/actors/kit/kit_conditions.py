"""The paths and the conditions of a search in the kit."""
import contextlib
import json
import operator
import re
from collections import deque
from datetime import datetime
from decimal import Decimal
from typing import Any, Dict, Iterator, List, Mapping, NamedTuple, Tuple

from ...errors import BadArguments, TooLarge
from ..data.defaults import fixed_default
from ..data.shapes import ANYTHING, Items, Record, Shape, shape_of, state_shape
from ..data.values import TAG, is_tagged
from ..paths import Declared, declared_at, field_named, is_single, members_of, steps_of
from .kit_values import FLAG, key_of, read_as

_ORDERS = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
_WRITTEN = re.compile(r"\s*([^=!<>]+?)\s*(==|!=|<=|>=|=|<|>)(?![=<>])\s*(.*?)\s*", re.S)
_CHOICE = re.compile(r""""(?:[^"\\]|\\.)*"\s*|'[^']*'\s*|[^\s',"\[\]{}][^,"\[\]{}]*""")
_WRITTEN_IN = re.compile(r"([^=!<>]+?)\s(?i:in)\s*\[\s*((?:(?:%s)(?:,\s*|(?=])))*)]\s*" % _CHOICE.pattern)
_MOST_CHOICES = 1000  # the limit of a host
_FURTHER = re.compile(r"[\s,;&|](\w+)[\w.?]*\s*(?:!=|[=<>])")
_FURTHER_IN = re.compile(r"\s(and|or)\s+\S+\s+in\s*\[", re.I)
_FOREIGN = re.compile(r"%.+|.*[^\W\d]%|\*.*|.*\*|None|NULL", re.S)
_NUMBER = re.compile(r"-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?")
_LISTS = list, tuple, set, frozenset, deque


class Candidate(NamedTuple):
    stored: Dict[str, Any]  # as a host gives it
    instance: Any


class Path:
    def __init__(self, kind: Any, given: Any) -> None:
        self.may_be_unknown = isinstance(given, str) and given.endswith("?")
        self._steps = steps_of(given[:-1] if self.may_be_unknown else given)
        self.text, self._state = ".".join(self._steps), state_shape(kind)
        try:
            self.declared = declared_at(kind, self._steps)
        except BadArguments:
            if not self.may_be_unknown:
                raise
            self.declared = Declared([ANYTHING], False)

    def parts_of(self, candidate: Candidate) -> List[Any]:
        """One part, unless the path leads through a list. A missing part is None."""
        if self.may_be_unknown:
            return [self._typed(each) for each in _parts(candidate.stored["state"], ANYTHING, self._steps)]
        return list(_parts(candidate.instance, self._state, self._steps))

    def _typed(self, stored: Any) -> Any:
        with contextlib.suppress(ValueError):
            return read_as(self.declared.shapes[0], stored)
        return stored


def _parts(value: Any, shape: Shape, steps: List[str]) -> Iterator[Any]:
    if not steps:
        yield value
        return
    step, rest = steps[0], steps[1:]
    if isinstance(shape, Record):
        field = field_named(shape, step)
        inner: List[Any] = [field and getattr(value, field.attribute)]
    elif isinstance(value, Mapping):
        inner = [next((each for key, each in value.items() if _equals(key, step)), None)]
    elif isinstance(value, _LISTS):
        inner, rest = (list(value)[int(step):][:1] or [None], rest) if step.isdecimal() else (list(value), steps)
    else:
        inner = [None]
    for each in inner:
        each = each.root if getattr(each, "__pydantic_root_model__", False) else each
        yield from _parts(each, shape_of(type(each)), rest)


def _equals(part: Any, given: Any) -> bool:
    """@param given: in its stored form, or as a person has written it"""
    shape = shape_of(type(part))
    if part is None or given is None:
        return part is given
    if is_tagged(given) and given[TAG] == shape.name:
        given = given["value"]
    if isinstance(shape, Record) and isinstance(given, Mapping):  # as at a host, a missing field has its default
        part = {name: getattr(part, field.attribute) for name, field in shape.fields.items()
                if name in given or getattr(part, field.attribute) != fixed_default(field, shape.kind)}
    if isinstance(part, Mapping) and isinstance(given, Mapping):
        return _has_same_members(part.items(), given.items())
    if isinstance(part, _LISTS) and isinstance(given, _LISTS):
        return (_has_same_members(part, given) if isinstance(part, (set, frozenset))
                else len(part) == len(given) and all(map(_equals, part, given)))
    with contextlib.suppress(ValueError):
        return bool(key_of(part) == key_of(read_as(shape, given)) if key_of(part) else part == given)
    return False


def _has_same_members(parts: Any, given: Any) -> bool:
    return len(parts) == len(given) and all(any(_equals(part, each) for each in given) for part in parts)


class Condition:
    """Holds if one of its comparisons does: `in` has one for each value.

    @raises BadArguments: for the slips that a host refuses
    """

    def __init__(self, kind: Any, given: Any) -> None:
        path, sign, values = _parsed(given)
        if len(values) > _MOST_CHOICES:
            raise TooLarge("'in' takes at most %d values, not %d; split the search" % (_MOST_CHOICES, len(values)))
        self._path = Path(kind, path)
        self._choices = [_Comparison(kind, self._path, sign, each, isinstance(given, str)) for each in values]

    def identity(self) -> Any:
        """What must stay the same between two pages."""
        return self._path.text, sorted((each.identity() for each in self._choices), key=repr)

    def holds_for(self, candidate: Candidate) -> bool:
        return any(each.holds(part) for part in self._path.parts_of(candidate) for each in self._choices)


def _parsed(given: Any) -> Tuple[Any, str, List[Any]]:
    """The path, the operator and the values."""
    if isinstance(given, str):
        written, among = _WRITTEN.fullmatch(given), _WRITTEN_IN.fullmatch(given)
        if among:
            return among[1].strip(), "=", [each.strip() for each in _CHOICE.findall(among[2])]
        if written:
            return written[1], written[2], [written[3]]
    elif given[1] == "in" and isinstance(given[2], _LISTS):
        return given[0], "=", list(given[2])
    elif given[1] in ("=", "==", "!=", *_ORDERS):
        return given[0], given[1], [given[2]]
    raise BadArguments("%r is not a condition; write a component, one of = != < <= > >=, and a value, as in "
                       "total>=100, or a list of values, as in status in [open, paid]" % (given,))


class _Comparison:
    def __init__(self, kind: Any, path: Path, sign: str, value: Any, written: bool) -> None:
        self._kind, self._path, self._operator = kind, path, sign
        self._shapes = [member for shape in self._path.declared.shapes  # a list is compared by its elements
                        for item in (shape.items if isinstance(shape, Items) else [shape])
                        for member in members_of(item)]
        self._guesses = ANYTHING in self._shapes
        self._value = self._read(value) if written else value
        self._may_be_number = not isinstance(self._value, str) or written and self._value == value
        if self._value is None and self._operator in _ORDERS:
            raise BadArguments("null is neither less nor greater than anything; write %s=null or %s!=null"
                               % (self._path.text, self._path.text))
        if self._value is not None and not self._path.may_be_unknown:
            self._value = self._as_declared(self._value)

    def identity(self) -> Any:
        """A bound may move between two pages, as in "due < now"."""
        return self._operator, None if self._operator in _ORDERS else self._value

    def _read(self, word: str) -> Any:
        is_text = any(each.kind is str for each in self._path.declared.shapes)
        if word == "null" or word == "None" and not is_text:
            return None
        if re.fullmatch("'[^']*'", word) and self._operator not in _ORDERS:
            return word[1:-1]
        if word.startswith('"' if is_text else ('"', "[", "{")):
            try:
                return json.loads(word, parse_float=Decimal)
            except ValueError as error:
                raise BadArguments("the value %s is not JSON (%s); put text in double quotes" % (word, error)) from None
        if state_shape(self._kind).fields.keys() & _FURTHER.findall(word) or _FURTHER_IN.search(word) or (
                is_text and not self._guesses and _FOREIGN.fullmatch(word)):
            raise BadArguments("'%s' would be compared with exactly the text %r. There are no patterns, and each "
                               "condition stands by itself. If you mean this text, put it in double quotes"
                               % (self._path.text, word))
        return word

    def _as_declared(self, value: Any) -> Any:
        is_whole = isinstance(value, (dict, *_LISTS))
        problem = "cannot be compared with %r by %s; compare one of its parts" % (value, self._operator)
        for shape in self._path.declared.shapes if is_whole else self._shapes:
            if shape.kind is bool and self._operator in _ORDERS:
                problem = "cannot be compared by %s; use = or !=" % self._operator
            elif shape is ANYTHING or shape.kind is str and self._guesses:
                return value
            elif is_single(shape):
                try:
                    read = read_as(shape, value)
                    return read if len(self._shapes) == 1 else value
                except ValueError as misfit:
                    problem = str(misfit)
            elif (is_whole or isinstance(value, bytes)) and self._operator not in _ORDERS:
                return value
        raise BadArguments("'%s' %s" % (self._path.text, problem))

    def holds(self, part: Any) -> bool:
        if isinstance(part, _LISTS) and not isinstance(shape_of(type(part)), Record) and not (
                self._value is None or isinstance(self._value, _LISTS)):
            return any(map(self.holds, part))
        part = self._guessed(part) if self._guesses and type(part) is str else part
        if self._operator not in _ORDERS:
            return _equals(part, self._value) is not (self._operator == "!=")
        with contextlib.suppress(ValueError):
            one, other = key_of(part), key_of(read_as(shape_of(type(part)), self._value))
            return bool(one and other and one[0] == other[0] != FLAG and _ORDERS[self._operator](one, other))
        return False

    def _guessed(self, text: str) -> Any:
        """Unless the class declares it as text, text that holds a number or a time compares as that."""
        if self._may_be_number and _NUMBER.fullmatch(text) and _NUMBER.fullmatch(str(self._value)):
            return Decimal(text)
        with contextlib.suppress(ValueError):
            read_as(shape_of(datetime), self._value)
            return read_as(shape_of(datetime), text)
        return text
