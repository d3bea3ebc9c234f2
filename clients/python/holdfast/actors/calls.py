"""The arguments and the result of a method of an actor, on their way between its caller and its worker."""
import functools
import inspect
import pickle
from types import CoroutineType
from typing import Any, Callable, Dict, List, Optional, Sequence, Set, Tuple

from ..errors import Failed, error_of
from ..values import encoded
from .pickles import StandIn, hints_of, opened, own_error
from .rules import rules_of
from .values import PLAIN, Convert, converts, from_call, to_call

Arguments = Tuple[Sequence[Any], Dict[str, Any]]  # by position, and by name
# A call has its arguments either by position or by name. Under these names, one by name has those by position, and
# then the outcome of a request or a task.
ARGS, RESULT, ERROR = "*args", "*result", "*error"


class Mismatch(Exception):
    """The arguments of a call do not fit this version of the class. The method has not begun."""


class Method:
    """Converts by the annotations of one method, or of the function of a task."""

    def __init__(self, function: Callable[..., Any], name: str, has_self: bool = True,
                 has_forms_of_0_3: bool = False) -> None:
        """@param has_forms_of_0_3: then values pass as they are, except those of a continuation, which 0.3 lacked"""
        self.has_forms_of_0_3 = has_forms_of_0_3
        self.name, self._self = name, (None,) * has_self
        self.signature = inspect.signature(function)
        self._outermost = inspect.signature(function, follow_wrapped=False)  # a decorator may add arguments
        self._counts: Set[int] = set()  # of arguments by position that are known to fit
        hints = hints_of(function)
        self.result = hints.pop("return", Any)
        self._converts = any(map(converts, hints.values()))
        self._by_position: List[Any] = []
        self._by_name: Dict[str, Any] = {}
        self._more = self._more_named = Any
        for each in list(self.signature.parameters.values())[has_self:]:
            hint = hints.get(each.name, Any)
            if each.kind is each.VAR_POSITIONAL:
                self._more = hint
            elif each.kind is each.VAR_KEYWORD:
                self._more_named = hint
            if each.kind in (each.POSITIONAL_ONLY, each.POSITIONAL_OR_KEYWORD):
                self._by_position.append(hint)
            if each.kind in (each.POSITIONAL_OR_KEYWORD, each.KEYWORD_ONLY):
                self._by_name[each.name] = hint

    def require_fit(self, args: Sequence[Any], named: Dict[str, Any]) -> None:
        """@raises TypeError: as a call with these arguments would"""
        self._outermost.bind(*self._self, *args, **named)

    def hint_at(self, position: int) -> Any:
        """Any if a decorator may pass other arguments than it gets."""
        is_known = self._outermost.parameters.keys() == self.signature.parameters.keys()
        return (self._by_position[position:] or [self._more])[0] if is_known else Any

    def sent(self, args: Sequence[Any], named: Dict[str, Any], as_user: bool) -> Arguments:
        """The arguments as they travel. Workers of 0.3 would give data to the method as it is. So they stay instances
        where they can, and `received` does not depend on the names of their classes."""
        if not self._converts or self.has_forms_of_0_3:
            return args, named
        can_be_pickled = not as_user and _can_be_pickled((args, named))
        return self._each(args, named, functools.partial(to_call, can_be_pickled=can_be_pickled))

    def as_data(self, args: Sequence[Any], named: Dict[str, Any]) -> Arguments:
        """The arguments of a task or a continuation, as they are stored."""
        return self._each(args, named, to_call) if self._converts else (args, named)

    def received(self, args: Sequence[Any], named: Dict[str, Any]) -> Arguments:
        """The arguments as the method takes them. @raises Mismatch: only here"""
        is_converted = self._converts and (ARGS in named or not self.has_forms_of_0_3)
        try:
            if ARGS in named:
                args, named = _unpacked(dict(named))
            if named or len(args) not in self._counts:
                self.require_fit(args, named)
                if not named and len(args) <= len(self._by_position):
                    self._counts.add(len(args))
            if is_converted:
                args, named = self._each(args, named, from_call)
        except Exception as error:
            raise Mismatch("%s cannot take these arguments: %s. It did not run; pass what its signature says"
                           % (self.name, error if type(error) in (TypeError, ValueError) else repr(error))) from error
        unknown = (named or not PLAIN.issuperset(map(type, args))) and StandIn.within((args, named))
        if unknown:
            raise Mismatch("%s cannot take an instance of %s, because the worker cannot unpickle that class. It did "
                           "not run; name the class in the annotation, or pass plain data" % (self.name, unknown))
        return args, named

    def result_sent(self, result: Any, data_only: bool) -> Any:
        """A caller that opens instances gets them: it may lack the actor's class, and so the annotation."""
        if type(result) in PLAIN or self.has_forms_of_0_3 or not data_only and not converts(self.result):
            return result
        return to_call(result, self.result, not data_only and _can_be_pickled(result))

    def result_of(self, data: Any) -> Any:
        """The call has taken effect. So a result that does not fit this version of the class stays data."""
        try:
            return data if self.has_forms_of_0_3 else from_call(data, self.result)
        except Exception:
            return data

    def _each(self, args: Sequence[Any], named: Dict[str, Any], convert: Convert) -> Arguments:
        hints = self._by_position + [self._more] * len(args)
        return ([convert(each, hint) for each, hint in zip(args, hints)],
                {name: convert(each, self._by_name.get(name, self._more_named)) for name, each in named.items()})


