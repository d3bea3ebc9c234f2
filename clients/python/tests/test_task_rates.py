"""Tasks keep to a declared rate, and slow down when they are throttled."""
import contextlib
import threading
import time
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import Future
from typing import Any, Callable
from unittest import mock

import holdfast
from holdfast.actors.tasks import throttled_ms
from holdfast.actors.worker.links import BridgeLink
from holdfast.actors.worker.task_runner import FRESH_S, THREAD

from .deployments import DeployingCase
from .host import starts_hosts
from .programs import LATEST_S
from .test_actor_values import until

MAILER = """
    @holdfast.task(attempts=1, %s)
    def mail(number: int, tenant: str = "a") -> None:
        provider(number, tenant)

    class Mailer(holdfast.Actor, type="deployed"):
        def post(self, count: int, *args: str, **named: str) -> None:
            for number in range(count):
                self.task(mail, then=self.sent, or_else=self.lost)(number, *args, **named)

        @holdfast.internal(False)
        def sent(self) -> None:
            self.send("ends").put("sent")

        @holdfast.internal(False)
        def lost(self, error: Exception) -> None:
            self.send("ends").put("throttled" if isinstance(error, holdfast.Throttled) else repr(error))
    """


class Provider:
    """Accepts so many mails of a tenant in any window."""

    def __init__(self, clock: Callable[[], float], limit: int, window_s: float = 1) -> None:
        self.limit, self.requests = limit, 0
        self.accepted: dict[str, list[float]] = defaultdict(list)
        self._clock, self._began, self._window_s = clock, clock(), window_s

    def __call__(self, number: int, tenant: str = "a") -> None:
        now, own = self._clock() - self._began, self.accepted[tenant]
        self.requests += 1
        if sum(now - at < self._window_s for at in own[-self.limit:]) >= self.limit:
            raise holdfast.Throttled(self._window_s)
        own.append(now)


class KitRatesTest(DeployingCase):
    def begin(self, options: str, limit: int = 20) -> Provider:
        self.module = self.load(MAILER % options)
        self.kit = holdfast.ActorKit(self.module.Mailer, 1)
        provider = Provider(lambda: self.kit.now().timestamp(), limit)
        self.kit.stub(self.module.mail, provider)
        return provider

    def ends(self) -> list[str]:
        return [each.args[0] for each in self.kit.sent]

    def test_2000_tasks_get_through_a_limit_of_20_a_second(self) -> None:
        for options, most_requests, most_s in ("rate=20", 2_100, 120), ("", 3_000, 200):
            with self.subTest(options):
                provider = self.begin(options)
                for key in range(20):
                    self.kit.other(self.module.Mailer, key).post(100)
                self.kit.advance(most_s)
                self.assertEqual((2_000, 2_000), (self.ends().count("sent"), len(provider.accepted["a"])))
                self.assertLessEqual(provider.requests, most_requests)

    def test_low_and_high_rates_are_kept(self) -> None:
        for rate in 1, 52, 53, 100, 300:  # from 53 on, the slack is longer than the gap between two slots
            with self.subTest(rate):
                provider = self.begin("rate=%d" % rate, limit=rate)
                self.kit.actor.post(2 * rate)
                self.kit.advance(3)
                self.assertEqual((2 * rate, 2 * rate), (provider.requests, self.ends().count("sent")))

    def test_a_busy_key_delays_no_other_however_the_key_is_passed(self) -> None:
        for options in "rate=1, key='tenant'", "key='tenant'":
            provider = self.begin(options + ", at_once=1, timeout=0.1", limit=1)
            self.kit.actor.post(3)
            requests = provider.requests
            self.kit.actor.post(1, "a")
            self.kit.actor.post(1, tenant="a")
            self.kit.actor.post(1, "b")
            self.assertEqual((requests + 1, {"a": [0], "b": [0]}), (provider.requests, provider.accepted))
            self.kit.advance(10)
            self.assertEqual(["sent"] * 6, self.ends())

    def test_tasks_that_have_waited_for_a_place_do_not_begin_in_a_burst(self) -> None:
        provider = self.begin("rate=1, at_once=1")
        slow: Future[None] = Future()
        self.kit.stub(self.module.mail, lambda number: provider(number) if number else slow)
        self.kit.actor.post(5)
        self.kit.advance(30)
        slow.set_result(None)
        self.assertEqual([30], provider.accepted["a"])

    def test_waiting_tasks_survive_operators_and_restarts_and_follow_a_new_rate(self) -> None:
        provider = self.begin("rate=1, per=3_600")
        self.kit.actor.post(10)
        self.kit.retry(self.kit.failed[3]).discard(self.kit.failed[0])
        self.assertEqual(1, provider.requests)
        self.kit.restart().stub(self.load(MAILER % "rate=10").mail, provider)
        self.assertEqual(([], 9), (self.kit.advance(1).failed, provider.requests))

    def test_all_tasks_of_a_key_that_stays_throttled_go_to_or_else_in_time(self) -> None:
        provider = self.begin("throttled_for=10", limit=0)
        self.kit.actor.post(100)
        self.kit.advance(9.9)
        self.assertEqual([], self.ends())
        self.kit.advance(2)
        self.assertEqual(["throttled"] * 100, self.ends())
        provider.limit = 20
        self.kit.actor.post(1)
        self.kit.advance(2)
        self.assertEqual(["sent"], self.ends()[100:])

    def test_waiting_in_line_does_not_count_as_throttled(self) -> None:
        self.begin("rate=1, throttled_for=3")
        refusals = [holdfast.Throttled(1)] * 2

        def provider(number: int) -> None:
            if number == 0 and refusals:
                raise refusals.pop()

        self.kit.stub(self.module.mail, provider)
        self.kit.actor.post(10)
        self.kit.advance(20)
        self.assertEqual(["sent"] * 10, self.ends())

    def test_throttled_counts_as_a_cause_or_a_base_unless_the_error_is_final(self) -> None:
        class TooMany(holdfast.Throttled):
            def __init__(self) -> None: ...

        for error, pause, ms in ((OSError(), 2, 2_000), (holdfast.RetryAfter(9), -1, 1), (TooMany(), 2, 1_000),
                                 (OSError(), 1e12, 30 * 86_400_000), (holdfast.DoNotRetry(), 2, None)):
            error.__cause__ = holdfast.Throttled(pause)
            self.assertEqual(ms, throttled_ms(error), error)

    def test_bad_options_are_refused_when_the_module_loads(self) -> None:
        for options, why in (*(("rate=" + each, "whole number") for each in ("0", "-1", "0.5", "True", "10**9 + 1")),
                             ("key='user'", "number, tenant"), ("per=60", "no rate"), ("rate=1, per=0", "per=0"),
                             ("throttled_for=31 * 86_400", "30 days")):
            self.assertRaisesRegex(ValueError, why, self.load, MAILER % options)


