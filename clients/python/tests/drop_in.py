"""Programs for a manager with classes of its own. Each yields what it sees, and CPython says what is right."""
import array
import contextlib
import copy
import functools
import io
import json
import multiprocessing
import multiprocessing.pool
import pickle
import queue
import sqlite3
import threading
from concurrent.futures import Future, ThreadPoolExecutor
from multiprocessing import managers
from typing import Any, Callable, Iterator
from unittest import mock

from . import equals
from .waiting import Buffer, Mailbox, ways_of

LATEST_S = 30
Seen = Iterator[Any]
PROGRAMS: list[Callable[[Any], Seen]] = []
WITH_INSTANCES: list[Callable[[Any], Seen]] = []


class NoBudget(LookupError):
    def __init__(self, amount: int) -> None:
        super().__init__(amount)
        self.amount = amount


class Clerk:
    def __init__(self, name: str = "ann") -> None:
        self.name, self.fired = name, False

    def fire(self) -> None:
        self.fired = True

    def __repr__(self) -> str:
        return "Clerk(%s)" % self.name


class ClerkProxy(managers.NamespaceProxy):
    _exposed_ = (*managers.NamespaceProxy._exposed_, "fire")

    def __init__(self, *args: Any, **named: Any) -> None:
        super().__init__(*args, **named)
        self._timeout = "its own"

    def fire(self) -> str:
        managers.BaseProxy._callmethod(self, "fire")
        return "%s is fired, %s" % (self.name, self._timeout)


class Boss:
    def __init__(self, kept: Any = None) -> None:
        self.kept, self.listeners = kept, []

    def salary(self) -> int:
        return 7

    def cost(self, other: Any) -> int:
        return self.salary() + other.salary()

    def run(self, function: Callable[..., Any], *args: Any, **named: Any) -> Any:
        return function(*args, **named)

    def get(self) -> Any:
        return self.kept

    helper = items = entries = clerk = get

    def subscribe(self, listener: Any) -> None:
        self.listeners.append(listener)

    def unsubscribe(self, listener: Any) -> tuple[int, int]:
        different = len(set(self.listeners))
        self.listeners.remove(listener)
        return different, len(self.listeners)

    def count(self) -> Iterator[int]:
        yield (yield 1)

    def batch(self, size: int) -> str:
        return "batch %d" % size

    def drop(self) -> str:
        return "dropped"

    def drop_(self) -> str:
        return "the other one"

    def cancel(self, number: int) -> int:
        return -number

    def describe(self) -> str:
        return "a boss"

    def _secret(self) -> str:
        return "psst"


class Database:
    def open(self, file: str = ":memory:") -> None:
        self.connection, self.itself = sqlite3.connect(file), self  # only this thread may use it

    def execute(self, sql: str) -> sqlite3.Cursor:
        return self.connection.execute(sql)


class DatabaseProxy(managers.MakeProxyType("Base", ("open", "execute"))):
    _method_to_typeid_ = {"execute": "Cursor"}


class Meeting:
    _concurrent_ = True

    def __init__(self) -> None:
        self.both = threading.Barrier(2)

    def meet(self) -> int:
        return self.both.wait(LATEST_S)


class Box:
    def __init__(self, *items: Any) -> None:
        self.items, self.itself = items, self


STANDARD = {"Acquirer": threading.RLock, "Array": array.array, "Barrier": threading.Barrier, "Dict": dict,
            "Condition": threading.Condition, "Event": threading.Event, "Iterator": iter, "List": list, "Set": set,
            "Namespace": managers.Namespace, "Pool": multiprocessing.pool.ThreadPool, "Value": managers.Value}


