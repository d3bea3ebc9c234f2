"""An actor with entries, and random steps that compare it with dicts. The kit and a host run the same."""
import copy
import dataclasses
import random
import unittest
from decimal import Decimal
from typing import Any, Callable

import holdfast

steps: list[Callable[[Any], Any]] = []  # the last one is what run() does
LETTERS = "", "a", "b", "\0", "\uffff", "\U0001f600", "\U0010ffff"


@dataclasses.dataclass
class Book:
    price: Decimal = Decimal(1)
    notes: list[int] = dataclasses.field(default_factory=list)


class Shelf(holdfast.Actor, type="shelf", changes_to="shelf-changes"):
    books: holdfast.Entries[int, Book]
    named: holdfast.Entries[str, Book]
    other: holdfast.Entries[int, Any]

    def run(self) -> Any:
        return steps[-1](self)

    @holdfast.reads
    def look(self) -> Any:
        return steps[-1](self)

    async def run_async(self) -> Any:
        return await steps[-1](self)

    def play(self, seed: int, fails: bool) -> str:
        seen = play(seed, self.books, self.named, self.delete)
        if fails:
            raise ValueError(seen)
        return seen

    @holdfast.reads
    def everything(self) -> str:
        return repr([list(self.books.items()), list(self.named.items())])


def do(method: Callable[[], Any], step: Callable[[Any], Any]) -> Any:
    """For a worker in this process."""
    steps[:] = [step]
    return method()


def ranged(whole: Any, reverse: bool = False, limit: Any = None, **bounds: Any) -> Any:
    if not isinstance(whole, dict):
        return whole.items(reverse=reverse, limit=limit, **bounds)
    tests = {"start": "__ge__", "after": "__gt__", "through": "__le__", "before": "__lt__", "prefix": "startswith"}
    return [(key, whole[key]) for key in sorted(whole, reverse=reverse)
            if all(getattr(key, tests[name])(bound) for name, bound in bounds.items())][:limit]


def play(seed: int, books: Any, named: Any, delete: Callable[[], Any]) -> str:
    """@return all that it has seen"""
    dice, seen = random.Random(seed), []

    def key() -> Any:
        return dice.randint(-40, 40) if one is books else "".join(dice.choices(LETTERS, k=3))

    for _ in range(dice.randint(1, 12)):
        one, step = dice.choice((books, named)), dice.randrange(100)
        if step < 25:
            one.update({key(): Book(Decimal(seed)) for _ in range(dice.choice((1, 1, 30)))})
        elif step < 35:
            seen.append(repr(one.pop(key(), None)))
        elif step < 45:
            one.setdefault(key(), Book()).notes.append(step)
        elif step < 55:
            seen.append(repr((one.get(key()), key() in one)))
        elif step < 65:
            seen.append(len(one))
        elif step < 72:
            for _ in range(3):
                for first, _ in list(ranged(one, step % 2 == 0, 1)):
                    del one[first]
        elif step < 77:  # a loop that changes what it goes through
            gone = set()
            for at, book in ranged(one, step % 2 == 0):
                if at not in gone:
                    seen.append(at)
                    book.notes.append(0)
                    if one.pop(removed := key(), None) and isinstance(one, dict):
                        gone.add(removed)
                    one.setdefault(key(), Book())
        elif step < 98:
            names = ["start", "after", "through", "before", *["prefix"] * (one is named)]
            bounds = {name: key()[:1] if name == "prefix" else key() for name in dice.sample(names, dice.randrange(3))}
            seen.append(repr(list(ranged(one, step % 2 == 0, dice.choice((None, 0, 1, 5)), **bounds))))
        else:
            one.clear() if step == 98 else delete()
    return repr(seen)


def compare(test: unittest.TestCase, actor: Any, seed: int, rounds: int, restart: Callable[[], Any],
            times: int) -> None:
    """@param times: how often to restart"""
    dice, kept = random.Random(seed), ({}, {})
    for number in range(1, rounds + 1):
        own, fails, now = dice.getrandbits(30), dice.random() < 0.2, copy.deepcopy(kept)
        expected = play(own, *now, lambda: [each.clear() for each in now])
        try:
            seen = actor.play(own, fails)
        except ValueError as error:
            seen = error.args[0]
        test.assertEqual(expected, seen, "round %d of the seed %d" % (number, seed))
        kept = kept if fails else now
        if number % (rounds // times) == 0:
            restart()
            test.assertEqual(repr([ranged(each) for each in kept]), actor.everything())
