"""Runs the cases of values on one host and one worker. The README says how."""
from __future__ import annotations

import argparse
import gc
import importlib
import json
import multiprocessing
import os
import re
import shutil
import subprocess
import sys
import threading
import traceback
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import holdfast
import singles
import sources
import table
from checks import Batch
from listeners import KEY, TIMEOUT_S, Frames, Listeners
from openapi import OpenApi
from outcomes import Outcomes

LANGUAGES = ("java", "python")
THREADS = 8


def work(pipe: Any, classes: list[Any], log: Any) -> None:
    os.dup2(log.fileno(), 2)
    with holdfast.Manager(pipe.recv(), patience=TIMEOUT_S) as manager:
        manager.run_actors(*classes)
        pipe.send("attached")
        multiprocessing.parent_process().join()


class Run(ExitStack):
    """Owns the processes."""

    def __init__(self, options: argparse.Namespace) -> None:
        super().__init__()
        self.options, self.directory = options, options.directory.resolve()
        self.outcomes = Outcomes(options.record)
        self.is_chosen = re.compile(options.cases).search
        self.batches = [cases for cases in table.batches() if any(self.is_chosen(case.name) for case in cases)]
        self.types = {cases[0].actor_type for cases in self.batches} | {each + "_singles" for each in LANGUAGES}
        self.local = threading.local()
        for name in ("data", "classes"):
            shutil.rmtree(self.directory / name, ignore_errors=True)
        (self.directory / "classes").mkdir(parents=True)
        self.log = self.enter_context(open(self.directory / "log.txt", "w"))

    def java(self, *arguments: str) -> subprocess.Popen[str]:
        process = self.enter_context(subprocess.Popen(
            [*self.options.java, *arguments], cwd=self.directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            stderr=self.log, text=True))
        self.callback(process.kill)
        return process

    def ready(self, process: Any) -> dict[str, str]:
        for line in process.stdout:
            if line.startswith("READY "):
                return json.loads(line.removeprefix("READY "))
        sys.exit(f"a process has ended before it was ready; see {self.log.name}")

    def ask(self, **request: Any) -> Any:
        answer = Frames(self.addresses["callers"]).ask(**request)
        assert "error" not in answer, answer
        return answer

    def start(self) -> None:
        for language, file, generate in (("java", "Cases.java", sources.java), ("python", "cases.py", sources.python)):
            (self.directory / file).write_text(generate(
                [cases for cases in self.batches if cases[0].language == language], self.outcomes.label,
                singles.source(language, self.options.record)))
        callers = self.java("io.holdfast.contract.ValueCallers")
        sys.path.insert(0, str(self.directory))
        self.classes = importlib.import_module("cases")
        gc.freeze()
        gc.enable()
        pipe, its_pipe = multiprocessing.Pipe()
        worker = multiprocessing.get_context("fork").Process(target=work, args=(
            its_pipe, [getattr(self.classes, each) for each in sorted(self.types) if "python" in each], self.log))
        worker.start()
        its_pipe.close()
        self.callback(worker.kill)
        self.addresses = self.ready(callers)
        if not self.options.record:
            (self.directory / "export.jsonl").write_text(self.outcomes.export(self.types), "utf-8")
            self.ask(shell=["journal", "import", "export.jsonl"])
        self.addresses.update(self.ask(host=[each for each in sorted(self.types) if "java" in each]))
        pipe.send(self.addresses["bridge"])
        assert pipe.poll(TIMEOUT_S) and pipe.recv(), f"the worker has not attached; see {self.log.name}"

    def check(self) -> None:
        with holdfast.Manager(self.addresses["bridge"]) as manager, ThreadPoolExecutor(THREADS) as threads:
            host = Listeners(self.addresses, manager, self.classes)
            document = host.http("/api/openapi.json")
            assert not document.error, document.error
            (self.directory / "openapi.json").write_text(json.dumps(document.value))
            api = OpenApi(document.value)
            of_log = [singles.Singles(language, host, api, self.outcomes).check() for language in LANGUAGES
                      if self.is_chosen(language + "/singles")]
            list(threads.map(lambda cases: self.check_batch(cases, manager, api), self.batches))
        for check in of_log:
            check(Path(self.log.name))

    def check_batch(self, cases: list[table.Case], manager: holdfast.Manager, api: OpenApi) -> None:
        if not hasattr(self.local, "host"):
            self.local.host = Listeners(self.addresses, manager, self.classes)
        batch = Batch([case for case in cases if self.is_chosen(case.name)], self.local.host, api, self.outcomes)
        try:
            batch.old_keys(cases)
            batch.check()
        except (LookupError, TypeError, ValueError, AttributeError):  # the other batches still have their say
            self.outcomes.expect(cases[0].name, "the batch ends", "any", batch.type, "answers in the documented form",
                                 traceback.format_exc())

    def record(self) -> None:
        export = self.directory / "export.jsonl"
        export.unlink(missing_ok=True)
        self.ask(shell=["journal", "export", "--at", self.addresses["bridge"], "--without-sessions", export.name])
        self.outcomes.save(export.read_text("utf-8"), self.types)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cases", default="", help="a regular expression for names such as java/list/set/decimal")
    parser.add_argument("--record", action="store_true", help="replace the recording with this host's answers")
    parser.add_argument("--directory", type=Path, default=Path("target/value-cases"))
    parser.add_argument("java", nargs=argparse.REMAINDER, help="the command java, with an absolute class path")
    options = parser.parse_args()
    os.environ["HOLDFAST_AUTHKEY"] = KEY
    gc.disable()  # until the generated classes exist
    with Run(options) as run:
        run.start()
        run.check()
        if options.record:
            run.record()
    print(run.outcomes.report(run.directory / "failures.txt"))
    if not run.outcomes.passed:
        sys.exit("no check has passed; select cases by names such as java/list/set/decimal")
    sys.exit(bool(run.outcomes.failures) and not options.record)


if __name__ == "__main__":
    main()
