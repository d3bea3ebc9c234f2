"""Steps over all values of a list at once. Their loops run in C, which is several times as fast as a loop in Python.

A column is a list of values with one annotation, such as the items of a list, or one field of all those items."""
import collections
import itertools
from typing import Any, Callable, Collection, Iterable, List, Sequence, Set

Column = List[Any]


def types_in(values: Iterable[Any]) -> Set[Any]:
    return set(map(type, values))


def set_in_each(setter: Callable[[Any, str, Any], None], targets: Column, name: str, parts: Column) -> None:
    """Calls `setter(target, name, part)` for each target and its part."""
    collections.deque(map(setter, targets, itertools.repeat(name), parts), maxlen=0)


def of_types(values: Column, kinds: Collection[type]) -> Column:
    return list(itertools.compress(values, map(kinds.__contains__, map(type, values))))


def replaced(values: Column, kinds: Collection[type], new: Column) -> Column:
    """The reverse of `of_types`: the values, with the new ones in place of those of these types."""
    following = iter(new).__next__
    return [following() if type(each) in kinds else each for each in values]


def joined(parts: Iterable[Iterable[Any]]) -> Column:
    return list(itertools.chain.from_iterable(parts))


def divided(values: Iterable[Any], like: Sequence[Collection[Any]], kind: Callable[[Any], Any]) -> Column:
    """The reverse of `joined`: a collection of this kind for each of `like`, with as many values."""
    rest = iter(values)
    return [kind(itertools.islice(rest, len(each))) for each in like]
