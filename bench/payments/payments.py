#!/usr/bin/env python3
"""Whole payments against PostgreSQL: each has a key, changes a state, appends an entry, and pays a merchant.

bench/README.md has the method. The table goes to standard output, and each round to standard error.
"""
import argparse
import contextlib
import json
import statistics
import sys
from pathlib import Path
from typing import Any, Callable, NamedTuple

import servers

IN_FLIGHT = 64
MERCHANTS = 100
SUSTAINED_S = 180
PARTS = "floor,sustained,java,cluster"
PARTS_OF_BUILDS = "java,python,cluster"


class Round(NamedTuple):
    rate: float
    p99_ms: float
    processor_us: float  # this and the next: of the servers, for each payment
    written_bytes: float
    longest_ms: float

    def speed(self) -> str:
        return f"{self.rate:,.0f}/s, p99 {self.p99_ms:.0f} ms"


class Side:
    """Servers and their client."""

    def __init__(self, stack: contextlib.ExitStack, name: str, server: servers.Server, accounts: int) -> None:
        self.name, self.server, self.payments, self._accounts = name, server, 0, accounts
        self._client = servers.start(stack, ["node", servers.HERE / "payer.mjs", *server.address])

    def _ask(self, request: Any) -> Any:
        print(json.dumps(request), file=self._client.stdin, flush=True)
        return json.loads(self._client.stdout.readline() or sys.exit("the client of %s has failed" % self.name))

    def fill(self, lines: int) -> None:
        """Gives each account a past."""
        self._ask({"accounts": self._accounts, "lines": lines})

    def round(self, in_flight: int = IN_FLIGHT, merchants: int = MERCHANTS, **length: float) -> Round:
        """Its length is given in seconds or in payments."""
        processor_s, written = self.server.processor_s(), self.server.written_bytes()
        done = self._ask(dict(length, inFlight=in_flight, accounts=self._accounts, merchants=merchants))
        count = done["payments"]
        self.payments += count
        made = Round(count / done["seconds"], done["p99"], (self.server.processor_s() - processor_s) * 1e6 / count,
                     (self.server.written_bytes() - written) / count, done["longest"])
        print("%-12s %2d in flight, up to payment %7d: %6.0f/s, p99 %5.1f ms, %4.0f µs, %5.0f bytes, longest %.0f ms"
              % (self.name, in_flight, self.payments, *made), file=sys.stderr)
        return made

    def check_books(self) -> None:
        """Each round has checked the merchants."""
        books = self._ask("books")
        if books["spent"] != books["acknowledged"]:
            sys.exit("the books of %s do not agree: %s" % (self.name, books))


class Run:
    """Each public method prints rows of the table, with servers of its own."""

    def __init__(self, stack: contextlib.ExitStack, options: argparse.Namespace) -> None:
        self._stack, self._options = stack, options
        self.sides: list[Side] = []

    def _warm(self, name: str, server: servers.Server, payments: int) -> Side:
        side = Side(self._stack, name, server, int(100_000 * self._options.scale))
        self.sides.append(side)
        side.round(payments=payments * self._options.scale)
        return side

    def _compare(self, work: str, ours: Side, theirs: Side, **load: int) -> None:
        turns = [[side.round(seconds=self._options.seconds, **load) for side in (ours, theirs)]
                 for _ in range(self._options.rounds)]
        one, other = (Round(*map(statistics.median, zip(*own))) for own in zip(*turns))
        ratios = [mine.rate / yours.rate for mine, yours in turns]
        self._print(work, one, other, ratios)

    def _print(self, work: str, one: Round, other: Round, ratios: list[float]) -> None:
        print(f"| {work} | PostgreSQL | {one.speed()} | {other.speed()} | {statistics.median(ratios):.1f} "
              f"({min(ratios):.1f} to {max(ratios):.1f}) | |", flush=True)

    def _sustain(self, name: str, start: Callable[[contextlib.ExitStack], servers.Server], warm_up: int) -> Round:
        """Each side runs alone, so that its snapshots or vacuums slow down nobody else."""
        with contextlib.ExitStack() as stack:
            side = Run(stack, self._options)._warm(name, start(stack), warm_up)
            server, before = side.server, side.payments
            threads, allocated = server.thread_ns(), server.allocated_bytes() if server.collections else 0
            made = side.round(seconds=SUSTAINED_S * self._options.scale)
            count = side.payments - before
            print(f"{name}: p99 {made.p99_ms:.0f} ms; a payment takes {made.processor_us:.0f} µs of processor time")
            if server.collections:
                kinds = (f"{kind} {ns / count / 1e3:.0f}" for kind, ns in (server.thread_ns() - threads).most_common(8))
                print(f"  the host allocates {(server.allocated_bytes() - allocated) / count / 1e3:.1f} KB for it "
                      f"(target: 20); µs by thread: {', '.join(kinds)}", flush=True)
            side.check_books()
            return made

    def sustained(self) -> None:
        java = self._sustain("Java", servers.holdfast, 300_000)
        theirs = self._sustain("PostgreSQL", servers.postgres, 30_000)
        python = self._sustain("Python", lambda stack: servers.holdfast(stack, actors=None), 60_000)
        for language, ours, target in (("Java", java, "2, with no worse a p99"), ("Python", python, "0.6")):
            print(f"| {language} payments, 64 in flight, without a pause | PostgreSQL | {ours.speed()} | "
                  f"{theirs.speed()} | {ours.rate / theirs.rate:.2f} | {target} |", flush=True)

    def java(self) -> None:
        ours = self._warm("Java", servers.holdfast(self._stack), 300_000)
        theirs = self._warm("PostgreSQL", servers.postgres(self._stack), 30_000)
        self._compare("one at a time", ours, theirs, in_flight=1)
        self._compare("all to one merchant", ours, theirs, merchants=1)

    def cluster(self) -> None:
        ours = self._warm("three hosts", servers.holdfast(self._stack, hosts=3), 300_000)
        theirs = self._warm("PostgreSQL", servers.postgres(self._stack, standbys=2), 30_000)
        self._compare("three hosts, against two standbys", ours, theirs)
        self._compare("the same, one at a time", ours, theirs, in_flight=1)

    def floor(self) -> None:
        """It comes first, because the disk stays busy for a while after the other parts."""
        side = self._warm("floor", servers.floor(self._stack), 30_000)
        many, one = (statistics.median(side.round(in_flight, seconds=self._options.seconds / 3).rate
                                       for _ in range(self._options.rounds)) for in_flight in (IN_FLIGHT, 1))
        print(f"The floor is {many:,.0f}/s, and {one:,.0f}/s one at a time.", flush=True)


