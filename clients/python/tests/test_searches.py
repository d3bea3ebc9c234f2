"""Sorted searches, totals and the declarations of indexes, in the kit and on a host."""
import asyncio
import dataclasses
import enum
import itertools
import json
import pathlib
import unittest
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from typing import Any, Callable, Literal, Optional, Union
from unittest import mock
from uuid import UUID

import holdfast
import holdfast.aio
from holdfast import Actor, ActorKit, BadArguments, search, searches
from holdfast.actor_names import defined

from .host import starts_hosts
from .marks import release

CONTRACT = json.loads((pathlib.Path(__file__).resolve().parents[2] / "contract/searches/cases.json").read_bytes())
NOON = datetime(2026, 12, 1, 12, tzinfo=timezone.utc)


class Status(enum.Enum):
    OPEN, PAID, CANCELLED = "open", "paid", "cancelled"


@dataclasses.dataclass
class Address:
    city: str


class Purchase(Actor, type="purchase",
               indexes=[("customer", "placed"), ("status", "total"), ("tags", "items")]):
    customer: str = ""
    status: Status = Status.OPEN
    items: int = 0
    total: Decimal = Decimal(0)
    weight: Optional[float] = None
    placed: Optional[datetime] = None
    gift: bool = False
    address: Optional[Address] = None
    tags: list[str] = []

    def fill(self) -> None:
        readers = {"status": Status, "total": Decimal, "placed": datetime.fromisoformat,
                   "address": lambda fields: Address(**fields)}
        for name, value in CONTRACT["states"][self.key].items():
            setattr(self, name, readers[name](value) if value and name in readers else value)


class Sample(Actor, type="sample"):
    """Has the types that the contract leaves out."""

    day: date = date.min
    at: datetime = NOON
    opens: time = time()
    term: timedelta = timedelta()
    id: UUID = UUID(int=0)
    size: Literal["s", "m"] = "s"
    status: Status = Status.OPEN
    code: str = ""
    flag: bool = False
    real: float = 0
    either: Union[int, str] = 0
    anything: Any = None
    prices: dict[str, Decimal] = {}
    stops: list[Address] = []
    marks: set[int] = set()

    def fill(self) -> None:
        n = int(self.key)
        self.day, self.at, self.opens = date(2026, 12, 3 - n), NOON + timedelta(hours=n), time(9 + n)
        self.term, self.id, self.size = timedelta(hours=n), UUID(int=n), "sms"[n]
        self.status, self.code, self.flag = list(Status)[n], ["10", "9", "x"][n], n == 1
        self.real, self.either, self.anything = [0.1, float("inf"), -1.0][n], [7, "a", 3][n], [2, None, 1.5][n]
        self.prices, self.stops = {"tea": Decimal(n) * 5} if n else {}, [Address("Ulm"), Address("Rom")][n:]
        self.marks = set(range(n))


class Tagged(Actor, type="tagged",
             indexes=[("terms",), ("states",), ("days",), ("prices",), ("ids",), ("names",)]):
    terms: list[timedelta] = []
    states: set[Status] = set()
    days: frozenset[date] = frozenset()
    prices: tuple[Decimal, ...] = ()
    ids: Optional[list[UUID]] = None
    names: list[Optional[str]] = []

    def fill(self) -> None:
        for name, elements in ELEMENTS.items() if self.key == "a" else [("names", ["other"])]:
            setattr(self, name, elements)


del defined["purchase"], defined["sample"]  # or other tests' private hosts would run them
del defined["tagged"]
ELEMENTS: dict[str, Any] = {"states": {Status.OPEN, Status.PAID}, "days": frozenset([NOON.date()]),
                            "prices": (Decimal("1.0"), Decimal(1)), "ids": [UUID(int=1)], "names": ["ann", None],
                            "terms": [timedelta(hours=1)]}
KEYS = {Purchase: list(CONTRACT["states"]), Sample: "012", Tagged: "ab"}
# For each path, what a program or a person may compare it with. The last values of most are slips.
COMPARED: dict[str, list[Any]] = {
    "day": [date(2026, 12, 2), "2026-12-02", "2.12.2026"], "at": [NOON, "2026-12-01T14:00+01:00", "today"],
    "opens": [time(10), "10:00"], "term": [timedelta(hours=1), "90m", "PT1H"], "id": [UUID(int=1)], "size": ["m", "xl"],
    "status": [Status.PAID, "OPEN", "lost"], "code": ["9", 9], "flag": [True, "no", "maybe"], "real": [0.1, "x"],
    "either": [7, "a"], "anything": [2, None], "prices.tea": [Decimal("5.0"), None], "stops.city": ["Ulm"],
    "stops.0.city": ["Rom"], "stops.0": [Address("Rom")], "stops": [[]], "marks": [1, {0, 1}], "stops.town": ["Ulm"],
    "gone?": [1], "prices.tea?": [6], "gone": [1]}


