"""An unset field of a model is stored with its value, and stays unset."""
import itertools
from typing import Any
from unittest import mock

import holdfast
from holdfast._operations import HostOperations
from holdfast.actors import states, turns
from holdfast.actors.calls import method_of
from holdfast.actors.data import state_forms, unset
from holdfast.actors.data.state_forms import restore, state_of
from holdfast.actors.entries import entry_forms
from holdfast.proxy import HOST

from .deployments import DeployingCase
from .host import starts_hosts
from .marks import needs
from .programs import LATEST_S
from .test_shown_results import HttpCase

TERMS = """
from pydantic import BaseModel, Field, RootModel, field_serializer, field_validator, model_validator
class Terms(BaseModel):
    days: int = 7
    limit: Optional[int] = None
    rate: int = 1
"""
LATER = TERMS.replace("= 7", "= 3").replace("= None", "= 100")
AROUND = """
class Other(BaseModel): other: int
class Root(RootModel[list[Terms]]): pass
class Cell(NamedTuple): it: Terms
@dataclass
class Bag: it: Terms
class Box(BaseModel): it: %s = Field(alias="It")
HINT = %s
seen = []

@holdfast.task
def echo(given: HINT) -> HINT:
    return given

class Deal(holdfast.Actor, type="deal", changes_to="changes"):
    kept: Optional[HINT] = None
    all: holdfast.Entries[int, HINT]
    def keep(self, given: HINT): self.kept = self.all[1] = given
    def pass_on(self): self.task(echo, then=partial(self.arrive, self.kept))(self.kept)
    def later(self, given: HINT): self.remind("r", 5).keep(given)
    @holdfast.internal(False)
    def arrive(self, given: HINT, outcome: HINT): seen.extend([given, outcome])
"""
PLAIN = AROUND % ("int", "Terms")
# An annotation, a value, and the way from that value to its model.
PLACES = [("Terms", "T", ""), ("list[Terms]", "[T] * 9", "[8]"), ("dict[int, Terms]", "{1: T}", "[1]"),
          ("tuple[int, Terms]", "(1, T)", "[1]"), ("Union[Other, Terms]", "T", ""), ("Bag", "Bag(T)", ".it"),
          ("Cell", "Cell(T)", ".it"), ("Root", "Root([T])", ".root[0]")]
CASES = [*((AROUND % ("int", hint), made, way) for hint, made, way in PLACES),
         *((AROUND % (hint, "Box"), "Box(It=%s)" % made, ".it" + way) for hint, made, way in PLACES)]
# What else a model may have, and the fields that this adds.
ODD = [('model_config = {"extra": "allow"}', {}),
       ('@model_validator(mode="before")\n    def v(cls, x): return {key: x[key] or None for key in x}', {}),
       ('name: str = Field("", min_length=1)', {"name": ""}),
       ('s: str = None\n    @field_validator("s", mode="before")\n    def v(cls, x): return x.strip()', {"s": None}),
       ('n: int = 2\n    @field_validator("n")\n    def v(cls, x): return 2 * x', {"n": 2})]
SERIALIZED = """
class Box(BaseModel):
    it: list[Terms]
    @field_serializer("it")
    def s(self, it) -> list[Terms]: return it
HINT = Box"""
AGREED = {"days": 7, "limit": None, "rate": 1}
# Ways in which an upgrade copies the dict `it`.
COPIES = ["dict(it)", "copy.deepcopy(it)", "json.loads(json.dumps(it))", "{**it, 'rate': it['days'] - 6}",
          "{key: it[key] * 1 for key in it}", "{key: it[key] for key in ('rate', 'days') if key in it}",
          "Terms(**it).model_dump(exclude_unset=True)"]


def stored(module: Any, made: str = "T") -> Any:
    deal = module.Deal()
    deal.kept = eval(made, dict(vars(module), T=module.Terms(rate=1)))
    return state_of(deal)


def read(module: Any, state: Any) -> Any:
    """After this version has stored it again."""
    for _ in range(2):
        restore(deal := module.Deal(), state)
        state = state_of(deal)
    return deal.kept


