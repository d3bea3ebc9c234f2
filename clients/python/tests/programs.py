"""Runs a program in a Python of its own, for what concerns a whole process."""
import os
import pathlib
import subprocess
import sys
import tempfile
import textwrap

from .host import PYTHONPATH

LATEST_S = 120


def said_by(program: str, *arguments: object) -> str:
    """All its output, warnings too. It has a process group of its own, as at a terminal."""
    with tempfile.TemporaryDirectory() as directory:
        file = pathlib.Path(directory, "program.py")
        file.write_text(textwrap.dedent(program), encoding="utf-8")
        return subprocess.run(
            [sys.executable, "-u", "-W", "always::DeprecationWarning", str(file), *map(str, arguments)],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=LATEST_S, text=True, start_new_session=True,
            env=dict(os.environ, PYTHONPATH=PYTHONPATH)).stdout.strip()
