"""The actors of src/test/released/odd/python read the data of the releases, and are refused what would lose some."""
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
# Their plain data contradicts their annotations. That is refused, because it looks like a changed type.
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

    def play(self) -> dict[str, Any]:
        """The answers must be those of 0.4, or of 0.3 where 0.4 had a bug. @return what has happened"""
        key = self._testMethodName
        ended = subprocess.run([sys.executable, "-B", TABLE / "play.py", self.address, key, *self.modules],
                               env=dict(os.environ, PYTHONPATH=PACKAGES, HOLDFAST_AUTHKEY=KEY),
                               capture_output=True, text=True, timeout=LATEST_S)
        self.assertEqual(0, ended.returncode, ended.stderr)
        played = json.loads(ended.stdout)
        self.assertEqual(self.recorded.keys(), played.keys(), "record the table again")
        for name, now in played.items():
            with self.subTest(name):
                if name in MISTYPED:
                    self.assertEqual({True}, set(failures(now)))
                    continue
                wanted = (OF_0_3 if now["verdict"] == "repaired" else OF_0_4)[name]
                self.assertEqual((wanted["answers"], wanted["state"]), (now["answers"], now["state"]))
                if failures(wanted) == failures(self.recorded[name]):  # then both have stored the same changes
                    self.assertEqual(wanted["state"], now.get("recorded_state"))
                if wanted == self.recorded[name] and wanted["state"] is not None:  # and in the same form
                    self.assertEqual(repr(self.m.state(name, "recorded")), repr(self.m.state(name, key)))
        return played


class OnDataOf03Test(OnReleasedData):
    commit, modules, recorded = "2fe021ff", ("actors_0_3",), OF_0_3

    def test_the_stored_states_are_read(self) -> None:
        self.play()


class OnDataOf04Test(OnReleasedData):
    commit, modules, recorded = "49d6d624", ("actors_0_3", "actors_0_4"), OF_0_4

    def test_the_stored_states_are_read_and_what_would_lose_data_is_refused(self) -> None:
        played = self.play()
        self.assertEqual({"raises"}, {answer.split()[0] for now in played.values() if now["verdict"] == "warns"
                                      for answer in now["answers"]})
