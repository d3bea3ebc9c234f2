"""One version of a class reads what another has written."""
import asyncio
import importlib
import pathlib
import secrets
import sys
import tempfile
from typing import Any
from unittest import mock

import holdfast
import holdfast.aio
from holdfast import ActorKit, ActorState, Unavailable
from holdfast.actors.turns import described
from holdfast.actors.data.reading import Reader
from holdfast.actors.schemas import schema_of

from .deployments import DeployingCase
from .host import starts_hosts
from .programs import LATEST_S

SHOP = """
class Shop(holdfast.Actor, type="deployed", changes_to="changes"%s):
    def run(self, code: str):
        exec(code)
"""
CALLS = """
@holdfast.task(pauses=(0.02, 0.02), attempts=10_000)
def mail(to: str, text: str) -> str:
    raise OSError("not yet")

class Shop(holdfast.Actor, type=TYPE):
    def begin(self):
        self.send(Shop, "other").note("message", "hi")
        self.remind("now", 0).note("reminder", "hi")
        self.task(mail, then=partial(self.note, "outcome"))("ann", "hi")
        self.task(mail, or_else=partial(self.failed, "error", "hi"))("nobody", text="hi")

    @holdfast.internal
    def note(self, what: str, text: str):
        raise holdfast.Unavailable("not yet")

    @holdfast.internal(False)
    def failed(self, what: str, text: str, error: Exception): ...
"""
CHANGED_CALLS = """
@holdfast.Formerly("mail")
@holdfast.task
def post(text: str, cc: Optional[str] = None, recipient: Annotated[str, holdfast.Formerly("to")] = "") -> str:
    if recipient == "nobody":
        raise holdfast.DoNotRetry()
    return "%s %s %s" % (text, recipient, cc)

class Shop(holdfast.Actor, type=TYPE):
    @holdfast.internal
    @holdfast.Formerly("note")
    def noted(self, text: str, what: str):
        self.send(TYPE).put("%s: %s" % (what, text))

    @holdfast.internal(False)
    def failed(self, error: Exception, text: str, what: str):
        self.noted(text, what)
"""
NOTED = ["error: hi", "message: hi", "outcome: hi ann None", "reminder: hi"]


def shop(*members: str, options: str = "") -> str:
    return SHOP % options + "".join("    %s\n" % each for each in members)


