"""Passes one value through the downgrade of its class, and back through the upgrade."""
import copy
from functools import partial
from typing import Any, Dict, Tuple

from .data.copied_notes import convert_with_notes
from .data.reading import Reader
from .data.state_forms import exact
from .entries import declared, has_downgrade
from .entries.entry_forms import EntryForm
from .turns import load, unknown_in
from .unchanged import require_kept, unchanged_parts


def downgrades(kind: Any) -> bool:
    return has_downgrade(kind) and all(form.downgrade for form in declared(kind).values() if form.upgrade)


def earlier_state(kind: Any, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
    """The downgrade of the components that the class knows."""
    unknown = unknown_in(kind, state)
    known = {name: each for name, each in state.items() if name not in unknown}
    earlier = _plain(convert_with_notes(partial(kind.downgrade, version), copy.deepcopy(known)))
    if not isinstance(earlier, dict):
        raise TypeError("downgrade() must return a dict")
    return earlier


def earlier_entry(form: EntryForm, version: int, data: Any) -> Any:
    if form.downgrade is None:
        return data
    return _plain(convert_with_notes(partial(form.downgrade, version), copy.deepcopy(data)))


def trip_of_state(kind: Any, version: int, reader: Reader, state: Dict[str, Any]) -> Tuple[Any, Any]:
    """The downgrade of the state, and the upgrade of that."""
    earlier, unknown = earlier_state(kind, version, state), unknown_in(kind, state)
    require_kept(kind, unchanged_parts(kind, state, kind._version, version), earlier)
    whole = {**earlier, **{name: each for name, each in unknown.items() if name not in earlier}}
    try:
        return whole, load(object.__new__(kind), version, copy.deepcopy(whole), reader)
    except Exception as error:  # whatever upgrade() does
        raise TypeError("upgrade() cannot read what downgrade() has returned: %r"
                        % (error.__cause__ or error)) from error


def trip_of_entry(form: EntryForm, key: Any, version: int, reader: Reader, data: Any) -> Tuple[Any, Any]:
    data = earlier_entry(form, version, data)
    form.weigh(key, data)
    return data, form.data(key, form.value({"key": key, "version": version, "value": copy.deepcopy(data)}, reader)[0])


def _plain(data: Any) -> Any:
    if data is None:
        raise TypeError("a downgrade has returned None")
    try:
        exact(data)
    except ValueError:
        raise TypeError("a downgrade must return plain data, as it gets: text for a decimal, a dict for a "
                        "dataclass") from None
    return data
