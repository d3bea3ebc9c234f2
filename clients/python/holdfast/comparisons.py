"""Calls that compare instances with an equality of their own. This module does no I/O: it yields calls.

The client reads what is stored, and uses Python's ==. To change something, it then passes the stored value in place of
the program's. So the host still changes it atomically, and keys are stored as all versions store them.
Where the client cannot know Python's answer either, the call raises TypeError.

A call that states what it expects, such as compare_and_set, compares data. With ==, it would overwrite the changes that
others have made to fields which == ignores."""
import contextlib
import itertools
import operator
import sys
from typing import Any, Callable, Dict, Generator, Iterator, List, Optional, Sequence, Tuple

from .actor_names import proxy_type
from .errors import Cancelled, CannotCompare, HoldfastError, NoSuchObject, ObjectGone, Outage, StaleToken, Timeout
from .own_equality import class_like_plain_in, class_with_own_order_in, equal_no_other_data, name_of, unusual_class_in
from .values import PLAIN, Opener, Reference, as_json, encoded, pickled

MOST_ITEMS = 100_000  # that the client reads of a list for one search
PREFIXES = (64, 4_096, MOST_ITEMS + 1)  # of a list. Each read is a snapshot, which pages would not be
MOST_KEYS = 10_000  # each new key reads them all, so filling a dict takes quadratic time up to here
# The field of each step, with which the host goes by the data: see Nestable.java. The space tells it from the holder of
# a lock, which a signal handler cannot send over a spare connection.
COMPARED = ', "holder":"$compared"'

Args = Tuple[Any, ...]
Steps = Generator[Tuple[str, Args], Any, Any]  # yields calls, gets their results or errors, and returns the result

ONE, MANY, SEVERAL_SETS, ENTRIES = range(4)  # the shapes of an argument that has keys or items
Place = Tuple[int, int]  # the position of an argument, and its shape


def _each(names: str, place: Any) -> Dict[str, Any]:
    return dict.fromkeys(names.split(), place)


KEYS: Dict[str, Dict[str, Place]] = {
    "dict": {**_each("compare_and_set contains delete expire get get_item increment persist pop pop_or put "
                     "put_if_absent range_after remove_if replace set setdefault ttl", (0, ONE)),
             **_each("get_many remove_many", (0, MANY)), **_each("put_many update", (0, ENTRIES))},
    "set": {**_each("add add_if_absent contains discard remove remove_if_present", (0, ONE)),
            **_each("isdisjoint issubset issuperset symmetric_difference symmetric_difference_update", (0, MANY)),
            **_each("combine combine_in_place combine_over compare", (1, MANY)),
            **_each("difference difference_update intersection intersection_update union update", (0, SEVERAL_SETS))}}
ADDS_KEYS = frozenset("add add_if_absent combine_in_place increment put put_if_absent put_many set setdefault "
                      "symmetric_difference_update update".split())
# The position of the argument that an operation compares with stored values.
VALUES: Dict[str, Dict[str, int]] = {
    "list": {**_each("contains count index remove", 0), "compare": 1}, "dict": {"compare": 1}}
_OPERATORS = {"==": operator.eq, "!=": operator.ne, "<": operator.lt, "<=": operator.le, ">": operator.gt,
              ">=": operator.ge}
_CONTAINERS = (list, tuple, set, frozenset, dict)
_OF_THE_CALL = (Cancelled, NoSuchObject, ObjectGone, Outage, StaleToken, Timeout)  # errors of any call, also a read
_REPICKLED = "a stored instance has other data after unpickling, or has a nan"


class _CannotKnow(Exception):
    """Says why the client cannot give Python's answer."""


class _EqualKeys(_CannotKnow):
    """An object has two keys that are one for Python."""


def _refusal(kind: Optional[type], why: object) -> TypeError:
    what = "these values" if kind is None else "instances of " + name_of(kind)
    return TypeError("the host cannot compare %s as Python does, and neither can this client, because %s. Use a plain "
                     "value instead, such as an id" % (what, why))


