"""A client sends an idempotency key to every host that knows keys, and to no other."""
import asyncio
import queue
import unittest
from concurrent.futures import ThreadPoolExecutor

import holdfast
import holdfast.aio

from .deployments import DeployingCase
from .host import starts_hosts
from .scripted_host import KEY, LATEST_S, ScriptedHost, Told


def pay_in_thread(address, key):
    with holdfast.Manager(address, KEY) as m:
        return holdfast.idempotent(holdfast.idempotent(m.actor("account", 1), 'an "earlier" one'), key).pay(20)


def pay_with_asyncio(address, key):
    async def pay():
        async with holdfast.aio.Manager(address, KEY) as m:
            return await holdfast.aio.idempotent(m.actor("account", 1), key).pay(20)
    return asyncio.run(pay())


class Host(ScriptedHost):
    server = "holdfast/0.9.0"

    def __init__(self):
        self.greeted_as_old = queue.Queue()
        super().__init__()

    def welcome(self, body):
        if self.server != Host.server:
            self.greeted_as_old.put(body)
        return dict(super().welcome(body), server=self.server)

    def told(self, connection, frame):
        if frame.get("body", {}).get("op") == "find":
            Told(connection, frame).answer({"name": "account/1", "type": "account", "incarnation": 0})
        else:
            super().told(connection, frame)


class KeysTest(unittest.TestCase):
    def paying(self):
        """Gives a host, and a function that begins a payment there, for each kind of manager."""
        for pay in pay_in_thread, pay_with_asyncio:
            with ThreadPoolExecutor() as threads, Host() as host:
                yield host, lambda key, pay=pay, host=host: threads.submit(pay, host.address, key)

    def test_the_call_and_its_repeat_have_the_key(self):
        for host, pay in self.paying():
            paid = pay('évt "81"')
            self.assertEqual('évt "81"', host.next("pay").body["idempotency_key"])
            host.drop_connections()
            repeat = host.next("pay")
            repeat.answer(80)
            self.assertEqual(('évt "81"', 80), (repeat.body["idempotency_key"], paid.result(LATEST_S)))

    def test_an_earlier_host_gets_no_repeat(self):
        for host, pay in self.paying():
            paid = pay("k")
            host.next("pay")
            host.server = "holdfast/0.4.0"  # which would ignore the key
            host.drop_connections()
            for _ in range(2):  # so the client has left after the first
                host.greeted_as_old.get(timeout=LATEST_S)
            self.assertTrue(host.frames.empty())
            host.server = Host.server
            host.next("pay").answer(80)
            self.assertEqual(80, paid.result(LATEST_S))

    def test_an_argument_of_that_name_is_no_key(self):
        with Host() as host:
            host.knows_keys = False
            host.frames.put = lambda told: told.answer(1)
            with holdfast.Manager(host.address, KEY) as m:
                self.assertEqual(1, m.actor("account", 1).pay(amount=20, idempotency_key="k"))

    def test_a_key_that_would_be_ignored_is_refused(self):
        with Host() as host, holdfast.Manager(host.address, KEY) as m:
            account = m.actor("account", 1)
            self.assertRaisesRegex(TypeError, "not NoneType", holdfast.idempotent, account, None)
            with self.assertRaisesRegex(holdfast.BadArguments, "batch"), m.batch() as together:
                self.assertRaisesRegex(TypeError, "by position", together(account).pay, 20, note="tea")
                together(holdfast.idempotent(account, "k")).pay(20)


@starts_hosts
class VerdictsTest(DeployingCase):
    def test_the_verdict_says_what_an_error_means_and_its_text_does_not(self):
        module = self.load("""
            runs = []

            @holdfast.task
            def charge():
                raise holdfast.DoNotRetry("declined")

            class Till(holdfast.Actor, type="deployed"):
                def pay(self, cents: int): return cents
                def deny(self): raise holdfast.Denied("no")
                def start(self): self.task(charge, or_else=self.ended)()
                @holdfast.internal(False)
                def ended(self, error): self.send("ends").put(str(error))
                def fail(self):
                    runs.append(1)
                    raise TypeError("the printer is off. It did not run")
            """)
        with holdfast.Manager() as m:
            ends = m.named("ends").Queue()
            till = m.actor(module.Till, 1)
            self.assertRaises(TypeError, holdfast.idempotent(till, "k").pay, "five")
            self.assertEqual(5, holdfast.idempotent(till, "k").pay(5))
            self.assertRaises(holdfast.Denied, till.deny)
            till.start()
            self.assertIn("declined", ends.get(timeout=LATEST_S))
            for _ in range(2):
                self.assertRaisesRegex(TypeError, "printer", holdfast.idempotent(till, "f").fail)
            self.assertEqual([1], module.runs)
