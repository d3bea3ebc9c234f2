#!/usr/bin/env python3
"""Appends to a list that nobody else uses, and checks it: append_and_check.py HOST:PORT KEY NAME

For each line of its input it prints how much the list has, after the answer of a call that began later than the line
came, and the longest time that a call took, in milliseconds. The end of the input ends it.
"""
import os
import sys
import threading
import time
import traceback
from multiprocessing.managers import BaseManager


class Client(BaseManager):
    pass


class Appending:
    def __init__(self, items):
        self.items = items
        self.answered = threading.Condition()
        self.count = items.__len__()
        self.latest_start = 0
        self.longest = 0
        self.busy_until = 0

    def run(self):
        try:
            while True:
                self.step()
                if time.monotonic() > self.busy_until:
                    time.sleep(0.05)  # hosts that start need the processors
        except Exception:
            traceback.print_exc()
            print("failed after", self.count, flush=True)
            os._exit(1)

    def step(self):
        start = time.monotonic()
        self.items.append(self.count)
        middle = time.monotonic()
        length, last = self.items.__len__(), self.items[-1]
        assert (length, last) == (self.count + 1, self.count), (length, last, self.count)
        with self.answered:
            self.count += 1
            self.latest_start = start
            self.longest = max(self.longest, middle - start)
            self.answered.notify_all()

    def after(self, moment):
        with self.answered:
            self.answered.wait_for(lambda: self.latest_start > moment)
            self.busy_until = time.monotonic() + 0.5  # a fault follows, and should meet a call
            return "%d %d" % (self.count, self.longest * 1000)


if __name__ == "__main__":
    at, key, name = sys.argv[1:]
    Client.register(name)
    host, _, port = at.rpartition(":")
    client = Client((host, int(port)), key.encode())
    client.connect()
    appending = Appending(getattr(client, name)())
    threading.Thread(target=appending.run, daemon=True).start()
    for line in sys.stdin:
        print(appending.after(time.monotonic()), flush=True)
