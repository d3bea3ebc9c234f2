"""The fields that a class declares its conversions to leave alone. Indexes rely on that, so conversions enforce it."""
import copy
from typing import Any, Dict, cast

from .data.defaults import fixed_default
from .data.places import FIELD, STATE
from .data.reading import Reader
from .data.shapes import MISSING, Record
from .paths import declared_at, problem_of

MOST = 32  # the limit of a host
FALSE_CLAIM = "keep its value, or remove it from unchanged_fields"  # the bridge protocol prescribes these words


class FalseClaim(TypeError):
    """A conversion has changed a field that its class declares as unchanged."""


def unchanged_in(owner: str, given: Any) -> Dict[str, int]:
    """Reads `unchanged_fields=` of a class statement. @return for each path, the version since which it is unchanged"""
    if isinstance(given, (list, tuple, dict)) and len(given) <= MOST and all(isinstance(path, str) for path in given):
        return dict(given) if isinstance(given, dict) else dict.fromkeys(given, 1)
    raise TypeError('%s has unchanged_fields=%r; give a list of at most %d paths, or for each path the version since '
                    'which it is unchanged, as in {"customer": 1, "total": 2}' % (owner, given, MOST))


def check_unchanged(kind: Any) -> None:
    """Runs when a class is deployed, as the check of its indexes does."""
    for path, since in kind._holdfast_unchanged.items():
        is_version = type(since) is int and 1 <= since <= kind._version
        if problem := problem_of(kind, path) if is_version else "give a version from 1 to %d" % kind._version:
            raise TypeError("%s cannot have the unchanged field '%s': %s" % (kind.__name__, path, problem))


def unchanged_parts(kind: Any, state: Dict[str, Any], version: int, wanted: int) -> Dict[str, Any]:
    """What a conversion of this state must keep, by path. It is a copy, because a conversion may change its input."""
    parts = {path: _part(state, path) for path, since in kind._holdfast_unchanged.items()
             if version != wanted and since <= min(version, wanted)}
    # No index has a key for what an earlier state lacks, so the upgrade may supply any value.
    return {path: copy.copy(part) if part is not MISSING else part for path, part in parts.items()
            if part is not MISSING or version == kind._version}


def require_kept(kind: Any, parts: Dict[str, Any], converted: Dict[str, Any]) -> None:
    """@param parts: from unchanged_parts()"""
    for path, before in parts.items():
        after = _part(converted, path)
        if repr(before) != repr(after) and _meaning(kind, path, before) != _meaning(kind, path, after):
            raise FalseClaim("the conversion changes '%s'; %s" % (path, FALSE_CLAIM))


def _part(data: Any, path: str) -> Any:
    for step in path.split("."):
        data = data.get(step, MISSING) if isinstance(data, dict) else None if data is None else MISSING
    return data


def _meaning(kind: Any, path: str, data: Any) -> Any:
    """One value may have several stored forms, such as a constant under its former name."""
    *steps, last = path.split(".")
    record = cast(Record, declared_at(kind, steps).shapes[0])
    field = record.fields[last]
    if data is MISSING:
        return fixed_default(field, record.kind)
    try:
        return Reader(kind, only_looks=True).read(data, field.hint, (STATE, FIELD, field))
    except Exception:  # whatever a registered conversion does
        return data
