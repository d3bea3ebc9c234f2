"""Manager.share gives an instance of the program a name."""
import asyncio
import os
import pathlib
import pickle
import queue
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from multiprocessing.managers import BaseManager
from typing import Any

import holdfast
from holdfast import aio
from holdfast.private import command

from . import test_restarts
from .drop_in import LATEST_S, Clerk, Meeting, NoBudget
from .host import CI, PACKAGES, PYTHONPATH, real_processes, starts_hosts


class Employee:
    salary = 100
    hook: Any = None

    @property
    def mood(self) -> None:
        raise AssertionError("sharing has run a property")

    def raise_salary(self, by: int) -> int:
        if by > 50:
            raise NoBudget(by)
        self.salary += by
        return self.salary

    def work(self, *args: Any) -> Any:
        return self.hook(*args)

    async def report(self, jobs: Any) -> int:
        await jobs.put(self.salary)
        return threading.get_ident()


def when_back(proxy: Any) -> Any:
    until = time.monotonic() + LATEST_S
    while True:
        try:
            return proxy.raise_salary(0)
        except (LookupError, ConnectionError):
            assert time.monotonic() < until, "it was not shared again"
            time.sleep(0.02)


@starts_hosts
class SharedInstancesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.host = private._host
        cls.m = holdfast.Manager(cls.host.bridge, cls.host.key)
        cls.addClassCleanup(cls.m.shutdown)

    def test_others_call_the_very_instance_until_its_block_ends(self) -> None:
        employee, client = Employee(), type("Client", (BaseManager,), {})
        client.register("bob")
        standard = client(("127.0.0.1", int(self.host.python.rpartition(":")[2])), self.host.key)
        standard.connect()
        with self.m.share("bob", employee):
            bob = self.m.find("bob")
            self.assertEqual((110, 111, 111),
                             (bob.raise_salary(by=10), standard.bob().raise_salary(1), employee.salary))
            self.assertEqual("Employee", bob.describe()["type"])
            self.assertRaises(NoBudget, bob.raise_salary, 99)
            self.assertRaisesRegex(holdfast.WrongType, "is taken", self.m.share, "bob", Clerk())
        self.assertRaises(holdfast.NoSuchObject, self.m.find, "bob")

    @real_processes()
    @unittest.skipUnless(CI or shutil.which("node"), "it needs node")
    def test_java_and_node_call_it(self) -> None:
        script = ("import { connect } from 'holdfast'; const host = await connect('%s', { key: process.env."
                  "HOLDFAST_AUTHKEY }); console.log(await (await host.find('eve')).raise_salary(2));"
                  "await host.close()")
        commands = ([*command(), "call", "--at", self.host.bridge, "eve", "raise_salary", "1"],
                    ["node", "--input-type=module", "-e", script % self.host.bridge])
        with self.m.share("eve", Employee()):
            said = [subprocess.check_output(each, cwd=pathlib.Path(PACKAGES).with_name("node"), timeout=LATEST_S,
                                            env=dict(os.environ, HOLDFAST_AUTHKEY=self.host.key.decode()))
                    for each in commands]
        self.assertEqual([101, 103], list(map(int, said)))

    def test_it_shares_only_what_is_exposed_also_of_a_built_in_class(self) -> None:
        items = [1]
        with self.m.share("items", items, exposed=["append"]):
            self.m.find("items").append(2)
            self.assertRaises(AttributeError, self.m.find("items").clear)
            workers = self.m.find("workers")
            number = next(each["number"] for each in workers.offered()["workers"] if each["name"] == "items")
            self.assertRaisesRegex(AttributeError, "only these", workers.invoke, "%d.1" % number, "clear")
        self.assertEqual([1, 2], items)
        self.assertRaises(TypeError, self.m.share, "items", items, exposed=["missing"])
        self.assertRaises(TypeError, self.m.share, items, "items")
        self.assertRaises(holdfast.BadArguments, self.m.share, "x" * 256, items)
        self.assertRaises(holdfast.TooLarge, self.m.share, "x", type("X", (), {"m%d" % n: id for n in range(1_001)})())

    def test_a_bad_call_fails_alone(self) -> None:
        employee = Employee()
        with self.m.share("ann", employee):
            ann = holdfast.pinned(self.m.find("ann"))
            self.assertRaisesRegex(pickle.UnpicklingError, "instances=True", ann.work, Clerk())
            for employee.hook, text in (threading.Lock, "has run, but"), (sys.exit, "SystemExit"):
                self.assertRaisesRegex(holdfast.Failed, text, ann.work)
            employee.hook = self.m.find
            self.assertRaisesRegex(holdfast.Failed, "NoSuchObject", ann.work, "nobody")
            self.assertEqual(100, ann.raise_salary(0))

    def test_closing_lets_the_running_method_answer(self) -> None:
        employee, begun = Employee(), queue.Queue()
        employee.hook = self.m.share("eve", employee).close
        self.assertIsNone(self.m.find("eve").work())
        with ThreadPoolExecutor(1) as other, self.m.share("eve", employee) as share:
            employee.hook = lambda: begun.put(1) or share._closing.wait(LATEST_S)
            answer = other.submit(self.m.find("eve").work)
            begun.get(timeout=LATEST_S)
        self.assertTrue(answer.result())

    def test_with_asyncio_methods_run_on_the_loop(self) -> None:
        async def run() -> None:
            async with aio.Manager(self.host.bridge, self.host.key) as m:
                async with m.share("joe", Employee()):
                    joe, jobs = await m.find("joe"), await m.Queue()
                    self.assertEqual((101, threading.get_ident(), 101),
                                     (await joe.raise_salary(1), await joe.report(jobs), await jobs.get()))
                    with self.assertRaises(NoBudget):
                        await joe.raise_salary(99)
                await m.share("joe", Clerk())
        asyncio.run(run())
        self.assertRaises(holdfast.NoSuchObject, self.m.find, "joe")

    @unittest.skipUnless(hasattr(signal, "SIGSTOP"), "no such signal here")
    def test_a_caller_that_gives_up_cancels_a_coroutine(self) -> None:
        async def run() -> None:
            employee, begun, cancelled = Employee(), asyncio.Event(), asyncio.Event()

            async def wait() -> None:
                begun.set()
                try:
                    await asyncio.Event().wait()
                finally:
                    cancelled.set()
            employee.hook = wait
            async with aio.Manager(self.host.bridge, self.host.key) as m, m.share("waiter", employee):
                waiter = await m.find("waiter")
                waiting = asyncio.ensure_future(waiter.work())
                await begun.wait()
                waiting.cancel()
                await asyncio.wait_for(cancelled.wait(), LATEST_S)
                self.assertEqual(101, await waiter.raise_salary(1))
        asyncio.run(run())

    def test_it_warns_of_what_has_no_effect(self) -> None:
        with self.assertLogs("holdfast") as logs:
            self.m.share("sized", [], exposed=["__len__", "__str__"]).close()
        self.assertEqual(1, len(logs.output))
        self.assertIn("cannot call __len__ of", logs.output[0])

    def test_it_refuses_an_instance_whose_methods_must_run_concurrently(self) -> None:
        meeting = Meeting()
        self.assertRaisesRegex(TypeError, "sets _concurrent_", self.m.share, "meeting", meeting)
        meeting._concurrent_ = False
        self.m.share("meeting", meeting).close()

    def test_it_ends_with_its_process_and_returns_after_a_freeze(self) -> None:
        program = ("import holdfast, sys; from tests.test_shared_instances import Employee\n"
                   "holdfast.Manager(sys.argv[1], lease=1, idle=1).share('kim', Employee()); print(); input()")
        environment = dict(os.environ, PYTHONPATH=PYTHONPATH, HOLDFAST_AUTHKEY=self.host.key.decode())
        with subprocess.Popen([sys.executable, "-uc", program, self.host.bridge], env=environment,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as owner:
            try:
                owner.stdout.readline()
                kim = self.m.find("kim")
                kim.raise_salary(5)
                owner.send_signal(signal.SIGSTOP)
                os.waitpid(owner.pid, os.WUNTRACED)
                self.assertRaises((holdfast.Unknown, LookupError), kim.raise_salary, 0)
                owner.send_signal(signal.SIGCONT)
                self.assertEqual(105, when_back(kim))
            finally:
                owner.kill()
        with self.m.share("kim", Employee()):
            self.assertEqual(100, kim.raise_salary(0))

    def test_the_same_instance_is_back_after_a_drop_and_a_crash_of_the_host(self) -> None:
        employee = Employee()
        with tempfile.TemporaryDirectory() as directory:
            host = test_restarts.Served(directory)
            try:
                key = pathlib.Path(directory, "authkey").read_bytes()
                with holdfast.Manager(host.at, key) as m, m.share("bob", employee) as share:
                    bob = m.find("bob")
                    employee.hook = lambda: share._line.stream.end() or employee.raise_salary(5)
                    self.assertEqual(105, bob.work())
                    employee.hook = bytes
                    self.assertRaisesRegex(holdfast.Failed, "TooLarge", bob.work, 17 << 20)
                    bob.drop()
                    self.assertEqual(105, when_back(bob))
                    host.kill()
                    host.start()
                    self.assertEqual(105, when_back(bob))
            finally:
                host.kill()

    def test_a_class_with_the_name_share_is_still_made(self) -> None:
        kind = type("Office", (holdfast.Manager,), {})
        kind.register("share", os.path.join)
        with kind() as private, holdfast.Manager(private.address, private._host.key) as m:
            self.assertEqual(["A", "B"], [private.share("a").upper(), m.share("", "b").upper()])

            async def run() -> Any:
                async with aio.Manager(private.address, private._host.key) as other:
                    return await other.share("", "c").upper(), await (await other.share("", "d")).upper()
            self.assertEqual(("C", "D"), asyncio.run(run()))
