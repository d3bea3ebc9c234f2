"""An actor refuses the change that it would lose, and sends what the proxy of its target would."""
import dataclasses
import functools
import threading
import unittest
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from typing import Any, Callable, ClassVar

import holdfast
from holdfast import Actor, ActorKit, proxies
from holdfast.actors import guards as actor_guards, sends as actor_sends


@dataclasses.dataclass
class Post:
    likes: int = 0

    @functools.cached_property
    def title(self) -> str:
        return "tea"


class Room(Actor, type="room"):
    members = []  # type: ignore[var-annotated]
    LIMITS = {"free": [1]}
    GROUPS = defaultdict(list)  # type: ignore[var-annotated]
    seats = [None] * (actor_guards.MOST_WATCHED + 1)
    pinned = Post()
    visits = 0
    _cache: ClassVar[dict[str, int]] = {}
    shared: ClassVar[list[int]] = []
    count: int = 0
    posts: dict[str, list[Post]] = {"old": [Post()]}

    def __init__(self, mails: Any = None) -> None:
        self.guests: list[str] = []
        self.topic = ""
        self.mails = mails

    def do(self, seen: list[int] = []) -> Any:  # noqa: B006
        self.count += 1
        return self._action(self, seen)

    _action: Any = None


class RoomTest(unittest.TestCase):
    def setUp(self) -> None:
        self.kit = ActorKit(Room, 1)
        Room.use_factory(Room)

    def run_in_room(self, action: Callable[..., Any], kit: Any = None) -> Any:
        Room._action = staticmethod(action)
        return (kit or self.kit).actor.do()

    def test_a_change_outside_the_state_is_refused_and_undone(self) -> None:
        for name, action in (("members", lambda room, _: room.members.append("ann")),
                             ("LIMITS", lambda room, _: Room.LIMITS["free"].append(2)),
                             ("GROUPS", lambda room, _: room.GROUPS["a"].append(2)),
                             ("seats", lambda room, _: room.seats.__setitem__(3, "ann")),
                             ("pinned", lambda room, _: setattr(room.pinned, "likes", 1)),
                             ("visits", lambda room, _: setattr(Room, "visits", 1)),
                             ("fresh", lambda room, _: setattr(Room, "fresh", 1)),
                             ("posts", lambda room, _: Room.posts.clear()),
                             ("guests", lambda room, _: room.guests.append("ann")),
                             ("topic", lambda room, _: setattr(room, "topic", "tea")),
                             (r"do\(seen\)", lambda room, seen: seen.append(1))):
            self.assertRaisesRegex(TypeError, "'%s' of Room has changed" % name, self.run_in_room, action)
        self.assertTrue(self.kit.is_deleted())
        self.assertEqual(([], {"free": [1]}, None, Post(), 0),
                         (Room.members, Room.LIMITS, Room.seats[3], Room.pinned, Room.visits))

    def test_constants_caches_and_dependencies_are_allowed(self) -> None:
        mails: list[str] = []
        Room.use_factory(lambda: Room(mails))
        self.addCleanup(Room.LIMITS.pop, "paid")
        Room.LIMITS["paid"] = [9]
        self.run_in_room(lambda room, _: (room.LIMITS["paid"], room.GROUPS["none"], room._cache.update(a=1),
                                          room.pinned.title, room.shared.append(1), room.mails.append("hello")))
        self.assertEqual((1, ["hello"]), (self.kit.state.count, mails))

    def test_a_change_that_a_right_program_may_make_is_logged_once(self) -> None:
        class Stats:
            joins = 0
        mails: list[str] = []
        given = Stats()

        class Hall(Actor, type="hall"):
            _members: ClassVar[list[str]] = []
            guests: ClassVar[list[str]] = []
            visits: ClassVar[int] = 0
            _LIMITS = {"free": 1}
            _client: Any = None
            stats = Stats()
            size: int = 0

            def __init__(self) -> None:
                self._notes: list[str] = []
                self._mails, self.given, self.own, self.size = mails, given, Stats(), 0

            def _see(self, name: str, seen: list[str] = []) -> None:  # noqa: B006
                seen.append(name)

            def join(self, name: str) -> int:
                for each in (self._members, self.guests, self._notes, self._mails):
                    each.append(name)
                type(self).visits += self._LIMITS["free"]
                for stats in (self.stats, self.given, self.own):
                    stats.joins += 1
                Hall._client, self._scratch = Hall._client or threading.Lock(), name
                self._see(name)
                return len(self._members)

        with self.assertLogs("holdfast") as log:
            self.assertEqual([1, 2], [ActorKit(Hall, key).actor.join("ann") for key in (1, 2)])
        self.assertCountEqual(["_members", "guests", "visits", "_notes", "_see(seen)", "stats", "own"],
                              [line.split("'")[1] for line in log.output])

    def test_a_first_value_that_only_init_gives_is_refused(self) -> None:
        class Purse(Actor, type="purse"):
            cents: int = 0

            def __init__(self, first: int = 0) -> None:
                self.cents = first

            def add(self) -> int:
                self.cents += 1
                return self.cents

        stored = ActorKit(Purse, 0).actor
        self.assertEqual(1, stored.add())
        Purse.use_factory(lambda: Purse(100))
        self.assertRaisesRegex(TypeError, "__init__ of Purse sets 'cents'", ActorKit(Purse, 1).actor.add)
        self.assertEqual(2, stored.add())

    def test_a_private_counter_is_refused(self) -> None:
        class Tickets(Actor, type="tickets"):
            _of_class = 0
            _shared: ClassVar[float] = 0.5

            def __init__(self) -> None:
                self._of_instance, self._lazy = 0, None

            def count(self, name: str, step: int) -> None:
                self._lazy = self._scratch = 7
                setattr(self, name, getattr(self, name) + step)

        tickets = ActorKit(Tickets, 1).actor
        for name in "_of_class", "_shared", "_of_instance":
            self.assertRaisesRegex(TypeError, "'%s' of Tickets has changed" % name, tickets.count, name, 1)
            tickets.count(name, 0)

    def test_a_default_is_watched_behind_a_decorator(self) -> None:
        def traced(method: Any) -> Any:
            return functools.wraps(method)(lambda *args: method(*args))

        class Porch(Actor, type="porch"):
            @traced
            def join(self, seen: list[int] = []) -> None:  # noqa: B006
                seen.append(1)
        self.assertRaisesRegex(TypeError, r"join\(seen\)", ActorKit(Porch, 1).actor.join)

    def test_a_change_is_refused_although_another_call_ends_first(self) -> None:
        changed, other_has_ended = threading.Event(), threading.Event()
        with ThreadPoolExecutor(1) as thread:
            guilty = thread.submit(self.run_in_room, lambda room, _: (room.members.append("ann"), changed.set(),
                                                                      other_has_ended.wait()))
            changed.wait()
            try:
                self.assertRaises(TypeError, self.run_in_room, lambda room, _: 0, ActorKit(Room, 2))
            finally:
                other_has_ended.set()
            self.assertRaisesRegex(TypeError, "'members'", guilty.result)

    def test_what_outlives_its_call_can_only_read(self) -> None:
        held: list[Any] = []
        self.run_in_room(lambda room, _: held.extend((room, room.send("jobs"), room.remind("a", 1), room.ask("jobs")))
                         or held[2].do())
        room, message, reminder, question = held
        for late in (lambda: setattr(room, "count", 5), lambda: room.posts.pop("old"), room.delete, reminder.do,
                     lambda: room.posts["old"].append(Post()), lambda: setattr(room.posts["old"][0], "likes", 1),
                     lambda: message.put(1), question.size, lambda: room.cancel_reminder("a")):
            self.assertRaisesRegex(RuntimeError, "before (it|the method) returns", late)
        self.assertEqual((1, {"old": [Post()]}, []), (room.count, room.posts, self.kit.sent))

    def test_a_state_that_would_change_is_refused(self) -> None:
        self.assertRaisesRegex(TypeError, "'author', which is no field", self.run_in_room,
                               lambda room, _: setattr(room.posts["old"][0], "author", "ann"))

    def test_one_value_may_be_in_two_places(self) -> None:
        held: list[Any] = []

        def share(room: Room, _: Any) -> None:
            held.append(room)
            room.posts["new"] = room.posts["old"]
        self.run_in_room(share)
        self.assertEqual({"old": [Post()], "new": [Post()]}, self.kit.state.posts)
        self.assertRaisesRegex(RuntimeError, "has ended", held[0].posts["new"].clear)

    def test_a_dependency_may_connect_on_first_use(self) -> None:
        @dataclasses.dataclass
        class Mailer:
            connection: Any = None

        class Desk(holdfast.Actor, type="desk"):
            mailer = Mailer()

            def mail(self) -> None:
                self.mailer.connection = self.mailer.connection or object()
        holdfast.ActorKit(Desk, 1).actor.mail()
        self.assertIsNotNone(Desk.mailer.connection)

    def test_a_message_to_a_built_in_type_is_the_call_of_its_proxy(self) -> None:
        minute = timedelta(minutes=1)
        for send, op, args in ((lambda to: to("a").put(1, delay=60), "put", [1, None, 60_000]),
                               (lambda to: to("a").put(1, delay=minute), "put", [1, None, 60_000]),
                               (lambda to: to("a").put(1, key="k"), "put_unique", [1, "k", None, 0, 0]),
                               (lambda to: to("a").put("k", 1, ttl=2), "put", ["k", 1, 2_000]),
                               (lambda to: to(proxies.Dict, "a").expire_after(ttl=1), "expire_after", [1_000, False]),
                               (lambda to: to(proxies.Dict, "a").expire("k", 60), "expire", ["k", 60_000]),
                               (lambda to: to("a").put(1, None, 60_000), "put", [1, None, 60_000]),
                               (lambda to: to("a").put(item=1, delay_ms=5), "put", {"item": 1, "delay_ms": 5}),
                               (lambda to: to("a").update(price=3), "update", {"price": 3})):
            self.run_in_room(lambda room, _: send(room.send))
            self.assertEqual(("a", op, args), self.kit.sent[-1])

    def test_a_message_that_a_class_of_the_user_could_take_stays_as_it_is(self) -> None:
        for op, args, named in (("put", [], {"key": "k", "value": 1, "ttl": 60}), ("acquire", [], {"timeout": 1}),
                                ("expire", ["k", timedelta(minutes=1)], {}), ("qsize", [], {})):
            self.run_in_room(lambda room, _: getattr(room.send("a"), op)(*args, **named))
            self.assertEqual(("a", op, named or args), self.kit.sent[-1])

    def test_keywords_stay_as_they_are_unless_the_host_says_that_the_type_is_built_in(self) -> None:
        for kind, sent in (("mailbox", None), (None, None), ("queue", ("put", [1, None, 60_000]))):
            self.assertEqual(sent, actor_sends.by_type("a", "put", {"item": 1, "delay": 60}, lambda _: kind))
        self.assertIsNone(actor_sends.by_type("a", "put", {"item": 1, "delay_ms": 60}, self.fail))

    def test_a_wrong_message_fails_the_sending_call(self) -> None:
        for error, says, send in ((TypeError, r"put\(item, block", lambda to: to("a").put(1, dealy=60)),
                                  (TypeError, "a time is", lambda to: to("a").put(1, delay="soon")),
                                  (TypeError, "name the type", lambda to: to("a").acquire(1, timeout=1)),
                                  (TypeError, "not one call", lambda to: to(proxies.Queue, "a").consume()),
                                  (AttributeError, "no method 'putt'", lambda to: to(proxies.Queue, "a").putt(1)),
                                  (holdfast.NoSuchOperation, "no such method", lambda to: to("room", 2).od()),
                                  (holdfast.BadArguments, "drop", lambda to: to("a").drop())):
            self.assertRaisesRegex(error, says, self.run_in_room, lambda room, _: send(room.send))
        self.assertEqual([], self.kit.sent)

    def test_reminders_have_the_limits_of_a_host(self) -> None:
        self.assertRaises(holdfast.BadArguments, self.run_in_room, lambda room, _: room.remind("", 1).do())
        self.assertRaises(holdfast.TooLarge, self.run_in_room,
                          lambda room, _: [room.remind(str(number), 1).do() for number in range(1_001)])