def office(base: Any, has_classes: bool = True) -> Any:
    """A class of managers. The client of a server registers only names and proxy types."""
    kind = type("Office", (base,), {})

    def register(typeid: str, make: Any = None, proxytype: Any = None, **more: Any) -> None:
        kind.register(typeid, make if has_classes else None, proxytype, **(more if has_classes else {}))

    register("Clerk", Clerk, ClerkProxy)
    register("Boss", Boss, method_to_typeid={"helper": "Helper", "count": "Iterator", "items": "list",
                                             "entries": "dict", "clerk": "Clerk"})
    register("Helper", create_method=False)
    register("Discreet", Boss, exposed=("salary", "_secret"))
    register("Shelf", list, exposed=("__len__", "__getitem__", "append"))
    register("Rack", list, exposed=("__iter__",))
    register("Made", Boss, functools.partial(managers.AutoProxy))
    register("Database", Database, DatabaseProxy)
    register("Cursor", create_method=False)
    register("Jobs", queue.Queue)
    register("Meeting", Meeting)
    register("Mailbox", Mailbox)
    register("Buffer", Buffer)
    for name, make in STANDARD.items():
        if hasattr(managers, name + "Proxy"):
            register("Own" + name, make, getattr(managers, name + "Proxy"))
    return kind


def standard_objects(m: Any) -> dict[str, Any]:
    """One object of each type of SyncManager, apart from the pool."""
    arguments = {"Array": ("i", [1]), "Barrier": (1,), "Value": ("i", 1)}
    return {typeid: getattr(m, typeid)(*arguments.get(typeid, ()))
            for typeid in sorted(managers.SyncManager._registry.keys() - {"Pool", "Iterator", "AsyncResult"})}


def raised(kind: Any, function: Callable[..., Any], *args: Any) -> Any:
    try:
        return function(*args)
    except kind as error:
        if kind in (AttributeError, managers.RemoteError):  # their texts name the manager's own classes
            return kind
        return type(error).__name__, error.args, str(error), getattr(error, "amount", None), getattr(error, "errno", 0)


def throw(error: Exception) -> None:
    raise error


def call(proxy: Any, method: str, *args: Any) -> Any:
    return getattr(proxy, method)(*args)


def look_at(clerk: Any) -> Any:
    return isinstance(clerk, ClerkProxy), clerk.fired, clerk.fire(), clerk.fired, str(clerk)


def look_at_next(jobs: Any) -> Any:
    return look_at(jobs.get())


def look_into(box: Box) -> Any:
    return look_at(box.items[0]), box.items[1].qsize(), box


def report(results: Any, clerk: Any, jobs: Any) -> None:
    results.put((look_at(clerk), look_at_next(jobs)))


@PROGRAMS.append
def proxytype(m: Any) -> Seen:
    clerk = m.Clerk(name="eve")
    yield look_at(clerk), type(clerk).__name__, clerk._manager is m, clerk._token.typeid
    clerk.desk = 4
    yield clerk.desk
    del clerk.desk
    yield hasattr(clerk, "desk"), raised(managers.RemoteError, clerk._callmethod, "hire"), m.Made().cost(m.Made())


@PROGRAMS.append
def exposed(m: Any) -> Seen:
    boss, shelf = m.Discreet(), m.Shelf("ab")
    yield boss.salary(), boss._secret(), hasattr(boss, "cost"), callable(boss), isinstance(boss, managers.BaseProxy)
    yield len(shelf), shelf[1], list(shelf), bool(m.Shelf()), str(shelf), shelf._getvalue(), copy.deepcopy(shelf)
    yield m.Boss().run(list, shelf), m.Boss().run(copy.deepcopy, shelf), list(m.Rack("ab"))


@PROGRAMS.append
def method_to_typeid(m: Any) -> Seen:
    boss = m.Boss([2, 1])
    boss.helper().sort()
    items, numbers = boss.items(), boss.count()
    items += [3]
    yield boss.get(), len(items), items[:], next(numbers), numbers.send(5), list(numbers)
    yield list(m.Boss({"a": 1}).entries()), look_at(m.Boss("joe").clerk()), boss.run(len, items)
    yield boss.run(call, boss.helper(), "copy"), boss.run(call, m.Boss("a").helper(), "upper")


@PROGRAMS.append
def names_that_every_object_has(m: Any) -> Seen:
    boss = m.Boss()
    yield boss.batch(3), boss.drop(), boss.drop_(), boss.cancel(1), boss.describe(), m.Boss().run(call, boss, "drop")


@PROGRAMS.append
def exceptions(m: Any) -> Seen:
    boss = m.Boss()
    for error in (NoBudget(5), KeyError("a"), FileNotFoundError(2, "gone"), queue.Empty(), StopIteration(3),
                  threading.BrokenBarrierError()):
        yield raised(type(error), boss.run, throw, error)
    yield raised(json.JSONDecodeError, boss.run, json.loads, "{")[::2]
    yield raised(managers.RemoteError, boss.run, threading.Lock), raised(TypeError, boss.salary, 1)


