"""Calls the objects of OtherCallersTest with each Python client, and runs an actor with cancel and describe."""
import asyncio
import sys
from multiprocessing.managers import BaseManager

import holdfast
import holdfast.aio

BRIDGE, LISTENER = (("127.0.0.1", int(port)) for port in sys.argv[1:])


class Order(holdfast.Actor, type="order"):
    cancelled: int = 0

    def cancel(self, seats: int) -> int:
        self.cancelled += seats
        return self.cancelled

    def describe(self) -> str:
        return f"{self.cancelled} cancelled"


def check_booking(booking):
    assert booking.cancel(2) == 2
    assert booking.cancel(seats=1) == 3
    assert booking.describe() == "3 cancelled"


def check(find):
    numbers = find("list")
    numbers.add(0, 7)
    assert numbers.remove(1) == 5
    assert numbers.contains(1)
    assert numbers.stream() == [7, 1, 0]
    try:
        numbers.get(9)
    except Exception as error:
        assert "Index 9 out of bounds" in str(error), error
    else:
        raise AssertionError("get(9) has not failed")
    text = find("text")
    for part in ("a", 1, 0.5, True):
        text.append(part)
    assert text.substring(0) == "a10.5true"
    find("bits").set(1, 3)
    find("bits").set(1, False)
    assert find("bits").stream() == [2]
    find("headers").add("Accept", "xml")
    find("headers").add("accept", ["a", "b"])
    assert find("headers").get_all("ACCEPT") == ["xml", "a", "b"]
    check_booking(find("booking"))


def with_standard_library(name):
    BaseManager.register("standard_" + name)
    manager = BaseManager(LISTENER, b"key")
    manager.connect()
    return getattr(manager, "standard_" + name)()


async def with_asyncio():
    async with holdfast.aio.Manager(BRIDGE, b"key") as manager:
        booking = await manager.find("aio_booking")
        assert await booking.cancel(2) == 2
        assert await booking.describe() == "2 cancelled"


check(with_standard_library)
asyncio.run(with_asyncio())
with holdfast.Manager(BRIDGE, b"key") as m:
    check(lambda name: m.find("package_" + name))
    assert m.find("package_text").delete(1, 9).append("b").reverse().substring(0) == "ba"
    try:
        m.find("package_gateway").open()
    except holdfast.Failed as moved:
        assert (moved.code, moved.new_place) == (301, {"site": "b", "ports": [80]}), vars(moved)
    else:
        raise AssertionError("open() has not failed")
    m.run_actors(Order)
    check_booking(m.actor(Order, "1"))
check_booking(holdfast.ActorKit(Order, "1").actor)
print("all answers fit")
