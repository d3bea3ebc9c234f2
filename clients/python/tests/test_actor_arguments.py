"""Crosses each type of an argument with right, convertible and wrong input, in each place and on each way."""
import importlib
import itertools
import logging
import pathlib
import sys
import tempfile
from types import ModuleType
from typing import Any, Iterator, List, NamedTuple, Tuple
from unittest import mock

from holdfast import ActorKit
from holdfast.actors.calls import Mismatch, method_of
from holdfast.actors.data.reading import Reader
from holdfast.actors.turns import described

from .deployments import DeployingCase
from .host import FULL

TYPES = """
from dataclasses import InitVar
from datetime import datetime, time, timedelta, timezone
from pathlib import PurePosixPath
from uuid import UUID

class Size(enum.Enum):
    BIG = 1

class Pair(NamedTuple):
    day: date

class Row(TypedDict):
    count: int

class Opaque: ...

@dataclass
class Line:
    price: Decimal

@dataclass
class Money:
    cents: int
    currency: str = "EUR"

    def __post_init__(self):
        if self.cents < 0:
            raise ValueError("it is negative")
        self.currency = self.currency.upper()

@dataclass
class Scaled:
    count: int
    factor: InitVar[int] = 2
    total: int = field(init=False)

    def __post_init__(self, factor):
        self.total = self.count * factor

@dataclass
class Euros:
    amount: int

    def __post_init__(self):
        self.amount *= 100

def unchecked(kind, **fields):
    made = object.__new__(kind)
    vars(made).update(fields)
    return made
"""
SHOP = """
got = []

@holdfast.task
def work(value: HINT) -> None:
    got.append(value)

@holdfast.task
def produce() -> HINT:
    return got.pop()

class Shop(holdfast.Actor, type="deployed"):
    @holdfast.internal(False)
    def take(self, value: HINT):
        got.append(value)

    def run(self, code: str, value=None):
        exec(code)
"""
WAYS = ["self.send(Shop, 2).take(value)", "self.remind('a', 0).take(value=value)", "self.task(work)(value)",
        "self.task(idle, then=partial(self.take, value))()"]
IDLE = "@holdfast.task\ndef idle(): ..."
# An annotation, a value and a path, each around those of a case.
PLACES = [("%s", "%s", "value"), ("Optional[%s]", "%s", "value"), ("list[%s]", "[%s]", "value.0"),
          ("dict[str, %s]", "{'k': %s}", "value.*"), ("Box", "Box(%s)", "value.item")]
BOX = "@dataclass\nclass Box:\n    item: %s"
REFUSED, SAME = "refused", "same"


class Case(NamedTuple):
    """Expressions."""

    hint: str
    given: str
    wanted: str
    path: str = ""


def cases(hint: str, right: Tuple[str, ...] = (), converted: Tuple[Tuple[str, str], ...] = (),
          wrong: Tuple[str, ...] = (), path: str = "") -> Iterator[Case]:
    yield from (Case(hint, each, SAME) for each in right)
    yield from (Case(hint, given, value) for given, value in converted)
    yield from (Case(hint, each, REFUSED, path) for each in wrong)


