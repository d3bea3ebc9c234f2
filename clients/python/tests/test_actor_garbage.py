"""The garbage collector may free an actor's instance in the middle of any other code."""
import os
import subprocess
import sys
import unittest

import holdfast

PROGRAM = '''
import contextvars, gc, holdfast

class Knot(holdfast.Actor, type="knot"):
    count: int = 0

    def tie(self):
        cycle = [self]
        cycle.append(cycle)

knot = holdfast.ActorKit(Knot, "1").actor
variables = [contextvars.ContextVar(str(number)) for number in range(8)]
for allocations in range(40):  # until the next collection
    gc.collect(0)
    gc.disable()
    knot.tie()
    gc.set_threshold(gc.get_count()[0] + allocations)
    gc.enable()
    tokens = [each.set(object()) for each in variables * 8]
    gc.set_threshold(700)
'''


class GarbageTest(unittest.TestCase):
    def test_a_collection_while_a_context_variable_is_set_does_not_crash_the_interpreter(self):
        settings = dict(os.environ, PYTHONMALLOC="debug", PYTHONPATH=os.path.dirname(holdfast.__path__[0]))
        ended = subprocess.run([sys.executable, "-c", PROGRAM], env=settings, capture_output=True, text=True)
        self.assertEqual(0, ended.returncode, ended.stderr)
