"""A fingerprint changes with the code of an application, and with nothing else."""
import importlib
import pathlib
import sys
import tempfile
from typing import Optional
from unittest import mock

from holdfast.actors import fingerprints

from .deployments import DeployingCase

TILL = "import holdfast, json\nfrom . import money\nclass Till(holdfast.Actor, type='till'): pass\n"
FILES = {"app/__init__.py": "", "app/till.py": TILL, "app/money.py": "from rates import CENTS\n",
         "rates.py": "CENTS = 100\n", "app/web.py": ""}


def deployed(changed: str = "") -> Optional[int]:
    with tempfile.TemporaryDirectory() as root, mock.patch.dict(sys.modules), \
            mock.patch.object(sys, "path", [root, *sys.path]):
        pathlib.Path(root, "app").mkdir()
        for name, source in FILES.items():
            pathlib.Path(root, name).write_text(source + "FIXED = True" * (name == changed))
        importlib.import_module("app.web")
        return fingerprints.fingerprint(importlib.import_module("app.till").Till)


class FingerprintTest(DeployingCase):
    def test_only_the_modules_that_the_class_imports_count(self) -> None:
        self.assertEqual(["app/__init__.py", "app/till.py", "app/money.py", "rates.py"],
                         [name for name in FILES if deployed(name) != deployed()])

    def test_beyond_the_limit_the_nearest_modules_count(self) -> None:
        with mock.patch.object(fingerprints, "_MOST_MODULES", 1):
            self.assertEqual(["app/till.py"], [name for name in FILES if deployed(name) != deployed()])

    def test_a_class_without_a_file_has_none(self) -> None:
        self.assertIsNone(fingerprints.fingerprint(self.load("class Till(holdfast.Actor, type='till'): pass").Till))

    def test_imports_are_found_in_any_layout(self) -> None:
        source = b"import a, \\\r\n b as c\ntry: import d; import e\n  from .f import (  # :)\n g)\n# import h"
        self.assertEqual(("a", "b", "d", "e", "app.f", "app.f.g"), fingerprints._imports(source, "app"))

    def test_a_lazy_module_stays_unloaded(self) -> None:
        class Lazy:
            def __getattribute__(self, name: str) -> None:
                raise ImportError("an optional package is missing")

        with mock.patch.dict(sys.modules, {"unittest.mock": Lazy()}):  # which this module imports
            self.assertIsNotNone(fingerprints.fingerprint(type("Cart", (), {"_version": 1})))
