"""Each operation that compares values follows a class's own ==, or raises. Those that expect a value compare data."""
import asyncio
import dataclasses
import inspect
import json
import pathlib
import unittest
from typing import Any, Callable
from unittest import mock

import holdfast
from holdfast import aio, comparisons, own_equality
from holdfast.values import encoded

from .equals import ALIKE, NO_KEYS, TRIPLES, USUAL, Coin, Color, Job, Order, Pair, Picky, Suit, Thing, Unique
from .host import HOST, KEY, PACKAGES
from .marks import needs

# The arguments of each operation that compares, for the value to look for and one that is not stored.
Arguments = Callable[[Any, Any], tuple[Any, ...]]
CALLS: dict[str, dict[str, Arguments]] = {
    "list": {"contains count index remove": lambda a, b: (a,), "compare": lambda a, b: ("==", [a])},
    "dict": {"contains delete get get_item increment persist pop setdefault ttl": lambda a, b: (a,),
             "pop_or put put_if_absent replace set range_after": lambda a, b: (a, 7),
             "expire": lambda a, b: (a, 600_000), "remove_if": lambda a, b: (a, 5),
             "compare_and_set": lambda a, b: (a, 5, 7), "compare": lambda a, b: ("==", {a: 5}),
             "get_many remove_many": lambda a, b: ([a, b],), "put_many": lambda a, b: ({a: 7, b: 8},),
             "update": lambda a, b: ([(a, 7), (b, 8)], {})},
    "set": {"add add_if_absent contains discard remove remove_if_present": lambda a, b: (a,),
            "isdisjoint issubset symmetric_difference symmetric_difference_update": lambda a, b: ([a, b],),
            "issuperset": lambda a, b: ([a],), "compare": lambda a, b: ("<=", {a, b}),
            "combine combine_in_place combine_over": lambda a, b: ("^", {a, b}),
            "difference difference_update intersection intersection_update union update": lambda a, b: ([[a, b]],)}}
MAKERS: dict[str, Callable[[Any, Any], Any]] = {
    "list": lambda m, a: m.list([a]), "dict": lambda m, a: m.dict({a: 5}), "set": lambda m, a: m.set([a])}
# These have a parameter with such a name, but use no ==.
INNOCENT = {"list": {"append", "concat", "extend", "insert", "set", "set_range", "set_slice", "at", "get_at",
                     "compare_and_set"},
            "dict": {"at", "get_at", "fromkeys", "merge", "merge_over"}}


async def now(result: Any) -> Any:
    return await result if inspect.isawaitable(result) else result


