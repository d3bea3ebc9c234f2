"""Decides, as a host does, what becomes of an outcome that its continuation cannot read."""
import contextlib
import copy
from typing import Any, List, Optional, Tuple

from ...errors import Unavailable
from .. import split
from ..calls import Method, Mismatch, method_of
from ..data.places import section
from ..data.reading import Misfit, Reader
from ..data.values import from_call
from .kit_schemas import KitSchemas
from .letters import Letter


class GivenUp(Exception):
    """No version of the code can read the result, so or_else runs."""


def declined(outcome: Letter, why: str, kind: Any, seen: KitSchemas) -> Exception:
    """The error of the continuation's call. @param kind: the class that has declined it"""
    source: Optional[Letter] = outcome.planned("source")
    if source and source.planned("or_else") and source.wants_result() and (source.to_actor or source.planned("task")):
        name, sources = _versions_of(source, seen)
        if not _fits_another_version(outcome, kind, seen.classes(kind._type), sources):
            return GivenUp("%s has run, but its result cannot be read (%s); correct what it returns, or the declared "
                           "type" % (name, why))
    return Unavailable("%s.%s cannot read the outcome of its request or task (%s); restart the kit with a class that "
                       "can, or discard it" % (*outcome.message[:2], why))


def _versions_of(source: Letter, seen: KitSchemas) -> Tuple[str, List[Optional[Method]]]:
    """The name of the task or method that has returned the result, and its versions."""
    if task := source.planned("task"):
        return source.message.object, [each.method for each in seen.tasks() if each.name == task["function"]]
    target, op = source.message.object.partition("/")[0], source.message.op
    return "%s.%s" % (target, op), [method_of(each, op) for each in seen.classes(target)]


def _fits_another_version(outcome: Letter, kind: Any, takers: List[Any], sources: List[Optional[Method]]) -> bool:
    if len(takers) < 2 and len(sources) < 2:
        return False
    for taker in takers:
        with contextlib.suppress(Mismatch):
            if taker is not kind and (method := method_of(taker, outcome.message.op)):
                method.received(*split(copy.deepcopy(outcome.message.args)), Reader(taker), outcome.names)
                return True
    for source in sources:
        with contextlib.suppress(Misfit):
            if source and source.result is not Any:
                Reader(kind).read(copy.deepcopy(outcome.planned("result")), source.result, section("result"), from_call)
                return True
    return False
