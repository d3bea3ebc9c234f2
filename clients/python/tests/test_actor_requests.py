"""Requests, tasks and internal methods of actors, in the test kit."""
import dataclasses
from concurrent.futures import Future
from decimal import Decimal
from functools import partial
from typing import Any, Callable, Literal, NewType, Optional, Sequence, Union

import holdfast
from holdfast import ActorKit, Message, TaskAttempt
from holdfast.actors import turns
from holdfast.actors.continuations import _takes
from holdfast.workers import of_module

from . import buyers
from .buyers import Buyer, BuyerCase, Declined, Receipt, charge, steps

PAID = Receipt("r1", Decimal(7))


class KitCase(BuyerCase):
    def setUp(self) -> None:
        super().setUp()
        self.kit = ActorKit(Buyer, "1")

    def do(self, *parts: Callable[[Buyer], Any]) -> None:
        steps.put(lambda actor: [part(actor) for part in parts])
        self.kit.actor.run()

    def assert_notes(self, *beginnings: str) -> None:
        notes = self.kit.state.notes
        self.assertEqual(list(beginnings), [note[:len(start)] for note, start in zip(notes, beginnings)]
                         + notes[len(beginnings):])


class RequestsTest(KitCase):
    def test_the_result_or_the_error_comes_back_as_a_call(self) -> None:
        self.do(lambda a: [a.request(Buyer, 2, then=a.got, or_else=a.failed).twice(each) for each in (21, -1)],
                lambda a: a.request("buyer", 2, then=a.charged).buy(1))
        self.assert_notes("42", "ValueError: negative", repr(Receipt("x", Decimal("1.50"))))
        self.assertEqual(Message("buyer/2", "twice", [21]), self.kit.sent[0])
        self.assertEqual([], self.kit.failed)

    def test_an_outcome_that_a_deletion_drops_is_logged(self) -> None:
        with self.assertLogs("holdfast") as log:
            self.do(lambda a: a.request(Buyer, 2, then=a.got).twice(1), lambda a: a.delete())
        self.assertIn("buyer/2.twice of 'buyer/1' has succeeded, but its outcome is dropped", log.output[0])

    def test_further_arguments_come_first_and_the_outcome_may_be_left_out(self) -> None:
        self.do(lambda a: a.request(Buyer, 2, then=partial(a.got_for, PAID)).twice(1),
                lambda a: a.request(Buyer, 2, then=partial(a.got_for, PAID, more="!")).twice(2),
                lambda a: a.request(Buyer, 2, then=partial(a.got_for, PAID, None, more="?")).twice(2),
                lambda a: a.request(Buyer, 2, then=a.done).twice(3),
                lambda a: a.request(Buyer, 2, or_else=partial(a.got, number=7)).twice(-1),
                lambda a: a.request(Buyer, 2, or_else=a.got_bare).twice(-1))
        self.assert_notes("r1 2.0", "r1 4.0!", "r1 None?", "done", "7", "negative")

    def test_slips_fail_the_sending_call(self) -> None:
        for why, slip in [
                ("takes Receipt, and the outcome is int", lambda a: a.request(Buyer, 2, then=a.charged).twice(1)),
                ("the outcome is None", lambda a: a.request(Buyer, 2, then=a.got).run()),
                ("the outcome is Exception", lambda a: a.request(Buyer, 2, or_else=a.got).run()),
                ("the outcome is Receipt", lambda a: a.task(charge, then=a.got)("1")),
                ("a method of this actor", lambda a: a.request(Buyer, 2, then=lambda number: a.got(number)).twice(1)),
                ("a method of this actor", lambda a: a.request(Buyer, 2, then=a._note).twice(1)),
                ("a method of this actor", lambda a: a.request(Buyer, 2, then=Buyer().got).twice(1)),
                (r"internal\(False\)", lambda a: a.request(Buyer, 2, then=a.run).twice(1)),
                (r"internal\(False\)", lambda a: a.task(charge, or_else=a.run)("1")),
                ("without calling it", lambda a: a.task(charge, then=a.got(1))("1")),
                ("called the task charge directly", lambda a: charge("1")),
                (r"write it as self.task\(charge", lambda a: [a.task(charge), a.task(charge)("1")]),
                ("write it as self.request", lambda a: a.request(Buyer, 2, then=a.done).run),
                ("plain data in place of Receipt", lambda a: a.task(charge, then=a.got_bare)("1")),
                ("check its parameters", lambda a: a.request(Buyer, 2, then=a.got_for).twice(1)),
                ("mark it @holdfast.task", lambda a: a.task(print)()),
                ("missing a required argument", lambda a: a.task(charge)()),
                ("1 to 200 characters", lambda a: a.task(charge, name="n" * 201)("1")),
                ("keep less", lambda a: a.task(charge)("x" * (1 << 20))),
                ("keep them in the state", lambda a: a.task(charge, then=partial(a.got_any, "x" * 40_000))("1"))]:
            with self.subTest(why), self.assertRaisesRegex((TypeError, ValueError), why):
                self.do(slip)
        self.assertEqual(([], []), (self.kit.sent, self.kit.failed))

    def test_only_annotations_that_cannot_fit_are_refused(self) -> None:
        longer = dataclasses.make_dataclass("Longer", ["more"], bases=(Receipt,))
        for parameter, outcome in [(float, int), (Optional[int], None), (Sequence[int], list[bool]), (object, Receipt),
                                   (str, Literal["a"]), (str, NewType("Id", str)), (Union[int, str], Union[str, int]),
                                   (int, Any), (list, list[int]), (tuple[int, ...], tuple[int, int])]:
            self.assertTrue(_takes(parameter, outcome), (parameter, outcome))
        for parameter, outcome in (int, Optional[int]), (list[int], list[str]), (Receipt, longer), (int, float):
            self.assertFalse(_takes(parameter, outcome), (parameter, outcome))

    def test_a_task_is_refused_if_workers_would_run_another_closure(self) -> None:
        def sender(channel: str) -> Callable[[], str]:
            def notify() -> str:
                return channel
            return notify

        sms, mail = (holdfast.task(sender(each)) for each in ("sms", "mail"))
        self.do(lambda a: a.task(mail)())
        self.assertRaisesRegex(TypeError, "has taken the name 'notify'", self.do, lambda a: a.task(sms)())

    def test_only_actors_can_call_an_internal_method(self) -> None:
        class Heir(Buyer, type="heir"):
            def got(self, number: int) -> None:
                pass

        for kit in self.kit, ActorKit(Heir, 1):
            self.assertRaises(holdfast.Denied, kit.actor.got, 1)
        self.do(lambda a: a.send(Buyer, 1).got(2), lambda a: a.remind("r", 1).done())
        self.kit.advance(1)
        self.assert_notes("2", "done")
        self.assertEqual({"buy", "run", "twice"}, set(turns.described(Heir)["methods"]))

    def test_a_method_that_clients_can_call_is_no_continuation(self) -> None:
        for slip in (lambda a: a.request(Buyer, 2, then=a.twice).twice(1),
                     lambda a: a.request(Buyer, 2, or_else=a.run).twice(1),
                     lambda a: a.task(charge, then=a.run)("1", price=Decimal(2))):
            self.assertRaisesRegex(TypeError, "clients can call Buyer.* @holdfast.internal", self.do, slip)
        self.assertEqual([], self.kit.sent)

    def test_a_decorator_without_wraps_leaves_a_method_internal(self) -> None:
        def logged(method: Any) -> Any:
            return lambda *args: method(*args)

        class Safe(holdfast.Actor, type="safe"):
            @logged
            @logged
            @holdfast.internal
            def open(self) -> None:
                pass

            @logged
            def knock(self) -> None:
                pass

        self.assertRaises(holdfast.Denied, ActorKit(Safe, 1).actor.open)
        self.assertEqual({"knock"}, set(turns.described(Safe)["methods"]))

    def test_an_internal_method_may_be_called_cancel(self) -> None:
        self.do(lambda a: a.request(Buyer, 2, or_else=a.cancel).twice(-1))
        self.assert_notes("cancel: negative")
        self.assertRaises(holdfast.Denied, self.kit.actor.cancel, "now")

    def test_a_class_keeps_its_own_members_with_the_new_names(self) -> None:
        class Mixin:
            def cancel_task(self) -> str:
                return "of the mixin"

        class Older(holdfast.Actor, Mixin, type="older"):
            task: str = "none"

            def request(self, task: str) -> None:
                self.task = task
                holdfast.Actor.request(self, Older, 2, then=self.note).cancel_task()

            @holdfast.internal(False)
            def note(self, text: str) -> None:
                self.task += " " + text

        kit = ActorKit(Older, 1)
        kit.actor.request("wash")
        self.assertEqual("wash of the mixin", kit.state.task)
        self.assertEqual({"cancel_task", "note", "request"}, set(turns.described(Older)["methods"]))


