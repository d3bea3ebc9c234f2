"""The host gives a batch to one object after the other, so a later call would overtake it. Such calls wait here."""
from collections import deque
from typing import Any, Deque, Dict, Iterable, Set, Tuple

from .protocol import Call


class OpenBatches:
    """A connection's unanswered batches over several objects, and the calls behind them."""

    def __init__(self, line: Any) -> None:
        self._line = line
        # By the prefix of an object. A batch is in the queue of each of its objects, until it is answered.
        self.queues: Dict[str, Deque[Call]] = {}
        self._sent: Set[Call] = set()

    def holds_back(self, call: Call) -> bool:
        """Returns true if the call is sent from here."""
        if not call.objects:
            if call.prefix in self.queues:
                self.queues[call.prefix].append(call)
            return call.prefix in self.queues
        for prefix in call.objects:
            self.queues.setdefault(prefix, deque()).append(call)
        call.callback = lambda: self._ended(call)
        self._send_if_first(call)
        return True

    def unsent(self) -> Set[Call]:
        """The calls that wait here."""
        return {call for queue in self.queues.values() for call in queue if not call.done} - self._sent

    def _ended(self, batch: Call) -> None:
        """Its task may have been cancelled long before."""
        batch.callback = None
        self._sent.discard(batch)
        self._line.loop.call_soon(self._go_on, batch.objects)  # first, so that its task finds the queues empty
        self._line._answered(batch)

    def _go_on(self, prefixes: Iterable[str]) -> None:
        for prefix in prefixes:
            queue = self.queues.get(prefix)
            while queue and (queue[0].done or not queue[0].objects):
                self._send(queue.popleft())
            if queue:
                self._send_if_first(queue[0])
            else:
                self.queues.pop(prefix, None)

    def _send_if_first(self, batch: Call) -> None:
        if batch not in self._sent and all(self.queues[prefix][0] is batch for prefix in batch.objects):
            self._sent.add(batch)
            self._send(batch)

    def _send(self, call: Call) -> None:
        try:
            if not call.done:
                self._line.pass_on(call)
        except Exception as error:
            self._line._end(call, error)


class BatchLine:
    """A connection that tells which objects the calls of one batch are for."""

    def __init__(self, line: Any, objects: Tuple[str, ...]) -> None:
        self._line, self._objects = line, objects

    def __getattr__(self, name: str) -> Any:
        return getattr(self._line, name)

    def post(self, call: Call) -> None:
        call.objects = self._objects
        self._line.post(call)