class VersionsTest(DeployingCase):
    def kit(self, *parts: str) -> Any:
        return ActorKit(self.load(*parts).Shop, 1)

    def test_old_code_reads_and_keeps_a_new_attribute(self) -> None:
        old = self.load(shop("text: str = ''")).Shop
        new = self.load(shop("text: str = ''", "pinned: bool = False")).Shop
        kit: Any = ActorKit(new, 1)
        kit.actor.run("self.pinned = True")
        kit.restart(old).actor.run("self.text = 'a'")
        kit.mend(lambda state: setattr(state, "text", state.text + "b"))
        self.assertEqual({"text": "ab"}, vars(ActorState.of(old, kit.sent[-1].args[0]).state))
        self.assertEqual({"text": "ab", "pinned": True}, vars(kit.restart(new).state))
        kit.restart(old).actor.run("self.delete(); self.text = 'c'")
        self.assertEqual({"text": "c", "pinned": False}, vars(kit.restart(new).state))

    def test_a_renamed_attribute_needs_its_mark_and_can_be_rolled_back(self) -> None:
        old = self.load(shop("balance: int = 0")).Shop
        kit: Any = ActorKit(old, 1)
        kit.actor.run("self.balance = 5")
        kit.restart(self.load(shop("funds: int = 0")).Shop)
        self.assertRaisesRegex(Unavailable, "'balance'.*'funds'.*Formerly", kit.actor.run, "")
        kit.restart(self.load(shop("funds: Annotated[int, holdfast.Formerly('balance')] = 0")).Shop)
        kit.actor.run("self.funds += 1")
        self.assertRaisesRegex(TypeError, "migrate", lambda: ActorState.of(old, kit.sent[-1].args[0]).state.balance)
        self.assertEqual(6, kit.restart(old).state.balance)

    def test_attributes_that_one_version_has_side_by_side_are_no_rename(self) -> None:
        kit = self.kit(shop("a: int = 0"))
        kit.actor.run("self.a = 5")
        both = self.load(shop("a: int = 0", "b: int = 0")).Shop
        kit.restart(both).restart(self.load(shop("b: int = 0")).Shop).actor.run("self.b += 1")
        self.assertEqual({"a": 5, "b": 1}, vars(kit.restart(both).state))

    def test_a_newer_entry_is_never_a_dict(self) -> None:
        line, entries = "class Line(NamedTuple):\n    sku: str\n", shop("lines: holdfast.Entries[int, Line]")
        kit = self.kit(line + "    cents: int = 0", entries)
        kit.actor.run("self.lines.update({1: Line('a'), 2: Line('b', 5)})")
        kit.restart(self.load(line, entries).Shop).actor.run("assert self.lines[1] == Line('a')")
        self.assertRaisesRegex(Unavailable, "did not run.*lose the attribute 'cents'", kit.actor.run, "self.lines[2]")
        self.assertEqual("b", kit.state.lines[2].sku)
        with self.assertRaisesRegex(Unavailable, "entr"):
            kit.actor.run("try: self.lines[2]\nexcept Exception: pass")

    def test_waiting_calls_follow_renames_and_new_parameters(self) -> None:
        kit = self.kit("TYPE = 'deployed'", CALLS)
        kit.actor.begin()
        new = self.load("TYPE = 'deployed'", CHANGED_CALLS)
        kit.restart(new.Shop).advance(1).stub(new.post, new.post)
        self.assertEqual(NOTED, sorted(each.args[0] for each in kit.sent if each.op == "put"))

    def test_old_code_takes_a_new_parameter_only_with_its_default(self) -> None:
        kit = self.kit(shop("@holdfast.Formerly('add')", "def put(self, sku: str, gift: int = 0, count: int = 1): ..."))
        kit.actor.run("self.remind('a', 1).put('tea', 0, 2); self.remind('b', 1).put('tea', 7)")
        kit.restart(self.load(shop("count: int = 0", "def add(self, sku: str, count: int = 1): self.count += count"))
                    .Shop).advance(1)
        self.assertEqual((2, ["b"]), (kit.state.count, [each.reminder for each in kit.failed]))
        self.assertIn("would lose the argument 'gift'", str(kit.failed[0].error))

    def test_a_misspelled_key_is_refused_even_if_it_is_empty(self) -> None:
        kit = self.kit("@dataclass\nclass Team:\n    lead: Optional[str] = 'ann'",
                       shop("def lead(self, team: Team): return team.lead"))
        self.assertRaisesRegex(Exception, "would lose the attribute 'laed'", kit.actor.lead, {"laed": None})
        self.assertEqual("bob", kit.actor.lead({"lead": "bob", "newer": None}))

    def test_a_parameter_that_is_renamed_without_a_mark(self) -> None:
        kit = self.kit(shop("def add(self, n: int): ..."))
        kit.actor.run("self.remind('a', 1).add(2)")
        kit.restart(self.load(shop("count: int = 0", "def add(self, more: int): self.count += more")).Shop).advance(1)
        self.assertEqual((0, 1, 0), (kit.state.count, len(kit.failed), len(kit.warnings())))

    def test_pickles_follow_the_rule(self) -> None:
        self.assert_pickles_follow_the_rule("@dataclass\nclass Line:")
        self.assert_pickles_follow_the_rule("class Line(NamedTuple):")

    def test_a_pickled_named_tuple_of_another_length_is_read_or_declined(self) -> None:
        short = "class Line(NamedTuple):\n    sku: str\n"
        longer = short + "    cents: int = 0"
        self.assertEqual(("a",), self.through_pickle(longer, "Line('a')", short, True))
        self.assertIn("lose the attribute 'cents'", str(self.through_pickle(longer, "Line('a', 5)", short, True)))
        self.assertIn("lacks 'cents'", str(self.through_pickle(short, "Line('a')", short + "    cents: int", False)))

    def test_pickled_constants_and_members_can_be_renamed(self) -> None:
        union = "@dataclass\nclass {0}: n: int\n@dataclass\nclass Lost: n: int\nLine = Union[{0}, Lost]"
        for old, was, new, now in (
                ("class Line(enum.Enum): PAID = 'p'", "Line.PAID",
                 "@holdfast.Formerly(DONE='p')\nclass Line(enum.Enum): DONE = 'd'", "Line.DONE"),
                (union.format("Paid"), "Paid(n=1)",
                 "@holdfast.Formerly('Paid')\n" + union.format("Done"), "Done(n=1)")):
            self.assertEqual(now, str(self.through_pickle(old, was, new, False)))
            self.assertEqual(was, str(self.through_pickle(new, now, old, True)))

    def test_a_new_member_of_a_union_is_not_taken_for_the_old_class(self) -> None:
        old = "@dataclass\nclass Paid: n: int\nLine = Paid\n"
        new = old + "@dataclass\nclass Refunded: n: int\nLine = Union[Paid, Refunded]"
        self.assertIn("is a Refunded", str(self.through_pickle(new, "Refunded(1)", old, True)))

    def test_arguments_that_a_type_checker_accepts_fit(self) -> None:
        cases = [("Union[Sequence[int], date]", "Pair(1, 2)"), ("Union[float, Decimal]", "Level.LOW")]
        cases += [("tuple[int, %s]" % rest, "1, 'a', 'b'") for rest in ("*tuple[str, ...]", "Unpack[Texts]")]
        for hint, code in cases:
            module = self.load("class Pair(NamedTuple): a: int; b: int", "class Level(enum.IntEnum): LOW = 1",
                               "Texts = tuple[str, ...]", shop("def same(self, value: %s): return value" % hint))
            kit: Any = ActorKit(module.Shop, 1)
            value = eval(code, vars(module))
            with self.subTest(hint):
                self.assertEqual((value, []), (kit.actor.same(value), kit.warnings()))

    def test_an_argument_may_contain_itself(self) -> None:
        line = "@dataclass\nclass Line:\n    next: 'list[Line]'\nring = Line([])\nring.next.append(ring)"
        ring = self.through_pickle(line, "ring", line, False)
        self.assertIs(ring, ring.next[0])

    def test_a_retyped_plain_value(self) -> None:
        kit = self.kit(shop("counts: dict[str, str] = {}"))
        kit.actor.run("self.counts['secret'] = '5'")
        kit.restart(self.load(shop("counts: dict[str, int] = {}")).Shop)
        with self.assertRaisesRegex(Unavailable, r"'counts\.\*' must be of the type int, not str"):
            kit.actor.run("")

    def test_what_a_lenient_class_has_stored_opens_but_is_not_stored_anew(self) -> None:
        kind = self.load(shop("total: int = 0", "note: str = ''")).Shop
        own = schema_of(kind)
        for known in [], [own], [dict(own, strict=False, state={}), own]:
            self.assertEqual({"total": "500500"}, Reader(kind, lambda: known).state({"total": "500500"}).values)
        self.assertRegex(ActorKit(kind, 1).warnings()[0], "'total' must be of the type int")
        for reader in Reader(kind, lambda: [dict(own, state={}), own]), Reader(kind, is_edit=True):
            self.assertRaisesRegex(TypeError, "must be of the type int", reader.state, {"total": "500500"})

    def test_nothing_is_stored_that_would_be_declined(self) -> None:
        for code in ("self.n = '5'", "self.all[1] = '5'", "self.send(Shop, 2).add('5')", "self.task(count)('5')",
                     "self.remind('a', 0).add('5')", "self.task(count, then=partial(self.add, '5'))(5)"):
            module = self.load("@holdfast.task\ndef count(n: int): ...",
                               shop("n: int = 0", "all: holdfast.Entries[int, int]", "def add(self, n: int): ..."))
            kit: Any = ActorKit(module.Shop, 1)
            kit.stub(module.count, module.count)
            with self.subTest(code), self.assertRaisesRegex(TypeError, "must be of the type int, not str"):
                kit.actor.run(code)

    def test_a_misplaced_formerly_is_refused(self) -> None:
        for members in (["n: Optional[Annotated[int, OLD]] = 0"], ["n: int = OLD"], ["_n: Annotated[int, OLD] = 0"],
                        ["n: Annotated[int, OLD] = 0", "old: int = 0"], ["n: Annotated[int, holdfast.Formerly] = 0"],
                        ["n: Annotated[int, OLD] = 0", "m: Annotated[int, OLD] = 0"], ["@OLD", "def _add(self): ..."],
                        ["n: Annotated[holdfast.Entries[int, int], OLD]"], ["@OLD", "@property", "def n(self): ..."],
                        ["@OLD", "def add(self): ...", "def old(self): ..."],
                        ["@holdfast.Formerly", "def add(self): ..."], ["def add(self) -> Annotated[int, OLD]: ..."],
                        ["def add(self, n: Annotated[int, OLD], old): ..."], ["def add(self, n=OLD): ..."],
                        ["@holdfast.Formerly(A=2)", "class E(enum.Enum): A, B = 1, 2"],
                        ["@holdfast.Formerly(C=3)", "class E(enum.Enum): A, B = 1, 2"]):
            with self.subTest(members), self.assertRaisesRegex(TypeError, "Formerly"):
                self.kit("OLD = holdfast.Formerly('old')", shop(*members))

    def test_an_upgrade_without_a_version_is_reported(self) -> None:
        for members in (["@classmethod", "def upgrade(cls, version, state): ..."],
                        ["all: holdfast.Entries[int, int] = holdfast.Entries.upgrade_with(max)"]):
            kit = self.kit(shop(*members, options=", version=2"))
            with self.assertRaisesRegex(TypeError, "upgrade.* has no effect, because the class has version 1"):
                kit.restart(self.load(shop(*members)).Shop)


