"""Asks a host for states and entries in the version of the program's class."""
import functools
from typing import Any, Dict, List, Mapping, Optional

from .remembered_schemas import OtherSchemas

Data = Dict[str, Any]


def reader_of(kind: Any, entries: Optional[str] = None, has_conditions: bool = False) -> Optional[Data]:
    """The first argument of read_as. None for the name of a type, which takes what is stored."""
    return None if isinstance(kind, str) else _reader(kind, entries, has_conditions)


@functools.lru_cache(maxsize=1024)
def _reader(kind: Any, entries: Optional[str], has_conditions: bool) -> Data:
    from .actors import states
    return states.reader(kind, entries, has_conditions)


def read_as(host: Any, reader: Optional[Data], operation: str, *args: Any) -> Any:
    """For the host of asyncio, the result is an awaitable."""
    return host._call(operation, *args) if reader is None else host.read_as(reader, operation, list(args))


def in_own_version(kind: Any, item: Mapping[str, Any], part: str) -> Data:
    """A result of read_as, as if the class had stored it. @raises TypeError: if the host has refused that"""
    if "error" in item:
        raise TypeError('%s; or pass "%s" in place of the class to get it as it is stored'
                        % (item["error"], kind._type))
    return {**item, "version": kind._version, part: item["converted"]} if "converted" in item else dict(item)


class Undecided:
    """The states of a page that a host has left to the reader's upgrade, so that a search needs no worker for it."""

    def __init__(self, kind: Any, where: List[Any], page: Data, schemas: OtherSchemas) -> None:
        reader = reader_of(kind, None, bool(where))
        self._all: List[Data] = page["states"]
        self._open = [each for each in self._all
                      if where and reader and reader["upgrades"] and each["version"] < kind._version]
        self.question: List[Any] = []  # the arguments of matching_states
        if self._open:
            from .actors import states
            self.question = [reader, kind._type, where, [states.upgraded(kind, each, schemas) for each in self._open]]

    def matches(self, answer: List[bool]) -> List[Data]:
        """The page without the states for which the answer says no."""
        failed = {each["actor"] for each, holds in zip(self._open, answer) if not holds}
        return [each for each in self._all if each["actor"] not in failed]
