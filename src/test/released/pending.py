#!/usr/bin/env python3
"""Leaves work undone in a host, or checks that it gets done: messages and reminders of actors, and queues on disk.

pending.py write|check BRIDGE KEYFILE

The host has the actor Postman, and the settings of small.json if it writes. Version 0.3 and later ones wrote this, so
this file only grows, as values.py does.
"""
import sys
import time

from values import bridge

WAIT_MS = 60_000
POSTMEN = ["postman/%d" % n for n in range(8)]
LETTERS = 3
BOX = "{released}box"
QUEUES = {"released_long": "fifo", "{first}long": "fifo", "{second}long": "lifo"}  # tags spread them over partitions
ITEMS = ["item %d of a long queue" % n for n in range(500)]


def write(call):
    call("", "create", "queue", BOX, {"maxsize": 1})
    call(BOX, "put", "no letter fits")
    for postman in POSTMEN:
        call(postman, "post", BOX, LETTERS)
    for name, kind in QUEUES.items():
        call("", "create", "queue", name, {"kind": kind})
        for first in range(0, len(ITEMS), 100):
            call(name, "put_many", ITEMS[first:first + 100])
        end = time.monotonic() + WAIT_MS / 1000
        while not call(name, "describe").get("items_on_disk"):
            assert time.monotonic() < end, name + " does not go to disk"


def check(call):
    assert call(BOX, "get", 0) == "no letter fits"
    letters = [call(BOX, "get", WAIT_MS) for letter in range(LETTERS * len(POSTMEN))]
    for postman in POSTMEN:
        key = postman.split("/")[1]
        assert [number for sender, number in letters if sender == key] == list(range(LETTERS)), letters
        assert call(postman, "retires") == "2100-01-01T00:00:00Z", postman
    for postman, before in [(postman, call(postman, "rounds")) for postman in POSTMEN]:
        end = time.monotonic() + WAIT_MS / 1000
        while True:
            number = call(postman, "facts", 0)["next"]
            if call(postman, "rounds") > before:
                break
            assert time.monotonic() < end, "the reminder of " + postman + " does not come"
            call(postman, "facts", number, 1, WAIT_MS)
    assert call(BOX, "drain") == [], "a letter has come twice"
    for name, kind in QUEUES.items():
        items = []
        while some := call(name, "drain", 200):
            items += some
        assert items == (ITEMS if kind == "fifo" else ITEMS[::-1]), name


if __name__ == "__main__":
    what, bridge_address, key_file = sys.argv[1:]
    with open(key_file, "rb") as file:
        {"write": write, "check": check}[what](bridge(bridge_address, file.read().strip()))
    print("all work is", "done" if what == "check" else "pending")
