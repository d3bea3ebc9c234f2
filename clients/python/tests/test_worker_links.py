"""The connections of a worker to its host."""
import contextlib
import socket
import threading
import unittest
from multiprocessing import connection, managers
from unittest import mock

from holdfast import worker

KEY = b"a key"


class LinkTest(unittest.TestCase):
    def setUp(self) -> None:
        listener = connection.Listener(("127.0.0.1", 0), authkey=KEY)
        self.addCleanup(listener.close)
        self.address = listener.address

        def echo() -> None:
            with listener.accept() as accepted, contextlib.suppress(EOFError):
                while True:
                    accepted.send(("#RETURN", accepted.recv()[2]))
        threading.Thread(target=echo, daemon=True).start()
        for patch in mock.patch.dict(managers.listener_client), mock.patch.object(worker.links, "process"):
            patch.start()
            self.addCleanup(patch.stop)
        self.host = worker.Host("%s:%d" % self.address, KEY)
        self.addCleanup(socket.setdefaulttimeout, None)

    def assert_is_watched(self, made: socket.socket) -> None:
        idle, interval, count = (made.getsockopt(socket.IPPROTO_TCP, each)
                                 for each in (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT))
        self.assertTrue(made.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE))
        self.assertLessEqual(idle + interval * count, 30)

    def test_a_default_timeout_of_the_program_does_not_matter(self) -> None:
        socket.setdefaulttimeout(30)
        with worker.Link(self.host) as link:
            self.assertEqual((bytes(1 << 20),), link.ask("workers", "echo", bytes(1 << 20)))
            self.assertIsNone(link.socket.gettimeout())

    @unittest.skipUnless(hasattr(socket, "TCP_KEEPIDLE"), "no such option here")
    def test_the_system_notices_within_30_s_that_the_host_has_given_it_up(self) -> None:
        with worker.Link(self.host) as link:
            self.assert_is_watched(link.socket)

    @unittest.skipUnless(hasattr(socket, "TCP_KEEPIDLE"), "no such option here")
    def test_the_same_for_a_proxy_among_arguments(self) -> None:
        socket.setdefaulttimeout(30)
        with managers.listener_client["pickle"][1](self.address, authkey=KEY) as made:
            self.assertEqual((1,), managers.dispatch(made, None, "echo", (1,)))
            with socket.fromfd(made.fileno(), socket.AF_INET, socket.SOCK_STREAM) as same:
                self.assert_is_watched(same)
