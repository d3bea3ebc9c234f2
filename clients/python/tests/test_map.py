"""The tasks of a map share writes, and none is left behind."""
import threading
import unittest
from unittest import mock

import holdfast
from holdfast import pool

from .scripted_host import KEY, LATEST_S, ScriptedHost
from .test_imap import run


@mock.patch.object(pool, "GATHER_S", 3600)
class MapTest(unittest.TestCase):
    def setUp(self) -> None:
        host = ScriptedHost()
        self.addCleanup(host.close)
        host.frames.put = run
        self.manager = holdfast.Manager(host.address, KEY)
        self.addCleanup(self.manager.shutdown)

    def mapped(self, processes, function, items):
        with self.manager.Pool(processes) as tasks:
            return tasks.map_async(function, items, 1).get(LATEST_S)

    def test_small_tasks_share_a_write(self) -> None:
        stream = self.manager._line.stream
        stream.send = mock.Mock(wraps=stream.send)
        self.assertEqual(list(range(20)), self.mapped(10, abs, range(20)))
        tasks = [bytes(write.args[0]).count(b'"op":"run"') for write in stream.send.call_args_list]
        self.assertEqual([20], [count for count in tasks if count])

    def test_more_tasks_than_the_pool_allows(self) -> None:
        self.assertEqual(list(range(20)), self.mapped(1, abs, range(20)))

    def test_more_tasks_than_the_host_allows(self) -> None:
        self.manager._line.session.lanes.grant(12, 0)
        self.assertEqual(list(range(10)), self.mapped(10, abs, range(10)))

    def test_large_tasks_among_small_ones(self) -> None:
        sizes = [1, 100_000, 2, 20_000, 20_000, 3]
        self.assertEqual(sizes, self.mapped(10, len, [bytes(size) for size in sizes]))

    def test_the_last_task_cannot_be_sent(self) -> None:
        with self.assertRaisesRegex(TypeError, "pickle"):
            self.mapped(10, abs, [1, 2, threading.Lock()])

    def test_the_connection_is_full_and_then_breaks(self) -> None:
        self.manager._line.stream.send = mock.Mock(side_effect=[BlockingIOError] + [BrokenPipeError] * 9)
        self.assertEqual([1, 2, 3], self.mapped(10, abs, [1, 2, 3]))
