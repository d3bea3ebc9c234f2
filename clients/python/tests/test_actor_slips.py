"""Code of actors and tasks that would not do what it seems to say. Each case runs in the kit and on a host."""
import asyncio
import copy
import dataclasses
import gc
import pickle
import secrets
import sys
import unittest
import warnings
from functools import partial
from typing import Any, Callable, Iterator
from unittest import mock

import holdfast
from holdfast import ActorKit, Failed
from holdfast.actor_names import defined, defined_tasks
from holdfast.actors import tasks, worker
from holdfast.actors.own_errors import ORIGIN, error_in

from .buyers import heard, steps
from .host import starts_hosts
from .programs import LATEST_S


class OverBudget(holdfast.DoNotRetry):
    def __init__(self, missing: int) -> None:
        super().__init__("%d are missing" % missing)
        self.missing = missing


class Bank:
    class OverBudget(Exception):
        """Only the name is the same."""

    class ConnectionError(OSError):
        """As that of the package requests."""


@dataclasses.dataclass(frozen=True)
class Frozen(Exception):
    code: int = 0

    @property
    def message(self) -> str:
        return "its own"


class Missing(KeyError):
    def __init__(self) -> None:
        super().__init__("x")
        self.items = [object()]  # does not travel

    def __len__(self) -> int:
        return len(self.items)


async def pay() -> None:
    heard.put("paid")


async def overspend() -> None:
    raise OverBudget(5)


async def in_a_group() -> None:
    async with asyncio.TaskGroup() as group:
        group.create_task(asyncio.sleep(3600))
        group.create_task(overspend())


async def forgets_await() -> Any:
    return pay()


async def forgets_gather() -> Any:
    return asyncio.gather(asyncio.sleep(0))


async def drops() -> None:
    pay()


def raising(error: Exception) -> None:
    raise error


WORK = {"await": forgets_await, "list": lambda: [pay()], "decorated": lambda: pay(), "gather": forgets_gather,
        "expression": lambda: (each for each in ()), "group": in_a_group, "own": overspend,
        "namesake": lambda: raising(Bank.OverBudget("no")), "native": lambda: raising(Bank.ConnectionError("down")),
        "drops": drops, "drops in a thread": lambda: bool(pay()),
        "report": lambda: [holdfast.TaskContext.current().report(Slips).done == 1]}


@holdfast.task(attempts=2, pauses=(0.001, 0.001))
def work(name: str) -> Any:
    heard.put("attempt")
    return WORK[name]()


@holdfast.task
def streams() -> Iterator[int]:
    yield 1


class Base(holdfast.Actor):
    last: Any = None

    def run(self) -> Any:
        return steps.get_nowait()(self)

    async def run_async(self) -> Any:
        return await steps.get_nowait()(self)

    @holdfast.reads
    def over(self) -> bool:
        return False

    @holdfast.reads
    def spend(self) -> None:
        raise OverBudget(5)

    @holdfast.reads
    def find(self) -> None:
        raise Missing()

    async def _check(self) -> bool:
        return False

    @holdfast.internal(False)
    def done(self) -> None:
        heard.put("done")

    @holdfast.internal(False)
    def failed(self, error: Exception) -> None:
        heard.put(error)

    def refused(self, message: holdfast.Message, error: Exception) -> None:
        heard.put(error)


class Slips(Base, type="slips"):
    pass


# Or other tests' private hosts would run them.
CLASSES = (defined.pop("slips"),)
TASKS = {each.name: defined_tasks.pop(each.name) for each in (work, streams)}
RECORDERS = ("self.send(Slips, 2)", "self.send('slips', 2)", "self.request(Slips, 2, then=self.done)",
             "self.remind('r', 3600)", "self.remind_every('r', 3600)")
CALLS = (*(each + ".over()" for each in RECORDERS), "self.task(work)('expression')")
USES = ("if %s: pass", "if not %s: self.last = 1", "while %s: break", "self.last = 1 if %s else 2", "over = %s",
        "self.last = %s", "if %s == 'yes': self.last = 1", "if %s is None: self.last = 1", "assert not %s",
        "if %s and self.last: self.last = 1")
HARMLESS = ("%s", "_ = %s", "return %s", "return [%s for _ in range(1)]", "(lambda: %s)()", "self.last is None and %s",
            "for _ in 'a':\n  return %s", "try:\n  return %s\n finally:\n  self.last = None")


