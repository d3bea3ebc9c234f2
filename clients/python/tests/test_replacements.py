"""A manager warns when a name continues at another object, unless its program has asked for the end."""
import asyncio
import inspect
import json
import logging.handlers
import socket
import unittest
from typing import Any, Dict, List, Set

import holdfast
from holdfast import aio
from holdfast.protocol import framed

from .bad_host import KEY, BadHost, answer
from .scripted_host import Told


class ForgetfulHost(BadHost):
    """Has counters, and resumes no session."""

    def __init__(self) -> None:
        self.objects: Dict[str, int] = {}
        self.expired: Set[str] = set()
        self.raced: Set[str] = set()  # another client creates these just before this one does
        self.incarnations = 0
        super().__init__(self.told)

    def welcome(self, body: Dict[str, Any]) -> Dict[str, Any]:
        return {**super().welcome(body), "resumed": False}

    def dismiss(self, connection: socket.socket, frame: Dict[str, Any]) -> None:
        connection.sendall(answer(frame, {}))

    def told(self, connection: socket.socket, frame: Dict[str, Any]) -> None:
        if frame["type"] == "ping":
            connection.sendall(framed('{"type":"pong"}'))
            return
        op, name = frame["body"]["op"], frame["address"].replace("holdfast.object.", "")
        result: Any = 1
        if op == "create":
            name = Told(connection, frame).args[1]
            created = name not in self.objects and name not in self.raced
            self.incarnations += 1
            result = {"name": name, "type": "counter", "created": created,
                      "incarnation": self.objects.setdefault(name, self.incarnations)}
        elif op == "find":
            name = Told(connection, frame).args[0]
            result = {"name": name, "type": "counter", "created": False, "incarnation": self.objects[name]}
        elif name in self.expired or name not in self.objects:
            error = {"code": "ObjectGone" if name in self.expired else "NoSuchObject", "message": "no object",
                     "about": name, "expired": name in self.expired}
            self.expired.discard(name)
            connection.sendall(framed(json.dumps({"type": "err", "address": frame["replyAddress"], "error": error})))
            return
        connection.sendall(answer(frame, {"result": result}))


class ThreadsTest(unittest.TestCase):
    kind: Any = holdfast.Manager

    def setUp(self) -> None:
        self.loop = asyncio.new_event_loop()
        self.addCleanup(self.loop.close)
        self.host = ForgetfulHost()
        self.addCleanup(self.host.close)
        self.log = logging.handlers.BufferingHandler(10_000)
        logging.getLogger("holdfast").addHandler(self.log)
        self.addCleanup(logging.getLogger("holdfast").removeHandler, self.log)
        self.m = self.kind(self.host.address, KEY)
        self.done(self.m.connect())
        self.addCleanup(lambda: self.done(self.m.shutdown()))

    def done(self, result: Any) -> Any:
        return self.loop.run_until_complete(result) if inspect.iscoroutine(result) else result

    def counter(self, name: str, **lifetime: Any) -> Any:
        counter = self.m.named(name, **lifetime).Counter()
        self.done(counter.add())
        return counter

    def restart(self, *counters: Any) -> None:
        """The host loses its objects and the session. Then the counters are used."""
        self.host.objects.clear()
        self.host.open[-1].shutdown(socket.SHUT_RDWR)
        try:
            self.counter("probe")
        except holdfast.Unknown:  # it was sent before the client had noticed
            pass
        for counter in counters:
            self.done(counter.add())

    def warnings(self) -> List[str]:
        return [each.getMessage() for each in self.log.buffer if "continues at" in each.getMessage()]

    def test_it_warns_once_for_a_name_that_it_has_recreated(self) -> None:
        hits = self.counter("hits")
        self.restart(hits)
        self.restart(hits)
        warning, = self.warnings()
        self.assertRegex(warning, "^'hits' continues at a new object.*contents and holders.*pinned.*journal")

    def test_it_does_not_call_an_object_new_that_it_has_only_found(self) -> None:
        hits = self.counter("hits")
        self.host.raced.add("hits")
        self.restart(hits)
        warning, = self.warnings()
        self.assertRegex(warning, "^'hits' continues at another object")

    def test_its_own_drop_excuses_only_the_proxies_from_before_it(self) -> None:
        hits = self.counter("hits")
        self.done(self.counter("hits").drop())
        self.restart(hits)
        self.assertEqual([], self.warnings())
        self.restart(hits)
        self.assertEqual(1, len(self.warnings()))

    def test_it_does_not_warn_of_an_object_that_was_meant_to_expire(self) -> None:
        self.done(self.counter("timed").expire_after(60))
        expired, timed = self.counter("expired"), self.counter("timed")
        self.host.expired.add("expired")
        self.assertRaises(holdfast.ObjectGone, lambda: self.done(expired.add()))
        self.restart(self.counter("idle", idle_ttl=60), self.counter("ttl", ttl=60), timed, expired)
        self.assertEqual([], self.warnings())
        self.done(timed.never_expire())
        self.restart(timed)
        self.assertEqual(1, len(self.warnings()))

    def test_its_warnings_and_its_memory_have_limits(self) -> None:
        forgotten = self.counter("forgotten")
        self.done(forgotten.drop())
        for number in range(1_000):
            self.counter("cart-%d" % number, ttl=60)
        self.restart(forgotten)
        self.assertEqual(1, len(self.warnings()))
        self.restart(*[self.counter("hits-%d" % number) for number in range(25)])
        self.assertEqual(20, len(self.warnings()))
        self.assertRegex(self.warnings()[-1], "No more of these warnings follow$")


class AsyncioTest(ThreadsTest):
    kind = aio.Manager
