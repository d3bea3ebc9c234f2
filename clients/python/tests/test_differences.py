"""Each row of docs/reference/python-differences.md, and what used to be one."""
import array
import asyncio
import contextlib
import dataclasses
import functools
import multiprocessing
import os
import pathlib
import pickle
import tempfile
import time
import unittest
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import managers, util
from typing import Any, Callable, Iterator
from unittest import mock

import holdfast
from holdfast import aio

from .drop_in import Boss, Clerk, NoBudget, beside, call, office, throw
from .equals import Color, Job, Level, Single, Suit, Tag, Version, Word, noon
from .host import starts_hosts
from .programs import LATEST_S, said_by
from .test_released_managers import Invalid, Tally
from .waiting import Inbox

Office = office(holdfast.Manager)
Office.register("Failing", throw)
Office.register("Inbox", Inbox)
Office.register("Hidden", Boss, create_method=False)


class CountedProxy(managers.BaseProxy):
    _exposed_ = ("add", "addOne")
    two = property(lambda self: 2)

    def add(self, log: Any) -> Any:
        return self._callmethod("add", (log,))

    def addOne(self) -> Any:
        return 100 * self._callmethod("addOne")


Office.register("Counted", Tally, CountedProxy)


class Unusual(Exception):
    type = "its own"

    @property
    def message(self) -> str:
        return "its own"


def forwards(head: str, body: str) -> bool:
    """Whether a manager for asyncio calls `f` for a proxy type with this method."""
    members: dict[str, Any] = {}
    exec("def f(%s): %s" % (head, body), {}, members)
    line = aio.Manager("127.0.0.1:1", b"never connected")._line
    line.proxy_types = {"Own": type("Own", (managers.BaseProxy,), members)}
    return not hasattr(type(line.as_registered(aio.Remote(line, None), "Own")), "f")


def touch_at_exit(file: str) -> None:
    util.Finalize(None, pathlib.Path(file).touch, exitpriority=1)


def use_list(items: Any) -> Any:
    items[0], items[1:2] = 5, [7, 8]
    del items[-1], items[:1]
    items += [1]
    items *= 2
    items.sort(reverse=True)
    return len(items), list(items), items[0], items[::2], 7 in items, items + [0], items * 2, list(reversed(items)), \
        str(items)


def use_dict(entries: Any) -> Any:
    entries["b"] = 2
    entries.update({"c": 3}, d=4)
    del entries["a"]
    return len(entries), list(entries), entries["b"], "c" in entries, entries.pop("x", 0), str(entries)


@dataclasses.dataclass(order=True)
class Rank:
    number: int


class Descending(int):
    def __lt__(self, other: int) -> bool:
        return int(self) > int(other)


def after(proxy: Any, method: str, *args: Any) -> Any:
    with contextlib.suppress(TypeError):
        getattr(proxy, method)(*args)
    return proxy._getvalue()


def loop_and_append(items: Any) -> list[Any]:
    return [each for each in items if each != 1 or not items.append(2)]


def loop_and_change(items: Any) -> list[Any]:
    return [each for each in items if not items.__setitem__(-1, each)]


def nested(levels: int) -> list[Any]:
    return [nested(levels - 1)] if levels else []


def call_back(m: Any) -> list[int]:
    heard: list[int] = []
    with m.Pool(1) as pool:
        pool.apply_async(abs, [1], callback=heard.append).wait()
    return heard


def outcome(row: Callable[[Any], Any], m: Any) -> Any:
    try:
        return row(m)
    except Exception as error:
        return type(error)


