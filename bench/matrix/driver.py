"""Drives Python's three clients for matrix.py, and CPython's manager as their peer: driver.py INPUTS PORTS."""
import asyncio
import base64
import functools
import json
import math
import multiprocessing
import os
import pickle
import queue
import sys
import time
from collections import Counter
from collections.abc import Callable
from multiprocessing.managers import AcquirerProxy, DictProxy, SyncManager
from operator import itemgetter
from typing import Any

import holdfast
import holdfast.aio
from matrix_work import echo

type Input = dict[str, Any]
type Call = tuple[Callable[..., Any], tuple[Any, ...], Any]  # a function, its arguments, and the right answer
LOG_BYTES = 16 << 20


class Desk:
    """What a user would write for CPython's manager, which has no journal, listeners or searches."""

    def __init__(self, file: str, pages: list[list[Input]]) -> None:
        self.entries: dict[str, Any] = {}
        self.passed: Counter[str] = Counter()
        self.index = {page[0]["customer"]: sorted(page, key=itemgetter("placed"), reverse=True) for page in pages}
        self.log = open(file, "wb", buffering=0)
        self.log.write(bytes(LOG_BYTES))  # as in Holdfast's log, a sync then need not store a new length
        os.fsync(self.log.fileno())

    def echo(self, value: Any) -> Any:
        return value

    def keep(self, key: str, value: Any, *more: Any) -> Any:
        self.entries[key] = value
        if self.log.tell() >= LOG_BYTES:
            self.log.seek(0)
        self.log.write(pickle.dumps((key, value, *more)))
        os.fdatasync(self.log.fileno())
        return value

    def hand_on(self, key: str, value: Any) -> Any:
        self.passed[key] += 1
        return self.keep(key, value, self.passed[key])

    def ring(self, value: Any) -> None:
        HEARD.put(value)

    def search(self, customer: str, limit: int) -> list[Input]:
        return self.index[customer][:limit]


HEARD: queue.Queue[Any] = queue.Queue()


def heard() -> queue.Queue[Any]:
    return HEARD


class Stock(SyncManager):
    pass


Stock.register("Desk", Desk)
Stock.register("heard", heard)


class Side:
    """Makes the steps of a feature, each a list of calls. Subclasses say how they reach the objects."""

    name: str
    is_async = False

    def __init__(self, manager: Any) -> None:
        self.manager = manager

    async def find(self, name: str) -> Any:
        return self.manager.find(name)

    async def actor(self, kind: str, key: str) -> Any:
        return self.manager.actor(kind, key)

    async def lock(self, name: str) -> Any:
        return await self.find(name)

    async def entries(self) -> tuple[Any, Any]:
        stock = await self.find("stock")
        return stock.__setitem__, stock.__getitem__

    async def listen(self, register: Any) -> Callable[[], Any]:
        """Returns what takes the next event."""
        events: queue.Queue[Any] = queue.Queue()
        register(events.put)
        return events.get

    def event(self, value: Any) -> Any:
        return value

    def page(self, customer: str, limit: int) -> Any:
        return holdfast.search(self.manager, "basket", {"customer": customer}).order_by("-placed").page(limit)

    def search(self, customer: str, limit: int) -> Any:
        return [state for _, state in self.page(customer, limit).states]

    @functools.cached_property
    def pool(self) -> Any:
        return self.manager.Pool()

    async def calls(self, feature: str, given: Input) -> Callable[[str, Any], list[Call]]:
        """Returns what makes the step for a key and a value."""
        kind = given["kind"]
        match feature:
            case "plain" | "durable":
                method = getattr(await self.find(f"{feature}-{kind}"), kind)
                return lambda key, value: [(method, (value,), value)]
            case "key" | "actor":
                actors = {key: await self.actor("box" if feature == "key" else "shelf", key) for key in given["keys"]}
                return lambda key, value: [(getattr(actors[key], kind), (value,), value)]
            case "transaction":
                boxes = {key: await self.actor("box", f"from-{key}") for key in given["keys"]}
                return lambda key, value: [(getattr(boxes[key], f"pass_{kind}"), (key, value), value)]
            case "dict":
                store, read = await self.entries()
                return lambda key, value: [(store, (key, value), None), (read, (key,), value)]
            case "queue":
                jobs = await self.find("jobs")
                return lambda key, value: [(jobs.put, (value,), None), (jobs.get, (), value)]
            case "events":
                bell = await self.find(f"bell-{self.name}")
                take, ring = await self.listen(getattr(bell, f"on_{kind}")), getattr(bell, f"ring_{kind}")
                return lambda key, value: [(ring, (value,), None), (take, (), self.event(value))]
            case "pool":
                return lambda key, value: [(self.pool.apply, (echo, (value,)), value)]
        raise ValueError(feature)

    async def steps(self, feature: str, given: Input) -> list[list[Call]]:
        if feature == "lock":
            locks = [await self.lock(name) for name in given["locks"]]
            return [[(lock.acquire, (), True), (lock.release, (), None)] for lock in locks]
        if feature == "search":
            return [[(self.search, (page[0]["customer"], len(page)), page)] for page in given["pages"]]
        step, keys, values = await self.calls(feature, given), given["keys"], given["values"]
        return [step(keys[i % len(keys)], values[i % len(values)]) for i in range(math.lcm(len(keys), len(values)))]


