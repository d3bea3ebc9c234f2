"""What an outage or an interruption must not take: items, locks, calls."""
import asyncio
import contextlib
import queue
import threading
import time
import unittest

import holdfast
from holdfast import aio

from .scripted_host import KEY, LATEST_S, ScriptedHost

ITEM = {"confirm": True}


class Client:
    """A program in a thread of its own, which uses the client for threads or the one for asyncio."""

    def __init__(self, host, is_aio, **settings):
        self.host, self.is_aio, self.settings = host, is_aio, dict({"patience": 20, "lease": 20}, **settings)

    def run(self, program):
        """Starts `program(m, wait)`, where `await wait(x)` is what asyncio programs write as `await x`."""
        def threads():
            with holdfast.Manager(self.host.address, KEY, **self.settings) as manager:
                try:
                    program(manager, None).send(None)
                except StopIteration as done:
                    return done.value

        async def tasks():
            async with aio.Manager(self.host.address, KEY, **self.settings) as manager:
                return await program(manager, True)
        return Running((lambda: asyncio.run(tasks())) if self.is_aio else threads)


class Running:
    def __init__(self, function):
        self.outcome = []

        def run():
            try:
                self.outcome.append((function(), None))
            except BaseException as error:
                self.outcome.append((None, error))
        self.thread = threading.Thread(target=run, daemon=True)
        self.thread.start()

    def result(self):
        self.thread.join(LATEST_S)
        if not self.outcome:
            raise AssertionError("the program still runs")
        value, error = self.outcome[0]
        if error is not None:
            raise error
        return value


async def of(value, is_aio):
    """The result of a call, of either client."""
    return await value if is_aio else value


def with_both(test):
    """Runs a test with the client for threads, and then with the one for asyncio."""
    def run(self):
        for is_aio in (False, True):
            with self.subTest(asyncio=is_aio):
                test(self, is_aio)
    return run


