"""Stores values that JavaScript has no type for, each with its str(): literals.py ADDRESS KEY"""
import datetime
import decimal
import fractions
import http
import ipaddress
import pathlib
import sys
import types
import uuid

import holdfast

ID = "123e4567-e89b-12d3-a456-426614174000"
LITERALS = [
    uuid.UUID(ID),
    uuid.UUID(int=7, is_safe=uuid.SafeUUID.unsafe),  # as uuid1() makes them
    decimal.Decimal("19.90"),
    decimal.Decimal("1E+3"),
    decimal.Decimal("-Infinity"),
    datetime.date(987, 1, 31),
    datetime.time(9, 30, 15),
]
INSTANCES = [
    each
    for n in (1, 2)
    for each in (pathlib.PurePosixPath(str(n)), fractions.Fraction(n, 3), complex(n, 1), ipaddress.ip_address(n),
                 http.HTTPStatus(200 + n), datetime.time(n, tzinfo=datetime.timezone.utc),
                 types.SimpleNamespace(note='"}\\', big=n * 1e16), types.SimpleNamespace(order={"2": n, "1": n}))
]

with holdfast.Manager(sys.argv[1], authkey=sys.argv[2].encode()) as m:
    m.named("literals").list().extend([[each, str(each)] for each in LITERALS])
    m.named("literals").list().extend([[datetime.timedelta(seconds=90), "PT1M30S"], [datetime.time(9, 30), "09:30"]])
    m.named("instances").list().extend(INSTANCES)
