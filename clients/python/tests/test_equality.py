"""Each operation that compares values follows a class's own ==, or says once that it cannot."""
import asyncio
import contextlib
import dataclasses
import inspect
import json
import pathlib
import unittest
import warnings
from typing import Any, Callable, Iterator
from unittest import mock

import holdfast
from holdfast import aio, comparisons, own_equality
from holdfast.values import encoded

from .equals import LOOKALIKES, TRIPLES, USUAL, Job, Level, Order, Picky, Thing, Unique
from .host import HOST, KEY, PACKAGES
from .marks import also_on, needs

# The arguments of each operation that compares, for the value to look for and one that is not stored.
Arguments = Callable[[Any, Any], tuple[Any, ...]]
CALLS: dict[str, dict[str, Arguments]] = {
    "list": {"contains count index remove": lambda a, b: (a,), "compare": lambda a, b: ("==", [a]),
             "compare_and_set": lambda a, b: (0, a, 7)},
    "dict": {"contains delete get get_item persist pop setdefault ttl": lambda a, b: (a,),
             "pop_or put put_if_absent replace set range_after": lambda a, b: (a, 7),
             "expire": lambda a, b: (a, 600_000), "remove_if": lambda a, b: (a, a),
             "compare_and_set": lambda a, b: (a, a, 7), "compare": lambda a, b: ("==", {a: a}),
             "get_many remove_many": lambda a, b: ([a, b],), "put_many": lambda a, b: ({a: 7, b: 8},),
             "update": lambda a, b: ([(a, 7), (b, 8)], {})},
    "counts": {"increment": lambda a, b: (a,)},
    "set": {"add add_if_absent contains discard remove remove_if_present": lambda a, b: (a,),
            "isdisjoint issubset symmetric_difference symmetric_difference_update": lambda a, b: ([a, b],),
            "issuperset": lambda a, b: ([a],), "compare": lambda a, b: ("<=", {a, b}),
            "combine combine_in_place combine_over": lambda a, b: ("^", {a, b}),
            "difference difference_update intersection intersection_update union update": lambda a, b: ([[a, b]],)},
    "namespace": {"compare_and_set": lambda a, b: ("x", a, 7)},
    "value": {"compare_and_set": lambda a, b: (a, 7)}}
MAKERS: dict[str, Callable[[Any, Any], Any]] = {
    "list": lambda m, a: m.list([a]), "dict": lambda m, a: m.dict({a: a}), "counts": lambda m, a: m.dict({a: 5}),
    "set": lambda m, a: m.set([a]), "namespace": lambda m, a: m.Namespace(x=a), "value": lambda m, a: m.Value("o", a)}
