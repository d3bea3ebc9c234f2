"""The command line of worker.py: files of options, and the address of a bridge."""
import os
import pathlib
import socket
import sys
import tempfile
import unittest

import holdfast
from holdfast import workers

from .host import PACKAGES, starts_hosts
from .programs import LATEST_S
from .test_bridge_workers import running

CASES = pathlib.Path(PACKAGES).parents[1] / "src/test/resources/option-files.txt"
SHOP = """
import holdfast

class Shop(holdfast.Actor, type="shop"):
    def greet(self) -> str:
        return "hello"
"""


class WorkerOptionsTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(directory.name)
        self.file = pathlib.Path("options")

    def test_a_file_has_the_same_words_as_for_the_command(self) -> None:
        pathlib.Path("ann").touch()
        for case in CASES.read_text().splitlines()[1:]:
            content, words = (part.strip() for part in case.replace("<tab>", "\t").split("|"))
            for encoding in "utf-8", "utf-8-sig", "utf-16":
                self.file.write_text(content + "\r\n@options", encoding)
                self.assertEqual(words, " ".join(workers.with_option_files(["@options"])))

    def test_a_path_that_exists_with_its_backslashes_as_escapes_is_refused(self) -> None:
        pathlib.Path("ann").touch()
        self.file.write_text(r'--trust "a\156n"')
        self.assertRaisesRegex(ValueError, "'ann' exists.*rename that file", workers.with_option_files, ["@options"])

    def test_a_missing_or_endless_file_is_named(self) -> None:
        self.assertRaisesRegex(OSError, "options", workers.with_option_files, ["@options"])
        self.file.write_bytes(bytes(17 << 20))
        self.assertRaisesRegex(ValueError, "'options' has more than", workers.with_option_files, ["@options"])

    def test_a_word_in_another_encoding_is_refused_but_a_comment_is_not(self) -> None:
        self.file.write_text("--processes 1 # pr\u00fcfen\r\n", "cp1252")
        self.assertEqual(["--processes", "1"], workers.with_option_files(["@options"]))
        self.file.write_text("# pr\u00fcfen\n--name gr\u00fcn", "cp1252")
        self.assertRaisesRegex(ValueError, "'@options': line 2: .* not in UTF-8.*; save the text as UTF-8$",
                               workers.with_option_files, ["@options"])

    @starts_hosts
    def test_actors_run_at_the_address_of_a_bridge(self) -> None:
        pathlib.Path("shop.py").write_text(SHOP)
        with holdfast.Manager() as m:
            self.file.write_text("--at %s --processes 1" % m._host.bridge)
            with running([sys.executable, "-m", "holdfast.worker", "shop", "@options"], pathlib.Path.cwd(),
                         HOLDFAST_AUTHKEY=m._host.key.decode()) as worker:
                self.assertNotIn("Traceback", worker.until("READY"))
                self.assertEqual("hello", m.actor("shop", 1).greet())

    def test_a_bridge_may_start_after_its_worker(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as listener:
            listener.settimeout(LATEST_S)
            found = workers.watch_for_bridge("127.0.0.1:%d" % listener.getsockname()[1])
            listener.accept()[0].close()
            with listener.accept()[0] as connection:
                connection.sendall(b'\0\0\0\x0f{"type":"pong"}')
                self.assertTrue(found.wait(LATEST_S))
