"""A turn has the same outcome with and without the shortcuts for plain data."""
import contextlib
import dataclasses
import decimal
import gc
import logging
import types
import unittest
from typing import Any, Callable, Union
from unittest import mock

from holdfast import Actor, Entries
from holdfast.actors import calls, turns
from holdfast.actors.data import flat, reading, values
from holdfast.actors.entries import declared, entry_forms

HINTS = int, float, Union[int, str, None], decimal.Decimal
VALUES = None, 0, 1, True, 1.0, -0.0, 2 ** 53, -2 ** 70, "1", 'a"\\\n\x00\x7f', "é\ud800", b"1", [1]


def class_with(hint: Any, default: Any = 0) -> Any:
    line = dataclasses.make_dataclass("Line", [("x", hint), ("y", int)])

    def take(self: Any, x: Any, y: int = 0) -> str:
        return repr((x, y))

    take.__annotations__["x"] = hint
    return types.new_class("Plain", (Actor,), {"type": "shortcuts"}, lambda body: body.update(
        __module__=__name__, __annotations__={"x": hint, "y": int, "lines": Entries[int, line]}, x=default, y=0,
        _line=line, take=take, do=lambda self, step: step(self)))


def run(kind: Any, method: str, *args: Any, **more: Any) -> turns.Outcome:
    turn = dict(key="1", method=method, version=int("state" in more), state={}, reminders={}, now_ms=0, entries={})
    return turns.run(kind, {**turn, **more}, args, {}, print, turns.as_sent, print)


def outcomes(kind: Any, value: Any) -> list[str]:
    def put(self: Any, first: Any, **later: Any) -> None:
        line = self.lines[1] = self._line(first, 0)
        vars(line).update(later)

    steps: list[Callable[[Any], Any]] = [
        lambda a: setattr(a, "x", value), lambda a: setattr(a, "z", value), lambda a: put(a, value),
        lambda a: put(a, 1, x=value), lambda a: put(a, value, z=1), lambda a: a.send(kind, 2).take(value),
        lambda a: a.send(kind, 2).take(), lambda a: a.send("shortcuts/2").take(value, 1, 2)]
    cases: list[Any] = [(("do", step), {}) for step in steps]
    cases += [(("take", *args), {"names": names}) for args in ((), (value,), (value, 1), (value, 1, 2))
              for names in (None, ["x"], ["y"])]
    cases += [(("do", lambda a: (repr(a.x), setattr(a, "x", 1))), {"state": state, "version": version})
              for state in ({"x": value, "y": 1}, {"y": value, "x": 1}, {"x": value}, {"x": value, "z": 1}, {})
              for version in (1, 2)]
    found = []
    for args, more in cases:
        try:
            found.append(repr(run(kind, *args, **more)))
        except Exception as error:
            found.append(repr(error))
    return found


class ShortcutsTest(unittest.TestCase):
    def test_they_change_no_result_effect_or_error(self) -> None:
        logging.disable()
        self.addCleanup(logging.disable, logging.NOTSET)
        for hint in HINTS:
            kind = class_with(hint, hint() if isinstance(hint, type) else 0)
            short = [outcomes(kind, value) for value in VALUES]
            with mock.patch.object(flat.Flat, "fits", lambda *_: False), mock.patch.object(
                    calls.Method, "plain_calls", property(lambda _: ())):
                for value, found in zip(VALUES, short):
                    self.assertEqual(outcomes(kind, value), found, (hint, value))

    def test_an_entry_weighs_the_same(self) -> None:
        form = declared(class_with(int))["lines"]
        records = [{}, *({name: value, "y": -12} for name in ("x", "$x", "é", '"', 1) for value in VALUES)]
        short = [form.weigh(1, each) for each in records]
        with mock.patch.object(entry_forms, "_size_if_simple", lambda _: 0):
            self.assertEqual([form.weigh(1, each) for each in records], short)

    def test_a_plain_turn_converts_nothing_and_leaves_no_cycle(self) -> None:
        def pay(self: Any) -> None:
            self.x += 1
            self.lines[1] = self._line(1, 2)
            self.send(kind, 2).take(3)

        kind = class_with(int)
        run(kind, "do", pay)
        with contextlib.ExitStack() as stack:
            for owner, name in (values.Writer, "write"), (reading.Reader, "_read"), (calls.Method, "require_readable"):
                stack.enter_context(mock.patch.object(owner, name, side_effect=AssertionError(name)))
            gc.disable()
            stack.callback(gc.enable)
            before = sum(type(each) is turns.EntryEffects for each in gc.get_objects())
            outcome: Any = run(kind, "do", pay, state={"x": 1, "y": 0})
            self.assertEqual(before, sum(type(each) is turns.EntryEffects for each in gc.get_objects()))
        self.assertEqual({"x": 2, "y": 0}, outcome.effects["state"])
