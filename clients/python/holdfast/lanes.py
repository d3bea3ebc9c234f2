"""Shares a connection among objects, so that a slow one holds up only its own callers."""
from collections import OrderedDict
from typing import Any, Dict, Optional, Set

from .errors import Unavailable

FEW_CALLS = 64  # an object that has fewer in flight may use the spare calls
MOST_BYTES = 1 << 30  # of unanswered calls
SMALL_BYTES = 16_384  # calls of this size stay far below that limit as long as none has to wait
RESERVED_CALLS = 8  # at its limit, the host would not even read a cancel
# These free or keep what the program holds, so to refuse them would do harm.
BOOKKEEPING = frozenset(("release", "release_read", "release_write", "release_untried", "renew", "lost", "put_back",
                         "acknowledge", "acknowledge_many", "fail", "task_done", "drop", "$events", "$listeners"))


def root_of(name: str) -> str:
    """The object that serves the calls of this name: its parent, or itself."""
    return name.partition("*")[0]


class _Lane:
    """The unanswered calls of one object and its children."""

    __slots__ = ("root", "flying", "waiting", "bytes")

    def __init__(self, root: str) -> None:
        self.root, self.bytes = root, 0
        self.flying: Set[Any] = set()
        self.waiting: "OrderedDict[Any, None]" = OrderedDict()


class Lanes:
    """Decides which call is sent next. Up to the host's limit, that is the oldest. Beyond it, objects with few calls in
    flight take turns at the spare calls. The calls of one object keep their order.

    Calls are only counted from when the connection gets crowded until all are answered, so others cost nothing.

    Threads block instead of waiting here. They need no lock: a race can only give an object a few more spare calls."""

    def __init__(self, pending: Dict[int, Any]) -> None:
        """@param pending: the session's calls in flight, by number"""
        self.most_calls, self.spare_calls = 4096 - RESERVED_CALLS, 0
        self.counted: Dict[Any, Any] = {}  # the lane and size of each call
        self.waiting: "OrderedDict[Any, None]" = OrderedDict()  # a plain dict gets slow at finding its first key
        self._pending = pending
        self._lanes: Dict[str, _Lane] = {}
        self._ready: "OrderedDict[_Lane, None]" = OrderedDict()  # those that wait for a spare call
        self._bytes = 0

    def grant(self, calls: int, spare_calls: int) -> None:
        """Takes the limits of a handshake."""
        self.most_calls, self.spare_calls = calls - RESERVED_CALLS, spare_calls

    def has_room(self, call: Any) -> bool:
        """Whether the host has room for a call whose thread waits."""
        excess = len(self._pending) - self.most_calls
        if not 0 <= excess < self.spare_calls:
            return excess < 0
        if not self.counted and self._are_latest(call.prefix):  # a long pipeline alone is not worth the counting
            return False
        self._begin_counting()
        lane = self._lanes.get(root_of(call.name))
        return lane is None or len(lane.flying) < FEW_CALLS

    def _are_latest(self, prefix: str) -> bool:
        latest = list(self._pending.values())[-FEW_CALLS:]  # a copy, because another thread may read answers
        return [each.prefix for each in latest].count(prefix) == FEW_CALLS

    def would_overtake(self, call: Any) -> bool:
        """Whether earlier calls of its object still wait."""
        lane = self._lanes.get(root_of(call.name))
        return lane is not None and bool(lane.waiting)

    def add(self, call: Any) -> None:
        """Lets a call wait for its turn. @raises Unavailable: when unanswered calls take too much memory"""
        self._begin_counting()
        if self._bytes >= MOST_BYTES and call.op not in BOOKKEEPING:
            own = self._lanes.get(root_of(call.name))
            if own is not None and own.bytes >= MOST_BYTES / 64 or self._bytes >= MOST_BYTES * 1.25:
                raise Unavailable("%s did not run: this manager's unanswered calls take %d bytes, and the limit is %d. "
                                  "Await earlier calls before you make more" % (call, self._bytes, MOST_BYTES))
        lane = self._count(call)
        self.waiting[call] = lane.waiting[call] = None
        self._review(lane)

    def take(self) -> Optional[Any]:
        """The waiting call that may be sent now. Send it or remove it."""
        excess = len(self._pending) - self.most_calls
        if excess < 0 and self.waiting:
            call = next(iter(self.waiting))
        elif excess < self.spare_calls and self._ready:
            call = next(iter(self._ready.popitem(last=False)[0].waiting))
        else:
            return None
        del self.waiting[call], self.counted[call][0].waiting[call]
        return call

    def sent(self, call: Any) -> None:
        """The call is in flight."""
        entry = self.counted.get(call)
        lane = self._count(call) if entry is None else entry[0]
        lane.flying.add(call)
        if self._pending.get(call.number) is not call:  # another thread has just read its answer
            lane.flying.discard(call)
            self.remove(call)
        self._review(lane)

    def remove(self, call: Any) -> None:
        """The call has ended, whether it was sent or not."""
        lane, size = self.counted.pop(call, (None, 0))
        if lane is not None:
            lane.flying.discard(call)
            if call in self.waiting:
                del self.waiting[call], lane.waiting[call]
            lane.bytes -= size
            self._bytes -= size
            self._review(lane)

    def _begin_counting(self) -> None:
        if not self.counted:
            self._lanes.clear()  # a signal may have interrupted remove()
            for call in list(self._pending.values()):
                self.sent(call)

    def _count(self, call: Any) -> _Lane:
        root, size = root_of(call.name), call.size
        lane = self._lanes.get(root) or self._lanes.setdefault(root, _Lane(root))
        self.counted[call] = lane, size
        lane.bytes += size
        self._bytes += size
        return lane

    def _review(self, lane: _Lane) -> None:
        if lane.waiting and len(lane.flying) < FEW_CALLS:
            self._ready[lane] = None
        elif lane in self._ready:
            del self._ready[lane]
        if not lane.waiting and not lane.flying:
            self._lanes.pop(lane.root, None)
