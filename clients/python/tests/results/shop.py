"""Actors that return more than they declare, with the questions that play.py asks them."""
import dataclasses
import datetime
import decimal
import enum
import functools
import uuid
from typing import Any, NamedTuple, Optional, Union

import pydantic
from pydantic import BaseModel, Field, computed_field
from typing_extensions import TypedDict

import holdfast


class Line(BaseModel):
    cents: int = 250

    @computed_field(alias="withTax")
    def with_tax(self) -> int:
        return self.cents + 50


class Invoice(BaseModel):
    lines: list[Line] = [Line()]

    @computed_field
    @functools.cached_property
    def total(self) -> int:
        return sum(each.cents for each in self.lines)


class Brief(TypedDict):
    name: str


class Detailed(Brief):
    city: str


class Guest(BaseModel):
    name: str = "ann"


class Member(Guest):
    club: str = "Club Private"


class Login(Guest):
    password: pydantic.SecretStr = pydantic.SecretStr("hunter2")


@dataclasses.dataclass
class Parcel:
    grams: int = 20


@dataclasses.dataclass
class Insured(Parcel):
    insurer: str = "Private Ltd"


class Shop(holdfast.Actor, type="shop"):
    def invoice(self) -> Invoice:
        return Invoice()

    def dump(self) -> Invoice:
        return Invoice().model_dump()

    def dumps(self) -> list[Invoice]:
        return [Invoice().model_dump(mode="json", by_alias=True)]

    def wider(self) -> Brief:
        return Detailed(name="ann", city="Private Town")

    def widers(self) -> dict[str, list[Brief]]:
        return {"today": [self.wider()]}

    def row(self) -> Guest:
        return {"name": "ann", "street": "Private Road"}

    def member(self) -> Guest:
        return Member()

    def parcel(self) -> Parcel:
        return Insured()

    def login(self) -> Login:
        return Login()


class OneOf(BaseModel):
    @pydantic.model_validator(mode="after")
    def _has_one(self) -> Any:
        if len(self.model_fields_set) != 1:
            raise ValueError("set exactly one field")
        return self


class Contact(OneOf):
    email: Optional[str] = Field(None, alias="eMail")
    phone: Optional[str] = None


class Discount(OneOf):
    cents: int = 0
    percent: int = 0


class Address(BaseModel):
    contact: Contact
    note: str = Field("", min_length=1)


def parts_of(number: int) -> dict[str, Any]:
    contact = Contact(phone=str(number))
    return {"contact": contact, "discount": Discount(percent=number), "address": Address(contact=contact),
            "earlier": [contact] * 3, "by_name": {"home": contact}, "either": contact}


class Customer(holdfast.Actor, type="customer"):
    contact: Optional[Contact] = None
    discount: Optional[Discount] = None
    address: Optional[Address] = None
    earlier: list[Contact] = []
    by_name: dict[str, Contact] = {}
    either: Union[Contact, Discount, None] = None

    def fill(self, number: int) -> None:
        for name, part in parts_of(number).items():
            setattr(self, name, part)


SEARCHES = {**parts_of(1), "address.contact": Contact(phone="1"), "by_name.home": Contact(phone="1")}


class Stage(enum.Enum):
    BEGUN = "in_progress"


class Point(NamedTuple):
    x: int
    y: int


class Encoded(BaseModel, val_json_bytes="base64", ser_json_bytes="base64"):
    data: bytes


# The rows of the table in docs/reference/http.md. Each is the one field of a model, and gets this JSON.
FORMS = {
    "int": (int, "9007199254740993"), "float": (float, "0.5"), "nan": (float, '"NaN"'),
    "infinity": (float, '"-Infinity"'), "decimal": (decimal.Decimal, '"19.90"'),
    "digits": (decimal.Decimal, "12345678901234567.10"), "bytes": (bytes, '"AQL/"'),
    "base64": (pydantic.Base64Bytes, '"AQL/"'), "configured": (Encoded, '{"data": "AQL/"}'),
    "aware": (pydantic.AwareDatetime, '"2026-12-01T10:00:00+00:00"'),
    "local": (datetime.datetime, '"2026-12-01T10:00:00"'), "date": (datetime.date, '"2026-12-05"'),
    "time": (datetime.time, '"09:30"'), "uuid": (uuid.UUID, '"123e4567-e89b-12d3-a456-426614174000"'),
    "duration": (datetime.timedelta, '"PT1M30S"'), "days": (datetime.timedelta, '"PT9600H"'),
    "enum": (Stage, '"in_progress"'), "set": (set[int], "[1, 2]"), "tuple": (tuple[int, int], "[1, 2]"),
    "int_key": (dict[int, str], '{"7": "ann"}'), "tuple_key": (dict[tuple[int, int], str], '{"[1,2]": "ship"}'),
    "dataclass": (Parcel, '{"grams": 5}'), "named_tuple": (Point, '{"x": 1, "y": 2}'),
    "typed_dict": (Brief, '{"name": "ann"}'), "union": (Union[Brief, Parcel], '{"grams": 5}'),
    "optional": (Optional[int], "null")}


def echo_of(name: str, hint: Any) -> Any:
    model = globals()["With_" + name] = pydantic.create_model("With_" + name, __module__=__name__, part=(hint, ...))

    def echo(self: Any, given: model) -> tuple[str, model]:
        return str(given.part), given
    return echo


class Forms(holdfast.Actor, type="forms"):
    locals().update({"echo_" + name: echo_of(name, hint) for name, (hint, _) in FORMS.items()})
