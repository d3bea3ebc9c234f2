"""Fixtures for pytest, which finds them when the package is installed."""
# mypy: disable-error-code="import-not-found", allow-untyped-decorators
import contextlib
from typing import Iterator, Optional

import pytest

from .actor_proxies import of_tests
from .errors import HoldfastError, NoSuchObject, ObjectGone
from .locks import WORKERS
from .manager import Manager


class _TestHost:
    """A host takes a second to start, so the next test gets the same one if it can be emptied."""

    def __init__(self) -> None:
        self._manager: Optional[Manager] = None

    def empty(self) -> Manager:
        with contextlib.suppress(HoldfastError):  # a test has shut it down
            if self._manager is not None and _emptied(self._manager):
                return self._manager
        self.stop()
        self._manager = Manager()
        of_tests.append((self._manager._actors, self._manager._line.settings))
        return self._manager

    def stop(self) -> None:
        if self._manager is not None:
            of_tests.remove((self._manager._actors, self._manager._line.settings))
            self._manager.shutdown()
            self._manager = None


def _emptied(manager: Manager) -> bool:
    if manager._host.workers or manager.find(WORKERS).offered()["workers"]:
        return False  # they have the code, the patches and the globals of an earlier test
    after = ""
    while after is not None:
        page = manager.host.list(after=after, limit=1_000)
        for each in page["objects"]:
            if each["name"] != WORKERS:
                with contextlib.suppress(NoSuchObject, ObjectGone):
                    manager.find(each["name"])._call("$drop")  # a Namespace has no methods
        after = page["next"]
    return True


@pytest.fixture(scope="session")
def _holdfast_host() -> Iterator[_TestHost]:
    host = _TestHost()
    yield host
    host.stop()


@pytest.fixture
def holdfast_manager(_holdfast_host: _TestHost) -> Manager:
    """A holdfast.Manager with a private host that is empty for each test."""
    return _holdfast_host.empty()


@pytest.fixture
def holdfast_address(holdfast_manager: Manager, monkeypatch: "pytest.MonkeyPatch") -> str:
    """The address of that host, for code that connects by itself. HOLDFAST_AUTHKEY has the key during the test."""
    monkeypatch.setenv("HOLDFAST_AUTHKEY", holdfast_manager._host.key.decode())
    return "%s:%d" % holdfast_manager.address