@PROGRAMS.append
def sqlite(m: Any) -> Seen:
    database = m.Database()
    database.open()
    yield [database.execute("select %d" % each).fetchall() for each in range(5)]
    yield raised(sqlite3.OperationalError, database.execute, "select * from nothing")


@PROGRAMS.append
def standard_proxies_of_data(m: Any) -> Seen:
    items, entries, numbers = m.OwnList([1]), m.OwnDict(a=1), m.OwnArray("i", [1, 2])
    value, names = m.OwnValue("i", 1), m.OwnNamespace(x=1)
    items *= 2
    entries["b"] = numbers[0] = value.value = names.y = 5
    yield items[:], 1 in items, list(entries), entries.items(), list(numbers), value.get(), str(names)
    yield raised(KeyError, entries.pop, "c"), list(m.OwnIterator([1, 2]))
    if hasattr(managers, "SetProxy"):
        for members in m.OwnSet({1}), m.set({1}):
            members.add(3)
            members -= {1}
            yield sorted(members | {2}), list(members), len(members), 3 in members, str(members)
            yield members <= {3}, members < {3}, members >= {4}, members > set(), {3} <= members
            yield raised(KeyError, members.remove, 9), m.Boss().run(sorted, members)
    with m.OwnPool(1) as pool:
        yield pool.map(abs, [-1]), pool.apply_async(abs, [-2]).get(), list(pool.imap(abs, [-3]))


@PROGRAMS.append
def initial_contents_and_copies(m: Any) -> Seen:
    yield list(m.Array("h", b"abcd")), list(m.Array("b", bytearray([255]))), list(m.Array("i", range(2)))
    names = m.Namespace(a=[1])
    yield vars(copy.deepcopy(names)), type(names._getvalue())


@PROGRAMS.append
def classes_of_proxies(m: Any) -> Seen:
    kinds = [each for each in vars(managers).values() if isinstance(each, type) and each.__name__.endswith("Proxy")]
    with m.Pool(1) as pool:
        for typeid, proxy in {**standard_objects(m), "Pool": pool}.items():
            yield typeid, [kind.__name__ for kind in kinds if isinstance(proxy, kind)]
    items = m.list([2, 1])
    yield items._callmethod("sort", (), {"reverse": False}), items._callmethod("__getitem__", (0,))
    yield items._callmethod("#GETVALUE"), items._callmethod("__repr__"), items._manager is m


@PROGRAMS.append
def standard_proxies_that_wait(m: Any) -> Seen:
    lock, condition, event, barrier, jobs = m.OwnAcquirer(), m.OwnCondition(), m.OwnEvent(), m.OwnBarrier(2), m.Jobs()

    def notify() -> None:
        with condition:
            condition.notify()

    with ThreadPoolExecutor(1) as other:
        with lock, lock:
            yield other.submit(lock.acquire, False).result()
        with condition:
            other.submit(notify)
            yield condition.wait(LATEST_S)
        met = other.submit(barrier.wait, LATEST_S)
        yield barrier.wait(LATEST_S) + met.result(), barrier.parties
        meeting = m.Meeting()
        met = other.submit(meeting.meet)
        yield meeting.meet() + met.result()
        waited = other.submit(lambda: (jobs.get(timeout=LATEST_S), event.wait(LATEST_S)))
        yield jobs.put(1), event.set(), waited.result()


def beside(function: Callable[..., Any], *args: Any) -> Callable[[], Any]:
    """Calls it on another thread, and returns what waits for the result. A hang fails only the test."""
    result: "Future[Any]" = Future()

    def run() -> None:
        try:
            result.set_result(function(*args))
        except Exception as error:
            result.set_exception(error)
    threading.Thread(target=run, daemon=True).start()
    return functools.partial(result.result, LATEST_S)


