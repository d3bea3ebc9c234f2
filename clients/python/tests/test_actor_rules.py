"""What every class of actors is refused, and the names that Actor takes from a program."""
import dataclasses
import gc
import types
import unittest
import weakref
from collections import ChainMap, deque
from typing import Any, Callable, ClassVar, TypedDict
from unittest import mock

import holdfast
from holdfast import Actor, ActorKit, actor_names
from holdfast._operations import ObjectOperations
from holdfast.actors import guards, late
from holdfast.actors.data import rules


@dataclasses.dataclass
class Line:
    count: int = 0


def kit_for(action: Callable[..., Any], **keywords: Any) -> Any:
    """For a new class, whose method do() runs the action."""
    class Probe(Actor, type="probe", **keywords):
        count: int = 0
        line: Line = Line()
        latest: deque[int] = []
        lines: holdfast.Entries[int, Line]
        cache = {}

        def do(self, *args: Any) -> Any:
            return action(self, *args)

        def add(self, line: Line, more: Line) -> None:
            self.count += line.count + more.count
    return ActorKit(Probe, 1)


class RulesTest(unittest.TestCase):
    def setUp(self) -> None:
        for each in actor_names.defined, actor_names.defined_tasks:
            patch = mock.patch.dict(each)
            patch.start()
            self.addCleanup(patch.stop)

    def test_actor_gains_no_name_that_could_hide_one_of_a_program(self) -> None:
        """Add a function to the package instead, or begin a private name with _holdfast_."""
        self.assertCountEqual("ask cancel_reminder cancel_task delete key now refused remind remind_every reminder "
                              "request send task upgrade use_factory _effects _factory _methods _reminding _running "
                              "_type _version".split(),
                              [name for name in dir(Actor) if not name.startswith(("__", "_holdfast_"))])
        self.assertCountEqual("batch cancel change_options describe drop expire_after facts never_expire put_back "
                              "who".split(), [name for name in dir(ObjectOperations) if name[0] != "_"])

    def test_the_keyword_strict_has_no_effect_and_cannot_be_false(self) -> None:
        kit = kit_for(lambda actor: actor.cache.update(a=1), strict=True)
        self.assertRaisesRegex(TypeError, "'cache' of Probe has changed", kit.actor.do)
        self.assertRaisesRegex(TypeError, "every class is strict. Remove that keyword", kit_for, print, strict=False)

    def test_no_actor_gets_the_items_of_another(self) -> None:
        class Cart(Actor, type="cart"):
            items = []
            _items = []
            _noted: list[str] = []
            _count = 0
            _cache: ClassVar[list[str]] = []

            def add(self, name: str, item: str) -> list[str]:
                getattr(self, name).append(item)
                return getattr(self, name)

            def number(self) -> int:
                Cart._count += 1
                return Cart._count
        kit: Any = ActorKit(Cart, "ann")
        for name in "items", "_items", "_noted":
            self.assertRaisesRegex(TypeError, "'%s' of Cart has changed.*ClassVar" % name, kit.actor.add, name, "tea")
            self.assertEqual([], getattr(Cart, name))
        self.assertRaisesRegex(TypeError, "'_count' of Cart has changed", kit.actor.number)
        kit.actor.add("_cache", "tea")
        self.assertEqual(["tea", "milk"], kit.other(Cart, "bob").add("_cache", "milk"))

    def test_text_is_not_taken_for_a_number(self) -> None:
        class Till(Actor, type="till"):
            total: int = 0

            def double(self, amount: int) -> None:
                self.total = amount * 2

            def double_any(self, amount: Any) -> None:
                self.total = amount * 2
        kit: Any = ActorKit(Till, 1)
        for method in kit.actor.double, kit.actor.double_any:
            self.assertRaisesRegex(TypeError, "must be of the type int, not str", method, "500")
        self.assertTrue(kit.is_deleted())

    def test_an_attribute_that_would_not_be_stored_is_refused(self) -> None:
        line = Line()
        line.note = "lost"
        self.assertRaisesRegex(TypeError, "no annotation", kit_for(lambda actor: setattr(actor, "cuont", 1)).actor.do)
        self.assertRaisesRegex(TypeError, "no field", kit_for(lambda actor: actor.lines.update({1: line})).actor.do)

    def test_warnings_have_a_limit(self) -> None:
        kit = kit_for(print)
        for number in range(rules.MOST_WARNINGS + 1):
            rules.rules_of(type(kit.state)).warn(str(number))
        self.assertEqual(rules.MOST_WARNINGS, len(kit.warnings()))

    def test_a_change_after_the_first_calls_of_a_worker_is_noticed(self) -> None:
        kit = kit_for(print)
        watch = guards.watch_of(type(kit.state))
        begun = watch.begin(is_thorough=False)
        kit.state.cache["a"] = 1
        self.assertRegex(str(watch.end(begun, is_thorough=False)), "'cache'.*a restart would lose it")

    def test_a_test_cannot_pass_what_cannot_be_pickled(self) -> None:
        self.assertRaisesRegex(Exception, "local object", kit_for(print).actor.do, lambda: 7)
        self.assertRaisesRegex(Exception, "local object", kit_for(lambda _: lambda: 7).actor.do)

    def test_an_assignment_just_as_the_call_ends_is_stored(self) -> None:
        def read_and_assign(actor: Any, read: Any = late.values_of) -> Any:
            values = read(actor)
            actor.count = 5  # as the callback of a Future does, which runs after its waiter has woken
            return values
        for action in [].append, id:  # the other thread keeps the instance, or drops it at once
            kit = kit_for(action)
            with mock.patch.object(late, "values_of", read_and_assign):
                kit.actor.do()
            self.assertEqual(5, kit.state.count)

    def test_a_late_change_that_cannot_be_refused_causes_a_warning(self) -> None:
        held: list[Any] = []
        kit = kit_for(lambda actor: (setattr(actor, "latest", deque()), held.append(actor)))
        kit.actor.do()
        held.clear()
        self.assertEqual([], kit.warnings())
        kit.actor.do()
        held[0].latest.append(1)
        held.clear()
        self.assertRegex(kit.warnings()[0], "that change is lost")

    def test_instances_that_refer_to_themselves_do_not_pile_up(self) -> None:
        alive: Any = weakref.WeakSet()
        kit = kit_for(lambda actor: (setattr(actor, "_self", actor), alive.add(actor)))
        for _ in range(3 * late.MOST_FOLLOWED):
            kit.actor.do()
        gc.collect()
        self.assertEqual((late.MOST_FOLLOWED, []), (len(alive), kit.warnings()))

    def test_no_code_runs_while_a_continuation_is_recorded(self) -> None:
        ran: list[Any] = []
        for which in "then", "or_else":
            kit = kit_for(lambda actor: actor.request("jobs", **{which: lambda outcome: ran.append(outcome)}).put(1))
            self.assertRaisesRegex(TypeError, "is a method of this actor", kit.actor.do)
            self.assertEqual(([], []), (ran, kit.sent))

    def test_upgrade_may_return_any_mapping_and_a_typed_dict_any_annotation(self) -> None:
        class Row(TypedDict):
            cell: "types.OnlyInStubs"

        class Next(Actor, type="probe", version=2):
            row: Row = {"cell": 0}

            @classmethod
            def upgrade(cls, version: int, state: dict[str, Any]) -> Any:
                return ChainMap({"row": {"cell": state["count"]}})
        kit = kit_for(lambda actor: setattr(actor, "count", 3))
        kit.actor.do()
        self.assertEqual({"cell": 3}, kit.restart(Next).state.row)
