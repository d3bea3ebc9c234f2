"""Models of pydantic in actors."""
import pickle
import sys
import uuid
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from typing import Any, Generic, Literal, TypeVar, Union
from unittest import mock
from zoneinfo import ZoneInfo

import holdfast
from holdfast.actors import turns
from holdfast.actors.calls import Mismatch, method_of
from holdfast.actors.data.pickles import opened
from holdfast.actors.data.values import from_call
from holdfast.actors.turns import described
from holdfast.values import Opener

from .attached import attached
from .deployments import DeployingCase
from .holders import HolderCase, holder
from .host import starts_hosts
from .marks import is_installed, needs, release
from .programs import LATEST_S
from .seeds import SEED
from .test_actor_arguments import PLACES, REFUSED, TYPES, ArgumentsCase, Case, cases
from .test_actor_columns import ChanceOfModels, ColumnsCase
from .test_guide import DOCS

T = TypeVar("T")
if is_installed("pydantic"):
    from pydantic import BaseModel, EmailStr, Field, HttpUrl, RootModel, SecretStr, create_model

    class Line(BaseModel, frozen=True):
        sku: str = Field(alias="SKU")
        price: Decimal = Field(Decimal(1), gt=0)

    class Order(BaseModel):
        kind: Literal["order"] = "order"
        id: uuid.UUID = Field(default_factory=uuid.uuid4)
        at: datetime
        shop: HttpUrl
        lines: list[Line] = []

    class Page(BaseModel, Generic[T]):
        items: list[T]

    class Names(RootModel[list[str]]):
        pass

    class Login(BaseModel):
        password: SecretStr

    LinePage = Page[Line]
    LINE = Line(SKU="tea", price=Decimal("1.10"))
    ORDER = Order(at="2026-01-01T00:00:00+01:00", shop="https://shop.example/", lines=[LINE])


@needs("pydantic")
class PydanticTest(HolderCase):
    def test_models_come_back_the_same(self) -> None:
        self.assert_kept((Order, ORDER), (set[Line], {LINE}), (dict[str, Union[Order, Line]], {"a": ORDER, "b": LINE}),
                         (LinePage, LinePage(items=[LINE])), (Names, Names(["a"])), (HttpUrl, ORDER.shop))

    def test_a_time_of_the_repeated_hour_is_stored(self) -> None:
        meeting = create_model("Meeting", at=(datetime, ...), others=(dict[datetime, frozenset[datetime]], ...))
        for fold, offset in (0, "+02:00"), (1, "+01:00"):
            at = datetime(2026, 10, 25, 2, 30, tzinfo=ZoneInfo("Europe/Berlin"), fold=fold)
            stored = self.after_change(meeting, meeting(at=at, others={at: {at}}), meeting)
            self.assertEqual("2026-10-25T02:30:00" + offset, stored.at.isoformat())
        secret = create_model("Secret", __base__=meeting, pin=(SecretStr, ...))
        self.assert_refused(secret, secret(at=at, others={}, pin="1234"), "a secret")

    def test_a_model_that_would_come_back_as_none_is_refused_in_a_long_list_too(self) -> None:
        maybe = RootModel[Union[int, None]]
        self.assert_refused(list[maybe], [maybe(1), maybe(None), maybe(3)], "would come back as None")

    def test_data_is_validated(self) -> None:
        self.assert_read(Line, {"SKU": "tea", "price": "1.10"}, LINE)
        self.assert_read(Union[Order, Line], {"SKU": "tea", "price": Decimal("1.10")}, LINE)
        offer, data = create_model("Offer", __base__=Line), {"SKU": "tea", "price": -4711}
        with self.assertRaisesRegex(TypeError, "price' is not valid: Input should be greater than 0") as caught:
            self.assert_read(offer, data, data)
        self.assertNotIn("4711", str(caught.exception))

    def test_a_dict_of_0_3_stays_if_its_model_would_lose_or_change_a_part(self) -> None:
        for hint, data in ((Line, {}), (Line, {"SKU": "tea", "price": 1.5}), (Line, {"SKU": "tea", "more": 1}),
                           (Login, {"password": "sesame"}), (Names, ("a",)), (HttpUrl, "https://SHOP.example")):
            self.assert_same(data, self.after_change(object, data, hint))
        tags = create_model("Tags", tags=(set[int], ...))
        self.assertEqual(tags(tags={1, 2}), self.after_change(object, {"tags": [2, 1]}, tags))

    def test_what_its_json_would_lose_is_refused(self) -> None:
        self.assertNotIn("sesame", self.assert_refused(Login, Login(password="sesame"), "a secret"))
        self.assert_refused(Line, LINE.model_copy(update={"price": Decimal(-1)}), "greater than 0")
        self.assert_refused(Line, create_model("Gift", __base__=Line, wish=(str, ""))(SKU="tea"), "a subclass")

    def test_a_model_may_gain_fields_but_loses_none(self) -> None:
        more = create_model("Line", __base__=Line, count=(int, 1))
        self.assertEqual(1, self.after_change(Line, LINE, more).count)
        self.assertEqual(LinePage(items=[Line(SKU="tea")]),
                         self.after_change(Page[more], Page[more](items=[more(SKU="tea")]), LinePage))
        with self.assertRaisesRegex(holdfast.Unavailable, "Line would lose the attribute 'count'"):
            self.after_change(Page[more], Page[more](items=[more(SKU="tea", count=2)]), LinePage)

    def test_a_waiting_message_fits_the_next_version(self) -> None:
        data = pickle.dumps(LinePage(items=[LINE]))
        renamed = create_model("Sheet", items=(list[create_model("Item", sku=(str, ...))], ...))
        unknown = opened(lambda find: Opener(repr, False).loads(data, find), (), False)
        self.assertEqual("tea", from_call(unknown, renamed).items[0].sku)
        data, more = pickle.dumps(LINE), create_model("Line", __base__=Line, count=(int, 1))
        with mock.patch.object(sys.modules[__name__], "Line", more):
            self.assertEqual(more(SKU="tea", price=LINE.price), from_call(pickle.loads(data), more))

    def test_data_is_refused_for_a_class_that_cannot_validate_it(self) -> None:
        with mock.patch.dict(sys.modules, email_validator=None):
            self.assertRaises(TypeError, self.assert_read, EmailStr, "ann@shop.example", None)

    def test_a_default_may_be_its_field(self) -> None:
        self.assertEqual([], holdfast.ActorKit(holder(list[Line], Field(default_factory=list)), 1).actor.kept())