def has_contents(at: Reference) -> bool:
    """Whether CannotCompare is the host's own answer, and no exception from inside a method."""
    return proxy_type(at) in ("dict", "list", "set")


def leave_to_host(at: Reference, op: str, args: Args, where: str) -> None:
    """For a call that cannot wait for other calls. Raises TypeError if the host's answer may be wrong."""
    kind = class_to_compare(at, op, args)
    if kind is not None:
        raise _refusal(kind, "a call in a %s cannot read the stored values first" % where)


def filling_of(type: str, fill: Args, opener: Opener) -> Tuple[str, str]:
    """The operation that fills a new object, and its encoded arguments. Of equal keys, the first one stays."""
    op, args = fill[0], _without_keywords(type, fill[0], fill[1:])
    place = KEYS.get(type, {}).get(op)
    keys = () if place is None else _values_at(place, args)
    if place is None or PLAIN.issuperset(each.__class__ for each in keys):
        return op, encoded(fill[1:])
    _require_hashable(keys)
    kind = unusual_class_in(keys)
    first: Dict[Any, Any] = {}
    try:
        copies = iter(keys if kind is None else _key_copies(keys, opener))
    except _CannotKnow as why:
        raise _refusal(kind, why) from why.__cause__
    return op, encoded(_replaced(place, args, lambda key: first.setdefault(next(copies), key))) + COMPARED


def _without_keywords(type: str, op: str, args: Args) -> Args:
    """Those of a dict's update are keys, too."""
    if (type, op) != ("dict", "update") or len(args) != 2 or not args[1] or not isinstance(args[0], _CONTAINERS):
        return args
    return [*(args[0].items() if isinstance(args[0], dict) else args[0]), *args[1].items()], {}


def _require_hashable(keys: Sequence[Any]) -> None:
    """The host knows that only of built-in types, and a set may look for a set."""
    for key in keys:
        if type(key) not in (list, dict, set):
            hash(key)


def class_to_compare(at: Reference, op: str, args: Args) -> Optional[type]:
    """The class because of which the host cannot answer this call alone; None if it can."""
    type = proxy_type(at)
    if type not in VALUES and type not in KEYS:
        return None
    if op in KEYS.get(type, ()):
        _require_hashable(_values_at(KEYS[type][op], args))
    if op in ("at", "get_at"):
        kind = unusual_class_in(_compared_at_path(args))
        if kind is not None:
            raise _refusal(kind, "a call with a path cannot read the stored values first")
        return None
    return unusual_class_in(_compared(type, op, args))


def _compared(type: str, op: str, args: Args) -> List[Any]:
    place, position = KEYS.get(type, {}).get(op), VALUES.get(type, {}).get(op)
    return [*(_values_at(place, args) if place else ()), *(() if position is None else args[position:position + 1])]


def _compared_at_path(args: Args) -> List[Any]:
    """Only the host knows the type of the value at the path."""
    if len(args) < 3 or not isinstance(args[1], str) or not isinstance(args[2], (list, tuple)):
        return list(args[:1])
    return [args[0], *(each for type in ("list", "dict", "set") for each in _compared(type, args[1], tuple(args[2])))]


def _values_at(place: Place, args: Args) -> Sequence[Any]:
    """The keys or items in an argument. If it has the wrong shape, the host says so."""
    position, shape = place
    if shape == ONE or position >= len(args):
        return args[position:position + 1]
    given = args[position]
    if not isinstance(given, _CONTAINERS):
        return ()
    if shape == SEVERAL_SETS:
        return [key for each in given if isinstance(each, _CONTAINERS) for key in each]
    if shape == ENTRIES and not isinstance(given, dict):
        return [pair[0] for pair in given if _is_pair(pair)]
    return list(given)


def _shows_its_keys(place: Place, args: Args) -> bool:
    """Whether `_values_at` finds all that the host does, which also iterates over a text or a range."""
    position, shape = place
    given = args[position]
    if shape == ONE or not isinstance(given, _CONTAINERS):
        return shape == ONE
    if shape == SEVERAL_SETS:
        return all(isinstance(each, _CONTAINERS) for each in given)
    return shape == MANY or isinstance(given, dict) or all(map(_is_pair, given))


