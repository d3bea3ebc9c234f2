"""What a kit shows and reports when a class gets a new version. Java has KitUpgradesTest and DeployPageTest."""
import re
from datetime import timedelta
from typing import Any
from unittest import mock

import holdfast

from .actor_programs import FIRST_RELEASE
from .deployments import DeployingCase

IN_EUROS = """
@holdfast.task
def collect(amount: int) -> None: ...

class Dues(holdfast.Actor, type="dues", version=1):
    amount: int = 0
    months: holdfast.Entries[str, int]

    @holdfast.internal(False)
    def due(self, amount: int) -> None:
        assert self.key != "left"
        self.amount += amount
        self.months["may"] = amount

    def plan(self, amount: int) -> None:
        self.remind("due", 86_400).due(amount=amount)
        self.send(Dues, "left").due(amount)
        self.send(Dues, "away").due(amount)
        self.request(Dues, "away", then=partial(self.due, amount)).due(amount)
        self.task(collect)(amount)
"""
IN_CENTS = IN_EUROS.replace("version=1", "version=2") + """
    months = holdfast.Entries.upgrade_with(lambda version, euros: 100 * euros)

    @classmethod
    def upgrade(cls, version, state):
        return {"amount": 100 * state["amount"]}
"""


class KitUpgradesTest(DeployingCase):
    def in_euros(self) -> Any:
        kit = holdfast.ActorKit(self.load(IN_EUROS).Dues, 1)
        kit.actor.due(30)
        return kit

    def test_every_reader_sees_the_upgrade_and_stores_nothing(self) -> None:
        kit, second = self.in_euros(), self.load(IN_CENTS).Dues
        search = holdfast.search(kit.restart(second), second, {"amount": 3_000})
        self.assertEqual([3_000] * 5, [kit.state.amount, kit.state.months["may"], kit.state_of(second, 1).amount,
                                       search.totals("amount").sums["amount"], *(each.amount for _, each in search)])
        self.assertEqual(30, kit.restart(self.load(IN_EUROS).Dues).state.amount)

    def test_each_kind_of_waiting_call_gets_a_caution_about_its_numbers(self) -> None:
        kit = self.in_euros()
        kit.stub("dues/away", mock.Mock(side_effect=holdfast.Unavailable("away")))
        kit.actor.plan(120)
        second = self.load(IN_CENTS).Dues
        report = kit.preflight(second)
        self.assertCountEqual(["1 reminder", "2 messages", "1 failed message", "1 continuation", "1 task"],
                              re.findall("caution: (.*) may be misread", str(report)))
        self.assertEqual((False, 5), (report.is_clean(), report.cautions))
        self.assertEqual(0, kit.preflight(second, accept=["dues.due@2", "dues.collect@2"]).cautions)

    def test_an_operation_that_came_with_the_new_unit_gets_no_caution(self) -> None:
        kit, second = self.in_euros(), self.load(re.sub(r"\bdue\b", "due_cents", IN_CENTS)).Dues
        kit.restart(second).other(second, 2).plan(12_000)
        self.assertRegex(str(kit.preflight(second, accept=["dues.collect@2"])),
                         "(?s)1 reminder.*30 -> 3000.*problems.$")

    def test_each_of_the_two_releases_of_the_guide_can_be_rolled_back(self) -> None:
        source = FIRST_RELEASE
        before, adds, uses = (self.load("from datetime import timedelta", each).Subscription for each in (
            source.replace("charge_cents", "_charge_cents"), source,
            re.sub(r"self.remind.*\s+# Release 2: ", "", source)))
        for old, new, problems, cents in (before, adds, 0, 1_200), (adds, uses, 0, 1_250), (before, uses, 1, 0):
            kit = holdfast.ActorKit(old, 1).restart(new)
            kit.actor.renew()
            self.assertEqual(problems, kit.preflight(old).problems)
            self.assertEqual(cents, kit.restart(old).advance(timedelta(days=90)).state.cents)
