"""Reading, searching, mending and following the states of actors, and their queue of changes."""
import asyncio
import dataclasses
import enum
import unittest
import uuid
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from typing import Any, Dict, List, Literal, Optional
from unittest import mock
from zoneinfo import ZoneInfo

import holdfast
import holdfast.aio
from holdfast import Actor, ActorKit, ActorState, BadArguments, Message, questions, state_calls
from holdfast.actor_names import defined

from .host import starts_hosts

NOON = datetime(2026, 12, 1, 12, tzinfo=timezone.utc)
BERLIN = ZoneInfo("Europe/Berlin")
CHANGES = "sale-changes"


class Stage(enum.Enum):
    PAYING = 1
    PAID = 2


@dataclasses.dataclass
class Town:
    name: str = "Ulm"
    zip: str = "089"


class Sale(Actor, type="python_sale", version=2, changes_to=CHANGES):
    stage: Stage = Stage.PAYING
    count: int = 0
    total: Decimal = Decimal(0)
    placed: datetime = NOON
    term: timedelta = timedelta(0)
    town: Town = Town()
    sizes: Dict[str, List[float]] = {}
    note: Optional[str] = None
    way: Literal["post", "mail"] = "post"

    def place(self, count: int) -> None:
        self.count, self.total, self.term = count, Decimal(count) / 2, timedelta(days=count)
        self.placed = NOON + self.term

    def pay(self) -> None:
        self.stage = Stage.PAID
        self.send("receipts").put(self.key)

    def end(self) -> None:
        self.delete()

    def refused(self, message: Message, error: Exception) -> None:
        self.note = "refused"

    @classmethod
    def upgrade(cls, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
        return {"count": state.pop("dozens") * 12}


class Atlas(Actor, type="python_atlas"):
    towns: holdfast.Entries[str, Town]

    def add(self, name: str) -> None:
        self.towns[name] = Town(name)

    @holdfast.reads
    def beginning(self, prefix: str = "") -> List[Town]:
        if prefix == "?":
            raise KeyError(prefix)
        return [town for _, town in self.towns.items(prefix=prefix or None)]


del defined[Sale._type], defined[Atlas._type]  # or the private hosts of other tests would run them
MISFITS = {"count": "abc", "sizes": {"a": [1, "2"]}, "note": 1, "way": "air", "town": Town(zip=89), "stage": None}


class KitTest(unittest.TestCase):
    def test_each_change_follows_the_messages_of_its_method(self) -> None:
        kit = ActorKit(Sale, "a*")
        kit.actor.end()  # of no state
        kit.actor.place(3)
        kit.actor.place(3)
        kit.actor.pay()
        kit.mend(lambda sale: setattr(sale, "count", 4)).actor.end()
        self.assertEqual([CHANGES, "receipts", CHANGES, CHANGES, CHANGES], [each.object for each in kit.sent])
        changes = [ActorState.of(Sale, each.args[0]) for each in kit.sent if each.object == CHANGES]
        self.assertEqual([("a*", 3), ("a*", 3), ("a*", 4), ("a*", None)],
                         [(key, sale and sale.count) for key, sale in changes])
        self.assertEqual(sorted({each.number for each in changes}), [each.number for each in changes])

    def test_a_refused_change_is_kept_and_does_not_go_to_refused(self) -> None:
        kit = ActorKit(Sale, 1)
        kit.stub(CHANGES, mock.Mock(side_effect=holdfast.TooLarge("too large")))
        kit.actor.place(1)
        kit.retry(kit.failed[0])
        self.assertEqual(([CHANGES], None), ([each.message.object for each in kit.failed], kit.state.note))

    def test_a_mended_state_must_fit_plain_annotations_too(self) -> None:
        kit = ActorKit(Sale, 1)
        self.assertRaises(holdfast.NoSuchObject, kit.mend, print)
        kit.actor.place(1)
        for name, value in MISFITS.items():
            with self.assertRaisesRegex(BadArguments, "'" + name):
                kit.mend(lambda sale: setattr(sale, name, value))
        self.assertRaisesRegex(BadArguments, "'count", kit.mend, lambda sale: setattr(sale, "count", True))
        self.assertRaisesRegex(TypeError, "no attribute 'cont'", kit.mend, lambda sale: setattr(sale, "cont", 2))
        self.assertRaisesRegex(TypeError, "in place", kit.mend, lambda sale: {"count": 2})
        self.assertEqual({"a": [1, 2.5]}, kit.mend(lambda sale: sale.sizes.update(a=[1, 2.5])).state.sizes)

    def test_the_queue_needs_a_name(self) -> None:
        for name in "", "a*", "~a", "x" * 256, 1:
            with self.assertRaisesRegex(TypeError, "name of a queue"):
                type("Bad", (Actor,), {}, changes_to=name)

    def test_an_item_is_upgraded_and_one_that_does_not_fit_fails_when_it_is_used(self) -> None:
        item = {"actor": "python_sale/1", "key": "1", "number": 7, "version": 1, "state": {"dozens": 2}}
        self.assertEqual(24, ActorState.of(Sale, item).state.count)
        self.assertEqual(("1", {"dozens": 2}), ActorState.of("python_sale", item))
        mend = state_calls.mending(Sale, item, {"note": "seen"})
        self.assertEqual((2, 24), (mend["version"], mend["state"]["count"]))
        later = ActorState.of(Sale, dict(item, version=3))
        self.assertRaisesRegex(TypeError, "version 3", getattr, later.state, "count")
        self.assertRaisesRegex(TypeError, "no change of", ActorState.of, "cart", item)
        changed = [{"name": "lines", "cleared": False, "put": [], "removed": [7]}]
        change = ActorState.of(Sale, dict(item, entries={"lines": 2}, changed=changed))
        self.assertEqual([({"lines": 2}, changed), ({}, [])], [(one.entries, one.changed) for one in (change, later)])


@starts_hosts
class HostTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.at = private._host.bridge, private._host.key
        cls.m = holdfast.Manager(*cls.at)
        cls.addClassCleanup(cls.m.shutdown)
        cls.changes = cls.m.named(CHANGES).Queue()
        cls.m.run_actors(Sale, Atlas)

    def setUp(self) -> None:
        self.key = uuid.uuid4().hex + "*"

    def placed(self, count: int, suffix: str = "") -> Sale:
        sale = self.m.actor(Sale, self.key + suffix)
        sale.place(count)
        return sale

    def test_a_state_has_its_types_or_is_as_it_is_stored(self) -> None:
        self.assertIsNone(self.m.state(Sale, self.key))
        self.placed(3)
        sale = self.m.state(Sale, self.key)
        self.assertEqual((Stage.PAYING, Decimal("1.5"), Town()), (sale.stage, sale.total, sale.town))
        self.assertEqual("1.5", self.m.state("python_sale", self.key)["total"])
        self.assertRaises(holdfast.NoSuchObject, self.m.state, "python_sail", 1)
        self.assertRaisesRegex(TypeError, "key of an actor", self.m.state, "python_sale", 1.5)

    def test_a_search_compares_values_of_each_type(self) -> None:
        for count in 1, 2, 30:
            self.placed(count, str(count))
        for where, counts in [({"stage": Stage.PAYING, "town.name": "Ulm", "note": None}, [1, 2, 30]),
                              ("stage=PAID", []), ([("total", ">", Decimal("0.5")), "count!=30"], [2]),
                              ([("total", "<", Decimal(9))], [1, 2]), ({"term": timedelta(days=2)}, [2]),
                              ([("placed", ">=", NOON + timedelta(days=2))], [2, 30]), ({"town": Town("X")}, []),
                              ([("placed", ">=", "2026-12-01")], [1, 2, 30]), ([("placed", "<", "2026-12-01")], []),
                              ({"placed": (NOON + timedelta(days=2)).astimezone(BERLIN).replace(fold=1)}, [2])]:
            self.assertEqual([(self.key + str(count), count) for count in counts],
                             [(key, sale.count) for key, sale in self.m.states(Sale, where, prefix=self.key)], where)
        self.assertEqual(3, len(list(self.m.states("python_sale", {"stage": Stage.PAYING}, prefix=self.key))))
        self.assertRaisesRegex(BadArguments, "count", list, self.m.states(Sale, {"cont": 1}))
        self.assertEqual([self.key + "2"],
                         [key for key, _ in self.m.states("python_sale", {"term": timedelta(2)}, prefix=self.key)])
        self.assertRaisesRegex(TypeError, "equality", self.m.states, Sale, {"count >": 1})

    def test_the_worker_checks_a_mended_state(self) -> None:
        sale = self.placed(1)
        self.m.mend(Sale, self.key, {"stage": Stage.PAID, "town.name": "Bonn", "total": Decimal("9.90")})
        self.m.mend(Sale, self.key, lambda now: now.sizes.update(a=[1.0]))
        self.m.mend("python_sale", self.key, lambda now: now.update(count=5))
        name = "python_sale/" + self.key.replace("*", "%2A")
        self.m.host.mend_state(name, self.m.host.actor_state(name)["number"], ["town.zip=123"])
        now = self.m.state(Sale, self.key)
        self.assertEqual((Stage.PAID, Town("Bonn", "123"), "9.90", "{'a': [1.0]}", 5),
                         (now.stage, now.town, str(now.total), repr(now.sizes), now.count))
        for change in {"count": "abc"}, {"stage": 7}, {"total": "much"}, {"cont": 1}:
            self.assertRaises(BadArguments, self.m.mend, "python_sale", self.key, change)
        with self.assertRaises(holdfast.StaleToken):
            self.m.mend(Sale, self.key, lambda now: sale.place(2) or setattr(now, "count", 9))
        self.assertRaises(holdfast.NoSuchObject, self.m.mend, Sale, "nobody", {"count": 1})

    def test_a_follower_and_the_queue_get_changes_and_the_deletion(self) -> None:
        follower = self.m.follow(Sale, self.key)
        self.assertIsNone(next(follower))
        sale = self.placed(1)
        self.assertEqual(1, next(follower).count)
        self.assertEqual(1, self.m.until(Sale, self.key, lambda now: now.count, timeout=0).count)
        self.assertRaises(holdfast.Timeout, self.m.until, Sale, self.key, lambda now: False, 0.01)
        self.m.mend(Sale, self.key, {"count": 2})
        sale.end()
        self.assertIsNone(next(follower))
        own = (sale for key, sale in (ActorState.of(Sale, item) for item in iter(lambda: self.changes.get(timeout=60),
                                                                                 None)) if key == self.key)
        self.assertEqual([1, 2, None], [next(own).count, next(own).count, next(own)])

    def test_reads_go_on_after_a_failover_and_a_search_asks_no_further_than_it_is_read(self) -> None:
        def state(number: int) -> Dict[str, Any]:
            return {"actor": "python_sale/1", "key": "1", "number": number, "version": 2, "state": {"count": number}}

        lost = holdfast.Unavailable("no leader"), holdfast.Unknown("lost")
        answers = [state(1), *lost, state(1), state(2), holdfast.Denied("no more"),
                   {"states": [], "next": "a"}, *lost, {"states": [state(3)], "next": "b"}]
        with mock.patch.object(type(self.m.host), "_call", side_effect=answers), mock.patch("holdfast.states.time"):
            follower = self.m.follow(Sale, 1)
            self.assertEqual([1, 2], [next(follower).count, next(follower).count])
            self.assertRaises(holdfast.Denied, next, follower)
            self.assertEqual(3, next(self.m.states(Sale)).state.count)
        with mock.patch.object(type(self.m.host), "_call", side_effect=lost):
            self.assertRaises(holdfast.Timeout, self.m.until, Sale, 1, bool, 0)

    def test_entries_have_their_types_and_wake_a_follower(self) -> None:
        atlas = self.m.actor(Atlas, self.key)
        atlas.add("Ulm")
        follower = self.m.follow(Atlas, self.key)
        next(follower)
        atlas.add("Bonn")
        next(follower)
        self.assertEqual([{"towns": 2}], [each.entries for each in self.m.states(Atlas, prefix=self.key)])
        self.assertEqual([("Bonn", Town("Bonn")), ("Ulm", Town())], list(self.m.entries(Atlas, self.key, "towns")))
        self.assertRaisesRegex(TypeError, "it has towns", self.m.entries, Atlas, self.key, "town")
        _, later = state_calls.entry_reader(Atlas, "towns")({"key": "Ulm", "version": 2, "value": {}})
        self.assertRaisesRegex(TypeError, "version 2", getattr, later, "name")

        async def with_asyncio() -> List[Any]:
            async with holdfast.aio.Manager(*self.at) as m:
                return [each async for each in m.entries("python_atlas", self.key, "towns", prefix="U")]
        self.assertEqual([("Ulm", {"name": "Ulm", "zip": "089"})], asyncio.run(with_asyncio()))

    def test_the_answers_of_a_reading_operation_are_followed_and_awaited(self) -> None:
        atlas = self.m.actor(Atlas, self.key)
        follower = self.m.follow(atlas, lambda asked: asked.beginning(prefix="U"))
        self.assertEqual([], next(follower))
        atlas.add("Ulm")
        self.assertEqual([Town("Ulm")], next(follower))
        self.assertEqual([Town("Ulm")], self.m.until(atlas, Atlas.beginning, bool, timeout=0))
        self.assertRaisesRegex(holdfast.Timeout, "no answer", self.m.until, atlas, Atlas.beginning, lambda _: 0, 0.01)
        self.assertRaises(KeyError, self.m.until, atlas, lambda asked: asked.beginning("?"), bool)
        self.assertRaisesRegex(TypeError, "that it is given", self.m.until, atlas, lambda _: atlas.beginning(), bool)
        for proxy in atlas, self.m.actor("python_atlas", self.key):
            self.assertRaisesRegex(BadArguments, "not marked", next, self.m.follow(proxy, lambda one: one.add("Bonn")))
        self.assertEqual(1, self.m.until(atlas, lambda asked: len(asked.beginning()), bool))

    def test_answers_with_asyncio(self) -> None:
        async def count(asked: Any) -> int:
            return len(await asked.beginning())

        async def main() -> None:
            async with holdfast.aio.Manager(*self.at) as m:
                for kind, town in (Atlas, Town()), ("python_atlas", {"name": "Ulm", "zip": "089"}):
                    atlas = m.actor(kind, self.key + str(kind is Atlas))
                    follower = m.follow(atlas, count)
                    self.assertEqual(0, await follower.__anext__())
                    found = asyncio.create_task(m.until(atlas, lambda asked: asked.beginning("U"), bool))
                    with self.assertRaisesRegex(BadArguments, "not marked"):
                        await m.until(atlas, lambda asked: asked.add("Bonn"), bool)
                    await atlas.add("Ulm")
                    self.assertEqual([[town], 1], [await found, await follower.__anext__()])
                    await follower.aclose()
                    with self.assertRaises(holdfast.Timeout):
                        await m.until(atlas, count, lambda now: now > 1, timeout=0.01)
        asyncio.run(main())

    def test_a_question_outlasts_its_worker_and_skips_equal_answers(self) -> None:
        atlas = self.m.actor(Atlas, self.key)
        answers = [["Ulm"], holdfast.Unavailable("no worker"), ["Ulm"], []]
        of_host = [each for number in (1, 2, 2, 3) for each in ({"number": number}, None)]
        with mock.patch.object(type(self.m.host), "_call", side_effect=of_host) as asked, \
                mock.patch("holdfast.states.time"), \
                mock.patch.object(questions.Asking, "method", return_value=mock.Mock(side_effect=answers)):
            follower = self.m.follow(atlas, Atlas.beginning)
            self.assertEqual(["Ulm", []], [next(follower).pop(), next(follower)])
        self.assertEqual([(1, 20_000), (2, 20_000)], [each.args[2:] for each in asked.call_args_list[2:7:4]])
        self.assertEqual((1, 0), asked.call_args_list[4].args[2:])

    def test_a_question_ends_before_it_runs_when_a_deployment_has_made_its_operation_write(self) -> None:
        of_host = [{"number": 1}, None, {"number": 2}, BadArguments("python_atlas.beginning is not marked")]

        async def with_asyncio() -> None:
            async with holdfast.aio.Manager(*self.at) as m:
                follower = m.follow(m.actor(Atlas, self.key), Atlas.beginning)
                with mock.patch.object(type(m.host), "_call", mock.AsyncMock(side_effect=of_host)):
                    self.assertEqual([], await follower.__anext__())
                    with self.assertRaisesRegex(BadArguments, "not marked"):
                        await follower.__anext__()

        follower = self.m.follow(self.m.actor(Atlas, self.key), Atlas.beginning)
        with mock.patch.object(type(self.m.host), "_call", side_effect=of_host):
            self.assertEqual([], next(follower))
            with mock.patch.object(questions.Asking, "method", side_effect=AssertionError("it has run")):
                self.assertRaisesRegex(BadArguments, "not marked", next, follower)
        asyncio.run(with_asyncio())

    def test_entries_go_on_after_a_failover_and_after_the_key_0(self) -> None:
        def page(key: int, then: Optional[int]) -> Dict[str, Any]:
            return {"entries": [{"key": key, "version": 1, "value": "v"}], "next": then}

        self.m.state("python_sale", 1)  # now the manager knows the type
        answers = [page(0, 0), holdfast.Unavailable("no leader"), page(-1, None)]
        with mock.patch.object(type(self.m.host), "_call", side_effect=answers) as asked:
            self.assertEqual({0: "v", -1: "v"}, dict(self.m.entries("python_sale", 1, "lines", before=5, reverse=True)))
        asked.assert_called_with("actor_entries", "python_sale/1", "lines", None, None, 5, None, 0, True, 1000)

    def test_a_follower_ends_with_its_manager(self) -> None:
        with holdfast.Manager(*self.at) as other:
            follower = other.follow(Sale, self.key)
            next(follower)
        self.assertRaises(holdfast.HoldfastError, next, follower)

    def test_with_asyncio(self) -> None:
        async def main() -> None:
            async with holdfast.aio.Manager(*self.at) as m:
                for kind, count_of in (Sale, lambda sale: sale.count), ("python_sale", lambda sale: sale["count"]):
                    key = self.key + str(kind is Sale)
                    follower = m.follow(kind, key)
                    self.assertIsNone(await follower.__anext__())
                    mended = asyncio.create_task(m.until(kind, key, lambda sale: count_of(sale) == 7))
                    await m.actor(Sale, key).place(1)
                    self.assertEqual([1, 1], [count_of(await m.state(kind, key)), count_of(await follower.__anext__())])
                    await follower.aclose()
                    await m.mend(kind, key, {"count": 7})
                    self.assertEqual(7, count_of(await mended))
                    self.assertEqual([key], [its async for its, _ in m.states(kind, [("count", ">", 6)], prefix=key)])
                with self.assertRaisesRegex(TypeError, "async for"):
                    await m.states("python_sale")
                with self.assertRaises(holdfast.Timeout):
                    await m.until(Sale, "nobody", lambda sale: True, timeout=0.01)
        asyncio.run(main())