def _is_pair(value: Any) -> bool:
    return isinstance(value, (list, tuple)) and len(value) == 2


def _replaced(place: Place, args: Args, other: Callable[[Any], Any]) -> Args:
    """The arguments with another key for each of `_values_at`, in the same order."""
    def many(keys: Any) -> Any:
        if not isinstance(keys, _CONTAINERS):
            return keys
        return (frozenset if isinstance(keys, frozenset) else set if isinstance(keys, set) else list)(map(other, keys))
    position, shape = place
    given = args[position]
    if shape == ONE:
        given = other(given)
    elif shape == MANY:
        given = many(given)
    elif shape == SEVERAL_SETS:
        given = [many(each) for each in given]
    elif isinstance(given, dict):
        given = {other(key): value for key, value in given.items()}
    else:
        given = [(other(pair[0]), pair[1]) if _is_pair(pair) else pair for pair in given]
    return (*args[:position], given, *args[position + 1:])


def after_refusal(refusal: CannotCompare, at: Reference, op: str, args: Args, opener: Opener) -> Steps:
    """As `comparison`. Nothing is read if the host has only asked about classes that compare as it does."""
    classes, place = refusal.args[1:], KEYS.get(at.type, {}).get(op)
    is_all_checked = place is None and op in VALUES.get(at.type, ()) or place is not None and place[1] in (ONE, ENTRIES)
    if classes and is_all_checked and equal_no_other_data(classes):
        return (yield op, args)
    return (yield from comparison(None, at, op, args, opener))


def comparison(kind: Optional[type], at: Reference, op: str, args: Args, opener: Opener) -> Steps:
    """The calls that replace one that the host cannot answer alone. Each needs the field COMPARED.

    @param kind: what `class_to_compare` has returned; None if the host has refused the call"""
    place, position = KEYS.get(at.type, {}).get(op), VALUES.get(at.type, {}).get(op)
    expected_size = None
    try:
        if place is not None:
            args = _without_keywords(at.type, op, args)
            if kind is None and not _shows_its_keys(place, args):
                raise _CannotKnow("the keys are not in a list, tuple, set or dict")
            args, expected_size = yield from _with_stored_keys(at.type, place, args, opener)
        elif position is not None and position < len(args):
            value, = _copies([args[position]], opener)
            return (yield from _compare(args[0], value) if op == "compare" else _search(op, value, *args[1:]))
        elif op == "sort":
            if (kind := class_with_own_order_in((yield from _contents()))) is not None:
                raise TypeError("the host cannot sort by the order of %s; write proxy[:] = sorted(proxy[:])"
                                % name_of(kind))
        elif kind is None:
            raise _CannotKnow("a call in a batch or with a path cannot read the stored values first")
    except _CannotKnow as why:
        raise _refusal(kind, why) from why.__cause__
    result = yield op, args
    if expected_size is not None and op in ADDS_KEYS:
        try:
            if (yield from _read("length")) != expected_size:
                yield from _stored_keys(at.type)
        except _EqualKeys:
            raise TypeError("%s() has run, but another client has just added an equal key with other data. Remove one "
                            "of them, and use a plain key, such as an id, or a lock" % op) from None
        except (_CannotKnow, *_OF_THE_CALL):
            pass  # the call itself has succeeded
    return result


@contextlib.contextmanager
def _running_their_code() -> Iterator[None]:
    """Tells an error in the code of the user from those of calls."""
    try:
        yield
    except _CannotKnow:
        raise
    except Exception as error:
        raise _CannotKnow("comparing them here raised %s: %s" % (type(error).__name__, error)) from None


def _read(op: str, *args: Any) -> Steps:
    try:
        return (yield op, args)
    except _OF_THE_CALL:
        raise
    except Exception as error:  # no permission, a class that this program lacks, and whatever unpickling does
        raise _CannotKnow("the stored values cannot be read here (%s: %s)" % (type(error).__name__, error)) from error


