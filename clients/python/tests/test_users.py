"""A user of the host, who may do little."""
import os
import unittest

import holdfast

from .equals import Color, Job, meeting
from .host import HOST, KEY
from .marks import run_by

USER = os.environ.get("HOLDFAST_TEST_USER")


class Own:
    """What a user sends is data for everybody else."""


@run_by("AccessTest")
@unittest.skipUnless(USER, "the host has no users")
class UsersTest(unittest.TestCase):
    def test_a_user_who_may_only_set_needs_no_other_permission(self) -> None:
        with holdfast.Manager(HOST, KEY, user=USER, instances=True) as manager:
            entries = manager.named("written").dict()
            self.assertRaisesRegex(TypeError, "may not call 'contains'", entries.set, Job(1), 1)
            for key in meeting(12, "Europe/Paris"), Color.RED, "plain":
                entries[key] = 1

    def test_a_user_does_what_is_permitted(self):
        with holdfast.Manager(HOST, KEY, user=USER) as manager:
            jobs = manager.named("jobs/python").Queue()
            jobs.put((1, Own()))
            with self.assertRaisesRegex(PermissionError, "may not call 'get'"):
                jobs.get()
            self.assertRaises(PermissionError, manager.named("other").Queue)
        with self.assertRaisesRegex(PermissionError, "no user with this name, key"):
            holdfast.Manager(HOST, KEY + b"x", user=USER)
