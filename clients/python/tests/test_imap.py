"""How far imap runs ahead of the program."""
import itertools
import unittest
from typing import Iterator, List
from unittest import mock

import holdfast
from holdfast import pool

from .scripted_host import KEY, LATEST_S, ScriptedHost

AHEAD = 8


def run(told) -> None:
    """As a worker."""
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
            self.assertEqual(19 + AHEAD, len(self.taken))
            self.assertEqual(list(range(500)), sorted(first + list(results)))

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
