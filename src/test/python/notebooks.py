"""The actors of use_notebooks.py. NOTEBOOKS=2 chooses the next version of one."""
import asyncio
import os
from typing import Any

import holdfast


class Torn(Exception):
    pass


class Notebook(holdfast.Actor, type="notebook"):
    lines: "list[Any]" = []
    index: "holdfast.Entries[str, list[Any]]"

    def note(self, word: str, place: Any) -> Any:
        self.index.setdefault(word, []).append(place)
        return dict(self.index)

    def write(self, line: Any) -> int:
        self.lines.append(line)
        return len(self.lines)

    @holdfast.reads
    def read(self) -> "list[Any]":
        return self.lines

    @holdfast.reads
    def cheat(self) -> None:
        self.lines.append("unseen")

    def tear(self) -> None:
        self.lines.clear()
        self.send(Notebook, self.key).write("torn")
        raise Torn("page", 3)

    def spoil(self, how: str) -> Any:
        self.lines.append({"object": object(), "huge": "x" * (20 << 20)}.get(how))
        return lambda: None

    def fill(self) -> None:
        self.lines.append("x" * (2 << 20))

    def tell(self, target: str, key: Any, op: str, *args: Any) -> None:
        getattr(self.send(target, key), op)(*args)

    def describe_argument(self, value: Any) -> None:
        self.lines.append(repr(value))

    @holdfast.reads
    def question(self, target: str, key: Any, op: str, *args: Any) -> Any:
        return getattr(self.ask(target, key), op)(*args)

    async def gather(self, *keys: str) -> Any:
        self.lines = await asyncio.gather(*(self.ask("notebook", key).read() for key in keys))
        return self.lines

    def later(self, op: str, *args: Any) -> None:
        getattr(self.remind("later", 0.01), op)(*args)

    def tick(self) -> None:
        if self.write("tick") == 1:
            self.remind_every("tick", 0.1).tick()
        elif len(self.lines) == 3:
            self.cancel_reminder("tick")

    def burn(self) -> None:
        self.delete()

    def crash(self) -> None:
        os._exit(1)

    def refused(self, message: holdfast.Message, error: Exception) -> None:
        if self.key == "careless":
            raise error
        self.lines.append("%s.%s: %s" % (message.object, message.op, error))


class Purse(holdfast.Actor, type="purse"):
    euros: int = 0

    def add(self) -> int:
        self.euros += 1
        return self.euros


if os.environ.get("NOTEBOOKS") == "2":
    class NewPurse(holdfast.Actor, type="purse", version=2):
        cents: int = 0

        @classmethod
        def upgrade(cls, version: int, state: "dict[str, Any]") -> "dict[str, Any]":
            return {"cents": state["euros"] * 100}

        def add(self) -> int:
            self.cents += 100
            return self.cents // 100

        def tip(self) -> int:
            self.cents += 1
            return self.cents
