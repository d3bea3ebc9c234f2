#!/usr/bin/env python3
"""Overflows the dead letters of two queues, or checks that they have the same letters and limits as before.

dead_letters.py write|check BRIDGE KEYFILE

Version 0.6 wrote this, when a queue kept 1,000 dead letters by default. This file only grows, as values.py does.
"""
import sys
from typing import Any, Callable

from values import bridge

Call = Callable[..., Any]
BY_DEFAULT = "released_overflowed"
LIMITED = "{first}limited"


def fail(call: Call, queue: str, jobs: range) -> None:
    for first in range(0, len(jobs), 100):
        call(queue, "put_many", list(jobs[first:first + 100]))
        call(queue, "batch", [{"op": "fail", "args": [job["id"], "job %d failed" % job["item"], False]}
                              for job in call(queue, "lease_many", 100)])


def require(call: Call, queue: str, jobs: range) -> None:
    letters = [(letter["item"], letter["error"]) for letter in call(queue, "dead_letters", 1, 10_000)]
    assert letters == [(job, "job %d failed" % job) for job in jobs], (queue, len(letters), letters[0])
    assert call(queue, "describe")["dead_letters_dropped"] == jobs[0], queue


def write(call: Call) -> None:
    call("", "create", "queue", BY_DEFAULT)
    call(BY_DEFAULT, "change_options", {"max_dead_letters": 1_000})  # changes nothing in 0.6
    call("", "create", "queue", LIMITED, {"max_dead_letters": 5})
    fail(call, BY_DEFAULT, range(1_200))
    fail(call, LIMITED, range(8))
    require(call, BY_DEFAULT, range(200, 1_200))


def check(call: Call) -> None:
    call("", "create", "queue", BY_DEFAULT)
    require(call, BY_DEFAULT, range(200, 1_200))
    call(BY_DEFAULT, "change_options", {"max_dead_letters": 0})
    call("", "create", "queue", BY_DEFAULT, {"max_dead_letters": 1_000})
    fail(call, BY_DEFAULT, range(1_200, 1_300))
    require(call, BY_DEFAULT, range(200, 1_300))
    fail(call, LIMITED, range(8, 10))
    require(call, LIMITED, range(5, 10))


if __name__ == "__main__":
    what, bridge_address, key_file = sys.argv[1:]
    with open(key_file, "rb") as file:
        {"write": write, "check": check}[what](bridge(bridge_address, file.read().strip()))
    print("all work is", "done" if what == "check" else "pending")
