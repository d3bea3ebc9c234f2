"""A client reads the same key as its host, wherever it has it from."""
import asyncio
import os
import pathlib
import tempfile
import unittest
from unittest import mock

import holdfast
from holdfast import aio, manager, worker

from .host import HOST, KEY

KEYS = {
    b"\xef\xbb\xbf a key\t\r\n\n": b"a key",
    "\u2003key\u3000".encode(): b"key",
    "\u00a0key\u202f\n".encode(): "\u00a0key\u202f".encode(),
    b" \xff\xfe ": b" \xff\xfe ",
    b"\n\xff\r\n": b"\n\xff",
    b"\xff\n\n": b"\xff\n",
    b"\xff\r": b"\xff\r",
    b" a\x00b \n": b" a\x00b ",
}


def connect_both(address: object, key: bytes) -> None:
    async def connect() -> None:
        async with aio.Manager(address, key):
            pass
    holdfast.Manager(address, key).shutdown()
    asyncio.run(connect())


class KeysTest(unittest.TestCase):
    def test_arguments_variables_and_files_follow_the_rule_of_the_host(self) -> None:
        with tempfile.TemporaryDirectory() as directory, mock.patch.dict(os.environ):
            file = pathlib.Path(directory, "data", "authkey")
            file.parent.mkdir()
            self.addCleanup(os.chdir, os.getcwd())
            os.chdir(directory)
            for given, key in KEYS.items():
                file.write_bytes(given)
                os.environ.pop("HOLDFAST_AUTHKEY", None)
                self.assertEqual([key] * 3, [manager.key_of(given), manager.key_of(None), worker.key_of(None)])
                if b"\0" not in given:
                    file.unlink()
                    os.environ["HOLDFAST_AUTHKEY"] = os.fsdecode(given)
                    self.assertEqual([key] * 2, [manager.key_of(None), worker.key_of(None)])

    def test_what_an_editor_has_added_does_not_count(self) -> None:
        connect_both(HOST, b"\xef\xbb\xbf" + KEY + b" \r\n")
