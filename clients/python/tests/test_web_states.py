"""A FastAPI route can return the state of an actor."""
import asyncio
import dataclasses
import datetime
import unittest
from typing import Any, Dict, List, Optional

import holdfast
from holdfast.searches import Page

from .marks import needs


class Floor:
    def __init__(self, level: int) -> None:
        self.level = level


holdfast.register_conversion(Floor, lambda floor: {"level": floor.level}, lambda data: Floor(**data))


class Room(holdfast.Actor, type="web_room", strict=True):
    free_on: Optional[datetime.date] = None
    floor: Optional[Floor] = None
    guests: holdfast.Entries[int, str]


@dataclasses.dataclass
class Suite(holdfast.Actor, type="web_suite"):
    free_on: Optional[datetime.date] = None
    floor: Optional[Dict[str, int]] = None
    guests: holdfast.Entries[int, str] = dataclasses.field(init=False)


JSON = {"free_on": "2027-01-02", "floor": {"level": 3}}


def found(kind: Any) -> Any:
    return holdfast.ActorState.of(kind, {"actor": kind._type + "/1", "key": "1", "number": 1, "version": 1,
                                         "state": {**JSON, "free_on": datetime.date(2027, 1, 2)}})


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

    def test_the_hook_of_another_base_class_wins(self) -> None:
        import pydantic

        class Numbered:
            @classmethod
            def __get_pydantic_core_schema__(cls, source: Any, handler: Any) -> Any:
                return handler(int)

        class Locker(holdfast.Actor, Numbered):
            pass

        self.assertEqual(7, pydantic.TypeAdapter(Locker).validate_python("7"))
