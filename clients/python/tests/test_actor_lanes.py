"""A worker takes quick methods in batches, and no call of a batch suffers from another."""
import threading
import unittest
from typing import Any, Callable
from unittest import mock

import holdfast
from holdfast import Actor
from holdfast.actors.worker import crews, lanes
from holdfast.actors.worker import ActorWorker

LATEST_S = 60
UNSTARTED = "unstarted"
steps: dict[str, Callable[[Any], Any]] = {}  # by the key of an actor


class Runner(Actor, type="runner"):
    notes: holdfast.Entries[int, int]

    def quick(self) -> Any:
        return steps.get(self.key, lambda _: None)(self)

    def new(self) -> None:
        pass


class Pool:
    """Plays the host for one lane: it gives out one batch, and notes what it gets."""

    is_of_user = False

    def __init__(self, turns: list[dict[str, Any]]) -> None:
        self.batches = [[{"id": number, "turn": turn} for number, turn in enumerate(turns, 1)]]
        self.takes: list[dict[int, Any]] = []  # the answers of each take that has some
        self.sends: list[tuple[int, list[str]]] = []
        self.has_answers = threading.Event()

    def call(self, op: str, _: str, *args: Any) -> Any:
        if op == "actor_sends":
            if "forbidden" in (names := [each["object"] for each in args[1]]):
                raise holdfast.Denied("not there")
            return self.sends.append((args[0], names))
        if op == "actor_asks":
            return {"code": "", "result": len(self.takes)}
        if op == "actor_entries":
            entry = {"key": 1, "version": 1, "value": len(self.takes)}
            return {"code": "", "result": {"entries": [entry], "next": None}}
        if any(each.get("result") == "too large" for each in args[0]):
            raise holdfast.TooLarge("it is")
        if args[0]:
            self.takes.append({each["id"]: UNSTARTED if UNSTARTED in each else each["error"]["type"] if "error" in each
                               else each["result"] for each in args[0]})
            self.has_answers.set()
        return self.batches.pop() if self.batches and args[1] else []

    def arguments(self, _: Any) -> Any:
        return (), {}

    def result(self, value: Any) -> Any:
        return {"result": value}


def turn_of(key: int, method: str = "quick", **more: Any) -> dict[str, Any]:
    return dict(type="runner", key=str(key), method=method, version=0, state={}, reminders={}, now_ms=0,
                entries={"notes": {"size": 1, "version": 1, "text_keys": False}}, **more)


def in_batch(*methods: str) -> Pool:
    return Pool([turn_of(key, method, takes_batches=True) for key, method in enumerate(methods, 1)])


class LaneTest(unittest.TestCase):
    def setUp(self) -> None:
        self.addCleanup(steps.clear)
        for patch in mock.patch.object(crews, "QUICK_S", LATEST_S), mock.patch.object(lanes, "_LONGEST_HOLD_S", 60):
            patch.start()
            self.addCleanup(patch.stop)

    def work(self, pool: Any, is_watched: bool = False) -> None:
        worker, watchdog, closed = ActorWorker(self.fail, "w", [Runner]), lanes.Watchdog(), threading.Event()
        crew = mock.Mock(pace=crews.Pace(), has_too_many=lambda: False)
        crew.pace.took(turn_of(0), 0)
        if is_watched:
            threading.Thread(target=watchdog.watch, args=(closed,), daemon=True).start()
            self.addCleanup(watchdog.wake)
            self.addCleanup(closed.set)
        with watchdog.watching(lanes.Lane(crew, pool, watchdog.wake)) as lane:
            lane.work(worker._answer)

    def test_a_batch_has_one_call_for_its_messages_and_one_for_its_answers(self) -> None:
        steps.update({"1": lambda a: a.send("a").put(1), "3": lambda a: a.send("b").put(1)})
        self.work(pool := in_batch("quick", "quick", "quick"))
        self.assertEqual(([(0, ["a", "b"])], [{1: None, 2: None, 3: None}]), (pool.sends, pool.takes))

    def test_a_method_that_is_not_known_to_be_quick_runs_last_and_alone(self) -> None:
        self.work(pool := in_batch("new", "new", "quick"))
        self.assertEqual([{3: None, 2: UNSTARTED}, {1: None}], pool.takes)

    def test_a_quick_method_that_blocks_holds_up_neither_earlier_nor_later_calls(self) -> None:
        steps["2"] = lambda _: pool.has_answers.wait(LATEST_S)
        self.work(pool := in_batch("quick", "quick", "quick"), is_watched=True)
        self.assertEqual((True, UNSTARTED), (pool.takes[-1][2], pool.takes[0][3]))

    def test_a_method_that_asks_frees_the_others_first(self) -> None:
        steps["2"] = lambda a: a.ask("jobs").size()
        self.work(pool := in_batch("quick", "quick", "quick"))
        self.assertEqual([{1: None, 3: UNSTARTED}, {2: 1}], pool.takes)

    def test_a_method_that_reads_an_entry_stays_in_its_batch(self) -> None:
        steps["2"] = lambda a: a.notes[1]
        with mock.patch.object(lanes, "PATIENCE_S", LATEST_S), mock.patch.object(lanes, "_PATIENCE_FOR_TURN_S", 60):
            self.work(pool := in_batch("quick", "quick", "quick"))
        self.assertEqual([{1: None, 2: 0, 3: None}], pool.takes)

    def test_a_method_that_is_late_frees_the_others_before_it_reads(self) -> None:
        steps["2"] = lambda a: a.notes[1]
        with mock.patch.object(lanes, "_PATIENCE_FOR_TURN_S", -1):
            self.work(pool := in_batch("quick", "quick", "quick"))
        self.assertEqual([{1: None, 3: UNSTARTED}, {2: 1}], pool.takes)

    def test_a_refused_message_fails_only_its_call(self) -> None:
        steps.update({"1": lambda a: a.send("a").put(1), "2": lambda a: a.send("forbidden").put(1)})
        self.work(pool := in_batch("quick", "quick", "quick"))
        self.assertEqual(([(0, ["a"])], [{1: None}, {2: "Denied"}, {3: None}]), (pool.sends, pool.takes))

    def test_a_refused_answer_fails_only_its_call(self) -> None:
        steps["1"] = lambda _: "too large"
        self.assertRaises(holdfast.TooLarge, self.work, pool := in_batch("quick", "quick"))
        self.assertEqual([{1: "RemoteError"}, {2: None}], pool.takes)

    def test_a_turn_that_takes_no_batches_is_answered_by_itself(self) -> None:
        steps["1"] = lambda a: a.send("a").put(1)
        self.work(pool := Pool([turn_of(1), turn_of(2)]))
        self.assertEqual(([(1, ["a"])], [{2: UNSTARTED}, {1: None}]), (pool.sends, pool.takes))

    def test_a_turn_that_takes_no_batches_does_not_mix_up_the_messages_of_its_batch(self) -> None:
        steps.update({"1": lambda a: a.send("a").put(1), "2": lambda a: a.send("b").put(1)})
        self.work(pool := Pool([turn_of(1, takes_batches=True), turn_of(2, takes_batches=True), turn_of(3)]))
        self.assertEqual([(0, ["a", "b"])], pool.sends)


