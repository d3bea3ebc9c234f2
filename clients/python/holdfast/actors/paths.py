"""What a class declares at a path such as `address.city`, and the rules for its indexes."""
from typing import Any, Iterator, List, NamedTuple, Optional

from ..errors import BadArguments, TooLarge
from .data.shapes import (ANYTHING, Alias, Choice, Constants, Described, Field, Items, Pairs, Record, Scalar, Shape,
                          state_shape)

MOST_INDEXES, MOST_PATHS, MOST_STEPS = 8, 4, 8  # the limits of a host


class Declared(NamedTuple):
    shapes: List[Shape]  # several for a union
    is_in_list: bool  # whether the path leads into each element of a list

    def is_sortable(self) -> bool:
        return not self.is_in_list and any(each is ANYTHING or is_single(each) for each in self.shapes)


def is_single(shape: Shape) -> bool:
    return isinstance(shape, (Scalar, Constants, Described)) and shape.kind not in (bytes, bytearray)


def members_of(shape: Shape) -> Iterator[Shape]:
    """Looks through unions and aliases."""
    if isinstance(shape, (Choice, Alias)):
        for each in shape.members if isinstance(shape, Choice) else [shape.target]:
            yield from members_of(each)
    else:
        yield shape


def field_named(record: Record, step: str) -> Optional[Field]:
    return record.fields.get(record.former.get(step, step)) or next(
        (each for each in record.fields.values() if step in (each.attribute, *each.aliases)), None)


def steps_of(path: Any) -> List[str]:
    """@param path: text with dots, or a list of the steps"""
    steps = path.split(".") if isinstance(path, str) else [str(each) for each in path]
    if not steps or "" in steps:
        raise BadArguments("%r is not a path into a state; write the name of a component, or names with dots as in "
                           "address.city" % (path,))
    if len(steps) > MOST_STEPS:
        raise TooLarge("the path %r is too long; a path has at most %d parts" % (path, MOST_STEPS))
    return steps


def declared_at(kind: Any, steps: List[str]) -> Declared:
    """@raises BadArguments: if the class lacks the path"""
    shapes: List[Shape] = [state_shape(kind)]
    is_in_list = False
    for step in steps:
        inner: List[Shape] = []
        for shape in shapes:  # which grows by the elements of lists
            if isinstance(shape, Record):
                field = field_named(shape, step)
                inner += [field.shape] if field else [ANYTHING] * shape.keeps_unknown
            elif isinstance(shape, Items) and step.isdecimal():
                inner += shape.items[int(step):][:1] if shape.is_fixed else shape.items
            elif isinstance(shape, Items):
                is_in_list = True
                shapes += [each for item in shape.items for each in members_of(item) if each not in shapes]
            elif isinstance(shape, Pairs) or shape is ANYTHING:
                inner.append(getattr(shape, "values", ANYTHING))
        if not inner:
            known = sorted({name for each in shapes if isinstance(each, Record) for name in each.fields})
            raise BadArguments("the state has no component '%s'; %sit has %s" % (
                ".".join(steps), "" if shapes == [state_shape(kind)] else "there ", ", ".join(known) or "none"))
        shapes = [each for shape in inner for each in members_of(shape)]
    return Declared(shapes, is_in_list)


def indexes_in(owner: str, given: Any) -> List[List[str]]:
    """Reads `indexes=` of a class statement. A lone path is refused: ("a", "b") could mean one index or two."""
    if not isinstance(given, (list, tuple)) or not all(
            isinstance(index, (list, tuple)) and all(isinstance(path, str) for path in index) for index in given):
        raise TypeError('%s has indexes=%r; give a tuple of paths for each index, as in '
                        'indexes=[("customer", "placed"), ("due",)]' % (owner, given))
    if len(given) > MOST_INDEXES or not all(0 < len(each) == len(set(each)) <= MOST_PATHS for each in given):
        raise TypeError("%s has indexes=%r; declare at most %d indexes, each of 1 to %d different paths"
                        % (owner, given, MOST_INDEXES, MOST_PATHS))
    return [list(index) for index in given]


def check_indexes(kind: Any) -> None:
    """Runs when a class is deployed, because its annotations may name classes that are defined after it."""
    for index in kind._holdfast_indexes:
        for problem in filter(None, (problem_of(kind, path) for path in index)):
            raise TypeError("%s cannot have the index (%s): %s" % (kind.__name__, ", ".join(index), problem))
        if sum(isinstance(declared_at(kind, steps_of(path)).shapes[0], Items) for path in index) > 1:
            raise TypeError("%s cannot have the index (%s): it has more than one list or set; declare an index for "
                            "each" % (kind.__name__, ", ".join(index)))


def problem_of(kind: Any, path: str) -> Optional[str]:
    if path.startswith("-") or path.endswith("?"):
        return "write '%s' without - and ?; an index serves both directions" % path
    try:
        steps = steps_of(path)
        *holders, last = (declared_at(kind, steps[:length]).shapes for length in range(len(steps) + 1))
    except (BadArguments, TooLarge) as unknown:
        return str(unknown)
    for step, (holder, *others) in zip(steps, holders):
        if others or not isinstance(holder, Record) or step not in holder.fields:
            return "'%s' must lead only through records, by the names under which their fields are stored" % path
    if len(last) == 1 and isinstance(last[0], Items) and not last[0].is_fixed:
        last = list(members_of(last[0].items[0]))
    if len(last) != 1 or not is_single(last[0]):
        return ("'%s' is not one value of one type that has an order; choose a number, a text, a time, an enum, or a "
                "list or a set of those" % path)
    return None