MODEL = "from pydantic import BaseModel, Field\nclass Line(BaseModel):"
BOOK = """
class Book(holdfast.Actor, type="book"):
    lines: holdfast.Entries[int, Line]

    def add(self, number: int, line: Line) -> bool:
        self.lines[number] = line
        return "cents" in Line.model_fields

    def shown(self, number: int) -> str:
        return repr(self.lines[number])
"""
PAYMENT = """
    id: int
    error: Optional[str] = None

@holdfast.task
def charge() -> %s:
    return %s

class Till(holdfast.Actor, type="deployed", changes_to="changes"):
    seen: str = ""
    def pay(self): self.task(charge, then=self.paid)()
    @holdfast.internal(False)
    def paid(self, result: %s): self.seen = repr(result)
"""
PARTS = """
from pydantic import BaseModel
class Cell(NamedTuple): x: int
class Visa(BaseModel): kind: Literal["visa"]
class Cash(BaseModel): kind: Literal["cash"]
"""
AROUND_LINE = """
    sku: str
    %s

class Box(BaseModel):
    line: Line

@dataclass
class Bag:
    line: Line

class Shop(holdfast.Actor, type="deployed"):
    def take(self, given: %s): return given
"""
PATCHES = """
import uuid
from pydantic import BaseModel, Field

class Home(BaseModel):
    city: Optional[str] = None
    street: Optional[str] = None

class Patch(BaseModel):
    name: Optional[str] = None
    note: Optional[str] = None
    home: Optional[Home] = None

class Ticket(BaseModel):
    kind: Literal["ticket"] = "ticket"
    id: uuid.UUID = Field(default_factory=uuid.uuid4)
    tags: list[str] = []
    level: int = 1

seen = []

@holdfast.task
def echo(patch: Patch) -> Patch:
    return patch

class Desk(holdfast.Actor, type="desk"):
    latest: Optional[Patch] = None
    all: holdfast.Entries[int, Patch]
    ticket: Optional[Ticket] = None

    def propose(self, patch: Patch):
        self.latest = self.all[1] = patch
        self.send(Desk, self.key).arrive(patch)
        self.remind("now", 0).arrive(patch)
        self.task(echo, then=partial(self.arrive, patch))(patch)

    @holdfast.internal(False)
    def arrive(self, patch: Patch, outcome: Optional[Patch] = None):
        seen.extend([patch] if outcome is None else [patch, outcome])

    def touch(self):
        self.all[1] = self.all[1]

    def file(self, ticket: Ticket):
        self.ticket = ticket
"""


