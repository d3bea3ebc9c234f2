"""Marks say where a test runs. Without one, it runs in the continuous build.

A mark decorates a test or a class. To mark a whole module, list the marks in its variable `MARKS`. Only `plan.py`
selects by them: `python -m unittest` runs whatever you name."""
import importlib.util
import sys
import unittest
from typing import Any, NamedTuple, TypeVar

from .host import CI

T = TypeVar("T")


class Mark(NamedTuple):
    kind: str
    values: tuple[str, ...] = ()

    def __call__(self, test: T) -> T:
        marked: Any = test
        marked.MARKS = [*getattr(test, "MARKS", ()), self]
        if self.kind == "needs" and not CI and not all(map(is_installed, self.values)):
            marked = unittest.skip("it needs " + ", ".join(self.values))(marked)
        return marked


# Only .ci/release runs it. A test of a leak, a loss or a double effect never gets this mark.
release = Mark("release")


def needs(*packages: str) -> Mark:
    """It runs with these packages from PyPI. Its module must be importable without them."""
    return Mark("needs", packages)


def also_with(*packages: str) -> Mark:
    """.ci/release runs it once more, with these packages."""
    return Mark("also_with", packages)


def run_by(java_class: str) -> Mark:
    """It needs a special host or a cluster. This Java test starts that, and runs the module."""
    return Mark("run_by", (java_class,))


def is_installed(package: str) -> bool:
    return importlib.util.find_spec(package.partition("-")[0]) is not None  # as in opentelemetry-api


def marks_of(test: unittest.TestCase) -> dict[str, tuple[str, ...]]:
    """The values of each kind of mark on the test, its class and its module."""
    found: dict[str, tuple[str, ...]] = {}
    for owner in sys.modules[type(test).__module__], type(test), getattr(test, test._testMethodName):
        for kind, values in getattr(owner, "MARKS", ()):
            found[kind] = found.get(kind, ()) + values
    return found
