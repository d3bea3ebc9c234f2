"""What programs for earlier versions of holdfast.Manager rely on, although CPython's manager does not promise it."""
import contextlib
import gc
import multiprocessing
import pickle
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from multiprocessing import connection, managers
from typing import Any, Iterator

import holdfast

from .drop_in import LATEST_S, Boss, NoBudget, beside, throw
from .host import starts_hosts
from .waiting import WORK_S, Account, ways_of


class Invalid(Exception):
    def __init__(self, text: str) -> None:
        super().__init__(text)
        self.message = self.arguments = self.stack = self.type = self.code = "its own"


class Tally:
    def __init__(self) -> None:
        self.count = 0

    def add(self, log: Any = None) -> int:
        count = self.count
        time.sleep(0.001) if log is None else log.put(count)
        self.count = count + 1
        return self.count

    addOne = add

    def hold(self, address: str) -> None:
        with connection.Client(address) as test:
            test.recv()


def numbers() -> Iterator[int]:
    yield from (1, 2)


class Narrow(managers.BaseProxy):
    _exposed_ = ("hold",)


class Adding(managers.BaseProxy):
    _exposed_ = ("add",)


class Attributes(managers.NamespaceProxy):
    _exposed_ = (*managers.NamespaceProxy._exposed_, "add")


class Office(holdfast.Manager):
    pass


Office.register("Tally", Tally)
Office.register("NarrowTally", Tally, Adding)
Office.register("ClosedTally", Tally, Narrow)
Office.register("OpenTally", Tally, Attributes)
Office.register("Boss", Boss, method_to_typeid={"entries": "dict"})
Office.register("Account", Account, method_to_typeid={"child": "Child"})
Office.register("Child", create_method=False)
Office.register("numbers", numbers, exposed=("__iter__", "__next__"))


@starts_hosts
class ObjectsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        cls.m = stack.enter_context(Office())
        cls.plain = stack.enter_context(holdfast.Manager(cls.m.address, cls.m._host.key))

    def test_methods_need_no_lock(self) -> None:
        for log in None, self.m.Queue():
            tally = self.m.Tally()
            with ThreadPoolExecutor(4) as threads, self.m.pipeline() as later:
                for _ in range(20):
                    threads.submit(tally.add, log)
                    later(tally).add(log)
            self.assertEqual(41, tally.add())

    def test_a_method_that_something_else_can_wake_loses_no_update(self) -> None:
        begun = self.m.Queue()
        for way in ways_of(Account):
            with self.subTest(way):
                account = self.m.Account()
                wake = account.child().set if way == "child" else self.m.Account().ring
                first = beside(account.add, way, begun)
                begun.get()
                second = beside(account.add)
                if way in ("child", "other_object"):
                    time.sleep(WORK_S)  # no event says that a proof has failed
                    wake()
                self.assertEqual((1, 2), (first(), second()))

    def test_a_call_that_misses_its_deadline_never_runs(self) -> None:
        tally = self.m.Tally()
        with connection.Listener() as listener, ThreadPoolExecutor(1) as other:
            other.submit(tally.hold, listener.address)
            with listener.accept():
                self.assertRaises(holdfast.Timeout, holdfast.within(tally, 0.05).add)
            self.assertEqual(1, holdfast.within(tally, LATEST_S).add())
        with ThreadPoolExecutor(4) as threads:
            counts = threads.map(holdfast.within(tally, LATEST_S).add, [None] * 20)
            self.assertEqual(list(range(2, 22)), sorted(counts))

    def test_a_failed_keeps_its_attributes(self) -> None:
        with self.assertRaises(holdfast.Failed) as caught:
            self.plain.Boss().run(throw, NoBudget("no"))
        error = caught.exception
        self.assertEqual(("NoBudget", "no", ("no",)), (error.type, error.message, error.arguments))
        self.assertIn("in throw", error.stack)

    def test_a_proxy_type_takes_nothing_away(self) -> None:
        for typeid in "Tally", "NarrowTally", "OpenTally":
            for objects in self.m, self.m.named(typeid):
                with self.subTest(typeid), self.m.named("guard").Lock().lease(60) as held:
                    tally = getattr(objects, typeid)()
                    others = (tally, holdfast.pinned(tally), holdfast.within(tally, LATEST_S),
                              holdfast.guarded(tally, held), pickle.loads(pickle.dumps(tally)))
                    self.assertEqual([1, 2, 3, 4, 5], [each.add() for each in others])
                    self.assertEqual({tally}, set(others))
                    self.assertEqual(typeid, tally.describe()["type"])
                    self.assertIsInstance(next(holdfast.watch(tally)), holdfast.State)
                    tally.drop()
                    self.assertRaises(LookupError, lambda: tally.add())  # noqa: B023

    def test_a_method_that_the_proxy_type_does_not_expose_is_hidden(self) -> None:
        tally = self.m.ClosedTally()
        self.assertRaises(AttributeError, lambda: tally.add())
        self.assertRaises(managers.RemoteError, tally._callmethod, "add")

    def test_a_method_has_both_spellings(self) -> None:
        self.assertEqual(1, self.m.Tally().add_one())

    def test_a_generator_is_its_own_iterator(self) -> None:
        self.assertEqual([1, 2], list(self.m.numbers()))

    def test_a_returned_object_keeps_its_type(self) -> None:
        entries = self.plain.Boss({"a": 1}).entries()
        self.assertEqual("dict", entries.describe()["type"])
        self.assertEqual({"a": 1}, entries.copy())


@starts_hosts
class ForgottenManagerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.m = holdfast.Manager(patience=1)
        self.host = self.m._host
        self.addCleanup(self.host.stop)

    def forget(self) -> None:
        del self.m
        gc.collect()

    def test_its_address_keeps_the_host(self) -> None:
        address = self.m.address
        self.forget()
        holdfast.Manager(address, self.host.key).shutdown()

    def test_a_pickle_keeps_the_host(self) -> None:
        pickled = pickle.dumps(self.m.Counter(4))
        self.forget()
        counter = pickle.loads(pickled)
        self.addCleanup(counter._line.close)
        self.assertEqual(4, counter.get())

    def test_a_child_that_starts_with_the_last_proxy_keeps_the_host(self) -> None:
        child = multiprocessing.get_context("spawn").Process(target=len, args=(self.m.dict(),))
        self.forget()
        child.start()
        child.join()
        self.assertEqual(0, child.exitcode)
