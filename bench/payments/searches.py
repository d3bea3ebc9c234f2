#!/usr/bin/env python3
"""A sorted page of 20 against PostgreSQL with the same index, and what two indexes cost payments.

docs/reference/searches.md has the method.
"""
import argparse
import contextlib
import json
import statistics
import sys
from typing import Any

import servers
from payments import Side

BASKETS = ["--actors", "io.holdfast.bench.payments.BasketActor", "--config", str(servers.HERE / "searches.json")]
INDEXED = [each.replace(".AccountActor", ".IndexedAccountActor") for each in servers.JAVA_ACTORS]
PAUSE_BESIDE_PAYMENTS_MS = 10


class Searcher:
    """A server, with one client that searches and one that pays."""

    def __init__(self, stack: contextlib.ExitStack, name: str, server: servers.Server, accounts: int) -> None:
        self.payer = Side(stack, name, server, accounts)
        self._client = servers.start(stack, ["node", servers.HERE / "searcher.mjs", *server.address])

    def ask(self, pays: bool = False, **request: Any) -> Any:
        print(json.dumps(request), file=self._client.stdin, flush=True)
        if pays:
            self.payer.round(seconds=request["seconds"])
        return json.loads(self._client.stdout.readline() or sys.exit("the client of %s has failed" % self.payer.name))


def _spread(ratios: list[float]) -> str:
    return f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"


def pages(stack: contextlib.ExitStack, options: argparse.Namespace) -> None:
    accounts = int(100_000 * options.scale)
    sides = [Searcher(stack, "Holdfast", servers.holdfast(stack, actors=INDEXED + BASKETS, heap="256m"), accounts),
             Searcher(stack, "PostgreSQL", servers.postgres(stack), accounts)]

    def compare(work: str, rounds: int = options.rounds, seconds: float = options.seconds, **load: Any) -> None:
        for side, factor in zip(sides, (15, 1)) if seconds else ():  # warms up; the JVM needs longer
            side.ask(seconds=factor * seconds, **load)
        turns = [[side.ask(seconds=seconds, **load) for side in sides] for _ in range(rounds)]
        ours, theirs = ([*map(statistics.median, zip(*own))] for own in zip(*turns))
        print(f"| {work} | {ours[0]:,.2f} | {theirs[0]:,.2f} | {_spread([a[0] / b[0] for a, b in turns])} | "
              f"{ours[1]:,.1f} | {theirs[1]:,.1f} | {max(a[2] for a, _ in turns):,} |", flush=True)

    print("| a page of 20, in ms | Holdfast | PostgreSQL | Holdfast's time / PostgreSQL's | "
          "Holdfast, p99 | PostgreSQL, p99 | most states read |\n" + "|---" * 7 + "|")
    for baskets in (accounts, 10 * accounts):
        for side in sides:
            side.ask(baskets=baskets)
        compare(f"among {baskets:,}")
    compare("without an index", rounds=1, seconds=0, scans=True)
    compare("beside payments", pays=True, pauseMs=PAUSE_BESIDE_PAYMENTS_MS)


def payments(stack: contextlib.ExitStack, options: argparse.Namespace) -> None:
    sides = [Side(stack, name, servers.holdfast(stack, actors=actors), int(100_000 * options.scale))
             for name, actors in (("two indexes", INDEXED), ("no index", servers.JAVA_ACTORS))]
    for side in sides:
        side.round(payments=300_000 * options.scale)
    turns = [[side.round(seconds=3 * options.seconds).rate for side in sides] for _ in range(options.rounds)]
    for side in sides:
        side.check_books()
    indexed, plain = map(statistics.median, zip(*turns))
    print(f"\nPayments a second: {indexed:,.0f} with two indexes, and {plain:,.0f} without. "
          f"The ratio is {_spread([a / b for a, b in turns])}.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--parts", default="pages,payments", help="default: %(default)s")
    parser.add_argument("--rounds", type=int, default=5, help="of each side, for each row")
    parser.add_argument("--seconds", type=float, default=1, help="of a round")
    parser.add_argument("--scale", type=float, default=1, help="multiplies the numbers of actors and of payments")
    options = parser.parse_args()
    for part in options.parts.split(","):
        with contextlib.ExitStack() as stack:
            {"pages": pages, "payments": payments}[part](stack, options)


if __name__ == "__main__":
    main()
