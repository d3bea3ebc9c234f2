"""What the test kit keeps of a message, a request, a task or a reminder."""
import traceback
from dataclasses import dataclass
from typing import Any, Dict, List, Optional

from .. import Message
from .kit_loads import Load


@dataclass(eq=False)
class Letter:
    """A call that `actor` wants made, with what has become of it so far."""

    actor: str
    message: Message
    to_actor: bool = True  # then it waits for a class that can read its arguments
    reminder: Optional[str] = None
    repeats: bool = False
    waits: bool = True
    since_ms: int = 0
    times: int = 0
    error: Optional[Exception] = None
    result: Any = None
    about: Optional["Letter"] = None  # the one that has failed, if this calls refused()
    plan: Optional[Dict[str, Any]] = None  # of a request, a task, or the outcome of one. Its retry has the same
    load: Load = Load()  # what it counts for in the outbox, or among the failed messages
    names: Optional[List[str]] = None  # of its arguments by position

    @property
    def stack(self) -> str:
        error = self.error
        return "" if error is None else "".join(traceback.format_exception(type(error), error, error.__traceback__))

    def planned(self, part: str) -> Any:
        return self.plan.get(part) if self.plan else None

    def wants_result(self) -> bool:
        then = self.planned("then")
        return then is not None and then["slot"] is not None

    def continued(self, following: Dict[str, Any], outcome: Any) -> Message:
        """The call of one of its continuations."""
        args, slot = following["args"], following["slot"]
        if slot is not None:
            args = {**args, slot: outcome} if isinstance(args, dict) else [*args[:slot], outcome, *args[slot:]]
        return Message(self.actor, following["op"], args)
