"""The order of PythonActorsIT. The event is an actor in Java."""
import dataclasses
import os
import time
from decimal import Decimal

import holdfast


@dataclasses.dataclass
class Bill:
    order: str
    price: Decimal


@holdfast.task(attempts=1, timeout=600)
def charge(bill: Bill) -> Bill:
    print("CHARGING %s %s %d" % holdfast.TaskAttempt.current(), flush=True)
    while not os.path.exists("bank-answers"):
        time.sleep(0.02)
    return bill


@holdfast.task(attempts=1)
def crash() -> None:
    os._exit(1)


class Order(holdfast.Actor, type="order"):
    bills: list[Bill] = []

    def place(self, event: str) -> None:
        self.request("event", event, then=self.reserved, or_else=self.failed).reserve(self.key)

    def doom(self) -> None:
        self.task(crash, or_else=self.failed)()

    @holdfast.internal
    def reserved(self, bill: Bill) -> None:
        self.task(charge, then=self.charged, or_else=self.failed)(bill)

    @holdfast.internal
    def charged(self, bill: Bill) -> None:
        self.bills.append(bill)
        self.send("event", "gig").audit(self.key)

    @holdfast.internal
    def all_bills(self) -> list[Bill]:
        return self.bills

    @holdfast.internal
    def failed(self, error: Exception) -> None:
        self.send("ended").put("%s: %s" % (type(error).__name__, error))
