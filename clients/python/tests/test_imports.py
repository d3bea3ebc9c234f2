"""The modules of the package depend on each other in one direction."""
import ast
import graphlib
import pathlib
import unittest
from typing import Iterator

from .host import PACKAGES


def imported_by(file: pathlib.Path) -> Iterator[str]:
    """Also what a function imports, and what only type checkers see."""
    for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.level:
            yield from [node.module] if node.module else (each.name for each in node.names)


class ImportsTest(unittest.TestCase):
    def test_there_is_no_cycle(self) -> None:
        imports = {file.stem: set(imported_by(file)) for file in pathlib.Path(PACKAGES, "holdfast").glob("*.py")}
        order = list(graphlib.TopologicalSorter(imports).static_order())  # raises CycleError, which names the files
        self.assertLess(order.index("sync"), order.index("manager"))
