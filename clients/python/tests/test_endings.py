"""A session ends after all code of its process that may use it."""
import multiprocessing
import textwrap
import unittest

from .programs import said_by
from .scripted_host import KEY, ScriptedHost

PRELUDE = """
import atexit, multiprocessing, sys, threading
import holdfast

def connect():
    return holdfast.Manager(("127.0.0.1", int(sys.argv[1])), %r).named("a").Lock()

def use(lock):
    with lock:
        pass

def after_the_main_thread(work):
    threading.Thread(target=lambda: (threading.main_thread().join(), work())).start()
""" % KEY


class NotingHost(ScriptedHost):
    """Grants everything, and notes what it was told."""

    def __init__(self) -> None:
        super().__init__()
        self.heard: list = []
        self.frames.put = self.grant

    def grant(self, told) -> None:
        self.heard.append(told.op)
        told.answer(True)

    def dismiss(self, connection, frame) -> None:
        self.heard.append("goodbye")
        super().dismiss(connection, frame)


class EndingsTest(unittest.TestCase):
    def check(self, program: str, *arguments: str) -> None:
        with NotingHost() as host:
            self.assertEqual("", said_by(PRELUDE + textwrap.dedent(program), host.address[1], *arguments))
            self.assertEqual(["acquire", "release", "goodbye"], host.heard)

    def check_process(self, body: str, *methods: str) -> None:
        for method in methods or multiprocessing.get_all_start_methods():
            with self.subTest(method):
                self.check("""
                    def target():
                        %s
                    if __name__ == "__main__":
                        process = multiprocessing.get_context(sys.argv[2]).Process(target=target)
                        process.start()
                        process.join()""" % body, method)

    def test_a_process_without_other_threads(self) -> None:
        self.check_process("use(connect())")

    def test_the_target_of_a_process_returns_while_its_thread_has_a_lock(self) -> None:
        self.check_process("lock = connect(); lock.acquire(); after_the_main_thread(lock.release)")

    def test_a_thread_of_a_process_connects_after_the_target_has_returned(self) -> None:
        self.check_process("after_the_main_thread(lambda: use(connect()))")

    def test_a_thread_locks_after_the_main_thread_has_ended(self) -> None:
        self.check("lock = connect(); after_the_main_thread(lambda: use(lock))")

    def test_a_handler_that_was_registered_before_the_manager(self) -> None:
        handler = "atexit.register(lambda: use(lock)); lock = connect()"
        self.check(handler)
        self.check_process(handler, "spawn")

    def test_a_handler_that_connects(self) -> None:
        self.check("atexit.register(lambda: globals().update(lock=connect()) or use(lock))")
