"""The host under test. Whoever runs the tests has started it, and says where it is."""
import os
import unittest

PACKAGES = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))  # for programs that tests start
PYTHONPATH = os.pathsep.join(filter(None, (PACKAGES, os.environ.get("HOLDFAST_TEST_PACKAGES"))))  # of such programs
HOST = os.environ.get("HOLDFAST_TEST_HOST", "127.0.0.1:7870")
LOSSY = os.environ.get("HOLDFAST_TEST_LOSSY")  # the same host behind a network that breaks connections
KEY = os.environ.get("HOLDFAST_TEST_KEY", "").encode()
CI = os.environ.get("CI") == "true"  # then a test fails if it lacks a tool, and is not skipped
FULL = os.environ.get("HOLDFAST_TESTS", "")

starts_hosts = unittest.skipUnless(CI or os.environ.get("HOLDFAST_COMMAND"),
                                   "HOLDFAST_COMMAND does not say how to start a host")


def slow(test):
    """Skips a test or a class if PythonClientIT names it as one that it runs for a release."""
    is_later = "%s.%s" % (test.__module__, test.__qualname__) in os.environ.get("HOLDFAST_TEST_LATER", "").split()
    return unittest.skipIf(is_later, "it runs for a release")(test)
