"""Clients of 0.5 and 0.6 get the answers and cursors that their own hosts gave."""
import os
import pathlib
import subprocess
import sys

from .host import PACKAGES, starts_hosts
from .programs import LATEST_S
from .test_shown_results import HttpCase

RELEASED = pathlib.Path(PACKAGES, "../../src/test/released").resolve()


@starts_hosts
class ReleasedReadsTest(HttpCase):
    def test_released_clients_read_what_they_did(self) -> None:
        for commit, minor in ("124251ae", "5"), ("7164afd0", "6"):
            with self.subTest(commit):
                release = pathlib.Path(self.directory, commit)
                release.mkdir()
                subprocess.run(["tar", "-xzf", RELEASED / commit / "files.tar.gz", "-C", release,
                                "./clients/python/holdfast"], check=True)
                said = subprocess.check_output(
                    [sys.executable, RELEASED / "odd/reads/reads.py", self.at["bridge"], minor], text=True,
                    env=dict(os.environ, HOLDFAST_AUTHKEY=self.key, PYTHONPATH=str(release / "clients/python")),
                    timeout=LATEST_S)
                self.assertEqual((RELEASED / f"odd/reads/{commit}.txt").read_text().splitlines(), said.splitlines())