def _copies(values: Sequence[Any], opener: Opener) -> List[Any]:
    """The values as the server of multiprocessing would have them."""
    data = pickled(tuple(values))
    with _running_their_code():
        try:
            one, other = opener.loads(data), opener.loads(data)
        except Exception:
            if opener.instances:
                raise
            raise _CannotKnow("this manager lacks instances=True") from None
        if one != other:
            raise _CannotKnow("an instance does not equal its own copy, so multiprocessing would never find it")
    return list(one)


def _key_copies(keys: Sequence[Any], opener: Opener) -> List[Any]:
    """Other processes do not know what this one has stored, so the host must be right about their plain keys."""
    if (kind := class_like_plain_in(keys)) is not None:
        raise _CannotKnow("only the class %s knows which plain keys it equals" % name_of(kind))
    return _copies(keys, opener)


def _search(op: str, item: Any, start: Any = 0, stop: Any = sys.maxsize) -> Steps:
    with _running_their_code():
        needs_all = op == "count" or min(start, stop) < 0
    tried = None
    while True:
        for most in PREFIXES[-1:] if needs_all else PREFIXES:
            items = yield from _read("get_slice", 0, most)
            with _running_their_code():
                indexes = (at for at in range(len(items))[start:stop] if items[at] == item)
                found = list(itertools.islice(indexes, None if op == "count" else 1))
            if found and not needs_all or len(items) < most:
                break
        else:
            raise _CannotKnow("the list has more than %d items" % MOST_ITEMS)
        if op in ("contains", "count"):
            return len(found) if op == "count" else bool(found)
        if not found:
            raise ValueError("%r is not in list" % (item,) if op == "index" else "list.remove(x): x not in list")
        if op == "index":
            return found[0]
        stored = (items[found[0]],)
        tried = _new_attempt(stored, tried)
        try:
            return (yield "remove", stored)
        except ValueError as error:  # somebody else has removed it
            if isinstance(error, HoldfastError):
                raise


def _new_attempt(stored: Args, tried: Optional[str]) -> str:
    """If the host does not find the same stored value twice, it never will."""
    attempt = as_json(stored)
    if attempt == tried:
        raise _CannotKnow(_REPICKLED)
    return attempt


def _contents() -> Steps:
    if (yield from _read("length")) > MOST_ITEMS:
        raise _CannotKnow("the object has more than %d items" % MOST_ITEMS)
    return (yield from _read("copy"))


def _compare(sign: Any, other: Any) -> Steps:
    contents = yield from _contents()
    with _running_their_code():
        return bool(_OPERATORS[sign](contents, other))


def _stored_keys(type: str) -> Steps:
    """@return each key by itself"""
    if (yield from _read("length")) > MOST_KEYS:
        raise _CannotKnow("the %s has more than %d entries" % (type, MOST_KEYS))
    keys = yield from _read("keys" if type == "dict" else "members")
    with _running_their_code():
        stored = {key: key for key in keys}
    if len(stored) < len(keys):
        raise _EqualKeys("the %s has equal keys with different data" % type)
    return stored


def _with_stored_keys(type: str, place: Place, args: Args, opener: Opener) -> Steps:
    """@return the arguments with the stored key for each that has one, and the size once the others are added"""
    keys = _values_at(place, args)
    copies = _key_copies(keys, opener)
    if not keys or place[1] == ONE and (yield from _read("contains", keys[0])):
        return args, None
    stored = yield from _stored_keys(type)
    size = len(stored)
    with _running_their_code():
        chosen = [stored.setdefault(copy, key) for copy, key in zip(copies, keys)]
    changed = [new for key, new in zip(keys, chosen) if new is not key and as_json((new,)) != as_json((key,))]
    if changed:
        if place[1] == ONE and not (yield from _read("contains", chosen[0])):
            raise _CannotKnow(_REPICKLED)
        remaining = iter(chosen)
        with _running_their_code():
            args = _replaced(place, args, lambda _: next(remaining))
    return args, len(stored) if len(stored) > size else None
