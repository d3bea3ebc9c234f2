#!/usr/bin/env python3
"""Each feature through each interface, with a small and a large input, against a peer or a floor.

bench/README.md has the method. The table goes to standard output, and the progress to standard error.
"""
import argparse
import contextlib
import itertools
import json
import os
import re
import select
import signal
import statistics
import subprocess
import sys
import time
from collections import Counter
from pathlib import Path
from typing import Any, NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "payments"))

import servers
from inputs import Shape

HERE = Path(__file__).resolve().parent
SYNCED, INDEXED = "with a write and an fsync", "with a sorted index in memory"
FEATURES = {  # with what the peer adds to its means of transport
    "plain": "", "durable": SYNCED, "key": SYNCED, "transaction": SYNCED, "actor": SYNCED, "dict": "", "queue": "",
    "lock": "", "events": "", "search": INDEXED, "pool": "with a thread"}
INTERFACES = {  # with the driver and the peer
    "futures": ("host", "a consumer"), "blocking": ("java", "RMI"), "bus": ("host", "a consumer"),
    "stdlib": ("python", "CPython's manager"), "python": ("python", "CPython's manager"),
    "asyncio": ("python", "CPython's manager by `to_thread`"), "node": ("node", "JSON over a socket"),
    "http": ("java", "a Vert.x handler")}
NOT_OFFERED = {("search", "stdlib"): "a search is an operation of the host, and a typeid names only an object"}
SIDES = ("ours", "theirs")
PATIENCE_S = 120


class Cell(NamedTuple):
    feature: str
    interface: str
    size: str

    def __str__(self) -> str:
        return " ".join(self)

    def peer(self) -> str:
        driver, peer = INTERFACES[self.interface]
        if driver == "python" and self.feature == "pool":
            return peer.replace("CPython's manager", "`multiprocessing.Pool`")
        addition = FEATURES[self.feature]
        is_floor = driver == "node" or addition in (SYNCED, INDEXED)
        return f"{'floor: ' if is_floor else ''}{peer} {addition}".strip()

    def row(self, *columns: str) -> str:
        return f"| {' | '.join((*self, *columns))} |"


class Run:
    """The host, and the drivers that the cells need. They end with the stack."""

    def __init__(self, stack: contextlib.ExitStack, options: argparse.Namespace, inputs: dict[str, Any],
                 cells: list[Cell]) -> None:
        self.stack, self.steps = stack, Counter[str]()
        directory = servers.directory(stack)
        file = directory / "inputs"
        file.write_text(json.dumps(inputs))
        ports: dict[str, int] = {}
        for name in ("python", "http", "rmi", "web", "lines"):
            ports[name] = next(port for port in iter(servers.free_port, None) if port not in ports.values())
        java = ["-cp", options.classpath]
        exact = ["-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints"] if options.profile else []
        host = servers.application(
            stack, [*exact, *java, "io.holdfast.bench.matrix.MatrixHost", str(file), json.dumps(ports)], 1,
            python=f"127.0.0.1:{ports['python']}", http={"address": f"127.0.0.1:{ports['http']}"})
        key, bridges = host.address
        ports["bridge"] = int(json.loads(bridges).popitem()[1].split(":")[1])
        self.env = dict(os.environ, HOLDFAST_AUTHKEY=key, PYTHONPATH=str(servers.ROOT / "clients/python"),
                        TMPDIR=str(directory))
        commands = {"java": [*servers.java("all"), "-Xmx512m", "-XX:+UseSerialGC", *java,
                             "io.holdfast.bench.matrix.MatrixClient"],
                    "python": [sys.executable, HERE / "driver.py"], "node": ["node", HERE / "driver.mjs"]}
        needed = {INTERFACES[cell.interface][0] for cell in cells}
        self.drivers = {"host": host.processes[0]} | {name: self.start(*command, file, json.dumps(ports))
                                                      for name, command in commands.items() if name in needed}
        if any(cell.feature == "pool" and INTERFACES[cell.interface][0] == "python" for cell in cells):
            (directory / "key").write_text(key)
            worker = self.start(sys.executable, servers.ROOT / "clients/python/holdfast/worker.py", "matrix_work",
                                "--at", f"127.0.0.1:{ports['python']}", "--authkey-file", directory / "key",
                                "--processes", 1, cwd=HERE)
            if not all(worker.stdout.readline().startswith("READY") for _ in ("objects", "functions")):
                sys.exit("Python's worker did not start")

    def start(self, *command: Any, **options: Any) -> Any:
        """In a group of its own, so that its children end with it."""
        process = servers.start(self.stack, list(command), env=self.env, process_group=0, **options)

        @self.stack.callback
        def kill() -> None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)

        return process

    def ask(self, driver: str, request: str) -> Any:
        process = self.drivers[driver]
        with contextlib.suppress(BrokenPipeError):
            os.write(process.stdin.fileno(), f"{request}\n".encode())
        is_ready = select.select([process.stdout], [], [], PATIENCE_S)[0]
        return json.loads(is_ready and process.stdout.readline() or sys.exit(
            f"the driver '{driver}' has failed at '{request}'; the host's log is target/bench-payments.log"))

    def rate(self, cell: Cell, side: str, seconds: float) -> float:
        done = self.ask(INTERFACES[cell.interface][0], f"{cell} {side} {seconds}")
        if side == "ours":
            self.steps[cell.feature] += done["steps"]
        return float(done["steps"] / done["seconds"])

    def profile(self, cell: Cell, seconds: float) -> None:
        file = servers.ROOT / f"target/matrix-{'-'.join(cell)}.jfr"
        jcmd = ["jcmd", str(self.drivers["host"].pid)]
        subprocess.check_output([*jcmd, "JFR.start", "name=round", "settings=profile"])
        self.rate(cell, "ours", seconds)
        subprocess.check_output([*jcmd, "JFR.stop", "name=round", f"filename={file}"])
        print(f"the host's profile is {file.relative_to(servers.ROOT)}", file=sys.stderr)

    def compiler_s(self) -> float:
        """The processor time that the JVMs have spent on compiling."""
        jvms = [servers.Server([], [self.drivers[name].pid]) for name in ("host", "java") if name in self.drivers]
        return sum(ns for jvm in jvms for thread, ns in jvm.thread_ns().items() if "Compiler" in thread) / 1e9

    def check_books(self) -> None:
        found = self.ask("host", "books")
        if found != (expected := {name: self.steps[name] for name in found}):
            sys.exit(f"the host has counted {found}, and should have {expected}")


