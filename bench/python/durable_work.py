"""The class of work.py as a durable actor."""
import holdfast

import work


class Account(holdfast.Actor, type="account"):
    """Each of its methods changes the state, so each call waits for the journal."""

    balance: int = 0

    def add(self, amount: int) -> int:
        self.balance += amount
        return self.balance

    def compute(self) -> None:
        work.Account().compute()
        self.balance += 1
