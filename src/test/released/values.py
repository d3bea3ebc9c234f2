#!/usr/bin/env python3
"""Writes values of every kind to the declared objects of a host, or checks them.

values.py write|check BRIDGE PYTHON KEYFILE

A released version wrote them; every later one must find them. So this file only grows, and only by values that all
released versions have. It needs nothing but Python's standard library.
"""
import base64
import datetime
import decimal
import fractions
import hashlib
import hmac
import json
import os
import socket
import struct
import sys
import uuid
from datetime import date, time, timedelta, timezone
from multiprocessing.managers import DictProxy, ListProxy, SyncManager

DAY = date(2026, 1, 2)
VALUES = [
    DAY, time(12, 30), time(12, 30, tzinfo=timezone.utc), timedelta(days=-1, seconds=5, microseconds=7),
    timezone.utc, timezone(timedelta(hours=2)), timezone(timedelta(hours=-5), "here"),
    datetime.datetime(2026, 1, 2, 3, 4, 5, 6), datetime.datetime(2026, 1, 2, tzinfo=timezone(timedelta(hours=1))),
    datetime.datetime(2026, 10, 25, 2, 30, fold=1), uuid.UUID(int=5), uuid.UUID(int=2 ** 127 + 1),
    decimal.Decimal("1.50"), fractions.Fraction(1, 3), (DAY, (time(1), 7)), frozenset([DAY, timedelta(1)]),
    None, True, 7, 2 ** 80, 2.5, float("inf"), 1j, "text", "\ud800", b"bytes", (), range(3), int, len,
]
NESTED = {"days": [DAY, {DAY: {DAY, uuid.UUID(int=5)}}], DAY: (DAY, [timezone.utc]), "ordered": [[], {}, set()]}


def python(address, key):
    host, port = address.rsplit(":", 1)
    SyncManager.register("released_dict", proxytype=DictProxy)
    SyncManager.register("released_list", proxytype=ListProxy)
    SyncManager.register("released_set")
    SyncManager.register("released_queue")
    SyncManager.register("released_value")
    manager = SyncManager(address=(host, int(port)), authkey=key)
    manager.connect()
    return manager


def write(manager, call):
    manager.released_dict().update({value: place for place, value in enumerate(VALUES)})
    manager.released_list().extend(VALUES)
    for value in VALUES:
        manager.released_set().add(value)
        manager.released_queue().put((value, [value]))
    manager.released_value().set(NESTED)
    call("released_counter", "add", 41)
    call("released_event", "set")
    call("released_latch", "count_down")
    call("released_semaphore", "release")
    call("released_topic", "publish", {"n": 7})
    call("released_namespace", "set", "day", "Friday")
    call("released_array", "extend", [1, 2, 3])
    for name in "lock", "rlock", "condition":
        call("released_" + name, "acquire")


def check(manager, call):
    entries = manager.released_dict()
    for place, value in enumerate(VALUES):
        assert value in entries and entries.get(value) == place, value
    assert list(entries.keys()) == VALUES, entries.keys()
    entries.update({value: place for place, value in enumerate(VALUES)})
    assert len(entries) == len(VALUES), entries.keys()
    items = manager.released_list()
    assert list(items) == VALUES
    for place, value in enumerate(VALUES):
        assert items.index(value) == place and items.count(value) == 1, value
    members = manager.released_set()
    for value in VALUES:
        members.add(value)
        value = (value, [value])
        assert manager.released_queue().get(True, 10) == value, value
    assert call("released_set", "length") == len(VALUES)
    assert manager.released_value().get() == NESTED, manager.released_value().get()
    assert call("released_counter", "get") == 41
    assert call("released_event", "is_set") is True
    assert call("released_latch", "count") == 1
    assert call("released_semaphore", "available") == 3
    assert call("released_topic", "range") == {"oldest": 1, "next": 2}
    assert call("released_namespace", "get", "day") == "Friday"
    assert call("released_array", "tolist") == [1, 2, 3]
    for name in "lock", "rlock", "condition":
        assert call("released_" + name, "locked") is True, name


def bridge(address, key):
    host, port = address.rsplit(":", 1)
    stream = socket.create_connection((host, int(port))).makefile("rwb")

    def request(to, body):
        frame = json.dumps({"type": "send", "address": to, "replyAddress": "r", "body": body}).encode()
        stream.write(struct.pack(">I", len(frame)) + frame)
        stream.flush()
        answer = json.loads(stream.read(struct.unpack(">I", stream.read(4))[0]))
        if answer["type"] == "err":
            raise RuntimeError(answer)
        return answer["body"]

    challenge = base64.b64decode(request("holdfast.auth", {"op": "hello"})["challenge"])
    nonce = os.urandom(32)
    proof = hmac.new(key, b"holdfast client 1" + challenge + nonce, hashlib.sha256).digest()
    request("holdfast.auth", {"op": "prove", "lease": 600_000, "proof": base64.b64encode(proof).decode(),
                              "nonce": base64.b64encode(nonce).decode()})
    return lambda name, operation, *arguments, **fields: request(
        "holdfast.object." + name if name else "holdfast.objects",
        {"op": operation, "args": list(arguments), **fields})["result"]


if __name__ == "__main__":
    what, bridge_address, python_address, key_file = sys.argv[1:]
    with open(key_file, "rb") as file:
        shared = file.read().strip()
    {"write": write, "check": check}[what](python(python_address, shared), bridge(bridge_address, shared))
    print("all", len(VALUES), "values are there" if what == "check" else "values are written")
