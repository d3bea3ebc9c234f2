#!/usr/bin/env python3
"""What a host's age costs: payments, a start after a kill and an erasure with much data, and the heap of a long log.

bench/README.md has the method. The figures go to standard output, and each round to standard error.
"""
import argparse
import contextlib
import os
import subprocess
import sys
import time

import servers
from payments import Side

LINES = 40
CALM = 4  # payments in flight: so few that they hardly share an entry of the log
SMALL_HEAP_MB = 192


def _erase(side: Side) -> str:
    """A payment that fails ends the benchmark."""
    _, address, key = side.server.address
    began, longest_ms = time.monotonic(), 0.0
    with subprocess.Popen([servers.ROOT / "holdfast", "erase", "--at", address], stdout=sys.stderr,
                          env=dict(os.environ, HOLDFAST_AUTHKEY=key)) as command:
        while command.poll() is None:
            longest_ms = max(longest_ms, side.round(CALM, seconds=3).longest_ms)
    if command.returncode:
        sys.exit("the erasure has failed")
    return f"{time.monotonic() - began:.0f} s | {longest_ms / 1000:.1f} s"


def sizes(options: argparse.Namespace) -> None:
    print("| server | entries | payments a second | start after a kill | erasure | its longest call |\n"
          "|---|---|---|---|---|---|")
    for name in options.servers.split(","):
        for accounts in (int(50_000 * options.scale), int(500_000 * options.scale)):
            with contextlib.ExitStack() as stack:
                is_ours = name == "Holdfast"
                side = Side(stack, name, servers.holdfast(stack) if is_ours else servers.postgres(stack), accounts)
                side.fill(LINES)
                side.round(seconds=options.seconds / 2)
                rate = side.round(seconds=options.seconds).rate
                start_s = side.server.kill_and_start()
                print(f"| {name} | {accounts * LINES:,} | {rate:,.0f} | {start_s:.1f} s ", end="", flush=True)
                side.round(CALM, payments=1_000)
                print(f"| {_erase(side) if is_ours else '|'} |", flush=True)
                side.check_books()


def _live_heap_mb(pid: int) -> float:
    histogram = subprocess.check_output(["jcmd", str(pid), "GC.class_histogram"], text=True)
    return int(histogram.split()[-1]) / 2**20


def calm(options: argparse.Namespace) -> None:
    with contextlib.ExitStack() as stack:
        side = Side(stack, "calm", servers.holdfast(stack, heap=f"{SMALL_HEAP_MB}m", partitions=12), 500)
        heaps = []
        for _ in range(40):
            side.round(CALM, payments=25_000 * options.scale)
            heaps.append(_live_heap_mb(side.server.pids[0]))
            print(f"{heaps[-1]:.0f} MB in use", file=sys.stderr)
        side.check_books()
        print(f"\n{side.payments:,} payments in 12 partitions used at most {max(heaps):.0f} of {SMALL_HEAP_MB} MB.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--parts", default="sizes,calm", help="default: %(default)s")
    parser.add_argument("--servers", default="Holdfast,PostgreSQL", help="for the sizes; default: %(default)s")
    parser.add_argument("--seconds", type=float, default=60, help="of the payments before a kill")
    parser.add_argument("--scale", type=float, default=1, help="multiplies the accounts, and the calm payments")
    options = parser.parse_args()
    for part in options.parts.split(","):
        {"sizes": sizes, "calm": calm}[part](options)


if __name__ == "__main__":
    main()
