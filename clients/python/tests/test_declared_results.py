"""The actors in the folder results return more than they declare, and pass each form of plain JSON in a model."""
import os
import pathlib
import re
import runpy
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

import holdfast
from holdfast import actor_names
from holdfast.private import command

from .host import PACKAGES, PYTHONPATH, real_processes, starts_hosts
from .marks import needs
from .programs import LATEST_S

PROGRAMS = pathlib.Path(__file__).with_name("results")
LIBRARY = pathlib.Path(PACKAGES).parents[1] / "target/holdfast-run.jar"


def answers_in(text: str) -> dict[str, str]:
    return dict(line.split(" ", 1) for line in text.splitlines())


EXPECTED = answers_in((PROGRAMS / "answers.txt").read_text())


@starts_hosts
@needs("pydantic")
class DeclaredResultsTest(unittest.TestCase):
    maxDiff = None

    @real_processes()
    def test_undeclared_fields_stay_hidden_and_the_log_names_each_once(self) -> None:
        with tempfile.TemporaryDirectory() as classes:
            subprocess.run(["javac", "-proc:none", "-cp", LIBRARY, "-d", classes, PROGRAMS / "Till.java"], check=True)
            ended = subprocess.run([sys.executable, "-B", PROGRAMS / "play.py", classes, *command()],
                                   env=dict(os.environ, PYTHONPATH=PYTHONPATH),
                                   capture_output=True, text=True, timeout=LATEST_S)
        self.assertEqual(0, ended.returncode, ended.stderr)
        self.assertEqual(EXPECTED, answers_in(ended.stdout))
        self.assertNotRegex(ended.stderr, "Private|hunter2")
        self.assertEqual(["city", "street", "club", "insurer"],
                         re.findall("loses the field '(.*?)'", ended.stderr))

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
                    self.assertEqual(EXPECTED["search/" + path + operator], '["%s"]' % found.key)
