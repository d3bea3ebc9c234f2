"""Tells mypy that asyncio awaits each call of an actor, whether its method is async or not. No annotation can say so.

    [tool.mypy]
    plugins = ["holdfast.mypy_plugin"]
"""
import functools
import importlib
from typing import Any, Optional

# Not by import statements: a check of this package would then read all of mypy.
_plugin, _subtypes, _types = (importlib.import_module("mypy." + name) for name in ("plugin", "subtypes", "types"))
_ACTOR, _MANAGER, _PROXY = "holdfast.actors.Actor", "holdfast.aio.Manager", "holdfast.actor_proxies.ActorProxy"


class _Plugin(_plugin.Plugin):  # type: ignore[misc, name-defined]
    def get_method_hook(self, fullname: str) -> Any:
        name = fullname.rpartition(".")[2]
        return functools.partial(self._proxy, name == "ask") if name in ("actor", "ask") else None

    def get_attribute_hook(self, fullname: str) -> Any:
        owner, _, name = fullname.rpartition(".")
        return functools.partial(_method, name) if owner == _PROXY else None

    def _proxy(self, is_asking: bool, call: Any) -> Any:
        """The type of `m.actor(Cart, key)`, and in an async method that of `self.ask(Cart, key)`."""
        function, result = call.api.scope.stack[-1], call.default_return_type
        is_awaited = (_extends(call.type, _ACTOR) and getattr(function, "is_coroutine", False) if is_asking
                      else _extends(call.type, _MANAGER))
        if not is_awaited or not _extends(result, _ACTOR):
            return result
        return _types.Instance(self.lookup_fully_qualified(_PROXY).node, [result])


def _instance(kind: Any) -> Optional[Any]:
    kind = _types.get_proper_type(getattr(kind, "upper_bound", kind))
    return kind if isinstance(kind, _types.Instance) else None


def _extends(kind: Any, base: str) -> bool:
    instance = _instance(kind)
    return instance is not None and bool(instance.type.has_base(base))


def _method(name: str, access: Any) -> Any:
    actor = _instance(access.type.args[0])
    if actor is None:
        return access.default_attr_type
    owner = actor.type.get_containing_type_info(name)
    is_own = owner is not None and owner.fullname != _ACTOR and not name.startswith("_")
    method = _types.get_proper_type(_subtypes.find_member(name, actor, actor)) if is_own else None
    if isinstance(method, _types.Overloaded):
        return _types.Overloaded([_awaited(each, access.api) for each in method.items])
    if isinstance(method, _types.CallableType):
        return _awaited(method, access.api)
    if not isinstance(method, _types.AnyType):  # as after a decorator without types
        access.api.fail('The actor "%s" has no operation "%s"' % (actor.type.name, name), access.context)
    return access.default_attr_type


def _awaited(method: Any, api: Any) -> Any:
    if _extends(method.ret_type, "typing.Coroutine"):
        return method
    anything = _types.AnyType(_types.TypeOfAny.special_form)
    return method.copy_modified(
        ret_type=api.named_generic_type("typing.Coroutine", [anything, anything, method.ret_type]))


def plugin(version: str) -> Any:
    """What mypy calls."""
    return _Plugin
