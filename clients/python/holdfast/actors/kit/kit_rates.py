"""Holds tasks back for their rates, by the rules of a host. `Pace.java` explains the constants."""
import math
from collections import OrderedDict
from collections.abc import Sequence
from itertools import takewhile
from typing import Any, Optional

from ..rates import TaskRate
from ..tasks import Task
from .letters import Letter

MARGIN, SLACK = 0.05, 0.02  # as parts of the period
SLOWDOWN, LOWEST_SPEED, SEARCHING_STEP, CAREFUL_STEP = 0.7, 1.0, 0.5, 0.03
REMEMBERS_SPEED_MS = 60_000
RateKey = tuple[str, str]


def key_of(task: Task[Any, Any], args: Sequence[Any], named: dict[str, Any]) -> RateKey:
    """Compares the data of a key, because a host knows no __eq__ of its class."""
    name, method = task._rate.key, task.method
    if name is None:
        return task._rate.group, ""
    value = {**named, **dict(zip(method.positional, args))}.get(name, method.signature.parameters[name].default)
    return task._rate.group, repr(method.as_data((), {name: value})[1][name])


class _Pace:
    """The evenly spaced slots of one key, and the tasks that wait for them."""

    def __init__(self, rate: TaskRate) -> None:
        self.rate = rate
        self.line: OrderedDict[Letter, None] = OrderedDict()
        self.refused_for_ms: Optional[int] = None  # for how long all attempts were throttled, without idle time
        self._refused_at_ms = 0
        self._next_ms = self._held_until_ms = 0.0
        self._speed, self._step = math.inf, 0.0  # in attempts per second

    def _gap_ms(self) -> float:
        return max(self.rate.per_ms * (1 + MARGIN) / (self.rate.limit or math.inf), 1_000 / self._speed)

    def due_ms(self) -> int:
        return math.ceil(max(self._next_ms, self._held_until_ms))

    def adopt(self, rate: TaskRate, now_ms: int) -> None:
        slots_ahead = (self._next_ms - now_ms) / (self._gap_ms() or math.inf)
        self.rate = rate
        self._next_ms = now_ms + slots_ahead * self._gap_ms()
        self._held_until_ms = min(self._held_until_ms, now_ms + rate.throttled_ms)

    def take_slot(self, now_ms: int) -> None:
        self._next_ms = max(self._next_ms, self._held_until_ms, now_ms - SLACK * self.rate.per_ms) + self._gap_ms()
        self._speed += self._step if self.line else 0  # a speed that nobody uses proves nothing

    def throttled(self, pause_ms: int, began_ms: int, now_ms: int) -> None:
        idle_ms = int(max(0, began_ms - max(self._held_until_ms, self._refused_at_ms + self._gap_ms())))
        more_ms, self._refused_at_ms = now_ms - self._refused_at_ms - idle_ms, now_ms
        self.refused_for_ms = 0 if self.refused_for_ms is None else self.refused_for_ms + more_ms
        if began_ms >= self._held_until_ms:  # attempts that were under way together slow it down only once
            slower = SLOWDOWN * 1_000 / (self._gap_ms() or math.inf)
            knows_limit = slower >= 2 * LOWEST_SPEED
            self._speed, self._step = (slower, CAREFUL_STEP) if knows_limit else (LOWEST_SPEED, SEARCHING_STEP)
        self._held_until_ms = max(self._held_until_ms, now_ms + pause_ms)

    def has_expired(self, letter: Letter, now_ms: int) -> bool:
        return self.rate.throttled_ms <= min(self.refused_for_ms or 0, now_ms - letter.since_ms)

    def is_idle(self, now_ms: int) -> bool:
        rested_ms = max(self.due_ms(), self._next_ms + SLACK * self.rate.per_ms)  # a new pace has all of its slack
        return not self.line and now_ms > rested_ms + (REMEMBERS_SPEED_MS if self._step else 0)


class KitRates:
    """Has a pace for each key that has a rate or was throttled."""

    def __init__(self) -> None:
        self._paces: dict[RateKey, _Pace] = {}
        self._waiting: dict[Letter, _Pace] = {}
        self._busy: dict[_Pace, None] = {}  # those with a line, so that idle keys take no time

    def admits(self, letter: Letter, key: RateKey, rate: TaskRate, now_ms: int) -> bool:
        """Gives the task a slot, or else keeps it in the line of its key."""
        if rate.limit is None and key not in self._paces:
            return True
        pace = self._pace(key, rate, now_ms)
        if now_ms < pace.due_ms() or next(iter(pace.line), letter) is not letter or pace.has_expired(letter, now_ms):
            pace.line[letter] = self._busy[pace] = None
            self._waiting[letter] = pace
            return False
        pace.take_slot(now_ms)
        self.remove(letter)
        return True

    def _pace(self, key: RateKey, rate: TaskRate, now_ms: int) -> _Pace:
        if key not in self._paces or self._paces[key].is_idle(now_ms):
            self._paces[key] = _Pace(rate)
        elif self._paces[key].rate != rate:
            self._paces[key].adopt(rate, now_ms)
        return self._paces[key]

    def throttled(self, key: RateKey, rate: TaskRate, pause_ms: int, began_ms: int, now_ms: int) -> None:
        self._pace(key, rate, now_ms).throttled(pause_ms, began_ms, now_ms)

    def passed(self, key: RateKey) -> None:
        """An attempt has ended, and was not throttled."""
        if key in self._paces:
            self._paces[key].refused_for_ms = None

    def remove(self, letter: Letter) -> None:
        if pace := self._waiting.pop(letter, None):
            del pace.line[letter]
            if not pace.line:
                del self._busy[pace]

    def release_all(self) -> list[Letter]:
        """Empties the lines, and returns their tasks in order."""
        released = list(self._waiting)
        for letter in released:
            self.remove(letter)
        return released

    def firsts(self) -> dict[Letter, int]:
        """The first task of each line, and when it may begin."""
        return {next(iter(pace.line)): pace.due_ms() for pace in self._busy}

    def expired(self, now_ms: int) -> list[tuple[Letter, TaskRate]]:
        """The tasks that have waited, while their key was throttled without a break, for as long as they may."""
        return [(letter, pace.rate) for pace in self._busy
                for letter in takewhile(lambda each: pace.has_expired(each, now_ms), pace.line)]
