"""The worker that runs functions."""
# mypy: ignore-errors
import collections
import functools
import os
import queue
import threading
import time
from multiprocessing import managers, pool

from .base import Worker, say
from .calls import Gone, Taker, opened, raised
from .links import Link
from .pickles import Lacks, dumps, imported
from .tasks import ready

MOST_AHEAD = 16  # calls that a process takes at once, while functions are short
SHORT_S = 0.0005  # on average
AHEAD_S = 0.005  # after this time, others get those that it has not begun


class Functions(Worker):
    """Runs functions, one at a time, on the main thread of its process."""

    def __init__(self, host, name, functions):
        super().__init__(host, name)
        Worker.here = self
        self.functions, self.begun = functions, queue.SimpleQueue()
        self.current = None  # the call that runs now
        self.ahead, self.given_up = collections.deque(), set()  # calls that it has taken, too
        self.batch, self.size = 0, 0  # what it has taken last: a number, and how many calls
        self.watched, self.watches = queue.SimpleQueue(), False

    def offer(self):
        return list(self.functions), {}, True

    def begin(self):
        self.begun.put(self.id)

    def run(self, attached):
        threading.Thread(target=super().run, args=(attached,), daemon=True).start()
        threading.Thread(target=self.watch, daemon=True).start()
        while True:
            self.serve(self.begun.get())

    def hear(self, news):
        if news["type"] == "cancel_task" and news["id"] != self.current:
            self.given_up.add(news["id"])
        elif news["type"] == "cancel_task":
            say("holdfast worker %s ends, because nobody waits for the function that it runs" % self.name)
            os._exit(1)  # nothing else interrupts a function; another process begins

    def make_room(self) -> None:
        """For another process, as maxtasksperchild asks."""
        self.leave()

    def work(self, taker):
        most = 1
        while True:
            self.given_up.clear()
            self.ahead.extend(task for task in taker.take(None, 0 if self.leaving else most)
                              if task["type"] != "cancel_task")  # of a call that this thread has finished
            self.batch, self.size, begun = self.batch + 1, len(self.ahead), time.monotonic()
            if self.size > 1 and not self.watches:
                self.watches = True
                self.watched.put(taker)
            while True:
                try:
                    task = self.ahead.popleft()
                except IndexError:  # also when they were given back
                    break
                if task["id"] not in self.given_up:
                    self.current = task["id"]
                    self.answer(taker, task)
                    self.current = task = None  # keeps nothing alive while it waits
                if self.leaving or time.monotonic() - begun > AHEAD_S:
                    self.give_back(taker)
            most = MOST_AHEAD if time.monotonic() - begun < SHORT_S * self.size else 1

    def give_back(self, taker):
        """Calls that it has not begun. Whoever takes one out of the line deals with it."""
        while self.ahead:
            try:
                taker.answer(self.ahead.pop(), unstarted=True)
            except IndexError:
                return

    def watch(self):
        """When a function takes longer than those before it, hands in their results and gives back the next calls."""
        while True:
            taker, seen = self.watched.get(), None
            while self.size > 1 and self.batch != seen:
                seen = self.batch
                time.sleep(AHEAD_S)
            self.watches = False  # from now on the next calls are watched anew
            self.give_back(taker)
            if taker.done:
                try:
                    with Link(self.host) as link:
                        other = Taker(link, taker.worker)
                        other.done = taker.done
                        for news in other.take(0, 0):
                            self.hear(news)
                except (OSError, EOFError, Gone, managers.RemoteError):
                    pass  # the host has lost this worker, and others run its calls

    def answer(self, taker, task):
        try:
            try:
                if task["type"] == "run_code":
                    args, named, function = opened(task, imported)
                    run = ready(function, args, named)
                else:
                    args, named = opened(task)
                    run = functools.partial(self.functions[task["function"]], *args, **named)
            except Lacks as lacks:
                return self.decline(taker, task, lacks)
            taker.answer(task, pickle=dumps(run()))
        except BaseException as error:  # sys.exit() too: the caller has to know
            taker.answer(task, error=raised(error, pool.ExceptionWithTraceback(error, error.__traceback__)))