class Threads(Side):
    name = "python"


class Standard(Side):
    name = "stdlib"

    def proxy(self, typeid: str, *arguments: Any, proxytype: Any = None) -> Any:
        type(self.manager).register(typeid, proxytype=proxytype)
        return getattr(self.manager, typeid)(*arguments)

    async def find(self, name: str) -> Any:
        return self.proxy(name, proxytype=DictProxy if name == "stock" else None)

    async def actor(self, kind: str, key: str) -> Any:
        return self.proxy(kind, key)

    async def lock(self, name: str) -> Any:
        return self.proxy(name, proxytype=AcquirerProxy)

    async def listen(self, register: Any) -> Callable[[], Any]:
        events = self.manager.Queue()
        register(events)
        return events.get

    def event(self, value: Any) -> Any:
        return "accept", [value]


class Asyncio(Side):
    name = "asyncio"
    is_async = True

    async def find(self, name: str) -> Any:
        return await self.manager.find(name)

    async def entries(self) -> tuple[Any, Any]:
        stock = await self.find("stock")
        return stock.set, stock.get_item

    async def listen(self, register: Any) -> Callable[[], Any]:
        events: asyncio.Queue[Any] = asyncio.Queue()
        await register(events.put_nowait)
        return events.get

    async def search(self, customer: str, limit: int) -> Any:
        return [state for _, state in (await self.page(customer, limit)).states]


class CPython(Side):
    def __init__(self, manager: Any, desk: Any, pool: Any) -> None:
        super().__init__(manager)
        self.desk, self.pool = desk, pool

    async def find(self, name: str) -> Any:
        return self.manager.dict() if name == "stock" else self.manager.Queue()

    async def lock(self, name: str) -> Any:
        return self.manager.Lock()

    def search(self, customer: str, limit: int) -> Any:
        return self.desk.search(customer, limit)

    async def calls(self, feature: str, given: Input) -> Callable[[str, Any], list[Call]]:
        match feature:
            case "plain":
                return lambda key, value: [(self.desk.echo, (value,), value)]
            case "durable" | "key" | "actor":
                return lambda key, value: [(self.desk.keep, (key, value), value)]
            case "transaction":
                return lambda key, value: [(self.desk.hand_on, (key, value), value)]
            case "events":
                events = self.manager.heard()
                return lambda key, value: [(self.desk.ring, (value,), None), (events.get, (), value)]
        return await super().calls(feature, given)


class Cell:
    """One side of a cell. The check of the answers is not part of the time."""

    def __init__(self, steps: list[list[Call]], is_async: bool) -> None:
        self.steps, self.is_async, self.number = steps, is_async, 0

    async def round(self, seconds: float) -> dict[str, float]:
        first, took, end = self.number, 0.0, time.perf_counter() + seconds
        while (start := time.perf_counter()) < end or self.number == first:
            calls = self.steps[self.number % len(self.steps)]
            if self.is_async:
                answers = [await function(*arguments) for function, arguments, _ in calls]
            else:
                answers = [function(*arguments) for function, arguments, _ in calls]
            took += time.perf_counter() - start
            if answers != (right := [call[2] for call in calls]):
                sys.exit(f"wrong answers: {answers!r:.300}, and not {right!r:.300}")
            self.number += 1
        return {"steps": self.number - first, "seconds": took}


async def serve(inputs: dict[str, Input], ports: dict[str, int], peer: CPython) -> None:
    key = os.environ["HOLDFAST_AUTHKEY"].encode()
    standard = type("Client", (SyncManager,), {})(("127.0.0.1", ports["python"]), key)
    standard.connect()
    bridge = f"127.0.0.1:{ports['bridge']}"
    with holdfast.Manager(bridge) as threads:
        async with holdfast.aio.Manager(bridge) as tasks:
            ours = {side.name: side for side in (Standard(standard), Threads(threads), Asyncio(tasks))}
            cells: dict[tuple[str, ...], Cell] = {}
            while line := await asyncio.to_thread(sys.stdin.readline):
                *words, seconds = line.split()
                feature, interface, size, side = name = tuple(words)
                if name not in cells:
                    steps = await (ours[interface] if side == "ours" else peer).steps(feature, inputs[size])
                    if side != "ours" and ours[interface].is_async:  # CPython's proxies would block the loop
                        steps = [[(asyncio.to_thread, (function, *arguments), right)
                                  for function, arguments, right in calls] for calls in steps]
                    cells[name] = Cell(steps, ours[interface].is_async)
                print(json.dumps(await cells[name].round(float(seconds))), flush=True)


def main() -> None:
    with open(sys.argv[1], "rb") as file:
        inputs = json.load(file)
    for order in inputs["large"]["values"]:
        order["attachment"] = base64.b64decode(order["attachment"])
    multiprocessing.current_process().authkey = os.environ["HOLDFAST_AUTHKEY"].encode()
    with Stock() as stock, multiprocessing.Pool(1) as pool:
        desk = stock.Desk(sys.argv[1] + ".python-log", inputs["large"]["pages"])  # type: ignore[attr-defined]
        asyncio.run(serve(inputs, json.loads(sys.argv[2]), CPython(stock, desk, pool)))


if __name__ == "__main__":
    main()