@needs("pydantic")
class UnsetTest(DeployingCase):
    def assert_agreed(self, terms: Any, fields: Any = AGREED) -> None:
        self.assertEqual((fields, {"rate"}), (terms.model_dump(), terms.model_fields_set))

    def test_a_new_default_changes_no_state_entry_task_or_continuation(self) -> None:
        for around, made, way in CASES:
            with self.subTest(made):
                old = self.load(TERMS, around)
                kit = holdfast.ActorKit(old.Deal, 1)
                kit.actor.keep(eval(made, dict(vars(old), T=old.Terms(rate=1))))
                kit.stub(old.echo, mock.Mock(side_effect=OSError))
                kit.actor.pass_on()
                before, new = kit.state.kept, self.load(LATER, around)
                kit.restart(new.Deal).stub(new.echo, new.echo)
                kit.migrate().advance(60)
                self.assertEqual(2, len(new.seen))
                for each in before, kit.state.kept, kit.state.all[1], *new.seen:
                    self.assert_agreed(eval("it" + way, {"it": each}))

    def test_validators_serializers_and_extra_fields_make_no_difference(self) -> None:
        places = [*CASES, (PLAIN.replace("\nHINT = Terms", SERIALIZED), "Box(it=[T])", ".it[0]")]
        for (more, fields), (around, made, way) in itertools.product(ODD, places):
            with self.subTest(more, made=made):
                state = stored(self.load(TERMS + "    " + more, around), made)
                kept = read(self.load(LATER + "    " + more, around), state)
                self.assert_agreed(eval("it" + way, {"it": kept}), {**AGREED, **fields})

    def test_a_reminder_keeps_them_although_its_class_is_loaded_again(self) -> None:
        for (more, fields), (around, made, way) in itertools.product(ODD, CASES):
            with self.subTest(more, made=made):
                old = self.load(TERMS + "    " + more, around)
                kit = holdfast.ActorKit(old.Deal, 1)
                kit.actor.later(eval(made, dict(vars(old), T=old.Terms(rate=1))))
                kit.restart(self.load(LATER + "    " + more, around).Deal).advance(6)
                self.assert_agreed(eval("it" + way, {"it": kit.state.kept}), {**AGREED, **fields})

    def test_a_note_brings_no_none_past_the_validation(self) -> None:
        module = self.load(TERMS, PLAIN.replace("\nHINT = Terms", SERIALIZED))
        self.assert_agreed(read(module, {"kept": {"it": [{"rate": 1, "holdfast.unset:days": None}]}}).it[0])

    def test_a_discriminator_may_be_unset(self) -> None:
        around = AROUND.replace("other: int", "kind: Literal['c']") % (
            "Annotated[Union[Other, Terms], Field(discriminator='kind')]", "Box")
        module = self.load(TERMS + "    kind: Literal['a', 'b'] = 'a'", around)
        self.assert_agreed(read(module, stored(module, "Box(It=T)")).it, dict(AGREED, kind="a"))

    def test_a_duration_in_a_condition_or_an_edit_has_the_form_of_its_place(self) -> None:
        module = self.load("from datetime import timedelta", TERMS + "    wait: timedelta = None", AROUND.replace(
            "class Bag: it: Terms", "class Bag: it: list[Terms]; wait: timedelta") % ("int", "Bag"))
        for path, sent in ("kept.wait", 4_000_000), ("kept.it.wait", "PT4S"), (["kept", "it", 0, "wait"], "PT4S"):
            for is_compared in True, False:
                self.assertEqual(sent, states.as_stored(module.Deal, path, module.timedelta(seconds=4), is_compared))

    def test_a_message_has_the_values_and_the_call_of_a_client_stays_as_in_0_5(self) -> None:
        old = self.load(TERMS, PLAIN)
        keep, given = method_of(old.Deal, "keep"), [old.Terms(rate=1)]
        self.assertEqual(([{"rate": 1}], {}), keep.sent(given, {}, True))
        message = turns.as_sent(holdfast.Message("deal/1", "keep", given), keep, True)
        kit = holdfast.ActorKit(self.load(LATER, PLAIN).Deal, 1)
        kit.actor.keep(*message.args)
        self.assert_agreed(kit.state.kept)

    def test_the_next_version_may_rename_remove_or_retype(self) -> None:
        state = stored(self.load(TERMS, PLAIN))
        renamed = LATER.replace("days: int", "span: Annotated[int, holdfast.Formerly('days')]")
        self.assert_agreed(read(self.load(renamed, PLAIN), state), {"span": 7, "limit": None, "rate": 1})
        self.assert_agreed(read(self.load(LATER.replace("days: int = 3", ""), PLAIN), state),
                           {"limit": None, "rate": 1})
        record = LATER.replace("class Terms(BaseModel)", "@dataclass\nclass Terms")
        self.assertEqual(AGREED, vars(read(self.load(record, PLAIN), state)))
        for hint in "Any", "dict[str, int]":
            self.assertEqual({"days": 7, "rate": 1}, read(self.load(TERMS, AROUND % ("int", hint)), state))

    def test_a_default_of_another_type_is_stored_as_its_field_has_it(self) -> None:
        state = stored(self.load(TERMS.replace("days: int", "days: Decimal"), PLAIN))
        self.assert_agreed(read(self.load(LATER.replace("days: int", "days: Decimal"), PLAIN), state))

    def test_an_upgrade_sees_no_note_and_sets_what_it_changes(self) -> None:
        kit = holdfast.ActorKit(self.load(TERMS, PLAIN).Deal, 1)
        kit.actor.keep({})
        new = self.load(LATER, PLAIN.replace("Actor,", "Actor, version=2,") + """
    @classmethod
    def upgrade(cls, version, state):
        state["kept"]["rate"] = sum(state["kept"].values())
        return state""")
        self.assert_agreed(kit.restart(new.Deal).state.kept, dict(AGREED, rate=8))

    def upgraded(self, given: Any, kept: str, terms: str = TERMS) -> Any:
        around = AROUND % ("int", "list[Terms]")
        kit = holdfast.ActorKit(self.load(TERMS, around).Deal, 1)
        kit.actor.keep(given)
        return kit.restart(self.load("import copy, json", terms, around.replace("Actor,", "Actor, version=2,") + """
    @classmethod
    def upgrade(cls, version, state): return {"kept": %s}""" % kept).Deal).state.kept

    def test_an_upgrade_may_copy_and_move_a_dict(self) -> None:
        for copied in COPIES:
            with self.subTest(copied):
                given, left = self.upgraded([{"rate": 1}, {"days": 7, "rate": 1}],
                                            "[%s for it in reversed(state['kept'])]" % copied,
                                            TERMS.replace("= 7", "= 3"))
                self.assert_agreed(left)
                self.assertEqual({"days", "rate"}, given.model_fields_set)

    def test_a_copy_sets_what_it_assigns_and_keeps_an_unset_none(self) -> None:
        for copied in "{**state['kept'][0], 'rate': 1}", "{**state['kept'][0], **state['kept'][1]}":
            self.assert_agreed(self.upgraded([{}, {"rate": 1}], "[%s]" % copied, LATER)[0])

    def test_an_upgrade_may_make_a_model_of_a_dict(self) -> None:
        for made in "Terms(**it)", "Terms.model_validate(it)":
            left, given = self.upgraded([{"rate": 1}, {"days": 7, "rate": 1}], "[%s for it in state['kept']]" % made)
            self.assert_agreed(left)
            self.assertEqual({"days", "rate"}, given.model_fields_set)

    def test_an_upgrade_may_keep_a_dict_beside_its_copy(self) -> None:
        for each in self.upgraded([{"rate": 1}], "[*state['kept'], dict(state['kept'][0])]", LATER):
            self.assert_agreed(each)

    def test_an_upgrade_may_turn_the_fields_into_attributes(self) -> None:
        kit = holdfast.ActorKit(self.load(TERMS, PLAIN).Deal, 1)
        kit.actor.keep({"rate": 1})
        kit.restart(self.load("""
            class Deal(holdfast.Actor, type="deal", version=2):
                days: int = 0
                rate: int = 0
                limit: int = 5
                @classmethod
                def upgrade(cls, version, state): return {**state["kept"]}""").Deal).migrate()
        self.assertEqual({"days": 7, "rate": 1, "limit": 5}, vars(kit.state))
        self.assertNotIn("holdfast.unset", repr(kit._states))

    def test_what_fits_only_without_its_unset_fields_is_still_stored(self) -> None:
        with mock.patch.object(unset, "_MOST_BYTES", 200):
            self.assertEqual({"kept": [{"rate": 1}] * 9}, stored(self.load(TERMS, CASES[1][0]), "[T] * 9"))