class RoundTripsTest(unittest.TestCase):
    def takes(self, computes_s: float, waits_s: float, is_quick: bool) -> tuple[int, bool]:
        """How many takes hand in the answers of 32 such calls, and whether the method is quick afterwards."""
        pace, turn, ran = crews.Pace(), turn_of(1, takes_batches=True), list[Any]()
        pool: Any = in_batch(*["quick"] * 32)
        if is_quick:
            for _ in range(100):
                pace.took(turn, 0)
        else:
            pool.batches = [[each] for each in pool.batches[0]]

        def run(lane: lanes.Lane, task: Any) -> lanes.Done:
            with lane:
                ran.append(task)
            return lanes.Done({"result": None})

        with mock.patch.object(lanes, "time", perf_counter=lambda: len(ran) * (computes_s + waits_s),
                               thread_time=lambda: len(ran) * computes_s):
            lanes.Lane(mock.Mock(pace=pace, has_too_many=lambda: False), pool, lambda: None).work(run)
        return len(pool.takes), pace.is_quick(turn)

    def test_a_full_batch_is_handed_in_at_once_unless_its_calls_are_slow(self) -> None:
        self.assertEqual([(1, True), (3, True)], [self.takes(0.000_25, 0, True), self.takes(0, 0.000_7, True)])

    def test_a_method_that_computes_a_little_longer_when_it_runs_alone_gets_into_batches(self) -> None:
        self.assertEqual([True, False, False],
                         [self.takes(*each, False)[1] for each in ((0.000_4, 0), (0, 0.000_4), (0.000_7, 0))])


class PaceTest(unittest.TestCase):
    def test_batches_grow_while_methods_are_quick_on_average(self) -> None:
        pace, turn = crews.Pace(), turn_of(1, takes_batches=True)

        def after(calls: int, seconds: float) -> tuple[bool, int]:
            for _ in range(calls):
                pace.took(turn, seconds)
            return pace.is_quick(turn), pace.batch_size()
        self.assertEqual([(False, 1), (True, crews.MOST_TURNS), (True, crews.MOST_TURNS), (False, 1), (True, 1)],
                         [after(1, 0), after(200, 0), after(1, 0.005), after(100, 0.001), after(18, 0)])

    def test_a_method_is_not_quick_from_the_moment_that_it_waits(self) -> None:
        pace, turn = crews.Pace(), turn_of(1, takes_batches=True)
        for _ in range(200):
            pace.took(turn, 0)
        pace.may_wait(turn)
        self.assertEqual((False, 1), (pace.is_quick(turn), pace.batch_size()))

    def test_slower_reads_get_more_threads_with_smaller_batches(self) -> None:
        pace, turn = crews.Pace(), turn_of(1, takes_batches=True)

        def after_reads_of(seconds: float) -> tuple[int, int]:
            for _ in range(1_000):
                pace.took(turn, 0)
                pace.waited_for_entries(seconds)
            return pace.batch_threads(), pace.batch_size()
        self.assertEqual([(2, 32), (8, 8), (32, 2), (2, 32)], list(map(after_reads_of, (0.000_1, 0.002, 1, 0))))

    def test_it_knows_only_so_many_methods(self) -> None:
        pace = crews.Pace()
        turns = [turn_of(1, name, takes_batches=True) for name in "abc"]
        with mock.patch.object(crews, "_MOST_METHODS", 2):
            for turn in turns * 20:
                pace.took(turn, 0)
        self.assertEqual([True, True, False], list(map(pace.is_quick, turns)))
