"""A worker's connection for calls."""
import unittest
from multiprocessing.managers import RemoteError
from unittest import mock

from holdfast.workers import base


class StoppingHostTest(unittest.TestCase):
    def test_the_end_of_its_session_is_a_lost_connection_and_other_errors_are_not(self) -> None:
        ended = RemoteError("holdfast.Cancelled: the session of workers.take ended while it waited")
        worker = mock.Mock(id="w", **{"work.side_effect": [ended, RemoteError("another")]})
        with mock.patch.object(base, "Link"), mock.patch.object(base, "time"):
            with self.assertRaisesRegex(RemoteError, "another"):
                base.Worker.serve(worker, "w")
