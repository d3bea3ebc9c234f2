"""One JVM serves all private hosts of a process, and ends with it."""
import asyncio
import contextlib
import multiprocessing
import os
import pathlib
import pickle
import re
import signal
import socket
import subprocess
import sys
import tempfile
import textwrap
import unittest
import weakref
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Iterator, Tuple
from unittest import mock

import holdfast
from holdfast import aio, keys, private_jvm
from holdfast.private import key_of_program

from .host import PYTHONPATH, real_processes, starts_hosts
from .marks import release
from .programs import LATEST_S

on_linux = unittest.skipUnless(os.path.isdir("/proc/self"), "no /proc here")


@contextlib.contextmanager
def real_jvms(heap: str = "", **variables: str) -> Iterator[None]:
    with real_processes():
        command = re.sub(r"'-Xmx\w+'", "", os.environ["HOLDFAST_COMMAND"])
        options = {"JAVA_TOOL_OPTIONS": "-Xmx" + heap} if heap else {}
        with mock.patch.dict(os.environ, HOLDFAST_COMMAND=command, **options, **variables):
            yield


def pid_of(manager: Any) -> int:
    return int(manager._host.process.pid)


def until(condition: Any, what: str) -> None:
    for waited in private_jvm.pauses():
        if condition():
            return
        if waited > 30:
            raise AssertionError("waited in vain until " + what)


def runs(pid: int) -> bool:
    with contextlib.suppress(OSError):
        return pathlib.Path("/proc/%d/cmdline" % pid).read_bytes() != b""
    return False


def held_by(pid: int) -> Tuple[int, int]:
    """Open files, and threads of Vert.x."""
    threads = 0
    for name in pathlib.Path("/proc/%d/task" % pid).glob("*/comm"):
        with contextlib.suppress(OSError):
            threads += name.read_text().startswith("vert")
    return len(os.listdir("/proc/%d/fd" % pid)), threads


def first_of(pickled: bytes, answers: Any) -> None:
    answers.send([each[0] for each in pickle.loads(pickled)])


@starts_hosts
@on_linux
class SharedTest(unittest.TestCase):
    def setUp(self) -> None:
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        stack.enter_context(real_jvms())
        self.first = stack.enter_context(holdfast.Manager())

    def test_hosts_share_the_jvm_and_nothing_else(self) -> None:
        with holdfast.Manager() as second:
            self.assertEqual(pid_of(self.first), pid_of(second))
            self.first.named("a").list([1])
            self.assertRaises(holdfast.NoSuchObject, second.find, "a")
            self.assertRaises(holdfast.Denied, holdfast.Manager, second.address, self.first._host.key)
            host = second._host
        for address in host.bridge, host.python:
            self.assertRaises(ConnectionRefusedError, socket.create_connection, tuple(address.split(":")))
        self.assertFalse(os.path.exists(host.directory))
        self.assertEqual([1], list(self.first.find("a")))

    def test_the_key_of_the_program_still_opens_its_hosts(self) -> None:
        async def find() -> Any:
            async with aio.Manager(self.first.address, key_of_program()) as other:
                return await (await other.find("a")).length()
        self.first.named("a").list([1])
        with holdfast.Manager(self.first.address, key_of_program()) as other:
            self.assertEqual((1, 1), (len(other.find("a")), asyncio.run(find())))

    def test_a_new_process_opens_the_pickled_proxies_of_each_host(self) -> None:
        with holdfast.Manager() as second:
            lists, (here, there) = [self.first.list([1]), second.list([2])], multiprocessing.Pipe()
            pickled = pickle.dumps(lists)
            self.assertNotIn(second._host.key, pickled)
            with there:
                child = multiprocessing.get_context("spawn").Process(target=first_of, args=(pickled, there))
                child.start()
            self.assertEqual([1, 2], here.recv())
            child.join()

    def test_a_connection_to_an_earlier_host_on_the_same_port_is_not_used(self) -> None:
        """A worker that outlives many managers has such connections."""
        line, items = self.first._line, self.first.list([1])
        earlier = holdfast.proxy.connected(type(line), line.settings._replace(key=keys.key_of_private_host()))
        self.addCleanup(earlier.close)
        pickled = pickle.dumps(items)
        with mock.patch.object(holdfast.proxy, "lines", weakref.WeakValueDictionary(earlier=earlier)):
            opened = pickle.loads(pickled)
        self.addCleanup(opened._line.close)
        self.assertEqual([1], list(opened))

    def test_threads_and_event_loops_share_it_too(self) -> None:
        async def in_loop() -> int:
            async with aio.Manager() as manager:
                return pid_of(manager)

        def in_thread(number: int) -> int:
            with holdfast.Manager() as manager:
                self.assertEqual(number, manager.named("own").Counter().add(number))
                return pid_of(manager)
        with ThreadPoolExecutor(4) as threads:
            self.assertEqual({pid_of(self.first)}, {*threads.map(in_thread, range(8)), asyncio.run(in_loop())})

    def test_a_forked_child_has_a_jvm_of_its_own_and_leaves_its_parents_alone(self) -> None:
        def in_child() -> None:
            shared.append(pid_of(holdfast.Manager()))
            self.first.shutdown()
        shared = self.first.list()
        child = multiprocessing.get_context("fork").Process(target=in_child)
        child.start()
        child.join()
        self.assertNotEqual(pid_of(self.first), shared[0])
        until(lambda: not runs(shared[0]), "the child's JVM has ended")

    def test_variables_that_java_does_not_read_make_no_difference(self) -> None:
        with mock.patch.dict(os.environ, PYTEST_CURRENT_TEST="a", HOLDFAST_AUTHKEY="b"), holdfast.Manager() as second:
            self.assertEqual(pid_of(self.first), pid_of(second))

    @release
    def test_other_settings_get_another_jvm(self) -> None:
        with mock.patch.dict(os.environ, HOLDFAST_VALUE_FORMS=""), holdfast.Manager() as second:
            self.assertNotEqual(pid_of(self.first), pid_of(second))
        self.assertEqual([1], list(self.first.list([1])))

    @release
    def test_a_jvm_that_hangs_is_replaced_and_then_ended(self) -> None:
        hanging = self.first._host.process
        hanging.send_signal(signal.SIGSTOP)
        with mock.patch.object(private_jvm, "END_S", 0.1):
            self.first._host.stop()
        until(lambda: hanging.poll() is not None, "it has ended")
        with holdfast.Manager() as second:
            self.assertEqual([1], list(second.list([1])))