# These have a parameter with such a name, but compare nothing with what is stored.
INNOCENT = {"list": {"append", "concat", "extend", "insert", "set", "set_range", "set_slice", "at", "get_at"},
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

    @contextlib.contextmanager
    def warns(self, *texts: str) -> Iterator[None]:
        """One warning with all these texts, or none."""
        with mock.patch.object(comparisons, "tell") as tell, mock.patch.object(comparisons, "_warned", set()), \
                warnings.catch_warnings():
            warnings.simplefilter("error")
            yield
        said = [each.args[0] % each.args[1:] for each in tell.call_args_list]
        self.assertEqual([True] if texts else [], [all(text in each for text in texts) for each in said], said)

    async def outcome(self, m: Any, kind: str, stored: Any, op: str, args: tuple[Any, ...]) -> Any:
        proxy = MAKERS[kind](m, stored)
        result = await now(proxy._call(op, *args))
        state = await now(proxy._call({"value": "get", "namespace": "items", "set": "members"}.get(kind, "copy")))
        return result, encoded((state,))

    async def compare_all(self, m: Any, stored: Any, equal: Any, other: Any) -> None:
        for kind, calls in CALLS.items():
            for names, arguments in calls.items():
                for op in names.split():
                    with self.subTest(kind=kind, op=op, equal=equal, client=type(m).__module__), self.warns():
                        with mock.patch.object(holdfast.proxy, "class_to_compare", lambda *_: None):  # the host alone
                            expected = await self.outcome(self.m, kind, stored, op, arguments(stored, other))
                        self.assertEqual(expected, await self.outcome(m, kind, stored, op, arguments(equal, other)))


@also_on("all")
class EqualityTest(EqualityCase):
    async def test_every_operation_takes_an_equal_value_for_the_stored_one(self) -> None:
        for m in self.m, self.aio:
            await self.compare_all(m, *TRIPLES[0])

    async def test_every_kind_of_equality_counts(self) -> None:
        for m in self.m, self.aio:
            for stored, equal, other in TRIPLES:
                with self.subTest(equal=equal), self.warns():
                    for kind in "list", "dict", "set":
                        proxy = MAKERS[kind](m, stored)
                        self.assertEqual([True, False], [await now(proxy.contains(each)) for each in (equal, other)])
                    self.assertEqual(1, await now(m.set([stored, equal]).length()))

    def test_the_table_has_every_operation_that_compares(self) -> None:
        types = json.loads(pathlib.Path(PACKAGES, "..", "types.json").read_text(encoding="utf-8"))["types"]
        names = {"entries", "expected", "item", "items", "key", "keys", "member", "other", "others", "path"}
        for each in types:
            if each["name"] in CALLS:
                tested = " ".join([*CALLS[each["name"]], *(CALLS["counts"] if each["name"] == "dict" else ())]).split()
                self.assertEqual({op["name"] for op in each["operations"]
                                  if names & {parameter["name"] for parameter in op["parameters"]}},
                                 {*tested, *INNOCENT.get(each["name"], ())})

    def test_a_plain_key_finds_one_with_an_equal_instance_inside(self) -> None:
        self.assertEqual("found", self.m.dict({(Level.ONE, 2): "found"}).get((1, 2)))

    async def test_keys_that_only_their_class_tells_apart_get_a_warning(self) -> None:
        for m in self.m, self.aio:
            for base, own in LOOKALIKES:
                with self.subTest(own=own, client=type(m).__module__):
                    for stored, asked in (base, own), (own, base):
                        for kind in "dict", "set":
                            with self.warns("base value"):
                                await now(MAKERS[kind](m, stored).contains(asked))
                        with self.warns():
                            self.assertTrue(await now(m.set([own]).contains(own)))
                    with self.warns("base value"):
                        await now(m.set([base, own]).length())
                    with self.warns("base value"):
                        await now(m.dict().update([(base, 1), (own, 2)]))
                    with self.warns():
                        self.assertFalse(await now(m.list([base]).contains(own)))

    def test_usual_values_take_one_call(self) -> None:
        for value in USUAL:
            items = self.m.list([value])
            before = self.m._line.session.last
            self.assertEqual((True, before + 1), (value in items, self.m._line.session.last), value)
            self.addCleanup(id, items)  # dropping it would be a call

    async def test_what_cannot_be_known_is_found_as_before_with_one_warning(self) -> None:
        with holdfast.Manager(HOST, KEY) as wary:
            for managers, value, beside, texts in (
                    ((self.m, self.aio), Thing(), 0, ("equals.Thing", "its own copy")),
                    ((self.m, self.aio), Unique(1), 0, ("equals.Unique", "its own copy")),
                    ((self.m, self.aio), (1, Order(Thing())), 0, ("equals.Thing",)),
                    ((self.m, self.aio), Picky(), 0, ("equals.Picky", "TypeError")),
                    ((wary,), Job(1), 0, ("equals.Job", "instances=True"))):
                for m in managers:
                    with self.subTest(value=value), self.warns(*texts):
                        items, entries = m.list([beside, value]), m.dict([(value, 1)])
                        self.assertEqual((1, 1), (await now(items.index(value)), await now(entries.pop(value))))
                        await now(items.remove(value))
        with self.warns("equals.Thing"):
            self.assertEqual(1, len(self.m.set([Thing(), Thing()])))

    async def test_calls_that_cannot_wait_for_a_read_warn(self) -> None:
        items, nested, theirs = self.m.list([Job(1)]), self.m.dict(jobs=[Job(1)]), await self.aio.list([Job(1)])
        with self.warns("Job", "pipeline"), self.m.pipeline() as later:
            later(items).count(Job(1))
        with self.warns("Job", "pipeline"):
            async with self.aio.pipeline() as later:
                later(theirs).count(Job(1))
        with self.warns("Job", "batch"), holdfast.batch(items) as together:
            together.count(Job(1))
        with self.warns("Job", "batch"), self.m.batch() as together:
            together(items).count(Job(1))
        with self.warns("Job", "batch"), self.m.batch() as together:
            together.must(together(items).get(0), "==", Job(1))
        with self.warns("Job", "path"):
            self.assertIn(Job(1), nested.at("jobs"))
        with self.warns():
            nested.at("jobs").append(Job(2))

    def test_a_large_object_is_left_to_the_host_with_a_warning(self) -> None:
        entries = self.m.dict({Job(each): each for each in range(comparisons.MOST_KEYS + 1)})
        items = self.m.list([Job(1), *range(comparisons.MOST_ITEMS), Job(2)])
        with self.warns():
            self.assertEqual((5, 0), (entries[Job(5)], items.index(Job(1, 1))))
        with self.warns("Job", "more than 256"):
            self.assertNotIn(Job(5, 1), entries)
        with self.warns("Job", "more than 100000"):
            self.assertIn(Job(2), items)

    def test_equal_keys_that_an_earlier_version_has_stored_are_all_found(self) -> None:
        entries = self.m.dict()
        for tries in 0, 1:
            entries._send("set", encoded((Job(1, tries), tries)))
        with self.warns():
            self.assertEqual([0, 1], [entries[Job(1, tries)] for tries in (0, 1)])
        with self.warns("Job", "equal keys"):
            self.assertNotIn(Job(1, 2), entries)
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
        with self.warns(), self.racing(items, "remove", lambda: items.remove(Job(1))):
            items.remove(Job(1))
        self.assertEqual([(2, 0), (1, 3)], list(map(dataclasses.astuple, items)))

    def test_two_clients_that_add_equal_keys_at_once_get_a_warning(self) -> None:
        members = self.m.set()
        with self.warns("Job", "equal keys"), self.racing(members, "add", lambda: members.add(Job(1, 1))):
            members.add(Job(1, 2))

    def test_a_stored_value_that_the_host_cannot_find_ends_the_attempts(self) -> None:
        items = self.m.list([Job(1, float("nan"))])
        with self.warns("Job", "nan"):
            self.assertRaises(ValueError, items.remove, Job(1))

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
