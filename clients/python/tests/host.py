"""The host under test. Whoever runs the tests has started it, and says where it is."""
import os
import unittest
from typing import Any
from unittest import mock

PACKAGES = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))  # for programs that tests start
PYTHONPATH = os.pathsep.join(filter(None, (PACKAGES, os.environ.get("HOLDFAST_TEST_PACKAGES"))))  # of such programs
HOST = os.environ.get("HOLDFAST_TEST_HOST", "127.0.0.1:7870")
LOSSY = os.environ.get("HOLDFAST_TEST_LOSSY")  # the same host behind a network that breaks connections
KEY = os.environ.get("HOLDFAST_TEST_KEY", "").encode()
CI = os.environ.get("CI") == "true"  # then a test fails if it lacks a tool, and is not skipped
FULL = os.environ.get("HOLDFAST_TESTS", "")

starts_hosts = unittest.skipUnless(CI or os.environ.get("HOLDFAST_COMMAND"),
                                   "HOLDFAST_COMMAND does not say how to start a host")


def real_processes() -> Any:
    """A decorator or context for code that kills a host, depends on its process, or runs a command other than `serve`.
    Elsewhere, PythonClientIT lends hosts from its own JVM."""
    real = os.environ.get("HOLDFAST_TEST_REAL_COMMAND")
    return mock.patch.dict(os.environ, {"HOLDFAST_COMMAND": real} if real else {})
