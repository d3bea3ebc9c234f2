"""Collects the warnings about a class of actors: what is probably a mistake, but what a correct program may do."""
import contextlib
import contextvars
import functools
from typing import Any, Callable, Dict, Iterator, List, Optional

from ...outages import tell

MOST_WARNINGS = 100  # of one class, which may make up names of attributes without end
_collected: "contextvars.ContextVar[Optional[Dict[str, None]]]" = contextvars.ContextVar("holdfast risks", default=None)


class Rules:
    """The warnings that one class has caused in this process."""

    def __init__(self, kind: Any) -> None:
        self._name: str = kind.__name__
        self._warnings: Dict[str, str] = {}

    def warn(self, risk: str) -> None:
        """Logs each risk once. @param risk: says what may be lost and what to do, and contains no data or key"""
        if (collected := _collected.get()) is not None:
            collected[risk] = None
        else:
            self._log(risk)

    def advise(self, risk: str) -> None:
        """Warns of what is no reason for a trial to fail."""
        if _collected.get() is None:
            self._log(risk)

    def _log(self, risk: str) -> None:
        if risk not in self._warnings and len(self._warnings) < MOST_WARNINGS:
            text = "%s: %s." % (self._name, risk)
            if self._warnings.setdefault(risk, text) is text:  # without a lock, because the garbage collector calls it
                tell("%s", text)

    @contextlib.contextmanager
    def collecting(self) -> Iterator[Dict[str, None]]:
        """For a trial: each risk of this thread becomes a key of this dict, and is not logged."""
        risks: Dict[str, None] = {}
        token = _collected.set(risks)
        try:
            yield risks
        finally:
            _collected.reset(token)

    def has_warned(self, risk: str) -> bool:
        return risk in self._warnings

    def warnings(self) -> List[str]:
        return list(self._warnings.copy().values()) if self._warnings else []


rules_of: Callable[[Any], Rules] = functools.lru_cache(maxsize=None)(Rules)
