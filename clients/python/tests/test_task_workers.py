"""What becomes of tasks when their worker is killed or stopped, and what operators see."""
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable

import holdfast

from .attached import Attached, attached
from .host import starts_hosts
from .marks import release
from .programs import LATEST_S

SHOP = '''
import os, threading, time, holdfast

both = threading.Barrier(2)

@holdfast.task(attempts=1)
def work(seconds: float, kills: bool) -> None:
    print("begun", flush=True)
    time.sleep(seconds)
    if kills:
        os._exit(1)

@holdfast.task
def stream() -> None:
    task = holdfast.TaskContext.current()
    for number in range(50):
        task.report(Shop).streamed(number=number)
    while not task.is_cancelled():
        time.sleep(0.01)
    print("noticed", flush=True)

@holdfast.task(timeout=0.5, pauses=(0.001, 0.001), at_once=1)
def device() -> int:
    os.mkdir("in-use")  # fails beside another attempt
    while not os.path.exists("done"):
        time.sleep(0.01)
    os.rmdir("in-use")
    return holdfast.TaskAttempt.current().number

class Shop(holdfast.Actor, type="shop"):
    notes: list = []

    def begin(self, *tasks) -> None:
        for each in tasks:
            self.task(work, then=self.done, or_else=self.failed)(*each)

    def use_device(self) -> None:
        self.task(device, then=self.streamed)()

    def listen(self) -> None:
        self.task(stream, name="s")()

    @holdfast.internal
    def streamed(self, number: int) -> None:
        self.notes.append(number)
        if number == 39:
            self.cancel_task("s")

    @holdfast.internal(False)
    def done(self) -> None:
        self.notes.append("done")

    @holdfast.internal(False)
    def failed(self, error: Exception) -> None:
        self.notes.append("lost" if isinstance(error, holdfast.Unknown) else 1 / 0)

    def compare(self, other: str) -> None:
        both.wait()
        self.ask(Shop, other).seen()

    @holdfast.reads
    def seen(self) -> list:
        return self.notes
'''


@starts_hosts
class TaskWorkersTest(unittest.TestCase):
    def setUp(self) -> None:
        self.m: Any = holdfast.Manager()
        self.addCleanup(self.m.shutdown)
        self.shop = self.m.actor("shop", 1)

    def launch(self, *options: str) -> Attached:
        worker = attached(self.m._host, SHOP, *(options or ("--processes", "1")))
        command = worker.__enter__()
        self.addCleanup(worker.__exit__, None, None, None)
        return command

    def start(self, *options: str) -> Attached:
        command = self.launch(*options)
        command.until_ready()
        return command

    def until(self, look: Callable[[], Any]) -> Any:
        end = time.monotonic() + LATEST_S
        while not (seen := look()):
            self.assertLess(time.monotonic(), end)
            time.sleep(0.05)
        return seen

    def test_only_the_task_that_kills_its_worker_fails(self) -> None:
        def have_ended() -> bool:
            count = len(self.shop.seen())  # which waits for a worker
            self.m.host.retry_messages("shop/1")  # ends the pauses
            return count == 21

        self.start()
        self.shop.begin([0.1, True], *[[0.3, False]] * 20)
        self.until(have_ended)
        self.assertEqual(["done"] * 20 + ["lost"], sorted(self.shop.seen()))

    def test_with_a_limit_of_one_no_worker_begins_an_attempt_beside_one_that_has_timed_out(self) -> None:
        command = self.start("--processes", "2")
        self.shop.use_device()
        failed = self.until(lambda: [each for each in self.m.host.failed_messages()["messages"]
                                     if each["error"] and "time limit" not in each["error"]])
        self.assertIn("still runs", failed[0]["error"])
        (command.directory / "done").touch()
        self.assertEqual([2], self.until(self.shop.seen))

    def test_a_task_gets_the_whole_grace(self) -> None:
        command = self.start("--processes", "1", "--grace", "120")
        self.shop.begin([7, False])
        command.until("begun")
        command.process.terminate()
        command.process.wait()
        self.until(lambda: "tasks" not in self.shop.describe())
        self.start()
        self.assertEqual(["done"], self.until(self.shop.seen))

    def test_a_task_that_outlasts_the_grace_is_not_blamed(self) -> None:
        command = self.start()
        self.shop.begin([3_600, False])
        for _ in range(5):
            command.until("begun")
            command.process.terminate()
            command.process.wait()
            self.assertIn("tasks", self.shop.describe())
            command = self.launch()  # "begun" may come before READY
        self.assertEqual([], self.shop.seen())

    @release
    def test_blocking_code_reports_and_sees_that_it_is_cancelled(self) -> None:
        command = self.start()
        self.shop.listen()
        command.until("noticed")
        self.assertEqual(list(range(40)), self.shop.seen())

    @release
    def test_the_worker_logs_the_stacks_of_a_task_and_its_continuation(self) -> None:
        for options in (), ("--dev",):
            command = self.start(*options)
            self.shop.begin([-1, False])
            said = command.until("ZeroDivisionError")
            for part in "attempt 1 of the task work of 'shop/1'", "time.sleep(seconds)", "the method failed", "1 / 0":
                self.assertIn(part, said)
            command.process.terminate()
            command.process.wait()

    @release
    def test_the_overview_names_actors_that_ask_each_other(self) -> None:
        self.start()
        with ThreadPoolExecutor(2) as threads:
            calls = [threads.submit(self.m.actor("shop", own).compare, other) for own, other in ("ab", "ba")]
            stuck = self.until(lambda: self.m.host.overview()["stuck"])[0]
            self.assertEqual(("deadlock", ["shop/a", "shop/b"]), (stuck["reason"], stuck["objects"]))
            self.m.host.abort_operation("shop/a")
            self.assertIsNone(calls[1].result())
