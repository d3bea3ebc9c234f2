"""Runs worker.py, as `holdfast worker` does."""
import contextlib
import os
import pathlib
import subprocess
import sys
import tempfile
import threading
from typing import Any, Iterator

from .host import PACKAGES, PYTHONPATH
from .programs import LATEST_S


class Attached:
    """The command with its output. Its module is `shop`."""

    def __init__(self, process: Any, directory: pathlib.Path, processes: int) -> None:
        self.process, self.directory, self.processes = process, directory, processes

    def until_ready(self) -> str:
        """What it says until all of its processes have attached, which they do in any order."""
        return "".join(self.until("READY") for _ in range(self.processes))

    def until(self, text: str) -> str:
        """What it says, up to this text."""
        said = ""
        while not said.endswith(text):
            letter = self.process.stdout.read(1)
            assert letter, "it has ended before %r: %s" % (text, said)
            said += letter
        return said


@contextlib.contextmanager
def attached(host: Any, shop: str, *options: str, code: str = "shop") -> Iterator[Attached]:
    """@param host: a private one
    @param options: with --dev or --processes. For N, the command starts N processes for objects and N for functions"""
    processes = 1 if "--dev" in options else 2 * int(options[options.index("--processes") + 1])
    with tempfile.TemporaryDirectory() as directory:
        pathlib.Path(directory, "shop.py").write_text(shop)
        command = [sys.executable, os.path.join(PACKAGES, "holdfast", "worker.py"), code, "--at", host.python,
                   "--grace", "1", *options]
        environment = dict(os.environ, PYTHONPATH=PYTHONPATH, HOLDFAST_AUTHKEY=host.key.decode())
        with subprocess.Popen(command, cwd=directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, env=environment, text=True) as process:
            limit = threading.Timer(LATEST_S, process.kill)
            limit.start()
            try:
                yield Attached(process, pathlib.Path(directory), processes)
            finally:
                limit.cancel()
                process.terminate()
                process.wait()
