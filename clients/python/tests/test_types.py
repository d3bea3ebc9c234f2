"""What type checkers say about the examples of the guides, and about people's own annotations."""
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

from .host import PACKAGES
from .marks import needs

MYPY = os.environ.get("HOLDFAST_TEST_PACKAGES", "")  # where it is installed, if Python does not know it
ROOT = pathlib.Path(__file__).resolve().parents[3]
ANNOTATED = '''
import queue
import threading
from typing import List, MutableMapping, MutableSequence, MutableSet

import holdfast


def fill(jobs: "queue.Queue[int]", seen: MutableMapping[str, int], done: threading.Event, log: MutableSequence[str],
         names: MutableSet[str], lock: threading.Lock, permits: threading.Semaphore, ready: threading.Condition,
         start: threading.Barrier) -> List[str]:
    with lock, permits, ready:
        jobs.put(seen["a"])
        done.set()
    start.wait()
    return [*log, *names]


m = holdfast.Manager("127.0.0.1:7870", "key")
fill(m.Queue(), m.dict(), m.Event(), m.list(), m.set(), m.Lock(), m.Semaphore(), m.Condition(), m.Barrier(1))
with m.named("lock").Lock().lease(60) as held:
    print(held.token)
count: int = holdfast.within(m.actor("cart", 42), 1).add("tea", count=2)


class Cart(holdfast.Actor, type="cart"):
    def add(self, count: int) -> int:
        self.send(Cart, "other").add("two")  # type: ignore[arg-type]
        self.remind("more", 1).ad(1)  # type: ignore[attr-defined]
        return count


text: str = m.actor(Cart, "42").add(2)  # type: ignore[assignment]


class Order(holdfast.Actor, type="order", changes_to="order-changes"):
    total: int = 0
    lines: holdfast.Entries[int, str]

    def last(self) -> List[str]:
        self.lines["one"] = "tea"  # type: ignore[index]
        print(self.lines.keys() & {1}, list(reversed(self.lines.values())), dict(self.lines))
        return [line for _, line in self.lines.items(reverse=True, limit=1)]


for key, order in m.states(Order, where=[("total", ">=", 100)]):
    text = order.total  # type: ignore[assignment]
text = holdfast.search(m, Order).order_by("-total").page(1).states[0].state.total  # type: ignore[assignment]
count = sum(order["total"] for _, order in holdfast.search(m, "order"))
count = m.state(Order, 42).total  # type: ignore[union-attr]
count = m.until(Order, 42, lambda now: now.total > 1).total + m.until("order", 42, lambda now: now["total"])["total"]
count = len(m.until(m.actor(Order, 42), lambda order: order.last(), lambda lines: lines[0].isupper(), timeout=1))
text = next(m.follow(m.actor(Order, 42), Order.last))  # type: ignore[assignment]
m.follow(m.actor(Order, 42), lambda order: order.lst())  # type: ignore[attr-defined]
m.until(m.actor("order", 42), lambda order: order.last(), bool)
m.mend(Order, 42, lambda now: now.totl)  # type: ignore[attr-defined]
count = holdfast.ActorState.of(Order, {}).state.total  # type: ignore[union-attr]


@holdfast.task(attempts=2, rate=20, per=60, throttled_for=3_600)
def weigh(sku: str) -> int:
    return 1


@holdfast.task
async def label(sku: str) -> str:
    return holdfast.TaskAttempt.current().id


class Parcel(holdfast.Actor, type="parcel"):
    @holdfast.internal(False)
    def pack(self) -> None:
        self.task(weigh, then=self.weighed, or_else=self.pack)("tea")
        self.task(weigh, then=self.pack)(1)  # type: ignore[arg-type]
        self.task(label, then=self.weighed)("tea")  # type: ignore[arg-type]
        self.task(label, then=self.labelled)(sku="tea")
        self.task(weigh, then=self.labelled)("tea")  # type: ignore[arg-type]
        self.task(weigh, or_else=self.weighed)("tea")  # type: ignore[arg-type]
        self.request(Cart, 1, then=self.weighed).add("two")  # type: ignore[arg-type]

    @holdfast.internal
    def weighed(self, grams: int) -> None:
        print(grams + weigh("tea"))

    @holdfast.internal(False)
    async def labelled(self, text: str) -> None:
        print(text + await label("tea"))
'''
AWAITED = '''
import holdfast
import holdfast.aio


class Cart(holdfast.Actor, type="cart"):
    count: int = 0

    def add(self, count: int) -> int:
        return self.ask(Cart, "other").add(count)

    async def total(self) -> int:
        return await self.ask(Cart, "other").add(1) + await self.ask(Cart, "other").total()


class Shop(holdfast.aio.Manager):
    pass


async def use(m: Shop, plain: holdfast.Manager) -> int:
    cart: holdfast.aio.ActorProxy[Cart] = holdfast.within(m.actor(Cart, 1), 1)
    m.actor(Cart, 1).add(1)  # type: ignore[unused-coroutine]
    await cart.add("one")  # type: ignore[arg-type]
    text: str = await cart.add(count=1)  # type: ignore[assignment]
    await cart.ad(1)  # type: ignore[misc]
    print(cart.count)  # type: ignore[misc]
    await m.actor("cart", 1).anything()
    text = (await holdfast.search(m, Cart).order_by("count").page(1)).states[0].state.count  # type: ignore[assignment]
    holdfast.search(m, "cart").count()  # type: ignore[unused-coroutine]
    reached = await m.until(cart, lambda asked: asked.add(1), bool)
    text = reached  # type: ignore[assignment]
    async for total in m.follow(cart, lambda asked: asked.total()):
        text = total  # type: ignore[assignment]
    print(next(plain.follow(plain.actor(Cart, 1), lambda asked: asked.total())) + 1)
    return await cart.total() + await holdfast.aio.returned(cart.add(1)) + plain.actor(Cart, 1).add(1)
'''
# What the examples of a guide take for granted.
GIVEN = {
    "python-entrance": "import typing\njobs: typing.Any\n",
    "recipes": "import holdfast, pathlib, typing\nm = holdfast.Manager()\nwrite_file: typing.Callable[[str], str]\n"
               "fetch_price: typing.Callable[[str], int]\nmodel: typing.Any\nshow: typing.Any\n"
               "directory: pathlib.Path\n",
    "searches": "import holdfast, typing\nm = holdfast.Manager()\nOrder: typing.Any\n",
    "tracing": "import holdfast, typing\njobs = holdfast.Manager().Queue()\n"
               "tracer: typing.Any\npropagate: typing.Any\npaint: typing.Any\n",
}
# The types of the standard library do not know the methods that register() adds to one of its managers.
STOCK = '# mypy: disable-error-code="attr-defined"\n'


