"""For a client of the bridge, the end of its session is an outage."""
import asyncio
import contextlib
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Iterator

import holdfast
from holdfast import aio

from .host import HOST, KEY
from .scripted_host import LATEST_S
from .test_names import fresh

OUTAGES = {holdfast.Unavailable, holdfast.Unknown}
ENOUGH = 20  # times that a call has met the end of its session


@contextlib.contextmanager
def ending_sessions_of(name: str) -> Iterator[None]:
    """An operator ends each session of the client with this name, so that some calls are under way when it ends."""
    def end() -> None:
        while not is_over.is_set():
            for client in operator.host.clients(name)["clients"]:
                with contextlib.suppress(holdfast.BadArguments):  # it has ended already
                    operator.host.end_session(client["client"])
            is_over.wait(0.02)
    is_over = threading.Event()
    with holdfast.Manager(HOST, KEY) as operator, ThreadPoolExecutor(1) as thread:
        ending = thread.submit(end)
        try:
            yield
        finally:
            is_over.set()
            ending.result()


class EndedSessionsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.name, self.deadline = fresh("victim"), time.monotonic() + LATEST_S
        self.failures: list[set[type]] = []

    def has_enough(self) -> bool:
        return len(self.failures) >= ENOUGH or time.monotonic() > self.deadline

    def assert_only_outages(self) -> None:
        self.assertTrue(self.failures)
        self.assertLessEqual(set().union(*self.failures), OUTAGES)

    def test_a_call_of_a_thread_fails_with_an_outage_and_is_not_denied(self) -> None:
        with holdfast.Manager(HOST, KEY, name=self.name) as m:
            counter = m.named(self.name).Counter()
            with self.assertLogs("holdfast"), ending_sessions_of(self.name):
                while not self.has_enough():
                    try:
                        counter.add()
                    except holdfast.HoldfastError as error:
                        self.failures.append({type(error)})
        self.assert_only_outages()

    def test_a_call_of_a_task_fails_with_an_outage_and_is_not_denied(self) -> None:
        async def program() -> None:
            async with aio.Manager(HOST, KEY, name=self.name) as m:
                counters = [await m.named("%s-%d" % (self.name, number)).Counter() for number in range(8)]
                with self.assertLogs("holdfast"), ending_sessions_of(self.name):
                    while not self.has_enough():
                        ends: Any = await asyncio.gather(*(each.add() for each in counters * 25),
                                                         return_exceptions=True)
                        if errors := set(map(type, ends)) - {int}:
                            self.failures.append(errors)
        asyncio.run(program())
        self.assert_only_outages()
