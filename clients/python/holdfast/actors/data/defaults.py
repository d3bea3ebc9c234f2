"""Decides which defaults go into a schema.

The cluster stores schemas and shows them to users, so a default such as os.environ["KEY"] must stay out. So must one
such as time.time(): each start of a worker would add a schema, and the cluster would forget those of other versions."""
import builtins
import collections
import datetime
import decimal
import enum
import inspect
import os
import sys
from typing import Any, FrozenSet, Iterator, List, Optional

from .forms import PLAIN
from .instances import parts_of
from .shapes import MISSING, Field, Record, shape_of
from .values import COLLECTIONS, cached

_PURE = (*PLAIN, *COLLECTIONS, dict, bytearray, decimal.Decimal, datetime.timedelta, collections.deque,
         collections.Counter, collections.OrderedDict, collections.defaultdict)
_LARGE = 10 ** 9  # a larger number may be a time or a random number
_FIXED_YEARS = datetime.MINYEAR, 1970, datetime.MAXYEAR


def fixed_default(field: Field, owner: Any) -> Any:
    """MISSING unless every process has the same default. @param owner: the class or function that has the field"""
    value = field.factory() if field.factory and _is_constant(field.factory) else field.default
    # The default of a parameter is stored nowhere else, and an imported one may be a key from a module of settings.
    return value if value is MISSING or _is_fixed(value, _modules_of(owner), isinstance(owner, type)) else MISSING


def _is_constant(factory: Any) -> bool:
    """Decided without calling it: two calls of date.today agree, and a call of a counter would use up a number."""
    if factory in _PURE or isinstance(factory, enum.EnumMeta):
        return True
    if inspect.isfunction(factory):
        code = factory.__code__
        used = {name: factory.__globals__.get(name, getattr(builtins, name, None)) for name in code.co_names}
        members = {name for each in used.values() if isinstance(each, enum.EnumMeta) for name in each.__members__}
        return not (code.co_freevars or code.co_argcount or any(map(inspect.iscode, code.co_consts))) and all(
            name in members or _is_constant(each) for name, each in used.items())
    shape = shape_of(factory) if isinstance(factory, type) else None
    return isinstance(shape, Record) and not hasattr(factory, "__post_init__") and all(
        each.factory is None or _is_constant(each.factory) for each in shape.fields.values())


def _is_fixed(value: Any, modules: List[Any], may_be_imported: bool) -> bool:
    """@param modules: whose source may spell out the value"""
    if value is None or isinstance(value, (enum.Enum, decimal.Decimal, datetime.timedelta)):
        return True
    if hasattr(value, "get_secret_value"):  # its text is a mask, which every other secret would match
        return False
    if type(value) in (bool, int, float) and abs(value) < _LARGE and round(value, 9) == value or value in ("", b""):
        return True
    if isinstance(value, (set, frozenset)) and len(value) > 1 and set(map(type, value)) != {int}:
        return False  # each process has its own order
    if may_be_imported and value and not _is_written(value, modules):
        modules = modules + [each for each in list(sys.modules.values()) if type(each) is type(sys) and id(
            value) in map(id, list(vars(each).values())) and _literals(each) is not None]
    parts = parts_of(value)
    if parts is not None:
        return all(_is_fixed(each, modules + _modules_of(type(value)), may_be_imported) for each in parts.values())
    if isinstance(value, (dict, *COLLECTIONS, collections.deque)):
        items = [*value, *value.values()] if isinstance(value, dict) else value
        return all(_is_fixed(each, modules, may_be_imported) for each in items)
    if isinstance(value, (datetime.date, datetime.time)):
        year = getattr(value, "year", None)
        return year in _FIXED_YEARS or not getattr(value, "microsecond", 0) and _is_written(year, modules)
    return _is_written(value if type(value) in PLAIN else str(value), modules)


def _modules_of(owner: Any) -> List[Any]:
    """Its own module, and those of its base classes that have a source."""
    bases = [sys.modules.get(each.__module__) for each in getattr(owner, "__mro__", ())[1:]
             if each.__module__.partition(".")[0] not in ("builtins", "holdfast", "pydantic", "typing")]
    return [sys.modules.get(owner.__module__), *(each for each in bases if _literals(each) is not None)]


def _is_written(value: Any, modules: List[Any]) -> bool:
    """Code without a source, as in a notebook, cannot be checked, so only the environment's values are kept out."""
    return type(value) in PLAIN and any(value not in os.environ.values() if literals is None else value in literals
                                        for literals in map(_literals, modules))


@cached
def _literals(module: Any) -> Optional[FrozenSet[Any]]:
    try:
        return frozenset(_constants(compile(inspect.getsource(module), module.__name__, "exec")))
    except (OSError, TypeError, SyntaxError, ValueError):
        return None


def _constants(part: Any) -> Iterator[Any]:
    if inspect.iscode(part) or type(part) in COLLECTIONS:
        for each in getattr(part, "co_consts", part):
            yield from _constants(each)
    else:
        yield part
