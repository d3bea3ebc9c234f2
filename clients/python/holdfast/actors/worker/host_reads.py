"""What a method reads from the host while it runs: the answers of other objects, and its actor's entries."""
import threading
from typing import Any, Dict, List, Optional

from ...errors import Unavailable
from .. import Message
from ..own_errors import error_in
from .lanes import Lane


class HostReads:
    """Those of one call. The method may catch the error of a failed read, but then its outcome must not count."""

    _unread: Optional[Unavailable] = None  # of the first read of entries that has failed

    def __init__(self, lane: Lane, task: Dict[str, Any]) -> None:
        self._lane, self._task, self._is_over = lane, task, False
        self._in_use = threading.Lock()  # the method may have threads, whose calls must end before its answer
        self.troubles: List[Exception] = []  # of the link

    def ask(self, question: Message) -> Any:
        with self._in_use:
            if self._is_over:
                raise RuntimeError("the call of this actor has ended; ask before the method returns")
            reply = self._reply_to(question, needs_lane=True)
        if reply["code"]:
            raise error_in(reply)
        return reply["result"]

    def fetch(self, wanted: Dict[str, Any]) -> Any:
        with self._in_use:
            if self._is_over:
                raise RuntimeError("the call of this actor has ended; read entries before the method returns")
            try:
                reply = self._lane.read_entries(self._task["id"], wanted, self.troubles.append)
                if not reply["code"]:
                    return reply["result"]
                why = reply["message"]
            except Exception as error:
                why = str(error).strip() or "the connection has ended"
            turn = self._task["turn"]
            self._unread = self._unread or Unavailable(
                "%s.%s had no effect, because its entries could not be read: %s" % (turn["type"], turn["method"], why))
            raise self._unread

    def end(self) -> None:
        """The method is over. @raises Unavailable: if it could not read entries"""
        with self._in_use:
            self._is_over = True
        if self._unread is not None:
            raise self._unread

    def lacks_entries(self) -> bool:
        return self._unread is not None

    def describe(self, name: str) -> Any:
        """For the worker itself, after the method."""
        return self._reply_to(Message(name, "$describe", []))  # never a method of the object's class

    def _reply_to(self, question: Message, needs_lane: bool = False) -> Any:
        return self._lane.ask(self._task["id"], question._asdict(), needs_lane, self.troubles.append)
