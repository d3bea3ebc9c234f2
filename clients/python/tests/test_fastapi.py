"""The FastAPI service of docs/python.md, its tests, and the fixtures that these use."""
import http.client
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import tomllib
import unittest

import holdfast

from .host import PACKAGES
from .marks import needs, release

OTHERS = os.environ.get("HOLDFAST_TEST_PACKAGES", "")
GUIDE = pathlib.Path(PACKAGES).parents[1] / "docs" / "python.md"
MORE_TESTS = """
import asyncio
import holdfast
import pytest

seen = []

class Tally(holdfast.Actor, type="tally"):
    count: int = 0

    def add(self):
        self.count += 1
        return self.count

@pytest.mark.parametrize("leaves", ["objects", "workers", "actors", "actors", "no manager", "nothing"])
def test_nothing_is_left(holdfast_manager, leaves):
    m = holdfast_manager
    seen.append(m)
    assert [each["name"] for each in m.host.list()["objects"]] == ["workers"]
    assert not m.find("workers").offered()["workers"]
    if leaves == "objects":
        m.named("lock").Lock().acquire()
        for number in range(1_001):
            m.named("space-%d" % number).Namespace()
    elif leaves == "workers":
        assert seen[0] is m
        with m.Pool(1) as pool:
            assert pool.apply(abs, [-1]) == 1
    elif leaves == "actors":
        assert m.actor(Tally, 1).add() == 1
    elif leaves == "no manager":
        m.shutdown()

def test_code_that_connects_by_itself_finds_the_actors(holdfast_address):
    with holdfast.Manager(holdfast_address) as m:
        assert m.actor("tally", 1).add() == 1

def test_so_does_code_for_asyncio(holdfast_manager, holdfast_address):
    async def add():
        async with holdfast.aio.Manager(holdfast_address) as m:
            return await m.actor("tally", 1).add(), await m.actor(Tally, 1).add()
    assert (asyncio.run(add()), holdfast_manager.actor(Tally, 1).add()) == ((1, 2), 3)
"""


@release
@needs("fastapi", "uvicorn", "httpx", "pytest")
class FastApiTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.environment = dict(os.environ, PYTHONPATH=os.pathsep.join((PACKAGES, OTHERS)))
        for name, code in re.findall(r"(?ms)^```py\n# (\S+)\n(.*?)^```", GUIDE.read_text(encoding="utf-8")):
            (self.directory / name).write_text(code, encoding="utf-8")

    def test_each_test_has_an_empty_host(self) -> None:
        (self.directory / "test_more.py").write_text(MORE_TESTS)
        project = tomllib.loads(pathlib.Path(PACKAGES, "pyproject.toml").read_text())["project"]
        plugin = project["entry-points"]["pytest11"]["holdfast"]
        said = subprocess.run([sys.executable, "-m", "pytest", "-p", plugin], cwd=self.directory, env=self.environment,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=400)
        self.assertEqual((0, True), (said.returncode, " 10 passed" in said.stdout), said.stdout)

    def test_the_processes_of_a_server_share_their_objects(self) -> None:
        command = [sys.executable, "-m", "uvicorn", "shop:app", "--workers", "2", "--port", "0", "--no-access-log",
                   "--timeout-worker-healthcheck", "120"]
        with holdfast.Manager() as m, subprocess.Popen(
                command, cwd=self.directory, stderr=subprocess.PIPE, text=True,
                env=dict(self.environment, SHOP_HOST="%s:%d" % m.address, HOLDFAST_AUTHKEY=m._host.key.decode()),
        ) as server:
            try:
                log = ""
                while log.count("startup complete") < 2:
                    line = server.stderr.readline() if server.stderr else ""
                    self.assertTrue(line and "ERROR" not in line, log + line)
                    log += line
                port = int(re.findall(r"http://127.0.0.1:(\d+)", log)[0])
                self.assertEqual(list(range(1, 11)), [order(server, port) for _ in range(10)])
                self.assertEqual(10 * ["ann"], m.find("orders").drain())
            finally:
                server.terminate()
                server.communicate()


def order(server: "subprocess.Popen[str]", port: int) -> int:
    while server.poll() is None:
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=120)
        try:
            connection.request("POST", "/orders/ann")
            return int(connection.getresponse().read())
        except ConnectionRefusedError:
            pass  # it listens only after its last line in the log
        finally:
            connection.close()
    raise AssertionError("the server has ended")
