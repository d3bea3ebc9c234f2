"""Entries of actors, in the kit. test_restarts.py has them with a host."""
import asyncio
import dataclasses
import types
import unittest
from typing import Any, Callable, NewType, Optional
from unittest import mock

import holdfast
from holdfast import Actor, ActorKit, BadArguments, Entries, TooLarge, Unavailable
from holdfast.actors import worker
from holdfast.actors.entries import entry_drafts
from holdfast.actors.kit.kit_entries import KitEntries

from .seeds import SEED
from .shelves import Book, Shelf, compare, do, steps


def actor_with(hints: dict[str, Any], version: int = 1, **members: Any) -> Any:
    members.update(__annotations__=hints, run=Shelf.run)
    if version > 1:
        members["upgrade"] = classmethod(lambda _, version, state: state)
    return type("Other", (Actor,), members, type="shelf", version=version)


class EntriesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.kit = ActorKit(Shelf, 1)

    def do(self, step: Callable[[Any], Any]) -> Any:
        return do(self.kit.actor.run, step)

    def refused(self, kind: Any, text: str, step: Callable[[Any], Any]) -> None:
        self.assertRaisesRegex(kind, text, self.do, step)

    def fetched(self, step: Callable[[Any], Any]) -> list[int]:
        """The limits of the pages that the step reads."""
        with mock.patch.object(KitEntries, "page", autospec=True, side_effect=KitEntries.page) as page:
            self.do(step)
        return [each.args[1]["limit"] for each in page.call_args_list]

    def test_they_behave_as_dicts_through_failures_and_restarts(self) -> None:
        compare(self, self.kit.actor, SEED, 150, lambda: self.kit.restart(Shelf), 15)

    def test_a_call_reads_only_what_it_asks_for(self) -> None:
        self.assertEqual([], self.fetched(lambda a: [a.other.setdefault(len(a.other), 1) for _ in range(3_000)]))
        self.assertEqual([], self.fetched(lambda a: (len(a.other), a.other.update({5: 2}), a.books.get(1))))
        self.assertEqual([20], self.fetched(lambda a: list(a.other.items(reverse=True, limit=20))))
        self.assertEqual([1], self.fetched(lambda a: 7 in a.other and a.other[7]))
        self.assertEqual([1], self.fetched(lambda a: [a.other.update({len(a.other): 1}) for _ in range(100)]))
        self.assertEqual([16, 64, 256, 1_000, 1_000, 1_000], self.fetched(lambda a: len(dict(a.other))))
        self.assertLess(len(self.fetched(lambda a: [a.other.popitem() for _ in range(200)])), 400)
        self.assertEqual([], self.fetched(lambda a: a.other.clear()))
        self.assertEqual([{"name": "other", "cleared": True, "put": [], "removed": []}],
                         self.kit.sent[-1].args[0]["changed"])

    def test_only_a_value_that_has_changed_is_written(self) -> None:
        self.do(lambda a: a.other.update({1: [1], 2: [1], 3: 0}))
        self.do(lambda a: (a.other[1], a.other[2].__setitem__(0, True), a.other.pop(3)))
        self.assertEqual({"actor": "shelf/1", "key": "1", "number": 2, "version": 1, "state": {},
                          "entries": {"other": 2},
                          "changed": [{"name": "other", "cleared": False, "removed": [3],
                                       "put": [{"key": 2, "version": 1, "value": [True]}]}]}, self.kit.sent[-1].args[0])

    def test_slips_are_refused_and_change_nothing(self) -> None:
        self.do(lambda a: a.books.update({1: Book()}))
        for kind, text, step in (
                (TypeError, "cannot be replaced", lambda a: setattr(a, "books", {})),
                (TypeError, "cannot be replaced", lambda a: delattr(a, "books")),
                (TypeError, "type int, not bool", lambda a: a.books.get(True)),
                (TypeError, "type int, not str", lambda a: "1" in a.books),
                (TypeError, "type str, not int", lambda a: a.named.keys(after=1)),
                (TypeError, "no prefix", lambda a: a.books.keys(prefix="1")),
                (TypeError, "whether it is empty", lambda a: bool(a.books.keys(start=9))),
                (RuntimeError, "were cleared before", lambda a: list((a.books.items(limit=1), a.books.clear())[0])),
                (BadArguments, "limit is", lambda a: a.books.keys(limit=-1)),
                (KeyError, "2", lambda a: a.books.__delitem__(2)),
                (TypeError, "cannot be None", lambda a: a.books.update({2: None})),
                (TypeError, "entry 2 in 'books' of Shelf cannot be stored", lambda a: a.books.update({2: "tea"})),
                (TypeError, "entry 1 in 'books'.*no field", lambda a: setattr(a.books[1], "title", "tea")),
                (TypeError, "cannot leave", lambda a: a.books),
                (TypeError, "cannot leave", lambda a: [a.books.values()]),
                (TypeError, "cannot leave", lambda a: a.books.items(limit=1)),
                (TypeError, "cannot leave", lambda a: a.send("jobs").put(a.books.keys())),
                (TypeError, "has a Entries", lambda a: a.other.update({1: a.books}))):
            with self.subTest(text):
                self.refused(kind, text, lambda a: (a.named.update(tea=Book()), step(a)))
        self.assertEqual(({1: Book()}, {}), (self.kit.state.books, self.kit.state.named))

    def test_they_end_with_their_call(self) -> None:
        kept: list[Any] = []
        self.do(lambda a: kept.extend((a.books, iter(a.books), a)))
        for late in (lambda: len(kept[0]), kept[0].clear, lambda: next(kept[1]), lambda: kept[2].other.update({1: 1})):
            self.assertRaisesRegex(RuntimeError, "has ended", late)
        self.assertRaisesRegex(RuntimeError, "only a method", lambda: Shelf().books)

    def test_a_method_that_reads_cannot_change_them(self) -> None:
        self.do(lambda a: a.books.update({1: Book()}))
        for step in (lambda a: a.books.pop(1), lambda a: a.books.clear(), lambda a: a.books[1].notes.append(1)):
            self.assertRaisesRegex(TypeError, "marked reads", do, self.kit.actor.look, step)

    def test_an_async_method_reads_in_a_thread(self) -> None:
        async def right(shelf: Shelf) -> None:
            shelf.books[1] = Book()
            (await asyncio.to_thread(shelf.books.__getitem__, 1)).notes.append(5)

        async def wrong(shelf: Shelf) -> int:
            return len(shelf.books)

        self.assertRaisesRegex(RuntimeError, "to_thread", do, self.kit.actor.run_async, wrong)
        do(self.kit.actor.run_async, right)
        self.assertEqual([5], self.kit.state.books[1].notes)

    def test_limits(self) -> None:
        deep: Any = 1
        for _ in range(22):
            deep = {1: deep}
        self.do(lambda a: (a.named.update({"é" * 512: Book()}), a.other.update({-2 ** 63: "x" * (2 ** 20 - 2)})))
        self.refused(TooLarge, "1025 bytes", lambda a: a.named.get("é" * 512 + "e"))
        self.refused(BadArguments, "surrogate", lambda a: a.named.get("\ud800"))
        self.refused(BadArguments, "64 bits", lambda a: a.other.get(2 ** 63))
        self.refused(TooLarge, "1048577 bytes", lambda a: a.other.update({1: "x" * (2 ** 20 - 1)}))
        self.refused(TooLarge, "64 levels", lambda a: a.other.update({1: deep}))
        self.refused(TooLarge, "changes at most", lambda a: a.other.update(dict.fromkeys(range(9), "x" * 10 ** 6)))
        with mock.patch.object(entry_drafts, "MOST_CHANGES", 3):
            self.refused(TooLarge, "changes at most", lambda a: a.other.update(dict.fromkeys(range(4), 1)))
        with mock.patch("holdfast.actors.kit.HEAVIEST_CHANGE", 800):
            self.refused(TooLarge, "one item for 'shelf-changes'", lambda a: a.other.update({1: [0] * 100}))
        for key in range(17):
            self.do(lambda a: a.other.update({key: ["x" * 10 ** 6]}))
        self.refused(TooLarge, "could change in place", lambda a: sum(map(len, a.other.values(start=0))))
        self.assertEqual(17, do(self.kit.actor.look, lambda a: sum(map(len, a.other.values(start=0)))))
        self.kit.restart(actor_with({"n%d" % at: Entries[int, int] for at in range(100)}, 2))
        self.refused(TooLarge, "100 names", lambda a: [getattr(a, "n%d" % at).update({1: 1}) for at in range(99)])

    def test_wrong_declarations(self) -> None:
        right = Entries[int, int]
        for text, kind in (("cannot have a default", actor_with({"a": right}, a={})),
                           ("K is str or int", actor_with({"a": Entries[bool, int]})),
                           ("K is str or int", actor_with({"a": Entries})),
                           ("nothing around it", actor_with({"a": Optional[right]}, a=None)),
                           ("a letter first", actor_with({"_a": right})),
                           ("name of a method", actor_with({"key": right})),
                           ("needs an annotation", actor_with({}, a=Entries.upgrade_with(max))),
                           ("100 names", actor_with({"n%d" % at: right for at in range(101)}))):
            self.assertRaisesRegex(TypeError, text, ActorKit, kind, 1)
        self.assertRaisesRegex(TypeError, "no constructor", Entries)
        ActorKit(actor_with({"a": Entries[NewType("Seat", int), int], "b": "holdfast.Entries[str, Book]"},
                            __module__=__name__), 1)

    def test_a_dataclass_is_told_how_to_declare_them(self) -> None:
        hints = {"books": Entries[int, str]}
        with self.assertRaisesRegex(TypeError, "init=False"):
            ActorKit(dataclasses.dataclass(actor_with(hints)), 1)
        kit = ActorKit(dataclasses.dataclass(actor_with(hints, books=dataclasses.field(init=False))), 1)
        self.assertEqual("tea", do(kit.actor.run, lambda a: a.books.setdefault(1, "tea")))

    def test_other_versions_of_the_class(self) -> None:
        @dataclasses.dataclass
        class Priced:
            cents: int

        self.do(lambda a: a.books.update({1: Book(), 2: Book()}))
        self.kit.restart(actor_with({"renamed": Entries[int, Book]}))
        self.assertRaisesRegex(Unavailable, "declares the entries 'books', of which 2", self.kit.actor.run)
        self.kit.restart(actor_with({"books": Entries[int, Priced]}, 2))
        self.refused(Unavailable, "entry 1 in 'books'.*upgrade_with", lambda a: a.books.get(1))
        self.kit.restart(actor_with(
            {"books": Entries[int, Priced]}, 2,
            books=Entries.upgrade_with(lambda version, old: {"cents": 100 * int(old.pop("price")) + version})))
        self.do(lambda a: setattr(a.books[1], "cents", a.books[2].cents + 1))
        self.assertEqual({1: Priced(102), 2: Priced(101)}, self.kit.state.books)
        self.assertRaisesRegex(Unavailable, "state of version 2", self.kit.restart(Shelf).actor.run)
        self.kit.restart(actor_with({"books": Entries[str, int]}, 2))
        self.refused(Unavailable, "not of the type str", lambda a: list(a.books))
        self.assertEqual(["a"], self.do(lambda a: (a.books.clear(), a.books.update(a=1), list(a.books))[-1]))

    def test_a_test_sees_and_seeds_them(self) -> None:
        self.do(lambda a: a.other.update({1: 1}))
        before = self.kit.state
        self.kit.mend(lambda a: a.other.setdefault(2, [2]))
        self.assertEqual(({1: 1}, {1: 1, 2: [2]}), (before.other, self.kit.state.other))
        self.assertRaisesRegex(TypeError, "kit.mend", before.other.clear)
        self.do(lambda a: a.delete())
        self.assertEqual((True, {}), (self.kit.is_deleted(), self.kit.state.other))


