"""What kit.preflight() finds beside the changes of fields, whose cases Java's ChangeReportTest has."""
import unittest
from functools import partial
from typing import Annotated

import holdfast
from holdfast import ActorKit, Entries, Formerly
from holdfast.actor_names import defined, defined_tasks


class KitPreflightTest(unittest.TestCase):
    def setUp(self) -> None:
        @holdfast.task(name="pay_out")
        def pay(cents: int) -> str:
            raise SystemExit

        class Till(holdfast.Actor, type="checked_till", version=2):
            notes: Entries[int, str]

            def refund(self, cents: int) -> None:
                self.notes[cents] = "refund"
                self.task(pay, then=partial(self.paid, cents))(cents)

            @holdfast.internal(False)
            def paid(self, cents: int, receipt: str) -> None:
                raise SystemExit

        self.addCleanup(defined.pop, "checked_till")  # or a private manager would run them
        self.addCleanup(defined_tasks.pop, "pay_out")
        self.running, self.kit = Till, ActorKit(Till, 1)
        self.kit.actor.refund(500)

    def test_the_running_class_is_clean(self) -> None:
        report = self.kit.preflight(self.running)
        self.assertTrue(report.is_clean(), str(report))
        self.assertEqual("checked_till: 1 state, 1 entry, 1 continuation and 1 task fit", report.lines[0])

    def test_tasks_and_continuations_keep_their_numbers(self) -> None:
        del defined_tasks["pay_out"]

        @holdfast.task(name="pay_out")
        def pay(mills: Annotated[int, Formerly("cents")]) -> str:
            raise SystemExit

        class Till(holdfast.Actor, type="checked_till", version=2):
            notes: Entries[int, str]

            @holdfast.internal(False)
            def paid(self, mills: Annotated[int, Formerly("cents")], receipt: str) -> None:
                raise SystemExit

        self.assertEqual((0, 2), self.kit.preflight(Till)[:2])
        self.assertTrue(self.kit.preflight(
            Till, accept=["checked_till.pay_out.mills@2", "checked_till.paid.mills@2"]).is_clean())

    def test_what_would_be_declined_is_a_problem(self) -> None:
        class Till(holdfast.Actor, type="checked_till"):
            notes: Entries[str, str]

        self.assertRegex(str(self.kit.preflight(Till)),
                         "--to 1.*\n.*stored as numbers.*\n.*'paid' is gone.*\nFound 3 problems.")
