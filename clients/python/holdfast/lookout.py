"""Looks for a better host while that of a connection is silent or reaches no leader.

The client cannot tell a lost host from a busy one, nor one that is cut off from an election. So it keeps its connection
and asks the other hosts, all at once, because any of them may be silent too."""
import contextlib
import socket
import threading
import time
from typing import List, Optional

from .errors import HoldfastError
from .protocol import Address, Session, advice
from .streams import converse

POLL_S = 0.1
PING_EVERY_S = 0.5
SILENT_S = 1.5
ASK_EVERY_S = 1.0  # at most, if a host cannot be reached
ANSWER_S = 5.0  # a host takes up to 3 s to decide
SILENT, NO_LEADER = "silent", "no leader"


class _Other:
    """Another host, during one trouble. An answer that comes when that is over reaches nobody."""

    def __init__(self, address: Address) -> None:
        self.address = address
        self.is_asked = self.is_better = False
        self.due = 0.0


class Lookout:
    """Of one connection. Its owner calls it every POLL_S; it never blocks."""

    def __init__(self, session: Session, own: Address) -> None:
        self.session, self.own = session, own
        self.trouble: Optional[str] = None
        self.others: List[_Other] = []
        self.polled = self.awake_since = self.pinged = time.monotonic()
        session.pinged = self.pinged  # a connection begins with a ping, whose pong must not count for a later one

    @staticmethod
    def of(session: Session, own: Address) -> "Optional[Lookout]":
        """None if the session cannot go on at another host."""
        settings = session.settings
        can_move = session.node and settings.lease > 0 and set(settings.addresses) - {own}
        return Lookout(session, own) if can_move else None

    def should_ping(self) -> bool:
        """Also while answers come, because only a pong says whether the host reaches a leader."""
        now = time.monotonic()
        if self.session.pinged or now - self.pinged < PING_EVERY_S:
            return False
        self.pinged = now
        return True

    def better(self, heard: float) -> Optional[Address]:
        """The host to move to, if one has advised that. @param heard: when the own host last sent something"""
        now = time.monotonic()
        if now - self.polled > PING_EVERY_S:  # the program was busy, and has neither pinged nor read
            self.awake_since = now
        self.polled = now
        is_silent = now - max(heard, self.awake_since) >= SILENT_S or (
            self.trouble == SILENT and now - heard >= SILENT_S)
        trouble = SILENT if is_silent else NO_LEADER if self.session.misses_leader else None
        if trouble != self.trouble:
            self.trouble = trouble
            self.others = [_Other(each) for each in self.session.settings.addresses if trouble and each != self.own]
        for other in self.others:
            if other.is_better:
                return other.address
            if not other.is_asked and now >= other.due:
                other.is_asked, other.due = True, now + ASK_EVERY_S
                try:
                    threading.Thread(target=self._ask, args=(other, trouble == NO_LEADER), daemon=True,
                                     name="holdfast-lookout").start()
                except RuntimeError:  # the program ends, or has too many threads
                    other.is_asked = False
        return None

    def _ask(self, other: _Other, misses_leader: bool) -> None:
        settings = self.session.settings
        with contextlib.suppress(OSError, EOFError, ValueError, KeyError, TypeError, HoldfastError):
            with socket.create_connection(other.address, ANSWER_S) as plain:
                tls = settings.tls
                with plain if tls is None else tls.wrap_socket(plain, server_hostname=other.address[0]) as made:
                    other.is_better = converse(made, advice(settings, self.session.node, misses_leader))
        other.is_asked = False