class Cases:
    """The subclass says how an actor runs."""

    actor: Callable[[Any], Any]

    def setUp(self: Any) -> None:
        for patch in mock.patch.dict(defined), mock.patch.dict(defined_tasks, TASKS):
            patch.start()
            self.addCleanup(patch.stop)
        for left in steps, heard:
            while not left.empty():
                left.get()

    def run_code(self, kind: Any, code: str, prefix: str = "") -> Any:
        made: dict[str, Any] = {}
        exec("%sdef step(self):\n %s" % (prefix, code), globals(), made)
        steps.put(made["step"])
        actor = self.actor(kind)
        return actor.run_async() if prefix else actor.run()

    def assert_refused(self: Any, code: str, why: str, prefix: str = "") -> None:
        with self.subTest(code), self.assertRaisesRegex(TypeError, why):
            self.run_code(Slips, code, prefix)

    def outcome(self, code: str, kind: Any = Slips) -> list[Any]:
        """What the tasks tell, up to the call of a continuation."""
        self.run_code(kind, code)
        told = [heard.get(timeout=LATEST_S)]
        while told[-1] in ("attempt", "paid"):
            told.append(heard.get(timeout=LATEST_S))
        return told

    def of_work(self, name: str, kind: Any = Slips) -> list[Any]:
        return self.outcome("self.task(work, then=self.done, or_else=self.failed)(%r)" % name, kind)

    def test_a_call_without_brackets_is_refused(self: Any) -> None:
        for recorder in *RECORDERS, "self.ask(Slips, 2)":
            for line in "%s.over", "if %s.over: self.last = 1", "self.last = %s.over == 1":
                with self.subTest(line % recorder), self.assertRaisesRegex(TypeError, r"\.over lacks its brackets"):
                    self.run_code(Slips, line % recorder)
        self.assertIn("lacks its brackets", str(self.of_work("report")[-1]))

    def test_a_call_that_is_only_begun_is_refused(self) -> None:
        self.assert_refused("self.send(Slips, 2)", "only names the target")
        self.assert_refused("self.ask(Slips, 2)", "only names the target")
        self.assert_refused("self.remind('r', 1)", "called no method")
        self.assert_refused("over = self.ask(Slips, 2).over\n return bool(over)", "without brackets")

    def test_a_task_that_has_left_its_work_undone_fails_at_once(self: Any) -> None:
        for name in "await", "list":
            attempt, error = self.of_work(name)
            self.assertIsInstance(error, TypeError)
            self.assertIn("the coroutine pay(), which has not run", str(error))
        self.assertIn("contains yield", str(self.outcome("self.task(streams, or_else=self.failed)()")[0]))
        attempt, error = self.of_work("gather")
        self.assertIn("has returned an awaitable", str(error))
        self.assertEqual(["attempt", "paid", "done"], self.of_work("decorated"))
        self.assertEqual(["attempt", "done"], self.of_work("expression"))

    def test_an_error_has_its_own_class_and_is_still_failed(self: Any) -> None:
        for code in ("self.task(work, or_else=self.failed)('own')",
                     "self.request(Slips, 2, or_else=self.failed).spend()", "self.send(Slips, 2).spend()",
                     "try: self.ask(Slips, 2).spend()\n except OverBudget as error: heard.put(error)"):
            with self.subTest(code):
                error = self.outcome(code)[-1]
                self.assertEqual((True, True, False), tuple(
                    isinstance(error, each) for each in (OverBudget, Failed, Bank.OverBudget)))
                self.assertEqual(("OverBudget: 5 are missing", "OverBudget", 5),
                                 (str(error), error.type, error.missing))
        with self.assertRaisesRegex(Failed, "OverBudget: 5 are missing"):
            self.run_code(Slips, "self.ask(Slips, 2).spend()")

    def test_an_error_behaves_as_a_plain_failed_where_programs_may_rely_on_that(self: Any) -> None:
        self.assertTrue(self.outcome("self.request(Slips, 2, or_else=self.failed).find()")[-1])
        code = "try: self.ask(Slips, 2).find()\n except KeyError: return 'key'\n except Failed: return 'failed'"
        self.assertEqual("key", self.run_code(Slips, code))

    def test_a_class_is_not_taken_for_another_of_its_name(self: Any) -> None:
        other, native = self.of_work("namesake")[-1], self.of_work("native")[-1]
        self.assertEqual((True, False), (isinstance(other, Bank.OverBudget), isinstance(other, OverBudget)))
        self.assertEqual((True, True, "down"),
                         (isinstance(native, Bank.ConnectionError), isinstance(native, ConnectionError), str(native)))

    def test_do_not_retry_ends_a_task_from_inside_a_task_group(self: Any) -> None:
        attempt, error = self.of_work("group")
        self.assertIsInstance(error, OverBudget)

    def test_an_answer_that_is_tested_without_await_is_refused(self: Any) -> None:
        code = "if %sself.ask(Slips, 2).over(): return 'over'"
        with mock.patch("warnings._warn_unawaited_coroutine"):
            self.assert_refused(code % "", "without await", "async ")
        self.assertIsNone(self.run_code(Slips, code % "await ", "async "))
        self.assertIsNone(self.run_code(Slips, code % ""))

    def test_a_coroutine_that_never_runs_is_refused(self: Any) -> None:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # the check must not depend on the filters
            for code in "self._check()", "if self._check(): self.last = 1", "later = self._check()":
                for prefix in "", "async ":
                    self.assert_refused(code, "_check", prefix)
            for name in "drops", "drops in a thread":
                attempt, error = self.of_work(name)
                self.assertIn("pay() without await", str(error))
        for code in ("await self._check()", "await asyncio.gather(self._check())", "self._check().close()",
                     "asyncio.ensure_future(self._check()).cancel()"):
            self.assertIsNone(self.run_code(Slips, code, "async "))

    def test_a_result_that_lacks_its_await_is_named(self: Any) -> None:
        for code in "return self.ask(Slips, 2).over()", "return self._check()":
            with self.subTest(code), self.assertRaisesRegex(TypeError, "write return await"):
                self.run_code(Slips, code, "async ")


