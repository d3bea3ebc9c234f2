"""Decides under which name a call of a lock goes to the host, for threads and for asyncio.

The host knows a holder only by its name, which is usually that of a thread or task. A `Claim` remembers the name of
one acquisition, so that a `with` block or a hold can end anywhere. It also keeps other callers from using that name.

In a ThreadPoolExecutor, a thread's next job owns the locks of that thread, except the blocks and holds of a suspended
generator, of `asyncio.to_thread` and of a loop's default executor."""
import itertools
import os
import threading
from dataclasses import dataclass
from types import CodeType, FrameType
from typing import Any, Dict, Iterator, List, Optional, Tuple

from .callers import Caller

LockId = Tuple[Any, str]  # a connection, and the prefix of the lock's calls
Counts = Dict[Tuple[LockId, str, str], int]  # by the lock, the holder's name, and the operation that releases it
Place = Tuple[int, CodeType]  # tells a running frame from all others, without keeping its variables
MOST_LOOSE = 1_000  # claims of no open block. Nobody may ever release them, so the oldest are forgotten

_numbers = itertools.count(1)
_claims: Dict[LockId, List["Claim"]] = {}
_loose: Dict["Claim", None] = {}
_guard = threading.RLock()  # the garbage collector may end a block while its thread has this


@dataclass(eq=False)
class Claim:
    """The name for one call of a lock, and for the release of what that call acquires."""

    lock: LockId
    name: str
    counts: Counts  # of the holder, which must be free to end before its claims
    caller: Caller
    is_usual: bool = False  # whether the caller would get this name without any claim
    ends_with: str = ""  # the operation that ends its block; empty if it has none
    place: Optional[Place] = None  # of the frame that has entered its block
    times: int = 1  # a loop may acquire permits that others release
    is_inherited: bool = False

    @property
    def field(self) -> str:
        """As a call has it."""
        return ',"holder":"%s"' % self.name

    def count(self, releasing: str, change: int) -> None:
        """Notes what has to be released when the thread or task ends."""
        key = self.lock, self.name, releasing
        with _guard:
            count = self.counts.pop(key, 0) + change
            if count > 0:
                self.counts[key] = count

    def acquired(self, is_hold: bool = False) -> None:
        """Remembers the name, if code in another place may need it."""
        if self.ends_with or is_hold or self.caller.generators or not self.is_usual:
            with _guard:
                latest = next(iter(_claims.get(self.lock, [])[-1:]), None)
                if latest and not (self.ends_with or latest.ends_with) and latest.caller == self.caller:
                    latest.times += 1
                    return
                _claims.setdefault(self.lock, []).append(self)
                if not self.ends_with:
                    self._loosen()

    def inherited(self, releasing: str, count: int) -> None:
        """Its caller takes over what an ended holder has acquired under this name."""
        with _guard:
            for each in _of(self.lock):
                if each.name == self.name and not each.ends_with:
                    each._forget()
            self.count(releasing, count)
            self.times, self.is_inherited = count, True
            _claims.setdefault(self.lock, []).append(self)
            self._loosen()

    def released(self) -> None:
        """Ends this claim, or else the latest with its name. A block may release its lock for a while."""
        with _guard:
            if self.ends_with:
                is_open = self.is_open_block()
                self._forget()
                if is_open:
                    return
            same = [each for each in _of(self.lock) if each.name == self.name]
            if plain := [each for each in same if not each.ends_with]:
                ended = self if self in plain else _continued(self.caller, plain) or plain[0]
                ended.times -= 1
                if not ended.times:
                    ended._forget()
            elif not self.ends_with and (blocks := list(filter(Claim.is_open_block, same))):
                blocks[0]._loosen()

    def _forget(self) -> None:
        with _guard:
            _loose.pop(self, None)
            claims = _claims.get(self.lock, [])
            if self in claims:
                claims.remove(self)
                if not claims:
                    _claims.pop(self.lock, None)

    def is_open_block(self) -> bool:
        """Whether the end of a block is going to release it."""
        return bool(self.ends_with) and self not in _loose

    def _loosen(self) -> None:
        _loose[self] = None
        if len(_loose) > MOST_LOOSE:
            next(iter(_loose))._forget()


