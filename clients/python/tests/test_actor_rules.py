"""The mark strict=True, the setting HOLDFAST_VALUE_FORMS, and the names that Actor takes from a program."""
import dataclasses
import functools
import gc
import os
import types
import unittest
import weakref
from collections import ChainMap, deque
from pathlib import Path
from typing import Any, Callable, TypedDict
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
        for each in actor_names.defined, actor_names.defined_tasks, os.environ:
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

    def test_a_name_that_getattr_may_have_answered_gives_a_warning(self) -> None:
        for strict in False, True:
            kit = kit_for(lambda actor: actor.cancel_task("a"), strict=strict)
            type(kit.state).__getattr__ = lambda _, name: getattr(types.SimpleNamespace(cancel_task=print), name)
            kit.actor.do()
            self.assertEqual([] if strict else [True], ["Actor.cancel_task" in each for each in kit.warnings()])

    def test_the_mark_is_inherited_and_is_true_or_false(self) -> None:
        class Child(type(kit_for(lambda actor: actor.cache.update(a=1), strict=True).state), type="child"):
            pass
        self.assertRaisesRegex(TypeError, "'cache' of Child has changed", ActorKit(Child, 1).actor.do)
        self.assertRaisesRegex(TypeError, "use True or False", kit_for, print, strict="no")

    def test_what_every_release_has_refused_needs_no_mark(self) -> None:
        line = Line()
        line.note = "lost"
        self.assertRaisesRegex(TypeError, "no annotation", kit_for(lambda actor: setattr(actor, "cuont", 1)).actor.do)
        self.assertRaisesRegex(TypeError, "no field", kit_for(lambda actor: actor.lines.update({1: line})).actor.do)

    def test_warnings_have_a_limit(self) -> None:
        names = dict.fromkeys(map(str, range(rules.MOST_WARNINGS + 1)))
        kit = kit_for(lambda actor: vars(actor.line).update(names))
        kit.actor.do()
        self.assertEqual(rules.MOST_WARNINGS, len(kit.warnings()))

    def test_a_change_after_the_first_calls_of_a_worker_is_noticed(self) -> None:
        kit = kit_for(print)
        watch = guards.watch_of(type(kit.state))
        begun = watch.begin(is_thorough=False)
        kit.state.cache["a"] = 1
        self.assertIsNone(watch.end(begun, is_thorough=False))
        self.assertRegex(kit.warnings()[0], "'cache'.*a restart loses it")

    def test_a_test_may_pass_what_cannot_be_pickled_unless_the_class_is_strict(self) -> None:
        kit = kit_for(lambda _, given: given)
        self.assertEqual(7, kit.actor.do(lambda: 7)())
        self.assertRegex("".join(kit.warnings()), "an argument of do.*the result of do.*would fail on a host")
        self.assertRaisesRegex(Exception, "local object", kit_for(print, strict=True).actor.do, lambda: 7)

    def test_an_assignment_just_as_the_call_ends_is_stored(self) -> None:
        def read_and_assign(actor: Any, read: Any = late.values_of) -> Any:
            values = read(actor)
            actor.count = 5  # as the callback of a Future does, which runs after its waiter has woken
            return values
        for strict in True, False:
            for action in [].append, id:  # the other thread keeps the instance, or drops it at once
                kit = kit_for(action, strict=strict)
                with mock.patch.object(late, "values_of", read_and_assign):
                    kit.actor.do()
                self.assertEqual(5, kit.state.count)

    def test_a_late_change_that_a_strict_class_cannot_refuse_causes_a_warning(self) -> None:
        held: list[Any] = []
        kit = kit_for(lambda actor: (setattr(actor, "latest", deque()), held.append(actor)), strict=True)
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
            row: Row = {}

            @classmethod
            def upgrade(cls, version: int, state: dict[str, Any]) -> Any:
                return ChainMap({"row": {"cell": state["count"]}})
        kit = kit_for(lambda actor: setattr(actor, "count", 3))
        kit.actor.do()
        self.assertEqual({"cell": 3}, kit.restart(Next).state.row)

    def test_another_value_of_the_setting_is_refused_at_the_start(self) -> None:
        os.environ["HOLDFAST_VALUE_FORMS"] = "3"
        self.assertRaisesRegex(ValueError, "HOLDFAST_VALUE_FORMS is '3'; set it to 0.3 or 0.4", kit_for, print)

    def test_with_the_setting_a_state_refuses_what_would_come_back_as_plain_data(self) -> None:
        for forms, value in ("0.3", deque([1])), ("0.3", Path("a")), ("0.3-exact", Path("a")):
            os.environ["HOLDFAST_VALUE_FORMS"] = forms
            self.assertRaisesRegex(TypeError, "HOLDFAST_VALUE_FORMS is 0.3",
                                   kit_for(lambda actor: setattr(actor, "latest", value)).actor.do)

    def test_with_the_setting_tasks_and_continuations_still_get_their_classes(self) -> None:
        @holdfast.task
        def doubled_line(line: Line) -> Line:
            return Line(2 * line.count)
        os.environ["HOLDFAST_VALUE_FORMS"] = "0.3"
        kit = kit_for(lambda actor, *bound: actor.task(doubled_line,
                                                       then=functools.partial(actor.add, *bound))(Line(1)))
        kit.stub(doubled_line, doubled_line)
        kit.actor.do(Line(10))
        kit.actor.do(Line(100), Line(1_000))
        self.assertEqual(1_112, kit.state.count)