class RunOfBuilds(Run):
    """The same work, with another build of Holdfast in place of PostgreSQL."""

    def _both(self, payments: int, **settings: Any) -> tuple[Side, Side]:
        """They warm up in turns, so that neither begins with a longer rest."""
        other = self._options.against
        ours, theirs = (self._warm(name, servers.holdfast(self._stack, build=build, **settings), payments // 2)
                        for name, build in (("holdfast", servers.ROOT), (other.name, other)))
        for side in (ours, theirs):
            side.round(payments=payments // 2 * self._options.scale)
        return ours, theirs

    def _print(self, work: str, one: Round, other: Round, ratios: list[float]) -> None:
        print(f"| {work} | {self._options.against.name} | {one.speed()} | {other.speed()} | "
              f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f}) |")
        print(f"  each costs the servers {one.processor_us:.0f} µs; against {other.processor_us:.0f} µs", flush=True)

    def java(self) -> None:
        sides = self._both(300_000)
        self._compare("Java payments, 64 in flight", *sides)
        self._compare("one at a time", *sides, in_flight=1)
        self._compare("all to one merchant", *sides, merchants=1)

    def python(self) -> None:
        self._compare("Python payments, 64 in flight", *self._both(60_000, actors=None))

    def cluster(self) -> None:
        sides = self._both(300_000, hosts=3)
        self._compare("three hosts, 64 in flight", *sides)
        self._compare("the same, one at a time", *sides, in_flight=1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--against", type=lambda path: Path(path).resolve(), metavar="DIRECTORY",
                        help="another build of Holdfast, which takes the place of PostgreSQL")
    parser.add_argument("--parts", help=f"default: {PARTS}; with --against: {PARTS_OF_BUILDS}")
    parser.add_argument("--rounds", type=int, default=5, help="of each side, for each row")
    parser.add_argument("--seconds", type=float, default=3, help="of a round")
    parser.add_argument("--scale", type=float, default=1, help="multiplies accounts, payments and the sustained time")
    parser.add_argument("--quick", action="store_true", help="only shows that the benchmark works")
    options = parser.parse_args()
    if options.quick:
        options.rounds, options.seconds, options.scale = 1, 1, 0.02
    kind, known = (RunOfBuilds, PARTS_OF_BUILDS) if options.against else (Run, PARTS)
    parts = (options.parts or known).split(",")
    if not set(parts) <= set(known.split(",")):
        parser.error(f"the parts must be among {known}")
    for part in parts:
        with contextlib.ExitStack() as stack:
            run = kind(stack, options)
            getattr(run, part)()
            for side in run.sides:
                side.check_books()


if __name__ == "__main__":
    main()