class InKitTest(Cases, unittest.TestCase):
    def actor(self, kind: Any) -> Any:
        self.kit = ActorKit(kind, 1, *CLASSES)
        for each in work, streams:
            self.kit.stub(each, each.function)
        return self.kit.actor

    def run_code(self, kind: Any, code: str, prefix: str = "") -> Any:
        result = super().run_code(kind, code, prefix)
        self.kit.advance(1)
        return result

    def test_each_use_of_a_result_that_does_not_exist_is_refused(self) -> None:
        for call in CALLS:
            for use in USES:
                self.assert_refused(use % call, "always None")

    def test_a_call_is_not_blamed_for_the_garbage_of_other_code(self) -> None:
        gc.disable()
        self.addCleanup(gc.enable)
        cycle: list[Any] = [pay()]
        cycle.append(cycle)
        del cycle
        with self.assertWarnsRegex(RuntimeWarning, "never awaited"):
            self.assertIsNone(self.run_code(Slips, "gc.collect()"))

    def test_other_lines_stay_as_they_are(self) -> None:
        lines = [line % call for call in CALLS for line in HARMLESS] + [
            "over = self.send(Slips, 2).over", "out = self.send(Slips, 2)", "hasattr(self.send(Slips, 2), 'over')",
            "over = self.ask(Slips, 2).over\n if over(): return 1",
            "self.send('jobs').put(not self.last, 1 == self.last)"]
        for line in lines:
            with self.subTest(line):
                self.assertIn(self.run_code(Slips, line), (None, [None]))


@starts_hosts
class OnHostTest(Cases, unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.m = holdfast.Manager(private._host.bridge, private._host.key)
        cls.addClassCleanup(cls.m.shutdown)
        with mock.patch.dict(defined_tasks, TASKS):
            started = worker.ActorWorker(partial(worker.BridgeLink, cls.m._line.settings), "slips", CLASSES)
        started.start(LATEST_S)
        cls.addClassCleanup(started.close)
        cls.addClassCleanup(started.retire, 0)

    def actor(self, kind: Any) -> Any:
        return self.m.actor(kind, secrets.token_hex(4))

    def test_a_condition_on_a_request_is_refused(self) -> None:
        self.assert_refused("if self.request(Slips, 2).over(): self.last = 1", "always None")


class ErrorsTest(unittest.TestCase):
    def told(self, name: str, **attributes: Any) -> Any:
        return error_in({"code": "Failed", "type": name, "message": "no", "attributes": attributes})

    def test_without_its_module_a_name_must_be_clear(self) -> None:
        self.assertIsInstance(self.told("Frozen"), Frozen)
        with mock.patch.dict(defined, clear=True):
            self.assertIs(Failed, type(self.told("OverBudget")))
            defined["slips"] = Slips
            self.assertIsInstance(self.told("OverBudget"), OverBudget)

    def test_nothing_is_imported_and_no_signal_of_the_worker_is_made(self) -> None:
        with mock.patch.dict(sys.modules):
            sys.modules.pop("netrc", None)
            self.assertIs(Failed, type(self.told("NetrcParseError", **{ORIGIN: "netrc.NetrcParseError"})))
            self.assertNotIn("netrc", sys.modules)
        for name, origin in ("Mismatch", "holdfast.actors.calls"), ("SystemExit", "builtins"), ("Frozen", 7):
            self.assertIs(Failed, type(self.told(name, **{ORIGIN: origin == 7 or "%s.%s" % (origin, name)})))

    def test_it_keeps_what_a_plain_one_has(self) -> None:
        error = self.told("Frozen", code=3)
        self.assertEqual((3, "no", "Failed"), (error.code, error.message, type(error).__name__))
        error.__traceback__ = None  # as contextlib does
        for made in pickle.loads(pickle.dumps(error)), copy.deepcopy(error):
            self.assertEqual((Failed, 3, "Frozen: no"), (type(made), made.code, str(made)))

    def test_groups_may_be_nested_wrapped_or_circular(self) -> None:
        group = ExceptionGroup
        own, wrapper = OverBudget(1), RuntimeError()
        nested = wrapper.__cause__ = group("", [ValueError(), group("", [own])])
        self.assertEqual((True, own, wrapper),
                         (tasks.is_final(wrapper), tasks.deciding(nested), tasks.deciding(wrapper)))
        pauses = group("", [holdfast.RetryAfter(2), holdfast.RetryAfter(7), circle := ValueError()])
        circle.__cause__ = pauses
        self.assertEqual((False, 7_000, pauses), (tasks.is_final(pauses), tasks.named_pause_ms(pauses),
                                                  tasks.deciding(pauses)))
        self.assertFalse(tasks.is_final(group("", [*(ValueError() for _ in range(tasks._MOST_CAUSES)), own])))
