"""With wait_for_host, a manager waits for a host that does not answer yet."""
import asyncio
import socket
import ssl
import unittest
from typing import Any, Dict

import holdfast
from holdfast import aio

from .bad_host import KEY, BadHost, answer

HOUR = 3_600


class LateHost(BadHost):
    """Closes its first connections, as a proxy does whose host is still starting."""

    def __init__(self, refusals: int, words: bytes = b"") -> None:
        self.refusals, self.words = refusals, words
        super().__init__(lambda connection, frame: None)

    def dismiss(self, connection: socket.socket, frame: Dict[str, Any]) -> None:
        connection.sendall(answer(frame, {}))

    def serve(self, connection: socket.socket) -> None:
        if self.connections > self.refusals:
            super().serve(connection)
            return
        with connection:
            connection.recv(65_536)
            connection.sendall(self.words)


class ThreadsTest(unittest.TestCase):
    def connect(self, *args: Any, **options: Any) -> None:
        holdfast.Manager(*args, **options).shutdown()

    def test_it_waits_until_one_of_its_hosts_answers(self) -> None:
        with LateHost(1_000) as never, LateHost(3) as late:
            self.connect([never.address, late.address], KEY, wait_for_host=HOUR)
            self.assertEqual(4, never.connections)

    def test_the_error_says_how_long_it_has_waited_and_why_the_last_attempt_failed(self) -> None:
        with socket.socket() as deaf:
            deaf.bind(("127.0.0.1", 0))
            with self.assertRaisesRegex(holdfast.Unavailable, r"within 0\.1 s.*Errno.*wait_for_host"):
                self.connect(deaf.getsockname(), KEY, wait_for_host=0.1)

    def test_the_wait_is_a_time(self) -> None:
        for wait in (-1, None, True, float("nan")):
            self.assertRaisesRegex(ValueError, "wait_for_host", self.connect, "127.0.0.1:0", KEY, wait_for_host=wait)

    def test_by_default_it_tries_each_address_once(self) -> None:
        with LateHost(1) as late:
            self.assertRaisesRegex(holdfast.Unavailable, "^no Holdfast host answers", self.connect, late.address, KEY)

    def test_a_wrong_key_and_a_tls_failure_end_the_wait(self) -> None:
        with LateHost(0) as host, LateHost(1_000, b"this is not TLS") as plain, LateHost(1_000) as never:
            self.assertRaises(holdfast.Denied, self.connect, host.address, b"another", wait_for_host=HOUR)
            with self.assertRaisesRegex(holdfast.Unavailable, "SSL"):
                self.connect([plain.address, never.address], KEY, tls=ssl.create_default_context(), wait_for_host=HOUR)
            self.assertEqual(1, plain.connections)

    def test_a_connection_that_is_closed_during_the_tls_handshake_is_not_a_tls_failure(self) -> None:
        with LateHost(1_000) as never, self.assertRaisesRegex(holdfast.Unavailable, "within"):
            self.connect(never.address, KEY, tls=ssl.create_default_context(), wait_for_host=0.05)


class AsyncioTest(ThreadsTest):
    def connect(self, *args: Any, **options: Any) -> None:
        async def enter() -> None:
            async with aio.Manager(*args, **options):
                pass
        asyncio.run(enter())