def programs_of(guide):
    text = guide.read_text(encoding="utf-8")
    for module in re.findall(r"Save this as `(\w+)\.py`", text):  # its code comes earlier in the same program
        text = re.sub(r"(?m)^from %s import .*\n" % module, "", text)
    examples = re.findall(r"^```python\n(.*?)^```", text, re.M | re.S)
    if examples and guide.stem != "README":  # they continue each other
        examples = [GIVEN.get(guide.stem, "") + "\n".join(examples)]
    return [STOCK + each if "import SyncManager" in each else each for each in examples]


@needs("mypy")
class TypesTest(unittest.TestCase):
    def check(self, *programs, settings="", sources=()):
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "mypy.ini").write_text("[mypy]\n" + settings)
            files = list(sources)
            for number, program in enumerate(programs):
                files.append(os.path.join(directory, "program%d.py" % number))
                with open(files[-1], "w", encoding="utf-8") as file:
                    file.write(program)
            said = subprocess.run(
                [sys.executable, "-m", "mypy", "--strict", "--cache-dir", os.path.join(directory, "cache"), *files],
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, universal_newlines=True, cwd=directory,
                env=dict(os.environ, PYTHONPATH=MYPY, MYPYPATH=PACKAGES))
        self.assertEqual(0, said.returncode, said.stdout)

    def test_the_client_annotations_and_the_examples_of_all_guides(self):
        guides = [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]
        self.check(ANNOTATED, *(program for guide in guides for program in programs_of(guide)),
                   sources=[os.path.join(PACKAGES, "holdfast"), ROOT / "examples/python-client/seats.py"])

    def test_with_the_plugin_asyncio_awaits_each_call_of_an_actor(self):
        guide = ROOT / "docs" / "python-actors.md"
        code, plugin = re.search(r'(?s)```py\n(.*?)```.*plugins = \["(.*?)"', guide.read_text("utf-8")).groups()
        self.check(AWAITED, programs_of(guide)[0] + code,
                   settings="plugins = %s.py" % os.path.join(PACKAGES, *plugin.split(".")))


if __name__ == "__main__":
    unittest.main()
