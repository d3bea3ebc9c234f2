"""All cases of the contract, through both clients, on a good network and on one that breaks connections."""
import asyncio
import os
import threading
import unittest
from unittest import mock

from holdfast import aio_connection
from holdfast.protocol import Call, Settings, addresses_of
from holdfast.sync import Connection
from holdfast.values import Opener

from . import cases
from .host import HOST, KEY, LOSSY
from .marks import release



def settings(at):
    return Settings(addresses_of(at), KEY, lease=30)


def for_threads(at):
    line = Connection(settings(at), Opener(lambda reference: reference, False))
    line.open()
    return line


class ForAsyncio:
    """The connection for asyncio, used from threads."""

    loop = None

    def __init__(self, at):
        self.line = aio_connection.Connection(settings(at))
        self.line.session.opener = Opener(lambda reference: reference, False)
        self.run(self.line.open())

    @classmethod
    def run(cls, coroutine):
        return asyncio.run_coroutine_threadsafe(coroutine, cls.loop).result(60)

    def start(self, prefix, op, rest, timeout, callback=None):
        async def start():
            call = Call(prefix, op, rest, timeout)
            self.line.post(call)
            return call
        return self.run(start())

    def result(self, call):
        return self.run(self.line.outcome(call))

    def cancel(self, call):
        async def send():
            self.line._abandon(call)
        self.run(send())

    def close(self):
        self.run(self.line.close())


# The cases have the words of the host. test_times checks how the client turns its milliseconds into seconds.
@mock.patch("holdfast.errors.in_own_units", str)
class ContractTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        ForAsyncio.loop = asyncio.new_event_loop()
        cls.thread = threading.Thread(target=ForAsyncio.loop.run_forever, daemon=True)
        cls.thread.start()

    @classmethod
    def tearDownClass(cls):
        ForAsyncio.loop.call_soon_threadsafe(ForAsyncio.loop.stop)
        cls.thread.join()
        ForAsyncio.loop.close()

    def check(self, connect, host, wanted=lambda case: True):
        runs = [cases.Run(file, number, case, connect, host, "%s-%d" % (self._testMethodName, os.getpid()))
                for file, number, case in cases.all_cases() if wanted(case)]
        self.assertGreater(len(runs), 100)
        failures = cases.in_parallel(runs)
        self.assertFalse(failures, "%d of %d fail:\n%s" % (len(failures), len(runs), "\n".join(failures)))

    @release
    def test_threads(self):
        self.check(for_threads, HOST)

    @release
    def test_asyncio(self):
        self.check(ForAsyncio, HOST)

    @unittest.skipUnless(LOSSY, "no network that breaks connections")
    def test_threads_when_connections_break(self):
        self.check(for_threads, LOSSY, cases.bears_broken_connections)

    @unittest.skipUnless(LOSSY, "no network that breaks connections")
    def test_asyncio_when_connections_break(self):
        self.check(ForAsyncio, LOSSY, cases.bears_broken_connections)
