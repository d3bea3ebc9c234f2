"""The twin of IdempotentCallsIT.Purse. As a program, it pays once for each key: purses.py HOST:PORT TYPE KEY…"""
import sys
import time
from pathlib import Path

import holdfast


class Purse(holdfast.Actor, type="python_purse"):
    paid: int = 0

    def pay(self, amount: int, note: str) -> int:
        self.paid += amount
        return self.paid

    def pay_slowly(self, directory: str) -> int:
        """Notes each run in the directory, and returns when the test says so."""
        with open(Path(directory, "runs"), "a") as runs:
            runs.write("x")
        while not Path(directory, "go").exists():
            time.sleep(0.01)
        return self.pay(1, "slowly")


if __name__ == "__main__":
    with holdfast.Manager(sys.argv[1]) as m:
        for key in sys.argv[3:]:
            print(holdfast.idempotent(m.actor(sys.argv[2], "1"), key).pay(20, note="tea"))
