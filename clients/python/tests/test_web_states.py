"""A FastAPI route can return the state of an actor."""
import asyncio
import dataclasses
import datetime
import json
import unittest
import warnings
from typing import Any, Dict, List, Optional, Union

import holdfast
from holdfast.searches import Page

from .marks import needs


class Floor:
    def __init__(self, level: int) -> None:
        self.level = level


holdfast.register_conversion(Floor, lambda floor: {"level": floor.level}, lambda data: Floor(**data))


class Room(holdfast.Actor, type="web_room"):
    free_on: Optional[datetime.date] = None
    floor: Optional[Floor] = None
    guests: holdfast.Entries[int, str]


@dataclasses.dataclass
class Suite(holdfast.Actor, type="web_suite"):
    free_on: Optional[datetime.date] = None
    floor: Optional[Dict[str, int]] = None
    guests: holdfast.Entries[int, str] = dataclasses.field(init=False)


@dataclasses.dataclass
class Cabin(holdfast.Actor, type="web_cabin"):
    free_on: Optional[datetime.date] = None
    floor: Optional[Dict[str, int]] = None


JSON = {"free_on": "2027-01-02", "floor": {"level": 3}}


def found(kind: Any) -> Any:
    return holdfast.ActorState.of(kind, {"actor": kind._type + "/1", "key": "1", "number": 1, "version": 1,
                                         "state": {**JSON, "free_on": datetime.date(2027, 1, 2)}})


def model_of(annotation: Any, value: Any, **config: Any) -> Any:
    import pydantic
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DeprecationWarning)  # of json_encoders
        settings: Any = {"arbitrary_types_allowed": True, **config}
        return pydantic.create_model("Answer", __config__=settings, part=(annotation, ...))(part=value)


async def get(path: str, result: Any, annotation: Any) -> Any:
    import fastapi
    import httpx
    app = fastapi.FastAPI()
    app.get("/", response_model=annotation)(lambda: result)
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test") as client:
        return (await client.get(path)).json()


