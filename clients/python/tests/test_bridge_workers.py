"""Workers of actors over the bridge, with TLS and a user: how they start, stop and freeze."""
import contextlib
import json
import os
import pathlib
import secrets
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Iterator, List

import holdfast
from holdfast.private import command

from .attached import Attached
from .host import PACKAGES, PYTHONPATH, real_processes, starts_hosts
from .marks import release
from .programs import LATEST_S

SHOP = '''
import asyncio, ctypes, os, time, holdfast
before_sending = list

def await_file(name):
    print("begun", flush=True)
    while not os.path.exists(name):
        time.sleep(0.01)

@holdfast.task
def sms() -> None:
    await_file("go")
    before_sending()
    with open("sent", "a") as file:
        print(os.getpid(), file=file)

class Shop(holdfast.Actor, type="shop"):
    notes: list = []

    def notify(self, times: int = 1) -> None:
        for _ in range(times):
            self.task(sms, then=self.note)()

    @holdfast.internal(False)
    def note(self) -> None:
        self.notes.append(os.getpid())

    def slowly(self) -> None:
        await_file("go")
        self.note()

    async def on_threads(self) -> int:
        await_file("go")
        return await asyncio.to_thread(os.getpid)

    def hold_gil(self, seconds: int) -> int:
        os.mkdir("once")
        ctypes.PyDLL(None).sleep(seconds)
        return os.getpid()

def double(number):
    return 2 * number
'''
PROGRAM = '''
import asyncio, os, signal, ssl, sys, holdfast, shop
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
tls.load_verify_locations("../tls.pem")
tls.load_cert_chain("../tls.pem", "../tls.key")
how = dict(address=sys.argv[1], authkey=open("../shop.key").read(), user="shop", tls=tls)

def wait():
    print("READY actors-%d" % os.getpid(), flush=True)
    sys.stdin.read()

async def main():
    async with holdfast.aio.Manager(**how) as m:
        await m.run_actors(shop.Shop)
        wait()
'''
RUN = "m = holdfast.Manager(**how); m.run_actors(shop.Shop); "
WITH_IDLE = "m = holdfast.Manager(**how, idle=2, lease=1); m.run_actors(shop.Shop); wait()"
WORKER = [sys.executable, os.path.join(PACKAGES, "holdfast", "worker.py")]
TLS = ["--trust", "../tls.pem", "--certificate", "../tls.pem", "--certificate-key", "../tls.key"]


@contextlib.contextmanager
def running(line: List[Any], directory: pathlib.Path, **environment: str) -> Iterator[Attached]:
    with subprocess.Popen(line, cwd=directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, start_new_session=True,
                          env={**os.environ, "PYTHONPATH": PYTHONPATH, **environment}) as process:
        def end() -> None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
        limit = threading.Timer(3 * LATEST_S, end)
        limit.start()
        try:
            yield Attached(process, directory, 1)
        finally:
            limit.cancel()
            end()


def ready(worker: Attached) -> int:
    """The id of the next process that is."""
    worker.until("READY ")
    return int(worker.until("\n").rpartition("-")[2])