@starts_hosts
class WorkerRatesTest(DeployingCase):
    def ends_of(self, m: holdfast.Manager, count: int) -> list[str]:
        return [m.named("ends").Queue().get(timeout=LATEST_S) for _ in range(count)]

    def test_a_host_enforces_what_a_worker_declares_and_reports(self) -> None:
        with holdfast.Manager() as m:
            m.named("ends").Queue()
            module = self.load(MAILER % "rate=50, key='tenant'")
            module.provider = Provider(time.monotonic, 5, window_s=0.2)
            m.actor(module.Mailer, 1).post(12)
            self.assertEqual(["sent"] * 12, self.ends_of(m, 12))

            module = self.load(MAILER % "throttled_for=0.05")
            module.provider = Provider(time.monotonic, 0)
            m.actor(module.Mailer, 1).post(3)
            self.assertEqual(["throttled"] * 3, self.ends_of(m, 3))

            module = self.load(MAILER % "rate=1, per=3_600, key='tenant', at_once=1")
            module.provider = Provider(time.monotonic, 20)
            m.actor(module.Mailer, 1).post(5, "b")
            m.actor(module.Mailer, 1).post(5, tenant="c")
            self.assertEqual((["sent"] * 2, {"b", "c"}), (self.ends_of(m, 2), module.provider.accepted.keys()))
            self.assertEqual([], holdfast.ActorKit(module.Mailer, 1).warnings())

    @contextlib.contextmanager
    def frozen_worker(self, options: str) -> Iterator[tuple[holdfast.Manager, list[float], threading.Event]]:
        """Of 12 tasks, one is in the worker's socket. Yields when they begin, and the event that thaws the worker."""
        module, call = self.load(MAILER % options), BridgeLink.call
        frozen, thaw = threading.Event(), threading.Event()
        starts: list[float] = []
        module.provider = lambda *mail: starts.append(time.monotonic())

        def freezing(link: BridgeLink, op: str, *args: Any) -> Any:
            result = call(link, op, *args)
            if op == "take" and args[-1] == THREAD and result:
                frozen.set()
                thaw.wait(LATEST_S)
            return result

        with mock.patch.object(BridgeLink, "call", freezing), holdfast.Manager() as m:
            m.named("ends").Queue()
            m.actor(module.Mailer, 1).post(12)
            self.assertTrue(frozen.wait(LATEST_S))
            time.sleep(FRESH_S + 0.2)  # the length of the freeze
            yield m, starts, thaw
            self.assertEqual((["sent"] * 12, 12), (self.ends_of(m, 12), len(starts)))

    def test_attempts_do_not_pile_up_for_a_frozen_worker(self) -> None:
        with self.frozen_worker("rate=20") as (_, starts, thaw):
            thawed = time.monotonic()
            thaw.set()
        self.assertGreater(max(starts) - thawed, 8 / 20)

    def test_an_attempt_runs_although_it_always_arrives_after_its_slot(self) -> None:
        module, call = self.load(MAILER % "rate=20"), BridgeLink.call
        module.provider = lambda *mail: None

        def slow(link: BridgeLink, op: str, *args: Any) -> Any:
            result = call(link, op, *args)
            if op == "take" and args[-1] == THREAD and result:
                time.sleep(FRESH_S + 0.1)  # large arguments on a slow network
            return result

        with mock.patch.object(BridgeLink, "call", slow), holdfast.Manager() as m:
            m.named("ends").Queue()
            m.actor(module.Mailer, 1).post(1)
            self.assertEqual(["sent"], self.ends_of(m, 1))

    def test_a_pause_holds_back_attempts_that_wait_for_a_frozen_worker(self) -> None:
        with self.frozen_worker("") as (m, starts, thaw):
            m.host.set_paused("deployed.mail", True)
            thaw.set()
            self.assertTrue(until(lambda: not m.host.overview()["actors"][0]["tasks"][0]["running"]))
            self.assertEqual([], starts)
            m.host.set_paused("deployed.mail", False)
