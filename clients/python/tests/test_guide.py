"""The programs in docs/python.md and docs/queues.md print what these say."""
import contextlib
import io
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import holdfast

from .host import HOST, KEY, PACKAGES

DOCS = pathlib.Path(__file__).resolve().parents[3] / "docs"


class GuideTest(unittest.TestCase):
    def test_the_guide(self):
        self.run_programs(DOCS / "python.md", 10)

    def test_the_page_about_queues(self):
        try:
            self.run_programs(DOCS / "queues.md", 7)
        finally:
            with holdfast.Manager(HOST, authkey=KEY) as m:  # another Python may be next
                for name in ("mails", "orders", "urgent", "plans", "news", "mail-server"):
                    m.find(name).drop()

    def run_programs(self, page, least):
        text = page.read_text(encoding="utf-8")
        text = re.sub(r"(?ms)^## Consumers\n.*?(?=^## )", "", text)  # they run until SIGTERM, in ConsumersPageIT
        programs = re.findall(r"^```python\n(.*?)^```", text, re.M | re.S)
        self.assertGreater(len(programs), least)
        names = {"__name__": "__main__"}
        before = os.getcwd()
        with tempfile.TemporaryDirectory() as directory:
            os.mkdir(os.path.join(directory, "data"))
            with open(os.path.join(directory, "data", "authkey"), "wb") as file:
                file.write(KEY + b"\n")
            os.chdir(directory)
            try:
                for program in programs:
                    if "Manager()" in program and not os.environ.get("HOLDFAST_COMMAND"):
                        continue  # nothing can start a host here
                    said = io.StringIO()
                    with contextlib.redirect_stdout(said):
                        exec(compile(program.replace("127.0.0.1:7870", HOST), str(page), "exec"), names)
                    expected = re.findall(r"^ *print\(.*\) +# (.*)", program, re.M)
                    self.assertEqual(expected, said.getvalue().splitlines(), program)
            finally:
                os.chdir(before)
                if "m" in names:
                    names["m"].shutdown()

    def test_the_example(self):
        example = DOCS.parent / "examples" / "python-client"
        with tempfile.TemporaryDirectory() as directory:
            key = pathlib.Path(directory, "authkey")
            key.write_bytes(KEY)
            said = subprocess.run([sys.executable, str(example / "seats.py"), HOST, str(key)], stdout=subprocess.PIPE,
                                  check=True, timeout=60, env=dict(os.environ, PYTHONPATH=PACKAGES)).stdout.decode()
        self.assertIn("# " + said.strip(), (example / "README.md").read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