def filled_kit() -> ActorKit[Purchase]:
    kit = ActorKit(Purchase, "a", Sample, Tagged)
    fill(kit.other)
    return kit


def fill(actor: Callable[..., Any]) -> None:
    for kind, keys in KEYS.items():
        for key in keys:
            actor(kind, key).fill()


class KitContractTest(unittest.TestCase):
    source: Any

    @classmethod
    def setUpClass(cls) -> None:
        cls.source = filled_kit()

    def check(self, case: dict[str, Any], kind: Any) -> None:
        found = search(self.source, kind, case.get("where"), prefix=case.get("prefix", ""))
        if "sum" in case:
            totals, kinds = found.totals(*case["sum"]), Purchase.__annotations__ | {"weight": float}
            self.assertEqual((case["count"], case["count"]), (totals.count, found.count()))
            self.assertEqual({path: (kinds[path], kinds[path](text)) for path, text in case["sums"].items()},
                             {path: (type(total), total) for path, total in totals.sums.items()})
        for limit in (1, 2, 100) if "order_by" in case else ():
            with mock.patch.object(searches, "PAGE", limit):
                keys = [key for key, _ in found.order_by(*case["order_by"])]
            self.assertEqual(case["keys"], keys)

    def test_the_cases_of_the_contract(self) -> None:
        for case, kind in zip(CONTRACT["cases"], itertools.cycle((Purchase, "purchase"))):
            with self.subTest(case["name"], kind=kind):
                if "error" in case:
                    self.assertRaisesRegex(getattr(holdfast, case["error"]), case["says"], self.check, case, kind)
                else:
                    self.check(case, kind)

    def test_a_page_has_typed_states_and_says_what_it_has_cost(self) -> None:
        page = search(self.source, Purchase).order_by("-items").page(1)
        self.assertEqual((Decimal("9.90"), 8, []), (page.states[0].state.total, page.read, page.index))
        self.assertEqual("9.90", search(self.source, "purchase", prefix="b").page(1).states[0].state["total"])

    def test_a_cursor_serves_only_its_own_search_whose_bounds_may_move(self) -> None:
        def page(after: Optional[str], customer: str = "ann", most: int = 9, order: str = "total") -> Any:
            where = [("customer", "=", customer), ("items", "<", most)]
            return search(self.source, Purchase, where).order_by(order).page(2, after)
        cursor = page(None).next
        self.assertEqual(("c", None), (page(cursor, most=8).states[0].key, page(cursor).next))
        self.assertRaisesRegex(BadArguments, "another search", page, cursor, customer="bob")
        self.assertRaisesRegex(BadArguments, "another search", page, cursor, order="-total")
        self.assertRaisesRegex(BadArguments, "not the 'next'", page, cursor[:-3])

    def test_each_kind_of_collection_has_an_index_and_gives_values_to_in(self) -> None:
        for path, elements in ELEMENTS.items():
            page = search(self.source, Tagged, [(path, "in", elements)]).page(5)
            self.assertEqual(["a"], [key for key, _ in page.states], path)
            self.assertEqual(2 if isinstance(self.source, ActorKit) else 1, page.read, path)

    def test_a_cursor_takes_the_same_values_in_any_order(self) -> None:
        def page(after: Optional[str], *customers: str) -> Any:
            return search(self.source, Purchase, [("customer", "in", customers)]).page(1, after)
        cursor = page(None, "ann", "bob").next
        self.assertEqual("b", page(cursor, "bob", "ann").states[0].key)
        self.assertRaisesRegex(BadArguments, "another search", page, cursor, "ann", "Zoe")

    def test_null_is_compared_with_a_whole_list(self) -> None:
        for path, count in ("names", 0), ("names.1", 2), ("ids", 1):
            for where in path + "=null", [(path, "in", [None])]:
                self.assertEqual(count, search(self.source, Tagged, where).count(), where)

    def test_other_spellings_of_in_get_an_error_that_names_the_field(self) -> None:
        for operator in "not in", "IN":
            with self.assertRaisesRegex(BadArguments, "status.* is not a condition"):
                search(self.source, Purchase, [("status", operator, [Status.OPEN])]).count()
        for path in "status", "status__in":
            with self.assertRaisesRegex(TypeError, "'%s' cannot be compared.*\"in\"" % path):
                search(self.source, Purchase, {path: [Status.OPEN]}).count()

    def test_slips_are_refused(self) -> None:
        for limit in 0, 1001:
            self.assertRaisesRegex(BadArguments, "1000", search(self.source, Purchase).page, limit)
        for where in "items", "items=1 and gift=no", "customer=an*", "tags=[", [("items", "like", 1)]:
            self.assertRaises(BadArguments, search(self.source, Purchase, where).count)
        self.assertRaises(holdfast.TooLarge, search(self.source, Purchase, ["items=1"] * 17).count)
        self.assertEqual(7, search(self.source, Purchase, [("items", "in", range(1000))]).count())
        self.assertRaises(holdfast.TooLarge, search(self.source, Purchase, [("items", "in", range(1001))]).count)
        self.assertRaises(holdfast.NoSuchObject, search(self.source, "purchases").count)
        self.assertRaisesRegex(TypeError, "argument of its own", search(self.source, Purchase).order_by, ["items"])
        self.assertRaisesRegex(TypeError, "a manager or a kit", search, Purchase, {"customer": "ann"})


