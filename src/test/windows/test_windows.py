"""The ways to start Holdfast on Windows. Install both wheels into a virtual environment,
put a JDK on the PATH, and run there: python test_windows.py DIRECTORY_OF_THE_UNPACKED_ARCHIVE"""
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from subprocess import PIPE, STDOUT
from typing import Any, Callable, Tuple

import holdfast
from holdfast.workers import readiness
from tally import Tally

HERE = Path(__file__).parent.absolute()
COMMAND = str(Path(sys.executable).with_name("holdfast.exe"))
KEY = "a-key-for-the-tests"
DEADLINE_S = 120
CTRL_C = ("import ctypes, sys; k = ctypes.windll.kernel32; k.FreeConsole(); assert k.AttachConsole(int(sys.argv[1])); "
          "k.SetConsoleCtrlHandler(None, True); k.GenerateConsoleCtrlEvent(0, 0)")


def until(condition: Callable[[], Any]) -> None:
    deadline = time.monotonic() + DEADLINE_S
    while not condition():
        assert time.monotonic() < deadline, "it did not happen"
        time.sleep(0.05)


def listens(address: str) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", int(address.rpartition(":")[2]))) == 0


def line_with(text: str, process: Any) -> str:
    lines = []
    for line in process.stdout:
        lines.append(line)
        if text in line:
            return line
    raise AssertionError("'%s' did not come: %s" % (text, "".join(lines)))


def square_into(results: Any, number: int) -> None:
    results[number] = number * number