@PROGRAMS.append
def methods_that_wait_for_another_caller(m: Any) -> Seen:
    begun = m.Queue()
    for way in ways_of(Mailbox):
        mailbox = m.Mailbox()
        received = beside(mailbox.by, way, begun)
        yield begun.get(), beside(mailbox.post, way)(), received()
    buffer = m.Buffer()
    taken = beside(lambda: [buffer.get() for _ in range(50)])
    yield beside(lambda: [buffer.put(each) for each in range(50)])(), taken()
    yield buffer.enter(m.Queue())
    entered = beside(buffer.enter, begun)
    yield begun.get(), buffer.leave(), entered()


@PROGRAMS.append
def proxies_as_arguments(m: Any) -> Seen:
    boss, other, clerk = m.Boss(), m.Boss(), m.Clerk()
    yield boss.cost(other), boss.cost(other=other), boss.cost(boss), boss.run(look_at, clerk), clerk.fired
    yield boss.run(call, other, "cost", boss)
    with m.Pool(1) as pool:
        yield pool.apply(look_at, [clerk]), pool.apply(call, [other, "salary"])


@PROGRAMS.append
def proxies_in_values(m: Any) -> Seen:
    clerk, jobs, other = m.Clerk(), m.Queue(), m.Boss()
    boss, entries = m.Boss({"all": [clerk, (jobs, other)]}), m.dict(a=clerk)
    back = boss.get()["all"]
    jobs.put(clerk)
    yield look_at(back[0]), back[1][0].qsize(), back[1][1].salary(), boss.run(look_at_next, jobs)
    boss.run(call, jobs, "put", clerk)
    yield look_at_next(jobs), look_at(entries["a"]), look_at(pickle.loads(pickle.dumps(clerk)))
    yield look_at(copy.copy(clerk)), look_at(raised(KeyError, boss.run, throw, KeyError(clerk))[1][0])


@PROGRAMS.append
def proxies_in_other_processes(m: Any) -> Seen:
    for method in {"fork", "spawn"} & set(multiprocessing.get_all_start_methods()):
        results, jobs, clerks = m.Queue(), m.Queue(), [m.Clerk(), m.Clerk()]
        jobs.put(clerks[1])
        child = multiprocessing.get_context(method).Process(target=report, args=(results, clerks[0], jobs))
        child.start()
        child.join()
        yield results.get_nowait()


def outlive(entries: Any, pipe: Any) -> None:
    """Sends what it has written to its standard error by the end of its manager, and of its own connections."""
    with contextlib.redirect_stderr(io.StringIO()) as errors:
        entries["worker"] = 1
        pipe.send(len(entries))
        pipe.recv()
        if hasattr(entries, "_line"):
            with mock.patch("holdfast.sync.LASTS_S", 0):  # an outage would be reported at once
                entries._line.close()
        del entries
    pipe.send(errors.getvalue())


def worker_that_outlives_its_manager(manager: Callable[[], Any]) -> Seen:
    """It takes the class, because it ends the manager."""
    here, there = multiprocessing.Pipe()
    with manager() as m, there:
        entries = m.dict()
        worker = multiprocessing.get_context("fork").Process(target=outlive, args=(entries, there))
        worker.start()
        yield here.recv()
    here.send(None)
    yield here.recv()
    worker.join()
    yield worker.exitcode


@WITH_INSTANCES.append
def instances_with_their_own_equality(m: Any) -> Seen:
    for stored, equal, other in equals.TRIPLES + equals.ITEMS:
        items = m.list([0, other, stored, equal, stored])
        yield equal in items, equal in m.list([other]), items.count(equal), items.index(equal), items.index(equal, -2)
        yield items.remove(equal), repr(items[:]), raised(ValueError, m.list([other]).remove, equal)[0]
    for stored, equal, other in equals.TRIPLES:
        entries = m.dict({stored: 1})
        entries[equal] = 2
        yield equal in entries, other in entries, entries.setdefault(equal, 3), repr(entries.items())
        yield entries.update([(other, 4), (equal, 5)]), entries.pop(equal), repr(entries.items())


@WITH_INSTANCES.append
def proxies_in_instances(m: Any) -> Seen:
    clerk, jobs = m.Clerk(), m.Queue()
    *seen, box = m.Boss().run(look_into, Box(clerk, jobs))
    yield seen, look_into(box)[:2], vars(clerk._getvalue())
    yield look_into(m.Boss().run(Box, clerk, jobs))[:2]
