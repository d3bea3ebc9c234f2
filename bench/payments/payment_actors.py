"""The actors of payments.py in Python. Those in Java are in io.holdfast.bench.payments."""
from dataclasses import dataclass

import holdfast


@dataclass
class Line:
    merchant: str
    cents: int
    note: str


class Merchant(holdfast.Actor, type="merchant"):
    cents: int = 0

    def credit(self, cents: int) -> None:
        self.cents += cents


class Account(holdfast.Actor, type="account"):
    spent: int = 0
    lines: int = 0
    ledger: holdfast.Entries[int, Line]

    def pay(self, merchant: str, cents: int, note: str) -> int:
        self.spent += cents
        self.lines += 1
        self.ledger[self.lines] = Line(merchant, cents, note)
        self.send(Merchant, merchant).credit(cents)
        return self.spent
