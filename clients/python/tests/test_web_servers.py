"""Locks and actors in a program that runs FastAPI and uvicorn."""
import asyncio
import contextlib
import itertools
import os
import signal
import subprocess
import sys
import time
import unittest
import uuid
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Iterator

import holdfast

from .host import HOST, KEY, PYTHONPATH
from .marks import needs
from .programs import LATEST_S
from .test_moved_blocks import KINDS, block, by_hand, is_free, leased, locks

SERVER = """
import contextlib, sys, fastapi, holdfast, uvicorn
address, key, name, place = sys.argv[1:]
m = holdfast.Manager(address, key)

class Slow(holdfast.Actor, type=name):
    def echo(self) -> str:
        print("begun", flush=True)
        return sys.stdin.readline()

@contextlib.asynccontextmanager
async def lifespan(app):
    if place == "lifespan":
        m.run_actors(Slow)
    print("ready", flush=True)
    yield

if place == "before":
    m.run_actors(Slow)
uvicorn.run(fastapi.FastAPI(lifespan=lifespan), host="127.0.0.1", port=0, log_level="error")
"""


@needs("fastapi", "uvicorn", "httpx")
class WebServersTest(unittest.TestCase):
    def setUp(self) -> None:
        self.m = holdfast.Manager(HOST, KEY)
        self.addCleanup(self.m.shutdown)

    def test_a_dependency_holds_its_lock_for_one_request(self) -> None:
        for kind, idiom in itertools.product(KINDS, (block, leased, by_hand)):
            with self.subTest(kind=kind, idiom=idiom.__name__):
                asyncio.run(self.serve(kind, idiom))

    async def serve(self, kind: str, idiom: Any) -> None:
        import fastapi
        import httpx
        app, (lock, rival) = fastapi.FastAPI(), locks(self.m, kind)
        client = httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test")

        def locked() -> Iterator[None]:
            yield from idiom(holdfast.within(lock, LATEST_S))

        @app.get("/free")
        def free() -> bool:
            return is_free(rival)

        @app.get("/excludes", dependencies=[fastapi.Depends(locked)])
        async def excludes() -> bool:
            return not (await asyncio.create_task(client.get("/free"))).json()

        @app.get("/holds", dependencies=[fastapi.Depends(locked)])
        def holds() -> bool:
            return lock.held() is not None

        async with client:
            for paths in ["/excludes"], ["/holds", "/excludes"] * 2, ["/free"]:
                answers = await asyncio.gather(*map(client.get, paths))
                self.assertEqual([True] * len(paths), [each.json() for each in answers], paths)

    @unittest.skipIf(os.name == "nt", "no SIGTERM here")
    def test_a_running_method_finishes_at_sigterm(self) -> None:
        self.m = holdfast.Manager()  # the shared host takes no workers
        self.addCleanup(self.m.shutdown)
        address, key = self.m._host.bridge, self.m._host.key
        for place in "before", "lifespan":
            name = "slow" + uuid.uuid4().hex
            with self.subTest(place), contextlib.ExitStack() as stack:
                thread = stack.enter_context(ThreadPoolExecutor(1))
                caller = stack.enter_context(holdfast.Manager(address, key))
                server: Any = stack.enter_context(subprocess.Popen(
                    [sys.executable, "-c", SERVER, address, key.decode(), name, place], stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE, text=True, env=dict(os.environ, PYTHONPATH=PYTHONPATH)))
                stack.callback(server.kill)
                self.assertEqual("ready\n", server.stdout.readline())
                answer = thread.submit(caller.actor(name, 1).echo)
                self.assertEqual("begun\n", server.stdout.readline())
                self.until_offered(name, True)
                server.terminate()
                self.until_offered(name, False)
                server.communicate("finished", LATEST_S)
                self.assertEqual(("finished", -signal.SIGTERM), (answer.result(LATEST_S), server.returncode))

    def until_offered(self, name: str, is_offered: bool) -> None:
        limit = time.monotonic() + LATEST_S
        while ("actor " + name in str(self.m.host.overview())) != is_offered:
            self.assertLess(time.monotonic(), limit)
            time.sleep(0.02)
