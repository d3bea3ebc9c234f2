"""Actors whose results have pydantic's computed fields. Each kind of class is in each kind of place."""
from dataclasses import dataclass, make_dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any, Optional, Union

import pydantic
from pydantic import BaseModel, Field, RootModel, computed_field, create_model
from pydantic.alias_generators import to_camel
from typing_extensions import TypedDict

import holdfast


class Net(BaseModel):
    cents: int


class Line(Net):
    @computed_field
    @property
    def in_euros(self) -> "Decimal":
        return Decimal(self.cents) / 100


class Closed(Line, extra="forbid"):
    pass


class Open(Line, extra="allow"):
    pass


class Camel(Line, alias_generator=to_camel):
    pass


class Renamed(Camel):
    cents: int = Field(0, serialization_alias="only_for_output")


class Masked(Line):
    @pydantic.field_serializer("in_euros")
    def _masked(self, _: Decimal) -> str:
        return "*"


class Remembering(Net):
    _times: int = 0

    @computed_field(alias="asLine")
    @cached_property
    def line(self) -> Line:
        self._times += 1
        return Line(cents=self.cents)


@dataclass
class Plain:
    cents: int

    @computed_field
    def in_euros(self) -> Decimal:
        return Decimal(self.cents) / 100


@pydantic.dataclasses.dataclass
class Checked:
    cents: int

    @computed_field
    def in_euros(self) -> Decimal:
        return Decimal(self.cents) / 100


class Wider(Line):
    @computed_field
    def margin(self) -> int:
        return 7


class Failing(Net):
    @computed_field
    def share(self) -> float:
        raise ValueError("hunter2")


class Raw(Line):
    text: pydantic.Json[list[int]]


class File(BaseModel):
    data: bytes


class Other(BaseModel):
    count: int


class Scan(BaseModel, ser_json_bytes="base64"):
    pages: list[bytes] = [b"\x01\x02\xff"]


class Attachment(BaseModel):
    data: pydantic.Base64Bytes
    scan: Scan = Scan()


LINE = {"cents": 250, "in_euros": "2.5"}
KINDS = {**dict.fromkeys((Line, Closed, Open, Renamed, Plain, Checked), LINE), Masked: {**LINE, "in_euros": "*"},
         Camel: {"cents": 250, "inEuros": "2.5"}, Remembering: {"cents": 250, "asLine": LINE}}
# The annotation, the value, and what HTTP shows of it. A caller may send that back.
CASES: dict[str, tuple[Any, Any, Any]] = {
    "raw": (Raw, Raw(cents=250, text="[1]"), {**LINE, "text": "[1]"}),
    "failing": (Failing, Failing(cents=250), {"cents": 250})}
ONLY_RESULTS = {"wider": (Line, Wider(cents=250), LINE), "base": (Net, Line(cents=250), {"cents": 250}),
                "row": (Line, Plain(250), LINE), "any": (Any, [Line(cents=250)], [LINE]),
                "binary": (File, File(data=b"\x01\x02\xff"), {"data": {"$bytes": "AQL/"}})}

for kind, shown in KINDS.items():
    name, value = kind.__name__, kind(cents=250)
    box, root = create_model("Box" + name, part=(Union[Other, kind], ...)), RootModel[list[kind]]
    bag = make_dataclass("Bag" + name, [("part", kind)])
    CASES.update({name: (kind, value, shown), name + "_list": (list[Optional[kind]], [value] * 3, [shown] * 3),
                  name + "_map": (dict[str, kind], {"a": value}, {"a": shown}),
                  name + "_typed": (TypedDict("Typed", {"part": kind}), {"part": value}, {"part": shown}),
                  name + "_box": (box, box(part=value), {"part": shown}),
                  name + "_root": (root, root([value]), [shown]), name + "_bag": (bag, bag(value), {"part": shown}),
                  name + "_union": (Union[Other, kind], value, {"__type__": name, "value": shown})})


def methods_of(name: str, hint: Any, value: Any) -> dict[str, Any]:
    def get(self: Any) -> hint:
        return value

    def equals(self: Any, given: hint) -> bool:
        return given == value
    return {"get_" + name: get, "equals_" + name: equals}


METHODS = {its: method for name, (hint, value, _) in {**CASES, **ONLY_RESULTS}.items()
           for its, method in methods_of(name, hint, value).items()}


class Invoice(holdfast.Actor, type="invoice"):
    locals().update(METHODS)
    last: Optional[Remembering] = None

    def keep(self) -> Remembering:
        self.last = Remembering(cents=250)
        return self.last

    def attachment(self) -> Attachment:
        return Attachment(data="AQL/")


class Draft(holdfast.Actor, type="draft"):
    locals().update(METHODS)