@starts_hosts
@needs("pydantic")
class UnsetAtHostTest(HttpCase, DeployingCase):
    def test_a_migration_fills_in_the_values_and_only_the_class_sees_the_note(self) -> None:
        DeployingCase.setUp(self)
        m, changes = self.m, self.m.named("changes").Queue()
        with mock.patch.object(state_forms, "NOTED", unset.every_unset), mock.patch.object(
                entry_forms, "NOTED", unset.every_unset):  # as version 0.5 has stored them
            m.run_actors(self.load(TERMS, PLAIN).Deal)
            m.actor("deal", 1).keep({"rate": 1})
        self.assertEqual({"kept": {"rate": 1}}, changes.get(timeout=LATEST_S)["state"])
        old = self.load(TERMS, PLAIN)
        m.run_actors(old.Deal)
        for _ in "before", "after":
            self.assertEqual(1, len(list(m.states(old.Deal, where={"kept": old.Terms()}))))
            HostOperations(m._line, HOST).migrate_actor("deal/1", 1)
        deal = self.load(LATER, PLAIN).Deal
        m.run_actors(deal)
        for seen in (changes.get(timeout=LATEST_S)["state"]["kept"], m.state("deal", 1)["kept"],
                     dict(m.entries("deal", 1, "all"))[1],
                     self.ask("states?prefix=deal")["states"][0]["state"]["kept"]):
            self.assertEqual({"days": 7, "rate": 1}, seen)
        self.assertEqual(AGREED, self.ask("actors/deal/1/state")["state"]["kept"])
        self.assertEqual(AGREED, self.ask("actors/deal/1/entries?name=all")["entries"][0]["value"])
        self.assertEqual(1, len(list(m.states("deal", where=["kept.days=7", "kept.limit=null"]))))
        m.mend("deal", 1, lambda state: state["kept"].update(rate=2))
        self.assertEqual({"rate": 2}, m.state(deal, 1).kept.model_dump(exclude_unset=True))
        m.mend(deal, 1, {"kept.limit": 5})
        self.assertEqual({"limit": 5, "rate": 2}, m.state(deal, 1).kept.model_dump(exclude_unset=True))
