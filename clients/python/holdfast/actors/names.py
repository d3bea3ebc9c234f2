"""Keeps the names that `Actor` has gained since version 0.3 from hiding those of a program's other base classes."""
from typing import Any, Callable, Dict, Sequence

from .data.hints import signature_of
from .data.rules import rules_of


class Yielding:
    """A method that gives way to a member of the same name in a later base class, also in a call through super()."""

    def __init__(self, base: Any, method: Callable[..., Any]) -> None:
        self._base, self.__wrapped__ = base, method

    def __get__(self, actor: Any, kind: Any = None) -> Any:
        others = super(self._base, kind if actor is None else actor)
        name, ours = self.__wrapped__.__name__, self.__wrapped__.__get__(actor, kind)
        found = getattr(others, name, ours)
        # A program of 0.4 may mean ours although its __getattr__ answers every name, so this can only warn.
        if found is ours and hasattr(type(actor), "__getattr__") and not rules_of(actor.__class__).is_strict:
            rules_of(actor.__class__).warn(
                "self.%s is Actor.%s, so __getattr__ is not asked for it. Define it in the class if you mean your own"
                % (name, name), if_strict="this warning ends")
        return found


def keywords_of(bases: Sequence[Any], given: Dict[str, Any]) -> Dict[str, Any]:
    """The keywords of a class statement that the `__init_subclass__` of one of these bases has as parameters."""
    hooks = [base.__init_subclass__ for base in bases if base is not object and "__init_subclass__" in vars(base)]
    names = {name for hook in hooks for name in signature_of(hook).parameters}
    # A base that takes such a common name out of its **keywords has got it in every release, and must keep it.
    names |= {name for name in ("indexes", "refusals", "unchanged_fields") for hook in hooks
              if hasattr(hook, "__code__") and name in hook.__code__.co_consts}
    return {name: value for name, value in given.items() if name in names and value is not None}
