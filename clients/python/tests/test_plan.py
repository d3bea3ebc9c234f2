"""No mark makes a test run nowhere."""
import pathlib
import re
import sys
import unittest
from unittest import mock

from .host import PACKAGES
from .marks import also_with, needs, release
from .plan import places_of

USUAL = ("ci", ())


class PlanTest(unittest.TestCase):
    def test_a_mark_means_the_same_on_a_test_a_class_and_a_module(self) -> None:
        for marks, places in (
                ([], [USUAL]), ([release], [("release", ())]), ([needs("a")], [("ci", ("a",))]),
                ([release, needs("a"), needs("b")], [("release", ("a", "b"))]),
                ([also_with("a")], [USUAL, ("release", ("a",))])):
            for owner in "test", "class", "module":
                class Sample(unittest.TestCase):
                    def test(self) -> None:
                        pass

                with self.subTest(owner, marks=marks), mock.patch.dict(globals()):
                    for mark in marks:
                        mark({"test": Sample.test, "class": Sample, "module": sys.modules[__name__]}[owner])
                    self.assertEqual(places, list(places_of(Sample("test"))))

    def test_a_java_test_runs_the_module_that_is_left_to_it(self) -> None:
        left = [(file.stem, name) for file in pathlib.Path(PACKAGES, "tests").glob("test_*.py")
                for name in re.findall(r'run_by\("(\w+)"\)', file.read_text(encoding="utf-8"))]
        self.assertTrue(left)
        for module, name in left:
            java, = pathlib.Path(PACKAGES, "../../src/test/java").rglob(name + ".java")
            self.assertTrue('"tests.%s"' % module in java.read_text(encoding="utf-8"), (module, name))
