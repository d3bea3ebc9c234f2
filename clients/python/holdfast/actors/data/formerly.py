"""The mark for something that was renamed."""
import enum
import typing
from typing import Any, Dict, Iterator, Tuple, TypeVar

T = TypeVar("T")
_NAMES, _VALUES = "_holdfast_formerly", "__holdfast_former_values__"
QUALIFIERS = ("Final", "Required", "NotRequired", "ReadOnly")


class Formerly:
    """Gives the earlier names of something, so that stored values and waiting calls still fit. For an attribute, field
    or parameter, write `funds: Annotated[int, holdfast.Formerly("balance")]`. Decorate a method, a task or a class in a
    union with `@holdfast.Formerly("paid")`. An enum is stored by its values, so decorate it with the earlier value of
    each member that has changed: `@holdfast.Formerly(SETTLED="paid")`."""

    def __init__(self, /, *names: str, **values: Any) -> None:
        if not (names or values) or not all(isinstance(each, str) and each for each in names):
            raise TypeError('Formerly takes earlier names as text; write it as holdfast.Formerly("old_name")')
        self.names, self.values = names, values

    def __call__(self, marked: T) -> T:
        if not callable(marked) or isinstance(marked, staticmethod) or hasattr(marked, "_holdfast_method"):
            raise TypeError("Formerly would be ignored on %r; use it on a method, a task, an enum or a class in a "
                            "union. The type of an actor cannot be renamed" % (marked,))
        for name, old in self.values.items():
            members: Any = marked.__members__ if isinstance(marked, enum.EnumMeta) else {}
            if name not in members:
                raise TypeError("Formerly(%s=…) needs an enum with that member, and %r is none; check the name"
                                % (name, marked))
            if old in [*(each.value for each in members.values()), *former_values(marked)]:
                raise TypeError("Formerly(%s=%r) would be ignored, because that value already means a member of %r; "
                                "remove one of the two" % (name, old, marked))
            setattr(marked, _VALUES, {**former_values(marked), old: members[name].value})
        setattr(marked, _NAMES, (*former_names(marked), *self.names))
        return marked


def former_names(marked: Any) -> Tuple[str, ...]:
    """Of a function, a task or a class. A subclass does not inherit them."""
    return tuple(getattr(marked, "__dict__", {}).get(_NAMES, ()))


def former_values(kind: Any) -> Dict[Any, Any]:
    """Maps the earlier values of an enum to the present ones."""
    return dict(vars(kind).get(_VALUES, {}))


def marks_in(hint: Any) -> Iterator[Any]:
    """All marks at any depth of an annotation."""
    if hint is Formerly or isinstance(hint, Formerly):
        yield hint
    for each in typing.get_args(hint):
        yield from marks_in(each)


def names_in(hint: Any, default: Any, what: str) -> Tuple[str, ...]:
    """The former names of a field or parameter. @raises TypeError: if it has a mark that would be ignored"""
    names: Tuple[str, ...] = ()
    ignored = [*marks_in(hint), *marks_in(default)]
    while (outer := typing.get_origin(hint)) is typing.Annotated or getattr(outer, "_name", None) in QUALIFIERS:
        hint, *notes = typing.get_args(hint)
        for each in notes:
            if isinstance(each, Formerly) and not each.values:
                names += each.names
                ignored.remove(each)
    if ignored:
        raise TypeError('Formerly would be ignored where %s has it; put it around the whole annotation, as in '
                        'Annotated[Optional[int], holdfast.Formerly("old_name")]' % what)
    return names


def successors(formerly: Dict[str, Tuple[str, ...]], owner: str) -> Dict[str, str]:
    """Maps former names to present ones. @raises TypeError: if a name would have two meanings"""
    found: Dict[str, str] = {}
    for name, olds in formerly.items():
        for old in olds:
            if old in formerly or found.setdefault(old, name) != name:
                raise TypeError("'%s' of %s is marked Formerly(\"%s\"), but that name also means '%s'; remove one of "
                                "the two" % (name, owner, old, found.get(old, old)))
    return found
