#!/usr/bin/env python3
"""The first operations of stock multiprocessing.managers clients on a server that has just been started.

    python3 bench/python/cold_bench.py [--quick] -- COMMAND…      COMMAND… serve … starts a Holdfast

Each round starts Holdfast and CPython's own server anew. manager_bench.py measures the same work on servers that have
worked for a while.
"""
import statistics
import sys

from manager_bench import arguments, put_and_get, servers, set_items, timed, together


def create_and_release(manager):
    shared = manager.list([1])
    len(shared)
    del shared


def first_operations(server, quick):
    """Seconds for one operation of each kind of work, in the order in which a program might do it."""
    manager = server.manager
    count = 5 if quick or server.name == "CPython" else 150  # CPython takes a fifth of a second for each
    yield "create and release, first 150", timed(count, lambda i: create_and_release(manager))
    shared, queue = manager.dict(), manager.Queue()
    operations = 100 if quick else 5000
    yield "dict set, 1 client, first 5000", timed(1, lambda i: set_items(shared, operations, 0)) / operations
    yield "queue put, get, 1 client, first 5000", timed(1, lambda i: put_and_get(queue, operations, 0)) / operations
    clients, operations = (2, 20) if quick else (16, 5000 // 16)
    yield "dict set, 16 client processes, first 5000", together(server, clients, set_items, shared, operations)[0]
    yield "queue put, get, 16 processes, first 5000", together(server, clients, put_and_get, queue, operations)[0]


WANTED = (50, 1.5, 1.0, 1.8, 1.8)


def main():
    options = arguments(__doc__)
    measured = {}
    rounds = 1 if options.quick else 3
    for _ in range(rounds):
        with servers(options.command) as both:
            for server in both:
                for work, seconds in first_operations(server, options.quick):
                    measured.setdefault(work, {}).setdefault(server.name, []).append(seconds)
    print("Python %s, servers just started, median of %d starts%s"
          % (sys.version.split()[0], rounds, "; too short to say anything" if options.quick else ""))
    print("%-44s %13s %13s %9s" % ("for one operation", "Holdfast", "CPython", "ratio"))
    for (work, of), wanted in zip(measured.items(), WANTED):
        here, theirs = (statistics.median(of[name]) for name in ("Holdfast", "CPython"))
        print("%-44s %10.1f us %10.1f us %8.2fx  (wanted %gx)"
              % (work, here * 1e6, theirs * 1e6, theirs / here, wanted), flush=True)


if __name__ == "__main__":
    main()