class WorkerTest(unittest.TestCase):
    """With a link that plays the host."""

    def answer(self, step: Callable[[Any], Any], read: Any = None, **turn: Any) -> Any:
        link: Any = types.SimpleNamespace(is_of_user=False, arguments=lambda _: ((), {}), call=read,
                                          result=lambda value: {"result": value})
        running = worker.ActorWorker(lambda _: link, "w", [Shelf])
        turn = dict(turn, type="shelf", key="1", method="run", version=1, state={}, reminders={}, now_ms=0)
        steps[:] = [step]
        lane = worker.Lane(mock.Mock(), link, self.fail)
        return running._answer(lane, {"id": 1, "turn": turn}).answer

    def test_a_failed_read_counts_although_the_method_catches_it(self) -> None:
        def careless(shelf: Shelf) -> None:
            try:
                shelf.other[1]
            except Exception:
                shelf.other[1] = "new"

        stored = {"other": {"size": 1, "version": 1, "text_keys": False}}
        for read in (lambda *_: {"code": "Timeout", "message": "late"}, mock.Mock(side_effect=holdfast.Cancelled("x"))):
            self.assertEqual("Unavailable", self.answer(careless, read, entries=stored)["verdict"]["code"])
        self.assertRaises(EOFError, self.answer, careless, mock.Mock(side_effect=EOFError), entries=stored)