# What a program does, what it gets from CPython, and what it gets from us without a warning.
ROWS: list[tuple[Callable[[Any], Any], Any, Any]] = [
    (lambda m: "tea" in m.list([Word("Tea")]), True, True),
    (lambda m: m.list([(Word("Tea"), 1)]).count(("tea", 1)), 1, 1),
    (lambda m: m.dict({Version(1, 2): "old"}).get("1.2"), "old", "old"),
    (lambda m: "1.3" in m.list([Version(1, 2), Rank(1)]), False, False),
    (lambda m: [each in m.list([Single("a")]) for each in ("a", ("a",))], [False, True], [False, True]),
    (lambda m: "a" in m.list([Tag("a")]), True, True),
    (lambda m: 1 in m.list([Level.ONE]), True, True),
    (lambda m: m.dict({Color.RED: 1}).get("red"), 1, 1),
    (lambda m: "a" in m.dict({Single("a"): 1}), False, TypeError),
    (lambda m: m.dict().setdefault(Rank(1), 1), TypeError, TypeError),
    (lambda m: m.dict().update([((0, Rank(1)), 1)]), TypeError, TypeError),
    (lambda m: m.list([Descending(1), Descending(2)]).sort(), None, TypeError),
    (lambda m: m.list([(0, Descending(1)), (0, Descending(2))]).sort(), None, TypeError),
    (lambda m: after(m.list([float("nan"), 1]), "sort")[0] == 1, False, True),
    (lambda m: after(m.dict(), "update", [(1, 2), 3]), {1: 2}, {}),
    (lambda m: after(m.list([2, 1, 3, "a"]), "sort"), [1, 2, 3, "a"], [2, 1, 3, "a"]),
    (lambda m: loop_and_append(m.list([1])), [1, 2], [1, 2]),
    (lambda m: loop_and_change(m.list([1, 2, 3])), [1, 2, 2], [1, 2, 2]),
    (lambda m: list(m.list(range(3_000))), list(range(3_000)), list(range(3_000))),
    (lambda m: str(m.list([Job(1), Suit.HEARTS])), *[str([Job(1), Suit.HEARTS])] * 2),
    (lambda m: (str(m.Value("o", Job(1))), str(m.Namespace(a=Job(1))), str(m.dict(a=Job(1)))),
     *[("Value('o', %r)" % Job(1), "Namespace(a=%r)" % Job(1), "{'a': %r}" % Job(1))] * 2),
    (lambda m: len(str(m.list(["a" * 2_000_000]))), 2_000_004, 2_000_004),
    (lambda m: m.Array("i", [1])[:], array.array("i", [1]), array.array("i", [1])),
    (lambda m: m.Array("i", [1])._getvalue(), array.array("i", [1]), array.array("i", [1])),
    (lambda m: type(m.Value("i", 1)._getvalue()), managers.Value, managers.Value),
    (lambda m: m.Lock().acquire(timeout=-2), ValueError, ValueError),
    (lambda m: m.Semaphore().acquire(timeout=-2), True, True),
    (lambda m: isinstance(iter(m.dict()), managers.BaseProxy), True, False),
    (call_back, [], [1]),
    (lambda m: (isinstance(m, managers.BaseManager), hasattr(m, "anything")), (True, False), (False, True)),
    (lambda m: bool(m.Queue("x")), True, TypeError),
    *((lambda m, items=items: m.list(items).sort(), None, TypeError) for items in (
        [Rank(2), Rank(1)], list(Level), [pathlib.Path("b"), pathlib.Path("a")], [{1}, {2}], [noon(2, 0), noon(1, 0)])),
    (lambda m: len(m.list([0]) * 3_000_000), 3_000_000, holdfast.TooLarge),
    (lambda m: len(m.dict(a=nested(150))), 1, holdfast.BadArguments),
    (lambda m: after(m.dict(), "__setitem__", "a", nested(150)), {"a": nested(150)}, {"a": nested(150)}),
    (lambda m: m._number_of_objects() >= 0, True, AttributeError),
]


