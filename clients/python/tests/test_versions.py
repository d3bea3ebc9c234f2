"""Which hosts and which switches this client takes."""
import asyncio
import os
import subprocess
import sys
import unittest
from multiprocessing import connection, managers
from typing import Any

import holdfast
from holdfast import aio, versions

from .host import starts_hosts
from .scripted_host import KEY, ScriptedHost


class Host(ScriptedHost):
    def __init__(self, version: str) -> None:
        self.version = version
        super().__init__()

    def welcome(self, body: Any) -> Any:
        return dict(super().welcome(body), server="holdfast/" + self.version)


def connect_in_thread(address: Any) -> None:
    holdfast.Manager(address, KEY).shutdown()


def connect_with_asyncio(address: Any) -> None:
    async def connect() -> None:
        async with aio.Manager(address, KEY):
            pass
    asyncio.run(connect())


class VersionsTest(unittest.TestCase):
    def test_an_older_host_is_refused_with_the_version_that_it_needs(self) -> None:
        for connect in connect_in_thread, connect_with_asyncio:
            with Host("0.8.0") as host:
                self.assertRaisesRegex(holdfast.Unavailable, "holdfast/0.8.0.*upgrade the host to Holdfast 0.9",
                                       connect, host.address)
                self.assertEqual([], host.wishes)

    def test_a_recent_host_learns_the_version_of_the_client(self) -> None:
        for version in "0.9.0", "0.10.0", holdfast.__version__, "development":
            with Host(version) as host:
                connect_in_thread(host.address)
                self.assertEqual(versions.OF_CLIENT, host.wishes[0]["version"])

    def test_a_removed_switch_stops_the_start(self) -> None:
        for name, value in ("HOLDFAST_PROXIES", "0.7"), ("HOLDFAST_VALUE_FORMS", "0.3"), ("HOLDFAST_WAITS", "0.6"):
            environment = dict(os.environ, PYTHONPATH=os.path.dirname(holdfast.__path__[0]), **{name: value})
            ended = subprocess.run([sys.executable, "-c", "import holdfast"], env=environment, capture_output=True,
                                   text=True)
            self.assertEqual(1, ended.returncode)
            self.assertRegex(ended.stderr, name + " was removed.*docs/upgrading.md")

    @starts_hosts
    def test_the_python_listener_refuses_an_early_worker_of_actors(self) -> None:
        with holdfast.Manager() as m:
            name, _, port = m._host.python.rpartition(":")
            with connection.Client((name, int(port)), authkey=m._host.key) as early:
                managers.dispatch(early, None, "accept_connection", ("early",))
                early.send(("workers", "offer_actor", ("till", "w", {"doc": "", "methods": {}}), {}))
                self.assertIn("upgrade it to Holdfast 0.9 or later", str(early.recv()))