class EqualityCase(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        asyncio.get_running_loop().set_debug(False)
        self.m = holdfast.Manager(HOST, KEY, instances=True)
        self.addCleanup(self.m.shutdown)
        self.aio = await aio.Manager(HOST, KEY, instances=True).connect()
        self.addAsyncCleanup(self.aio.shutdown)

    async def outcome(self, m: Any, kind: str, stored: Any, op: str, args: tuple[Any, ...]) -> Any:
        proxy = MAKERS[kind](m, stored)
        result = await now(proxy._call(op, *args))
        state = await now(proxy._call("members" if kind == "set" else "copy"))
        return result, encoded((state,))

    async def compare_all(self, m: Any, stored: Any, equal: Any, other: Any) -> None:
        for kind, calls in CALLS.items():
            for names, arguments in calls.items():
                for op in names.split():
                    with self.subTest(kind=kind, op=op, equal=equal, client=type(m).__module__):
                        with mock.patch.object(holdfast.proxy, "class_to_compare", lambda *_: None):  # the host alone
                            expected = await self.outcome(self.m, kind, stored, op, arguments(stored, other))
                        self.assertEqual(expected, await self.outcome(m, kind, stored, op, arguments(equal, other)))


class EqualityTest(EqualityCase):
    async def test_every_operation_takes_an_equal_value_for_the_stored_one(self) -> None:
        for m in self.m, self.aio:
            for triple in TRIPLES[0], *ALIKE[:2]:
                await self.compare_all(m, *triple)

    async def test_every_kind_of_equality_counts(self) -> None:
        for m in self.m, self.aio:
            for stored, equal, other in TRIPLES:
                with self.subTest(equal=equal):
                    for kind in "list", "dict", "set":
                        proxy = MAKERS[kind](m, stored)
                        self.assertEqual([True, False], [await now(proxy.contains(each)) for each in (equal, other)])
                    self.assertEqual(1, await now(m.set([stored, equal]).length()))

    def test_the_table_has_every_operation_that_compares(self) -> None:
        types = json.loads(pathlib.Path(PACKAGES, "..", "types.json").read_text(encoding="utf-8"))["types"]
        names = {"entries", "expected", "item", "items", "key", "keys", "member", "other", "others", "path"}
        for each in types:
            if each["name"] in CALLS:
                tested = " ".join(CALLS[each["name"]]).split()
                self.assertEqual({op["name"] for op in each["operations"]
                                  if names & {parameter["name"] for parameter in op["parameters"]}},
                                 {*tested, *INNOCENT.get(each["name"], ())})

    def test_the_host_refuses_where_it_would_miss_an_equal_value(self) -> None:
        """So it does for clients that cannot compare, and for all processes, whichever has stored the value."""
        for stored, equal, other in ALIKE:
            for kind, calls in CALLS.items():
                proxy = MAKERS[kind](self.m, stored)
                for op, arguments in ((op, each) for names, each in calls.items() for op in names.split()):
                    with self.subTest(kind=kind, op=op, equal=equal), self.assertRaisesRegex(TypeError, "cannot tell"):
                        proxy._send(op, encoded(arguments(equal, other)))
                self.assertEqual([True, False], [proxy.contains(each) for each in (stored, other)])

    def test_so_it_does_for_as_long_as_it_has_that_value(self) -> None:
        entries = self.m.dict({Color.RED: 1, Color.BLUE: 2})
        with self.assertRaises(KeyError), holdfast.batch(entries) as together:
            together.clear()
            together.get_item("none")
        del entries[Color.BLUE]
        self.assertRaisesRegex(TypeError, "an instance of tests.equals.Color", entries._send, "contains", '["blue"]')
        self.assertRaisesRegex(TypeError, "cannot tell whether 'red'", entries._send, "contains", '["red"]')
        entries.clear()
        self.assertFalse(entries._send("contains", '["red"]'))

    async def test_equal_keys_of_one_call_are_one(self) -> None:
        for m in self.m, self.aio:
            entries, members = m.dict({Color.RED: 1}, red=2), m.set()
            await now(entries.update([("blue", 3), (Color.BLUE, 4)], red=5))
            await now(members._call("update", [["red"], [Color.RED]]))
            self.assertEqual([(Color.RED, 5), ("blue", 4)], await now(entries.items()))
            self.assertEqual(["red"], await now(members.members()))
        self.assertRaisesRegex(TypeError, "not in a list", self.m.set([Suit.HEARTS]).isdisjoint, range(2))

    async def test_values_that_only_look_equal_stay_apart(self) -> None:
        for m in self.m, self.aio:
            entries = m.dict({Suit.HEARTS: "suit", 1: "number"})
            await now(entries.set(Coin.HEADS, "coin"))
            self.assertEqual([(Suit.HEARTS, "suit"), (1, "number"), (Coin.HEADS, "coin")], await now(entries.items()))
            self.assertEqual(2, await now(m.list([Suit.HEARTS, Coin.HEADS, 1]).index(1)))

    async def test_ordinary_classes_among_the_keys_need_no_reading(self) -> None:
        for m in self.m, self.aio:
            entries = m.dict({Order(1): 1, Suit.HEARTS: 2, Pair(1, 2): 3})
            with mock.patch.object(comparisons, "_read", side_effect=AssertionError):
                await now(entries.set("count", 4))
                self.assertEqual([False, 4], [await now(entries.contains(Order(2))), await now(entries.get("count"))])

    async def test_named_tuples_are_sorted(self) -> None:
        for m in self.m, self.aio:
            items = m.list([Pair(2, 0), Pair(1, 0)])
            await now(items.sort())
            self.assertEqual([Pair(1, 0), Pair(2, 0)], await now(items.copy()))

    async def test_a_call_that_expects_a_value_sees_a_change_that_equality_ignores(self) -> None:
        read, stored = Job(1, tries=100), Job(1, tries=150)
        for m in self.m, self.aio:
            for proxy, op, place in ((m.list([stored]), "compare_and_set", (0,)),
                                     (m.dict(a=stored), "compare_and_set", ("a",)),
                                     (m.dict(a=stored), "remove_if", ("a",)),
                                     (m.Namespace(a=stored), "compare_and_set", ("a",)),
                                     (m.Value("o", stored), "compare_and_set", ())):
                new = () if op == "remove_if" else (Job(1, tries=110),)
                with self.subTest(op, proxy=type(proxy)):
                    self.assertEqual([False, True], [await now(proxy._call(op, *place, each, *new))
                                                     for each in (read, stored)])

    async def test_a_key_that_would_mislead_the_host_about_plain_keys_is_refused(self) -> None:
        for m in self.m, self.aio:
            entries = m.dict()
            for key in NO_KEYS:
                with self.subTest(key=key, client=type(m).__module__):
                    self.assertRaisesRegex(TypeError, "which plain keys", m.set, [key])
                    with self.assertRaisesRegex(TypeError, "which plain keys"):
                        await now(entries.set(key, 1))
            self.assertEqual(0, await now(entries.length()))

    def test_usual_values_take_one_call(self) -> None:
        for value in USUAL:
            items = self.m.list([value])
            before = self.m._line.session.last
            self.assertEqual((True, before + 1), (value in items, self.m._line.session.last), value)
            self.addCleanup(id, items)  # dropping it would be a call

    async def test_what_cannot_be_known_is_refused(self) -> None:
        with holdfast.Manager(HOST, KEY) as wary:
            for managers, value, text in (
                    ((self.m, self.aio), Thing(), "equals.Thing .* its own copy"),
                    ((self.m, self.aio), Unique(1), "equals.Unique .* its own copy"),
                    ((self.m, self.aio), (1, Order(Thing())), "equals.Thing"),
                    ((self.m, self.aio), Picky(), "equals.Picky .* TypeError"),
                    ((wary,), Job(1), "equals.Job .* instances=True")):
                for m in managers:
                    items = m.list([0, value])
                    with self.subTest(value=value), self.assertRaisesRegex(TypeError, text):
                        await now(items.remove(value))
                    self.assertEqual(2, await now(items.length()))
        self.assertRaisesRegex(TypeError, "equals.Thing", self.m.set, [Thing(), Thing()])

    async def test_calls_that_cannot_wait_for_a_read_are_refused(self) -> None:
        items, nested, theirs = self.m.list([Job(1)]), self.m.dict(jobs=[Job(1)]), await self.aio.list([Job(1)])
        with self.assertRaisesRegex(TypeError, "Job .* pipeline"), self.m.pipeline() as later:
            later(items).count(Job(1))
        with self.assertRaisesRegex(TypeError, "Job .* pipeline"):
            async with self.aio.pipeline() as later:
                later(theirs).count(Job(1))
        with self.assertRaisesRegex(TypeError, "Job .* batch"), holdfast.batch(items) as together:
            together.count(Job(1))
        with self.assertRaisesRegex(TypeError, "Job .* batch"), self.m.batch() as together:
            together(items).count(Job(1))
        self.assertRaisesRegex(TypeError, "Job .* path", nested.at("jobs").count, Job(1))
        nested.at("jobs").append(Color.RED)
        self.assertRaisesRegex(TypeError, "path", nested.at("jobs").count, "red")
        with self.assertRaisesRegex(TypeError, "cannot"), holdfast.batch(self.m.set([Color.RED])) as together:
            together.add("red")

    @mock.patch.multiple(comparisons, MOST_KEYS=10, MOST_ITEMS=100, PREFIXES=(8, 101))
    def test_a_search_of_a_large_object_is_refused(self) -> None:
        entries = self.m.dict({Job(each): each for each in range(comparisons.MOST_KEYS + 1)})
        items = self.m.list([Job(1), *range(comparisons.MOST_ITEMS), Job(2)])
        self.assertEqual((5, 0), (entries[Job(5)], items.index(Job(1, 1))))
        self.assertRaisesRegex(TypeError, "Job .* more than 10 ", entries.get, Job(5, 1))
        self.assertRaisesRegex(TypeError, "Job .* more than 100 ", items.index, Job(2))

    def test_equal_keys_that_an_earlier_version_has_stored_are_all_found(self) -> None:
        entries = self.m.dict()
        for tries in 0, 1:
            entries._send("set", encoded((Job(1, tries), tries)))
        self.assertEqual([0, 1], [entries[Job(1, tries)] for tries in (0, 1)])
        self.assertRaisesRegex(TypeError, "Job .* equal keys", entries.get, Job(1, 2))
        self.assertEqual([0, 1], [entries.pop(key) for key in entries.keys()])

    def racing(self, proxy: Any, op: str, rival: Callable[[], Any]) -> Any:
        """Lets another client act once, just before the proxy sends this operation."""
        send, rivals = proxy._request, [rival]

        def late(name: str, rest: str) -> Any:
            if name == op and rivals:
                rivals.pop()()
            return send(name, rest)
        return mock.patch.object(proxy, "_request", late)

    def test_two_removals_at_once_remove_two_items(self) -> None:
        items = self.m.list([Job(1, 1), Job(2), Job(1, 2), Job(1, 3)])
        with self.racing(items, "remove", lambda: items.remove(Job(1))):
            items.remove(Job(1))
        self.assertEqual([(2, 0), (1, 3)], list(map(dataclasses.astuple, items)))

    def test_two_clients_that_add_equal_keys_at_once_hear_of_it(self) -> None:
        members = self.m.set()
        with self.racing(members, "add", lambda: members.add(Job(1, 1))):
            self.assertRaisesRegex(TypeError, "has run, .* equal key", members.add, Job(1, 2))

    def test_a_stored_value_that_the_host_cannot_find_ends_the_attempts(self) -> None:
        items = self.m.list([Job(1, float("nan"))])
        self.assertRaisesRegex(TypeError, "Job .* nan", items.remove, Job(1))

    async def test_the_calls_of_tasks_stay_in_their_order(self) -> None:
        entries = await self.aio.dict()
        answers = await asyncio.gather(entries.setdefault(Job(1, 1), 1), entries.length(),
                                       entries.setdefault(Job(1, 2), 2), entries.clear(), entries.get(Job(1)))
        self.assertEqual(([1, 1, 1, None, None], {}), (answers, self.aio._line.turns))


class PackagesTest(EqualityCase):
    @needs("attrs", "pydantic")
    async def test_the_equality_of_attrs_and_pydantic_counts(self) -> None:
        import attrs
        import pydantic
        fields = {"id": attrs.field(), "tries": attrs.field(eq=False)}
        made = {"Tried": attrs.make_class("Tried", fields, frozen=True, slots=True),
                "Folded": attrs.make_class("Folded", {"text": attrs.field(eq=str.lower)}, frozen=True),
                "Plain": attrs.make_class("Plain", ["id"], frozen=True, slots=True),
                "Model": type("Model", (pydantic.BaseModel,), {
                    "__module__": __name__, "__annotations__": {"job": Any}, "model_config": {"frozen": True}})}
        with mock.patch.dict(globals(), made):
            for name, *triple in (("Tried", (1, 0), (1, 1), (2, 0)), ("Folded", "A", "a", "b")):
                await self.compare_all(self.m, *(made[name](*each) for each in triple))
            await self.compare_all(self.m, *(made["Model"](job=each) for each in TRIPLES[0]))
            self.assertIsNone(own_equality.unusual_class_in([made["Plain"](1)]))
