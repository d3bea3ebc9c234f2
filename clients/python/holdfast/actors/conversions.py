"""Converts stored values in memory, for a reader that has another version of the class."""
from functools import partial
from typing import Any, Dict, List

from .data.places import OtherSchemas
from .data.reading import Reader, reason
from .entries import declared, has_downgrade
from .round_trips import earlier_entry, earlier_state
from .turns import Unfit, load
from .unchanged import require_kept, unchanged_parts

CONVERT = "$convert"  # the method by which the host asks for that


def converted(kind: Any, least_version: int, batch: Dict[str, Any], others: OtherSchemas) -> List[Dict[str, Any]]:
    """A value or an error for each value of the batch."""
    if kind._version < least_version:
        raise Unfit("a class of %s with version %d or later" % (kind._type, least_version), "call")
    convert = _state if batch["entries"] is None else partial(_entry, batch["entries"])
    results = []
    for each in batch["values"]:
        try:
            results.append({"value": convert(Reader(kind, others, only_looks=True), each, batch["version"])})
        except Exception as error:  # whatever the class does
            results.append({"error": reason(error.__cause__ if isinstance(error.__cause__, Exception) else error)})
    return results


def _state(reader: Reader, stored: Dict[str, Any], version: int) -> Any:
    kind = reader.kind
    unchanged = unchanged_parts(kind, stored["value"], stored["version"], version)
    state = load(object.__new__(kind), stored["version"], stored["value"], reader)
    if version == kind._version:
        return state
    if not has_downgrade(kind):
        raise TypeError("%s has no downgrade" % kind.__name__)
    earlier = earlier_state(kind, version, state)
    require_kept(kind, unchanged, earlier)
    return earlier


def _entry(name: str, reader: Reader, stored: Dict[str, Any], version: int) -> Any:
    form = declared(reader.kind).get(name)
    if form is None or form.upgrade is None and form.downgrade is None:
        return stored["value"]
    data = form.data(stored["key"], form.value(stored, reader)[0])
    if version == form.version:
        return data
    if form.downgrade is None:
        raise TypeError("the entries %s have no downgrade" % (form,))
    return earlier_entry(form, version, data)
