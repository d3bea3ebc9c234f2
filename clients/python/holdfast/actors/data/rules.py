"""Decides which rules a class of actors has. Only this module reads `strict=True` and HOLDFAST_VALUE_FORMS.

Some checks guess at a mistake, so a correct program can fail them. They report to `doubt`, which refuses the call of
a strict class, and only warns about any other class."""
import contextlib
import contextvars
import functools
import os
from typing import Any, Callable, Dict, Iterator, List, Optional, TypeVar

from ...outages import tell

T = TypeVar("T")
VALUE_FORMS = "HOLDFAST_VALUE_FORMS"
MOST_WARNINGS = 100  # of one class, which may make up names of attributes without end
_applied: "contextvars.ContextVar[Optional[Rules]]" = contextvars.ContextVar("holdfast rules", default=None)
_collected: "contextvars.ContextVar[Optional[Dict[str, None]]]" = contextvars.ContextVar("holdfast risks", default=None)


class Rules:
    """The rules of one class, and the warnings that it has caused in this process."""

    def __init__(self, kind: Any) -> None:
        setting = os.environ.get(VALUE_FORMS, "")
        forms = ",".join(each for each in setting.split(",") if each != "0.5-results") or "0.4"  # that is for hosts
        if forms not in ("0.3", "0.4", "0.3-exact", "0.4-exact"):  # only Java and the shell heed the suffix
            raise ValueError("the environment variable %s is %.40r; set it to 0.3 or 0.4, with or without -exact, "
                             "to 0.5-results, or to both with a comma; or remove it" % (VALUE_FORMS, setting))
        self.is_strict: bool = getattr(kind, "_holdfast_strict", False)
        self.has_forms_of_0_3 = forms.startswith("0.3") and not self.is_strict  # no class of 0.3 has the mark
        self._name: str = kind.__name__
        self._warnings: Dict[str, str] = {}

    def doubt(self, refusal: Exception, risk: str) -> None:
        """Raises the refusal if the class is strict, and otherwise warns of the risk."""
        if self.is_strict:
            raise refusal
        self.warn(risk)

    def warn(self, risk: str, if_strict: str = "this is refused") -> None:
        """Logs each risk once. @param risk: says what may be lost and what to do, and contains no data or key"""
        if (collected := _collected.get()) is not None:
            collected[risk] = None
        else:
            self._log(risk, "" if self.is_strict else " With strict=True in its class statement, %s." % if_strict)

    def advise(self, risk: str) -> None:
        """Warns of what a strict class accepts, too, and what is no reason for a trial to fail."""
        if _collected.get() is None:
            self._log(risk, "")

    def _log(self, risk: str, advice: str) -> None:
        if risk not in self._warnings and len(self._warnings) < MOST_WARNINGS:
            text = "%s: %s.%s" % (self._name, risk, advice)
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

    def apply(self, convert: Callable[..., T], *args: Any) -> T:
        """Runs a conversion, whose checks then follow these rules."""
        token = _applied.set(self)
        try:
            return convert(*args)
        finally:
            _applied.reset(token)


rules_of: Callable[[Any], Rules] = functools.lru_cache(maxsize=None)(Rules)


def doubt(refusal: Exception, risk: str) -> None:
    """For the checks of a conversion. Outside `Rules.apply` they refuse, as every release has done for entries."""
    rules = _applied.get()
    if rules is None:
        raise refusal
    rules.doubt(refusal, risk)
