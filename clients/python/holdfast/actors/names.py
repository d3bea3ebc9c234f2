"""Keeps the names that `Actor` has gained since version 0.3 from hiding those of a program's other base classes."""
import inspect
from typing import Any, Callable, Dict, Sequence


class Yielding:
    """A method that gives way to a member of the same name in a later base class, also in a call through super()."""

    def __init__(self, base: Any, method: Callable[..., Any]) -> None:
        self._base, self.__wrapped__ = base, method

    def __get__(self, actor: Any, kind: Any = None) -> Any:
        others = super(self._base, kind if actor is None else actor)
        return getattr(others, self.__wrapped__.__name__, self.__wrapped__.__get__(actor, kind))


def keywords_of(bases: Sequence[Any], given: Dict[str, Any]) -> Dict[str, Any]:
    """The keywords of a class statement that the `__init_subclass__` of one of these bases has as parameters."""
    names = {name for base in bases if base is not object and "__init_subclass__" in vars(base)
             for name in inspect.signature(base.__init_subclass__).parameters}
    return {name: value for name, value in given.items() if name in names and value is not None}
