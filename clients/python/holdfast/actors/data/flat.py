"""The shortest path for a state or a dataclass whose fields are all plain, such as numbers and text.

The attributes of such a record are its data, so one look at their types replaces reading, writing and checking. That
decides nothing: whatever does not fit exactly takes the usual path."""
import inspect
import typing
from typing import Any, Dict, Optional, Set, Tuple

from .forms import PLAIN
from .own_data import gives_back_its_fields
from .shapes import Record, shape_of, state_shape
from .values import UNIONS, cached, dependent_caches, fields_of, meaning

_MOST_KNOWN = 1_000  # combinations of types, which optional fields multiply


class Flat:
    """The fields of one class, each with the types that its annotation names."""

    def __init__(self, types: Dict[str, Tuple[type, ...]]) -> None:
        self._names, self._types = list(types), list(types.values())
        self._known: Set[Tuple[type, ...]] = set()

    def fits(self, record: Any) -> bool:
        """Whether this is a dict with exactly these fields, in their order."""
        if type(record) is not dict or [*record] != self._names:
            return False
        types = (*map(type, record.values()),)
        if types not in self._known:
            if not all(map(tuple.__contains__, self._types, types)):
                return False
            if len(self._known) < _MOST_KNOWN:
                self._known.add(types)
        return True


@cached
def flat_state(kind: Any) -> Optional[Flat]:
    """Of a class of actors. None unless its state is flat."""
    return _flat(state_shape(kind))


@cached
def flat_record(hint: Any) -> Optional[Flat]:
    """None unless the annotation is a flat dataclass."""
    form = meaning(hint)[0]
    if form is None or form.kind is not hint or form.write is not fields_of or "__dict__" not in dir(hint):
        return None
    shape = shape_of(hint)
    return _flat(shape) if isinstance(shape, Record) and not shape.in_model else None


dependent_caches += [flat_state, flat_record]


def _flat(shape: Record) -> Optional[Flat]:
    try:
        types = {name: typing.get_args(each.hint) if typing.get_origin(each.hint) in UNIONS else (each.hint,)
                 for name, each in shape.fields.items()}
        is_flat = all(map(PLAIN.issuperset, types.values())) and gives_back_its_fields(shape) and not any(
            inspect.isdatadescriptor(inspect.getattr_static(shape.kind, name, None)) for name in types)
    except Exception:  # the usual path says what is wrong with the class
        return None
    return Flat(types) if is_flat else None
