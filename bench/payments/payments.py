#!/usr/bin/env python3
"""Whole payments against PostgreSQL: each has a key, changes a state, appends an entry, and pays a merchant.

bench/README.md has the method. The table goes to standard output, and each round to standard error.
"""
import argparse
import contextlib
import json
import statistics
import sys
from typing import Any, NamedTuple

import servers

IN_FLIGHT = 64
MERCHANTS = 100


class Round(NamedTuple):
    rate: float
    p99_ms: float
    processor_us: float  # this and the next: of the servers, for each payment
    written_bytes: float
    longest_ms: float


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
        print(f"| {work} | {one.rate:,.0f} | {other.rate:,.0f} | {statistics.median(ratios):.1f} ({min(ratios):.1f} to "
              f"{max(ratios):.1f}) | {one.p99_ms:.0f} and {other.p99_ms:.0f} |", flush=True)

    def java(self) -> None:
        ours = self._warm("Java", servers.holdfast(self._stack), 300_000)
        theirs = self._warm("PostgreSQL", servers.postgres(self._stack), 30_000)
        self._compare("Java actors, 64 in flight", ours, theirs)
        self._compare("one at a time", ours, theirs, in_flight=1)
        self._compare("all to one merchant", ours, theirs, merchants=1)

    def python(self) -> None:
        self._compare("Python actors, one worker process",
                      self._warm("Python", servers.holdfast(self._stack, actors=None), 100_000),
                      self._warm("PostgreSQL", servers.postgres(self._stack), 30_000))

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
        print(f"| the floor: {many:,.0f}, and {one:,.0f} one at a time | | | | |", flush=True)

    def growth(self) -> None:
        """Both spans are long, so that they have their share of snapshots."""
        scale = self._options.scale
        ours = self._warm("Java", servers.holdfast(self._stack), 300_000)
        spans = [ours.round(payments=300_000 * scale) for _ in range(11)]
        early, late = (statistics.harmonic_mean([span.rate for span in some]) for some in (spans[:2], spans[-2:]))
        print(f"\nAfter {3_000_000 * scale:,.0f} payments, the rate is {late / early:.2f} of that after "
              f"{300_000 * scale:,.0f}. The host writes {statistics.mean(span.written_bytes for span in spans):,.0f} "
              "bytes for each.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--parts", default="floor,java,python,cluster,growth", help="default: %(default)s")
    parser.add_argument("--rounds", type=int, default=5, help="of each side, for each row")
    parser.add_argument("--seconds", type=float, default=3, help="of a round")
    parser.add_argument("--scale", type=float, default=1, help="multiplies the numbers of accounts and of payments")
    options = parser.parse_args()
    print("| payments a second | Holdfast | PostgreSQL | ratio | p99 in ms |\n|---|---|---|---|---|", flush=True)
    for part in options.parts.split(","):
        with contextlib.ExitStack() as stack:
            run = Run(stack, options)
            getattr(run, part)()
            for side in run.sides:
                side.check_books()


if __name__ == "__main__":
    main()
