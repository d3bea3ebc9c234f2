"""A worker's connection for calls."""
import unittest
from multiprocessing.managers import RemoteError
from unittest import mock

from holdfast.workers import base, calls


class StoppingHostTest(unittest.TestCase):
    def test_the_end_of_its_session_is_a_lost_connection_and_other_errors_are_not(self) -> None:
        ended = RemoteError("holdfast.Cancelled: the session of workers.take ended while it waited")
        worker = mock.Mock(id="w", **{"work.side_effect": [ended, RemoteError("another")]})
        with mock.patch.object(base, "Link"), mock.patch.object(base, "time"):
            with self.assertRaisesRegex(RemoteError, "another"):
                base.Worker.serve(worker, "w")


class GoneTest(unittest.TestCase):
    def test_only_the_code_of_the_error_says_that_the_host_has_forgotten_the_worker(self) -> None:
        link = mock.Mock(**{"take.side_effect": RemoteError("holdfast.ObjectGone: the worker is not attached\n")})
        self.assertRaises(calls.Gone, calls.Taker(link, "w").take, 0)

    def test_a_refusal_that_quotes_the_code_still_answers_the_call(self) -> None:
        for refusal in TypeError("holdfast.ObjectGone: is no answer"), RemoteError("ValueError: 'ObjectGone' is long"):
            link = mock.Mock(**{"take.side_effect": [refusal, []]})
            taker = calls.Taker(link, "w")
            taker.answer({"id": 7}, result=1)
            self.assertEqual([], taker.take(0))
            answer, = link.take.call_args.args[1]
            self.assertIn("the host refused its answer", answer["error"]["message"])
