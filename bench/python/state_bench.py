#!/usr/bin/env python3
"""Durable calls of Python actors with small and large states: one worker process, 200 actors, 64 calls in flight.

    python3 bench/python/state_bench.py [--quick] [--against ROOT] [--bridge] [--rows REGEX] -- COMMAND…

COMMAND… serve … starts a Holdfast. ROOT is another build, whose host and Python package take turns with this one's.
"""
import argparse
import contextlib
import json
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import timeit
from pathlib import Path
from typing import Any, NamedTuple, Optional

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
sys.path.insert(0, str(ROOT / "clients" / "python"))

import state_work  # noqa: E402

ACTORS = 200
AT_BRIDGE = """import sys, holdfast, holdfast.actor_worker, state_work
with holdfast.Manager(sys.argv[1], open(sys.argv[2], "rb").read().strip()) as m:
    m.run_actors(*holdfast.actor_worker.classes_of("state_work"))
    print("READY bridge", flush=True)
    sys.stdin.read()"""


class Row(NamedTuple):
    name: str
    type: str
    method: str
    records: int = 0
    wanted: Optional[float] = None  # times the rate of the build that --against names
    actors: int = ACTORS


ROWS = [Row("two fields", "tally", "add", 0, 2),
        Row("two fields, one message", "tally", "tell", 0, 2),
        Row("one entry read and written", "shelf", "change", 50, 2),
        Row("one entry, by a computed key", "shelf", "change_next", 50),
        Row("500 dataclasses, one number", "cart", "add", 500, 6),
        Row("500 dataclasses, one record", "cart", "replace", 500, 6),
        Row("500 dataclasses, reads", "cart", "size", 500),
        Row("500 pydantic models, one number", "model_cart", "add", 500, 6),
        Row("500 pydantic models, one record", "model_cart", "replace", 500, 6),
        Row("500 pydantic models, reads", "model_cart", "size", 500),
        *(Row("%d dataclasses, one record" % count, "cart", "replace", count) for count in (10, 20, 50, 100)),
        Row("5000 dataclasses, one record", "cart", "replace", 5_000, actors=64)]


class Round(NamedTuple):
    rate: float
    worker_us: float  # of processor time for each call
    host_us: float


def processor_s(pid: int) -> float:
    """Of a process and of those that it has started, without the threads in which a JVM compiles."""
    def seconds(task: Path) -> float:
        fields = (task / "stat").read_text().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    total = seconds(Path("/proc/%d" % pid))
    for task in Path("/proc/%d/task" % pid).iterdir():
        with contextlib.suppress(OSError):  # the thread has ended
            total -= seconds(task) if "CompilerThre" in (task / "comm").read_text() else 0
            total += sum(map(processor_s, map(int, (task / "children").read_text().split())))
    return total


class Build:
    """A host, one worker process with the Python package of the same build, and a client."""

    def __init__(self, stack: contextlib.ExitStack, root: Path, command: list[str], at_bridge: bool) -> None:
        self._stack, self._filled = stack, set[str]()
        data = stack.enter_context(tempfile.TemporaryDirectory(dir=ROOT / "target"))
        key_file = os.path.join(data, "authkey")
        self._host = self._start([*command, "serve", "--bridge", "127.0.0.1:0", "--python", "127.0.0.1:0",
                                  "--data", data], stderr=subprocess.DEVNULL)
        at = json.loads(_ready(self._host))
        worker = ["-c", AT_BRIDGE, at["bridge"], key_file] if at_bridge else [
            str(root / "clients/python/holdfast/worker.py"), "state_work", "--at", at["python"], "--authkey-file",
            key_file, "--processes", "1"]
        self._worker = self._start([sys.executable, *worker], cwd=HERE,
                                   env=dict(os.environ, PYTHONPATH=str(root / "clients" / "python")))
        _ready(self._worker)
        self._client = self._start(["node", str(HERE.parent / "node" / "actor_calls.mjs"), at["bridge"], key_file])

    def _start(self, command: list[str], **options: Any) -> Any:
        process = self._stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                             text=True, **options))
        self._stack.callback(process.terminate)
        return process

    def _call(self, row: Row, **round: Any) -> Any:
        print(json.dumps(dict(round, type=row.type, records=row.records, actors=row.actors)), file=self._client.stdin,
              flush=True)
        return json.loads(self._client.stdout.readline() or sys.exit("the client has ended"))

    def fill(self, row: Row) -> None:
        if (name := "%s/%d" % (row.type, row.records)) not in self._filled:
            self._filled.add(name)
            self._call(row, method="fill")

    def round(self, row: Row, ms: int) -> Round:
        pids = self._worker.pid, self._host.pid
        before = list(map(processor_s, pids))
        done = self._call(row, method=row.method, ms=ms)
        worker_us, host_us = ((processor_s(pid) - was) * 1e6 / done["calls"] for pid, was in zip(pids, before))
        return Round(done["calls"] / done["seconds"], worker_us, host_us)


