"""The second version of wallets_1.py. A wallet stores cents, and a continuation has a new name."""
from typing import Any

import holdfast


@holdfast.task(timeout=5, attempts=1000)
def print_receipt(euros: int) -> int:
    return euros


class Kiosk(holdfast.Actor, type="kiosk"):
    euros: int = 0

    def take(self, euros: int) -> None:
        self.euros += euros

    @holdfast.reads
    def takings(self) -> int:
        return self.euros


class Wallet(holdfast.Actor, type="wallet", version=2):
    cents: int = 0
    payments: int = 0
    receipts: int = 0
    thanks: int = 0
    lines: holdfast.Entries[int, int] = holdfast.Entries.upgrade_with(
        lambda version, euros: euros * 100).downgrade_with(lambda version, cents: cents // 100)

    @classmethod
    def upgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        return {"cents": state.pop("euros") * 100, **state}

    @classmethod
    def downgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        return {"euros": state.pop("cents") // 100, **state}

    def top_up(self, kiosk: str, euros: int) -> int:
        self.cents += euros * 100
        self.lines[self.payments] = euros * 100
        self.payments += 1
        self.send(Kiosk, kiosk).take(euros)
        self.task(print_receipt, then=self.receipted)(euros)
        self.remind(f"thank-{self.payments}", 1).thank(euros)
        return self.cents // 100

    @holdfast.internal
    @holdfast.Formerly("printed")
    def receipted(self, euros: int) -> None:
        self.receipts += euros

    @holdfast.internal
    def thank(self, euros: int) -> None:
        self.thanks += euros

    @holdfast.reads
    def sums(self) -> list[int]:
        """In euros. All four are equal when nothing is under way."""
        return [self.cents // 100, sum(self.lines.values()) // 100, self.receipts, self.thanks]
