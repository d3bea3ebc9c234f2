"""What a program has of a lock, and how it learns that it has lost it."""
import math
import threading
import time
from typing import TYPE_CHECKING, Any, Callable, List, Optional

from .holders import Claim
from .protocol import Call
from .tenures import Tenure
from .times import Time, in_ms

if TYPE_CHECKING:
    from .results import Hold


class Watched:
    """A hold, and how it ends. `token` is greater than that of every earlier holder of the lock."""

    def __init__(self, lock: Any, hold: "Hold", asked: float, claim: Optional[Claim] = None) -> None:
        """@param asked: when the call that got it was sent"""
        self._claim = claim
        self.lock, self.token = lock, hold["token"]
        self._line = lock._line
        self._tenure = Tenure(lock._line)
        self._how: Optional[str] = None
        self._told: List[Callable[[str], None]] = []
        self._watched = threading.RLock()  # a signal handler may interrupt the thread that has it
        self._is_watched = False
        self._is_unanswered = False  # the question for its end
        self._is_doubtful = False  # whether the lock is still the one that has granted it
        self._measure(hold, asked)

    def _measure(self, hold: "Hold", asked: float) -> None:
        # clocks drift, so it counts as lost a little earlier
        self._until = asked + (hold["waited_ms"] + hold["lease_ms"]) * 0.00099 if hold["lease_ms"] else None

    @property
    def lost(self) -> Optional[str]:
        """How it ended: "released", "expired", "session_ended", or "dropped" with the lock itself. None as long as
        nobody else can have the lock."""
        if self._how is None and self.lock._is_owned():  # otherwise no session's end releases it
            self._tenure.give_up_if_due()
        return self._loss()

    def _loss(self) -> Optional[str]:
        """As `lost`, but an outage of the cluster does not cost the program its session."""
        if self._how is None:
            if self._until is not None and time.monotonic() > self._until:
                self._end("expired")
            elif self._tenure.is_over() or self._line.away_since is not None and self._line.session.may_have_ended():
                self._end("session_ended")
        return self._how

    def on_lost(self, told: Callable[[str], None]) -> None:
        """Calls this function with the reason as soon as you may not hold the lock any more: also if the host does not
        answer, if the lock is gone with its node, or if it is lost already. It runs on another thread. If you release
        the lock yourself, it is not called."""
        with self._watched:
            self._told.append(told)
            watch, self._is_watched = not self._is_watched, True
            if watch:
                self._line.keeper.count(holds=1)
                self._line.on_lost.append(self._session_lost)
                self._line.keeper.on_tick.append(self._look)
        if self._how is not None:
            self._line.keeper.look_at(time.monotonic())
        elif watch:
            self._ask()

    def _ask(self) -> None:
        """In doubt, it asks without waiting first, so that a later release is not taken for a loss."""
        rest = '","args":[%d%s]' % (self.token, ",0" if self._is_doubtful else "")
        self._line.start(self.lock._prefix, "lost", rest, None, self._answered)

    def _claim_for(self, op: str) -> Any:
        """Once the hold has ended, its name may be that of a later hold, which only its own caller may touch."""
        return self._claim if self._claim is not None and self._loss() is None else self.lock._claim(op)

    def _look(self) -> None:
        if self.lost is None:
            if self._is_unanswered and self._line.away_since is None:
                self._is_unanswered = False
                self._ask()
            until = self._tenure.surely_until() if self.lock._is_owned() else math.inf
            if self._line.away_since is not None:
                until = min(until, self._line.session.surely_until())
            if until < math.inf:  # the host will not say when a lease ends, and the next tick may be too late
                self._line.keeper.look_at(min(until, self._until or math.inf))
        else:
            self._tell()

    def _session_lost(self) -> None:
        self._end("session_ended")

    def _answered(self, call: Call) -> None:
        if call.error is None:
            how = self._line.session.value(call.body)
            if how is None:  # it is still held
                self._is_doubtful, self._is_unanswered = False, True
            else:  # a lock that was re-created meanwhile says "released" of every token
                self._end("dropped" if how == "released" and self._is_doubtful else str(how))
        elif isinstance(call.error, LookupError):
            self._end("dropped")
        elif isinstance(call.error, ConnectionError):  # this host or the lock's is away: that is no loss yet
            self._is_doubtful = self._is_unanswered = True

    def _end(self, how: str) -> None:
        with self._watched:
            if self._how is not None:
                return
            self._how = how
            self._tenure.end()
        self._tell()

    def _tell(self) -> None:
        with self._watched:
            told, self._told = self._told, []
            if self._is_watched:
                self._is_watched = False
                self._line.on_lost.remove(self._session_lost)
                self._line.keeper.on_tick.remove(self._look)
                self._line.keeper.count(holds=-1)
        if self._how != "released":
            for each in told:
                each(str(self._how))


class Held(Watched):
    """A hold of a lock, a semaphore or one side of a read-write lock. Any thread may use, renew and release it.

    `token` is greater than that of every earlier holder. `guarded(proxy, held)` sends it with each call, so that
    objects refuse whoever has lost the lock."""

    def renew(self, lease: Time = 30.0) -> None:
        """The lease ends in so many seconds from now, unless it would have ended later. Fails with NotOwner when the
        lock is lost."""
        asked = time.monotonic()
        self._measure(self.lock._call_as(self._claim_for("renew"), "renew", in_ms(lease)), asked)

    def release(self) -> None:
        """Gives the lock back. If the host does not answer, that goes on in the background."""
        claim = self._claim_for("release")
        self._end("released")
        self.lock._call_as(claim, self.lock._releasing())

    def __enter__(self) -> "Held":
        return self

    def __exit__(self, *error: Any) -> None:
        if self._loss() is None:
            self.release()
