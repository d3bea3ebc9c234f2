"""Runs the patterns of docs/recipes.md in Python. Clients call a host, and kits play what takes time."""
import contextlib
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import threading
import types
import unittest
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import date, timedelta
from decimal import Decimal
from typing import Any, Iterator
from unittest import mock

import holdfast
from holdfast import ActorKit, Message

from .actor_programs import RECIPE_CLIENTS, RECIPES
from .host import PYTHONPATH, starts_hosts
from .marks import also_with, is_installed
from .seeds import SEED

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs" / "recipes.md"

page: Any = types.ModuleType("recipes_page")
sys.modules[page.__name__] = page  # so that annotations and pickles find its classes
exec(compile(RECIPES, page.__name__, "exec"), vars(page))


def own_code(name: str, function: Any) -> Any:
    """Supplies a function that the recipes leave to their user."""
    return mock.patch.object(page, name, function, create=True)


@starts_hosts
class ClientsTest(unittest.TestCase):
    m: holdfast.Manager

    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()  # the host that other tests share has no pool for workers
        cls.addClassCleanup(private.shutdown)
        cls.m = holdfast.Manager(private._host.bridge, private._host.key)
        cls.addClassCleanup(cls.m.shutdown)
        cls.m.run_actors(page.Tender, page.Chat, page.Expense, page.Address, page.User,
                         page.Account, page.Subscription)

    def run_client(self, name: str, **given: Any) -> dict[str, Any]:
        variables = dict(vars(page), m=self.m, **given)
        exec(RECIPE_CLIENTS[name], variables)
        return variables

    def test_a_client_gets_the_prices_of_all_suppliers(self) -> None:
        closed, together = self.m.named("closed-tenders").Queue(), threading.Barrier(2)

        def fetch_price(supplier: str) -> int:
            together.wait(60)
            return 100 * len(supplier)
        with own_code("fetch_price", fetch_price):
            self.assertEqual({"acme": 400, "globex": 600}, self.run_client("tender")["prices"])
        self.assertEqual("42", closed.get(timeout=60))

    def test_a_client_sees_the_reply_while_it_is_written(self) -> None:
        shown: list[str] = []
        has_shown = threading.Event()

        def model(question: str) -> Iterator[str]:
            yield "Why"
            has_shown.wait(60)
            yield " not?"

        def show(text: str) -> None:
            if text:
                shown.append(text)
                has_shown.set()
        with own_code("model", model):
            self.assertEqual("done", self.run_client("chat", show=show)["reply"].status)
        self.assertEqual(("Why", {"Why not?"}), (shown[0], set(shown[1:])))

    def test_a_client_approves_an_expense(self) -> None:
        payouts = self.m.named("payouts").Queue()
        self.assertEqual("approved", self.run_client("expense")["status"])
        self.assertEqual("42", payouts.get(timeout=60))

    def test_a_client_gets_an_address(self) -> None:
        self.assertEqual("ann@example.org", self.run_client("user")["email"])

    def test_users_who_race_leave_no_duplicate_and_no_claim_without_its_user(self) -> None:
        users, prizes, draw = ["racer%d" % n for n in range(4)], ["prize%d" % n for n in range(6)], random.Random(SEED)

        def change(user: str, email: str) -> None:
            with contextlib.suppress(ValueError):
                self.m.actor(page.User, user).change_email(email)
        with ThreadPoolExecutor(6) as threads:
            list(threads.map(change, draw.choices(users, k=100), draw.choices(prizes, k=100)))
        emails = {user: self.m.until(page.User, user, lambda now: now.wanted is None, 60).email for user in users}
        self.assertTrue(any(emails.values()))
        for prize in prizes:
            owners = [user for user in users if emails[user] == prize]
            self.assertLessEqual(len(owners), 1)
            # This waits, because a release may still be under way.
            self.assertIn(owners, ([now.owner] if now else [] for now in self.m.follow(page.Address, prize)))

    def test_a_transfer_arrives(self) -> None:
        self.m.actor(page.Account, "bob").open()
        self.m.actor(page.Account, "ann").open()
        self.m.mend(page.Account, "ann", {"cents": 10_000})
        self.run_client("account")
        self.assertEqual(2_500, self.m.until(page.Account, "bob", lambda now: now.cents, 60).cents)
        self.assertEqual(7_500, self.m.state(page.Account, "ann").cents)

    @also_with("duckdb")
    def test_the_revenue_of_each_month(self) -> None:
        for key, plan, day, amount in map(str.split, ("ann pro 2026-11-30 0.10", "bob pro 2026-11-01 0.20",
                                                      "ann pro 2026-12-01 19.90", "cy team 2026-12-24 99.00")):
            self.m.actor(page.Subscription, key).pay(plan, day, page.Payment(date.fromisoformat(day), Decimal(amount)))
        with tempfile.TemporaryDirectory() as directory:
            rows = self.run_client("report", directory=pathlib.Path(directory))["report"].read_text().splitlines()
            self.assertEqual((4, '{"plan": "pro", "day": "2026-11-30", "amount": "0.10"}'), (len(rows), rows[0]))
            if is_installed("duckdb"):
                query = PAGE.read_text(encoding="utf-8").split("```sql")[1].split("```")[0]
                script = "import duckdb\nfor row in duckdb.sql(%r).fetchall(): print(*row)" % query
                said = subprocess.check_output([sys.executable, "-c", script], cwd=directory, text=True,
                                               env=dict(os.environ, PYTHONPATH=PYTHONPATH))
                self.assertEqual(["2026-11 pro 0.30", "2026-12 pro 19.90", "2026-12 team 99.00"], said.splitlines())


