"""Times: seconds or Python's own types in a program, whole milliseconds at the host."""
import re
import time
from datetime import date, datetime, timedelta
from decimal import Decimal
from types import CoroutineType
from typing import Any, Optional, Union, overload

Span = Union[float, timedelta]  # a number is in seconds
Time = Union[float, timedelta, date]  # a datetime means the time until then; without a zone it is local

_MS = timedelta(milliseconds=1)
# How hosts refuse a time, and the same for a program. A group of digits is a time. Each pattern has enough of their
# words that no name or key of a user is taken for it.
_REFUSALS = (
    (r"'(\w+)_ms' is (\d+) to (\d+)(?: milliseconds)?(, or 0 [\w ]+|), not (-?\d+)",
     "'%s' is %s to %s seconds%s, not %s"),
    (r"'time_ms' is in milliseconds since 1970, at most (\d+), not (-?\d+)",
     "'time' is a datetime, a timedelta from now, or seconds since 1970, above 0 and at most %s, not %s"),
    (r"'(?:wait|timeout_ms)' takes null \(for ever\), 0 \(not at all\) or milliseconds, not (-?\d+)",
     "'timeout' takes None (for ever), 0 (not at all) or seconds, not %s"),
    (r"the lease of a session must be 0 to (\d+) ms, not (-?\d+)",
     "the lease of a session is 0 to %s seconds, not %s"),
    (r'"(lease|idle)" must be a number of milliseconds', "'%s' must be a number of seconds"),
    (r"permits in (\d+) ms, so nobody", "permits in %s s, so nobody"),
    (r"'if_taken' and 'keep_key_ms'", "'if_taken' and 'keep_key'"))


@overload
def in_ms(seconds: None) -> None: ...


@overload
def in_ms(seconds: Time) -> int: ...


def in_ms(seconds: Any) -> Optional[int]:
    """None, for ever, stays None. Rounds up, so that a short time is not none at all."""
    if seconds is None:
        return None
    if isinstance(seconds, timedelta):
        return -(-seconds // _MS)
    if isinstance(seconds, date):
        seconds = max(0.0, _timestamp(seconds) - time.time())
    try:
        return -int(-seconds * 1000 // 1)
    except TypeError:
        raise TypeError("a time is a number of seconds, a timedelta or a datetime, not %s"
                        % type(seconds).__name__) from None


def interval_ms(seconds: Optional[Span]) -> Optional[int]:
    """A time that repeats."""
    if isinstance(seconds, date):
        raise TypeError("an interval is a number of seconds or a timedelta, not %s" % type(seconds).__name__)
    return in_ms(seconds)


def moment_ms(moment: Time) -> int:
    """Since 1970, as a number is. A timedelta counts from now."""
    if isinstance(moment, timedelta):
        return in_ms(time.time() + moment.total_seconds())
    return round(_timestamp(moment) * 1000) if isinstance(moment, date) else in_ms(moment)


def past_ms(moment: Time) -> int:
    """Like moment_ms, but a timedelta counts back from now."""
    return moment_ms(-abs(moment) if isinstance(moment, timedelta) else moment)


def _timestamp(day: date) -> float:
    return (day if isinstance(day, datetime) else datetime(day.year, day.month, day.day)).timestamp()


@overload
def in_seconds(seconds: None) -> None: ...


@overload
def in_seconds(seconds: Time) -> float: ...


def in_seconds(seconds: Optional[Time]) -> Optional[float]:
    """For a time that the program itself measures."""
    return in_ms(seconds) / 1000 if isinstance(seconds, (timedelta, date)) else seconds


def host_wait(given: Time) -> float:
    """The option wait_for_host, in seconds."""
    seconds = in_seconds(given)
    if isinstance(seconds, bool) or not isinstance(seconds, (int, float)) or not seconds >= 0:
        raise ValueError("wait_for_host is a number of seconds from 0, or math.inf to wait for ever, not %r" % (given,))
    return seconds


def from_ms(result: Any) -> Any:
    """A result that is a time, in seconds. It may be still to come: from a task, a pipeline or a batch."""
    if result is None or isinstance(result, int):
        return None if result is None else result / 1000
    if isinstance(result, CoroutineType):
        return _awaited(result)
    result._is_time = True
    return result


async def _awaited(result: Any) -> Any:
    return from_ms(await result)


def in_own_units(refusal: str) -> str:
    """A host speaks of milliseconds, and of its names for parameters. A program has given seconds."""
    for pattern, own in _REFUSALS:
        if found := re.search(pattern, refusal):
            parts = tuple(format(Decimal(each + "e-3"), "f").rstrip("0").rstrip(".") if each.lstrip("-").isdecimal()
                          else each for each in found.groups())
            return refusal[:found.start()] + own % parts + refusal[found.end():]
    return refusal


def wait_of(block: bool, timeout: Optional[Time]) -> Optional[int]:
    """How long a queue waits, as Python says it."""
    if not block:
        return 0
    if timeout is not None and in_seconds(timeout) < 0:
        raise ValueError("'timeout' must be a non-negative number")
    return in_ms(timeout)


def patience_of(blocking: bool, timeout: Optional[Time]) -> Optional[int]:
    """How long a lock waits, as Python says it: -1 is for ever."""
    if not blocking:
        if timeout is not None and timeout != -1:
            raise ValueError("can't specify a timeout for a non-blocking call")
        return 0
    return None if timeout is None or timeout == -1 else max(0, in_ms(timeout))
