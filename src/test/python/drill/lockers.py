"""ParcelLocker.java in Python."""
import uuid

import holdfast


@holdfast.task(timeout=5, attempts=1000)
def charge_card(ledger: str, line: str) -> None:
    with open(ledger, "a") as file:
        file.write(line)


class Box(holdfast.Actor, type="box"):
    city: str = ""
    readings: int = 0
    bills: int = 0
    charges: int = 0
    log: holdfast.Entries[int, str]

    def move(self, city: str) -> None:
        self.city = city

    def subscribe(self, seconds: int, ledger: str) -> None:
        self.remind("bill", seconds).bill(ledger)

    def report(self) -> int:
        self.log[self.readings] = "reading"
        self.readings += 1
        return self.readings

    @holdfast.internal
    def bill(self, ledger: str) -> None:
        self.bills += 1
        self.task(charge_card, then=self.charged)(ledger, f"box/{self.key} {uuid.uuid4()}\n")

    @holdfast.internal
    def charged(self, nothing: None) -> None:
        self.charges += 1
