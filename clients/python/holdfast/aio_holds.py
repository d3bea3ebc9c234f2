"""What a task has of a lock."""
import time
from typing import Any, Dict

from .holds import Watched
from .times import Time, in_ms


class Held(Dict[str, Any], Watched):
    """A hold of a lock, a semaphore or one side of a read-write lock. Only the task that has acquired the lock can
    renew or release it. Also a dict with `token`, `lease_ms` and `waited_ms`."""

    def __init__(self, lock: Any, hold: Any, asked: float, releasing: str) -> None:
        """@param asked: when the call that got it was sent
        @param releasing: the operation that gives it back"""
        dict.__init__(self, hold)
        Watched.__init__(self, lock, hold, asked)
        self._releasing = releasing

    async def renew(self, lease: Time = 30.0) -> None:
        """The lease ends in so many seconds from now, unless it would have ended later. Fails with NotOwner when the
        lock is lost."""
        asked = time.monotonic()
        self._measure(await self.lock._call("renew", in_ms(lease)), asked)

    async def release(self) -> None:
        """Gives the lock back. If the host does not answer, that goes on while the program does."""
        self._end("released")
        await self.lock._call(self._releasing)

    async def __aenter__(self) -> "Held":
        return self

    async def __aexit__(self, *error: Any) -> None:
        if self.lost is None:
            await self.release()