@needs("pydantic")
class VersionsTest(DeployingCase):
    def test_pickles_follow_the_rule(self) -> None:
        self.assert_pickles_follow_the_rule(MODEL)

    def test_a_pickle_still_knows_which_fields_were_set(self) -> None:
        old = MODEL + "\n    sku: str = ''\n    note: str = ''\n"
        new = old.replace("sku: str", "code: Annotated[str, holdfast.Formerly('sku')]") + "    cents: int = 0"
        self.assertEqual({"code"}, self.through_pickle(old, "Line(sku='a')", new, False).model_fields_set)
        self.assertEqual({"sku"}, self.through_pickle(new, "Line(code='a')", old, True).model_fields_set)

    def test_unset_fields_stay_unset(self) -> None:
        module = self.load(PATCHES)
        for given in {}, {"name": "ann"}, {"note": None}, {"name": None, "note": None}, {"home": {"city": "Ulm"}}:
            kit = holdfast.ActorKit(module.Desk, 1)
            kit.stub(module.echo, module.echo)
            (data,), _ = method_of(module.Desk, "propose").sent([module.Patch(**given)], {}, True)  # as a user does
            module.seen.clear()
            kit.actor.propose(data)
            kit.advance(0).restart(module.Desk).actor.touch()
            with self.subTest(given):
                self.assertEqual([given] * 4, [each.model_dump(exclude_unset=True) for each in module.seen])
                stored = [each.model_dump(exclude_unset=True) for each in (kit.state.latest, kit.state.all[1])]
                self.assertEqual([given] * 2, stored)

    def test_a_continuation_without_the_model_gets_only_the_set_fields(self) -> None:
        for hint, returned, made in (("Any", "Line", "%s"), ("dict[str, Any]", "dict[str, Line]", "{'a': %s}"),
                                     ("list", "list[Line]", "[%s]"), ("object", "Optional[Line]", "%s")):
            module = self.load(MODEL + PAYMENT % (returned, made % "Line(id=1)", hint))
            kit = holdfast.ActorKit(module.Till, 1)
            kit.stub(module.charge, module.charge)
            kit.actor.pay()
            with self.subTest(hint):
                self.assertEqual(made % {"id": 1}, kit.advance(0).state.seen)

    @starts_hosts
    def test_a_host_says_which_continuation_takes_a_result(self) -> None:
        module = self.load(MODEL + PAYMENT % ("Line", "Line(id=1)", "Any"))
        with holdfast.Manager() as m:
            changes = m.named("changes").Queue()
            m.actor(module.Till, 1).pay()
            self.assertNotIn("error", changes.get(timeout=LATEST_S)["state"]["seen"])

    def test_a_pickle_with_a_field_that_no_schema_knows_is_declined(self) -> None:
        for hint, made in (("Line", "%s"), ("list[Line]", "[%s]"), ("Union[Line, Box]", "%s"),
                           ("Box", "Box(line=%s)"), ("Bag", "Bag(line=%s)")):
            for gained in "", "count: int = 1":
                old = self.load(MODEL + AROUND_LINE % ("coupon: str", hint))
                stored = pickle.dumps(eval(made % "Line(sku='a', coupon='x')", vars(old)))
                new = self.load(MODEL + AROUND_LINE % (gained, hint))

                def take(data: bytes, new: Any = new, **more: Any) -> Any:
                    turn = dict(type="deployed", key="1", method="take", version=0, state={}, reminders={}, now_ms=0,
                                waits_for_code=True, **more)
                    return turns.run(new.Shop, turn, [pickle.loads(data)], {}, *[mock.Mock()] * 3).result
                with self.subTest(hint=hint, gained=gained):
                    self.assertRaisesRegex(Mismatch, "coupon", take, stored, names=["given"])  # from a newer sender
                    self.assertRaisesRegex(Mismatch, "coupon", take, stored)

    def test_data_that_no_known_version_has_written_is_not_left_to_one(self) -> None:
        for hint, part in ("Cell", [1, 2]), ("Union[Visa, Cash]", {"kind": "gift"}):
            shop = self.load(PARTS, MODEL + AROUND_LINE % ("part: " + hint, "Line")).Shop
            take, given = holdfast.ActorKit(shop, 1).actor.take, {"sku": "a", "part": part}
            self.assertRaisesRegex(TypeError, "part", take, given)

    def test_a_waiting_task_keeps_a_default_that_changes(self) -> None:
        module = self.load(PATCHES)
        (data,), _ = method_of(module.Desk, "file").as_data([module.Ticket()], {})
        self.assertEqual(1, data.get("level"))

    def test_an_unset_field_is_stored_if_its_value_would_not_come_back(self) -> None:
        module = self.load(PATCHES)
        kit = holdfast.ActorKit(module.Desk, 1)
        ticket = module.Ticket()
        ticket.tags.append("late")
        kit.actor.file(ticket)
        self.assertEqual(ticket, kit.state.ticket)
        self.assertEqual({"kind", "id", "tags"}, kit.state.ticket.model_fields_set)

    def test_validators_complete_the_pickle_of_an_earlier_version(self) -> None:
        old = "from pydantic import model_validator\n" + MODEL + "\n    net: int = 0\n"
        derived = old + """
    gross: int = 0
    @model_validator(mode="after")
    def derive(self):
        self.gross = 2 * self.net
        return self"""
        converted = old.replace("net", "cents") + """
    @model_validator(mode="before")
    def convert(cls, data):
        return {"cents": 100 * data["net"]} if "net" in data else data"""
        for new, wanted in (derived, "net=1 gross=2"), (converted, "would lose"):
            with self.subTest(wanted):
                self.assertIn(wanted, str(self.through_pickle(old, "Line(net=1)", new, False)))

    def test_an_extra_can_become_a_field(self) -> None:
        old = MODEL + "\n    model_config = {'extra': 'allow'}\n"
        new = old + "    cents: int = 0"
        for sender, receiver in (old, new), (new, old):
            with self.subTest(sender):
                line = self.through_pickle(sender, "Line(cents=5)", receiver, sender is new)
                self.assertEqual((5, "cents=5"), (line.cents, str(line)))

    def test_a_secret_is_not_taken_for_its_default(self) -> None:
        old = "from pydantic import SecretStr\n" + MODEL + "\n    sku: str = ''\n"
        new = old + "    pin: SecretStr = SecretStr('none')"
        self.assertIn("would lose", str(self.through_pickle(new, "Line(pin='1234')", old, True)))

    def test_a_secret_survives_beside_a_field_that_is_converted(self) -> None:
        model = "from pydantic import SecretStr\n" + MODEL + "\n    pin: SecretStr\n    count: "
        line = self.through_pickle(model + "str", "Line(pin='1234', count='1')", model + "int", False)
        self.assertEqual(("1234", 1), (line.pin.get_secret_value(), line.count))

    def test_the_settings_of_a_model_apply_to_the_records_in_it(self) -> None:
        plain = "@dataclass\nclass Part: n: Optional[int] = 1"
        for part, members, data in (
                ("class Part(TypedDict): n: int", "part: Part; model_config = {'extra': 'allow'}",
                 {"part": {"n": 1, "more": None}}),
                (plain, "part: Part; model_config = {'alias_generator': str.upper}", {"PART": {"N": None}}),
                ("@dataclass\nclass Part: n: int = Field(1, alias='m')", "part: Part", {"part": {"m": 2}}),
                (plain, "part: Annotated[Part, BeforeValidator(lambda old: {'n': old['m']})]", {"part": {"m": 2}}),
                ("class Part(BaseModel): n: int",
                 "part: Part; wrap = field_validator('part', mode='before')(lambda n: {'n': n})", {"part": 2})):
            module = self.load("from pydantic import BaseModel, BeforeValidator, Field, field_validator",
                               "from typing_extensions import TypedDict", part, MODEL + members,
                               BOOK + "    def same(self, line: Line) -> str: return repr(line)")
            kit = holdfast.ActorKit(module.Book, 1)
            with self.subTest(members):
                line = module.Line(**data)
                self.assertEqual([repr(line)] * 2, [kit.actor.same(each) for each in (data, line)])
                self.assertEqual([], kit.warnings())

    def test_an_argument_is_refused_if_the_chosen_member_of_a_union_drops_a_field(self) -> None:
        kit = holdfast.ActorKit(self.load("""
            from pydantic import BaseModel
            class Cash(BaseModel):
                cents: int
            class Card(Cash):
                fee: int
            class Line(BaseModel):
                paid: list[Union[Cash, Card]]
            """, BOOK + "    def same(self, line: Line) -> str: return repr(line.paid)").Book, 1)
        with self.assertRaisesRegex(TypeError, r"'line.paid.1' fits no member.* drops a field"):
            kit.actor.same({"paid": [{"cents": 1}, {"cents": 1, "fee": "much"}]})
        self.assertEqual("[Card(cents=1, fee=2)]", kit.actor.same({"paid": [{"cents": 1, "fee": "2"}]}))
        self.assertEqual([], kit.warnings())

    def test_no_constraint_is_skipped(self) -> None:
        def book(hint: str) -> Any:
            return holdfast.ActorKit(self.load(
                "from pydantic import EmailStr\nfrom annotated_types import Gt, MaxLen\nclass Own: pass",
                MODEL + " pass", BOOK + "    def take(self, given: %s) -> int: return 1" % hint).Book, 1).actor
        take = book("Annotated[list[Union[int, Own]], MaxLen(1)]").take
        self.assertEqual(1, take([1]))
        self.assertRaisesRegex(TypeError, "at most 1 item", take, [1, 2])
        take = book("Annotated[int, Gt(0)]").take
        with mock.patch.dict(sys.modules, pydantic=None):
            self.assertRaisesRegex(TypeError, "cannot be checked.* Install pydantic", take, -1)
        with mock.patch.dict(sys.modules, email_validator=None):
            self.assertRaisesRegex(TypeError, "cannot be checked", book("list[EmailStr]").take, ["no address"])

    def test_nested_models_with_aliases_in_a_union_follow_the_rule(self) -> None:
        models = """
            from pydantic import BaseModel, Field
            class Cash(BaseModel):
                kind: Literal["cash"] = "cash"
            class Card(BaseModel):
                kind: Literal["card"] = "card"
                %s
            class Line(BaseModel):
                paid: dict[int, Annotated[Union[Cash, Card], Field(discriminator="kind")]]
            """
        new = self.load(models % "fee_cents: int = Field(0, alias='feeCents')", BOOK)
        kit = holdfast.ActorKit(new.Book, 1)
        for fee in 0, 5:
            kit.actor.add(fee, new.Line(paid={1: new.Card(feeCents=fee)}))
        kit.restart(self.load(models % "", BOOK).Book)
        self.assertEqual("Line(paid={1: Card(kind='card')})", kit.actor.shown(0))
        self.assertRaisesRegex(holdfast.Unavailable, r"'feeCents' at 'paid\.\*'", kit.actor.shown, 5)
        kit.restart(self.load(models % "fee_cents: str = Field('', alias='feeCents')", BOOK).Book)
        self.assertRaisesRegex(holdfast.Unavailable, "feeCents: Input should be a valid string", kit.actor.shown, 5)

    @starts_hosts
    def test_an_old_worker_leaves_a_new_field_to_a_new_worker(self) -> None:
        old = MODEL + "\n    sku: str\n"
        new = old + "    cents: int = 0\n"
        with holdfast.Manager() as private, attached(private._host, self.source(old, BOOK), "--processes", "1") as one:
            one.until_ready()
            with attached(private._host, self.source(new, BOOK), "--processes", "1") as other, holdfast.Manager(
                    private._host.bridge, private._host.key) as m:
                other.until_ready()
                module = self.load(new, BOOK)
                book = m.actor(module.Book, 1)
                for is_new in True, False:  # both workers take the calls that leave the field at its default
                    self.assertIn(is_new, (book.add(0, module.Line(sku="tea")) for _ in range(2_000)))
                for cents in range(1, 21):
                    line = module.Line(sku="tea", cents=cents)
                    book.add(cents, line if cents > 10 else line.model_dump())
                self.assertEqual(["Line(sku='tea', cents=%d)" % cents for cents in range(1, 21)],
                                 [book.shown(cents) for cents in range(1, 21)])