def _ready(process: Any) -> str:
    line: str = process.stdout.readline()
    if not line.startswith("READY "):
        sys.exit("%s did not start" % " ".join(process.args))
    return line[len("READY "):]


def baseline_us(row: Row) -> float:
    """json.loads, a constructor for each record, and json.dumps: on the state, or on the one entry."""
    kind = state_work.LineModel if row.type == "model_cart" else state_work.Line
    count = 1 if row.type == "shelf" else row.records
    text = json.dumps({"total": 0, "calls": 0, "lines": [vars(each) for each in state_work.lines(kind, count)]})

    def call() -> str:
        state = json.loads(text)
        lines = [kind(**each) for each in state["lines"]]
        return json.dumps(dict(state, lines=[vars(each) for each in lines]))
    return min(timeit.repeat(call, number=5, repeat=10)) / 5 * 1e6


def measure(builds: list[Build], row: Row, rounds: int, ms: int, warm_ms: int) -> None:
    for build in builds:
        build.fill(row)
        build.round(row, warm_ms)
    turns = [[build.round(row, ms) for build in builds] for _ in range(rounds)]
    line = "%-32s %8.0f" % (row.name, baseline_us(row))
    for own in zip(*turns):
        line += " | %8.0f %9.0f %8.0f" % tuple(map(statistics.median, zip(*own)))
    if len(builds) > 1:
        line += " | %5.1fx" % statistics.median(ours.rate / theirs.rate for ours, theirs in turns)
        line += " (wanted %gx)" % row.wanted if row.wanted else ""
    print(line, flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--quick", action="store_true", help="only checks that it runs")
    parser.add_argument("--against", metavar="ROOT", type=Path)
    parser.add_argument("--bridge", action="store_true", help="the worker uses the bridge, as run_actors does")
    parser.add_argument("--rows", metavar="REGEX", default="", help="only the rows whose names have this")
    parser.add_argument("command", nargs="+")
    options = parser.parse_args()
    if shutil.which("node") is None:
        return print("node is not installed")
    rows = [row for row in ROWS if re.search(options.rows, row.name)
            and (row.type != "model_cart" or hasattr(state_work, "ModelCart"))]
    with contextlib.ExitStack() as stack:
        builds = [Build(stack, ROOT, options.command, options.bridge)]
        if options.against:
            root = options.against.resolve()
            builds.append(Build(stack, root, [str(root / "holdfast")], options.bridge))
        print("Python %s; calls a second, and processor time for each call in µs" % sys.version.split()[0])
        print("%-32s %8s" % ("median", "json") + " | %8s %9s %8s" % ("calls/s", "worker", "host") * len(builds)
              + (" | the first against %s" % options.against.name if options.against else ""))
        for row in rows:
            if options.quick:
                measure(builds, row._replace(actors=8, records=min(row.records, 500)), 1, 100, 100)
            else:
                measure(builds, row, 3, 800, 5_000 if row is rows[0] else 1_500 if row.wanted else 500)


if __name__ == "__main__":
    main()
