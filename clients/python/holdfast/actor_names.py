"""The name of an actor is TYPE/KEY. clients/contract/README.md has the rule."""
import re
from typing import Any, Dict, Union

from .values import Reference

Key = Union[str, int]
defined: Dict[str, Any] = {}  # the latest class of each type of actors that this program has defined
defined_tasks: Dict[str, Any] = {}  # likewise, by their names

# A fixed list and no categories of Unicode, because those grow: a key has the same name in every client and version.
_ESCAPED = re.compile(
    r"""[%*\\'"\x00-\x1F\x7F-\xA0\xAD\u0600-\u0605\u061C\u06DD\u070F\u0890\u0891\u08E2\u1680\u180E\u2000-\u200B"""
    r"\u200E\u200F\u2028-\u202F\u205F-\u206F\u3000\uFEFF\uFFF9-\uFFFB\U000110BD\U000110CD\U00013430-\U0001343F"
    r"\U0001BCA0-\U0001BCA3\U0001D173-\U0001D17A\U000E0001\U000E0020-\U000E007F]")


def is_actor_class(thing: Any) -> bool:
    """Without importing Actor. The proxy of a worker's object has every attribute, but is no class."""
    return isinstance(thing, type) and hasattr(thing, "use_factory")


def actor_at(type: Any, key: Key) -> Reference:
    """The reference to an actor. It has no incarnation, because it means the name. @param type: text, or a class"""
    if is_actor_class(type):
        if not type._type:
            raise TypeError('%s has no type; write class %s(holdfast.Actor, type="…")'
                            % ((type.__name__,) * 2))
        type = type._type
    if not isinstance(type, str) or not type or "/" in type:
        raise TypeError("the type of an actor is text without a slash, such as 'cart', not %r" % (type,))
    if isinstance(key, bool) or not isinstance(key, (str, int)):
        raise TypeError("the key of an actor is text or a whole number, not %s; pass str(key)" % key.__class__.__name__)
    text = key if isinstance(key, str) else "%d" % key
    return Reference(type, type + "/" + _ESCAPED.sub(_in_bytes, text), 0)


def actor_name(type: Any, key: Key) -> str:
    """The name of the actor with this key, as in the call of a schedule. It escapes some characters of the key."""
    return actor_at(type, key).name


def is_name(text: Any) -> bool:
    """Whether an object can have this name."""
    return (isinstance(text, str) and 0 < len(text.encode("utf-16-le", "replace")) // 2 <= 255 and text[0] != "~"
            and not _ESCAPED.search(text.replace("%", "")))


def class_at(name: str) -> Any:
    """The class that this program has for the actor of this name; None if it has none."""
    type, slash, _ = name.partition("/")
    return defined.get(type) if slash else None


SHARED_NAMES = ("cancel", "describe")  # every object has these operations, and a class may have its own
_MISTAKABLE = frozenset(("cancel", "batch", "drop", "expire_after", "facts", "never_expire", "put_back", "who"))


def for_method(proxy: Any, name: str) -> Any:
    """The proxy for a call of a class's method. If every object has an operation of this name, it tells the host that
    it means the method: `order.cancel(7)` does not cancel the call with the number 7."""
    if name not in _MISTAKABLE or hasattr(proxy, "_batch"):  # a batch has only operations of the type
        return proxy
    return proxy._with(_tail=proxy._tail + ',"overload":"*"')


def method_at(proxy: Any, name: str, call: Any) -> Any:
    """The method of a proxy, with the conversions of the actor's class. A proxy that was made with the name of the type
    gets data, unless its manager opens instances."""
    kind = proxy._kind
    if kind is None and defined and proxy._line.settings.instances:
        at = getattr(proxy, "_at", None)  # a proxy for asyncio may not have found its object yet
        kind = None if at is None or proxy_type(at) else class_at(at.name)
    return call if kind is None else kind._holdfast_method(name, proxy._line, call)


def proxy_type(at: Reference) -> str:
    """The type that decides the class of a proxy. Empty for an actor, whose type may be named as a built-in one is."""
    return "" if not at.incarnation and at.name.startswith(at.type + "/") else at.type


def _in_bytes(found: "re.Match[str]") -> str:
    return "".join("%%%02X" % byte for byte in found.group().encode())
