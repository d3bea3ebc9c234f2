"""The garbage collector may free an actor's instance in the middle of any other code."""
import contextvars
import gc
import unittest
from unittest import mock

import holdfast
from holdfast.actors import late


class GarbageTest(unittest.TestCase):
    def test_the_check_of_a_freed_instance_leaves_the_interrupted_context_alone(self):
        """Otherwise Python 3.11 and earlier can crash, but too rarely for a test."""
        class Knot(holdfast.Actor, type="garbage_knot"):
            def tie(self):
                cycle = [self]
                cycle.append(cycle)

        variable = contextvars.ContextVar("set by the check", default=False)
        gc.collect()
        gc.disable()
        self.addCleanup(gc.enable)
        holdfast.ActorKit(Knot, "1").actor.tie()
        with mock.patch.object(late, "written", side_effect=lambda *_: variable.set(True) and {}) as written:
            gc.collect()
        written.assert_called()
        self.assertFalse(variable.get())
