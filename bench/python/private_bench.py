#!/usr/bin/env python3
"""What holdfast.Manager() costs a program, against multiprocessing.Manager(), rounds in turn, in one run.

    python3 bench/python/private_bench.py [--quick] [--only WORK] -- COMMAND…      COMMAND… serve … starts a Holdfast

Each round of each work is a new program. Memory is what is resident in the program and in all its descendants.
"""
import argparse
import importlib
import importlib.util
import json
import os
import pathlib
import resource
import shlex
import statistics
import subprocess
import sys
import time
from typing import Any, Callable, Dict, Iterator, List, NamedTuple

CLIENT = pathlib.Path(__file__).resolve().parents[2] / "clients" / "python"
MODULES = "holdfast", "multiprocessing"
Figures = Dict[str, float]


def family(pid: int) -> Iterator[int]:
    yield pid
    for children in pathlib.Path("/proc/%d/task" % pid).glob("*/children"):
        for child in children.read_text().split():
            yield from family(int(child))


def megabytes(field: str, pids: List[int]) -> float:
    """@param field: VmRSS for now, or VmHWM for the peak"""
    lines = [line for pid in pids for line in pathlib.Path("/proc/%d/status" % pid).read_text().splitlines()]
    return sum(int(line.split()[1]) for line in lines if line.startswith(field)) * 1024 / 1e6


def processor_seconds(pids: List[int]) -> float:
    """With that of the children for which they have waited."""
    fields = [pathlib.Path("/proc/%d/stat" % pid).read_text().rpartition(")")[2].split() for pid in pids]
    return sum(int(ticks) for each in fields for ticks in each[11:15]) / os.sysconf("SC_CLK_TCK")


def everybody() -> List[int]:
    return list(family(os.getpid()))


def used(manager: Any) -> Any:
    manager.dict()["key"] = 1
    return manager


def one_after_another(new_manager: Callable[[], Any], scale: float) -> Figures:
    """As a test suite whose tests start a manager each, and do nothing else."""
    for _ in range(round(50 * scale)):
        with new_manager() as manager:
            shared = manager.dict()
            for i in range(10):
                shared[i] = shared.get(i - 1, 0) + 1
            del shared
    return {}


def side_by_side(new_manager: Callable[[], Any], scale: float) -> Figures:
    began = time.perf_counter()
    managers = [used(new_manager())]
    first = {"first s": time.perf_counter() - began, "first processor s": processor_seconds(everybody()),
             "first MB": megabytes("VmRSS", everybody())}
    count, began = round(20 * scale), time.perf_counter()
    managers += [used(new_manager()) for _ in range(count)]
    further = {"further s": (time.perf_counter() - began) / count,
               "further MB": (megabytes("VmRSS", everybody()) - first["first MB"]) / count}
    for manager in managers:
        manager.shutdown()
    return {**first, **further}


def calls(new_manager: Callable[[], Any], scale: float) -> Figures:
    with new_manager() as manager:
        shared, hosts, figures = manager.dict(), everybody()[1:], {}
        for name, count in ("first", round(5_000 * scale)), ("long", round(200_000 * scale ** 2)):
            began, own, theirs = time.perf_counter(), time.process_time(), processor_seconds(hosts)
            for i in range(count):
                shared[i] = i
            figures.update({name + " s": time.perf_counter() - began,
                            name + " client us": (time.process_time() - own) / count * 1e6,
                            name + " host s": processor_seconds(hosts) - theirs})
        return figures


def array(new_manager: Callable[[], Any], scale: float) -> Figures:
    numpy = importlib.import_module("numpy")
    with new_manager() as manager:
        shared, sent = manager.dict(), numpy.arange(round(50e6 * scale) // 8, dtype="float64")
        shared["array"] = sent
        if not numpy.array_equal(sent, shared["array"]):
            raise SystemExit("the array came back changed")
        return {"MB": megabytes("VmHWM", everybody()), "client MB": megabytes("VmHWM", [os.getpid()])}


WORKS = {work.__name__: work for work in (one_after_another, side_by_side, calls, array)}


class Row(NamedTuple):
    title: str
    work: str
    figure: str
    target: str = ""


ROWS = [
    Row("a program that starts 50 managers, s", "one_after_another", "program s", "2 times"),
    Row("  its processor time, s", "one_after_another", "program processor s", "2 times"),
    Row("the first Manager() and its first call, s", "side_by_side", "first s", "0.7 s"),
    Row("  processor time until then, s", "side_by_side", "first processor s"),
    Row("  memory, MB", "side_by_side", "first MB", "100 MB"),
    Row("each further one, s", "side_by_side", "further s", "0.1 s"),
    Row("  memory, MB", "side_by_side", "further MB", "10 MB"),
    Row("the first 5,000 d[i] = i, s", "calls", "first s", "2 times"),
    Row("  the host's processor time, s", "calls", "first host s"),
    Row("  the client's processor time for one call, us", "calls", "first client us", "1.5 times"),
    Row("the next 200,000, s", "calls", "long s"),
    Row("  the host's processor time, s", "calls", "long host s"),
    Row("  the client's processor time for one call, us", "calls", "long client us", "1.5 times"),
    Row("peak memory with an array of 50 MB, MB", "array", "MB", "2 times"),
    Row("  in the client, MB", "array", "client MB"),
]


def measure(work: str, module: str, scale: float, command: List[str]) -> Figures:
    def children() -> float:
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    path = os.pathsep.join(filter(None, [str(CLIENT), os.environ.get("PYTHONPATH")]))
    began, before = time.perf_counter(), children()
    said = subprocess.run([sys.executable, __file__, "--as-program", work, module, str(scale)], check=True,
                          env=dict(os.environ, HOLDFAST_COMMAND=shlex.join(command), PYTHONPATH=path),
                          stdout=subprocess.PIPE).stdout
    return {"program s": time.perf_counter() - began, "program processor s": children() - before, **json.loads(said)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--quick", action="store_true", help="only checks that it runs")
    parser.add_argument("--only", action="append", choices=WORKS, help="repeatable")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("command", nargs="+")
    options = parser.parse_args()
    rounds, scale = (1, 0.1) if options.quick else (options.rounds, 1.0)
    print("Python %s, median of %d programs%s" % (sys.version.split()[0], rounds,
                                                   "; too short to say anything" if options.quick else ""))
    print("%-48s %10s %10s %8s  %s" % ("", "Holdfast", "CPython", "times", "target"))
    for work in options.only or WORKS:
        if work == "array" and importlib.util.find_spec("numpy") is None:
            print("the array is left out: install numpy")
            continue
        pairs = [[measure(work, module, scale, options.command) for module in MODULES] for _ in range(rounds)]
        for row in [row for row in ROWS if row.work == work]:
            figures = [(ours[row.figure], theirs[row.figure]) for ours, theirs in pairs]
            times = statistics.median(ours / theirs if theirs else float("inf") for ours, theirs in figures)
            print("%-48s %10.4g %10.4g %8.2f  %s"
                  % (row.title, *map(statistics.median, zip(*figures)), times, row.target), flush=True)


if __name__ == "__main__":
    if sys.argv[1:2] == ["--as-program"]:
        print(json.dumps(WORKS[sys.argv[2]](importlib.import_module(sys.argv[3]).Manager, float(sys.argv[4]))))
    else:
        main()