@starts_hosts
@on_linux
class OneAfterAnotherTest(unittest.TestCase):
    def test_nothing_is_left_of_them_and_a_jvm_that_dies_is_replaced(self) -> None:
        def use() -> Any:
            with holdfast.Manager() as manager:
                manager.named("kept").list([bytes(1 << 20)] * 4)
                return manager._host.process
        with real_jvms(heap="64m"):
            jvm = use()
            files = held_by(jvm.pid)[0]
            self.assertEqual({jvm}, {use() for _ in range(25)}, "they need more than the heap together")
            until(lambda: held_by(jvm.pid)[0] <= files and not held_by(jvm.pid)[1], "files and threads are gone")
            jvm.kill()
            self.assertIsNot(jvm, use())

    @release
    def test_a_heap_size_is_for_one_host(self) -> None:
        with real_jvms(heap="64m"), holdfast.Manager() as first, holdfast.Manager() as second:
            self.assertNotEqual(pid_of(first), pid_of(second))


@starts_hosts
@on_linux
class EndTest(unittest.TestCase):
    @contextlib.contextmanager
    def program(self, ending: str) -> Iterator[Any]:
        """Runs until the program itself has ended. Afterwards its JVM must end, and leave no file."""
        text = textwrap.dedent("""
            import contextlib, multiprocessing, os, sys, threading, holdfast
            first, second = holdfast.Manager(), holdfast.Manager()
            shared = second.list([1])
            print(first._host.process.pid, flush=True)
            """) + textwrap.dedent(ending)
        heard, end = os.pipe()
        for each in heard, end:
            self.addCleanup(os.close, each)
        with real_jvms(), tempfile.TemporaryDirectory() as directory, subprocess.Popen(
                [sys.executable, "-c", text, str(heard)], pass_fds=[heard],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                env=dict(os.environ, PYTHONPATH=PYTHONPATH, TMPDIR=directory)) as program:
            assert program.stdout is not None
            jvm = int(program.stdout.readline())
            program.wait(LATEST_S)
            yield program
            until(lambda: not runs(jvm), "the JVM has ended")
            # Any killed program that has started a process leaves the socket of Python's fork server.
            self.assertEqual([], [each for each in os.listdir(directory) if not each.startswith("pymp-")])

    def test_only_a_child_that_has_inherited_a_running_host_keeps_it(self) -> None:
        """One child was forked without a host, and the hosts of another have ended. A daemon has not connected yet."""
        with self.program("""
                def idle():  # until the test has ended
                    os.read(int(sys.argv[1]), 1)
                    os._exit(0)
                os.fork() or idle()
                first.shutdown(); second.shutdown()
                multiprocessing.get_context("fork").Process(target=idle).start()
                shared = holdfast.Manager().list([1])
                if os.fork():
                    os.kill(os.getpid(), 9)
                for line in sys.stdin:
                    print(shared, flush=True)
                os._exit(0)""") as daemon:
            daemon.stdin.write("now\n")
            daemon.stdin.close()
            self.assertEqual("[1]\n", daemon.stdout.readline())

    def test_a_program_that_forks_by_itself_waits_only_for_its_own_children(self) -> None:
        with self.program("""
                first.shutdown(); second.shutdown()
                child = os.fork() or os._exit(0)
                assert os.wait()[0] == child
                with contextlib.suppress(ChildProcessError):
                    sys.exit("another child: %s" % (os.waitpid(-1, os.WNOHANG),))""") as program:
            self.assertEqual(0, program.returncode)

    @release
    def test_it_ends_however_the_program_does(self) -> None:
        for ending in ("", "first.shutdown(); second.shutdown()", "first.shutdown(); second.shutdown(); os._exit(0)",
                       "threading.Thread(target=os._exit, args=(0,)).start()",
                       "pool = first.Pool(1); os.kill(os.getpid(), 9)"):
            with self.subTest(ending), self.program(ending):
                pass