@starts_hosts
class HostContractTest(KitContractTest):
    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.at = private._host.bridge, private._host.key
        cls.source = holdfast.Manager(*cls.at)
        cls.addClassCleanup(cls.source.shutdown)
        cls.source.run_actors(*KEYS)
        fill(cls.source.actor)

    @release
    def test_the_kit_agrees_on_each_type(self) -> None:
        def answer(source: Any, kind: Any, where: Any = None, order: Any = (), total: Any = None) -> Any:
            try:
                found = search(source, kind, where)
                return repr(found.totals(total).sums) if total else [key for key, _ in found.order_by(*order)]
            except BadArguments:
                return "refused"
        kit = filled_kit()
        for path, values in COMPARED.items():
            asked: list[Any] = [{"order": ["-" + path]}, {"total": path}]
            asked += [{"where": [(path, "in", some)]} for some in (values, values[:-1])]
            for operator, value in itertools.product(("=", "!=", ">"), values):
                asked.append({"where": [(path, operator, value)]})
                asked += [{"where": path + operator + value}] if isinstance(value, str) else []
            for kind, each in itertools.product([Sample], asked):
                with self.subTest(kind.__name__, **each):
                    self.assertEqual(answer(self.source, kind, **each), answer(kit, kind, **each))

    def test_with_asyncio(self) -> None:
        async def main() -> None:
            async with holdfast.aio.Manager(*self.at) as m:
                anns = search(m, Purchase, {"customer": "ann"}).order_by("-placed")
                with mock.patch.object(searches, "PAGE", 2):
                    self.assertEqual(["10.10", "-0.05", "100"], [str(each.total) async for _, each in anns])
                self.assertEqual(3, await anns.count())
                self.assertEqual({"total": Decimal("110.05")}, (await anns.totals("total")).sums)
        asyncio.run(main())

    @release
    def test_a_host_takes_each_index_that_the_kit_takes(self) -> None:
        taken = [(path,) for path in COMPARED if not refusal([(path,)])]
        self.assertGreater(len(taken), 8)
        self.source.run_actors(indexed(taken[:8], "first_indexes"), indexed(taken[8:], "other_indexes"),
                               indexed([("address.city",)], "inner_index", Purchase))


def indexed(indexes: Any, name: str = "indexed", base: Any = Sample) -> Any:
    type("Indexed", (base,), {}, type=name, indexes=indexes)
    return defined.pop(name)


def refusal(indexes: Any, base: Any = Sample) -> str:
    try:
        ActorKit(indexed(indexes, base=base), 1)
        return ""
    except TypeError as error:
        return str(error)


class VersionsTest(unittest.TestCase):
    def test_a_cursor_is_not_compared_with_the_values_of_another_version(self) -> None:
        class Euros(Actor, type="priced"):
            price: int = 0

            def set(self, price: int) -> None:
                self.price = price

        class Cents(Euros, type="priced", version=2):
            @classmethod
            def upgrade(cls, version: int, state: Any) -> Any:
                return {"price": 100 * state["price"]}

        kit = ActorKit(Euros, "a")
        kit.actor.set(1)
        kit.other(Euros, "b").set(2)
        cursor = search(kit, Euros).order_by("-price").page(1).next
        kit.restart(Cents)
        self.assertRaisesRegex(BadArguments, "version 1", search(kit, Cents).order_by("-price").page, 1, cursor)


class IndexesTest(unittest.TestCase):
    def test_a_wrong_declaration_is_refused(self) -> None:
        for says, wrong in {"a tuple of paths": ["day", ("day", "at"), [{"day"}], [(1,)]],
                            "at most 8": [[("day",)] * 9, [()], [("at", "at")], [("at", "day", "id", "size", "term")]],
                            "no component 'dya'": [[("at", "dya")]], "both directions": [[("-day",)], [("day?",)]],
                            "only through records": [[("stops.city",)], [("stops.0.city",)], [("prices.tea",)]],
                            "not one value": [[(path,)] for path in ("stops", "anything", "either")]
                            }.items():
            for indexes in wrong:
                self.assertIn(says, refusal(indexes))
        self.assertIn("more than one list", refusal([("days", "ids")], Tagged))