class UserTest(unittest.TestCase):
    def test_an_address_has_one_owner_until_that_owner_takes_another(self) -> None:
        kit = ActorKit(page.User, "bob", page.Address)
        for user, wanted, got in map(str.split, ("ann a@x a@x", "ann a@x a@x", "bob b@x b@x", "bob A@x b@x",
                                                 "bob a@x b@x", "ann c@x c@x", "bob a@x a@x", "ann b@x b@x")):
            kit.other(page.User, user).change_email(wanted)
            self.assertEqual(got, kit.state_of(page.User, user).email)

    def test_a_claim_with_an_unknown_outcome_is_released(self) -> None:
        kit = ActorKit(page.User, "ann")
        kit.stub("address/a@x", mock.Mock(side_effect=holdfast.Unavailable("no leader")))
        kit.actor.change_email("a@x")
        self.assertRaisesRegex(ValueError, "under way", kit.actor.change_email, "b@x")
        kit.discard(kit.failed[0])
        self.assertEqual((None, Message("address/a@x", "release", ["ann"])), (kit.state.email, kit.sent[-1]))


class AccountTest(unittest.TestCase):
    def test_a_refused_transfer_comes_back_but_a_discarded_one_waits_for_a_person(self) -> None:
        kit = ActorKit(page.Account, "ann")
        kit.actor.open()
        kit.mend(lambda account: setattr(account, "cents", 100))
        kit.actor.transfer("nobody", 30)
        for cents in 101, -1:
            self.assertRaises(ValueError, kit.actor.transfer, "ann", cents)
        self.assertEqual(100, kit.state.cents)
        kit.stub("account/away", mock.Mock(side_effect=holdfast.Unavailable("no leader")))
        kit.actor.transfer("away", 30)
        kit.discard(kit.failed[0])
        self.assertEqual((70, ["refund"]), (kit.state.cents, [each.message.op for each in kit.failed]))