@functools.lru_cache(maxsize=None)
def _method(kind: Any, name: str) -> Method:
    return Method(kind._methods[name], "%s.%s" % (kind.__name__, name),
                  has_forms_of_0_3=rules_of(kind).has_forms_of_0_3)


def method_of(kind: Any, name: str) -> Optional[Method]:
    """None if there is no class, or it has no such method."""
    return _method(kind, name) if kind is not None and name in kind._methods else None


def packed(args: Sequence[Any], named: Dict[str, Any]) -> Any:
    """In one value, for a method or task in Python."""
    return {**named, ARGS: list(args)} if args and named else dict(named) or list(args)


def _unpacked(named: Dict[str, Any]) -> Arguments:
    args = list(named.pop(ARGS))
    if RESULT in named:
        args.append(named.pop(RESULT))
    elif ERROR in named:
        args.append(error_in(named.pop(ERROR)))
    return args, named


def error_in(reply: Dict[str, Any]) -> BaseException:
    """The exception for what another object has answered."""
    error = error_of(reply["code"], reply["type"], reply["message"], (reply["message"],), "")
    vars(error).update({name: each for name, each in (reply.get("attributes") or {}).items()
                        if not hasattr(error, name)})
    return error


def _can_be_pickled(value: Any) -> bool:
    try:
        encoded((value,))
        return True
    except (pickle.PicklingError, AttributeError, TypeError):  # such as a class that a function has defined
        return False


class ProxyMethod(functools.partial):  # type: ignore[type-arg]
    """`through_proxy` with its first four arguments. A program may pass it to another process, as in `pool.map`."""

    def __reduce__(self) -> Any:
        return functools.partial, (self.args[3],)  # the plain call, because a connection cannot be pickled


def through_proxy(kind: Any, name: str, line: Any, call: Callable[..., Any], /, *args: Any, **named: Any) -> Any:
    """Makes the call of a proxy, for threads or for asyncio, with what the class says about it."""
    method = method_of(kind, name)
    if method is not None:
        args, named = method.sent(args, named, line.settings.user is not None)  # type: ignore[assignment]

    def shown(result: Any) -> Any:
        return result if method is None else method.result_of(result)

    def despite(error: Exception) -> Any:
        opener = line.session.opener
        if isinstance(error, Failed):
            raise own_error(kind, error, opener)
        data = getattr(error, "_unopened", None)
        if data is not None:
            result = shown(opened(functools.partial(opener.loads, data), (kind,), opener.instances))
            if not StandIn.within(result):
                return result
        raise error

    async def awaited(coroutine: Any) -> Any:
        try:
            return shown(await coroutine)
        except Exception as error:
            failure = error
        return despite(failure)

    try:
        result = call(*args, **named)
    except Exception as error:
        failure = error
    else:
        if isinstance(result, CoroutineType):
            return awaited(result)
        if not hasattr(type(result), "_shown"):
            return shown(result)
        result._shown = shown  # the answer of a pipeline
        return result
    return despite(failure)
