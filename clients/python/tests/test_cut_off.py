"""A holder whose host is cut off from its cluster hears of its loss before there can be a second holder."""
import asyncio
import contextlib
import json
import socket
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Dict, List, NamedTuple

import holdfast
from holdfast import aio
from holdfast.protocol import framed

from .scripted_host import KEY, LATEST_S, ScriptedHost, Told

HOLD = {"token": 1, "lease_ms": 600_000, "waited_ms": 0}
RESULTS = {"lease": {**HOLD, "id": 1, "item": "a job", "count": 1}, "add": 1}
KINDS = {"lock": lambda named: named.Lock(), "semaphore": lambda named: named.Semaphore()}


class Case(NamedTuple):
    kind: str  # of KINDS, or "job"
    asks: str  # "on_lost", "lost" or "nothing"
    outage: str = "lasts"  # or "passes"; or "deepens": the host then drops the connection, and accepts no session
    is_busy: bool = False  # whether the host answers other calls all the time
    lease: int = 10

    @property
    def is_lost(self) -> bool:
        return self.asks != "nothing" and self.outage != "passes"


CASES = [*(Case(kind, asks) for kind in KINDS for asks in ("on_lost", "lost", "nothing")),
         Case("job", "lost"), Case("job", "nothing"), Case("job", "lost", "passes"), Case("lock", "on_lost", "passes"),
         Case("lock", "on_lost", "deepens"), Case("lock", "lost", is_busy=True), Case("lock", "on_lost", lease=13)]


class Member(ScriptedHost):
    """A host of a cluster. It loses its leader when it has granted something."""

    def __init__(self, case: Case) -> None:
        self.case, self.cut_at, self.leaderless_pongs = case, 0.0, 0
        self.ops: List[str] = []
        self.ended = threading.Event()
        super().__init__()

    def welcome(self, body: Dict[str, Any]) -> Dict[str, Any]:
        if self.cut_at and self.case.outage == "deepens":
            self.ended.wait(LATEST_S)
        return dict(super().welcome(body), node="own")

    def told(self, connection: socket.socket, frame: Dict[str, Any]) -> None:
        if frame["type"] == "ping":
            self.pong(connection)
        elif frame["address"] == "holdfast.objects":
            super().told(connection, frame)
        elif (told := Told(connection, frame)).op != "lost" and "replyAddress" in frame:
            self.ops.append(told.op)
            self.cut_at = self.cut_at or time.monotonic()
            told.answer(RESULTS.get(told.op))

    def pong(self, connection: socket.socket) -> None:
        has_leader = not self.cut_at or self.case.outage == "passes" and self.leaderless_pongs == 2
        self.leaderless_pongs += not has_leader
        connection.sendall(framed(json.dumps({"type": "pong"} if has_leader else {"type": "pong", "leader": False})))
        if self.case.outage == "deepens" and self.leaderless_pongs == 2:
            connection.shutdown(socket.SHUT_RDWR)


class Run:
    """One case, with a host of its own. The program holds something until it is told, or until `over` is set."""

    def __init__(self, case: Case, over: threading.Event) -> None:
        self.case, self.over, self.host = case, over, Member(case)
        self.told: List[Any] = []
        self.told_after = 0.0

    def tell(self, how: Any) -> None:
        self.told_after = time.monotonic() - self.host.cut_at
        self.told.append(how)

    def watching(self, held: Any) -> Callable[[], bool]:
        """Returns a function that says whether the work continues."""
        if self.case.asks == "on_lost":
            held.on_lost(self.tell)

        def continues() -> bool:
            if self.case.asks == "lost" and (how := held.lost) is not None:
                self.tell(how)
            if self.told or self.over.is_set():
                self.host.ended.set()
            return not self.host.ended.is_set()
        return continues

    def with_threads(self) -> None:
        with holdfast.Manager(self.host.address, KEY, lease=self.case.lease) as manager:
            with contextlib.ExitStack() as stack:
                if self.case.kind == "job":
                    held: Any = next(jobs := iter(manager.named("x").Queue().consume(stop_on_sigterm=False)))
                    stack.callback(jobs.close)
                else:
                    held = KINDS[self.case.kind](manager.named("x")).lease(600)
                with held:
                    continues = self.watching(held)
                    while continues():
                        time.sleep(0.1)
                        if self.case.is_busy:
                            manager.named("hits").Counter().add(1)
            manager.named("hits").Counter().get()

    async def with_tasks(self) -> None:
        async with aio.Manager(self.host.address, KEY, lease=self.case.lease) as manager:
            async with contextlib.AsyncExitStack() as stack:
                if self.case.kind == "job":
                    jobs: Any = manager.named("x").Queue().consume(stop_on_sigterm=False).__aiter__()
                    stack.push_async_callback(jobs.aclose)
                    held = await jobs.__anext__()
                else:
                    held = await KINDS[self.case.kind](manager.named("x")).lease(600)
                async with held:
                    continues = self.watching(held)
                    while continues():
                        await asyncio.sleep(0.1)
                        if self.case.is_busy:
                            await manager.named("hits").Counter().add(1)
            await manager.named("hits").Counter().get()

    def run(self, is_aio: bool) -> None:
        with self.host:
            asyncio.run(self.with_tasks()) if is_aio else self.with_threads()


class CutOffTest(unittest.TestCase):
    def test_a_holder_that_asks_is_told_in_time_and_the_others_keep_their_sessions(self) -> None:
        over = threading.Event()
        runs = {(case, is_aio): Run(case, over) for case in CASES for is_aio in (False, True)}
        with ThreadPoolExecutor(len(runs)) as threads:  # all at once, because they only wait
            ends = {key: threads.submit(run.run, key[1]) for key, run in runs.items()}
            until = time.monotonic() + LATEST_S
            for run in runs.values():
                if run.case.is_lost:
                    run.host.ended.wait(until - time.monotonic())
            over.set()
        for (case, is_aio), run in runs.items():
            with self.subTest(case=case, is_aio=is_aio):
                self.check(run)
                ends[case, is_aio].result()

    def check(self, run: Run) -> None:
        settled = {"release", "acknowledge", "fail"} & set(run.host.ops)
        if not run.case.is_lost:
            self.assertEqual(([], 1), (run.told, len(run.host.wishes)))
            self.assertEqual({"acknowledge" if run.case.kind == "job" else "release"}, settled)
            return
        self.assertEqual(1, len(run.told))
        if run.case.kind == "job":
            self.assertIsInstance(run.told[0], holdfast.NotOwner)
        else:
            self.assertEqual("session_ended", run.told[0])
        self.assertTrue(run.case.lease - 4 < run.told_after < run.case.lease - 1, run.told_after)
        self.assertEqual(set(), settled)
        self.assertNotIn("resume", run.host.wishes[-1])  # nobody would release what the session holds
        self.assertGreater(len(run.host.wishes), 1)