class SchemaTest(DeployingCase):
    def test_it_has_the_stored_forms_and_only_constant_defaults(self) -> None:
        rules = described(self.load("""
            @dataclass
            class Line:
                price: Annotated[Decimal, holdfast.Formerly("cost")]
                day: date = field(default_factory=date.today)
                parts: "list[Line]" = field(default_factory=lambda: [])
            """, shop("line: Optional[Line] = None", "pinned: bool = False")).Shop)["rules"]
        line = {"$ref": "#/$defs/Line"}
        self.assertEqual({"line": {"anyOf": [line, {"type": "null"}], "default": None},
                          "pinned": {"type": "boolean", "default": False}}, rules["schema"]["state"]["properties"])
        self.assertEqual({"Line": {"type": "object", "required": ["price"], "properties": {
            "price": {"type": "string", "format": "decimal", "x-formerly": ["cost"]},
            "day": {"type": "string", "format": "date"},
            "parts": {"type": "array", "items": line, "default": []}}}}, rules["schema"]["$defs"])

    def test_it_has_no_default_that_may_be_secret_or_differ_between_workers(self) -> None:
        fixed = ["str = 'en'", "int = 60 * 60", "Decimal = Decimal('0.19')", "date = date(1999, 1, 2)",
                 "tuple = ('a', -1.5)", "Login = Login('guest')", "frozenset = frozenset(['a'])"]
        varying = ["str = KEY", "bytes = KEY.encode()", "dict = {'key': KEY}", "Login = Login(KEY)",
                   "float = time.time()", "uuid.UUID = uuid.uuid4()", "date = date.today()",
                   "frozenset = frozenset(['a', 'b'])"]
        members = ["v%d: %s" % each for each in enumerate(fixed + varying)] + ["imported: str = settings.TEXT"]
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(sys, "path", [folder, *sys.path]):
            pathlib.Path(folder, "shop_settings.py").write_text("TEXT = 'of the settings'")
            self.addCleanup(sys.modules.pop, "shop_settings", None)
            pathlib.Path(folder, "shop.py").write_text(self.source(
                "import secrets, time, uuid, shop_settings as settings", "KEY = secrets.token_hex()",
                "class Login(NamedTuple): key: str", shop(*members, "def pay(self, %s): ..." % ", ".join(members))))
            schema = described(importlib.import_module("shop").Shop)["rules"]["schema"]
        known = ["v%d" % at for at in range(len(fixed))]
        for record, wanted in (schema["state"], [*known, "imported"]), (
                schema["operations"]["pay"]["parameters"], known):
            self.assertEqual(wanted, [name for name, each in record["properties"].items() if "default" in each])
            self.assertEqual([], record["required"])

    def test_a_class_whose_schema_is_too_large_runs_without_one(self) -> None:
        for member in "text: str = 'a' * 300_000", "deep: list = " + "[" * 30 + "]" * 30:
            kind = self.load(shop(member)).Shop
            self.assertNotIn("schema", described(kind)["rules"])
            self.assertIn("its schema has more than", ActorKit(kind, 1).warnings()[0])


