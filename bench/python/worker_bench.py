#!/usr/bin/env python3
"""People's own code in workers of Holdfast, against CPython's own manager server and Pool, rounds in turn, in one run.

    python3 bench/python/worker_bench.py [--quick] -- COMMAND…      COMMAND… serve … starts a Holdfast

Clients are stock multiprocessing. All processes share the machine: read ratios, not absolutes.
"""
import contextlib
import multiprocessing
import os
import statistics
import subprocess
import sys
import tempfile
import time

import manager_bench
import work
from manager_bench import Figures, timed, together

HERE = os.path.dirname(os.path.abspath(__file__))
WORKER = os.path.join(HERE, "..", "..", "clients", "python", "holdfast", "worker.py")
OBJECT_PROCESSES = 2
FUNCTION_PROCESSES = 4


def computing(accounts, count, number):
    for _ in range(count):
        accounts[number].compute()


@contextlib.contextmanager
def workers(server, processes, module="work"):
    """So many for objects and as many for functions; they end with the block."""
    at = "%s:%d" % server.manager.address
    with tempfile.NamedTemporaryFile() as key_file:
        key_file.write(multiprocessing.current_process().authkey)
        key_file.flush()
        process = subprocess.Popen([sys.executable, WORKER, module, "--at", at, "--authkey-file", key_file.name,
                                    "--processes", str(processes)], stdout=subprocess.PIPE, cwd=HERE,
                                   env=dict(os.environ, PYTHONPATH=os.path.dirname(os.path.dirname(WORKER))))
        try:
            for _ in range(2 * processes):
                if not process.stdout.readline().startswith(b"READY"):
                    raise SystemExit("the workers did not start")
            yield
        finally:
            process.terminate()
            process.wait()
            process.stdout.close()


def objects(figures):
    quick = figures.quick
    here, theirs = figures.servers["here"], figures.servers["theirs"]
    accounts = {server: server.manager.Account() for server in (here, theirs)}
    operations = 100 if quick else 2000
    a, b = figures.rounds(1, lambda s: timed(operations, lambda i: accounts[s].add(1)))
    figures.compare("a method, 1 client, the first calls", a, b, 0.8)
    timed(operations * (1 if quick else 15), lambda i: accounts[here].add(1))  # a JVM compiles what it meets often
    a, b = figures.rounds(1 if quick else 15, lambda s: timed(operations, lambda i: accounts[s].add(1)))
    figures.compare("a method, 1 client", a, b, 0.8)

    clients, operations = (4, 10) if quick else (16, 100)
    own = {server: [server.manager.Account() for _ in range(clients)] for server in (here, theirs)}
    a, b = figures.rounds(1 if quick else 7, lambda s: together(s, clients, computing, own[s], operations)[0])
    figures.compare("methods that compute for 1 ms, %d clients" % clients, a, b, 1.5)


def actors(figures: Figures) -> None:
    quick = figures.quick
    here, theirs = figures.servers["here"], figures.servers["theirs"]
    clients, operations = (4, 10) if quick else (16, 100)
    own = {here: [here.manager.account(number) for number in range(clients)],
           theirs: [theirs.manager.Account() for _ in range(clients)]}
    timed(100 if quick else 20_000, lambda i: own[here][0].add(1))
    a, b = figures.rounds(1 if quick else 7, lambda s: together(s, clients, computing, own[s], operations)[0])
    figures.compare("durable actors, 1 ms, %d clients" % clients, a, b, 1)

    kinds = Figures(own[here][0], here.manager.Account(), quick)
    a, b = kinds.rounds(1 if quick else 15, lambda account: timed(100 if quick else 1000, lambda i: account.add(1)))
    kinds.compare("durable actor vs. worker's object, 1 client", a, b, 0.5)


def pools(figures, pool, stock):
    quick = figures.quick

    def rounds(tasks, function, chunk, count=12):
        values = range(tasks)
        expected = [function(value) for value in values] if function is work.trivial else [None] * tasks
        times = {pool: [], stock: []}
        for i in range(2 if quick else count):
            for each in (pool, stock) if i % 2 else (stock, pool):
                began = time.perf_counter()
                results = each.map(function, values, chunk)
                times[each].append(time.perf_counter() - began)
                if results != expected:
                    raise SystemExit("a pool gave wrong results")
        return times[pool][1:], times[stock][1:]  # in the first round processes import the functions

    def compare(what, times, most):
        ratio = statistics.median(a / b for a, b in zip(*times))
        print("%-44s %10.1f ms %10.1f ms %8.2fx the time  (wanted at most %gx%s)"
              % (what, statistics.median(times[0]) * 1e3, statistics.median(times[1]) * 1e3, ratio, most,
                 figures.verdict(ratio <= most)), flush=True)

    tasks = 20 if quick else 200
    compare("%d tasks of 10 ms, 4 processes" % tasks, rounds(tasks, work.pause, 1), 1.15)
    compare("1000 trivial tasks by 20, the first maps", rounds(1000, work.trivial, 20), 2)
    rounds(1000, work.trivial, 20, 400)
    compare("the same, warm", rounds(1000, work.trivial, 20, 100), 2)


def main():
    options = manager_bench.arguments(__doc__)
    with manager_bench.servers(options.command, work.__file__, work.Office) as (here, theirs):
        figures = Figures(here, theirs, options.quick)
        print("Python %s%s" % (sys.version.split()[0], "; too short to say anything" if options.quick else ""))
        print("%-44s %13s %13s %9s" % ("median", "Holdfast", "CPython", "ratio"))
        with workers(here, OBJECT_PROCESSES):
            objects(figures)
            with workers(here, OBJECT_PROCESSES, "durable_work"):
                actors(figures)
        with workers(here, FUNCTION_PROCESSES), multiprocessing.Pool(FUNCTION_PROCESSES) as stock:
            pools(figures, here.manager.Pool(), stock)


if __name__ == "__main__":
    main()
