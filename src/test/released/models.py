#!/usr/bin/env python3
"""Stores or checks a Python actor that has pydantic models in its state and its entries.

models.py write|check BRIDGE KEYFILE

It needs the Python client and pydantic. Version 0.4 and later ones wrote this, so this file only grows.
"""
import sys
from datetime import date, timedelta
from decimal import Decimal
from typing import Optional

import holdfast
import pydantic


class Line(pydantic.BaseModel):
    item: str
    price: Decimal


class Bill(pydantic.BaseModel):
    order_id: int = pydantic.Field(alias="orderId")
    day: date
    term: timedelta
    lines: list[Line]


class Ledger(holdfast.Actor, type="ledger"):
    bills: holdfast.Entries[int, Bill]
    latest: Optional[Bill] = None

    def add(self, number: int) -> None:
        self.bills[number] = bill(number)
        self.latest = bill(number)

    @holdfast.reads
    def show(self) -> str:
        return repr([self.latest, *self.bills.values()])


def bill(number: int) -> Bill:
    return Bill(orderId=number, day=date(2026, 1, 31), term=timedelta(seconds=31),
                lines=[Line(item="tea", price=Decimal("2.50"))])


if __name__ == "__main__":
    what, bridge_address, key_file = sys.argv[1:]
    with open(key_file, "rb") as file, holdfast.Manager(bridge_address, file.read().strip()) as manager:
        manager.run_actors(Ledger)
        ledger = manager.actor(Ledger, "shop")
        if what == "write":
            ledger.add(1)
            ledger.add(2)
        assert ledger.show() == repr([bill(2), bill(1), bill(2)]), ledger.show()
    print("all models are", "there" if what == "check" else "written")
