"""The programs of src/test/released/odd/results get the answers that the releases gave."""
import os
import pathlib
import re
import runpy
import subprocess
import sys
import unittest
from unittest import mock

import holdfast
from holdfast import actor_names
from holdfast.private import command

from .host import PACKAGES, PYTHONPATH, real_processes, starts_hosts
from .marks import needs
from .programs import LATEST_S

PROGRAMS = pathlib.Path(PACKAGES).parents[1] / "src/test/released/odd/results"


def answers_in(text: str) -> dict[str, str]:
    return dict(line.split(" ", 1) for line in text.splitlines())


OF_0_5, OF_0_6 = (answers_in((PROGRAMS / name).read_text()) for name in ("124251ae.txt", "7164afd0.txt"))
# Version 0.5 showed computed fields only if the method returned a dump of its model.
COMPUTED = {"shop/1/invoice": '{"lines": [{"cents": 250, "withTax": 300}], "total": 250}'}


@starts_hosts
@needs("pydantic")
class OddResultsTest(unittest.TestCase):
    maxDiff = None

    @real_processes()
    def play(self, as_in_0_5: list[str]) -> str:
        """All other answers must be those of 0.6. @return the log"""
        ended = subprocess.run([sys.executable, "-B", PROGRAMS / "play.py", PROGRAMS / "till.jar", *command()],
                               env=dict(os.environ, PYTHONPATH=PYTHONPATH),
                               capture_output=True, text=True, timeout=LATEST_S)
        self.assertEqual(0, ended.returncode, ended.stderr)
        self.assertEqual({**OF_0_6, **{name: OF_0_5[name] for name in as_in_0_5}, **COMPUTED}, answers_in(ended.stdout))
        self.assertNotRegex(ended.stderr, "Private|hunter2")
        return ended.stderr

    def test_undeclared_fields_stay_hidden_and_the_log_names_each_once(self) -> None:
        log = self.play([name for name in OF_0_5 if name.startswith(("search/", "shop/1/dump"))])
        self.assertEqual(["holder", "city", "street", "club", "insurer"], re.findall("loses the field '(.*?)'", log))

    @mock.patch.dict(actor_names.defined)  # or later private hosts would run these
    def test_the_kit_finds_the_same_actors(self) -> None:
        shop = runpy.run_path(str(PROGRAMS / "shop.py"))
        kit = holdfast.ActorKit(shop["Customer"], 1)
        for number in 1, 2:
            kit.other(shop["Customer"], number).fill(number)
        for path, value in shop["SEARCHES"].items():
            for operator in "=", "!=":
                with self.subTest(path + operator):
                    (found,) = holdfast.search(kit, shop["Customer"], [(path, operator, value)])
                    self.assertEqual(OF_0_5["search/" + path + operator], '["%s"]' % found.key)
