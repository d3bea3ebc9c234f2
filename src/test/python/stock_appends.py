"""An unmodified client that appends to a list while hosts fail: stock_appends.py HOST:PORT KEY NAME

It connects again when it is disconnected. At the end of its input it prints what is wrong, if anything is."""
import collections
import contextlib
import itertools
import sys
import threading
from multiprocessing import ProcessError
from multiprocessing.managers import BaseManager, RemoteError

at, key, name = sys.argv[1:]
host, _, port = at.rpartition(":")
BaseManager.register(name)
over, checked = threading.Event(), threading.Event()
numbers, acknowledged, refusals = itertools.count(), set(), []


def use_one_connection():
    """On a thread of its own, because a thread never replaces its connection to a manager."""
    with contextlib.suppress(OSError, EOFError, RemoteError, ProcessError):
        manager = BaseManager((host, int(port)), key.encode())
        manager.connect()
        items = getattr(manager, name)()
        while not over.wait(0.02):
            number = next(numbers)
            try:
                items.append(number)
            except PermissionError:
                refusals.append(number)
                raise
            acknowledged.add(number)
        there = collections.Counter(items[:])
        twice, lost = [number for number, times in there.items() if times > 1], acknowledged - set(there)
        if twice or lost:
            print(f"{name} has {twice} twice, and lacks {sorted(lost)}")
        if refusals:
            print(f"{name} was refused with PermissionError at {refusals}, and not disconnected")
        print(f"{name}: {len(acknowledged)} items were acknowledged", file=sys.stderr)
        checked.set()


threading.Thread(target=lambda: (sys.stdin.read(), over.set()), daemon=True).start()
while not checked.wait(0.2):
    thread = threading.Thread(target=use_one_connection)
    thread.start()
    thread.join()
