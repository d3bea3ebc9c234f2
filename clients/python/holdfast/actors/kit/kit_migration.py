"""What the test kit does in the place of a host for `holdfast migrate`."""
import copy
from typing import Any, Dict, Iterator, Optional, Tuple

from ...errors import BadArguments
from ..data.drift import DriftingConversion
from ..data.places import OtherSchemas
from ..data.state_forms import exact
from ..migration import migrated
from ..round_trips import downgrades
from .kit_entries import KitEntries

PAGE = 512  # entries that one step stores


def version_chosen(kind: Any, to: Optional[int]) -> int:
    """The version that the type has to downgrade to; 0 for none."""
    if to is None or to == kind._version:
        return 0
    if not 1 <= to < kind._version:
        raise BadArguments("%s has version %d, so it cannot store version %d; give an earlier one"
                           % (kind.__name__, kind._version, to))
    if not downgrades(kind):
        raise BadArguments("%s has no downgrade; give it the classmethod downgrade(), and downgrade_with() for all "
                           "entries that have upgrade_with()" % kind.__name__)
    return to


def check(conversion: Iterator[Dict[str, Any]]) -> None:
    """Tries the `steps` of a downgrade, and stores nothing."""
    try:
        next(conversion, None)
    except TypeError as error:
        if isinstance(error, DriftingConversion):  # the migration itself reports the others
            raise


def steps(kind: Any, state: Tuple[int, Dict[str, Any]], entries: KitEntries, stored: int,
          others: OtherSchemas) -> Iterator[Dict[str, Any]]:
    """The effects that store those values of one actor which differ. All are converted before the first step."""
    wanted, before = stored or kind._version, entries.whole()

    def differs(version: int, old: Any, new: Any) -> bool:
        return version != wanted or not stored and exact(old) != exact(new)

    effects = migrated(kind, {"version": state[0], "state": copy.deepcopy(state[1])}, wanted, before, stored, others)
    new_state = effects["state"] if differs(*state, effects["state"]) else None
    for each in effects["entries"]:
        put = [pair for pair, old in zip(each["put"], before[each["name"]])
               if differs(old["version"], old["value"], pair[1])]
        for first in range(0, len(put), PAGE):
            yield dict(effects, state=new_state, entries=[dict(each, put=put[first:first + PAGE])])
            new_state = None
    if new_state is not None:
        yield dict(effects, state=new_state, entries=[])