class TenderTest(unittest.TestCase):
    def open(self, *suppliers: str) -> None:
        self.quotes: dict[str, Future[int]] = {}
        self.kit = ActorKit(page.Tender, 42)
        self.kit.stub(page.quote, lambda supplier: self.quotes.setdefault(supplier, Future()))
        self.kit.actor.open(set(suppliers))
        self.assertEqual(set(suppliers), set(self.quotes), "the tasks that run at once")

    def assert_closes_once(self, prices: dict[str, int]) -> None:
        self.assertEqual(prices, self.kit.actor.prices())
        self.kit.actor.open({"initech"})
        self.assertEqual(prices, self.kit.advance(3600).actor.prices())
        self.assertEqual([Message("closed-tenders", "put", ["42"])], self.kit.sent)
        self.assertEqual(([], []), (self.kit.failed, self.kit.warnings()))

    def test_it_closes_when_each_supplier_has_answered_or_failed(self) -> None:
        self.open("acme", "globex")
        self.quotes["globex"].set_result(7)
        self.assertIsNone(self.kit.restart().actor.prices())
        self.quotes["acme"].set_exception(holdfast.DoNotRetry("sold out"))
        self.assert_closes_once({"globex": 7})

    def test_it_closes_at_its_deadline_and_ignores_a_late_answer(self) -> None:
        self.open("acme", "globex")
        self.quotes["globex"].set_result(7)
        self.assertIsNone(self.kit.advance(19).actor.prices())
        self.kit.advance(1)
        self.quotes["acme"].set_result(1)
        self.assert_closes_once({"globex": 7})

    def test_without_suppliers_it_closes_at_once(self) -> None:
        self.open()
        self.assert_closes_once({})


class ChatTest(unittest.TestCase):
    def setUp(self) -> None:
        self.failures = 1
        self.kit = ActorKit(page.Chat, "ann")
        self.kit.stub(page.answer, page.answer)
        model = own_code("model", self.model)
        model.start()
        self.addCleanup(model.stop)

    def model(self, question: str) -> Iterator[str]:
        yield question
        if self.failures:
            self.failures -= 1
            raise ConnectionError("the connection broke")
        yield "!"

    def test_a_second_attempt_does_not_repeat_the_text(self) -> None:
        self.kit.actor.prompt("one")
        self.assertEqual(page.Reply("writing", "one"), self.kit.actor.reply())
        self.assertEqual(page.Reply("done", "one!"), self.kit.advance(1).actor.reply())

    def test_a_new_prompt_replaces_the_answer_that_is_under_way(self) -> None:
        self.kit.actor.prompt("one")
        self.kit.actor.prompt("two")
        self.assertEqual(page.Reply("done", "two!"), self.kit.advance(3600).actor.reply())

    def test_a_reply_fails_with_its_last_attempt(self) -> None:
        self.failures = 3
        self.kit.actor.prompt("one")
        self.assertEqual("failed", self.kit.advance(60).actor.reply().status)


class ExpenseTest(unittest.TestCase):
    def setUp(self) -> None:
        self.kit = ActorKit(page.Expense, 42)
        self.assertEqual("new", self.kit.actor.decide(True))
        self.kit.actor.submit()
        self.kit.restart().advance(timedelta(hours=71))

    def test_the_first_decision_stays_and_is_paid_once(self) -> None:
        self.kit.actor.decide(True)
        self.kit.advance(timedelta(days=1))
        self.assertEqual(("approved", "approved"), (self.kit.actor.decide(False), self.kit.actor.decide(True)))
        self.assertEqual([Message("payouts", "put", ["42"])], self.kit.sent)

    def test_a_rejected_expense_is_not_paid(self) -> None:
        self.assertEqual(("rejected", []), (self.kit.actor.decide(False), self.kit.sent))

    def test_a_late_approval_learns_that_the_expense_has_expired(self) -> None:
        self.kit.actor.submit()
        self.assertEqual("expired", self.kit.advance(timedelta(hours=1)).actor.decide(True))
        self.assertEqual(([], []), (self.kit.sent, self.kit.failed))