def print_head() -> None:
    print("\n| feature | interface | input | against | Holdfast, a second | the other, a second | ratio |")
    print("|---|---|---|---|---|---|---|")


def measure(run: Run, options: argparse.Namespace, cells: list[Cell], offered: list[Cell]) -> None:
    # A few cells get more time each: they do not profit from the warm-up of the others.
    share = 1 / max(1, len(offered))
    passes, warm_up_s, rounds, round_s = (1, 0.01, 1, 0.05) if options.quick else (
        3, min(4, max(0.22, 12 * share)), 5, min(1, max(0.12, 6 * share)))
    # The code that an interface's cells share is compiled soonest by its first cell, whose calls are the shortest.
    for cell in () if options.quick else {cell.interface: cell for cell in reversed(offered)}.values():
        for side in SIDES:
            run.rate(cell, side, 2.5)
    for number in range(passes):
        print(f"warming up, pass {number + 1} of {passes}", file=sys.stderr)
        for cell in offered:
            run.rate(cell, "ours", warm_up_s)
            run.rate(cell, "theirs", warm_up_s / 2)  # it has far less code to compile
    print_head()
    results, began, compiled = [], time.monotonic(), run.compiler_s()
    for cell in cells:
        if cell not in offered:
            print(cell.row(f"not offered: {NOT_OFFERED[cell[:2]]}", "", "", ""))
            continue
        turns = [[run.rate(cell, side, round_s) for side in SIDES] for _ in range(rounds)]
        ratios = [ours / theirs for ours, theirs in turns]
        ratio = statistics.median(ratios)
        results.append((ratio, cell.row(cell.peer(), *(f"{statistics.median(own):,.0f}" for own in zip(*turns)),
                                        f"{ratio:.2f} ({min(ratios):.2f} to {max(ratios):.2f})")))
        print(results[-1][1], flush=True)
    print(f"\nThe JVMs still compiled for {run.compiler_s() - compiled:.1f} s during these "
          f"{time.monotonic() - began:.0f} s.", flush=True)
    if options.profile:  # afterwards, because a recording makes the JVM compile much of its code again
        for cell in offered:
            run.profile(cell, 1 if options.quick else min(15, max(2, 120 * share)))
    run.check_books()
    print("All answers and counts are right. The worst cells:")
    print_head()
    print(*(row for _, row in sorted(results)[:10]), sep="\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--classpath", required=True, help="of the benchmarks, Holdfast and its libraries")
    parser.add_argument("--rows", type=re.compile, default="", help="a pattern for cells, such as 'dict node large'")
    parser.add_argument("--seed", type=int, default=1, help="of the inputs; default: %(default)s")
    parser.add_argument("--profile", action="store_true", help="records one more round of each cell with JFR")
    parser.add_argument("--quick", action="store_true", help="only shows that each cell works")
    options = parser.parse_args()
    cells = [cell for cell in itertools.starmap(Cell, itertools.product(FEATURES, INTERFACES, ("small", "large")))
             if options.rows.search(str(cell))]
    if not cells:
        parser.error(f"no cell matches; a name has one of {', '.join(FEATURES)}, one of {', '.join(INTERFACES)}, "
                     "and small or large")
    offered = [cell for cell in cells if cell[:2] not in NOT_OFFERED]
    shape = Shape(options.seed)
    print(f"The seed is {options.seed}. {shape}")
    print("Both sides sync each call of durable, key, transaction and actor, and no other call.", flush=True)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    with contextlib.ExitStack() as stack:
        measure(Run(stack, options, shape.inputs(), offered), options, cells, offered)


if __name__ == "__main__":
    main()