MODELS = """
import pydantic
from pydantic import AwareDatetime, BaseModel, Field, NaiveDatetime, PositiveInt

class Order(BaseModel):
    counts: list[PositiveInt]

@pydantic.dataclasses.dataclass
class Seat:
    number: int = Field(gt=0)
    row: str = Field("a", alias="Row")
"""
MODEL_CASES = [
    *cases("Order", ("Order(counts=[1])",), (("{'counts': ['1']}", "Order(counts=[1])"),), ("{'counts': [1, 0]}",),
           path=".counts.1"),
    *cases("Seat", ("Seat(1)",), (("{'number': 1, 'Row': 'b'}", "Seat(1, Row='b')"),)),
    Case("Seat", "{'number': 0}", REFUSED, ".number"),
    Case("Seat", "{'number': '1'}", "Seat(1)"),
    *cases("AwareDatetime", wrong=("'2026-01-02T00:00:00'",)),
]


@needs("pydantic")
class ArgumentsTest(ArgumentsCase):
    def test_each_type_takes_converts_or_refuses_its_input(self) -> None:
        self.cross(MODEL_CASES, TYPES + MODELS)

    def test_constraints_apply_outside_a_model(self) -> None:
        for case in cases("Annotated[int, Field(gt=0)]", ("1",), wrong=("0",)):
            for place in PLACES[0], PLACES[2], PLACES[4]:
                self.check(case, MODELS, place)

    def test_the_schema_says_which_times_have_a_zone(self) -> None:
        self.assertEqual({"format": "date-time", "x-aware": True}, self.parameter_of("AwareDatetime", MODELS))
        self.assertEqual({"format": "date-time-local"}, self.parameter_of("NaiveDatetime", MODELS))

    def test_the_schema_names_the_positions_of_a_named_tuple_in_a_model(self) -> None:
        module, _ = self.shop("Trip", TYPES + MODELS, "class Trip(BaseModel):\n    start: Pair")
        self.assertEqual(["day"], described(module.Shop)["rules"]["schema"]["$defs"]["Pair"].get("x-positions"))


