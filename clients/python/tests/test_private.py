"""A program written for multiprocessing.Manager() needs one changed import."""
import asyncio
import os
import subprocess
import sys
import tempfile
import textwrap
import time
import unittest

import holdfast
import holdfast.aio

from .host import PACKAGES, real_processes, starts_hosts
from .marks import release
from .programs import said_by

PROGRAM = '''
    import dataclasses
    import os
    from {module} import Manager
    from multiprocessing import Process

    @dataclasses.dataclass
    class Point:
        x: int

    def square(number):
        return number * number

    def prepare(value):
        global added
        added = value

    def add(number):
        return number + added

    def process(number):
        return os.getpid()

    def work(jobs, results, lock):
        while True:
            job = jobs.get()
            if job is None:
                return
            with lock:
                results[job] = Point(square(job))

    if __name__ == "__main__":
        with Manager() as manager:
            jobs, results, lock = manager.Queue(), manager.dict(), manager.Lock()
            workers = [Process(target=work, args=(jobs, results, lock)) for _ in range(2)]
            for worker in workers:
                worker.start()
            for job in list(range(20)) + [None] * 2:
                jobs.put(job)
            for worker in workers:
                worker.join()
            print(sorted((job, point.x) for job, point in results.items()))
            with manager.Pool(2) as pool:
                print(pool.map(square, range(10)), pool.apply(square, (7,)))
            with manager.Pool(2, prepare, (100,)) as pool:
                print(list(pool.imap(add, range(5))))
            with manager.Pool(1, maxtasksperchild=1) as pool:
                print(len(set(pool.map(process, range(6), 2))))
            print(manager.Namespace(x=1), manager.list("ab"), manager.Value("i", 3).value)
'''


REGISTERS = '''
    import multiprocessing
    from holdfast import Manager

    class Office(Manager):
        pass

    class Employee:
        def __init__(self, name):
            self.name = name

        def greet(self):
            return "hello, " + self.name

    if __name__ == "__main__":
        multiprocessing.set_start_method("{method}")
        Office.register("Employee", Employee)
        with Office() as manager:
            print(manager.Employee("ann").greet())
'''


def runs(pid):
    try:
        with open("/proc/%d/cmdline" % pid) as file:
            return file.read() != ""  # that of a process that has ended is empty
    except FileNotFoundError:
        return False


class NoBudget(Exception):
    """The company cannot pay this."""


class Employee:
    def __init__(self, name, salary):
        self.name, self.salary = name, salary

    def name_of(self):
        return self.name

    def raise_salary(self, percent):
        if percent > 50:
            raise NoBudget("too much")
        self.salary *= 1 + percent / 100
        return round(self.salary, 2)


class Office(holdfast.Manager):
    """Has a class of the program."""


Office.register("Employee", Employee)
Office.register("set", Employee)
Office.register("counter", Employee)


class Visitor(holdfast.Manager):
    """Knows the classes of a worker by their names."""


class AsyncioVisitor(holdfast.aio.Manager):
    """The same for asyncio."""


for typeid in "set", "counter", "dict":
    Visitor.register(typeid)
    AsyncioVisitor.register(typeid)


