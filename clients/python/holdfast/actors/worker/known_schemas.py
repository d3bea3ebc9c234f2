"""A worker's copy of the schemas that the host remembers of its types."""
import contextlib
from typing import Any, Callable, Dict, List, Tuple

from ..data.places import OtherSchemas, Schema
from .links import REFUSALS


class KnownSchemas:
    """Asks the host only when a turn says that the schemas have changed, so about once for each deployment."""

    def __init__(self) -> None:
        self._by_type: Dict[str, Tuple[Any, List[Schema]]] = {}

    def of(self, turn: Dict[str, Any], ask: Callable[[str], Any]) -> OtherSchemas:
        """Call it before the method, which may run on the event loop and may use the link.

        @param ask: calls the pool's actor_schemas for a type"""
        if not turn.get("versions"):
            return tuple
        stamp, schemas = self._by_type.get(turn["type"], (None, []))
        if stamp != turn["versions"]["schemas"]:
            with contextlib.suppress(*REFUSALS):  # a worker that is leaving goes on with what it has
                reply = ask(turn["type"])
                if not reply["code"]:
                    schemas = reply["result"]
                    self._by_type[turn["type"]] = turn["versions"]["schemas"], schemas
        return lambda: schemas