@needs("fastapi", "uvicorn", "httpx")
class WebStatesTest(unittest.TestCase):
    def test_a_state_becomes_json_under_each_annotation_that_fits(self) -> None:
        for kind in Room, Suite:
            one, page = found(kind), {"states": [["1", JSON]], "next": None, "read": 1, "index": []}
            for result, expected, *annotations in (
                    (one.state, JSON, kind, Optional[kind]), ([one.state], [JSON], list, List[kind]),
                    ({"room": one.state}, {"room": JSON}, dict), (Page([one], None, 1, []), page, Page[kind])):
                for annotation in (None, Any, *annotations):
                    with self.subTest(kind=kind, annotation=annotation, expected=expected):
                        self.assertEqual(expected, asyncio.run(get("/", result, annotation)))
            self.assertIn("free_on", str(asyncio.run(get("/openapi.json", None, kind))))

    def test_outside_json_a_model_keeps_the_instance(self) -> None:
        import pydantic

        class Booking(pydantic.BaseModel, arbitrary_types_allowed=True):
            room: Room
            other: Any

        room = found(Room).state
        self.assertEqual({"room": room, "other": room}, Booking(room=room, other=room).model_dump())

    def test_the_encoders_of_a_model_win(self) -> None:
        for kind in Room, Suite:
            one, pair = found(kind), holdfast.ActorState[kind]
            for annotation, value, encoded, expected in (
                    (kind, one.state, kind, "own"), (kind, one.state, holdfast.Actor, "own"),
                    (List[Optional[kind]], [one.state], kind, ["own"]), (Union[int, kind], one.state, kind, "own"),
                    (holdfast.ActorState, one, holdfast.ActorState, "own"), (pair, one, pair, "own"),
                    (pair, one, kind, ["1", "own"])):
                with self.subTest(annotation=annotation, encoded=encoded):
                    model = model_of(annotation, value, json_encoders={encoded: lambda _: "own"})
                    self.assertEqual({"part": expected}, json.loads(model.model_dump_json()))
        of_attribute = model_of(Room, found(Room).state, json_encoders={Floor: lambda _: "own"})
        self.assertEqual({"part": {**JSON, "floor": "own"}}, of_attribute.model_dump(mode="json"))

    def test_a_fallback_wins_unless_it_refuses_the_class(self) -> None:
        import pydantic_core

        def refuse(value: Any) -> Any:
            if isinstance(value, Floor):
                return vars(value)
            raise TypeError(type(value))

        one = found(Room)
        for annotation, value, around in (
                (Room, one.state, lambda it: it), (Any, one.state, lambda it: it), (list, [one.state], lambda it: [it]),
                (Union[Room, List[Room]], [one.state], lambda it: [it]),
                (holdfast.ActorState[Room], one, lambda it: ["1", it])):
            model = model_of(annotation, value)
            for fallback, expected in (lambda _: {"id": 7}, {"id": 7}), (lambda _: None, None), (refuse, JSON):
                with self.subTest(annotation=annotation, expected=expected):
                    self.assertEqual({"part": around(expected)}, json.loads(model.model_dump_json(fallback=fallback)))
                    self.assertEqual(around(expected), pydantic_core.to_jsonable_python(value, fallback=fallback))
        for annotation in Room, Any:
            model = model_of(annotation, one.state)
            self.assertEqual({"part": "own"}, model.model_dump(fallback=lambda _: "own"))
            self.assertRaisesRegex(ValueError, "ZeroDivision", model.model_dump_json, fallback=lambda _: 1 / 0)
            self.assertRaisesRegex(ValueError, "ZeroDivision", model.model_dump_json, fallback=lambda _: model_of(
                int, 0, json_encoders={int: lambda number: 1 / number}))

    def test_exclude_and_include_reach_into_a_state(self) -> None:
        for kind in Room, Suite, Cabin:
            one = found(kind)
            for annotation, value, path, around in (
                    (kind, one.state, lambda it: it, lambda it: it), (Any, one.state, lambda it: it, lambda it: it),
                    (Union[int, kind], one.state, lambda it: it, lambda it: it),
                    (List[kind], [one.state], lambda it: {"__all__": it}, lambda it: [it]),
                    *((pair, one, lambda it: {1: it}, lambda it: ["1", it])
                      for pair in (holdfast.ActorState, holdfast.ActorState[kind], Any))):
                model = model_of(annotation, value, arbitrary_types_allowed=False)
                for hidden, expected in ({"floor"}, {"free_on": JSON["free_on"]}), (
                        {"free_on": True, "floor": {"level"}}, {"floor": {}}):
                    with self.subTest(kind=kind, annotation=annotation, hidden=hidden):
                        exclude = {"part": path(hidden)}
                        self.assertEqual({"part": around(expected)}, json.loads(model.model_dump_json(exclude=exclude)))
                        self.assertEqual({"part": around(expected)}, model.model_dump(mode="json", exclude=exclude))
                with self.subTest(kind=kind, annotation=annotation):
                    shown = model.model_dump_json(include={"part": path({"free_on"})})
                    self.assertEqual((True, False), ("2027-01-02" in shown, "floor" in shown))

    def test_a_filter_keeps_the_serializers_of_attributes(self) -> None:
        import pydantic

        class Guest(pydantic.BaseModel):
            full_name: str = pydantic.Field("Ada", serialization_alias="fullName")
            age: int = 36

        class Regular(Guest):
            card: str = "secret"

        class Stay(holdfast.Actor):
            floor: Floor
            price: float
            guests: Dict[int, Guest]

        stay = object.__new__(Stay)
        vars(stay).update(floor=Floor(3), price=5, guests={1: Regular(), 2: Guest()})
        model = model_of(Stay, stay, json_encoders={Floor: lambda _: "own"})
        self.assertEqual({"part": {"floor": "own", "price": 5, "guests": {"1": {"age": 36}}}}, model.model_dump(
            mode="json", by_alias=True, warnings="error", exclude={"part": {"guests": {1: {"full_name"}, 2: True}}}))
        vars(stay).update(price="free")
        with self.assertWarns(UserWarning):
            shown = model.model_dump(mode="json", exclude={"part": {"guests"}})
        self.assertEqual({"part": {"floor": "own", "price": "free"}}, shown)

    def test_a_filter_applies_once_to_a_result_of_a_search(self) -> None:
        for annotation in holdfast.ActorState, holdfast.ActorState[Room]:
            model = model_of(annotation, found(Room), arbitrary_types_allowed=False)
            self.assertEqual({"part": [JSON]}, model.model_dump(mode="json", exclude={"part": {0}}))
            self.assertEqual({"part": [JSON]}, model.model_dump(mode="json", include={"part": {1}}))

    def test_outside_json_a_result_of_a_search_stays_unless_a_filter_or_fallback_changes_it(self) -> None:
        for kind in Room, Cabin:
            for annotation in holdfast.ActorState, holdfast.ActorState[kind]:
                with self.subTest(kind=kind, annotation=annotation):
                    model = model_of(annotation, one := found(kind))
                    self.assertIs(one, model.model_dump()["part"])
                    self.assertEqual({"part": ("1",)}, model.model_dump(exclude={"part": {1}}))
                    day = {"free_on": one.state.free_on}
                    self.assertEqual({"part": ("1", {**day, "floor": {"level": 3}})}, model.model_dump(fallback=vars))
                    self.assertEqual({"part": ("1", day)}, model.model_dump(
                        fallback=vars, exclude={"part": {1: {"floor"}}}))

    def test_the_hook_of_another_base_class_wins(self) -> None:
        import pydantic

        class Numbered:
            @classmethod
            def __get_pydantic_core_schema__(cls, source: Any, handler: Any) -> Any:
                return handler(int)

        class Locker(holdfast.Actor, Numbered):
            pass

        self.assertEqual(7, pydantic.TypeAdapter(Locker).validate_python("7"))
