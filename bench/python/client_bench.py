#!/usr/bin/env python3
"""holdfast.Manager on a Holdfast, against a stock manager client on CPython's own server, rounds in turn, in one run.

    python3 bench/python/client_bench.py [--quick] -- COMMAND…      COMMAND… serve … starts a Holdfast

All processes share the machine: read ratios, not absolutes.
"""
import asyncio
import multiprocessing
import os
import statistics
import subprocess
import sys
import tempfile
import time

HERE = os.path.dirname(os.path.abspath(__file__))
PACKAGES = os.path.join(HERE, "..", "..", "clients", "python")
sys.path.insert(0, PACKAGES)

import holdfast  # noqa: E402
from manager_bench import Server, arguments, put_and_get, set_items  # noqa: E402
from work import Office, trivial  # noqa: E402
from worker_bench import FUNCTION_PROCESSES, workers  # noqa: E402

IN_FLIGHT = 64
TASKS, CHUNK = 1000, 20


def add(counter, count, number):
    for _ in range(count):
        counter.add(1)


def pipelined(manager, numbers, count):
    for _ in range(count // IN_FLIGHT):
        with manager.pipeline() as later:
            here = later(numbers)
            for i in range(IN_FLIGHT):
                here.set(i, i)


def batches(numbers, count):
    for _ in range(count // IN_FLIGHT):
        with holdfast.batch(numbers) as together:
            for i in range(IN_FLIGHT):
                together[i] = i


class Loop:
    """64 tasks that call one after the other."""

    def __init__(self, at, key):
        self.loop = asyncio.new_event_loop()
        self.manager = holdfast.aio.Manager(at, key)
        self.loop.run_until_complete(self.manager.connect())
        self.numbers = self.loop.run_until_complete(self.make())

    async def make(self):
        return await self.manager.dict()

    async def work(self, count):
        async def one():
            for i in range(count // IN_FLIGHT):
                await self.numbers.set(i, i)
        await asyncio.gather(*[one() for _ in range(IN_FLIGHT)])

    def __call__(self, count):
        self.loop.run_until_complete(self.work(count))


def import_seconds():
    """Beyond the start of the interpreter itself."""
    def start(code):
        began = time.perf_counter()
        subprocess.run([sys.executable, "-c", code], check=True, env=dict(os.environ, PYTHONPATH=PACKAGES))
        return time.perf_counter() - began
    return statistics.median(start("import holdfast") - start("pass") for _ in range(15))


def compare(what, ours, theirs, rounds, wanted):
    """@param ours: does so much work, and gives how many operations that were; so does theirs"""
    seconds = {ours: [], theirs: []}
    for number in range(rounds):
        for side in (ours, theirs) if number % 2 else (theirs, ours):
            began = time.perf_counter()
            operations = side()
            seconds[side].append((time.perf_counter() - began) / operations)
    ratios = [b / a for a, b in zip(seconds[ours], seconds[theirs])]
    print("%-42s %9.1f us %9.1f us %7.2fx  (rounds %.2f to %.2f; wanted %gx)"
          % (what, statistics.median(seconds[ours]) * 1e6, statistics.median(seconds[theirs]) * 1e6,
             statistics.median(ratios), min(ratios), max(ratios), wanted), flush=True)


def doing(count, work, *args):
    def run():
        work(*args)
        return count
    return run


def run(manager, loop, stock, here, quick):
    rounds, count = (1, IN_FLIGHT) if quick else (15, 1920)
    counter, numbers, jobs = manager.Counter(), manager.dict(), manager.Queue()
    their_counter, their_numbers, their_jobs = stock.Account(), stock.dict(), stock.Queue()
    for _ in range(1 if quick else 10):  # a JVM compiles what it meets often
        add(counter, count, 0), set_items(numbers, count, 0), put_and_get(jobs, count, 0)
        pipelined(manager, numbers, count), batches(numbers, count), loop(count)
    one_by_one = doing(count, set_items, their_numbers, count, 0)
    compare("counter, one at a time", doing(count, add, counter, count, 0), doing(count, add, their_counter, count, 0),
            rounds, 1)
    compare("dict set, one at a time", doing(count, set_items, numbers, count, 0), one_by_one, rounds, 1)
    compare("queue put and get, one at a time", doing(count, put_and_get, jobs, count, 0),
            doing(count, put_and_get, their_jobs, count, 0), rounds, 1)
    compare("dict set, 64 pipelined", doing(count, pipelined, manager, numbers, count), one_by_one, rounds, 5)
    compare("dict set, batches of 64", doing(count, batches, numbers, count), one_by_one, rounds, 10)
    compare("dict set, asyncio, 64 in flight", doing(count, loop, count), one_by_one, rounds, 4)
    with workers(here, FUNCTION_PROCESSES), manager.Pool() as ours, manager.Pool(FUNCTION_PROCESSES) as limited, \
            multiprocessing.Pool(FUNCTION_PROCESSES) as theirs:
        tasks = range(100 if quick else TASKS)
        for _ in range(1 if quick else 400):
            ours.map(trivial, tasks, CHUNK)
        theirs.map(trivial, tasks, CHUNK)
        compare("Pool, 1,000 trivial tasks by 20", doing(1, ours.map, trivial, tasks, CHUNK),
                doing(1, theirs.map, trivial, tasks, CHUNK), 5 * rounds, 0.5)
        compare("the same with processes=%d" % FUNCTION_PROCESSES, doing(1, limited.map, trivial, tasks, CHUNK),
                doing(1, theirs.map, trivial, tasks, CHUNK), 5 * rounds, 0.5)
    if not quick:
        print("import: %.0f ms (wanted less than 60)" % (import_seconds() * 1000))


def main():
    options = arguments(__doc__)
    with tempfile.TemporaryDirectory(prefix="client-bench-") as directory:
        key_file = os.path.join(directory, "authkey")
        key = os.urandom(32).hex().encode()
        with open(os.open(key_file, os.O_CREAT | os.O_WRONLY, 0o600), "wb") as file:
            file.write(key)
        multiprocessing.current_process().authkey = key
        here = Server("Holdfast", options.command + [
            "serve", "--in-memory", "--bridge", "127.0.0.1:0", "--python", "127.0.0.1:0", "--http", "off",
            "--authkey-file", key_file,
            "--data", os.path.join(directory, "data")], key, Office)
        theirs = Server("CPython", [sys.executable, os.path.join(HERE, "work.py"), "--authkey-file", key_file], key,
                        Office)
        try:
            print("Python %s%s" % (sys.version.split()[0], "; too short to say anything" if options.quick else ""))
            print("%-42s %12s %12s %8s" % ("for one operation, median", "Holdfast", "CPython", "ratio"))
            with holdfast.Manager(here.bridge, key) as manager:
                run(manager, Loop(here.bridge, key), theirs.manager, here, options.quick)
        finally:
            here.stop()
            theirs.stop()


if __name__ == "__main__":
    main()