@starts_hosts
class PrivateTest(unittest.TestCase):
    maxDiff = None

    def said(self, text, **words):
        with tempfile.TemporaryDirectory() as directory:
            program = os.path.join(directory, "program.py")
            with open(program, "w") as file:
                file.write(textwrap.dedent(text).format(**words))
            ended = subprocess.run([sys.executable, program], stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                   timeout=60, universal_newlines=True,
                                   env=dict(os.environ, PYTHONPATH=PACKAGES))
            self.assertEqual("", ended.stderr)
            self.assertEqual(0, ended.returncode)
            return ended.stdout

    @release
    def test_classes_of_the_program(self):
        with Office() as office:
            bob = office.Employee("bob", salary=1000)
            self.assertEqual((1100.0, "bob"), (bob.raise_salary(percent=10), bob.name_of()))
            with self.assertRaisesRegex(NoBudget, "too much"):
                bob.raise_salary(90)
            self.assertEqual("ann", office.set("ann", 1).name_of())
            self.assertEqual("eve", office.named("eve").set("eve", 1).name_of())
            with holdfast.Manager(office.address, office._host.key) as other:
                self.assertEqual(2, len(other.set("ab")), "other programs keep the type of the host")
            self.assertEqual("joe", office.counter("joe", 1).name_of())
            with Visitor(office.address, office._host.key) as visitor:
                self.assertEqual("ann", visitor.set("ann", 1).name_of())
                self.assertEqual("joe", visitor.counter("joe", 1).name_of())
                self.assertEqual("eve", visitor.named("eve").set("eve", 1).name_of())
                self.assertEqual({"a": 1}, visitor.dict(a=1).copy(), "no worker offers it")

            async def visit():
                async with AsyncioVisitor(office.address, office._host.key) as visitor:
                    return await visitor.set("ann", 1).name_of(), await visitor.dict(a=1).copy()
            self.assertEqual(("ann", {"a": 1}), asyncio.run(visit()))

    @real_processes()
    @unittest.skipUnless(os.path.isdir("/proc/self"), "no /proc here")
    def test_the_host_ends_with_a_program_that_is_killed(self):
        program = ("import holdfast, os; m = holdfast.Manager(); print(m._host.process.pid, flush=True); "
                   "os.kill(os.getpid(), 9)")
        killed = subprocess.run([sys.executable, "-c", program], stdout=subprocess.PIPE, timeout=60,
                                env=dict(os.environ, PYTHONPATH=PACKAGES))
        until = time.monotonic() + 20
        while runs(int(killed.stdout)):
            self.assertLess(time.monotonic(), until, "the host is still there")
            time.sleep(0.05)

    @real_processes()
    @unittest.skipUnless(hasattr(os, "fork"), "no fork here")
    def test_it_outlasts_ctrl_c_and_atexit_and_leaves_no_thread_that_makes_a_fork_unsafe(self) -> None:
        self.assertEqual("[1] ann 1\n[1]", said_by("""
            import atexit, multiprocessing, os, signal, threading, time
            import holdfast

            class Office(holdfast.Manager):
                pass

            def fork():
                if os.fork() == 0:
                    os._exit(0)
                assert {each.name for each in threading.enumerate()} <= {"MainThread", "holdfast"}

            atexit.register(lambda: print(results))
            signal.signal(signal.SIGINT, signal.default_int_handler)
            multiprocessing.set_start_method("fork")
            Office.register("Text", str)
            m = Office()
            results, name = m.list([1]), m.Text("ANN")
            with m.Pool(1, maxtasksperchild=1) as pool:
                pool.map(abs, [1, 2], 1)
            fork()
            with m.Pool(1) as pool:
                worker = pool.apply(os.getpid)
                try:
                    os.killpg(0, signal.SIGINT)
                    time.sleep(60)
                except KeyboardInterrupt:
                    assert os.getpgid(m._host.process.pid) != os.getpgid(0)
                    print(results, name.lower(), len({worker, pool.apply(os.getpid)}))"""))

    @unittest.skipUnless(hasattr(os, "fork"), "no fork here")
    def test_asyncio_leaves_no_thread_either(self) -> None:
        self.assertEqual("2 1", said_by("""
            import asyncio, multiprocessing, threading
            import holdfast.aio

            async def main():
                async with holdfast.aio.Manager() as m, m.Pool(1) as pool:
                    print(await pool.apply(abs, (-2,)), threading.active_count())

            multiprocessing.set_start_method("fork")
            asyncio.run(main())"""))

    @release
    @real_processes()
    def test_asyncio(self):
        async def use():
            async with holdfast.aio.Manager() as manager:
                jobs = manager.Queue()
                await jobs.put(bytes(17 << 20))  # in a frame, more than other hosts take by default
                self.assertEqual(17 << 20, len(await jobs.get()))
                await jobs.put(NoBudget("an instance"))
                return await jobs.get()
        self.assertIsInstance(asyncio.run(use()), NoBudget)

    @release
    @real_processes()
    def test_it_prints_the_same(self):
        self.assertEqual(self.said(PROGRAM, module="multiprocessing"), self.said(PROGRAM, module="holdfast"))

    @release
    def test_a_class_that_the_program_registers_when_it_runs(self):
        for method in "fork", "forkserver", "spawn":
            with self.subTest(method):
                self.assertEqual("hello, ann\n", self.said(REGISTERS, method=method))
