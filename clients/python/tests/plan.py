"""Prints what the marks select: a line of JSON for each process that PythonClientIT has to start.

    python -m tests.plan ci|release
"""
import importlib
import json
import pathlib
import sys
import unittest
from types import ModuleType
from typing import Iterator, NamedTuple

from .marks import marks_of


class Place(NamedTuple):
    build: str
    packages: tuple[str, ...]


def modules() -> Iterator[ModuleType]:
    for file in sorted(pathlib.Path(__file__).parent.glob("test_*.py")):
        yield importlib.import_module("tests." + file.stem)


def tests_in(module: ModuleType) -> list[unittest.TestCase]:
    return [test for of_class in unittest.defaultTestLoader.loadTestsFromModule(module) for test in of_class]


def places_of(test: unittest.TestCase) -> Iterator[Place]:
    marks = marks_of(test)
    if "run_by" in marks:
        return
    packages = marks.get("needs", ())
    yield Place("release" if "release" in marks else "ci", packages)
    if "also_with" in marks:
        yield Place("release", packages + marks["also_with"])


def main(build: str) -> None:
    for module in modules():
        selected: dict[Place, list[str]] = {}
        for test in tests_in(module):
            for place in places_of(test):
                if place.build == build:
                    selected.setdefault(place, []).append(test.id())
        for place, tests in selected.items():
            print(json.dumps(dict(module=module.__name__, packages=place.packages, tests=tests)))


if __name__ == "__main__":
    main(*sys.argv[1:])
