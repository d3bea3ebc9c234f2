"""The revert of an actor in Python."""
import unittest

import holdfast
from holdfast import Entries
from holdfast.errors import BadArguments, HoldfastError, StaleToken, Unavailable

from .deployments import DeployingCase
from .host import starts_hosts

JAR = """
class Jar(holdfast.Actor, type="jar", version=%d):
    coins: holdfast.Entries[int, int] %s
    @classmethod
    def upgrade(cls, version, state): return state
    def coin(self, key: int):
        self.coins[key + 1] = 3
        return self.coins.get(key)
"""
IN_EUROS, IN_CENTS = JAR.replace("def upgrade", "def _unused") % (1, ""), JAR % (2, "")
UPGRADING = JAR % (2, "= holdfast.Entries.upgrade_with(lambda version, euros: 100 * euros)")


class Diary(holdfast.Actor, type="diary"):
    days: int = 0
    pages: Entries[int, str]

    def write(self, text: str) -> None:
        self.pages[self.days] = text
        self.days += 1

    def burn(self) -> None:
        self.delete()

    def read(self, day: int) -> str:
        return self.pages[day]


@starts_hosts
class RevertTest(unittest.TestCase):
    def test_a_deleted_actor_comes_back_if_its_class_takes_the_values(self) -> None:
        with holdfast.Manager() as m:
            m.run_actors(Diary)
            diary = m.actor(Diary, 1)
            diary.write("rain")
            written = m.host.actor_state("diary/1")["number"]
            diary.burn()
            state = {"version": 1, "value": {"days": 1}}
            entries = [{"name": "pages", "cleared": False, "put": [{"key": 0, "version": 1, "value": "rain"}],
                        "removed": []}]

            self.assertRaises(StaleToken, m.host.revert_actor, "diary/1", written, state, entries)
            self.assertRaises(BadArguments, m.host.revert_actor, "diary/1", 0, {"version": 1, "value": {"days": "x"}})
            number = m.host.revert_actor("diary/1", 0, state, entries)
            self.assertGreater(number, written)
            self.assertEqual(number, m.host.actor_state("diary/1")["number"])
            self.assertEqual("rain", diary.read(0))
            self.assertRaisesRegex(BadArguments, "no journal", m.host.actor_history, ["diary/1"])


@starts_hosts
class RemovedUpgradeTest(DeployingCase):
    def test_no_revert_brings_back_an_entry_until_its_upgrade_returns(self) -> None:
        def revert() -> None:
            m.host.revert_actor("jar/1", number, {"version": 2, "value": {}}, [
                {"name": "coins", "cleared": False, "put": [{"key": 1, "version": 1, "value": 3}], "removed": []}])

        with holdfast.Manager() as m:
            for source in UPGRADING, IN_CENTS:
                m.run_actors(self.load(source).Jar)
                m.actor("jar", 1).coin(0)
            number = m.host.actor_state("jar/1")["number"]
            with self.assertRaisesRegex(HoldfastError, "no longer has their upgrade"):
                m.host.mend_entry("jar/1", number, "coins", 1, value=4, version=1)
            self.assertRaisesRegex(BadArguments, "no longer has their upgrade", revert)
            m.run_actors(self.load(UPGRADING).Jar)
            revert()
            self.assertEqual(300, m.actor("jar", 1).coin(1))

    def test_a_method_that_reads_such_an_entry_fails(self) -> None:
        kit = holdfast.ActorKit(self.load(IN_EUROS).Jar, 1)
        kit.actor.coin(0)
        self.assertEqual(3, kit.restart(self.load(IN_CENTS).Jar).actor.coin(1))
        self.assertEqual(300, kit.restart(self.load(UPGRADING).Jar).actor.coin(1))
        self.assertRaisesRegex(Unavailable, "no longer has their upgrade",
                               kit.restart(self.load(IN_CENTS).Jar).actor.coin, 1)
