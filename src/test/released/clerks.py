#!/usr/bin/env python3
"""Stores or checks entries, annotated records, open requests and tasks, and failed messages.

clerks.py write|check BRIDGE KEYFILE

The host has the actor Clerk and its tasks. Version 0.4 and later ones wrote this, so this file only grows.
"""
import sys
import time
from typing import Any, Callable

from values import bridge

Call = Callable[..., Any]
WAIT_SECONDS = 60
KEYS = ["ann", "bob", "cy", "di"]
INVOICES = 100


def invoice(number: int) -> str:
    return f"Invoice[orderId={number}, due=2026-01-31, note=null, term=Term[millis=31000]]"


def await_value(read: Callable[[], object], expected: object) -> None:
    end = time.monotonic() + WAIT_SECONDS
    while (found := read()) != expected:
        assert time.monotonic() < end, (found, expected)
        time.sleep(0.02)


def failed(call: Call, error: str) -> int:
    count, after = 0, ""
    while after is not None:
        page = call("", "failed_messages", "clerk/", after)
        count += sum(error in message["error"] for message in page["messages"])
        after = page["next"]
    return count


def write(call: Call) -> None:
    for kind, name in [("queue", "clerk_answers"), ("queue", "clerk_invoices"), ("list", "clerk_list")]:
        call("", "create", kind, name)
    for key in KEYS:
        call("clerk/" + key, "begin", INVOICES)
    await_value(lambda: (failed(call, "not in list"), failed(call, "jammed")), (len(KEYS), len(KEYS)))


def check(call: Call) -> None:
    assert failed(call, "not in list") == len(KEYS)
    for key in KEYS:
        assert call("clerk/" + key, "invoices") == [invoice(number) for number in range(INVOICES)], key
        item = call("clerk_invoices", "get", WAIT_SECONDS * 1000)
        assert item == {"orderId": 0, "due": "31.01.2026", "term": {"millis": 31}}, item
        call("clerk_list", "append", key)
        call("clerk_answers", "put", "answered")

    def retried(key: str) -> str:  # a task may begin its pause only after the first retry
        call("", "retry_messages", "clerk/" + key)
        return call("clerk/" + key, "summary")

    await_value(lambda: {retried(key) for key in KEYS}, {invoice(0) + " {answered=1, printed 31000=1, started=1}"})
    await_value(lambda: [call("clerk_list", "count", key) for key in KEYS], [0] * len(KEYS))
    assert failed(call, "not in list") == 0


if __name__ == "__main__":
    what, bridge_address, key_file = sys.argv[1:]
    with open(key_file, "rb") as file:
        {"write": write, "check": check}[what](bridge(bridge_address, file.read().strip()))
    print("all work is", "done" if what == "check" else "pending")