class OutagesTest(unittest.TestCase):
    @with_both
    def test_a_received_item_is_confirmed_before_the_program_has_it(self, is_aio):
        async def program(m, is_aio):
            jobs = m.named("jobs").Queue()
            item = await of(jobs.get(), is_aio)
            got.set()
            await of(jobs.size(), is_aio)
            return item
        with ScriptedHost() as host:
            got = threading.Event()
            client = Client(host, is_aio).run(program)
            get = host.next("get")
            self.assertFalse(got.is_set())
            get.answer("job", **ITEM)
            self.assertEqual({"call": get.body["call"]}, host.next("received").body)
            size = host.next("size")
            self.assertGreater(size.body["floor"], get.body["call"])
            size.answer(0)
            self.assertEqual("job", client.result())
            self.assertTrue(host.wishes[0]["confirms"])

    @with_both
    def test_a_connection_that_ends_right_after_its_handshake_is_made_again(self, is_aio):
        class Host(ScriptedHost):
            def greeted(self, connection, body):
                if "resume" in body and len(self.wishes) < 6:
                    connection.shutdown(2)

        async def program(m, is_aio):
            return await of(m.named("jobs").Queue().size(), is_aio)
        with Host() as host:
            client = Client(host, is_aio, lease=600).run(program)
            host.next("size")
            host.drop_connections()
            host.next("size").answer(7)
            self.assertEqual(7, client.result())

    @with_both
    def test_a_confirmation_that_may_be_lost_is_repeated(self, is_aio):
        async def program(m, is_aio):
            jobs = m.named("jobs").Queue()
            await of(jobs.get(), is_aio)
            await of(jobs.size(), is_aio)
            await of(jobs.size(), is_aio)
        with ScriptedHost() as host:
            client = Client(host, is_aio).run(program)
            get = host.next("get")
            get.answer("job", **ITEM)
            host.next("received")
            host.next("size")
            host.drop_connections()
            self.assertEqual({"call": get.body["call"]}, host.next("received").body)
            host.next("size").answer(0)
            host.next("size").answer(0)
            client.result()

    @with_both
    def test_a_goodbye_confirms_what_was_received_and_nothing_else(self, is_aio):
        async def program(m, is_aio):
            jobs = m.named("jobs").Queue()
            await of(jobs.get(), is_aio)
            if is_aio:
                asyncio.ensure_future(jobs.get()).add_done_callback(lambda task: task.exception())
            else:
                m._line.start(jobs._prefix, "get", '"')
            while not asked.is_set():
                await asyncio.sleep(0.01) if is_aio else time.sleep(0.01)
        with ScriptedHost() as host:
            asked = threading.Event()
            client = Client(host, is_aio).run(program)
            host.next("get").answer("job", **ITEM)
            host.next("received")
            second = host.next("get")
            asked.set()
            client.result()
            self.assertEqual(second.body["call"], host.floor)

    @with_both
    def test_what_cannot_be_opened_is_not_confirmed(self, is_aio):
        async def program(m, is_aio):
            return await of(m.named("jobs").Queue().get(), is_aio)
        with ScriptedHost() as host:
            client = Client(host, is_aio).run(program)
            get = host.next("get")
            get.answer(None, pickle="gASVEQAAAAAAAACMAm9zlIwGc3lzdGVtlJOULg==", **ITEM)  # os.system
            back = host.next("put_back")
            self.assertEqual([get.body["call"]], list(back.args))
            with contextlib.suppress(OSError):  # it may have left, and then its session ends
                back.answer(True)
            with self.assertRaisesRegex(Exception, "not plain data"):
                client.result()

    @with_both
    def test_undoing_is_repeated_until_it_has_happened(self, is_aio):
        """The program gives up a get that has taken an item already, and the network fails again and again."""
        async def program(m, is_aio):
            jobs = m.named("jobs").Queue()
            if is_aio:
                task = asyncio.ensure_future(jobs.get())
                while not asked.is_set():
                    await asyncio.sleep(0.01)
                task.cancel()
            else:
                call = m._line.start(jobs._prefix, "get", '"')
                asked.wait(LATEST_S)
                m._line._abandon(call)
            gone.set()
            while not over.is_set():
                await asyncio.sleep(0.01) if is_aio else time.sleep(0.01)
        with ScriptedHost() as host:
            asked, gone, over = threading.Event(), threading.Event(), threading.Event()
            client = Client(host, is_aio, patience=0.5).run(program)
            get = host.next("get")
            asked.set()
            self.assertEqual("cancel", host.next().op)
            self.assertTrue(gone.wait(LATEST_S))  # the program goes on
            get.answer("job", **ITEM)
            for _ in range(3):
                back = host.next("put_back")
                self.assertEqual([get.body["call"]], list(back.args))
                host.drop_connections()
            host.next("put_back").answer(True)
            host.quiet()
            over.set()
            client.result()

    @with_both
    def test_a_release_goes_on_after_an_outage(self, is_aio):
        async def program(m, is_aio):
            lock = m.named("lock").Lock()
            if is_aio:
                async with lock:
                    pass
            else:
                with lock:
                    pass
            left.set()
            while not over.is_set():
                await asyncio.sleep(0.01) if is_aio else time.sleep(0.01)
        with ScriptedHost() as host:
            left, over = threading.Event(), threading.Event()
            client = Client(host, is_aio, patience=0.5).run(program)
            host.next("acquire").answer(True)
            for _ in range(3):
                host.next("release")
                host.drop_connections()
            self.assertTrue(left.wait(LATEST_S))  # patience is over, but the program hears of no error
            host.next("release").answer(None)
            host.quiet()
            over.set()
            client.result()

    @with_both
    def test_a_lock_that_was_lost_before_its_release_is_an_error(self, is_aio):
        async def program(m, is_aio):
            lock = m.named("lock").Lock()
            async with lock if is_aio else _waiting(lock):
                host.forgets = True
                host.drop_connections()
                time.sleep(0.1)
        with ScriptedHost() as host:
            client = Client(host, is_aio).run(program)
            host.next("acquire").answer(True)
            host.next("release").fail("NotOwner")
            with self.assertRaises(holdfast.NotOwner):
                client.result()

    @with_both
    def test_a_holder_is_told_when_its_lock_is_lost_with_its_node(self, is_aio):
        async def program(m, is_aio):
            held = await of(m.named("lock").Lock().lease(3600), is_aio)
            told = queue.SimpleQueue()
            held.on_lost(told.put)
            return await asyncio.get_running_loop().run_in_executor(None, told.get, True, LATEST_S) if is_aio \
                else told.get(timeout=LATEST_S)
        answers = {"gone": lambda call: call.fail("NoSuchObject"), "re-created": lambda call: call.answer("released")}
        for case, answer in answers.items():
            with self.subTest(case), ScriptedHost() as host:
                client = Client(host, is_aio).run(program)
                host.next("lease").answer({"token": 7, "lease_ms": 3600000, "waited_ms": 0})
                host.next("lost").fail("Unknown")
                answer(host.next("lost"))
                self.assertEqual("dropped", client.result())

    @with_both
    def test_a_hold_that_outlives_an_unanswered_question_can_still_be_released(self, is_aio):
        async def program(m, is_aio):
            lock = m.named("lock").Lock()
            held = await of(lock.lease(3600), is_aio)
            held.on_lost(told.append)
            await of(lock.locked(), is_aio)
            return held.lost
        told = []
        with ScriptedHost() as host:
            client = Client(host, is_aio).run(program)
            host.next("lease").answer({"token": 7, "lease_ms": 3600000, "waited_ms": 0})
            host.next("lost").fail("Unknown")
            locked = host.next("locked")
            probe = host.next("lost")
            self.assertEqual([7, 0], probe.body["args"])
            probe.answer(None)
            host.next("lost").answer("released")
            locked.answer(False)
            self.assertEqual(("released", []), (client.result(), told))

    @with_both
    def test_waiting_calls_go_on_after_a_restart(self, is_aio):
        waits = {"get": lambda m: m.named("q").Queue().get(), "acquire": lambda m: m.named("l").Lock().acquire(),
                 "lease": lambda m: m.named("l").Lock().lease(5), "join": lambda m: m.named("q").Queue().join(),
                 "await": lambda m: m.named("e").Event().wait(5), "next": lambda m: m.named("t").Topic().next("me"),
                 "facts": lambda m: m.named("q").Queue().facts(5)}
        for op, call in waits.items():
            async def program(m, is_aio):
                return await of(call(m), is_aio)
            with self.subTest(op), ScriptedHost() as host:
                client = Client(host, is_aio).run(program)
                first = host.next(op)
                host.drop_connections()  # as a host does that stops in an orderly way
                again = host.next(op)
                self.assertEqual((first.body["call"], 7), (again.body["call"], again.body["incarnation"]))
                again.answer(None)
                client.result()

    @with_both
    def test_a_repeated_call_never_runs_on_another_object(self, is_aio):
        async def program(m, is_aio):
            return await of(m.named("hits").Counter().add(), is_aio)
        with ScriptedHost() as host:
            client = Client(host, is_aio).run(program)
            self.assertNotIn("incarnation", host.next("add").body)  # the first time, it means the name
            host.drop_connections()
            add = host.next("add")
            self.assertEqual(7, add.body["incarnation"])
            add.fail("ObjectGone", about="hits", late=True)
            host.next("find").answer({"name": "hits", "type": "counter", "incarnation": 8, "created": False})
            with self.assertRaises(holdfast.Unknown):
                client.result()

    @with_both
    def test_an_answer_is_as_long_as_the_host_allows(self, is_aio):
        async def program(m, is_aio):
            return len(await of(m.named("jobs").Queue().get(), is_aio))
        with ScriptedHost() as host:
            welcome = host.welcome
            host.welcome = lambda body: dict(welcome(body), frame=1 << 26)
            client = Client(host, is_aio).run(program)
            host.next("get").answer("x" * (33 << 20))
            self.assertEqual(33 << 20, client.result())

    @with_both
    def test_a_repeated_call_of_a_pinned_proxy_may_have_run(self, is_aio):
        async def program(m, is_aio):
            hits = (aio if is_aio else holdfast).pinned(await of(m.named("hits").Counter(), is_aio))
            return await of(hits.add(), is_aio)
        with ScriptedHost() as host:
            client = Client(host, is_aio).run(program)
            host.next("add")
            host.drop_connections()
            host.next("add").fail("ObjectGone", about="hits", late=True)
            self.assertRaises(holdfast.Unknown, client.result)

    @with_both
    def test_an_idle_manager_goes_to_the_next_host(self, is_aio):
        """What it had at the first one is lost, but its next call has not been sent there."""
        async def program(m, is_aio):
            hits = m.named("hits").Counter()
            await of(hits.get(), is_aio)
            idle.set()
            while not gone.is_set():
                await asyncio.sleep(0.01) if is_aio else time.sleep(0.01)
            return await of(hits.add(), is_aio)
        with ScriptedHost() as first, ScriptedHost() as second:
            idle, gone, second.forgets = threading.Event(), threading.Event(), True
            client = Client(first, is_aio)
            client.host = type("Both", (), {"address": [first.address, second.address]})
            client = client.run(program)
            first.next("get").answer(0)
            self.assertTrue(idle.wait(LATEST_S))
            first.vanish()
            time.sleep(0.1)
            gone.set()
            second.next("add").answer(5)
            self.assertEqual(5, client.result())

    @with_both
    def test_the_log_tells_of_outages(self, is_aio):
        async def program(m, is_aio):
            return await of(m.named("hits").Counter().get(), is_aio)
        with self.assertLogs("holdfast", "WARNING") as log, ScriptedHost() as host:
            client = Client(host, is_aio).run(program)
            host.next("get")
            host.refuses = True
            host.drop_connections()
            until = time.monotonic() + LATEST_S
            while not log.output and time.monotonic() < until:
                time.sleep(0.01)
            host.refuses = False
            host.next("get").answer(5)
            self.assertEqual(5, client.result())
        self.assertRegex(log.output[0], "WARNING:holdfast:127.0.0.1:.* does not answer .*; calls wait for up to 20 s")
        self.assertRegex(log.output[1], "answers again")

    def test_a_silent_connection_is_tried_before_a_call_is_sent(self):
        """A machine that lost its power says nothing: only a ping can tell."""
        with ScriptedHost() as host, ScriptedHost() as other:
            other.forgets, said = True, queue.Queue()
            with holdfast.Manager([host.address, other.address], KEY, lease=1) as manager:
                hits = manager.named("hits").Counter()
                host.script = lambda connection, frame: said.put(frame["type"])  # not even a pong
                time.sleep(0.7)
                adding = Running(hits.add)
                other.next("add").answer(1)
                self.assertEqual(1, adding.result())
            self.assertEqual({"ping"}, {said.get_nowait() for _ in range(said.qsize())})

    def test_idle_programs_send_pings_if_they_promised_to(self):
        with ScriptedHost() as host:
            pings = threading.Semaphore(0)
            told = host.script

            def script(connection, frame):
                if frame["type"] == "ping":
                    pings.release()
                told(connection, frame)
            host.script = script
            with holdfast.Manager(host.address, KEY, idle=0.3):
                self.assertEqual(300, host.wishes[0]["idle"])
                began = time.monotonic()
                for _ in range(6):
                    self.assertTrue(pings.acquire(timeout=LATEST_S))
                self.assertLess(time.monotonic() - began, 5)


@contextlib.asynccontextmanager
async def _waiting(lock):
    with lock:
        yield


if __name__ == "__main__":
    unittest.main()