class Starting(unittest.TestCase):
    archive: Path

    def setUp(self) -> None:
        self.directory = Path(tempfile.mkdtemp(prefix="new folder (2) "))
        self.addCleanup(shutil.rmtree, self.directory, ignore_errors=True)
        self.script = '"%s"' % (self.archive / "holdfast.cmd")

    def start(self, command: Any, **variables: str) -> Any:
        """With a console of its own, for Ctrl-C."""
        process = subprocess.Popen(command, cwd=self.directory, stdin=PIPE, stdout=PIPE, stderr=STDOUT,
                                   errors="replace", creationflags=subprocess.CREATE_NO_WINDOW,
                                   env=dict(os.environ, HOLDFAST_AUTHKEY=KEY, PYTHONPATH=str(HERE), **variables))
        self.addCleanup(process.kill)
        return process

    def output(self, command: Any, code: int = 0, **variables: str) -> str:
        process = self.start(command, **variables)
        said = process.communicate(timeout=DEADLINE_S)[0]
        self.assertEqual(process.returncode, code, said)
        return said

    def typed(self, line: str, code: int = 0, **variables: str) -> str:
        return self.output('cmd /s /c "%s"' % line, code, **variables)

    def serve(self, bridge: str = "127.0.0.1:0", python: str = "127.0.0.1:0") -> Tuple[Any, str, str]:
        host = self.start([COMMAND, "serve", "--bridge", bridge, "--python", python, "--http", "off"])
        ready = json.loads(line_with("READY ", host)[len("READY "):])
        return host, ready["bridge"], ready["python"]

    def work(self, *options: str) -> Any:
        worker = self.start([COMMAND, "worker", "tally", "--processes", "1", *options])
        line_with("READY ", worker)
        return worker

    def press_ctrl_c(self, process: Any) -> None:
        self.output([sys.executable, "-c", CTRL_C, str(process.pid)])

    def test_the_demo_kills_a_python_worker(self) -> None:
        said = self.typed(self.script + " demo", PATH=os.path.dirname(sys.executable) + ";" + os.environ["PATH"])
        self.assertRegex(said, "(?s)killed python-.*OK 999 of 999 correct")

    def test_both_launchers_read_the_options_and_yield_to_the_user(self) -> None:
        show = "-XX:+PrintCommandLineFlags"
        for launcher in self.script, '"%s"' % COMMAND:
            with self.subTest(launcher):
                self.assertIn("+UseSerialGC", self.typed(launcher + " --version", HOLDFAST_JAVA_OPTS=show))
                self.assertIn("G1ReservePercent", self.typed(launcher + " serve --help", HOLDFAST_JAVA_OPTS=show))
                said = self.typed(launcher + " --version", HOLDFAST_JAVA_OPTS=show,
                                  JDK_JAVA_OPTIONS="-XX:+UseParallelGC -XX:TieredStopAtLevel=2")
                self.assertNotIn("TieredStopAtLevel=1", said)

    def test_arguments_arrive_unchanged(self) -> None:
        (self.directory / "a file").touch()
        self.assertIn("'a! & b!'", self.typed(self.script + ' ls --at "a! & b!"', 2))
        for argument in "*", '%OS% "a&b" \\" c\\':
            self.assertIn("'%s'" % argument, self.output([COMMAND, "ls", "--at", argument], 2))

    def test_a_missing_java_is_named(self) -> None:
        for launcher in self.script, '"%s"' % COMMAND:
            self.assertIn("Java is missing", self.typed(launcher, 2, PATH=str(self.directory), JAVA_HOME=""))

    def test_a_checkout_is_built_when_its_sources_are_newer(self) -> None:
        """Maven is a script here."""
        for name in "holdfast.cmd", "pom.xml", "conf/jvm.options", "src/assembly/FreshJar.java":
            (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(HERE.parents[2] / name, self.directory / name)
        os.utime(self.directory / "pom.xml", (1e9, 1e9))
        tools = {"PATH": "%s;%s" % (self.directory, os.path.dirname(os.environ["COMSPEC"])),
                 "JAVA_HOME": str(Path(shutil.which("javac")).parents[1])}
        self.assertIn("Maven is missing", self.typed(r".\holdfast --version", 2, **tools))
        maven = self.directory / "mvn.cmd"
        maven.write_text('copy "%s" target\\holdfast-run.jar.new\n' % (self.archive / "holdfast-run.jar"))
        self.assertRegex(self.typed(r".\holdfast --version", **tools), r"building .*\nholdfast \d")
        maven.write_text("@echo no such thing\n@exit 1\n")
        self.assertNotIn("building", self.typed(r".\holdfast --version", **tools))
        os.utime(self.directory / "pom.xml")
        self.assertRegex(self.typed(r".\holdfast --version", 2, **tools), "no such thing\n.*holdfast-build.log")

    def test_a_private_manager_has_a_pool_and_leaves_no_files(self) -> None:
        before = set(Path(tempfile.gettempdir()).glob("holdfast-*"))
        with holdfast.Manager() as manager, manager.Pool(2) as pool:
            results = manager.dict()
            pool.starmap(square_into, [(results, number) for number in range(4)])
            self.assertEqual(results.copy(), {0: 0, 1: 1, 2: 4, 3: 9})
        self.assertLessEqual(set(Path(tempfile.gettempdir()).glob("holdfast-*")), before)

    def test_a_private_host_ends_with_a_program_that_is_killed(self) -> None:
        program = self.start([sys.executable, "-uc", "from holdfast.private import PrivateHost; "
                              "host = PrivateHost(); print(host.bridge); input()"], HOLDFAST_COMMAND=self.script)
        bridge = line_with("127.0.0.1:", program)
        self.assertTrue(listens(bridge))
        program.kill()
        until(lambda: not listens(bridge))

    def test_an_actor_outlasts_kills_of_its_host_and_its_worker(self) -> None:
        host, bridge, python = self.serve()
        worker = self.work("--at", python)
        with ThreadPoolExecutor() as threads, holdfast.Manager(bridge, KEY.encode()) as manager:
            tally = manager.actor(Tally, "a")
            self.assertEqual(tally.add(), 1)
            host.kill()
            host.communicate(timeout=DEADLINE_S)  # the output ends with the last process that has it
            self.serve(bridge, python)
            self.assertEqual(tally.add(), 2)
            call = threads.submit(tally.add_when_told)
            until((self.directory / "begun").exists)
            worker.kill()
            worker.communicate(timeout=DEADLINE_S)
            (self.directory / "go").touch()
            self.work("--at", bridge, "--bridge")
            self.assertEqual((call.result(DEADLINE_S), tally.add()), (3, 4))

    def test_a_worker_is_not_ready_before_each_kind_of_process_is(self) -> None:
        program = ("from holdfast.workers import readiness; import threading; latches = %r; "
                   "readiness.announcer(latches, %r, 'it')(); waiting = threading.enumerate()[1:]; "
                   "[each.join(1) for each in waiting]; print('waited'); input()")
        latches = readiness.latches_for("ab")
        first = self.start([sys.executable, "-uc", program % (latches, "a")])
        self.assertEqual(first.stdout.readline(), "waited\n")
        line_with("READY it", self.start([sys.executable, "-uc", program % (latches, "b")]))
        line_with("READY it", first)

    def test_ctrl_c_lets_a_worker_finish_its_call_and_stops_a_host(self) -> None:
        host, bridge, _ = self.serve()
        worker = self.work("--at", bridge, "--bridge", "--grace", "3600")
        with ThreadPoolExecutor() as threads, holdfast.Manager(bridge, KEY.encode()) as manager:
            call = threads.submit(manager.actor(Tally, "a").add_when_told)
            until((self.directory / "begun").exists)
            self.press_ctrl_c(worker)
            line_with("finish their calls", worker)
            (self.directory / "go").touch()
            self.assertEqual((call.result(DEADLINE_S), worker.wait(DEADLINE_S)), (1, 0))
        self.press_ctrl_c(host)
        self.assertEqual(host.wait(DEADLINE_S), 0)


if __name__ == "__main__":
    Starting.archive = Path(sys.argv.pop(1)).absolute()
    unittest.main(verbosity=2, warnings="ignore")
