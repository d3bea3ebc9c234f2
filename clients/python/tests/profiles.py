"""Actors whose results hold more than their annotations show. Each kind of value is in each kind of place."""
import enum
from dataclasses import dataclass, make_dataclass
from datetime import datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from typing import Annotated, Any, Dict, NamedTuple, Optional, Tuple, Union

import pydantic
from pydantic import BaseModel, Field, HttpUrl, PlainSerializer, RootModel, SecretStr, create_model
from typing_extensions import TypedDict

import holdfast

SECRET = "hunter2"
ANN = {"name": "ann"}


class Public(BaseModel):
    name: str


class User(Public):
    password: str = SECRET


class Excluding(Public):
    password: str = Field(exclude=True, alias="passWord")


class Private(Public):
    _password: str = ""


class Role(enum.Enum):
    ADMIN = "admin"


class Login(BaseModel):
    password: SecretStr
    last_at: datetime = Field(alias="lastAt")
    role: Role = Role.ADMIN
    credit: Decimal = Decimal("1.50")
    home: HttpUrl


class Open(Public, extra="allow"):
    pass


class OpenUser(Open):
    password: str = SECRET


class Card(Public):
    number: str = SECRET
    codes: list[Annotated[str, PlainSerializer(len)]] = [SECRET]

    @pydantic.field_serializer("number")
    def _masked(self, number: str) -> str:
        return number[-1]


class Team(RootModel[list[Public]]):
    pass


class Other(BaseModel):
    count: int


@dataclass
class Person:
    name: str


@dataclass
class Member(Person):
    password: str = SECRET


@pydantic.dataclasses.dataclass
class Checked:
    name: str
    password: str = Field("", exclude=True)


class Named(TypedDict):
    name: str


class Pair(NamedTuple):
    first: Public


def having(value: Any, name: str, part: Any = SECRET) -> Any:
    setattr(value, name, part)
    return value


LOGIN = Login(password=SECRET, lastAt="2026-12-01T10:00:00+01:00", home="https://ann.example/")
CYCLE = Member("ann")
# The annotation, the value, and what HTTP shows of it.
KINDS: Dict[str, Tuple[Any, Any, Any]] = {
    "model": (Public, Public(name="ann"), ANN),
    "subclass": (Public, User(name="ann"), ANN),
    "excluded": (Excluding, Excluding(name="ann", passWord=SECRET), ANN),
    "private": (Private, having(Private(name="ann"), "_password"), ANN),
    "login": (Login, LOGIN, LOGIN.model_dump(mode="json", by_alias=True)),
    "open": (Open, OpenUser(name="ann", age=3), {**ANN, "age": 3}),
    "card": (Card, Card(name="ann"), {**ANN, "number": "2", "codes": [7]}),
    "root": (Team, Team([User(name="ann")]), [ANN]),
    "dataclass": (Person, Member("ann"), ANN),
    "attribute": (Person, having(Person("ann"), "_password"), ANN),
    "checked": (Checked, Checked("ann", SECRET), ANN),
    "typed": (Named, {**ANN, "password": SECRET}, ANN),
    "time": (datetime, LOGIN.last_at + timedelta(hours=1), "2026-12-01T11:00:00+01:00")}
CASES = {"secret": (SecretStr, LOGIN.password, "**********"), "dict": (Public, {**ANN, "password": SECRET}, ANN),
         "row": (Public, Member("ann"), ANN), "pair": (Pair, Pair(User(name="ann")), {"first": ANN}),
         "nearest": (Union[Public, Private], KINDS["private"][1], {"__type__": "Private", "value": ANN}),
         "undeclared": (Any, {"a": [KINDS["excluded"][1]]}, {"a": [ANN]}),
         "cycle": (Person, having(CYCLE, "friend", CYCLE), ANN)}


def at_top(kind: Any) -> Any:
    """Where pickle finds it."""
    kind.__module__ = __name__
    return globals().setdefault(kind.__name__, kind)


for name, (hint, value, shown) in KINDS.items():
    box = at_top(create_model("Box_" + name, part=(Union[Other, hint], ...)))
    bag = at_top(make_dataclass("Bag_" + name, [("part", hint)]))
    CASES.update({name: (hint, value, shown), name + "_list": (list[Optional[hint]], [value, None], [shown, None]),
                  name + "_map": (dict[int, tuple[int, hint]], {1: (2, value)}, {"1": [2, shown]}),
                  name + "_box": (box, box(part=value), {"part": shown}),
                  name + "_bag": (bag, bag(value), {"part": shown}),
                  name + "_union": (Union[Other, hint], value, shown if name in ("typed", "time") else {
                      "__type__": hint.__name__, "value": shown})})


class Unpaid(Exception):
    def __init__(self, cents: int) -> None:
        super().__init__("unpaid")
        self._api_key, self._cents, self.currency = SECRET, cents, "EUR"

    @property
    def cents(self) -> int:
        return self._cents


def returning(hint: Any, value: Any) -> Any:
    def method(self: Any) -> Any:
        return value
    method.__annotations__ = {"return": hint}
    return method


METHODS = {"get_" + name: returning(hint, value) for name, (hint, value, _) in CASES.items()}


class Profile(holdfast.Actor, type="profile"):
    locals().update(METHODS)
    owner: Optional[Checked] = None
    guests: holdfast.Entries[int, Checked]

    def keep(self) -> None:
        self.owner = self.guests[1] = Checked("ann", SECRET)

    def share(self) -> Union[Fraction, Person]:
        return Fraction(1, 3)

    def demand(self) -> None:
        raise Unpaid(250)

    def refuse(self) -> None:
        raise having(ValueError("no entry"), "user", User(name="ann"))