@starts_hosts
@unittest.skipUnless(sys.platform == "linux", "it looks for processes in /proc")
class BridgeWorkersTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        root = cls.root = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -addext subjectAltName=IP:127.0.0.1 "
                       "-keyout tls.key -out tls.pem".split(), cwd=root, check=True, capture_output=True)
        key = secrets.token_hex(16)
        user = {"key": key[::-1], "permissions": [{"objects": ["workers"], "operations": [
            "attach", "take", "leave", "actor_sends", "actor_asks", "offer_actor:shop"]}]}
        settings = {"bridge": "127.0.0.1:0", "python": "127.0.0.1:0",
                    "tls": {"certificate": "tls.pem", "key": "tls.key", "clientCa": "tls.pem"}}
        for name, text in {"authkey": key, "shop.key": key[::-1], "users.json": json.dumps({"users": {"shop": user}}),
                           "host.json": json.dumps(settings)}.items():
            (root / name).touch(0o600)
            (root / name).write_text(text)
        host = stack.enter_context(running([*command(), "serve", "--in-memory", "--config", "host.json", "--http",
                                            "off", "--users", "users.json", "--authkey-file", "authkey"], root))
        host.until("READY ")
        cls.at = json.loads(host.until("\n"))
        threading.Thread(target=host.process.stdout.read, daemon=True).start()
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.load_verify_locations(root / "tls.pem")
        tls.load_cert_chain(root / "tls.pem", root / "tls.key")
        cls.m = stack.enter_context(holdfast.Manager(cls.at["bridge"], key, tls=tls))

    def setUp(self) -> None:
        self.stack = contextlib.ExitStack()
        self.addCleanup(self.stack.close)
        self.begin_again()

    def begin_again(self) -> None:
        self.stack.close()
        self.until(lambda: not self.m.find("workers").offered()["workers"])
        self.directory = pathlib.Path(tempfile.mkdtemp(dir=self.root))
        (self.directory / "shop.py").write_text(SHOP)
        self.shop = self.m.actor("shop", self.directory.name)

    def start(self, *line: Any, **environment: str) -> Attached:
        return self.stack.enter_context(running(list(line), self.directory, **environment))

    def command(self, *options: str, program: List[str] = WORKER, at: str = "") -> Attached:
        return self.start(*program, "shop", "--processes", "1", "--at", at + self.at["bridge"], *TLS, "--user", "shop",
                          "--authkey-file", "../shop.key", *options)

    def program(self, ending: str) -> Attached:
        return self.start(sys.executable, "-c", PROGRAM + ending, self.at["bridge"])

    def until(self, look: Callable[[], Any]) -> None:
        end = time.monotonic() + LATEST_S
        while not look():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.05)

    def go(self) -> None:
        (self.directory / "go").touch()

    def senders(self) -> List[int]:
        return [int(line) for line in (self.directory / "sent").read_text().split()]

    def notes(self, key: str = "") -> List[int]:
        return (self.m.state("shop", key or self.directory.name) or {}).get("notes", [])

    def is_offered(self) -> bool:
        return "actor shop" in str(self.m.host.overview())

    def assert_drains(self, worker: Attached, stop: Callable[[Any], None], code: int) -> None:
        pid = ready(worker)
        self.shop.notify()
        worker.until("begun")
        self.until(self.is_offered)
        stop(worker.process)
        self.until(lambda: not self.is_offered())
        self.go()
        self.assertEqual(code, worker.process.wait(LATEST_S))
        ready(self.command())
        self.until(self.notes)
        self.assertEqual([pid], self.senders())

    @real_processes()
    def test_the_command_skips_a_host_that_is_down_and_finishes_its_task(self) -> None:
        down = self.stack.enter_context(socket.socket())
        down.bind(("127.0.0.1", 0))
        worker = self.command("--bridge", "--idle", "20", program=[*command(), "worker"],
                              at="127.0.0.1:%d," % down.getsockname()[1])
        self.assert_drains(worker, subprocess.Popen.terminate, 0)

    def test_it_drains_also_if_a_service_manager_signals_all_its_processes(self) -> None:
        self.assert_drains(self.command(), lambda process: signal_all(process.pid, signal.SIGTERM), 0)

    def test_a_program_finishes_its_task_however_it_ends(self) -> None:
        def end_input(process: Any) -> None:
            process.stdin.close()

        term = subprocess.Popen.terminate
        for ending, stop, code in (
                (RUN + "wait(); m.shutdown(); os._exit(0)", end_input, 0), (RUN + "wait()", end_input, 0),
                (RUN + "wait()", term, -signal.SIGTERM), ("asyncio.run(main()); os._exit(0)", end_input, 0),
                ("asyncio.run(main())", term, -signal.SIGTERM),
                (RUN + "old = signal.signal(15, lambda *args: old(*args) if callable(old) else sys.exit(8)); wait()",
                 term, 8),
                ("signal.signal(signal.SIGTERM, lambda *_: sys.exit(7)); " + RUN + "wait()", term, 7)):
            with self.subTest(ending=ending, code=code):
                self.begin_again()
                self.assert_drains(self.program(ending), stop, code)

    def test_a_task_can_use_the_manager_that_a_signal_handler_shuts_down(self) -> None:
        worker = self.program(
            "m = holdfast.Manager(**dict(how, user=None, authkey=open('../authkey').read())); q = m.Queue(); "
            "m.run_actors(shop.Shop, grace=5); shop.before_sending = q.qsize; "
            "signal.signal(15, lambda *_: (m.shutdown(), os._exit(6))); "
            "print('READY actors-%d' % os.getpid(), flush=True); q.get()")
        self.assert_drains(worker, subprocess.Popen.terminate, 6)

    def test_a_call_that_needs_a_thread_of_an_ending_program_goes_to_another(self) -> None:
        worker = self.program(RUN + "wait()")
        ready(worker)
        answer = self.stack.enter_context(ThreadPoolExecutor(1)).submit(self.shop.on_threads)
        worker.until("begun")
        worker.process.stdin.close()
        self.until(lambda: not self.is_offered())
        healthy = ready(self.command())
        self.go()
        self.assertEqual(healthy, answer.result(LATEST_S))

    def test_a_program_waits_only_for_its_grace(self) -> None:
        worker = self.program("holdfast.Manager(**how).run_actors(shop.Shop, grace=0.2); wait()")
        ready(worker)
        self.shop.notify()
        worker.until("begun")
        worker.process.terminate()
        worker.process.wait(20)
        self.go()
        healthy = ready(self.command())
        self.until(self.notes)
        self.assertEqual([healthy], self.senders())

    def test_by_default_a_frozen_process_is_replaced_within_30_s_and_never_ends_its_task(self) -> None:
        worker = self.command()
        frozen = ready(worker)
        self.shop.notify()
        worker.until("begun")
        os.kill(frozen, signal.SIGSTOP)
        threads = pathlib.Path("/proc/%d/task" % frozen)  # kill() returns before they have all stopped
        self.until(lambda: all(") T " in each.read_text() for each in threads.glob("*/stat")))
        self.go()
        holdfast.within(self.shop, 30).note()
        worker.until("was frozen for 15 s")
        self.until(lambda: len(self.notes()) == 2)
        self.assertEqual([ready(worker)], self.senders())
        self.assertRaises(ProcessLookupError, os.kill, frozen, signal.SIGCONT)

    def test_a_frozen_machine_loses_its_calls_and_does_nothing_of_them_when_it_thaws(self) -> None:
        for way, start in ("command", lambda: self.command("--idle", "2")), ("idle", lambda: self.program(WITH_IDLE)):
            with self.subTest(way):
                self.begin_again()
                frozen = start()
                ready(frozen)
                call = self.stack.enter_context(ThreadPoolExecutor()).submit(holdfast.within(self.shop, 30).slowly)
                frozen.until("begun")
                other = self.command()
                healthy = ready(other)
                signal_all(frozen.process.pid, signal.SIGSTOP)
                self.stack.callback(signal_all, frozen.process.pid, signal.SIGCONT)
                self.go()
                with ThreadPoolExecutor() as threads:  # one of these reaches the healthy worker, and its tasks both
                    keys = [self.directory.name + each for each in "abc"]
                    list(threads.map(lambda key: holdfast.within(self.m.actor("shop", key), 30).notify(4), keys))
                call.result()
                self.until(lambda keys=keys: all(len(self.notes(key)) == 4 for key in keys))
                signal_all(frozen.process.pid, signal.SIGCONT)
                other.process.terminate()
                other.process.wait()
                self.shop.note()  # so it works again
                self.assertEqual([True, False], [each == healthy for each in self.notes()])
                self.assertEqual([healthy] * 12, self.senders())

    def test_native_code_that_holds_the_gil_is_not_frozen(self) -> None:
        pid = ready(self.command("--idle", "2"))
        self.assertEqual(pid, self.shop.hold_gil(10))

    def test_with_idle_a_method_may_take_longer(self) -> None:
        ready(self.program("shop.ctypes.PyDLL = shop.ctypes.CDLL; " + WITH_IDLE))
        self.assertGreater(self.shop.hold_gil(6), 0)  # a second run would fail

    @release
    def test_after_the_first_ready_all_calls_work(self) -> None:
        for slow in "objects", "functions":
            with self.subTest(slow):
                self.begin_again()
                (self.directory / "shop.py").write_text(SHOP.replace("shop", slow).replace("double", slow) + (
                    "import inspect\nif any(each.frame.f_locals.get('kind') == %r for each in inspect.stack(0)):\n"
                    "    time.sleep(2)" % slow))
                ready(self.start(*WORKER, "shop", "--processes", "1", "--at", self.at["python"], "--authkey-file",
                                 "../authkey"))
                self.m.actor(slow, 1).note()
                self.assertEqual(4, self.m.find("workers").call(slow, [2]))

    @release
    def test_what_cannot_work_ends_the_command_with_its_cause(self) -> None:
        for options, cause in ((["--trust", "shop.py"], "cannot use the trusted"), (["--idle", "0"], "from 1 to"),
                               (["--certificate-key", "shop.py"], "cannot use the certificate"),
                               (["--authkey-file", "../authkey"], "no user with this name")):
            worker = self.command(*options)
            worker.until(cause)
            self.assertEqual(2, worker.process.wait())


def signal_all(pid: int, number: int) -> None:
    """The process and its descendants."""
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid, number)
    for each in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            if b"\nPPid:\t%d\n" % pid in pathlib.Path("/proc", each, "status").read_bytes():
                signal_all(int(each), number)
