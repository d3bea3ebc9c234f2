"""Migrations forwards and backwards, in the kit and with workers."""
import dataclasses
import itertools
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Dict, Optional

import holdfast
from holdfast import ActorKit, Entries
from holdfast.actor_names import defined
from holdfast.errors import BadArguments, Unavailable

from .attached import attached
from .host import starts_hosts

NO_UPGRADE, NO_DOWNGRADE = -1, -2
MANY = 600  # more than one step takes


@dataclasses.dataclass
class Euros:
    euros: int


@dataclasses.dataclass
class NotedEuros(Euros):
    note: str = "none"


@dataclasses.dataclass
class Cents:
    cents: int


def in_cents(version: int, data: Dict[str, Any]) -> Dict[str, Any]:
    if data["euros"] == NO_UPGRADE:
        raise ValueError("an odd amount")
    return {"cents": data["euros"] * 100}


def in_euros(version: int, data: Dict[str, Any]) -> Dict[str, Any]:
    if data["cents"] == NO_DOWNGRADE * 100:
        raise ValueError("an odd amount")
    return {"euros": data["cents"] // 100}


class Noted(holdfast.Actor, type="savings"):
    euros: int = 0
    note: str = "none"
    lines: Entries[int, NotedEuros]

    def book(self, first: int, keys: int, euros: int) -> int:
        self.lines.update({key: NotedEuros(euros) for key in range(first, first + keys)})
        self.note = "used"
        return self.euros


class Second(holdfast.Actor, type="savings", version=2, changes_to="savings-changes"):
    cents: int = 0
    lines: Entries[int, Cents] = Entries.upgrade_with(in_cents).downgrade_with(in_euros)
    marks: Entries[str, int]

    @classmethod
    def upgrade(cls, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
        return in_cents(version, state)

    @classmethod
    def downgrade(cls, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
        return in_euros(version, state)

    def book(self, first: int, keys: int, euros: int) -> int:
        self.lines.update({key: Cents(euros * 100) for key in range(first, first + keys)})
        self.marks["latest"] = first
        self.cents += euros * 100
        return self.cents // 100


class Forgetful(Second, type="savings", version=2):
    @classmethod
    def downgrade(cls, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
        return {"euros": state["cents"]}


class ForgetfulEntries(Second, type="savings", version=2):
    lines: Entries[int, Cents] = Entries.upgrade_with(in_cents).downgrade_with(lambda _, data: {"euros": data["cents"]})


CLOCK = itertools.count(1)


class Restless(Second, type="savings", version=2):
    """Its conversions are right, although no value comes back as it was."""
    time: int = 0
    degrees: float = 36.6

    @classmethod
    def upgrade(cls, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
        return dict(state, degrees=state["degrees"] + 1e-13)

    @classmethod
    def downgrade(cls, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
        return dict(state, time=next(CLOCK))


class Mended(Second, type="savings", version=2):
    def add(self, cents: int) -> int:
        self.cents += cents
        return self.cents


class First(holdfast.Actor, type="savings"):
    euros: int = 0
    lines: Entries[int, Euros]

    def book(self, first: int, keys: int, euros: int) -> int:
        self.lines.update({key: Euros(euros) for key in range(first, first + keys)})
        self.euros += euros
        return self.euros

    def booked(self, key: int) -> int:
        return self.lines[key].euros


class KitTest(unittest.TestCase):
    def setUp(self) -> None:
        self.kit: Any = ActorKit(First, 1)

    def test_changes_to_hears_of_a_conversion_but_not_of_its_repeat(self) -> None:
        self.kit.actor.book(0, 1, 3)
        (change,) = (each.args[0] for each in self.kit.restart(Second).migrate().migrate().sent)
        self.assertEqual([{"cents": 300}] * 2, [change["state"], change["changed"][0]["put"][0]["value"]])

    def test_an_upgrade_that_raises_leaves_the_whole_actor_as_it_was(self) -> None:
        self.kit.actor.book(0, MANY, 3)
        self.kit.actor.book(MANY, 1, NO_UPGRADE)
        self.assertRaisesRegex(TypeError, "entry 600.*an odd amount", self.kit.restart(Second).migrate)
        self.assertEqual(3, self.kit.restart(First).actor.booked(0))

    def test_what_the_later_class_stores_until_its_rollback_is_downgraded_too(self) -> None:
        self.kit.restart(Second).actor.book(0, MANY, 3)
        self.kit.migrate(to=1).actor.book(MANY, 1, 4)
        self.assertRaisesRegex(Unavailable, "an odd amount", self.kit.actor.book, 0, 1, NO_DOWNGRADE)
        self.kit.mend(lambda savings: setattr(savings, "cents", 900))
        first = self.kit.restart(First).actor
        self.assertEqual([10, 3, 4], [first.book(0, 0, 1), first.booked(MANY - 1), first.booked(MANY)])
        self.kit.restart(Second).actor.book(0, 0, 1)
        self.assertEqual(2, self.kit.sent[-1].args[0]["version"])

    def test_a_downgrade_that_does_not_undo_its_upgrade_stores_nothing(self) -> None:
        for kind in Forgetful, ForgetfulEntries:
            with self.subTest(kind):
                kit = ActorKit(kind, 1)
                kit.actor.book(0, 1, 0)
                kit.migrate(to=1)  # zero survives it
                self.assertRaisesRegex(Unavailable, "does not undo", kit.actor.book, 0, 1, 3)
                kit.migrate().actor.book(0, 1, 3)
                self.assertRaisesRegex(TypeError, "does not undo.*'cents'", kit.migrate, to=1)
                self.assertEqual(4, kit.actor.book(0, 1, 1))

    def test_a_conversion_may_read_a_clock_and_round_a_float(self) -> None:
        self.kit.restart(Restless).actor.book(0, 1, 3)
        self.assertEqual(4, self.kit.migrate(to=1).actor.book(0, 1, 1))

    def test_other_code_in_place_of_the_rollback_stores_its_own_version(self) -> None:
        savings = self.kit.restart(Second).migrate(to=1).restart(Mended).actor
        self.assertEqual([199, 398], [savings.add(199), savings.add(199)])

    def test_unknown_components_are_kept(self) -> None:
        self.kit.restart(Noted).actor.book(0, 1, 3)
        self.assertEqual("used", self.kit.restart(First).migrate().restart(Noted).state.note)

    def test_an_operation_named_downgrade_stays_an_operation(self) -> None:
        class Plan(holdfast.Actor, type="plan_of_subscriber", version=2):
            def downgrade(self) -> str:
                return "basic"

        kit = ActorKit(Plan, 1)
        self.assertEqual("basic", kit.actor.downgrade())
        self.assertRaisesRegex(BadArguments, "has no downgrade", kit.migrate, to=1)

    def test_a_downgrade_of_entries_that_would_never_run_is_refused(self) -> None:
        class Half(holdfast.Actor, type="half_downgraded", version=2):
            lines: Entries[int, Cents] = Entries.downgrade_with(in_euros)

        self.addCleanup(defined.pop, "half_downgraded")  # or a private manager would run it
        self.assertRaisesRegex(TypeError, "never runs", ActorKit, Half, 1)


@starts_hosts
class WorkerTest(unittest.TestCase):
    def test_a_rollback_ends_with_other_code_and_a_downgrade_can_be_checked(self) -> None:
        mended = ("from tests.test_migration import Mended\n"
                  "class Savings(Mended, type='savings', version=2): pass\n")
        with holdfast.Manager() as m, ThreadPoolExecutor(1) as thread, \
                holdfast.Manager(m.address, authkey=m._host.key) as caller:  # which runs no classes itself
            savings = caller.actor("savings", 1)
            with attached(m._host, mended, "--dev") as worker:
                worker.until_ready()
                m.host.begin_migration("savings", 1)
                with attached(m._host, mended, "--dev") as beside:
                    beside.until_ready()
                    self.assertEqual(1, m.host.actor_schemas("savings")["stored_version"])
            waiting = thread.submit(savings.add, 199)
            while m.find("workers").describe()["workers"] or not m.find("workers").describe()["waiting_calls"]:
                pass
            m.run_actors(Mended)
            self.assertEqual([199, 398], [waiting.result(), savings.add(199)])
            self.assertIsNone(m.host.try_migration("savings/1", 1)["next"])
            self.assertRaises(BadArguments, m.host.try_migration, "savings/1", 3)
            m.run_actors(Forgetful)
            self.assertIn("'drifts'", repr(m.host.try_migration("savings/1", 1)))
            self.assertEqual({"cents": 398}, m.host.actor_state("savings/1")["state"])

    def test_a_type_goes_forwards_and_back_while_workers_of_both_versions_run(self) -> None:
        second = ("from tests.test_migration import Second\n"
                  "class Savings(Second, type='savings', version=2): pass\n")
        with holdfast.Manager() as m:
            def migrate(to: Optional[int]) -> int:
                version, step, changed = m.host.begin_migration("savings", to), {"next": None}, 0
                while True:
                    step = m.host.migrate_actor("savings/1", version, step["next"])
                    changed += step["entries_changed"]
                    if step["next"] is None:
                        return changed

            noted = m.actor("savings", 2)
            m.run_actors(Noted)
            noted.book(0, 1, 5)
            self.assertEqual("used", m.host.actor_state("savings/2")["state"]["note"])
            m.run_actors(First)
            self.assertEqual(5, m.actor(First, 2).booked(0))  # which needs the remembered default of the note
            savings = m.actor(First, 1)
            savings.book(0, MANY, 3)
            savings.book(MANY, 1, NO_UPGRADE)
            with attached(m._host, second, "--processes", "1") as worker:
                worker.until_ready()
                while m.host.begin_migration("savings") != 2:
                    pass
                self.assertRaisesRegex(TypeError, "an odd amount", migrate, None)
                m.host.mend_entry("savings/1", m.host.actor_state("savings/1")["number"], "lines", MANY, ["euros=4"])
                self.assertGreaterEqual(migrate(None), MANY)
                self.assertEqual(MANY + 1, migrate(1))
                self.assertEqual([3, 4, 5, 6], [savings.book(0, 1, 1) for _ in range(4)])
                self.assertEqual(1, m.host.actor_schemas("savings")["stored_version"])
            self.assertEqual([1, 3, 4], [savings.booked(key) for key in (0, 1, MANY)])
            while m.host.actor_schemas("savings")["stored_version"]:
                pass
