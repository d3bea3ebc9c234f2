"""A client leaves its host when another one advises it to, and only then."""
import asyncio
import contextlib
import gc
import json
import queue
import socket
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Dict, Iterator, List, Optional

import holdfast
from holdfast import aio
from holdfast.protocol import framed

from .scripted_host import KEY, LATEST_S, ScriptedHost, Told

LEASE_S = 60  # so long that the client does not give up a silent host by itself
NO_LEADER = {"type": "pong", "leader": False}


class Member(ScriptedHost):
    """A host of a cluster. Only one that is not the client's own answers calls."""

    def __init__(self, name: str, advice: Optional[Dict[str, Any]] = None,
                 pong: Optional[Dict[str, Any]] = None) -> None:
        """@param advice: None if it is silent when it is asked. @param pong: likewise"""
        self.name, self.advice, self.pong = name, advice, pong
        self.questions: "queue.Queue[Dict[str, Any]]" = queue.Queue()
        self.resumed, self.ended = threading.Event(), threading.Event()
        super().__init__()

    def welcome(self, body: Dict[str, Any]) -> Dict[str, Any]:
        if body["op"] != "advise":
            if "resume" in body:
                self.resumed.set()
            return dict(super().welcome(body), node=self.name)
        self.questions.put(body)
        if self.advice is None:
            self.ended.wait(LATEST_S)
        return {"proof": super(ScriptedHost, self).welcome(body)["proof"], **(self.advice or {})}

    def told(self, connection: socket.socket, frame: Dict[str, Any]) -> None:
        if frame["type"] == "ping":
            if self.pong is not None:
                connection.sendall(framed(json.dumps(self.pong)))
        elif frame["body"].get("op") != "add":
            super().told(connection, frame)
        elif self.name != "own":
            Told(connection, frame).answer(1)

    def close(self) -> None:
        self.ended.set()
        super().close()


@contextlib.contextmanager
def client(is_aio: bool, *hosts: Member) -> Iterator[Callable[[], Any]]:
    """Gives a function that makes a call. Otherwise the client is idle."""
    addresses = [host.address for host in hosts]
    with contextlib.ExitStack() as stack:
        for host in hosts:
            stack.enter_context(host)
        if not is_aio:
            manager = stack.enter_context(holdfast.Manager(addresses, KEY, lease=LEASE_S))
            yield lambda: manager.named("hits").Counter().add(1)
            return
        loop, tasks = asyncio.new_event_loop(), aio.Manager(addresses, KEY, lease=LEASE_S)
        thread = threading.Thread(target=loop.run_forever)
        thread.start()

        def run(work: Callable[[], Any]) -> Any:
            async def awaited() -> Any:
                return await work()
            return asyncio.run_coroutine_threadsafe(awaited(), loop).result(LATEST_S)
        for last in (loop.close, thread.join, lambda: loop.call_soon_threadsafe(loop.stop)):
            stack.callback(last)
        run(tasks.connect)
        stack.callback(run, tasks.shutdown)
        yield lambda: run(lambda: tasks.named("hits").Counter().add(1))


def with_both(test: Callable[[Any, bool], None]) -> Callable[[Any], None]:
    """Runs a test with the client for threads and that for asyncio, at the same time: it mostly waits."""
    def run(self: Any) -> None:
        with ThreadPoolExecutor(2) as both:
            list(both.map(lambda is_aio: test(self, is_aio), (False, True)))
    return run


class MovingTest(unittest.TestCase):
    @with_both
    def test_it_leaves_a_host_without_a_leader_and_repeats_its_calls(self, is_aio: bool) -> None:
        own, silent, better = Member("own", pong=NO_LEADER), Member("silent"), Member("better", {"move": True})
        with client(is_aio, own, silent, better) as add:
            self.assertEqual(add(), 1)
        question = better.questions.get_nowait()
        self.assertEqual((question["node"], question["leader"]), ("own", False))
        self.assertEqual(better.wishes[0]["resume"]["session"], "s1")
        self.assertEqual(silent.wishes, [])

    @with_both
    def test_it_leaves_a_silent_host_while_it_is_idle(self, is_aio: bool) -> None:
        better = Member("better", {"move": True})
        with client(is_aio, Member("own"), better):
            self.assertTrue(better.resumed.wait(LATEST_S))
        self.assertNotIn("leader", better.questions.get_nowait())

    @with_both
    def test_it_stays_if_the_others_say_no_or_lack_the_key(self, is_aio: bool) -> None:
        hosts = [Member("own", pong=NO_LEADER), Member("foreign", {"move": True, "proof": "AAAA"}),
                 Member("no", {"move": False})]
        with client(is_aio, *hosts):
            for _ in range(2):
                hosts[2].questions.get(timeout=LATEST_S)
        self.assertEqual([len(host.wishes) for host in hosts], [1, 0, 0])

    def test_only_a_client_that_can_move_has_a_thread_for_it(self) -> None:
        with Member("own") as own, Member("other") as other:
            both: List[Any] = [own.address, other.address]
            for addresses, lease, has_thread in ((both[:1], 10, False), (both, 0, False), (both, 10, True)):
                with holdfast.Manager(addresses, KEY, lease=lease) as manager:
                    self.assertEqual(manager._line.keeper.thread is not None, has_thread)

    def test_that_thread_ends_when_the_program_has_forgotten_its_manager(self) -> None:
        with Member("own") as own, Member("other") as other:
            manager = holdfast.Manager([own.address, other.address], KEY, lease=LEASE_S)
            thread, stream = manager._line.keeper.thread, manager._line.stream
            del manager
            for _ in range(LATEST_S * 10):
                gc.collect()
                thread.join(0.1)
                if not thread.is_alive():
                    break
            stream.close()
            self.assertFalse(thread.is_alive())