@starts_hosts
class DifferencesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        cls.standard = stack.enter_context(managers.SyncManager(ctx=multiprocessing.get_context("spawn")))
        cls.m = stack.enter_context(Office())
        cls.plain = stack.enter_context(holdfast.Manager(cls.m.address, cls.m._host.key))

    @contextlib.contextmanager
    def warns(self, text: str) -> Iterator[None]:
        with self.assertLogs("holdfast") as logs:
            yield
        self.assertEqual([True], [text in each for each in logs.output], logs.output)

    def test_each_manager_does_what_the_page_says(self) -> None:
        for number, (row, theirs, ours) in enumerate(ROWS):
            with self.subTest(number):
                self.assertEqual((theirs, ours), (outcome(row, self.standard), outcome(row, self.m)))

    def test_a_client_of_the_standard_library_gets_an_error_in_place_of_a_miss(self) -> None:
        name, port = self.m._host.python.rsplit(":", 1)
        m = managers.SyncManager((name, int(port)), self.m._host.key)
        m.connect()
        self.assertRaisesRegex(TypeError, "cannot tell whether 'red'", m.dict({Color.RED: 1}).get, "red")
        self.assertRaisesRegex(TypeError, "order of its own", m.list([Descending(1), Descending(2)]).sort)

    def test_a_call_for_which_a_method_would_wait_in_vain_is_refused(self) -> None:
        inbox, begun = self.m.Inbox(), self.m.Queue()
        beside(inbox.receive, begun)
        begun.get()
        self.assertRaisesRegex(managers.RemoteError, "did not run.* _concurrent_", beside(inbox.post, "a letter"))

    @unittest.skipUnless(hasattr(os, "sched_setaffinity"), "a process cannot choose its processors here")
    def test_a_pool_has_a_process_for_each_processor_that_the_program_may_use(self) -> None:
        with mock.patch.multiple(os, cpu_count=lambda: 3, sched_getaffinity=lambda pid: {0}), \
                holdfast.Manager() as m, m.Pool():
            self.assertEqual(1, m._host.functions)

    def test_a_new_process_does_not_get_a_manager_of_its_own_by_importing_the_main_module(self) -> None:
        self.assertRegex(said_by("""
            import multiprocessing, holdfast
            if __name__ == "__main__":
                for method in {"spawn", "forkserver"} & set(multiprocessing.get_all_start_methods()):
                    child = multiprocessing.get_context(method).Process(target=print, args=("it runs",))
                    child.start()
                    child.join()
            else:
                holdfast.Manager()
            """), r"(?s)^(?!.*it runs).*RuntimeError: .*if __name__ == '__main__'")

    def test_calls_fail_at_once_when_the_private_host_is_gone(self) -> None:
        """The host runs in the JVM of the tests, so it still answers for a moment after its process has ended."""
        def end(m: Any) -> None:
            m._host._jvm.stop_host(pathlib.Path(m._host.directory))  # for the manager, that is a crash

        async def with_asyncio() -> None:
            async with aio.Manager(lease=1) as m:
                items = await m.list()
                end(m)
                with self.assertRaisesRegex(holdfast.Outage, "has ended.* Make a new manager"):
                    while time.monotonic() < deadline:
                        await items.length()
        deadline = time.monotonic() + LATEST_S
        with holdfast.Manager() as m:
            items = m.list()
            end(m)
            with self.assertRaisesRegex(holdfast.Outage, "has ended.* Make a new manager"):
                while time.monotonic() < deadline:
                    len(items)
        asyncio.run(with_asyncio())

    def test_a_loop_fails_if_its_dict_changes_its_size(self) -> None:
        for number, m in enumerate((self.standard, self.m, self.m.named("looped"))):
            with self.subTest(number):
                entries, seen = m.dict(a=1, b=2), []
                for key in entries:
                    entries[key] += len(entries)
                with self.assertRaisesRegex(RuntimeError, "changed size during iteration"):
                    for key in entries:
                        seen.append(entries.pop(key))
                self.assertEqual([3], seen)
                with self.assertRaises(RuntimeError):  # after its last key
                    for _ in entries:
                        entries["c"] = 1
                keys = iter(entries)
                entries.clear()
                self.assertEqual(0, len(entries))
                self.assertRaises(RuntimeError, next, keys)

    def test_a_copy_of_the_keys_does_not_mind_other_writers(self) -> None:
        entries, usual = self.m.dict(a=1), holdfast.proxies.Dict._call

        def call_and_add(proxy: Any, *args: Any) -> Any:
            result = usual(proxy, *args)
            usual(proxy, "set", str(usual(proxy, "length")), 0)
            return result
        with mock.patch.object(holdfast.proxies.Dict, "_call", call_and_add):
            self.assertEqual((["a"], ["1", "2", "a"]), (list(entries), sorted(entries)))

    def test_proxies_of_one_object_are_equal_and_show_its_name(self) -> None:
        boss = self.m.Boss()
        self.assertEqual(boss, pickle.loads(pickle.dumps(boss)))
        self.assertRegex(repr(boss), r"Boss.* '~.+' at 127")
        self.assertIsNot(type(self.m.dict()), managers.DictProxy)

    def test_a_constructor_that_fails_raises_a_remote_error(self) -> None:
        for error in NoBudget(5), FileNotFoundError(2, "gone", "a file"), TypeError("no"):
            self.assertRaises(managers.RemoteError, self.plain.Failing, error)
            with self.assertRaises(managers.RemoteError) as caught:
                self.m.Failing(error)
            for each in caught.exception, pickle.loads(pickle.dumps(caught.exception)):
                self.assertIsInstance(each, type(error))
                self.assertEqual((str(error), error.args, vars(error)), (str(each), each.args, vars(each)))
        self.assertRaisesRegex(TypeError, "not iterable", self.m.list, 1)

    def test_an_exception_keeps_the_attributes_whose_names_failed_also_has(self) -> None:
        for error in Invalid("no"), Unusual("no"):
            with self.assertRaises(type(error)) as caught:
                self.plain.Boss().run(throw, error)
            for each in caught.exception, pickle.loads(pickle.dumps(caught.exception)):
                self.assertEqual(("its own", "its own", "no"), (each.type, each.message, str(each)))
                self.assertIsInstance(each, holdfast.Failed)
            self.assertIn("in throw", str(caught.exception.__cause__))

    def test_the_own_code_of_a_proxy_type_is_refused_where_it_cannot_run(self) -> None:
        clerk, tally = self.m.Clerk(), self.m.Counted()
        with self.m.pipeline() as later:
            for refused in later(clerk).fire, lambda: bool(later(clerk).fired), later(tally).addOne, \
                    lambda: later(tally).two:
                self.assertRaisesRegex(TypeError, "proxy type .*Proxy, but a pipeline", refused)
            first = later(tally).add(None)
        self.assertRaisesRegex(TypeError, "ClerkProxy, but a batch", holdfast.batch(clerk).__enter__().fire)

        async def with_asyncio() -> int:
            kind = office(aio.Manager, False)
            kind.register("Counted", proxytype=CountedProxy)
            async with kind(self.m.address, self.m._host.key) as m:
                made = m.named("counted").Counted()
                await made
                for each in m.Counted(), made, await m.find("counted"), await m.list([made]).get(0):
                    self.assertRaisesRegex(TypeError, "CountedProxy, but its code would block", each.addOne)
                self.assertRaisesRegex(TypeError, "'fired' did not run", bool, m.Clerk().fired)
                return await made.add(None)
        self.assertEqual((1, 1, False), (first.result(), asyncio.run(with_asyncio()), clerk.fired))

    def test_only_a_method_that_forwards_its_call_unchanged_is_passed_over(self) -> None:
        for head, body in (("self", "return self._callmethod('f')"), ("self", "self._callmethod('f', ())"),
                           ("self, a, b", "'Text.'; return self._callmethod('f', (a, b))"),
                           ("self, *a, **k", "return self._callmethod('f', a, k)")):
            self.assertTrue(forwards(head, body), body)
        for head, body in (("self", "return self._callmethod('g')"), ("self", "return self._callmethod('f') + 1"),
                           ("self", "return self._callmethod('f', (1,))"), ("self, a", "self._callmethod('f')"),
                           ("self, a=1", "self._callmethod('f', (a,))"), ("self, a", "self._callmethod('f', a)"),
                           ("self, a, b", "self._callmethod('f', (b, a))"), ("self, *a", "self._callmethod('f', (a,))"),
                           ("self, a", "self._callmethod('f', (a, None))"), ("self", "return self._callmethod('f')()"),
                           ("self, a", "return self._callmethod('f'), a")):
            self.assertFalse(forwards(head, body), body)

    def test_an_attribute_is_not_taken_for_a_method_that_is_true(self) -> None:
        clerk = self.plain.Clerk()
        self.assertRaisesRegex(AttributeError, "'fired' is no known method", bool, clerk.fired)
        self.assertRaisesRegex(AttributeError, "'name' is no known method", lambda: clerk.name == "ann")
        self.assertTrue(clerk.fire and self.plain.Boss().cancel and self.plain.Boss().describe)

    def test_what_cpython_hides_works_with_a_warning(self) -> None:
        with self.warns("create_method=False"):
            self.assertEqual(7, self.m.Hidden().salary())

    def test_a_returned_list_or_dict_has_its_operators_for_every_caller(self) -> None:
        for number, make in enumerate((self.plain.Boss, self.m.named("list").Boss)):
            with self.subTest(number):
                self.assertEqual(use_list([1, 2, 3]), use_list(make([1, 2, 3]).items()))
        self.assertEqual(use_dict({"a": 1}), use_dict(self.m.named("dict").Boss({"a": 1}).entries()))
        self.assertRaisesRegex(holdfast.NoSuchOperation, "in a worker", self.plain.Boss({}).entries().increment, "a")

        async def length() -> int:
            async with aio.Manager(self.m.address, self.m._host.key) as m:
                return await (await m.Boss([1, 2]).items()).length()
        self.assertEqual(2, asyncio.run(length()))

    def test_a_manager_is_no_server(self) -> None:
        self.assertRaisesRegex(holdfast.BadArguments, "holdfast worker", self.m.get_server)
        self.assertRaisesRegex(holdfast.BadArguments, "no type is called 'Helper'", self.m.Helper, [])
        self.assertRaisesRegex(holdfast.Unavailable, "Leave the address out", Office, ("127.0.0.1", 0), b"key")
        self.assertRaisesRegex(ValueError, "only a private host", self.plain.start, print)
        self.assertRaisesRegex(ValueError, "leave 'serializer' out", Office, None, None, "xmlrpclib")

    def test_it_takes_the_arguments_of_a_base_manager_and_runs_finalizers(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            with self.warns("authkey is not used"):
                m = Office(None, b"key", "pickle", multiprocessing.get_context("spawn"), shutdown_timeout=30)
            with m:
                self.assertEqual("SpawnProcess", type(m._host.workers[0]).__name__)
                m.Boss().run(touch_at_exit, os.path.join(directory, "ended"))
            self.assertEqual(["ended"], os.listdir(directory))

    def test_a_private_host_says_at_once_that_its_classes_are_gone(self) -> None:
        with Office() as m:
            m._host.workers[0].kill()
            m._host.workers[0].join()
            self.assertRaisesRegex(holdfast.Unavailable, "Make a new manager", m.Boss)

    def test_a_method_releases_the_rlock_that_an_earlier_one_has_acquired(self) -> None:
        for lock in self.m.RLock(), self.m.Condition():
            boss = self.m.Boss()
            self.assertEqual([True, True], [boss.run(call, lock, "acquire", False) for _ in range(2)])
            boss.run(call, lock, "release")
            self.assertFalse(lock.acquire(False))
            boss.run(call, lock, "release")
            self.assertTrue(lock.acquire(False))

    def test_an_iterator_brings_no_instances_to_a_manager_that_refuses_them(self) -> None:
        with Office(self.m.address, self.m._host.key) as m:
            rack = m.Rack([Clerk()])  # it may send them all the same
            self.assertRaisesRegex(pickle.UnpicklingError, "instances=True", list, rack)

    def test_what_a_host_cannot_do_is_refused(self) -> None:
        self.assertRaisesRegex(pickle.UnpicklingError, "another manager", self.m.list([self.standard.list()]).pop)
        self.assertRaisesRegex(TypeError, "sorted", self.m.list([1]).sort, key=abs)
        with holdfast.Manager() as private, Office(private.address, private._host.key) as m, m.Pool(1) as pool:
            for needs_worker in m.Boss, functools.partial(m.Barrier, 2, print), lambda: pool.apply(abs, [1]):
                self.assertRaisesRegex(holdfast.HoldfastError, "worker", needs_worker)

    def test_a_proxy_is_of_no_use_in_another_host(self) -> None:
        with holdfast.Manager() as other:
            self.assertRaises(holdfast.ObjectGone, lambda: len(other.list([self.m.list()])[0]))
            self.assertEqual([1], list(pickle.loads(other.list([pickle.dumps(self.m.list([1]))])[0])))

    def test_a_task_of_a_new_process_asks_for_the_key(self) -> None:
        with mock.patch.dict(os.environ), ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as executor:
            os.environ.pop("HOLDFAST_AUTHKEY", None)
            pickled = pickle.dumps(self.plain.list())
            self.assertRaisesRegex(ValueError, "HOLDFAST_AUTHKEY", executor.submit(pickle.loads, pickled).result)
            self.assertEqual(repr(Clerk()), executor.submit(str, self.m.Clerk()).result())  # its host is private