class Holder:
    """A thread or a task."""

    def __init__(self, letter: str) -> None:
        self.name = "%s%d" % (letter, next(_numbers))  # never that of another thread, unlike its ident
        self.counts: Counts = {}

    def caller(self) -> Caller:
        """The code that it runs now."""
        raise NotImplementedError

    def claim(self, lock: LockId, op: str, may_inherit: bool = True) -> Claim:
        """For a call of this operation by the running code."""
        caller, claims = self.caller(), _of(lock)
        own = _continued(caller, claims, may_inherit)
        if own is not None and own.is_inherited and not any(key[:2] == (lock, own.name) for key in list(own.counts)):
            own._forget()  # one call has released several permits
            return self.claim(lock, op, may_inherit)
        if own is not None:
            return Claim(lock, own.name, own.counts, caller)
        if op.startswith(("acquire", "lease", "token")) and any(each.name == self.name for each in claims):
            return Claim(lock, "%s.%d" % (self.name, next(_numbers)), self.counts, caller)  # an earlier job has it
        return Claim(lock, self.name, self.counts, caller, is_usual=True)

    def entering(self, lock: LockId, releasing: str, frame: Optional[FrameType]) -> Claim:
        """For the block that this frame begins."""
        claim = self.claim(lock, "acquire")
        claim.ends_with, claim.place = releasing, _place(frame)
        return claim

    def leaving(self, lock: LockId, releasing: str, frame: Optional[FrameType]) -> Claim:
        """For the block that this frame ends. Python does not say which that is, but a `with` statement begins and ends
        in one frame. An ExitStack, or a class around the lock, has begun it in a method with a name like __enter__."""
        with _guard:
            blocks = [each for each in _of(lock) if each.ends_with == releasing and each.place is not None]
            place = _place(frame)
            found = next((each for each in blocks if each.place == place), None) or _continued(self.caller(), blocks)
            if found is None:
                claim = self.claim(lock, releasing)
                if (lock, claim.name, releasing) in claim.counts:  # acquire() has begun it
                    return claim
                found = max(filter(Claim.is_open_block, blocks), default=claim,
                            key=lambda each: each.place is not None and "enter" in each.place[1].co_name)
            found.place = None  # so that nobody else ends it, too
            return found

    def left_behind(self) -> Iterator[Tuple[Any, str, str, str, int]]:
        """At its end, what nobody else can release: each connection, prefix, operation, rest of the call, and count."""
        for lock, name, op, count in self.unreleased():
            yield (*lock, op, '","args":[],"holder":"%s"' % name, count)

    def unreleased(self) -> Iterator[Tuple[LockId, str, str, int]]:
        """The same as each lock, holder's name, operation and count."""
        for (lock, name, op), count in self.counts.copy().items():
            count -= sum(each.name == name and each.ends_with == op and each.is_open_block() for each in _of(lock))
            if count > 0:
                yield lock, name, op, count


def _place(frame: Optional[FrameType]) -> Optional[Place]:
    return None if frame is None else (id(frame), frame.f_code)


def _of(lock: LockId) -> List[Claim]:
    """A copy, the latest first."""
    return _claims.get(lock, [])[::-1]


def _continued(caller: Caller, claims: List[Claim], may_inherit: bool = True) -> Optional[Claim]:
    """A generator's own claim comes before that of the thread on which it runs now."""
    own = [each for each in claims if caller.continues(each.caller)]
    inherited = (each for each in claims if may_inherit and caller.inherits(each.caller))
    return max(own, key=lambda each: caller.resumes(each.caller), default=None) or next(inherited, None)


def _in_child() -> None:
    """Another thread may have had the guard during the fork."""
    global _guard
    _guard = threading.RLock()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_in_child)
