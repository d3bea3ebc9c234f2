#!/usr/bin/env python3
"""Python's rows of the benchmark `values`: value_bench.py ADDRESS ROUNDS MILLISECONDS SEED ROWS.

holdfast.Manager calls the Java class Mirror at that address, and a stock client calls the same in CPython's manager.
"""
import os
import random
import re
import statistics
import sys
import time
from collections.abc import Callable
from multiprocessing.managers import BaseManager
from typing import Any

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "clients", "python"))

import holdfast

WARM_UP_ROUNDS = 4
WORDS = ("the", "café", '"naïve"', "order", "größer", "of", "it's", "a\n")


class Mirror:
    def echo(self, value: Any) -> Any:
        return value


class Mirrors(BaseManager):
    pass


Mirrors.register("Mirror", Mirror)


def rows(draw: random.Random) -> list[tuple[str, str, Any]]:
    """Each has its name, its method in Java, and its value."""
    articles = [f"article-{number}" for number in draw.sample(range(1_000_000), 1_000)]
    return [
        ("a number", "number", draw.randrange(1_000)),
        ("1,000 records", "lines", [{"article": each, "count": draw.randrange(1, 20),
                                     "price": draw.randrange(100_000) / 100} for each in articles]),
        ("a map of 1,000 numbers", "counts", {each: draw.randrange(1_000_000) for each in articles}),
        ("a text of 96,000 characters", "text", " ".join(draw.choices(WORDS, k=48_000))[:96_000]),
        ("1 MB of bytes", "bytes", draw.randbytes(1_000_000)),
        ("20,000 doubles", "doubles", [draw.random() for _ in range(20_000)]),
    ]


def rate(echo: Callable[[Any], Any], value: Any, seconds: float) -> float:
    if echo(value) != value:
        sys.exit("a value came back changed")
    calls, start = 0, time.perf_counter()
    while (took := time.perf_counter() - start) < seconds:
        echo(value)
        calls += 1
    return calls / took


def main() -> None:
    address, rounds, milliseconds, seed, pattern = sys.argv[1:]
    with Mirrors() as stock, holdfast.Manager(address) as manager:
        theirs, ours = stock.Mirror(), manager.find("mirror")  # type: ignore[attr-defined]
        for name, method, value in rows(random.Random(int(seed))):
            if not re.search(pattern, "Python: " + name):
                continue
            turns = [[rate(echo, value, int(milliseconds) / 1000) for echo in (getattr(ours, method), theirs.echo)]
                     for _ in range(WARM_UP_ROUNDS + int(rounds))][WARM_UP_ROUNDS:]
            ratios = [mine / yours for mine, yours in turns]
            one, other = map(statistics.median, zip(*turns))
            print(f"| Python: {name} | CPython's manager | {one:,.0f} | {other:,.0f} | {statistics.median(ratios):.2f} "
                  f"({min(ratios):.2f} to {max(ratios):.2f}) |", flush=True)


if __name__ == "__main__":
    main()
