"""What programs rely on: distinct proxies, sent calls, and outages that they can recognize."""
import asyncio
import base64
import contextlib
import json
import pickle
import queue
import unittest
from typing import Any, Iterator

import holdfast
from holdfast import aio
from holdfast.protocol import framed

from .scripted_host import LATEST_S, ScriptedHost, Told
from .test_outages import Client, of

LEASE = {"token": 7, "lease_ms": 3600000, "waited_ms": 0}


class BankDown(ConnectionError):
    pass


class Order:
    def total(self) -> int:
        return 0


class Host(ScriptedHost):
    """Has an object of a user's class under every name."""

    def told(self, connection: Any, frame: Any) -> None:
        if frame.get("body", {}).get("op") == "find":
            told = Told(connection, frame)
            told.answer({"name": told.args[0], "type": "Till", "incarnation": 7})
        else:
            super().told(connection, frame)


def raise_in_worker(call: Told, error: Exception) -> None:
    described = {"code": "Failed", "type": type(error).__name__, "message": str(error),
                 "instance": {"$bytes": base64.b64encode(pickle.dumps(error)).decode()}}
    call.connection.sendall(framed(json.dumps({"type": "err", "address": call.frame["replyAddress"],
                                               "message": str(error), "error": described})))


@contextlib.contextmanager
def running(program: Any, is_aio: bool) -> Iterator[Any]:
    with Host() as host:
        yield host, Client(host, is_aio).run(program)


class ThreadsTest(unittest.TestCase):
    is_aio = False

    def test_proxies_of_one_object_are_equal_unless_their_idempotency_keys_differ(self) -> None:
        async def program(m: Any, is_aio: bool) -> Any:
            till = await of(m.find("till"), is_aio)
            hold = await of(m.named("lock").Lock().lease(3600), is_aio)
            kinds = [lambda: till, lambda: holdfast.idempotent(till, "invoice 1"),
                     lambda: holdfast.idempotent(till, "invoice 2")]
            hash(till)
            self.assertEqual([[one is other for one in kinds] for other in kinds],
                             [[one() == holdfast.guarded(holdfast.within(other(), 1), hold) for one in kinds]
                              for other in kinds])
            return len({each() for each in kinds * 2})
        with running(program, self.is_aio) as (host, client):
            host.next("lease").answer(LEASE)
            self.assertEqual(3, client.result())

    def error_of_payment(self, answer: Any) -> BaseException:
        async def program(m: Any, is_aio: bool) -> None:
            await of((await of(m.find("till"), is_aio)).pay(1), is_aio)
        with running(program, self.is_aio) as (host, client), self.assertRaises(Exception) as caught:
            answer(host.next("pay"))
            client.result()
        return caught.exception

    def test_only_an_outage_is_an_outage(self) -> None:
        own = self.error_of_payment(lambda call: raise_in_worker(call, BankDown("closed")))
        self.assertIsInstance(own, BankDown)
        self.assertNotIsInstance(own, holdfast.Outage)
        for code in "Unavailable", "Unknown":
            outage = self.error_of_payment(lambda call, code=code: call.fail(code))
            self.assertIsInstance(outage, holdfast.Outage)
            self.assertIsInstance(outage, ConnectionError)

    def test_on_lost_reports_a_loss_that_came_before_it(self) -> None:
        async def program(m: Any, is_aio: bool) -> Any:
            held = await of(m.named("lock").Lock().lease(3600), is_aio)
            told: queue.SimpleQueue[str] = queue.SimpleQueue()
            heard = []
            for _ in range(2):
                held.on_lost(told.put)
                heard.append(await asyncio.to_thread(told.get, True, 5) if is_aio else told.get(timeout=5))
            return heard
        with running(program, self.is_aio) as (host, client):
            host.next("lease").answer(LEASE)
            host.next("lost").fail("ObjectGone")
            self.assertEqual(["dropped", "dropped"], client.result())

    def test_many_listeners_that_end_together_cause_few_warnings(self) -> None:
        async def program(m: Any, is_aio: bool) -> None:
            for name in ["bell"] * 100 + ["bell %d" % each for each in range(100)]:
                m._line.listeners.on_notice(holdfast.ListenerNotice(print, name, "ended", "it has restarted"))
        with self.assertLogs("holdfast") as logs, running(program, self.is_aio) as (_, client):
            client.result()
        self.assertEqual((1, 10), (sum("'bell'" in line for line in logs.output), len(logs.output)))


class AsyncioTest(ThreadsTest):
    is_aio = True

    def test_shutdown_sends_the_calls_that_ask_whether_they_pass_a_listener(self) -> None:
        async def program(m: aio.Manager, is_aio: bool) -> None:
            notes = await m.find("notes")
            calls = asyncio.gather(notes.note(Order()), notes.flush(), return_exceptions=True)
            await asyncio.sleep(0)
            await m.shutdown()
            await asyncio.wait_for(calls, LATEST_S)
        for is_answered in True, False:
            with self.subTest(is_answered), running(program, True) as (host, client):
                question = host.next("$listeners")
                if is_answered:
                    question.answer({})
                host.next("note")
                host.next("flush")
                client.result()
