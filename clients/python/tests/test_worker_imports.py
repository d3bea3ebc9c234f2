"""A worker finds out what it lacks before a task begins, and passes on what it cannot import."""
import importlib
import pickle
import sys
import types
import unittest
from typing import Any
from unittest import mock

worker: Any = importlib.import_module("holdfast.worker")
SOURCE = """
class Node:
    def __init__(self, *parts): self.parts = parts
class Ring:
    def __init__(self, members): self.members = members
    def __reduce__(self): return Ring, (self.members,)
class Named:
    def __new__(cls, *, name): return super().__new__(cls)
    def __init__(self, *, name): self.name = name
    def __getnewargs_ex__(self): return (), {"name": self.name}
class Table(dict): pass
def task(): pass
"""


class ImportsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.module: Any = types.ModuleType("of_another_project")
        exec(SOURCE, vars(self.module))

    def installed(self, module: Any = None) -> Any:
        return mock.patch.dict(sys.modules, of_another_project=module or self.module)

    def pickled(self, value: Any) -> bytes:
        with self.installed():
            return pickle.dumps(value)

    def test_a_module_of_the_same_name_is_not_enough(self) -> None:
        task = self.pickled(self.module.task)
        with self.installed(types.ModuleType("of_another_project")), self.assertRaises(worker.Lacks) as caught:
            worker.imported(task)
        self.assertEqual("'task' in module 'of_another_project'", caught.exception.what)

    def test_code_that_was_sent_along_is_opened_before_the_task_counts(self) -> None:
        code = self.pickled((None, self.module.task))
        for function, args in ((worker.sent, (code, "1", (), None, (), {})),
                               (worker.sent_in_parts, (code, "1", b"", [])),
                               (worker.sent_in_parts, (pickle.dumps(()), "1", code, []))):
            with self.assertRaisesRegex(worker.Lacks, "module 'of_another_project'"):
                worker.ready(worker.counted, ("1", 1, function, args, {}), {})
        self.assertEqual({}, worker.tasks._counts)

    def test_instances_are_passed_on_as_they_came(self) -> None:
        ring, node = self.module.Ring([]), self.module.Node(1)
        ring.members.append(ring)
        sent = self.pickled([ring, node, node, self.module.Named(name="n"), self.module.Table(a=1)])
        passed = worker.dumps(worker.passed_on(sent))
        with self.installed():
            ring, first, second, named, table = pickle.loads(passed)
        self.assertIs(ring, ring.members[0])
        self.assertIs(first, second)
        self.assertEqual(((1,), "n", {"a": 1}, self.module.Table), (first.parts, named.name, table, type(table)))
