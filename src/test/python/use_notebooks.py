"""Actors in workers, as clients see them: use_notebooks.py LAUNCHER BRIDGE PYTHON KEYFILE CLERK_KEYFILE [-kTEST…]

The host has the Java actor `courier`, and the user `clerk`."""
import asyncio
import contextlib
import decimal
import os
import pathlib
import shutil
import subprocess
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from multiprocessing.managers import BaseManager
from typing import Any, Callable, Iterator

import holdfast
from notebooks import Notebook, Torn

LAUNCHER, BRIDGE, PYTHON, KEY_FILE, CLERK_FILE = sys.argv[1:6]
CLIENTS = pathlib.Path(__file__).resolve().parents[3] / "clients"
KEY = pathlib.Path(KEY_FILE).read_bytes().strip()
m = holdfast.Manager(BRIDGE, KEY, lease=60)


@contextlib.contextmanager
def worker(*options: str, version: str = "1") -> Iterator[None]:
    program = [LAUNCHER, "worker"] if options else [sys.executable, CLIENTS / "python/holdfast/worker.py"]  # no JVM
    command = [*program, "notebooks", "--processes", "1", *(options or ("--at", PYTHON, "--authkey-file", KEY_FILE))]
    with subprocess.Popen(command, cwd=os.path.dirname(__file__), stdout=subprocess.PIPE,
                          env=dict(os.environ, NOTEBOOKS=version)) as process:
        try:
            for _ in range(1 if options else 2):
                assert process.stdout and process.stdout.readline().startswith(b"READY")
            yield
        finally:
            process.terminate()
            process.wait()


