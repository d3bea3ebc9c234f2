"""Converting whole columns gives what converting each value gives, for random annotations and values."""
import collections
import contextlib
import copy
import dataclasses
import datetime
import decimal
import enum
import logging
import random
import unittest
from typing import Any, Callable, Generic, Literal, NamedTuple, Optional, Sequence, TypedDict, TypeVar, Union
from unittest import mock

from holdfast import Actor, ActorKit, reads
from holdfast.actors import turns
from holdfast.actors.data import originals, values
from holdfast.actors.data.originals import LEAST_RECORDS
from holdfast.actors.data.own_data import load_own
from holdfast.actors.data.state_forms import exact
from holdfast.actors.data.unset import NOTED, every_unset
from holdfast.actors.data.values import Writer, from_state

from .seeds import SEED

T = TypeVar("T")
Make = Callable[[], Any]
STRAYS = None, 1, True, 1.5, "1", b"", [], {}, (1,), {"a": 1}, decimal.Decimal(1), object()


class Size(enum.Enum):
    SMALL = 1
    LARGE = "large"


class Point(NamedTuple):
    x: int
    y: float


class Options(TypedDict):
    size: Size


@dataclasses.dataclass
class Box(Generic[T]):
    content: T


@dataclasses.dataclass
class Node:
    below: Optional["Node"] = None


class Chance(random.Random):
    """Makes annotations, each with a maker of its values."""

    slips = 0.0  # the share of values that are not what their annotation says

    def pair(self, depth: int = 0) -> tuple[Any, Make]:
        hint, make = self.choice(self.scalars()) if depth > 2 or depth and self.random() < 0.4 else self.nested(depth)
        return hint, lambda: self.choice(STRAYS) if self.random() < self.slips else make()

    def scalars(self) -> list[tuple[Any, Make]]:
        def number() -> int:
            return self.randrange(5)
        return [(int, number), (str, lambda: str(number())), (Size, lambda: self.choice(list(Size))),
                (decimal.Decimal, lambda: decimal.Decimal(number()) / 4),
                (datetime.date, lambda: datetime.date(2020, 1, 1 + number())),
                (datetime.timedelta, lambda: datetime.timedelta(number())),
                (float, lambda: self.choice((1, 0.5, -0.0))), (Literal["a", 1], lambda: self.choice(("a", 1))),
                (Point, lambda: Point(number(), 0.5)), (Options, lambda: {"size": Size.SMALL}),
                (Any, lambda: self.choice((1, [1, {"a": [2]}], {"b": None}, {1}, (1, "a"))))]

    def nested(self, depth: int) -> tuple[Any, Make]:
        (hint, make), (keys, key) = self.pair(depth + 1), self.choice(self.scalars()[:6])

        def some(of: Make = make) -> list[Any]:
            return [of() for _ in range(self.choice((0, 1, 3, 4)))]
        return self.choice([
            lambda: (list[hint], some), lambda: (Sequence[hint], some),
            lambda: (tuple[hint, ...], lambda: tuple(some())),
            lambda: (tuple[keys, hint, int], lambda: (key(), make(), 1)),
            lambda: (set[keys], lambda: set(some(key))),
            lambda: (dict[keys, hint], lambda: {key(): each for each in some()}),
            lambda: (collections.deque[hint], lambda: collections.deque(some())),
            lambda: (Optional[hint], lambda: self.choice((None, make()))),
            lambda: (Union[Point, str], lambda: self.choice((Point(1, 2.0), "a"))),
            lambda: (Box[keys], lambda: Box(key())),
            *[lambda: self.records(hint, make, keys, key)] * 5])()

    def records(self, hint: Any, make: Make, keys: Any, key: Make) -> tuple[Any, Make]:
        kind = dataclasses.make_dataclass("Line", [("a", keys), ("b", hint)], frozen=self.random() < 0.5)

        def record() -> Any:
            made = kind(key(), make())
            if self.random() < self.slips:
                vars(made)["stray"] = 1
            return made
        return list[kind], lambda: [record() for _ in range(self.choice((1, 3, 4)))]

    def changed(self, data: Any) -> Any:
        """As another version or another language may have stored it."""
        if self.random() < 0.02:
            return self.choice(STRAYS[:-2])
        if type(data) is dict:
            items = [(key, self.changed(each)) for key, each in data.items() if self.random() > 0.02]
            return dict(items[::-1] if self.random() < 0.1 else items)
        return type(data)(map(self.changed, data)) if type(data) in (list, tuple) else data


