"""The note by which the stored data of a pydantic model remembers its unset fields.

It is one more key: {"days": 7, "holdfast.unset:days,text": None}. A field that it names and the data lacks is None.
Java's `UnsetNotes` knows it, too."""
import marshal
from typing import Any, Callable, Dict, Iterable, List, Optional, Tuple

PREFIX = "holdfast.unset:"
IN_BYTES = PREFIX.encode()
_NESTED = frozenset((dict, list, tuple))


def note_of(names: Iterable[str]) -> str:
    return PREFIX + ",".join(names)


def names_in(note: str) -> List[str]:
    return note[len(PREFIX):].split(",")


def is_note(key: Any) -> bool:
    return type(key) is str and key.startswith(PREFIX)


def note_in(record: Dict[Any, Any]) -> Optional[str]:
    if type(None) in map(type, record.values()):
        for key in reversed(record):
            if is_note(key) and record[key] is None:
                return str(key)
    return None


def without_note(record: Any) -> Any:
    """Only of this dict, not of its parts."""
    note = type(record) is dict and note_in(record)
    return {key: part for key, part in record.items() if key != note} if note else record


def taken_apart(data: Any, found: List[Tuple[Dict[Any, Any], List[str]]]) -> Any:
    """A copy without notes. @param found: gets each record of the copy that had one, with its unset fields"""
    if type(data) is not dict:
        return type(data)([taken_apart(each, found) for each in data]) if type(data) in _NESTED else data
    record = data.copy() if _NESTED.isdisjoint(map(type, data.values())) else {
        key: taken_apart(part, found) for key, part in data.items()}
    if note := note_in(record):
        del record[note]
        found.append((record, names_in(note)))
    return record


def has_notes(data: Any) -> bool:
    try:
        return type(data) in _NESTED and IN_BYTES in marshal.dumps(data)
    except ValueError:  # it has instances, which remember their unset fields themselves
        return False


def without_notes(data: Any) -> Any:
    return taken_apart(data, []) if has_notes(data) else data


def without_unset(data: Any) -> Any:
    """Without its notes, and without the fields that they name."""
    found: List[Tuple[Dict[Any, Any], List[str]]] = []
    data = taken_apart(data, found)
    for record, names in found:
        for name in names:
            record.pop(name, None)
    return data


def behind_notes(change: Callable[[Any], Any], data: Any) -> Any:
    """Lets a program change data without seeing its notes. A field that it leaves in its dict stays unset."""
    found: List[Tuple[Dict[Any, Any], List[str]]] = []
    bare = taken_apart(data, found) if has_notes(data) else data
    before = [{name: repr(record.get(name, ...)) for name in names} for record, names in found]
    result = change(bare)
    kept = [[name for name in names if repr(record.get(name, ...)) == was[name]]
            for (record, names), was in zip(found, before)]
    for (record, _), names in zip(found, kept):
        if names:
            record[note_of(names)] = None
    return result
