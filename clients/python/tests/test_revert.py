"""The revert of an actor in Python."""
import unittest

import holdfast
from holdfast import Entries
from holdfast.errors import BadArguments, StaleToken

from .host import starts_hosts


class Diary(holdfast.Actor, type="diary", strict=True):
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
