"""The dicts that some operations return. Times in them are in milliseconds."""
from typing import Any, List, Optional, TypedDict


class Hold(TypedDict):
    """What a caller has of a lock. `token` is greater than that of each earlier holder."""

    token: int
    lease_ms: int
    waited_ms: int


class Delivery(TypedDict):
    """An item that a queue has lent. `count` says how often it was given out."""

    id: int
    item: Any
    count: int
    lease_ms: int


class _WithError(TypedDict, total=False):
    error: str


class DeadLetter(_WithError):
    """An item that was given out too often, or given up. `reason` says how its last lease ended. It has an `error` only
    if `fail` was given one."""

    id: int
    item: Any
    count: int
    reason: str


class QueuedJob(TypedDict):
    """An item of a queue. `state` is waiting, delayed, leased or dead; `left_ms` is the rest of its delay or lease."""

    id: int
    item: Any
    state: str
    key: Optional[str]
    group: Optional[str]
    count: int
    left_ms: Optional[int]
    error: Optional[str]


class Attempt(TypedDict):
    """What a limiter answers at once. Without the permits, `retry_after_ms` says when to come back."""

    acquired: bool
    retry_after_ms: int


class Messages(TypedDict):
    """Messages of a topic. `first` is the number of the first; read on from `next`."""

    first: int
    messages: List[Any]
    next: int


class MessageRange(TypedDict):
    """The oldest message that a topic keeps, and the number that the next will get."""

    oldest: int
    next: int


class Created(TypedDict):
    """An object that a host has found or made."""

    name: str
    type: str
    incarnation: int
    created: bool


class ObjectCall(TypedDict):
    """A call that a schedule makes, such as {"object": "jobs", "op": "put", "args": ["report"]}."""

    object: str
    op: str
    args: Any


class ScheduledJob(TypedDict):
    """A job of a schedule. `next_ms` and `last_ms` are in milliseconds since 1970."""

    name: str
    call: ObjectCall
    when: str
    next_ms: Optional[int]
    running: bool
    runs: int
    last_ms: Optional[int]
    error: Optional[str]
    paused: bool
    time_limit_ms: int
