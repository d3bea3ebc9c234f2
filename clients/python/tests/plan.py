"""Prints what the marks select: a line of JSON for each process that PythonClientIT has to start.

    python -m tests.plan ci|release 3.13 3.12 3.9     the installed Pythons, the newest first
"""
import importlib
import json
import pathlib
import sys
import unittest
from types import ModuleType
from typing import Iterator, NamedTuple, Sequence

from .marks import marks_of


class Place(NamedTuple):
    build: str
    python: str
    packages: tuple[str, ...]


def modules() -> Iterator[ModuleType]:
    for file in sorted(pathlib.Path(__file__).parent.glob("test_*.py")):
        yield importlib.import_module("tests." + file.stem)


def tests_in(module: ModuleType) -> list[unittest.TestCase]:
    return [test for of_class in unittest.defaultTestLoader.loadTestsFromModule(module) for test in of_class]


def places_of(test: unittest.TestCase, pythons: Sequence[str]) -> Iterator[Place]:
    marks = marks_of(test)
    if "run_by" in marks:
        return
    packages, others = marks.get("needs", ()), marks.get("also_on", ())
    if packages and others:
        raise ValueError("%s has needs and also_on, but only one Python gets packages; remove a mark" % test.id())
    yield Place("release" if "release" in marks else "ci", pythons[0], packages)
    if "also_with" in marks:
        yield Place("release", pythons[0], packages + marks["also_with"])
    for python in pythons[1:]:
        if python in others or "all" in others or "oldest" in others and python == pythons[-1]:
            yield Place("release", python, ())


def main(build: str, *pythons: str) -> None:
    for module in modules():
        selected: dict[Place, list[str]] = {}
        for test in tests_in(module):
            for place in places_of(test, pythons):
                if place.build == build:
                    selected.setdefault(place, []).append(test.id())
        for place, tests in selected.items():
            print(json.dumps(dict(module=module.__name__, python=place.python, packages=place.packages, tests=tests)))


if __name__ == "__main__":
    main(*sys.argv[1:])
