"""The correcting operation of docs/history.md."""
import os
import pathlib
import re
import subprocess
import sys
import unittest

from .host import PACKAGES, starts_hosts

GUIDE = pathlib.Path(__file__).resolve().parents[3] / "docs" / "history.md"
DAMAGE = """
class Account(holdfast.Actor, type="account"):
    charges: list[int] = []

    def charge(self, cents: int) -> None:
        self.charges.append(cents)

m = holdfast.Manager()
m.actor(Account, "bo").charge(0)  # offers the class
for key in "789":
    m.actor(Rental, key).start("ann")
for key in "779":
    m.actor(Rental, key).correct_price()
"""
CHECK = """
print([rental.cents for _, rental in m.states(Rental, where=[("cents", ">", 0)])])
for key in "789":
    m.actor(Rental, key).flush()
print(sum(m.until(Account, "ann", lambda account: account.charges.count(0) == 3, timeout=60).charges))
"""
FLUSH = """
    def flush(self) -> None:  # arrives after the earlier messages of this rental
        self.send("account", self.customer).charge(0)
"""


@starts_hosts
class RepairGuideTest(unittest.TestCase):
    def test_each_damaged_rental_is_refunded_once(self) -> None:
        rental, repair = re.findall(r"^```python\n(.*?)^```", GUIDE.read_text(encoding="utf-8"), re.M | re.S)
        faulty = rental.replace("500  # was 5000", '500 if self.key == "9" else 5000')
        self.assertNotEqual(rental, faulty)
        connect, loop = repair.split("\n", 1)
        self.assertIn("holdfast.Manager(", connect)
        ended = subprocess.run([sys.executable, "-c", faulty + FLUSH + DAMAGE + loop + CHECK], capture_output=True,
                               text=True, timeout=240, env=dict(os.environ, PYTHONPATH=PACKAGES))
        self.assertEqual(["[500, 500, 500]", "1500"], ended.stdout.splitlines(), ended.stderr)
