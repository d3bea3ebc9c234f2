"""What one thread of a worker does: it takes calls of actors, runs them in turn, and hands in their answers.

Only quick methods share a lane. Before a method that may wait, and when a quick one turns out to wait, the lane steps
aside: it hands in the answers that it has, and gives back the calls that it has not begun, for other lanes to take.
A read of entries is no such wait, because the host answers it without any worker."""
import collections
import contextlib
import math
import threading
import time
from typing import Any, Callable, Deque, Dict, Iterator, List, NamedTuple, Optional, Sequence, Set

from .crews import IDLE_S, QUICK_S, Crew
from .links import REFUSALS, Link, is_trouble, worker

Answer = Dict[str, Any]
NoteTrouble = Callable[[Exception], None]  # is told that the link has failed, because the method may catch the error
OF_NEXT_ANSWERS = 0  # in place of a call's id in actor_sends
PATIENCE_S = 0.02  # for a quick method; the watchdog looks as often
_PATIENCE_FOR_TURN_S = 0.25  # which includes the conversion of a large state
_LONGEST_HOLD_S = 0.005  # beyond QUICK_S for each call. Then a lane hands in its answers between two calls


class Done(NamedTuple):
    """A call that has run."""

    answer: Answer
    messages: Sequence[Dict[str, Any]] = ()
    failure: Optional[Callable[[Exception], Answer]] = None  # gives the answer if the host refuses the messages


