"""Whatever a host does, each call ends in time, with the right error."""
import asyncio
import json
import threading
import time
import unittest

import holdfast
from holdfast import aio
from holdfast.protocol import framed

from .bad_host import KEY, BadHost, answer

PATIENCE_S = 0.6
LATEST_S = 60  # on a busy machine


def created(frame):
    return answer(frame, {"result": {"name": "c", "type": "counter", "incarnation": 1, "created": False}})


def is_call(frame):
    return frame.get("address", "").startswith("holdfast.object.")


def pong(connection, frame):
    """Answers what is no call of an object."""
    if frame["type"] == "ping":
        connection.sendall(framed('{"type":"pong"}'))
    elif frame["address"] == "holdfast.objects":
        connection.sendall(created(frame))


def silent(connection, frame):
    """Answers nothing after the object was made, not even a ping."""
    if not is_call(frame) and frame["type"] != "ping":
        pong(connection, frame)


def says(data, then_leaves=False):
    def script(connection, frame):
        if is_call(frame):
            connection.sendall(data)
            if then_leaves:
                connection.close()
        else:
            silent(connection, frame)
    return script


class NoSessionTest(unittest.TestCase):
    def test_a_host_that_only_greets_may_lack_its_leader(self) -> None:
        def greet(connection, frame) -> None:
            if frame["body"]["op"] == "hello":
                connection.sendall(answer(frame, host.welcome(frame["body"])))

        with BadHost(greet, handshake=False) as host:
            for connect in holdfast.Manager, lambda *args, **named: asyncio.run(aio.Manager(*args, **named).connect()):
                self.assertRaisesRegex(holdfast.Unavailable, "partition 0", connect, host.address, KEY, patience=0.3)


HALF = framed('{"type":"message","address":"3","headers":{},"body":{"result":1},"send":true}')[:-9]
BAD = {
    "silent": silent,
    "leaves with each call": says(b"", True),
    "garbage": says(b"\x00\x00\x00\x05hello" * 3),
    "half a frame, and then nothing": says(HALF),
    "half a frame, and leaves": says(HALF, True),
    "a frame that is too long": says(b"\xff\xff\xff\xff{}"),
    "no object": says(framed("[1,2]")),
    "an answer without a body": says(framed('{"type":"message","address":"2"}')),
}


class BadHostsTest(unittest.TestCase):
    def check_threads(self, script):
        with BadHost(script) as host:
            with holdfast.Manager(host.address, KEY, lease=0.8, patience=PATIENCE_S) as manager:
                counter = manager.named("c").Counter()
                began = time.monotonic()
                with self.assertRaises(holdfast.Unknown):
                    counter.add()
                self.assertLess(time.monotonic() - began, LATEST_S)

    async def check_asyncio(self, script):
        with BadHost(script) as host:
            async with aio.Manager(host.address, KEY, lease=0.8, patience=PATIENCE_S) as manager:
                counter = await manager.named("c").Counter()
                with self.assertRaises(holdfast.Unknown):
                    await asyncio.wait_for(counter.add(), LATEST_S)

    def test_each_call_ends(self):
        """All at the same time, because most of it is waiting."""
        failures = []

        def run(name, check, script):
            try:
                outcome = check(script)
                if asyncio.iscoroutine(outcome):
                    asyncio.run(outcome)
            except BaseException as error:
                failures.append("%s: %r" % (name, error))
        threads = [threading.Thread(target=run, args=(name, check, script)) for name, script in BAD.items()
                   for check in (self.check_threads, self.check_asyncio)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertFalse(failures, "\n".join(failures))

    def test_an_answer_to_another_call_is_nobodys(self):
        def script(connection, frame):
            if is_call(frame):
                for address in ("999", "0", "-1", "x", frame["replyAddress"], frame["replyAddress"]):
                    connection.sendall(answer({"replyAddress": address}, {"result": 7 if address.isdigit()
                                                                          and int(address) < 999 else 8}))
            else:
                pong(connection, frame)
        with BadHost(script) as host, holdfast.Manager(host.address, KEY, lease=1) as manager:
            counter = manager.named("c").Counter()
            self.assertEqual([7, 7, 7], [counter.add() for _ in range(3)])

    def test_who_does_not_have_the_key_is_no_host(self):
        class Stranger(BadHost):
            def welcome(self, body):
                return dict(super().welcome(body), proof="AAAA")
        with Stranger(silent) as host:
            with self.assertRaises(holdfast.Denied):
                holdfast.Manager(host.address, KEY)
            with self.assertRaises(holdfast.Denied):
                asyncio.run(aio.Manager(host.address, KEY).connect())

    def test_nobody_there(self):
        with BadHost(silent) as host:
            address = host.address
        for patience in (0.2,):
            with self.assertRaises(holdfast.Unavailable):
                holdfast.Manager(address, KEY, patience=patience)
            with self.assertRaises(holdfast.Unavailable):
                asyncio.run(aio.Manager(address, KEY, patience=patience).connect())

    def test_the_wrong_port_is_named(self):
        for said, port in ((b"\0\0\0\x1a#CHALLENGE#{sha256}\xff123456", "multiprocessing.managers"),
                           (b"HTTP/1.1 400 Bad Request\r\n\r\n", "HTTP")):
            with BadHost(lambda connection, frame: connection.sendall(said), handshake=False) as host:
                with self.assertRaisesRegex(holdfast.Unavailable, "port for %s.*'holdfast serve' prints" % port):
                    holdfast.Manager(host.address, KEY)
                with self.assertRaisesRegex(holdfast.Unavailable, "port for %s.*'holdfast serve' prints" % port):
                    asyncio.run(aio.Manager(host.address, KEY).connect())

    def test_a_host_that_says_nothing_at_all(self):
        with BadHost(lambda connection, frame: None, handshake=False) as host:
            with self.assertRaises(holdfast.Unavailable):
                holdfast.Manager(host.address, KEY, patience=0.2)

    def test_the_reason_why_a_host_ends_the_connection_is_told(self):
        def script(connection, frame):
            if is_call(frame):
                connection.sendall(framed(json.dumps({"type": "err", "message": "Unavailable: it stops", "error": {
                    "code": "Unavailable", "message": "it stops"}})))
                connection.close()
            else:
                silent(connection, frame)
        with BadHost(script) as host, holdfast.Manager(host.address, KEY, lease=0.8, patience=0.2) as manager:
            with self.assertRaises(holdfast.Unknown):
                manager.named("c").Counter().add()
