"""The Python actors of DrillIT. A payment uses each part of an actor: state, entries, message, reminder and task."""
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


class Wallet(holdfast.Actor, type="wallet"):
    euros: int = 0
    payments: int = 0
    receipts: int = 0
    thanks: int = 0
    lines: holdfast.Entries[int, int]

    def top_up(self, kiosk: str, euros: int) -> int:
        self.euros += euros
        self.lines[self.payments] = euros
        self.payments += 1
        self.send(Kiosk, kiosk).take(euros)
        self.task(print_receipt, then=self.printed)(euros)
        self.remind(f"thank-{self.payments}", 1).thank(euros)
        return self.euros

    @holdfast.internal
    def printed(self, euros: int) -> None:
        self.receipts += euros

    @holdfast.internal
    def thank(self, euros: int) -> None:
        self.thanks += euros

    @holdfast.reads
    def sums(self) -> list[int]:
        """In euros. All four are equal when nothing is under way."""
        return [self.euros, sum(self.lines.values()), self.receipts, self.thanks]
