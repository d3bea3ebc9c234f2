"""The standard library's types, and registered ones, in states, arguments, results, messages and reminders."""
import dataclasses
import enum
import ipaddress
import subprocess
import sys
import uuid
from collections import Counter, OrderedDict, defaultdict, deque, namedtuple
from datetime import date
from decimal import Decimal
from fractions import Fraction
from pathlib import Path
from typing import AbstractSet, Any, Final, Generic, Literal, NamedTuple, NewType, Optional, TypedDict, TypeVar, Union

import holdfast

from .holders import HolderCase, holder
from .host import PACKAGES

T = TypeVar("T")
OrderId = NewType("OrderId", uuid.UUID)
Pair = namedtuple("Pair", "left right")
DAY = date(2026, 1, 1)


class Size(enum.Enum):
    BIG = 2


@dataclasses.dataclass(frozen=True)
class Paid:
    day: date


@dataclasses.dataclass(frozen=True)
class Cancelled:
    day: date


@dataclasses.dataclass
class Box(Generic[T]):
    items: list[T]


class Price(NamedTuple):
    amount: Decimal
    paid: Optional[Paid] = None


class Row(TypedDict, total=False):
    paid: Paid
    note: str


class Meters:
    def __init__(self, count: int) -> None:
        self.count = count

    def __reduce__(self) -> Any:  # so no manager opens it without instances=True
        return Meters, (self.count,)

    def __eq__(self, other: Any) -> bool:
        return repr(self) == repr(other)

    def __repr__(self) -> str:
        return "%d m" % self.count


Event = Union[Paid, Cancelled]


class TypesTest(HolderCase):
    def test_they_come_back_the_same(self) -> None:
        self.assert_kept(
            (Price, Price(Decimal("1.10"), Paid(DAY))), (list[Pair], [Pair(1, "b")]),
            (dict[OrderId, Literal[Size.BIG]], {uuid.UUID(int=1): Size.BIG}), (Row, {"paid": Paid(DAY), "note": ""}),
            (list[Event], [Paid(DAY), Cancelled(DAY)]),
            (Union[str, Decimal, list[Paid], dict[str, int], None], "1", Decimal(1), [Paid(DAY)], [], {"day": 1}, None),
            (set[Event], {Paid(DAY), Cancelled(DAY)}, set()), (frozenset[Paid], frozenset({Paid(DAY)})),
            (AbstractSet[Price], {Price(Decimal(1))}), (dict[Paid, int], {Paid(DAY): 1}), (Box[Paid], Box([Paid(DAY)])),
            (deque[Paid], deque([Paid(DAY)], 3), deque()), (Counter[Size], Counter({Size.BIG: 2})),
            (defaultdict[str, list[Paid]], defaultdict(list, a=[Paid(DAY)])),
            (OrderedDict[str, int], OrderedDict(b=1, a=2)),
            (tuple[Path, Fraction, complex, bytearray, range, ipaddress.IPv6Network],
             (Path("/a"), Fraction(1, 3), 1 + 2j, bytearray(b"a"), range(3), ipaddress.ip_network("::/8"))))

    def test_an_alias_may_contain_itself(self) -> None:
        made: Any = {"Paid": Paid}
        exec("type Tree[T] = list[Tree[T]] | T", made)
        self.assert_kept((made["Tree"][Paid], [[Paid(DAY)], []]))

    def test_other_classes_register_a_conversion(self) -> None:
        self.assert_refused(Meters, Meters(1), "register_conversion")
        holdfast.register_conversion(Meters, lambda meters: meters.count, Meters)
        self.assert_kept((list[Meters], [Meters(2)]), (Union[Meters, int], Meters(2), 2))
        self.assert_read(Meters, 3, Meters(3))
        self.assertRaisesRegex(TypeError, "not plain data", holdfast.register_conversion, dict, str, str)

    def test_other_languages_send_data(self) -> None:
        paid = {"day": "2026-01-01"}
        self.assert_read(Price, ["1.5", paid], Price(Decimal("1.5"), Paid(DAY)))
        self.assert_read(Price, {"amount": 2}, Price(Decimal(2)))
        self.assert_read(set[Paid], [paid], {Paid(DAY)})
        self.assert_read(Event, {"__type__": "Cancelled", "value": paid}, Cancelled(DAY))
        self.assert_read(Union[Price, Paid, str], paid, Paid(DAY))
        self.assert_read(Union[Literal["never"], date], "2026-01-01", DAY)

    def test_an_argument_that_does_not_fit_is_refused(self) -> None:
        for hint, data in ((Event, {"day": "2026-01-01"}), (Event, {}), (Event, {"__type__": "Price", "value": 1}),
                           (Price, {"amount": 1, "tax": 1}), (Price, "cheap"), (OrderId, "o-1"), (Path, ["a"]),
                           (deque[str], "abc"), (Counter[str], ["ab"]), (Row, {"paid": True}), (list[Pair], [1])):
            with self.subTest(hint=hint, data=data):
                self.assertRaisesRegex(TypeError, "cannot take these arguments",
                                       holdfast.ActorKit(holder(hint), 1).actor.keep, data)

    def test_states_of_earlier_annotations_and_releases_are_read(self) -> None:
        self.assert_same(Paid(DAY), self.after_change(Paid, Paid(DAY), Union[Paid, Price]))
        for data, hint, value in (("1", Union[str, Decimal], "1"), ({"a": 1}, Event, {"a": 1}),
                                  ([1], deque[int], deque([1])), ([1], set[int], [1]),
                                  ([{"left": 1, "right": 2}] * 2, set[Pair], [Pair(1, 2)] * 2),
                                  ({"more": [1]}, Row, {"more": [1]}), ("a", Path, Path("a"))):
            self.assert_same(value, self.after_change(Any, data, hint))

    def test_a_default_may_be_a_field(self) -> None:
        kit = holdfast.ActorKit(holder(Final[list[int]], dataclasses.field(default_factory=list)), 1)
        self.assertEqual(([], True), (kit.actor.kept(), kit.is_deleted()))
        self.assertEqual(3, holdfast.ActorKit(holder(int, dataclasses.field(default=3)), 1).actor.kept())

    def test_a_default_that_differs_each_time_is_stored_and_deleted(self) -> None:
        class Ticket(holdfast.Actor, type="ticket"):
            id: uuid.UUID = dataclasses.field(default_factory=uuid.uuid4)

            def issue(self) -> uuid.UUID:
                return self.id

            def void(self) -> None:
                self.delete()
        kit = holdfast.ActorKit(Ticket, 1)
        self.assertEqual(kit.actor.issue(), kit.actor.issue())
        kit.actor.void()
        self.assertTrue(kit.is_deleted())

    def test_nothing_optional_is_imported(self) -> None:
        program = ("import sys, holdfast; from tests.test_actor_types import *; "
                   "holdfast.ActorKit(holder(Price), 1).actor.keep([1]); print({'pydantic', 'numpy'} & {*sys.modules})")
        self.assertEqual(b"set()", subprocess.check_output([sys.executable, "-c", program], cwd=PACKAGES).strip())
