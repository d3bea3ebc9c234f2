"""The pauses between attempts."""
import unittest

from holdfast.backoff import backoff_pause


class BackoffTest(unittest.TestCase):
    def test_the_pause_doubles_up_to_the_longest(self) -> None:
        self.assertEqual([0.1, 0.2, 0.4, 0.5, 0.5], [backoff_pause(0.1, 0.5, earlier) for earlier in range(5)])

    def test_no_count_overflows(self) -> None:
        for earlier in 64, 2_000, 10 ** 30:
            self.assertEqual(5, backoff_pause(0.1, 5, earlier))
            self.assertEqual(0, backoff_pause(0, 5, earlier))