@needs("pydantic")
class ColumnsOfModelsTest(ColumnsCase):
    def test_models_come_out_the_same_by_columns(self) -> None:
        self.compare(ChanceOfModels(SEED), 150)

    def test_unchanged_models_keep_their_data(self) -> None:
        self.compare_calls(create_model("Line", count=(int, 0), price=(Decimal, ...)),
                           create_model("Tagged", tags=(list[int], ...)))


@needs("pydantic")
class AgeingTest(DeployingCase):
    def assert_the_guide_cures(self, deploy: Any) -> None:
        """@param deploy: runs a class, and gives the proxy of always the same actor"""
        right = (DOCS / "reference/python-actors.md").read_text("utf-8").split("```py\n")[1].split("```")[0]
        wrong = self.load("import pydantic", right.replace("    at: AwareDatetime", """    at: AwareDatetime
    check = pydantic.model_validator(mode="after")(lambda self: fresh(self))"""))
        first = datetime.now(timezone.utc)
        later = first + timedelta(hours=2)
        sensor = deploy(wrong.Sensor)
        sensor.record({"at": first.isoformat()})
        wrong.datetime = mock.Mock(now=lambda zone: later)
        self.assertRaisesRegex(holdfast.Unavailable, r"older than an hour.*Annotated\[Reading, AfterValidator\(rule",
                               sensor.record, {"at": later.isoformat()})
        module = self.load(right)
        module.datetime, sensor = wrong.datetime, deploy(module.Sensor)
        for count, form in enumerate((dict, module.Reading), 2):
            self.assertRaisesRegex(TypeError, "older than an hour", sensor.record, form(at=first.isoformat()))
            self.assertEqual(count, sensor.record(form(at=later.isoformat())))

    def test_in_a_kit(self) -> None:
        kit = holdfast.ActorKit(self.load("class Sensor(holdfast.Actor, type='sensor'): ...").Sensor, 1)
        self.assert_the_guide_cures(lambda kind: kit.restart(kind).actor)

    @release
    @starts_hosts
    def test_on_a_host(self) -> None:
        with holdfast.Manager() as m:
            self.assert_the_guide_cures(lambda kind: m.actor(kind, 1))
