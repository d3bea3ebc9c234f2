"""How often the attempts of a task may begin. A host or the test kit enforces it."""
from typing import Any, Callable, NamedTuple, Optional

from ..times import Span, interval_ms
from .data.hints import signature_of

# The limits of a host.
HIGHEST_RATE, LONGEST_MS = 1_000_000_000, 30 * 86_400_000


class TaskRate(NamedTuple):
    """Tasks of the same `group` share their rate, whichever type of actors has made them. `key` names a parameter."""

    group: str
    limit: Optional[int]
    per_ms: int
    key: Optional[str]
    throttled_ms: int

    def is_declared(self) -> bool:
        return self.limit is not None or self.key is not None

    def offered(self) -> dict[str, Any]:
        return {name: each for name, each in self._asdict().items() if each is not None}


def rate_of(function: Callable[..., Any], name: str, rate: Optional[int], per: Optional[Span], key: Optional[str],
            throttled_for: Span) -> TaskRate:
    """Checks these options of `@holdfast.task`."""
    if rate is not None and (type(rate) is not int or not 0 < rate <= HIGHEST_RATE):
        raise ValueError("the task %s has rate=%r; use a whole number from 1 to %d, and per= for a period other than a "
                         "second" % (name, rate, HIGHEST_RATE))
    if rate is None and per is not None:
        raise ValueError("the task %s has per=%r, but no rate; add rate= with the attempts in that time" % (name, per))
    if key is not None:
        known = [each.name for each in signature_of(function).parameters.values()
                 if each.kind not in (each.VAR_POSITIONAL, each.VAR_KEYWORD)]
        if key not in known:
            raise ValueError("the task %s has key=%r, but no such parameter; %s"
                             % (name, key, "name one of these: " + ", ".join(known) if known else "add it"))
    return TaskRate("%.200s.%s" % (getattr(function, "__module__", ""), name), rate,
                    _checked_ms(name, "per", 1 if per is None else per), key,
                    _checked_ms(name, "throttled_for", throttled_for))


def _checked_ms(task: str, option: str, time: Span) -> int:
    ms = interval_ms(time) or 0
    if not 0 < ms <= LONGEST_MS:
        raise ValueError("the task %s has %s=%r; use a time from 0.001 s to 30 days" % (task, option, time))
    return ms
