#!/usr/bin/env python3
"""Stores or checks what log protocol 6 has added, and the state of a plain class.

couriers.py write BRIDGE KEYFILE LOG...
couriers.py check BRIDGE KEYFILE

The hosts have the classes of Courier.java, and write these logs. Version 0.7 wrote this, so this file only grows.
"""
import sys
from pathlib import Path
from typing import List

from clerks import Call, await_value
from dead_letters import fail, require
from values import bridge

KEYS = ["ann", "bob", "cy", "di"]
UNLIMITED = "released_unlimited"


def write(call: Call, logs: List[str]) -> None:
    call("depot", "store", "tea")
    call("depot", "store", "cake")
    for key in KEYS:
        call("courier/" + key, "begin")

    def throttled_twice(key: str) -> bool:  # the first attempt is in the journal by then
        return sum(Path(log).read_text().count("the gate has throttled " + key) for log in logs) >= 2

    await_value(lambda: all(map(throttled_twice, KEYS)), True)
    call("", "set_paused", "courier/", True)
    call("", "create", "queue", UNLIMITED)
    fail(call, UNLIMITED, range(1_200))


def check(call: Call) -> None:
    assert call("depot", "store", "jam") == ["tea", "cake", "jam"]
    fail(call, UNLIMITED, range(1_200, 1_300))
    require(call, UNLIMITED, range(1_300))

    def statuses() -> List[str]:
        return [call("courier/" + key, "status") for key in KEYS]

    assert statuses() == ["at the gate"] * len(KEYS)
    assert [pause["name"] for pause in call("", "set_paused", "all", False)] == ["courier/"]
    call("", "set_paused", "courier/", False)
    await_value(statuses, [key + " has passed" for key in KEYS])


if __name__ == "__main__":
    what, bridge_address, key_file, *log_files = sys.argv[1:]
    caller = bridge(bridge_address, Path(key_file).read_bytes().strip())
    if what == "write":
        write(caller, log_files)
    else:
        check(caller)
    print("all work is", "done" if what == "check" else "pending")