CASES = [
    *cases("bool", ("True", "False"), wrong=("0", "1", "'yes'", "''", "{}", "{'approved': False}", "[False]")),
    *(Case("bool", no, REFUSED) for no in ("'False'", "'no'", "'0'", "'Off'")),
    Case("bool", "'true'", REFUSED),
    *cases("int", ("5000", "2 ** 70"), wrong=("'5000'", "1.5", "True", "1e300", "[1]")),
    Case("int", "5.0", "5"),
    *cases("float", ("1.5",), wrong=("'1.5'", "False")), Case("float", "5", "5.0"),
    *cases("str", ("'5'",), wrong=("5", "True", "b'a'")),
    *cases("bytes", ("b'a'",), wrong=("'a'",)),
    *cases("Decimal", ("Decimal('1.10')",), (("'1.10'", "Decimal('1.10')"), ("2", "Decimal(2)")),
           wrong=("'19,90'", "True", "{}")),
    Case("Decimal", "'NaN'", REFUSED),
    *(Case("Decimal", "Decimal('%s')" % each, REFUSED) for each in ("NaN", "Infinity", "-Infinity")),
    *cases("UUID", ("UUID(int=1)",), (("'0' * 32", "UUID(int=0)"),), wrong=("'7'", "7")),
    *cases("date", ("date(2026, 1, 2)",), (("'2026-01-02'", "date(2026, 1, 2)"),),
           ("datetime(2026, 1, 2, 3)", "'15.12.2026'", "1900000000000")),
    *cases("datetime", ("datetime(2026, 1, 2)",),
           (("'2026-01-02T00:00:00Z'", "datetime(2026, 1, 2, tzinfo=timezone.utc)"),), wrong=("'soon'", "5")),
    *cases("time", ("time(9, 30)",), (("'09:30'", "time(9, 30)"),), wrong=("'half past'", "930")),
    *cases("timedelta", ("timedelta(1)",), (("30", "timedelta(microseconds=30)"),
                                           ("'-P1DT1M0.5S'", "-timedelta(1, 60.5)")),
           wrong=("'30'", "'PT'", "'P999999999DT99H'")),
    *cases("PurePosixPath", (), (("'a/b'", "PurePosixPath('a/b')"),), ("5",)),
    *cases("Size", ("Size.BIG",), (("1", "Size.BIG"), ("'BIG'", "Size.BIG")), wrong=("2", "'huge'")),
    Case("Size", "True", REFUSED),
    *cases("Literal['a', 1]", ("'a'", "1"), wrong=("'b'", "True")),
    *cases("list[int]", ("[1]",), wrong=("'12'", "{'a': 1}")), *cases("list[int]", wrong=("[1, '2']",), path=".1"),
    *cases("tuple[int, str]", ("(1, 'a')",), (("[1, 'a']", "(1, 'a')"),), ("(1,)",)),
    *cases("set[int]", ("{1}",), (("[1]", "{1}"),), ("1",)),
    *cases("dict[int, str]", ("{7: 'a'}",), wrong=("{'seven': 'a'}", "{'07': 'a'}"), path=".*"),
    Case("dict[int, str]", "{'-7': 'a'}", "{-7: 'a'}"),
    Case("dict[int, str]", "{'7': 'a', 7: 'b'}", REFUSED),
    Case("dict[float, str]", "{'1.5': 'a'}", "{1.5: 'a'}"),
    *cases("dict[Size, int]", (), (("{'1': 2}", "{Size.BIG: 2}"),)),
    *cases("dict[date, int]", (), (("{'2026-01-02': 2}", "{date(2026, 1, 2): 2}"),)),
    *cases("dict[Union[int, str], int]", ("{'7': 1}",)),
    *cases("Union[bool, str]", ("'no'", "False"), wrong=("1.5",)),
    *cases("Row", ("{'count': 1}",), wrong=("{'count': '1'}",), path=".count"),
    *cases("Pair", (), (("['2026-01-02']", "Pair(date(2026, 1, 2))"),), ("{'day': 'soon'}",), path=".day"),
    *cases("Line", ("Line(Decimal(1))",), (("{'price': '1'}", "Line(Decimal(1))"),), wrong=("{'price': 'much'}",),
           path=".price"),
    *cases("Money", ("Money(1)",)), Case("Money", "{'cents': 1}", "Money(1)"),
    Case("Money", "{'cents': -1}", REFUSED),
    Case("Money", "{'cents': 1, 'currency': 'usd'}", "Money(1, 'USD')"),
    *cases("Scaled", ("Scaled(2, 5)",), (("{'count': 2}", "Scaled(2)"), ("{'count': 2, 'factor': 3}", "Scaled(2, 3)"))),
    *cases("Euros", ("Euros(1)",)), Case("Euros", "{'amount': 1}", "Euros(1)"),
]