def until(look: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + 90
    while not (seen := look()):
        assert time.monotonic() < deadline
        time.sleep(0.05)
    return seen


def await_stuck(text: str) -> None:
    until(lambda: any(text in each["text"] for each in m.host.overview()["stuck"]))


class WithAWorker(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        stack.enter_context(worker())

    def setUp(self) -> None:
        self.key = self._testMethodName
        self.book: Any = m.actor(Notebook, self.key)

    def test_all_clients_call_the_same_actor(self) -> None:
        async def write() -> None:
            async with holdfast.aio.Manager(BRIDGE, KEY) as other:
                await other.actor("notebook", self.key).write(line=(1, b"2", {3}))
                with self.assertRaises(Torn):
                    await holdfast.aio.returned(other.actor(Notebook, self.key).tear())
        asyncio.run(write())
        BaseManager.register("notebook")
        stock: Any = BaseManager(("127.0.0.1", int(PYTHON.rpartition(":")[2])), KEY)
        stock.connect()
        self.assertEqual(2, stock.notebook(self.key).write("stock"))
        self.assertRaises(Torn, stock.notebook(self.key).tear)
        self.assertEqual([(1, b"2", {3}), "stock"], self.book.read())

    @unittest.skipUnless(shutil.which("node") or os.environ.get("CI") == "true", "node is not installed")
    def test_node_calls_it(self) -> None:
        program = """const [client, at, key, name] = process.argv.slice(1);
            const holdfast = await (await import(client)).connect(at, { key });
            await holdfast.actor('notebook', name).write({ from: 'node' });
            await holdfast.close();"""
        subprocess.run(["node", "--input-type=module", "-e", program, CLIENTS / "node/index.js", BRIDGE, KEY, self.key],
                       check=True)
        self.assertEqual([{"from": "node"}], self.book.read())

    def test_a_failed_call_changes_and_sends_nothing(self) -> None:
        self.book.write("kept")
        self.assertRaisesRegex(Torn, "'page', 3", self.book.tear)
        self.assertRaisesRegex(TypeError, "attribute 'lines'", self.book.spoil, "object")
        self.assertRaisesRegex(holdfast.TooLarge, "attribute 'lines'", self.book.spoil, "huge")
        self.assertRaisesRegex(holdfast.TooLarge, "attribute 'lines'", self.book.fill)
        self.assertRaisesRegex(Exception, "local object", self.book.spoil, "result")
        self.assertRaisesRegex(TypeError, "marked reads", self.book.cheat)
        self.assertRaises(TypeError, self.book.write)
        self.assertRaises(holdfast.NoSuchOperation, self.book.delete)
        self.assertRaises(holdfast.Denied, getattr(self.book, "$refused"))
        self.assertRaises(holdfast.NoSuchObject, self.book.tell, "notbook", "1", "write", 1)
        self.assertRaises(holdfast.NoSuchOperation, self.book.tell, "notebook", "1", "wrte", 1)
        self.assertRaises(holdfast.TooLarge, self.book.tell, "notebook", "1", "write", "x" * (2 << 20))
        self.assertEqual(0, self.book.describe()["outbox"])
        self.assertEqual(["kept"], self.book.read())

    def test_entries_are_read_wherever_their_actor_runs(self) -> None:
        for book in (m.actor(Notebook, "%s %d" % (self.key, number)) for number in range(8)):
            book.note("tea", (1, b"2"))
            self.assertEqual({"tea": [(1, b"2"), 3]}, book.note("tea", 3))

    def test_a_method_that_ends_its_workers_fails(self) -> None:
        self.assertRaisesRegex(RuntimeError, "5 workers were lost", self.book.crash)
        self.assertEqual(1, self.book.write("next"))

    def test_only_a_changed_actor_is_stored(self) -> None:
        stored = []
        for call in self.book.read, lambda: self.book.write(1), self.book.burn:
            call()
            stored.append(self.book.describe()["state_version"])
        self.assertEqual([None, 1, None], stored)

    def test_messages_go_through_java_in_order(self) -> None:
        for number in range(10):
            self.book.tell("courier", "1", "carry", self.key, number)
        until(lambda: len(self.book.read()) == 10)
        self.assertEqual(list(range(10)), self.book.read())
        self.assertEqual(list(range(10)), m.actor("courier", "2").peek(self.key))

    def test_messages_carry_instances_and_reach_queues(self) -> None:
        jobs = m.named("jobs").Queue()
        self.book.tell("jobs", None, "put", "job")
        self.assertEqual("job", jobs.get(timeout=90))
        self.assertEqual(0, self.book.question("jobs", None, "size"))
        twice = [[decimal.Decimal(1)]] * 2
        self.book.tell("notebook", self.key, "describe_argument", twice)
        self.book.later("describe_argument", twice)
        until(lambda: len(self.book.read()) == 2)
        self.assertEqual([repr(twice)] * 2, self.book.read())

    def test_refusals_come_back(self) -> None:
        self.book.tell("notebook", "other", "tear")
        self.assertEqual(["notebook/other.tear: Torn: ('page', 3)"], until(self.book.read))
        self.book.later("tear")
        until(lambda: len(self.book.read()) == 2)
        m.actor(Notebook, "careless").tell("notebook", "other", "tear")
        await_stuck("'notebook/careless' has called notebook/other.tear")

    def test_reminders_come_until_they_are_cancelled(self) -> None:
        self.book.later("tick")
        until(lambda: not self.book.describe()["reminders"])
        self.assertEqual(["tick"] * 3, self.book.read())

    def test_questions_only_read_and_have_no_cycles(self) -> None:
        m.actor(Notebook, "asked").write("a")
        self.assertEqual([["a"], []], self.book.gather("asked", "blank"))
        self.assertRaisesRegex(holdfast.BadArguments, "Use send", self.book.question, "notebook", "asked", "write", 1)
        self.assertRaisesRegex(holdfast.Denied, "wait for ever", self.book.question, "notebook", "asked", "question",
                               "notebook", self.key, "read")


class WithChangingWorkers(unittest.TestCase):
    def test_a_new_version_comes_worker_by_worker(self) -> None:
        purse, untouched = m.actor("purse", "1"), m.actor("purse", "2")
        with worker():
            self.assertEqual((1, 1), (purse.add(), untouched.add()))
            with worker(version="2"):
                self.assertEqual(101, purse.tip())
                self.assertEqual([2, 3, 4, 5], [purse.add() for _ in range(4)])
            self.assertRaisesRegex(holdfast.Unavailable, "state of version 2", purse.add)
            await_stuck("state of version 2")
            self.assertEqual(2, untouched.add())
        self.assertRaises(holdfast.Timeout, holdfast.within(purse, 2).add)
        with ThreadPoolExecutor(1) as thread:
            waiting = thread.submit(holdfast.within(purse, 180).add)
            await_stuck("1 call waits for a worker that has the actor type 'purse'")
            with worker(version="2"):
                self.assertEqual(6, waiting.result())

    def test_a_worker_has_the_permissions_of_its_user(self) -> None:
        book = m.actor(Notebook, "of the clerk")
        with worker("--at", BRIDGE, "--user", "clerk", "--authkey-file", CLERK_FILE):
            book.tell("notebook", "allowed", "write", "hello")
            self.assertEqual(["hello"], until(m.actor(Notebook, "allowed").read))
            self.assertRaisesRegex(holdfast.Denied, "user 'clerk'", book.tell, "notebook", "secret", "write", 1)
            self.assertRaisesRegex(holdfast.Denied, "user 'clerk'", book.question, "notebook", "secret", "read")
            self.assertRaises(Torn, book.tear)
            self.assertEqual([{"tea": [1]}, {"tea": [1, 2]}], [book.note("tea", 1), book.note("tea", 2)])
            self.assertEqual([], m.actor(Notebook, "secret").read())

        class Safe(holdfast.Actor, type="safe"):
            pass
        with holdfast.Manager(BRIDGE, pathlib.Path(CLERK_FILE).read_bytes(), user="clerk") as clerk:
            self.assertRaisesRegex(holdfast.Denied, "offer_actor", clerk.run_actors, Safe)


if unittest.main(argv=sys.argv[:1] + sys.argv[6:], testRunner=unittest.TextTestRunner(sys.stdout),
                 exit=False).result.wasSuccessful():
    print("PASSED", flush=True)
