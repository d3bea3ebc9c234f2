"""The modules of the package depend on each other in one direction, and those that were released stay."""
import ast
import graphlib
import importlib
import importlib.util
import pathlib
import pickle
import shutil
import subprocess
import sys
import tempfile
import unittest
from typing import Iterator

import holdfast

from .host import PACKAGES, starts_hosts

ROOT = pathlib.Path(PACKAGES, "holdfast")
FILES = {".".join(file.relative_to(PACKAGES).with_suffix("").parts).removesuffix(".__init__"): file
         for file in ROOT.rglob("*.py")}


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

    def test_workers_need_only_what_their_file_carries(self) -> None:
        needed = {name for module in FILES if module.startswith("holdfast.workers") for name in imported_by(module)}
        self.assertEqual({"workers", "backoff"}, {name.split(".")[1] for name in needed})
        self.assertEqual([], list(imported_by("holdfast.backoff")))

    def test_the_packages_of_actors_are_layers(self) -> None:
        parts = {module: (module + ".").split(".")[2] for module in FILES if module.startswith("holdfast.actors")}
        uses = {(part, parts[name]) for module, part in parts.items() for name in parts.keys() & imported_by(module)
                if parts[name] != part}
        self.assertEqual({("entries", "data")}, {each for each in uses if each[0] in ("data", "entries")})
        self.assertEqual({("preflight", "worker")}, {each for each in uses if each[1] in ("kit", "worker")})

    def test_pickles_find_the_public_classes_where_they_were(self) -> None:
        for module, names in (("entries", "Entries"), ("formerly", "Formerly"), ("kit", "ActorKit"),
                              ("tasks", "DoNotRetry RetryAfter TaskAttempt TaskContext")):
            for name in names.split():
                pickled = "choldfast.actors.%s\n%s\n." % (module, name)
                self.assertIs(getattr(holdfast, name), pickle.loads(pickled.encode()))

    def test_worker_py_and_its_pickles_find_their_names(self) -> None:
        self.assertTrue(callable(importlib.import_module("holdfast.actor_worker").of_module))
        self.assertIn(b"choldfast.actors\nMessage\n", pickle.dumps(holdfast.Message, 0))
        for name in b"initialized", b"counted", b"sent", b"sent_in_parts", b"part":
            pickled = b"choldfast_worker\n%s\n" % name
            self.assertIn(pickled, pickle.dumps(pickle.loads(pickled + b"."), 0))

    def test_the_worker_as_a_module_is_that_of_the_package(self) -> None:
        self.assertIs(importlib.import_module("holdfast.workers").Worker,
                      importlib.import_module("holdfast.worker").Worker)
        self.assertIn(b"--processes", subprocess.check_output([sys.executable, "-m", "holdfast.worker", "--help"],
                                                              cwd=PACKAGES))

    @starts_hosts
    def test_a_lone_copy_of_the_worker_runs_under_any_name(self) -> None:
        with tempfile.TemporaryDirectory() as directory, holdfast.Manager() as private:
            shutil.copy(ROOT / "worker.py", pathlib.Path(directory, "holdfast_worker.py"))
            pathlib.Path(directory, "workers.py").write_text("def share(among):\n    return 6 // among\n")
            pathlib.Path(directory, "key").write_bytes(private._host.key)
            alone = [sys.executable, "-E", "-S"]
            subprocess.run([*alone, "-c", "from holdfast_worker import attach"], cwd=directory, check=True)
            with subprocess.Popen([*alone, "holdfast_worker.py", "workers", "--at", private._host.python, "--processes",
                                   "1", "--authkey-file", "key", "--end-with-input"], cwd=directory,
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE) as worker:
                self.assertEqual([b"READY"] * 2, [worker.stdout.readline()[:5] for _ in range(2)])
                self.assertEqual(3, private.find("workers").call("share", [2]))
                with self.assertRaises(ZeroDivisionError) as caught:
                    private.find("workers").call("share", [0])
                self.assertIn("taker.answer(task, pickle=dumps(run()))", str(caught.exception.__cause__))
