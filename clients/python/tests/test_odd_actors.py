"""The actors of src/test/released/odd/python answer and store as they did in the releases, whose data they read."""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from typing import Any

import holdfast
from holdfast.private import command

from .host import PACKAGES, starts_hosts
from .programs import LATEST_S

TABLE = pathlib.Path(PACKAGES).parents[1] / "src/test/released/odd/python"
KEY = "the-key-of-the-odd-actors"
OF_0_3, OF_0_4 = (json.loads((TABLE / name).read_text()) for name in ("2fe021ff.json", "49d6d624.json"))
# Their plain data contradicts their annotations. A strict class is refused that, because it looks like a changed type.
MISTYPED = "list_under_dict", "unfit_plain_data"


def failures(played: dict[str, Any]) -> list[bool]:
    return [each.startswith("raises ") for each in played["answers"]]


@starts_hosts
class OnReleasedData(unittest.TestCase):
    """Has a host of the present version with the data directory of a release."""

    commit: str
    modules: tuple[str, ...]
    recorded: dict[str, Any]

    @classmethod
    def setUpClass(cls) -> None:
        directory = tempfile.TemporaryDirectory()
        cls.addClassCleanup(directory.cleanup)
        subprocess.run(["tar", "-xzf", TABLE / (cls.commit + ".tar.gz"), "-C", directory.name], check=True)
        with open(os.path.join(directory.name, "log"), "w+") as log:
            host = subprocess.Popen([*command(), "serve", "--bridge", "127.0.0.1:0", "--python", "off", "--http", "off",
                                     "--data", os.path.join(directory.name, "data"), "--end-with-input"],
                                    stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True,
                                    env=dict(os.environ, HOLDFAST_AUTHKEY=KEY))
            cls.addClassCleanup(host.communicate)
            cls.addClassCleanup(host.wait)
            cls.addClassCleanup(host.terminate)
            ready = host.stdout.readline()
            assert ready.startswith("READY "), pathlib.Path(log.name).read_text()
        cls.address = json.loads(ready.removeprefix("READY "))["bridge"]
        cls.m = holdfast.Manager(cls.address, KEY.encode())
        cls.addClassCleanup(cls.m.shutdown)

    def play(self, as_in_0_3: set[str], **environment: str) -> tuple[dict[str, Any], str]:
        """@param as_in_0_3: verdicts; the others must be as in 0.4. @return what has happened, and the worker's log"""
        key = self._testMethodName
        ended = subprocess.run([sys.executable, "-B", TABLE / "play.py", self.address, key, *self.modules],
                               env=dict(os.environ, PYTHONPATH=PACKAGES, HOLDFAST_AUTHKEY=KEY, **environment),
                               capture_output=True, text=True, timeout=LATEST_S)
        self.assertEqual(0, ended.returncode, ended.stderr)
        played = json.loads(ended.stdout)
        self.assertEqual(self.recorded.keys(), played.keys(), "record the table again")
        for name, now in played.items():
            with self.subTest(name):
                if "ODD_STRICT" in environment and name in MISTYPED:
                    self.assertEqual({True}, set(failures(now)))
                    continue
                wanted = (OF_0_3 if now["verdict"] in as_in_0_3 else OF_0_4)[name]
                self.assertEqual((wanted["answers"], wanted["state"]), (now["answers"], now["state"]))
                if failures(wanted) == failures(self.recorded[name]):  # then both have stored the same changes
                    self.assertEqual(wanted["state"], now.get("recorded_state"))
                if wanted == self.recorded[name] and wanted["state"] is not None:  # and in the same form
                    self.assertEqual(repr(self.m.state(name, "recorded")), repr(self.m.state(name, key)))
        return played, ended.stderr


class OnDataOf03Test(OnReleasedData):
    commit, modules, recorded = "2fe021ff", ("actors_0_3",), OF_0_3

    def test_what_0_4_refused_runs_again_with_one_warning(self) -> None:
        played, log = self.play({"same", "warns", "repaired"})
        shown = {each["type"]: each.get("warnings") or [] for each in self.m.host.overview()["actors"]}
        self.assertEqual({name: played[name]["warnings"] for name in shown}, shown)  # it has a limited number of types
        self.assertTrue(any(shown.values()))
        for name, now in played.items():
            with self.subTest(name):
                self.assertEqual(int(now["verdict"] == "warns" or name == "list_under_dict"), len(now["warnings"]),
                                 now["warnings"])
                for warning in now["warnings"]:
                    self.assertIn("strict=True", warning)
                    self.assertEqual(1, log.count(warning))

    def test_with_the_setting_everything_is_as_in_0_3(self) -> None:
        self.play({"same", "warns", "repaired", "contradicts"}, HOLDFAST_VALUE_FORMS="0.3")


class OnDataOf04Test(OnReleasedData):
    commit, modules, recorded = "49d6d624", ("actors_0_3", "actors_0_4"), OF_0_4

    def test_what_ran_in_0_4_runs_as_it_did(self) -> None:
        played, _ = self.play({"warns", "repaired"})
        self.assertEqual(["list_under_dict"],
                         [name for name, now in played.items() if now["warnings"] and now["verdict"] != "warns"])

    def test_a_strict_class_is_refused_what_0_4_refused_whatever_the_setting_says(self) -> None:
        played, _ = self.play({"repaired"}, ODD_STRICT="1", HOLDFAST_VALUE_FORMS="0.3")
        self.assertEqual({"raises"}, {answer.split()[0] for now in played.values() if now["verdict"] == "warns"
                                      for answer in now["answers"]})
