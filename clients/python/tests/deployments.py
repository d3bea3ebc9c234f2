"""Loads one version of a module after another, as deployments do."""
import pickle
import sys
import textwrap
import types
import unittest
from typing import Any
from unittest import mock

from holdfast import actor_names
from holdfast.actors.calls import Mismatch, method_of
from holdfast.actors.data.pickles import opened
from holdfast.actors.data.reading import Reader
from holdfast.actors.schemas import schema_of
from holdfast.values import Opener

HEAD = """
import enum, holdfast
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from functools import partial
from typing import *
"""
TAKER = """
class Shop(holdfast.Actor, type="deployed"):
    def take(self, lines: list[Line]): ...
"""


class DeployingCase(unittest.TestCase):
    def setUp(self) -> None:
        for registry in actor_names.defined, actor_names.defined_tasks:  # or later private hosts would run these
            patch = mock.patch.dict(registry, clear=True)
            patch.start()
            self.addCleanup(patch.stop)
        self.addCleanup(sys.modules.pop, "shop", None)

    def source(self, *parts: str) -> str:
        return HEAD + "\n".join(map(textwrap.dedent, parts))

    def load(self, *parts: str) -> Any:
        actor_names.defined_tasks.clear()
        module = sys.modules["shop"] = types.ModuleType("shop")
        exec(self.source(*parts), vars(module))
        return module

    def through_pickle(self, sender: str, value: str, receiver: str, sender_is_newer: bool) -> Any:
        """What a worker makes of an instance of `Line` that another version has sent, or why it declines."""
        one = self.load(sender, TAKER)
        data = pickle.dumps(method_of(one.Shop, "take").sent([[eval(value, vars(one))]], {}, False))
        schemas = [schema_of(one.Shop)]
        other = self.load(receiver, TAKER).Shop
        schemas.insert(0 if sender_is_newer else 1, schema_of(other))
        arguments = opened(lambda find: Opener(repr, False).loads(data, find), (other,), True)
        reader = Reader(other, lambda: schemas)
        try:
            return method_of(other, "take").received(*arguments, reader)[0][0][0]
        except Mismatch as declined:
            return declined

    def assert_pickles_follow_the_rule(self, head: str) -> None:
        """@param head: of the class `Line`"""
        first = head + "\n    sku: str\n"
        added, required = first + "    price: Decimal = Decimal(0)\n", first + "    count: int\n"
        renamed = head + "\n    code: Annotated[str, holdfast.Formerly('sku')]\n"
        for sender, value, receiver, wanted in (
                (first, "Line(sku='a')", added, "Line(sku='a', price=Decimal('0'))"),
                (added, "Line(sku='a')", first, "Line(sku='a')"),
                (added, "Line(sku='a', price=Decimal(2))", first, "would lose the attribute"),
                (first, "Line(sku='a')", renamed, "Line(code='a')"),
                (renamed, "Line(code='a')", first, "Line(sku='a')"),
                (first, "Line(sku='a')", head + "\n    code: str = ''\n", "would lose the attribute"),
                (first, "Line(sku='a')", required, "cannot take these arguments")):
            with self.subTest(sender=sender, value=value, receiver=receiver):
                self.assertIn(wanted, repr(self.through_pickle(sender, value, receiver, sender is not first)))