class Lane:
    """As a context manager, it measures the time in the program's own code."""

    def __init__(self, crew: Crew, link: Link, wake_watchdog: Callable[[], None]) -> None:
        self.crew, self.link, self._wake_watchdog = crew, link, wake_watchdog
        self._lock = threading.RLock()  # for the link and all below, which the watchdog and the method's threads use
        self._waiting: Deque[Dict[str, Any]] = collections.deque()
        self._done: Dict[int, Done] = {}
        self._turn: Dict[str, Any] = {}  # the latest that has begun
        self._is_busy = self._times_processor = False
        self._held_since = self._entered = self._code_s = self._processor_s = self._reads_s = 0.0
        self._turn_due = self._code_due = math.inf  # when the watchdog has the lane step aside

    def __enter__(self) -> None:
        if self._times_processor:
            self._processor_s -= time.thread_time()
        self._entered = time.perf_counter()
        self._code_due = self._entered + PATIENCE_S

    def __exit__(self, *error: Any) -> None:
        self._code_due = math.inf
        self._code_s += time.perf_counter() - self._entered
        if self._times_processor:
            self._processor_s += time.thread_time()

    def work(self, run: Callable[["Lane", Dict[str, Any]], Done]) -> None:
        """Returns when the crew does not need this thread any more."""
        while True:
            if self._done and self.crew.has_too_many():
                self._take(0)
                if not self.crew.rests():
                    return
            tasks = self._take(self.crew.pace.batch_size())
            if not tasks and self.crew.retires():
                return
            slow: List[Dict[str, Any]] = []
            for each in tasks:
                if "turn" in each:
                    (self._waiting if self.crew.pace.is_quick(each["turn"]) else slow).append(each)
            self._waiting.extend(slow)
            if len(self._waiting) > 1 or self.crew.pace.batch_size() > 1:
                self.crew.runs_batch()
            while self._waiting:
                self._run_next(run)

    def _run_next(self, run: Callable[["Lane", Dict[str, Any]], Done]) -> None:
        """Between two turns, no other thread uses the lane."""
        if self._done and time.perf_counter() - self._held_since > _LONGEST_HOLD_S + len(self._done) * QUICK_S:
            self._take(0)
        task, pace = self._waiting.popleft(), self.crew.pace
        turn = self._turn = task["turn"]
        self._code_s = self._processor_s = self._reads_s = 0.0
        self._times_processor = not pace.has_full_credit(turn)
        try:
            if not self._times_processor or pace.is_quick(turn):
                self._turn_due = time.perf_counter() + _PATIENCE_FOR_TURN_S
                self._wake_watchdog()
            else:
                self._step_aside()
            done = run(self, task)
        finally:
            with self._lock:
                self._turn_due = math.inf
                if self._is_busy:
                    self._is_busy = False
                    self.crew.count(-1)
        reads_s = self._reads_s and min(self._reads_s, PATIENCE_S)  # what goes beyond that counts against the method
        pace.took(turn, max(0.0, self._code_s - reads_s) if reads_s else self._code_s, self._processor_s)
        pace.waited_for_entries(reads_s)
        self._done[task["id"]] = done

    def ask(self, task_id: int, question: Dict[str, Any], needs_lane: bool, note_trouble: NoteTrouble) -> Any:
        """For the method that runs. @param needs_lane: whether the answer may need another lane"""
        with self._lock:
            self._prepare_to_wait(note_trouble)
            if needs_lane:
                self.crew.count(0, 1)
            try:
                return self._call("actor_asks", task_id, question, note_trouble)
            finally:
                if needs_lane:
                    self.crew.count(0, -1)

    def read_entries(self, task_id: int, wanted: Dict[str, Any], note_trouble: NoteTrouble) -> Any:
        """For the method that runs. The watchdog cannot use the link during a read, so this checks the time."""
        with self._lock:
            if self._is_late():
                self._prepare_to_wait(note_trouble)
            began = time.perf_counter()
            try:
                return self._call("actor_entries", task_id, wanted, note_trouble)
            finally:
                self._reads_s += time.perf_counter() - began

    def _prepare_to_wait(self, note_trouble: NoteTrouble) -> None:
        self._code_s = math.inf
        try:
            self._step_aside()
        except Exception as error:
            note_trouble(error)
            raise

    def _call(self, op: str, task_id: int, argument: Any, note_trouble: NoteTrouble) -> Any:
        try:
            return self.link.call(op, self.crew.id, task_id, argument)
        except Exception as error:
            if is_trouble(error):
                note_trouble(error)
            raise

    def schemas(self, type_name: str) -> Any:
        with self._lock:
            return self.link.call("actor_schemas", self.crew.id, type_name)

    def runs_quick_method(self) -> bool:
        return self._turn_due != math.inf

    def _is_late(self) -> bool:
        return self.runs_quick_method() and time.perf_counter() > min(self._turn_due, self._code_due)

    def step_aside_if_late(self) -> None:
        """For the watchdog, which must not wait for a method that asks."""
        if self._lock.acquire(blocking=False):
            try:
                if self._is_late():
                    self._step_aside()
            except Exception:  # the lane fails at its next use of the link, and the host gives its calls to others
                self.link.close()
            finally:
                self._lock.release()

    def _step_aside(self) -> None:
        if not self._is_busy:
            self._is_busy, self._turn_due = True, math.inf
            self.crew.pace.may_wait(self._turn)
            self.crew.count(1)
            self._done.update({each["id"]: Done({"unstarted": True}) for each in self._waiting})
            self._waiting.clear()
            if self._done:
                self._take(0)

    def _take(self, most: int) -> List[Dict[str, Any]]:
        """Hands in all answers. It waits for new calls unless `most` is 0."""
        done, self._done = self._done, {}
        try:
            tasks = self._take_after(self._with_messages_sent(done), most)
        except REFUSALS:
            for task_id, each in done.items():  # so that one answer cannot fail the others
                self._hand_in_alone(task_id, each)
            if most:  # the host may have given out calls, which a new session frees
                raise
            tasks = []
        self._held_since = time.perf_counter()
        return tasks

    def _take_after(self, answers: Dict[int, Answer], most: int = 0) -> List[Dict[str, Any]]:
        tasks: List[Dict[str, Any]] = self.link.call(
            "take", self.crew.id, [dict(each, id=task_id) for task_id, each in answers.items()], most,
            int(IDLE_S * 1_000) if most else 0)
        return tasks

    def _hand_in_alone(self, task_id: int, done: Done) -> None:
        try:
            self._take_after(self._with_messages_sent({task_id: done}))
        except REFUSALS as error:
            why = worker.refused("the host cannot take the answer, so the call had no effect: %s" % error)
            self._take_after({task_id: {"error": why}})

    def _with_messages_sent(self, done: Dict[int, Done]) -> Dict[int, Answer]:
        """The answers, once the host has the messages of them all."""
        senders = [task_id for task_id, each in done.items() if each.messages]
        if senders:
            are_of_batch = len(senders) > 1 or "takes_batches" in self._turn  # that turn may allow none
            try:
                self.link.call("actor_sends", self.crew.id, OF_NEXT_ANSWERS if are_of_batch else senders[0],
                               [message for task_id in senders for message in done[task_id].messages])
            except Exception as error:  # whatever an argument does when it is pickled
                if is_trouble(error):
                    raise
                if len(senders) > 1:  # only the call whose message is refused may fail
                    for task_id in senders:
                        self._hand_in_alone(task_id, done.pop(task_id))
                elif failure := done[senders[0]].failure:
                    done[senders[0]] = Done(failure(error))
        return {task_id: each.answer for task_id, each in done.items()}


class Watchdog:
    """Has a lane step aside if its quick method takes long. It sleeps while no such method runs."""

    def __init__(self) -> None:
        self._lanes: Set[Lane] = set()
        self._is_needed = threading.Event()

    @contextlib.contextmanager
    def watching(self, lane: Lane) -> Iterator[Lane]:
        self._lanes.add(lane)
        try:
            yield lane
        finally:
            self._lanes.discard(lane)

    def wake(self) -> None:
        if not self._is_needed.is_set():
            self._is_needed.set()

    def watch(self, closed: threading.Event) -> None:
        """Returns after `closed` is set and `wake` is called."""
        while not closed.is_set() and self._is_needed.wait():
            self._is_needed.clear()
            closed.wait(PATIENCE_S)
            for lane in list(self._lanes):
                if lane.runs_quick_method():
                    lane.step_aside_if_late()
                    self.wake()
