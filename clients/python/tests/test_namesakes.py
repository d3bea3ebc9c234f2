"""Nothing that a manager or a proxy gains hides a class of a worker, or one of its methods."""
import asyncio
import unittest
from unittest import mock

import holdfast
import holdfast.aio
from holdfast import aio_proxies, proxies

from .host import starts_hosts
from .marks import release

MARKS = [release]
CONSTRUCTORS = set("""Array Barrier BoundedSemaphore Condition Counter Event JoinableQueue Latch Limiter Lock Namespace
    Queue RLock RWLock Schedule Semaphore Topic Value dict list set""".split())
OF_MANAGER = set("Pool address batch connect find host join named pipeline register shutdown start".split())
# These have come since version 0.2, so each must give way to a class.
LATER = {"actor", "run_actors", "state", "states", "entries", "mend", "follow", "until", "share", "on_listener_notice"}
BUILT_IN = set("""array barrier bounded_semaphore condition counter dict event joinable_queue latch limiter list lock
    namespace pool queue rlock rwlock schedule semaphore set topic value""".split())


def public(kind):
    return {name for name in dir(kind) if not name.startswith("_")}


class NamesTest(unittest.TestCase):
    def test_a_manager_has_no_new_name(self):
        for module in holdfast.manager, holdfast.aio:
            self.assertEqual(CONSTRUCTORS, public(module.Named))
            self.assertEqual(LATER, public(module.Manager) - CONSTRUCTORS - OF_MANAGER,
                             "a new name hides a class of a worker: let it give way, and add it to LATER")

    def test_the_proxy_of_an_object_of_a_worker_has_no_name_of_its_own(self):
        for kind in proxies.Remote, aio_proxies.Remote, type(holdfast.aio.Manager().actor("cart", 1)):
            self.assertEqual(set(), public(kind), "it hides a method of a worker's class: make it a function")
        self.assertEqual(set(), public(proxies.Namespace), "it hides an attribute that a program has stored")

    def test_no_new_class_of_proxies_takes_the_objects_of_a_class_of_a_worker(self):
        for module in proxies, aio_proxies:
            self.assertEqual(BUILT_IN | {""}, set(module.classes))


class Role:
    def __init__(self, *args, **named):
        if args[:1] == ("nobody",):
            raise ValueError("no such person")
        self.given, self.count = (args, named), 0

    def arguments(self):
        return self.given

    def bump(self):
        self.count += 1
        return self.count

    def change_options(self, options):
        return options


class Theatre(holdfast.Manager):
    """Its private host has a worker with these classes."""


for later in LATER:
    Theatre.register(later, Role)

ARGUMENTS = [(("ann", "lead"), {}), (("ann", 7), {}), (("ann",), {}), (("a/b", 1.5, None), {}),
             (("ann", "x" * 300), {}), ((), {"type": "ann", "key": "lead"}), (("ann",), {"part": "lead"}), ((), {}),
             (("ann", 7, "lead"), {})]


@starts_hosts
class NamesakesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        class Seat(holdfast.Actor, type="seat"):
            def number(self):
                return self.key

        cls.addClassCleanup(holdfast.actor_names.defined.pop, "seat")  # or later private hosts would run it
        theatre = Theatre()
        cls.addClassCleanup(theatre.shutdown)
        cls.at, cls.Seat = (theatre.address, theatre._host.key), Seat
        cls.m = holdfast.Manager(*cls.at)
        cls.addClassCleanup(cls.m.shutdown)
        cls.m.run_actors(Seat)

    def test_each_later_method_gives_way_to_a_class(self):
        for name in LATER:
            for args, named in ARGUMENTS:
                self.assertEqual((args, named), getattr(self.m, name)(*args, **named).arguments())
        self.assertRaisesRegex(holdfast.Failed, "no such person", self.m.actor, "nobody", "lead")

    def test_actors_are_there_beside_the_class(self):
        for seat in self.m.actor("seat", 7), self.m.actor(type="seat", key="7"), self.m.actor(self.Seat, 7):
            self.assertEqual("7", seat.number())
        self.assertEqual((None, []), (self.m.state("seat", 7), list(self.m.states("seat"))))

    def test_the_host_is_asked_once_about_a_type_even_if_the_user_may_only_call(self):
        for answer, questions in ([{"incarnation": 0}], 1), (holdfast.Denied("no permission"), 2):  # find, and create
            with holdfast.Manager(*self.at) as m, mock.patch.object(type(m.host), "_call", side_effect=answer) as asked:
                self.assertEqual(["1", "2"], [m.actor("seat", key).number() for key in (1, 2)])
                self.assertEqual(questions, asked.call_count)

    def test_an_operation_that_all_objects_have_gained_gives_way_to_a_method(self):
        self.assertEqual({"paper": "A4"}, self.m.actor("ann").change_options({"paper": "A4"}))

    def test_with_asyncio(self):
        async def main():
            async with holdfast.aio.Manager(*self.at) as m:
                for name in LATER:
                    for args, named in ARGUMENTS:
                        self.assertEqual((args, named), await (await getattr(m, name)(*args, **named)).arguments())
                self.assertEqual((("ann",), {}), await m.run_actors("ann").arguments())
                self.assertEqual((("ann", 7), {}), await m.state("ann", 7).arguments())
                self.assertIsNone(await m.state("seat", 7))
                ann = m.actor("ann", "lead")
                self.assertEqual([1, 2, 3], await asyncio.gather(ann.bump(), holdfast.within(ann, 60).bump(),
                                                                 ann.bump()))
                self.assertEqual(1, await m.actor("ann", "x" * 300).bump())
                seats = m.list([m.actor("seat", 8)])  # an actor needs no await
                self.assertEqual(["8", "9"], [await (await seats.get(0)).number(), await m.actor("seat", 9).number()])
                async with m.pipeline() as later:
                    answers = [later(m.actor("seat", 3)).number(), later(ann).bump()]
                self.assertEqual(["3", 4], [await answer.result() for answer in answers])
        asyncio.run(main())


@starts_hosts
class NoNamesakesTest(unittest.TestCase):
    def test_errors_are_about_actors(self):
        async def with_asyncio(*at):
            async with holdfast.aio.Manager(*at) as m:
                self.assertIsNone(await m.run_actors())
                with self.assertRaises(holdfast.NoSuchObject):
                    await (await m.actor("kart", 1)).items()
                with self.assertRaisesRegex(TypeError, "key of an actor"):
                    await m.actor("cart", 1.5).items()

        with holdfast.Manager() as m:
            self.assertIsNone(m.run_actors())
            self.assertRaises(holdfast.NoSuchObject, m.actor("kart", 1).items)
            self.assertRaisesRegex(TypeError, "key of an actor", m.actor, "cart", 1.5)
            asyncio.run(with_asyncio(m.address, m._host.key))
