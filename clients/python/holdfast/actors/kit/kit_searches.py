"""Answers search_states and total_states as a host does that has no index."""
import decimal
import functools
from decimal import Decimal
from typing import Any, Dict, List, Optional, Sized, Tuple

from ...errors import BadArguments, TooLarge
from ...state_calls import PAGE
from ..data.shapes import ANYTHING
from ..paths import MOST_PATHS
from .kit_conditions import Candidate, Condition, Path
from .kit_values import TEXT, Key, key_of

MOST_CONDITIONS, MOST_SUMS, SORTED_LETTERS = 16, 8, 256  # the limits of a host
_NUMBERS = float, Decimal, int  # a sum has the first of these types that is among its parts
_EXACT = decimal.Context(prec=decimal.MAX_PREC, Emax=decimal.MAX_EMAX, Emin=decimal.MIN_EMIN, traps=[])
Position = List[Optional[Key]]  # the sort values of an actor, and then its name


class KitSearches:
    def __init__(self) -> None:
        self._cursors: Dict[str, Tuple[Any, int, Position]] = {}  # each with its search and version

    def search_states(self, kind: Any, candidates: List[Candidate], prefix: str, where: List[Any],
                      order_by: List[str], after: str, limit: int) -> Dict[str, Any]:
        if type(limit) is not int or not 1 <= limit <= PAGE:
            raise BadArguments("the limit of a page is from 1 to %d, not %r" % (PAGE, limit))
        _require_at_most(MOST_PATHS, order_by, "paths to sort by")
        conditions, paths = _conditions(kind, where), [_sorted_path(kind, each) for each in order_by]
        signs = [-1 if each.startswith("-") else 1 for each in order_by]
        rank = functools.cmp_to_key(functools.partial(_compare, signs + (signs[:1] or [1])))
        search = prefix, [each.identity() for each in conditions], order_by
        version = kind._version if order_by else 0
        rows = [(_position(paths, each), each.stored) for each in _matches(conditions, candidates)]
        if after:
            last = rank(self._position_at(after, search, version))
            rows = [row for row in rows if rank(row[0]) > last]
        rows.sort(key=lambda row: rank(row[0]))
        cursor = "kit-%d-cursor" % len(self._cursors) if len(rows) > limit else None
        if cursor:
            self._cursors[cursor] = search, version, rows[limit - 1][0]
        return {"states": [stored for _, stored in rows[:limit]], "next": cursor, "read": len(candidates), "index": []}

    def _position_at(self, cursor: str, search: Any, version: int) -> Position:
        if not isinstance(cursor, str) or cursor not in self._cursors:
            raise BadArguments("'after' is not the 'next' of a page; pass that unchanged, or begin without it")
        its_search, its_version, position = self._cursors[cursor]
        if its_search != search:
            raise BadArguments("'after' belongs to another search; keep the conditions and the order, or begin "
                               "without it")
        if its_version != version:
            raise BadArguments("'after' comes from version %d of the class, and this search sorts by the values of "
                               "another; begin without it" % its_version)
        return position

    def total_states(self, kind: Any, candidates: List[Candidate], prefix: str, where: List[Any],
                     sums: List[str]) -> Dict[str, Any]:
        _require_at_most(MOST_SUMS, sums, "sums")
        found = _matches(_conditions(kind, where), candidates)
        return {"count": len(found), "sums": {each: _sum(Path(kind, each), found) for each in sums},
                "read": len(candidates), "index": []}


def _require_at_most(most: int, given: Sized, what: str) -> None:
    if len(given) > most:
        raise TooLarge("a search has at most %d %s, not %d; leave some out" % (most, what, len(given)))


def _conditions(kind: Any, where: List[Any]) -> List[Condition]:
    _require_at_most(MOST_CONDITIONS, where, "conditions")
    return [Condition(kind, each) for each in where]


def _matches(conditions: List[Condition], candidates: List[Candidate]) -> List[Candidate]:
    return [each for each in candidates if all(condition.holds_for(each) for condition in conditions)]


def _sorted_path(kind: Any, given: str) -> Path:
    path = Path(kind, given.removeprefix("-"))
    if not path.declared.is_sortable():
        raise BadArguments("cannot sort by '%s': it is not one value that has an order; choose a number, a text, a "
                           "time or an enum" % path.text)
    return path


def _position(paths: List[Path], candidate: Candidate) -> Position:
    keys = [key_of(_only_part(path, candidate)) for path in paths]
    return [(TEXT, key[1][:SORTED_LETTERS]) if key and key[0] == TEXT else key
            for key in (*keys, key_of(candidate.stored["actor"]))]


def _only_part(path: Path, candidate: Candidate) -> Any:
    parts = path.parts_of(candidate)
    return parts[0] if len(parts) == 1 else None


def _compare(signs: List[int], one: Position, other: Position) -> int:
    for sign, mine, theirs in zip(signs, one, other):
        if mine != theirs:
            return 1 if mine is None else -1 if theirs is None else sign if mine > theirs else -sign
    return 0


def _sum(path: Path, found: List[Candidate]) -> Any:
    shapes = path.declared.shapes
    parts = [part for each in found for part in path.parts_of(each) if part is not None]
    may_be_number = any(each is ANYTHING or each.kind in _NUMBERS for each in shapes)
    if path.declared.is_in_list or not may_be_number or any(type(part) not in _NUMBERS for part in parts):
        raise BadArguments("cannot add up '%s': it is not one number; choose an int, a float or a Decimal" % path.text)
    kinds = {shapes[0].kind} if len(shapes) == 1 and shapes[0] is not ANYTHING else {int, *map(type, parts)}
    total = functools.reduce(_EXACT.add, (Decimal(str(part)) for part in parts), Decimal(0))
    return next(kind for kind in _NUMBERS if kind in kinds)(total)