def pay(actor: Buyer) -> None:
    actor.task(charge, then=actor.charged, or_else=actor.failed)("1", price=Decimal(2))


class TasksTest(KitCase):
    def setUp(self) -> None:
        super().setUp()
        self.attempts: list[TaskAttempt] = []
        self.charges: "list[Future[Any]]" = []
        self.error: Optional[Exception] = None
        self.kit.stub(charge, self.slow_charge)

    def slow_charge(self, order: str, price: Decimal) -> Any:
        self.attempts.append(TaskAttempt.current())
        if self.error:
            raise self.error
        self.charges.append(Future())
        return self.charges[-1]

    def test_the_actor_goes_on_while_its_task_runs(self) -> None:
        self.do(pay)
        self.kit.advance(3).actor.twice(1)
        self.charges[0].set_result(PAID)
        self.assert_notes("twice", repr(PAID))
        self.assertEqual([], self.kit.failed)
        self.assertRaises(RuntimeError, TaskAttempt.current)

    def test_pauses_grow_and_the_attempts_share_an_id(self) -> None:
        self.error = ValueError("down")
        self.do(pay)
        self.assertEqual([(True, 1, self.error)], [(each.waits, each.times, each.error) for each in self.kit.failed])
        counts = [len(self.kit.advance(1).restart() and self.attempts) for _ in range(100)]
        for count, full in (2, 16), (3, 32), (4, 32):
            self.assertIn(counts.count(count), range(full * 3 // 4 - 1, full + 2))
        self.assertEqual([self.attempts[0]._replace(number=each) for each in range(1, 6)], self.attempts)
        self.assert_notes("ValueError: down")

    def test_an_error_can_say_that_no_attempt_would_help(self) -> None:
        self.error = Declined(51)
        self.do(pay)
        self.error = RuntimeError("wrapped")
        self.error.__cause__ = holdfast.DoNotRetry()
        self.do(pay)
        self.assert_notes("Failed: Declined: declined51", "RuntimeError: wrapped")

    def test_without_a_stub_a_task_waits_and_says_so(self) -> None:
        async def awaited(order: str, price: Decimal) -> Receipt:
            return Receipt(TaskAttempt.current().actor, price)

        self.kit = ActorKit(Buyer, 1)
        self.do(pay)
        self.assertIn("kit.stub(charge, ", str(self.kit.advance(86_400).failed[0].error))
        self.kit.stub(charge, awaited)
        self.assert_notes(repr(Receipt("buyer/1", Decimal(2))))

    def test_a_result_that_cannot_be_stored_goes_to_or_else_without_another_attempt(self) -> None:
        self.do(pay, pay)
        self.charges[0].set_result(Receipt("x" * (1 << 20), Decimal(1)))
        self.charges[1].set_result(lambda: None)
        self.assert_notes("TooLarge: buyer.charge.run has run", "TypeError: the task charge has run")

    def test_options_and_names_are_checked_where_a_task_is_defined(self) -> None:
        for options in ({"attempts": 0}, {"timeout": 0}, {"timeout": 31 * 86_400}, {"pauses": (2, 1)},
                        {"at_once": 2_001}):
            self.assertRaises(ValueError, holdfast.task, **options)
        self.assertRaisesRegex(TypeError, "pass name=", holdfast.task, lambda: None)
        self.assertRaisesRegex(TypeError, "outside the class", holdfast.task, Buyer.twice)
        self.assertRaisesRegex(TypeError, "both tasks", holdfast.task(name="charge"), pay)
        self.assertEqual(Receipt("1", Decimal(1)), holdfast.task(charge.function)("1"))

    def test_no_worker_offers_a_task_to_clients(self) -> None:
        self.assertEqual({"sleep"}, set(of_module(buyers)[2]))