@starts_hosts
class OnAHostTest(DeployingCase):
    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.host = private._host

    def setUp(self) -> None:
        super().setUp()
        self.type, self.m = "shop_" + secrets.token_hex(4), self.connect()

    def connect(self) -> Any:
        m = holdfast.Manager(self.host.bridge, self.host.key)
        self.addCleanup(m.shutdown)
        return m

    def deploy(self, *parts: str) -> Any:
        """@return the class, and the manager that is its worker"""
        kind = self.load("TYPE = %r" % self.type, *(each.replace('"deployed"', "TYPE") for each in parts)).Shop
        worker = self.connect()
        worker.run_actors(kind)
        return kind, worker

    def test_waiting_calls_follow_renames_and_new_parameters(self) -> None:
        noted = self.m.named(self.type).Queue()
        _, old = self.deploy(CALLS)
        self.m.actor(self.type, 1).begin()
        old.shutdown()
        self.deploy(CHANGED_CALLS)
        self.assertEqual(NOTED, sorted(noted.get(timeout=LATEST_S) for _ in NOTED))
        self.assertRaises(holdfast.Denied, self.m.actor(self.type, 1).note, "a", "b")

    def test_renamed_calls_survive_a_rollback(self) -> None:
        self.roll_back(side_by_side=False)

    def test_renamed_calls_survive_a_rollback_in_which_the_old_worker_starts_first(self) -> None:
        self.roll_back(side_by_side=True)

    def roll_back(self, side_by_side: bool) -> None:
        noted = self.m.named(self.type).Queue()
        _, new = self.deploy(CALLS.replace("def mail", "@holdfast.Formerly('post')\ndef mail")
                             .replace("def note", "@holdfast.Formerly('noted')\n    def note"))
        self.m.actor(self.type, 1).begin()
        if not side_by_side:
            new.shutdown()
        self.deploy(CHANGED_CALLS.replace("@holdfast.Formerly", "# "))
        new.shutdown()
        self.assertEqual(NOTED, sorted(noted.get(timeout=LATEST_S) for _ in NOTED))
        self.assertRaises(holdfast.Denied, self.m.actor(self.type, 1).note, "a", "b")

    def test_refused_gets_no_names_and_data_cannot_pose_as_names(self) -> None:
        noted = self.m.named(self.type).Queue()
        self.deploy(shop("def fail(self, n: int): raise ValueError",
                         "def refused(self, message, error): self.send(TYPE).put(message.args)"))
        actor = self.m.actor(self.type, 1)
        actor.run("self.send(Shop, 2).fail(5)")
        self.assertEqual([5], noted.get(timeout=LATEST_S))
        self.assertRaisesRegex(holdfast.BadArguments, "reserves", actor.run,
                               "self.send(TYPE, 2).fail(5, {'$parameters': ['n']})")

    def test_a_search_agrees_with_the_class(self) -> None:
        self.deploy(shop("balance: int = 0"))
        self.m.actor(self.type, 1).run("self.balance = 5")
        new, _ = self.deploy(shop("funds: Annotated[int, holdfast.Formerly('balance')] = 0", "pin: bool = False"))
        self.assertEqual([5], [each.funds for _, each in self.m.states(new, {"pin": False, "funds": 5})])
        self.assertEqual([], list(self.m.states(new, [("pin", "!=", False)])))
        upgraded, _ = self.deploy(shop("cents: int = 0", "@classmethod", "def upgrade(cls, version, state): "
                                       "return {'cents': 100 * state['balance']}", options=", version=2"))
        self.assertEqual(500, self.m.state(upgraded, 1).cents)
        self.assertEqual([500], [each.cents for _, each in self.m.states(upgraded, "cents>100")])

    def test_an_old_front_end_reads_and_edits_newer_states(self) -> None:
        line = "@dataclass\nclass Line:\n    %s: %s = ''"
        members = "all: holdfast.Entries[int, Line]", "def first(self) -> Line: return self.all[1]"
        old, worker = self.deploy(line % ("sku", "str"), shop("balance: int = 0", *members))
        worker.shutdown()
        new, _ = self.deploy(line % ("code", "Annotated[str, holdfast.Formerly('sku')]"), shop(
            "funds: Annotated[int, holdfast.Formerly('balance')] = 0", "pinned: bool = False", *members))
        self.m.actor(new, 1).run("self.funds, self.pinned, self.all[1] = 5, True, Line('a')")
        self.assertEqual({"balance": 5}, vars(self.m.state(old, 1)))
        self.assertEqual([5], [each.balance for _, each in self.m.states(old)])
        self.assertEqual(["a"], [each.sku for _, each in self.m.entries(old, 1, "all")])
        self.assertEqual("a", self.m.actor(old, 1).first().sku)

        async def read() -> Any:
            async with holdfast.aio.Manager(self.host.bridge, self.host.key) as m:
                return ((await m.state(old, 1)).balance, [each.balance async for _, each in m.states(old)],
                        [each.sku async for _, each in m.entries(old, 1, "all")], (await m.actor(old, 1).first()).sku)
        self.assertEqual((5, [5], ["a"], "a"), asyncio.run(read()))
        self.m.mend(old, 1, lambda state: setattr(state, "balance", 6))
        self.assertEqual({"funds": 6, "pinned": True}, self.m.state(self.type, 1))


class ReorderedTupleTest(DeployingCase):
    def test_the_fields_go_by_their_names(self) -> None:
        old, new = ("class Line(NamedTuple):\n    %s: int\n    %s: int" % names for names in (("x", "y"), ("y", "x")))
        self.assertEqual("Line(y=2, x=1)", repr(self.through_pickle(old, "Line(x=1, y=2)", new, False)))
