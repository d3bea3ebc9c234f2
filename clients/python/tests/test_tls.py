"""An encrypted connection, for a host that has a certificate."""
import asyncio
import contextlib
import os
import ssl
import threading
import unittest

import holdfast
from holdfast import aio

from .host import HOST, KEY
from .marks import run_by

CERTIFICATE = os.environ.get("HOLDFAST_TEST_CERTIFICATE")


@run_by("TlsTest")
@unittest.skipUnless(CERTIFICATE, "this host has no certificate")
class TlsTest(unittest.TestCase):
    def setUp(self):
        self.trusting = ssl.create_default_context(cafile=CERTIFICATE)

    def test_an_instance_is_shared(self):
        with holdfast.Manager(HOST, KEY, tls=self.trusting) as manager, manager.share("over-tls", [3, 3]):
            self.assertEqual(2, manager.find("over-tls").count(3))

    def test_many_threads_use_it(self):
        """With values that take many packets, in both directions at the same time."""
        with holdfast.Manager(HOST, KEY, tls=self.trusting) as manager:
            entries = manager.dict()

            def work(number):
                for size in (1, 100_000, 300_000):
                    entries[number] = b"%d" % number * size
                    if entries[number] != b"%d" % number * size:
                        failures.append(number)
            failures = []
            threads = [threading.Thread(target=work, args=(number,)) for number in range(8)]
            for thread in threads:
                thread.start()
            for thread in threads:
                thread.join()
            self.assertEqual(([], 8), (failures, len(entries)))

    @unittest.skipIf(os.name == "nt", "no such limit here")
    def test_a_process_with_more_open_files_than_select_takes(self) -> None:
        import resource
        least, most = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (max(least, 1_200), most))
        with contextlib.ExitStack() as files:
            for _ in range(1_100):
                files.enter_context(open(os.devnull, "rb"))
            with holdfast.Manager(HOST, KEY, tls=self.trusting, patience=5) as manager:
                self.assertFalse(manager.Event().wait(0.05))
                self.assertEqual(4 << 20, len(manager.list([bytes(4 << 20)])[0]))

    def test_asyncio(self):
        async def add():
            async with aio.Manager(HOST, KEY, tls=self.trusting) as manager:
                return await manager.Counter().add(3)
        self.assertEqual(3, asyncio.run(add()))

    def test_a_certificate_that_nobody_vouches_for_is_refused(self):
        with self.assertRaisesRegex(holdfast.Unavailable, "certificate verify failed"):
            holdfast.Manager(HOST, KEY, tls=ssl.create_default_context())
