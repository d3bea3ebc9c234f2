"""Keeps unset fields unset through an upgrade or a downgrade that copies their dicts.

A copy does not say where it comes from, and two equal dicts may differ in what was set. So the conversion runs on two
variants of its input: one without the unset fields, and one with a tracer in each dict that has any. What it
raises then is ignored. If both runs fail, the fields of a copy count as set. So does a field whose default has changed,
in a model that the upgrade builds."""
import copy
from collections.abc import Iterator
from typing import Any, Callable

from ...notes import behind_notes, has_notes, note_in, note_of, taken_apart, without_notes, without_unset
from .shapes import is_model

Record = dict[Any, Any]
Path = tuple[Any, ...]
_TRACER = "holdfast.tracer"
_ABSENT = repr(...)


def convert_with_notes(convert: Callable[[Any], Any], data: Any) -> Any:
    """As behind_notes, for a function without side effects."""
    if not has_notes(data):
        return convert(data)
    original = copy.deepcopy(data)
    result = behind_notes(convert, data)
    records = dict(_records(result))
    noted: list[tuple[Record, list[str]]] = []
    with_tracers = taken_apart(original, noted)
    unset = [[_field(record, name) for name in names] for record, names in noted]
    candidates = {field for fields in unset for field in fields}
    bare = {path: record for path, record in records.items() if note_in(record) is None}
    names = {name for name, _ in candidates}
    if len(records) - len(bare) >= len(noted) and not any(
            _field(record, name) in candidates for record in bare.values() for name in names.intersection(record)):
        return result  # nothing can be a copy

    for index, (record, _) in enumerate(noted):
        record[_TRACER] = f"#{index}"
    by_tracer = {f"#{index}": fields for index, fields in enumerate(unset)}
    of_sparse = _tried(convert, copy.deepcopy(without_unset(original)))
    _unset_in_models(result, of_sparse)
    sparse, traced = dict(_records(of_sparse)), dict(_records(_tried(convert, with_tracers)))
    for path, record in bare.items():
        fields = by_tracer.get(str(traced.get(path, {}).get(_TRACER)), [])
        if path in sparse and _agree(sparse[path], record):  # it also shows an assignment of the same value
            fields = [*((name, was) for name, was in fields if was == _ABSENT),
                      *(_field(record, name) for name in record if name not in sparse[path])]
        kept = [field[0] for field in fields if field in candidates and _field(record, field[0]) == field]
        if kept and note_in(record) is None:  # a dict may be in two places
            record[note_of(kept)] = None
    return result


def _unset_in_models(result: Any, of_sparse: Any) -> None:
    """A model that is made of a dict takes all its keys as set."""
    if type(result) is not type(of_sparse):
        return
    if is_model(type(result)):
        _unset_in_models(vars(result), vars(of_sparse))
        same = {name for name, part in vars(of_sparse).items() if repr(part) == repr(vars(result).get(name, ...))}
        if of_sparse.model_fields_set.intersection(vars(of_sparse)) <= same:
            result.model_fields_set.difference_update(same - of_sparse.model_fields_set)
    elif type(result) is dict:
        for key, part in result.items():
            _unset_in_models(part, of_sparse.get(key))
    elif type(result) in (list, tuple) and len(result) == len(of_sparse):
        for at, part in enumerate(result):
            _unset_in_models(part, of_sparse[at])


def _field(record: Record, name: str) -> tuple[str, str]:
    return name, repr(without_notes(record.get(name, ...)))


def _records(data: Any, path: Path = ()) -> Iterator[tuple[Path, Record]]:
    """A path has the lengths of its lists, because a position means nothing in another."""
    if type(data) is dict:
        yield path, data
        for key, part in data.items():
            yield from _records(part, (*path, key))
    elif type(data) in (list, tuple):
        for at, part in enumerate(data):
            yield from _records(part, (*path, at, len(data)))


def _tried(convert: Callable[[Any], Any], variant: Any) -> Any:
    try:
        return convert(variant)
    except Exception:  # it may need an unset field, or refuse an unknown one
        return None


def _agree(sparse: Record, record: Record) -> bool:
    """False if the missing fields have led to another result, such as another order."""
    return all(type(part) in (dict, list, tuple) or record.get(key, ...) == part for key, part in sparse.items())
