"""A reader gets the values of its own version, whichever version has stored them or runs."""
import asyncio
import unittest
from typing import Annotated

import holdfast
import holdfast.aio
from holdfast import Entries
from holdfast.errors import BadArguments

from .host import starts_hosts


class Tenths(holdfast.Actor, type="meter", version=2):
    battery: int = 0
    town: Annotated[str, holdfast.Formerly("city")] = ""
    readings: Entries[int, int] = Entries.upgrade_with(lambda _, percent: percent * 10)

    @classmethod
    def upgrade(cls, version, state):
        return {**state, "battery": state["battery"] * 10}

    def report(self, percent: int) -> None:
        self.battery = self.readings[0] = percent * 10
        self.town = "Ulm"


class Reversible(Tenths, type="meter", version=2):
    readings: Entries[int, int] = Entries.upgrade_with(lambda _, percent: percent * 10).downgrade_with(
        lambda _, tenths: tenths // 10)

    @classmethod
    def downgrade(cls, version, state):
        return {"battery": state["battery"] // 10, "city": state["town"]}


class OnlyDeclared(holdfast.Actor, type="meter", version=2):
    battery: int = 0
    town: str = ""


class Wider(holdfast.Actor, type="meter"):
    battery: int = 0
    city: str = ""
    tariff: str = "basic"


class Percent(holdfast.Actor, type="meter"):
    battery: int = 0
    city: str = ""
    readings: Entries[int, int]

    def report(self, percent: int) -> None:
        self.battery = self.readings[0] = percent
        self.city = "Ulm"


@starts_hosts
class ReadersTest(unittest.TestCase):
    def assert_sees(self, m, kind, unit, keys):
        low = [("battery", "<", 20 * unit), ("battery", ">", 10 * unit), ("city", "=", "Ulm")]

        async def with_asyncio():
            async with holdfast.aio.Manager(m.address, authkey=self.key) as a:
                return ({key: state.battery async for key, state in a.states(kind, low)},
                        {key: (await a.state(kind, key)).battery for key in keys},
                        {key: (await a.until(kind, key, bool)).battery for key in keys},
                        {key: value for key in keys async for _, value in a.entries(kind, key, "readings")})

        self.assertEqual([dict.fromkeys(keys, 15 * unit)] * 8, [
            {key: state.battery for key, state in m.states(kind, low)},
            {key: m.state(kind, key).battery for key in keys},
            {key: next(m.follow(kind, key)).battery for key in keys},
            {key: value for key in keys for _, value in m.entries(kind, key, "readings")},
            *asyncio.run(with_asyncio())])

    def test_callers_of_each_version_read_and_search_throughout_a_deployment(self):
        with holdfast.Manager() as m, holdfast.Manager(m.address, authkey=m._host.key) as caller:
            self.key = m._host.key
            m.run_actors(Percent)
            for key, percent in ("old", 15), ("full", 90), ("empty", 1):
                caller.actor("meter", key).report(percent)
            self.assertEqual(3, len(list(caller.states(Wider, {"tariff": "basic"}))))
            self.assert_sees(caller, Reversible, 10, ["old"])  # the callers come first

            m.run_actors(Tenths)
            caller.actor("meter", "new").report(15)
            self.assertRaisesRegex(TypeError, "has no downgrade", caller.state, Percent, "new")
            self.assertRaisesRegex(BadArguments, "has no downgrade", list, caller.states(Percent, "battery<20"))
            self.assertEqual(4, len(list(caller.states(Percent, "city=Ulm"))))
            for percent in 0, 15:
                caller.mend(Percent, "new", {"battery": percent})
                self.assertEqual(10 * percent, caller.state("meter", "new")["battery"])

            m.run_actors(Reversible)
            self.assert_sees(caller, Percent, 1, ["new", "old"])
            self.assert_sees(caller, Reversible, 10, ["new", "old"])
            self.assertEqual(dict.fromkeys(["new", "old"], {"battery": 150, "town": "Ulm"}),
                             dict(caller.states("meter", "battery=150")))
            self.assertEqual({"battery": 15, "city": "Ulm"}, caller.state("meter", "old"))

            caller.mend(OnlyDeclared, "old", {"battery": 155})
            self.assertEqual(155, caller.state("meter", "old")["battery"])
            caller.mend(Percent, "new", lambda meter: setattr(meter, "battery", meter.battery + 1))
            self.assertEqual(160, caller.state("meter", "new")["battery"])
            for _ in range(2):
                caller.mend(Percent, "new", {"battery": 20, "city": "Bonn"})
            self.assertEqual({"battery": 200, "town": "Bonn"}, caller.state("meter", "new"))
