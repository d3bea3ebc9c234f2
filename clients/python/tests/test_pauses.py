"""An operator pauses the reminders and tasks of a class that runs in workers."""
import threading
import unittest
from datetime import timedelta

import holdfast

from .host import starts_hosts
from .test_actor_values import until

has_begun, may_end = threading.Event(), threading.Event()


@holdfast.task
def brew() -> None:
    pass


class Samovar(holdfast.Actor, type="samovar"):
    done: str = ""

    def begin(self) -> None:
        self.task(brew, then=self.brewed)()
        self.remind("hot", timedelta(milliseconds=1)).whistle()

    @holdfast.internal(False)
    def brewed(self) -> None:
        self.done += "task;"

    def whistle(self) -> None:
        has_begun.set()
        may_end.wait(60)
        self.done += "reminder;"

    def read(self) -> str:
        return self.done


@starts_hosts
class PausesTest(unittest.TestCase):
    def test_a_task_waits_and_a_reminder_at_a_worker_takes_effect_only_afterwards(self) -> None:
        with holdfast.Manager() as m:
            m.run_actors(Samovar)
            samovar = m.actor(Samovar, 1)
            m.host.set_paused("samovar.brew", True)
            samovar.begin()
            self.assertTrue(has_begun.wait(60))
            m.host.set_paused("samovar/", True)
            may_end.set()
            self.assertEqual("", samovar.read())
            m.host.set_paused("samovar/", False)
            self.assertEqual("reminder;", until(samovar.read))
            self.assertEqual([], m.host.set_paused("samovar.brew", False))
            self.assertTrue(until(lambda: samovar.read() == "reminder;task;"))
