"""The Python side of ChangeReportTest."""
import importlib
import pathlib
import sys

import holdfast
from holdfast.actors.worker import classes_of

releases = [classes_of(importlib.import_module("release%d" % each).__name__) for each in range(3)]


def kits(accepted: str) -> None:
    """Writes the report of each case into a file."""
    for first, second, third in zip(*releases, strict=True):
        kit = holdfast.ActorKit(first, 1)
        for key in 1, 2:
            kit.other(first, key).fill(15 * key)
        report = kit.restart(second).preflight(third, accept=[accepted])
        pathlib.Path(first._type).write_text("%s\n%d %d" % (report, report.problems, report.warnings))
    print("DONE", flush=True)


def workers(address: str) -> None:
    """Runs each release that a line of its input names, in place of the one before."""
    running = []
    for line in sys.stdin:
        running.append(holdfast.Manager(address))
        running[-1].run_actors(*releases[int(line)])
        if running[1:]:
            running.pop(0).shutdown()
        print("DONE", flush=True)
