"""The modules of the package depend on each other in one direction, and those that were released stay."""
import ast
import graphlib
import importlib
import importlib.util
import os
import pathlib
import pickle
import shutil
import subprocess
import sys
import tempfile
import unittest
from typing import Iterator

import holdfast

from .host import PACKAGES

ROOT = pathlib.Path(PACKAGES, "holdfast")
FILES = {".".join(file.relative_to(PACKAGES).with_suffix("").parts).removesuffix(".__init__"): file
         for file in ROOT.rglob("*.py")}
RELEASED = {"actor_kit": "ActorKit", "actor_links": "BridgeLink", "actor_names": "actor_at", "actor_state": "restore",
            "actor_proxies": "returned", "actor_turns": "run", "actor_worker": "of_module", "actors": "Actor",
            "worker": "attach"}


def named_by(file: pathlib.Path) -> Iterator[str]:
    """Also what a function imports, by a statement or by a text, and what only type checkers see."""
    package = ".".join(file.relative_to(PACKAGES).parent.parts)
    for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom):
            base = importlib.util.resolve_name("." * node.level + (node.module or ""), package)
            yield from (name if (name := base + "." + each.name) in FILES else base for each in node.names)
        elif isinstance(node, ast.Import):
            yield from (each.name for each in node.names)
        elif isinstance(node, ast.Call) and ast.unparse(node.func).endswith("import_module"):
            yield from (each.value for each in ast.walk(node) if isinstance(each, ast.Constant))


def imported_by(module: str) -> Iterator[str]:
    """Whoever imports a module of another package runs that package's __init__.py, too."""
    for name in FILES.keys() & named_by(FILES[module]):
        yield name
        package = name.rpartition(".")[0]
        if package and not (module + ".").startswith(package + "."):
            yield package


class ImportsTest(unittest.TestCase):
    def test_there_is_no_cycle(self) -> None:
        imports = {module: set(imported_by(module)) for module in FILES}
        order = list(graphlib.TopologicalSorter(imports).static_order())  # raises CycleError, which names the files
        self.assertLess(order.index("holdfast.workers"), order.index("holdfast.actors.worker"))
        self.assertLess(order.index("holdfast.actors.worker"), order.index("holdfast.worker"))

    def test_workers_need_nothing_else_of_the_package(self) -> None:
        needed = {name for module in FILES if module.startswith("holdfast.workers") for name in imported_by(module)}
        self.assertEqual({"workers"}, {name.split(".")[1] for name in needed})

    def test_released_names_stay(self) -> None:
        for module, name in RELEASED.items():
            self.assertTrue(callable(getattr(importlib.import_module("holdfast." + module), name)))
        self.assertIn(b"choldfast.actors\nMessage\n", pickle.dumps(holdfast.Message, 0))
        for name in b"initialized", b"counted", b"sent", b"sent_in_parts", b"part":
            pickled = b"choldfast_worker\n%s\n" % name
            self.assertIn(pickled, pickle.dumps(pickle.loads(pickled + b"."), 0))

    def test_the_worker_runs_as_a_module_and_as_a_copy(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            def said(*arguments: str, path: str = "") -> str:
                return subprocess.run([sys.executable, "-S", *arguments, "--help"], cwd=directory, text=True,
                                      env=dict(os.environ, PYTHONPATH=path), stdout=subprocess.PIPE,
                                      stderr=subprocess.STDOUT).stdout
            self.assertIn("--processes", said("-m", "holdfast.worker", path=PACKAGES))
            shutil.copy(ROOT / "worker.py", directory)
            self.assertIn("--processes", said("worker.py", path=PACKAGES))
            self.assertIn("copy that folder", said("worker.py"))
            shutil.copytree(ROOT / "workers", pathlib.Path(directory, "workers"))
            self.assertIn("--processes", said("worker.py"))