class ChanceOfModels(Chance):
    """For test_pydantic."""

    def records(self, *_: Any) -> tuple[Any, Make]:
        import pydantic
        (keys, key), (hint, make) = self.choice(self.scalars()[:6]), self.choice(self.scalars())
        if hint is Options or self.random() < 0.3:
            hint, make = self.records()
        config = self.choice([{}, {"ser_json_timedelta": "float"}, {"extra": "allow"}, {"alias_generator": str.upper}])
        kind = pydantic.create_model("Line", __config__=pydantic.ConfigDict(populate_by_name=True, **config),
                                     a=(keys, ...), b=(hint, ...), note=(str, "none"))

        def model() -> Any:
            made = kind(a=key(), b=make(), **{"note": "set"} if self.random() < 0.8 else {})
            if self.random() < self.slips:
                vars(made)["a"] = self.choice(STRAYS)
            return made
        return list[kind], lambda: [model() for _ in range(self.choice((1, 3, 4)))]


def written(value: Any, hint: Any, left_out: Any = None) -> Any:
    try:
        return exact(Writer(left_out=left_out).write(value, hint))
    except TypeError:
        return "refused"


class ColumnsCase(unittest.TestCase):
    def setUp(self) -> None:
        logging.disable()
        self.addCleanup(logging.disable, logging.NOTSET)

    def compare(self, chance: Chance, rounds: int) -> None:
        seen: "collections.Counter[str]" = collections.Counter()
        for number in range(rounds):
            hint, make = chance.pair()
            chance.slips, left_out = chance.choice((0, 0, 0.05)), chance.choice((None, every_unset, NOTED))
            value, where = make(), "round %d: %s" % (number, hint)
            with mock.patch.object(values, "_LEAST_COLUMN", 1 << 30):
                plain = written(value, hint, left_out)
            self.assertEqual(plain, written(value, hint, left_out), where)
            if plain == "refused":
                seen["refused"] += 1
                continue
            own = Writer(left_out=left_out).write(value, hint)
            for data in own, chance.changed(own):
                before, loaded = exact(data), None
                with contextlib.suppress(Exception):
                    loaded = load_own(data, hint)
                self.assertEqual(before, exact(data), where)
                self.assertTrue(loaded or chance.slips or data is not own or "Box" in where, where)
                seen["other" if loaded is None else "verbatim" if loaded[1] else "own"] += 1
                if loaded is not None:
                    self.assertEqual(from_state(data, hint), loaded[0], where)
                    self.assertEqual(written(from_state(data, hint), hint), written(loaded[0], hint), where)
                    self.assertTrue(not loaded[1] or before == written(loaded[0], hint, left_out), where)
        self.assertEqual({"refused", "other", "verbatim", "own"}, seen.keys())

    def compare_calls(self, line: Any, nested: Any) -> None:
        """A call stores the same, whether or not it keeps the data of unchanged records.

        @param line: a class with the fields `count: int` and `price: Decimal`; @param nested: one with `tags: list`"""
        class Other(line):
            pass

        def made(count: int, kind: Any = line) -> Any:
            return kind(count=count, price=decimal.Decimal(count))

        class Till(Actor, type="till"):
            lines: list[line] = []
            by_key: dict[int, line] = {}
            tagged: list[nested] = []

            def change(self, number: int) -> None:
                changes[number](self)

        changes: list[Callable[[Any], Any]] = [
            lambda a: None, lambda a: a.lines.reverse(), lambda a: a.lines.pop(0), lambda a: a.lines.pop(),
            lambda a: a.lines.clear(), lambda a: a.lines.append(made(1)), lambda a: a.lines.append(a.lines[0]),
            lambda a: a.lines.insert(2, None), lambda a: a.lines.append({"count": 1}),
            lambda a: a.lines.__setitem__(1, made(1)), lambda a: a.lines.append(made(1, Other)),
            lambda a: setattr(a, "lines", tuple(a.lines)), lambda a: setattr(a, "lines", a.lines[:]),
            lambda a: setattr(a, "lines", list(a.by_key.values())),
            *(lambda a, new=new: setattr(a.lines[1], "count", new) for new in (1, True, 1.0, 7, object())),
            lambda a: setattr(a.lines[1], "price", decimal.Decimal("1.0")),
            lambda a: vars(a.lines[1]).update(stray=1), lambda a: vars(a.lines[1]).pop("count"),
            lambda a: object.__setattr__(a.lines[1], "__class__", Other),
            lambda a: object.__setattr__(a.lines[1], "__dict__", vars(made(7))),
            lambda a: getattr(a.lines[1], "model_fields_set", set()).clear(),
            lambda a: setattr(a.by_key[1], "count", 7), lambda a: a.by_key.pop(1),
            lambda a: a.by_key.update({1: a.by_key.pop(1)}), lambda a: a.by_key.update({made: made(1)}),
            lambda a: a.by_key.update({99: a.by_key.pop(LEAST_RECORDS - 1)}), lambda a: a.tagged[1].tags.append(1)]
        lines = list(map(made, range(LEAST_RECORDS)))
        state = {"lines": Writer().write(lines, list[line]), "tagged": [{"tags": []} for _ in lines],
                 "by_key": Writer().write(dict(enumerate(lines)), dict[int, line])}

        def stored(number: int) -> Any:
            turn = dict(key="1", method="change", version=1, state=copy.deepcopy(state), reminders={}, now_ms=0)
            try:
                effects = turns.run(Till, turn, [number], {}, self.fail, self.fail, self.fail).effects
            except (TypeError, AttributeError) as error:
                return str(error)
            self.assertEqual(exact(state), exact(turn["state"]))
            records = [each for each in effects["state"]["lines"] if each] if effects else []
            self.assertEqual(len(records), len(set(map(id, records))))
            return effects and exact(effects["state"])

        for number in range(len(changes)):
            with mock.patch.object(originals, "LEAST_RECORDS", 1 << 30):
                expected = stored(number)
            self.assertEqual(expected, stored(number), "change %d" % number)
        with mock.patch.object(Writer, "write", autospec=True, side_effect=Writer.write) as write:
            self.assertIsNone(stored(0))
        self.assertEqual([list[nested]], [each.args[2] for each in write.call_args_list[:1]])


