"""Sends a value of one annotation on every way that an actor has."""
import secrets
import types
import unittest
from typing import Any
from unittest import mock

import holdfast
from holdfast.actors.kit import kit_schemas
from holdfast.actors.schemas import schema_of

from .host import starts_hosts


def holder(hint: Any, default: Any = None, name: str = "", stored: Any = None) -> Any:
    """A class of actors with the attribute `value`."""
    def keep(self: Any, value: hint) -> None:
        self.value = value

    def kept(self: Any) -> hint:
        return self.value

    def load(self: Any) -> None:
        """Only reads and writes the state."""

    def store(self: Any) -> None:
        self.value = stored

    def pass_on(self: Any, done: str) -> None:
        self.send(type(self), "second").wait(self.value, done)

    def wait(self: Any, value: hint, done: str) -> None:
        self.remind("now", 0).end(value, done)

    def end(self: Any, value: hint, done: str) -> None:
        self.value = value
        self.send(done).set()

    members = {"__annotations__": {"value": hint}, "__module__": __name__, "value": default,
               **{each.__name__: each for each in (keep, kept, load, store, pass_on, wait, end)}}
    return types.new_class("Holder", (holdfast.Actor,), {"type": name or "holder_" + secrets.token_hex(8)},
                           lambda own: own.update(members))


@starts_hosts
class HolderCase(unittest.TestCase):
    host: Any

    @classmethod
    def setUpClass(cls) -> None:
        private = holdfast.Manager()
        cls.addClassCleanup(private.shutdown)
        cls.host = private._host

    def setUp(self) -> None:
        self.addCleanup(holdfast.actor_names.defined.update, dict(holdfast.actor_names.defined))
        self.addCleanup(holdfast.actor_names.defined.clear)  # or later private hosts would run them

    def assert_same(self, wanted: Any, got: Any) -> None:
        self.assertEqual((wanted, type(wanted)), (got, type(got)))
        if not isinstance(wanted, (set, frozenset)):
            self.assertEqual(repr(wanted), repr(got))

    def assert_kept(self, *cases: Any) -> None:
        """In the kit, and with a manager that opens no instances. @param cases: an annotation and its values"""
        kinds = [holder(hint) for hint, *_ in cases]
        m = holdfast.Manager(self.host.bridge, self.host.key)
        self.addCleanup(m.shutdown)
        m.run_actors(*kinds)
        for kind, (hint, *values) in zip(kinds, cases):
            for value in values:
                with self.subTest(hint=hint, value=value):
                    name = "done-" + secrets.token_hex(8)
                    kit = holdfast.ActorKit(kind, "first")
                    kit.actor.keep(value)
                    kit.actor.pass_on(name)
                    self.assert_same(value, kit.advance(0).other(kind, "second").kept())
                    done = m.named(name, ttl=60).Event()
                    m.actor(kind, "first").keep(value)
                    m.actor(kind, "first").pass_on(name)
                    self.assertTrue(done.wait(30))
                    self.assert_same(value, m.actor(kind, "second").kept())

    def assert_read(self, hint: Any, data: Any, value: Any) -> None:
        """As another language sends it."""
        kit = holdfast.ActorKit(holder(hint), 1)
        kit.actor.keep(data)
        self.assert_same(value, kit.state.value)

    def assert_refused(self, hint: Any, value: Any, why: str) -> str:
        with self.assertRaisesRegex(TypeError, "'value' of Holder cannot be stored: .*" + why) as caught:
            holdfast.ActorKit(holder(hint, stored=value), 1).actor.store()
        return str(caught.exception)

    def after_change(self, before: Any, value: Any, after: Any) -> Any:
        """The stored value, when the attribute of a class that was lenient has got another annotation."""
        with mock.patch.object(kit_schemas, "schema_of", lambda kind: dict(schema_of(kind), strict=False)):
            kit = holdfast.ActorKit(holder(before, name="changed", stored=value), 1)
            kit.actor.store()
            kit.restart(holder(after, name="changed")).actor.load()
            return kit.state.value
