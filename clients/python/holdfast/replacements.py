"""Warns when a name continues at another object, unless the program expects the end of the earlier one.

Time is a counter here. A drop explains the end of the objects that were found before it, and an expiry explains every
end. So a program that drops an object at its start still hears when the next one is lost."""
import itertools
import math
from collections import OrderedDict
from typing import Any, Dict

from .outages import tell

MOST_WARNINGS = 20
MOST_ENDS = 1_000
ENDING = frozenset(("drop", "expire_after", "never_expire"))

now = itertools.count(1).__next__


class Replacements:
    """Those of one client. It has no lock, because a signal handler may interrupt it with a call."""

    def __init__(self) -> None:
        self._warned: Dict[str, object] = {}
        self._ends: "OrderedDict[str, float]" = OrderedDict()  # when each name was ended, the oldest first

    def called(self, name: str, op: str) -> None:
        """The program calls one of the operations in ENDING."""
        if op == "drop":
            self.ends(name)
        elif op == "expire_after":
            self.expires(name)
        elif self._ends.get(name) == math.inf:
            self._ends.pop(name, None)

    def ends(self, name: str) -> None:
        """The program drops the present object of this name, or has heard that it has expired."""
        self._expect(name, now())

    def expires(self, name: str) -> None:
        """The program gives the object of this name a time to live."""
        self._expect(name, math.inf)

    def _expect(self, name: str, time: float) -> None:
        if not name.startswith("~"):  # objects without a name are dropped all the time, and have no successor
            self._ends[name] = max(time, self._ends.pop(name, 0))
            if len(self._ends) > MOST_ENDS:
                self._ends.popitem(last=False)

    def replaced(self, made: Dict[str, Any], found_at: int) -> None:
        """The name continues at this answer of `create` or `find`. @param found_at: of the earlier object"""
        name, mark = made["name"], object()
        # The workers of a pool attach again by themselves, and no journal keeps it.
        if made["type"] == "pool" or self._ends.get(name, 0) > found_at or len(self._warned) >= MOST_WARNINGS \
                or self._warned.setdefault(name, mark) is not mark:
            return
        tell("'%s' continues at %s contents and holders of the earlier object are gone: it was lost with its node or "
             "host, has expired, or somebody dropped it. To get an error instead, use holdfast.pinned(proxy). To "
             "survive a crash, give the host a journal or the cluster voters%s", name,
             "a new object, which has just been created. The" if made.get("created") else
             "another object, which this client has not created. Unless a split cluster has merged the two, the",
             ". No more of these warnings follow" if len(self._warned) >= MOST_WARNINGS else "")
