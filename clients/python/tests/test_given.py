"""Clients wait, give up, lose their connections and die. Each item is received once, by one that lives."""
import collections
import queue
import random
import threading
import time
import unittest

import holdfast

from .host import HOST, KEY
from .seeds import SEED

CLIENTS = 8
ITEMS = 300
LEASE_S = 1


class Client:
    def __init__(self, name, seed):
        self.name, self.random, self.got = name, random.Random(seed), []
        self.connect()

    def connect(self):
        self.manager = holdfast.Manager(HOST, KEY, lease=LEASE_S)
        self.line, self.jobs = self.manager._line, self.manager.named(self.name).Queue()

    def pause(self):
        time.sleep(self.random.choice((0, 0, 0.0005, 0.002)))

    def take(self):
        try:
            self.got.append(self.jobs.get(timeout=self.random.choice((0, 0.01))))
        except queue.Empty:
            pass

    def give_up(self):
        """As a signal does that interrupts get()."""
        call = self.line.start(self.jobs._prefix, "get", '"')
        self.pause()
        self.line._abandon(call)

    def die(self):
        """Without a goodbye, and perhaps with an answer on its way."""
        self.jobs.qsize()  # the host has heard by now what this client has: a confirmation can get lost with its client
        self.line.start(self.jobs._prefix, "get", '"')
        self.pause()
        self.line.forked()
        self.line.closed = True
        self.connect()

    def run(self, over):
        while not over.is_set():
            self.random.choice((self.take,) * 8 + (self.give_up,) * 4 + (self.die,))()
        self.manager.shutdown()


class GivenTest(unittest.TestCase):
    def test_each_item_is_received_once(self):
        seed = SEED
        name, over = "given-%d" % random.randrange(1 << 60), threading.Event()
        with holdfast.Manager(HOST, KEY) as manager:
            jobs = manager.named(name).Queue()
            clients = [Client(name, seed + number) for number in range(CLIENTS)]
            threads = [threading.Thread(target=client.run, args=(over,)) for client in clients]
            for thread in threads:
                thread.start()
            for number in range(ITEMS):
                jobs.put(number)
                time.sleep(0.002)
            over.set()
            for thread in threads:
                thread.join()
            got = [item for client in clients for item in client.got]
            while len(got) < ITEMS:  # what dead clients had comes back when their sessions end
                got.append(jobs.get(timeout=20 * LEASE_S))
            twice = [item for item, times in collections.Counter(got).items() if times > 1]
            self.assertEqual(([], True), (twice, jobs.empty()), "seed %d" % seed)


if __name__ == "__main__":
    unittest.main()
