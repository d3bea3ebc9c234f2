"""Decides when a holder must give up, because its host is cut off from its cluster.

Such a host still answers, while the other hosts end the session. But the whole cluster may also lack a leader, and then
the session survives. So only a program that asks whether it has lost something gives its session up."""
import math
import time
from typing import Any

CUT_OFF_S = 8.0  # a leader gives up a node 9 s after a cut at the earliest. This outlasts an ordinary failover
STEP_DOWN_S = 2.0  # a leader that is cut off may still take itself for the leader for this long
CONFIRMATION_S = 3.0  # after an outage, a waiting call may be granted before a pong says that the outage is over
LATE_S = 0.1  # for timers


class Tenure:
    """The session in which the program has just got a lock or a job."""

    def __init__(self, line: Any) -> None:
        self._line, self._id = line, line.session.id
        self._granted = time.monotonic()
        # a program that held nothing may not have pinged for long
        self._confirmed: float = 0.0 if line.session.misses_leader else line.session.confirmed
        if line.session.node:
            line.keeper.tenures.add(self)
            line.keeper.count()

    def end(self) -> None:
        """The program no longer has what it got."""
        self._line.keeper.tenures.discard(self)

    def is_over(self) -> bool:
        """Whether another session has begun, or is about to."""
        return bool(self._line.session.id != self._id or self._line.session.is_given_up)

    def surely_until(self) -> float:
        """Until when the cluster surely keeps the session. Infinite while the host reaches a leader."""
        session = self._line.session
        if not session.misses_leader:
            return math.inf
        span = max(CUT_OFF_S, session.settings.lease - STEP_DOWN_S) * 0.99 - LATE_S  # clocks drift
        return float(max(max(session.led, self._confirmed) + span, self._granted + CONFIRMATION_S))

    def give_up_if_due(self) -> None:
        """A holder that is told of a loss releases nothing, so its session must not continue."""
        if time.monotonic() >= self.surely_until() and not self.is_over():
            self._line.give_up_session(self._id)
