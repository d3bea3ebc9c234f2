"""An index serves the states and the readers of other versions, if the conversions must keep its fields."""
import dataclasses
import time
import unittest
from decimal import Decimal
from typing import Any, Optional

import holdfast
from holdfast import Actor, ActorKit, search
from holdfast.actor_names import defined

from .host import starts_hosts


@dataclasses.dataclass
class Address:
    city: str


class Euros(Actor, type="tab", indexes=[("to.city", "placed")]):
    to: Optional[Address] = None
    placed: Decimal = Decimal(0)
    total: int = 0

    def fill(self) -> None:
        self.to, self.placed = Address(["Rom", "Ulm"][int(self.key) % 2]), Decimal(self.key)
        self.total += 100 ** (self._version - 1)


class Cents(Euros, type="tab", version=2, unchanged_fields=["to.city", "placed"]):
    @classmethod
    def upgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        return {**state, "total": state["total"] * 100, "placed": Decimal(state["placed"]) + Decimal("0.0")}

    @classmethod
    def downgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        return {**state, "total": state["total"] // 100}


class FalseUpgrade(Cents, type="tab", version=2):
    @classmethod
    def upgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        state["to"]["city"] = "Bonn"
        return state


class Corrected(FalseUpgrade, type="tab", version=2, unchanged_fields={"to.city": 2, "placed": 1}):
    pass


class FalseDowngrade(Cents, type="tab", version=2):
    @classmethod
    def downgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        return {**state, "placed": "-1"}


del defined["tab"]  # or other tests' private hosts would run it


class KitTest(unittest.TestCase):
    def setUp(self) -> None:
        self.kit = ActorKit(Euros, "1")
        self.kit.actor.fill()

    def test_preflight_finds_a_false_claim(self) -> None:
        self.assertEqual([False, False, True, True], ["unchanged_fields" in str(self.kit.preflight(kind).lines)
                                                      for kind in (Cents, Corrected, FalseUpgrade, FalseDowngrade)])

    def test_nobody_sees_or_stores_a_value_that_contradicts_the_index(self) -> None:
        kit = self.kit.restart(FalseUpgrade)
        for use in kit.actor.fill, kit.migrate, search(kit, FalseUpgrade, "to.city=Bonn").count:
            self.assertRaisesRegex(Exception, "changes 'to.city'", use)
        self.assertRaises(holdfast.Unavailable, search(kit, FalseUpgrade, "to.city=Bonn").count)
        kit.restart(Cents).migrate()
        self.assertRaisesRegex(Exception, "unchanged_fields", kit.restart(FalseDowngrade).migrate, to=1)

    def test_a_malformed_declaration_is_refused(self) -> None:
        self.addCleanup(defined.pop, "tab", None)
        for given, says in ("placed", "a list"), (["x"] * 33, "32"), (["plcaed"], "plcaed"), ({"placed": 3}, "1 to 2"):
            with self.assertRaisesRegex(TypeError, says):
                self.kit.restart(type("Wrong", (Cents,), {}, type="tab", version=2, unchanged_fields=given))


@starts_hosts
class HostTest(unittest.TestCase):
    def test_a_page_of_either_version_reads_one_state_more_than_it_has(self) -> None:
        with holdfast.Manager() as m, holdfast.Manager(m.address, authkey=m._host.key) as caller:
            m.run_actors(Euros)
            for key in range(12):
                caller.actor("tab", str(key)).fill()
            m.run_actors(Cents)
            caller.actor("tab", "11").fill()
            for kind, unit in (Euros, 1), (Cents, 100):
                latest = search(caller, kind, "to.city=Ulm").order_by("-placed")
                deadline = time.monotonic() + 90
                while not (page := latest.page(2)).index and time.monotonic() < deadline:
                    time.sleep(0.02)  # the index is being built
                self.assertEqual((3, [2 * unit, unit]), (page.read, [each.state.total for each in page.states]))
            m.run_actors(FalseDowngrade)
            self.assertRaisesRegex(TypeError, "changes 'placed'", caller.state, Euros, "11")