class ColumnsTest(ColumnsCase):
    def test_unchanged_dataclasses_keep_their_data(self) -> None:
        self.compare_calls(dataclasses.make_dataclass("Line", [("count", int, 0), ("price", decimal.Decimal, None)]),
                           dataclasses.make_dataclass("Tagged", [("tags", list[int])]))

    def test_records_that_a_setter_has_moved_while_the_state_was_loaded_get_their_own_data(self) -> None:
        score = dataclasses.make_dataclass("Score", [("points", int)])

        class Board(Actor, type="board"):
            scores: list[score] = []
            top: int

            @property
            def top(self) -> int:
                return self._top

            @top.setter
            def top(self, count: Any) -> None:
                self._top = 10 if isinstance(count, property) else count  # the property is its own default
                self.scores.sort(key=lambda each: -each.points)
                del self.scores[self._top:]

            def reward_best(self) -> None:
                for each in self.scores[:1]:
                    each.points += 100

        for top, expected in (4, [103, 2, 1, 0]), (2, [103, 2]), (0, []):
            with self.subTest(top=top), mock.patch.object(originals, "LEAST_RECORDS", 4):
                state = {"scores": [{"points": each} for each in range(4)], "top": top}
                turn = dict(key="1", method="reward_best", version=1, state=state, reminders={}, now_ms=0)
                effects = turns.run(Board, turn, [], {}, self.fail, self.fail, self.fail).effects
                self.assertEqual(expected, [each["points"] for each in effects["state"]["scores"]])

    def test_dataclasses_and_collections_come_out_the_same(self) -> None:
        self.compare(Chance(SEED), 400)

    def test_data_that_is_too_deep_to_be_written_is_not_taken_for_written(self) -> None:
        data = None
        for _ in range(values.DEEPEST + 3):
            data = {"below": data}
            value, is_verbatim = load_own(data, Node)
            self.assertEqual(written(value, Node) != "refused", is_verbatim)

    def test_records_that_contain_themselves_are_refused_at_once(self) -> None:
        lists: list[Any] = []
        lists += [lists] * 4
        nodes = [Node() for _ in range(4)]
        for each in nodes:
            each.below = each
        self.assertEqual(["refused"] * 2, [written(lists, list[Any]), written(nodes, list[Node])])

    def test_a_call_writes_a_state_once(self) -> None:
        class Forest(Actor, type="forest"):
            trees: list[Node] = [Node()] * 5

            def grow(self) -> None:
                self.trees.append(Node())

            @reads
            def size(self) -> int:
                return len(self.trees)

        forest = ActorKit(Forest, 1).actor
        forest.grow()
        with mock.patch.object(values, "set_in_each", wraps=values.set_in_each) as columns:
            self.assertEqual((6, 1), (forest.size(), columns.call_count))