class ArgumentsCase(DeployingCase):
    def setUp(self) -> None:
        super().setUp()
        logging.disable(logging.WARNING)
        self.addCleanup(logging.disable, logging.NOTSET)

    def shop(self, hint: str, *parts: str) -> Tuple[Any, Any]:
        module = self.load(*parts, IDLE, SHOP.replace("HINT", hint))
        kit: Any = ActorKit(module.Shop, 1)
        for each in module.work, module.produce, module.idle:
            kit.stub(each, each)
        return module, kit

    def check(self, case: Case, types: str, place: Tuple[str, str, str], way: str = "") -> None:
        hint, around, path = place
        module, kit = self.shop(hint.replace("%s", case.hint), types, BOX % case.hint * (hint == "Box"))
        given = eval((around if way else around.replace("Box(%s)", "{'item': %s}")) % case.given, vars(module))
        wanted = case.wanted
        try:
            kit.actor.run(way, given) if way else kit.actor.take(given)
            kit.advance(0)
        except TypeError as refusal:
            self.assertEqual((REFUSED, []), (wanted, module.got), refusal)
            self.assertIn("'" + path + case.path, str(refusal))
            return
        self.assertNotEqual(REFUSED, wanted)
        value = eval(around % (case.given if wanted == SAME else wanted), vars(module))
        self.assertEqual(repr([value]), repr(module.got))
        self.assertEqual([], kit.warnings())

    def cross(self, all_cases: List[Case], types: str) -> None:
        """Each case comes as a call, and by turns in each other place and on each way. A full run has all of them."""
        with_types = sys.modules["shop_types"] = ModuleType("shop_types")  # which is defined only once, to save time
        self.addCleanup(sys.modules.pop, "shop_types")
        exec(self.source(types), vars(with_types))
        types = "from shop_types import *"
        for case, place, way in zip(all_cases, itertools.cycle(PLACES[1:]), itertools.cycle(WAYS + [""])):
            is_thorough = FULL or case.hint in ("bool", "Money", "Scaled", "Euros", "Seat")
            for where, how in [*((each, "") for each in (PLACES if is_thorough else [PLACES[0], place])),
                               *((PLACES[0], each) for each in (WAYS if is_thorough else [way]) if each)]:
                with self.subTest(case=case, place=where[0], way=how):
                    self.check(case, types, where, how)

    def parameter_of(self, hint: str, *parts: str) -> Any:
        """In the schema."""
        schema = described(self.shop(hint, *parts)[0].Shop)["rules"]["schema"]
        return schema["operations"]["take"]["parameters"]["properties"]["value"]


