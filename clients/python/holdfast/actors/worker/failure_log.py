"""Writes the errors that reach no caller to the log of their worker."""
import logging
import threading
import time
from typing import Any, Dict, Tuple

from ...actor_names import actor_at

MOST_STACKS, PERIOD_S = 10, 60.0  # for each method or task, so that an outage does not flood the log


class FailureLog:
    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._periods: Dict[Tuple[str, str], Tuple[float, int]] = {}  # when each began, and its count of errors

    def raised(self, turn: Dict[str, Any], error: BaseException) -> None:
        code, now = (turn["type"], turn["method"]), time.monotonic()
        with self._lock:
            began, count = self._periods.get(code, (now, 0))
            _, count = self._periods[code] = (began, count + 1) if now - began < PERIOD_S else (now, 1)
        if count <= MOST_STACKS:
            logging.getLogger("holdfast").warning(
                "%s %s of %r has failed%s",
                "attempt %d of the task" % turn["task"]["number"] if turn.get("task") else "the method", turn["method"],
                actor_at(turn["type"], turn["key"]).name,
                "; its further errors in this minute are not logged" if count == MOST_STACKS else "", exc_info=error)
