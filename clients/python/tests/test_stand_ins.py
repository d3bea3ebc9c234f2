"""Code that is written for the proxies of multiprocessing takes ours, and a worker may outlive their manager."""
import asyncio
import copy
import multiprocessing
import os
import pickle
import subprocess
import sys
import unittest
from multiprocessing import managers
from typing import Any

import holdfast
from holdfast import aio, pool

from .drop_in import LATEST_S, standard_objects
from .host import PYTHONPATH, starts_hosts

WORKER = """
import asyncio, pickle, sys, time
import holdfast, holdfast.aio, holdfast.aio_connection, holdfast.sync
from multiprocessing import current_process
current_process().authkey, way, pickled, address, key = pickle.load(sys.stdin.buffer)
if way != "calls":
    holdfast.sync.LASTS_S = holdfast.aio_connection.LASTS_S = 0  # an outage would be reported at once

def outlive():
    print("ready", flush=True)
    sys.stdin.read()

async def connect():
    async with holdfast.aio.Manager(address, key, lease=0.4, patience=0.2) as m:
        await asyncio.to_thread(outlive)
        while m._line.attempts < 4:
            await asyncio.sleep(0.01)
        await asyncio.sleep(2 * m._line.tick)

if way == "asyncio":
    asyncio.run(connect())
else:
    entries, lock = pickle.loads(pickled)
    entries[way] = 1
    if way == "holds":
        lock.acquire()
    outlive()
    while way == "holds" and lock._line.attempts < 2:
        time.sleep(0.01)
    if way == "calls":
        entries["late"] = 1
"""


@starts_hosts
class ClassesTest(unittest.TestCase):
    def test_each_proxy_is_as_before_apart_from_its_base_class(self) -> None:
        with holdfast.Manager() as m:
            for name, proxy in standard_objects(m).items():
                with self.subTest(name):
                    self.assertIsInstance(proxy, managers.BaseProxy)
                    self.assertIs(type(proxy), proxy.__class__)
                    for other in pickle.loads(pickle.dumps(proxy)), copy.copy(proxy), m.list([proxy])[0]:
                        self.assertEqual((type(proxy), proxy, hash(proxy)), (type(other), other, hash(other)))
                    self.assertEqual((m, proxy._at.name), (proxy._manager, proxy._token.id))

    def test_no_method_is_left_to_a_server_of_multiprocessing(self) -> None:
        for kind in (*holdfast.proxy.classes.values(), pool.Pool):
            codes = {name: getattr(getattr(kind, name, None), "__code__", None) for name in dir(kind)}
            inherited = {name for name, code in codes.items() if code and "_callmethod" in code.co_names}
            self.assertLessEqual(inherited, {"locked", "_getvalue"}, kind)  # these raise AttributeError

    def test_a_proxy_for_asyncio_passes_for_the_same_classes_and_gains_no_operators(self) -> None:
        def classes_of(m: Any) -> dict[str, list[Any]]:
            proxies = {**standard_objects(m), "Pool": m.Pool(1), "Counter": m.Counter()}
            proxies["Pool"].close()
            return {typeid: [kind for kind in kinds if isinstance(proxy, kind)] for typeid, proxy in proxies.items()}

        async def compare() -> None:
            async with aio.Manager() as theirs:
                self.assertEqual(expected, classes_of(theirs))
                for proxy in standard_objects(theirs).values():
                    self.assertTrue(proxy)
                    self.assertRaisesRegex(TypeError, "has no len", len, proxy)
        kinds = [each for name, each in vars(managers).items() if isinstance(each, type) and name.endswith("Proxy")]
        with holdfast.Manager() as m:
            expected = classes_of(m)
        asyncio.run(compare())


@starts_hosts
class OutlivingTest(unittest.TestCase):
    def worker(self, m: Any, way: str) -> "subprocess.Popen[bytes]":
        worker: Any = subprocess.Popen([sys.executable, "-c", WORKER], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                       stderr=subprocess.PIPE, env=dict(os.environ, PYTHONPATH=PYTHONPATH))
        self.addCleanup(worker.kill)
        proxies = pickle.dumps((m.dict(), m.named(way).Lock()))
        pickle.dump((bytes(multiprocessing.current_process().authkey), way, proxies, m.address, m._host.key),
                    worker.stdin)
        worker.stdin.flush()
        return worker

    def test_a_worker_hears_of_a_shutdown_only_if_it_calls(self) -> None:
        with holdfast.Manager() as m:
            workers = {way: self.worker(m, way) for way in ("rests", "holds", "calls", "asyncio")}
            for each in workers.values():
                self.assertEqual(b"ready", each.stdout.readline().strip())
        said = {way: each.communicate(timeout=LATEST_S / 2)[1].decode() for way, each in workers.items()}
        calling = said.pop("calls")
        self.assertEqual({"rests": "", "holds": "", "asyncio": ""}, said)
        self.assertRegex(calling, r"(?s)^Traceback.*did not run: the private host .* has ended")
