"""What a task has of a lock."""
import time
from typing import Any, Dict, Optional

from .holders import Claim
from .holds import Watched
from .times import Time, in_ms


class Held(Dict[str, Any], Watched):
    """A hold of a lock, a semaphore or one side of a read-write lock. Any task may renew and release it.
    Also a dict with `token`, `lease_ms` and `waited_ms`."""

    def __init__(self, lock: Any, hold: Any, asked: float, releasing: str, claim: Optional[Claim] = None,
                 permits: int = 1) -> None:
        """@param asked: when the call that got it was sent
        @param releasing: the operation that gives it back"""
        dict.__init__(self, hold)
        Watched.__init__(self, lock, hold, asked, claim)
        self._releasing = (releasing,) if permits == 1 else (releasing, permits)

    async def renew(self, lease: Time = 30.0) -> None:
        """The lease ends in so many seconds from now, unless it would have ended later. Fails with NotOwner when the
        lock is lost."""
        asked = time.monotonic()
        self._measure(await self.lock._call_as(self._claim_for("renew"), "renew", in_ms(lease)), asked)

    async def release(self) -> None:
        """Gives the lock back. If the host does not answer, that goes on while the program does."""
        claim = self._claim_for("release")
        self._end("released")
        await self.lock._call_as(claim, *self._releasing)

    async def __aenter__(self) -> "Held":
        return self

    async def __aexit__(self, *error: Any) -> None:
        if self._loss() is None:
            await self.release()
