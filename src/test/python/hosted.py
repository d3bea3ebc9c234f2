"""Code that a worker has in the tests, and that the clients name."""
import gc
import os
import queue
import sqlite3
import sys
import threading
import time
from multiprocessing import current_process
from multiprocessing.managers import SyncManager


class Refusal(Exception):
    """An exception of the program's own, with more than a message."""

    def __init__(self, reason, amount):
        super().__init__(reason, amount)
        self.amount = amount


class Awkward(Exception):
    """One that can be pickled and not be opened again."""

    def __init__(self, first, second):
        super().__init__(first)


class Accounts:
    """Owns a connection that works on one thread only."""

    def __init__(self, owner="nobody"):
        self.table = sqlite3.connect(":memory:")
        self.table.execute("create table amounts (amount integer)")
        self.owner, self.inside = owner, 0

    def add(self, amount):
        assert self.inside == 0, "two methods run at the same time"
        self.inside += 1
        self.table.execute("insert into amounts values (?)", (amount,))
        self.inside -= 1
        return self.sum()

    def sum(self):
        return self.table.execute("select coalesce(sum(amount), 0) from amounts").fetchone()[0]

    def refuse(self, amount):
        raise Refusal("no", amount)

    def fail_awkwardly(self):
        raise Awkward(1, 2)

    def unpicklable(self):
        return threading.Lock()

    def leave(self):
        sys.exit("the method has left")

    def die(self):
        os._exit(3)

    def __repr__(self):
        return "Accounts of %s" % self.owner


class Ledger:
    """Notes each word in a file, which outlives it."""

    def __init__(self, path):
        self.path = path

    def note(self, word):
        with open(self.path, "a") as file:
            file.write(word + "\n")
        return word

    def process(self):
        return os.getpid()


def square(number):
    return number * number


def process(number):
    return os.getpid()


def meet(barrier):
    return barrier.wait(60)


def slow_square(number):
    time.sleep(0.005)
    return number * number


def opened_nowhere():
    raise ValueError("this cannot be opened here")


class Unopenable:
    """Can be pickled, and not be opened."""

    def __reduce__(self):
        return opened_nowhere, ()


class Cell:
    """A small object; and what it knows of its process."""

    def __init__(self):
        self.content = bytes(1000)

    def memory(self):
        """How many Cells there are, and how many pieces of memory are in use."""
        gc.collect()
        return sum(isinstance(each, Cell) for each in gc.get_objects()), sys.getallocatedblocks()


def nested(host, port, number):
    """A task that uses a pool itself."""
    client = SyncManager((host, port), current_process().authkey)
    client.connect()
    with client.Pool(1) as tasks:
        return sum(tasks.map(square, range(number)))


def die_once(path):
    """Ends the process that runs it first."""
    try:
        os.close(os.open(path, os.O_CREAT | os.O_EXCL))
    except FileExistsError:
        return "the second attempt"
    os._exit(3)


def die():
    os._exit(3)


def leave():
    sys.exit("the function has left")


def unpicklable():
    return threading.Lock()


greetings = []


def greet(word):
    """Prepares a process for the tasks of a pool."""
    greetings.append(word)


def greeting(number):
    return greetings[0]


jobs = queue.Queue()


class Office(SyncManager):
    """A manager as a stock server has it."""


Office.register("get_jobs", lambda: jobs)
Office.register("set", Accounts)  # the name of a type that the host has
Office.register("Cell", Cell)
Office.register("Accounts", Accounts, exposed=("add", "sum"))
Office.register("numbers", lambda: iter(range(3)), exposed=("__next__",))
