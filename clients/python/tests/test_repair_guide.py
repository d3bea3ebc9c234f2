"""The correcting method of docs/history.md, in Python."""
import os
import subprocess
import sys
import unittest

from .actor_programs import RENTAL, REPAIR
from .host import PACKAGES, starts_hosts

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
        faulty = RENTAL.replace("500  # was 5000", '500 if self.key == "9" else 5000')
        self.assertNotEqual(RENTAL, faulty)
        ended = subprocess.run([sys.executable, "-c", faulty + FLUSH + DAMAGE + REPAIR + CHECK], capture_output=True,
                               text=True, timeout=240, env=dict(os.environ, PYTHONPATH=PACKAGES))
        self.assertEqual(["[500, 500, 500]", "1500"], ended.stdout.splitlines(), ended.stderr)