class ArgumentsTest(ArgumentsCase):
    def test_each_type_takes_converts_or_refuses_its_input(self) -> None:
        self.cross(CASES, TYPES)

    def test_none_and_plain_data_for_another_class_are_refused(self) -> None:
        for case in *cases("int", wrong=("None",)), *cases("Opaque", wrong=("{}",)), *cases("object", ("{}",)):
            self.check(case, TYPES, PLACES[0])

    def test_a_direct_call_with_a_typo_is_told_the_names(self) -> None:
        module, kit = self.shop("Money", TYPES)
        self.assertRaisesRegex(TypeError, "'curency' at 'value'; it has only cents, currency. Correct",
                               kit.actor.take, {"cents": 1, "curency": "USD"})
        for has_caller in True, False:  # the kit itself would refuse the name of a parameter, as Python does
            cure = "it has only value. Correct" if has_caller else "run the version"
            self.assertRaisesRegex(Mismatch, "'valeu'; " + cure, method_of(module.Shop, "take").received, (),
                                   {"valeu": 1}, Reader(module.Shop, has_caller=has_caller))

    def test_an_object_with_the_name_of_a_bool_is_refused(self) -> None:
        self.check(Case("bool", "{'value': True}", REFUSED), "", PLACES[0])

    def test_the_rules_of_a_class_run_only_for_the_instance_that_the_method_gets(self) -> None:
        counted = "@dataclass\nclass Counted:\n    sku: str\n    def __post_init__(self): got.append('ran')"
        module, kit = self.shop("Counted", TYPES, counted)
        kit.actor.take({"sku": "a"})
        self.assertEqual(1, module.got.count("ran"))

    def test_the_rules_of_an_outcome_do_not_run_again(self) -> None:
        module, kit = self.shop("Euros", TYPES)
        module.got.append(module.Euros(1))
        kit.actor.run("self.task(produce, then=self.take)()")
        self.assertEqual([100], [each.amount for each in module.got])

    def test_a_user_cannot_send_what_the_rules_would_change_again(self) -> None:
        module, _ = self.shop("Euros", TYPES)
        send = method_of(module.Shop, "take").sent
        self.assertEqual(([{"amount": 1}], {}), send([{"amount": 1}], {}, True))
        self.assertRaisesRegex(TypeError, "when it runs again", send, [module.Euros(1)], {}, True)

    def test_a_dict_that_fits_two_members_of_a_union_needs_its_tag(self) -> None:
        module, kit = self.shop("Union[Money, Debt]", TYPES, "@dataclass\nclass Debt:\n    cents: int")
        kit.actor.take({"__type__": "Money", "value": {"cents": 1}})
        self.assertEqual([module.Money(1)], module.got)
        kit = self.shop("Union[Money, Debt]", TYPES, "@dataclass\nclass Debt(Money): ...")[1]
        self.assertRaisesRegex(TypeError, "fits several", kit.actor.take, {"cents": 1})

    def test_the_schema_has_the_formats_of_parameters(self) -> None:
        self.assertEqual({"type": "integer", "format": "duration"}, self.parameter_of("timedelta", TYPES))
        self.assertEqual({"type": "array", "prefixItems": [{"type": "string", "format": "decimal"}],
                          "x-collection": "tuple"}, self.parameter_of("tuple[Decimal]"))

    def test_names_that_only_a_type_checker_imports(self) -> None:
        source = """
            if TYPE_CHECKING:
                import shop_heavy
                from datetime import timedelta as Span
                from not_installed import Client, Page
                from shop_lines import Line

            class Shop(holdfast.Actor, type="deployed"):
                _client: shop_heavy.Client
                shared: ClassVar[shop_heavy.Client]
                client: Optional[Client] = None
                page: Page[int] = 1
                waits: list[Span] = []
                lines: holdfast.Entries[int, Line]

                def add(self, line: Line, client: Client = None) -> Decimal:
                    self.lines[1] = line
                    self.waits.append(line.wait)
                    return line.price
            """
        lines = "import dataclasses, datetime, typing\nif typing.TYPE_CHECKING:\n    from decimal import Decimal\n" \
                "@dataclasses.dataclass\nclass Line:\n    price: Decimal\n    wait: datetime.timedelta"
        for head in "from __future__ import annotations\n", "":
            with tempfile.TemporaryDirectory() as folder, mock.patch.object(sys, "path", [folder, *sys.path]):
                files = {"shop": self.source(source), "shop_lines": lines, "shop_heavy": ""}
                for name, text in files.items():
                    pathlib.Path(folder, name + ".py").write_text(head + text)
                    sys.modules.pop(name, None)
                    self.addCleanup(sys.modules.pop, name, None)
                shop = importlib.import_module("shop")
                kit: Any = ActorKit(shop.Shop, 1)
                line = sys.modules["shop_lines"].Line(shop.Decimal(2), sys.modules["datetime"].timedelta(1))
                self.assertEqual(2, kit.actor.add({"price": "2", "wait": "P1D"}))
                self.assertEqual((line, [line.wait]), (kit.state.lines[1], kit.state.waits))
                self.assertNotIn("shop_heavy", sys.modules)

    def test_a_name_that_is_defined_nowhere_is_still_an_error(self) -> None:
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(sys, "path", [folder, *sys.path]):
            pathlib.Path(folder, "shop.py").write_text(self.source(
                "class Shop(holdfast.Actor, type='deployed'):\n    price: 'Decimall' = None"))
            self.assertRaisesRegex(NameError, "Decimall", ActorKit, importlib.import_module("shop").Shop, 1)
