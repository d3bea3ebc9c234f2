"""How far imap runs ahead of the program."""
import asyncio
import itertools
import unittest
from typing import Any, Callable, Iterator, List
from unittest import mock

import holdfast
from holdfast import aio, pool

from .scripted_host import KEY, LATEST_S, ScriptedHost

AHEAD = 8


def run(told) -> None:
    """As a worker."""
    if told.op == "offered":
        return told.answer({"workers": []})
    function, args, named = told.args
    try:
        told.answer(function(*args, **named))
    except ZeroDivisionError as error:
        told.fail("Broken", repr(error))


@mock.patch.object(pool, "MOST_AHEAD", AHEAD, create=True)
class ImapTest(unittest.TestCase):
    def setUp(self) -> None:
        host = ScriptedHost()
        self.addCleanup(host.close)
        host.frames.put = run
        self.address = host.address
        manager = holdfast.Manager(host.address, KEY)
        self.addCleanup(manager.shutdown)
        self.pool = manager.Pool(2)
        self.addCleanup(self.pool.terminate)
        self.taken: List[int] = []

    def numbers(self, count: int) -> Iterator[int]:
        for number in range(count):
            self.taken.append(number)
            yield -number

    def test_it_takes_a_limited_number_ahead_and_holds_up_no_other_task(self) -> None:
        for method in self.pool.imap, self.pool.imap_unordered:
            self.taken.clear()
            results = method(abs, self.numbers(500))
            first = list(itertools.islice(results, 20))
            self.assertEqual(1, self.pool.apply_async(abs, (-1,)).get(LATEST_S))
            self.assertEqual(20 + AHEAD, len(self.taken))
            self.assertEqual(list(range(500)), sorted(first + list(results)))

    def test_buffersize_counts_the_tasks_whose_results_nobody_has_taken(self) -> None:
        for method, chunksize in itertools.product((self.pool.imap, self.pool.imap_unordered), (1, 3)):
            self.taken.clear()
            results, got = method(abs, self.numbers(30), chunksize, buffersize=2), []
            for tasks in 2, 3, 4:
                self.pool.apply_async(abs, (-1,)).get(LATEST_S)  # which is sent after all that may be
                self.assertEqual(tasks * chunksize, len(self.taken))
                got += itertools.islice(results, chunksize)
            self.assertEqual(list(range(30)), sorted(got + list(results)))

    def test_buffersize_also_holds_for_a_list_and_join_takes_no_further_items(self) -> None:
        all_results = [self.pool.imap(abs, items, buffersize=2) for items in (range(50), itertools.count())]
        self.assertEqual([0, 0], list(map(next, all_results)))
        self.pool.close()
        self.pool.join()
        self.assertEqual([[1, 2]] * 2, list(map(list, all_results)))

    def assert_wrong_buffersizes_are_refused(self, *methods: Callable[..., Any]) -> None:
        for method in methods:
            for wrong, error in (0, ValueError), (-1, ValueError), ("2", TypeError), (2.0, TypeError):
                self.assertRaisesRegex(error, "buffersize must be", method, abs, [1], buffersize=wrong)

    def test_a_wrong_buffersize_is_refused_at_once(self) -> None:
        self.assert_wrong_buffersizes_are_refused(self.pool.imap, self.pool.imap_unordered)

    def test_asyncio_has_the_same_buffersize(self) -> None:
        async def use() -> None:
            async with aio.Manager(self.address, KEY) as manager, manager.Pool(2) as tasks:
                self.assert_wrong_buffersizes_are_refused(tasks.imap, tasks.imap_unordered)
                for method in tasks.imap, tasks.imap_unordered:
                    self.taken.clear()
                    self.assertEqual([3, 4, 5, 5, 5],
                                     [len(self.taken) async for _ in method(abs, self.numbers(5), buffersize=2)])
                results = tasks.imap(abs, (2 // (2 - number) for number in range(5)), buffersize=4)
                self.assertEqual([1, 2], [await results.__anext__() for _ in range(2)])
                with self.assertRaises(ZeroDivisionError):
                    await results.__anext__()
        asyncio.run(use())

    def test_join_runs_the_rest(self) -> None:
        results = self.pool.imap(abs, self.numbers(50))
        self.pool.close()
        self.pool.join()
        self.assertEqual(list(range(50)), list(results))

    def test_results_come_after_close_for_any_length(self) -> None:
        all_results = {count: self.pool.imap(abs, self.numbers(count)) for count in (0, AHEAD, AHEAD + 1, 30)}
        self.pool.close()
        for count, results in all_results.items():
            self.assertEqual(list(range(count)), list(results))

    def test_chunks(self) -> None:
        self.assertEqual(list(range(50)), list(self.pool.imap(abs, self.numbers(50), 3)))

    def test_the_error_of_the_generator_comes_in_its_place(self) -> None:
        results = self.pool.imap(abs, (1 // (10 - number) for number in range(20)))
        self.assertEqual(10, len(list(itertools.islice(results, 10))))
        self.assertRaisesRegex(holdfast.Broken, "ZeroDivisionError", results.next, LATEST_S)
        self.assertEqual([], list(results))
