"""Runs one method of an actor: from a state and a call to a result and effects. Workers and the test kit share it."""
import inspect
import marshal
from typing import Any, Callable, Coroutine, Dict, List, NamedTuple, Optional, Sequence, Type

from .actor_names import actor_at
from .actor_state import restore, state_of
from .actors import Actor, Effects, Message
from .errors import TooLarge, error_of

REFUSED = "$refused"  # the method by which the host tells an actor of a refusal
# No such state has 1 MiB or less as JSON. The host checks that limit, but a far larger state would not reach it.
_MOST_BYTES = 4 << 20


class Unfit(Exception):
    """This class cannot run the call, and another version of it may. The text says what that needs."""


class Outcome(NamedTuple):
    """`effects` is None if the method has only read."""

    result: Any
    effects: Optional[Dict[str, Any]]
    messages: List[Message]


def described(kind: Type[Actor]) -> Dict[str, Any]:
    """The class as a host takes it. @raises TypeError: if it has no type, or its defaults cannot be stored"""
    actor_at(kind, "")
    _initial(kind)
    return {"doc": _summary(kind), "methods": {name: {"doc": _summary(method), "reads": only_reads(method)}
                                               for name, method in kind._methods.items()}}


def only_reads(method: Any) -> bool:
    return hasattr(method, "_holdfast_reads")


def error_in(reply: Dict[str, Any]) -> BaseException:
    """The exception for what another object has answered."""
    return error_of(reply["code"], reply["type"], reply["message"], (reply["message"],), "")


def run(kind: Type[Actor], turn: Dict[str, Any], args: Sequence[Any], named: Dict[str, Any],
        ask: Callable[[Message], Any], finish: Callable[[Coroutine[Any, Any, Any], Effects], Any]) -> Outcome:
    """Raises Unfit, or what the method raises. @param finish: runs an async method to its end"""
    method = turn["method"]
    if method == REFUSED:
        method, args = "refused", (Message(*args[:3]), error_in(args[3]))
    elif method not in kind._methods:
        raise Unfit("a class of %s with the method '%s'" % (kind._type, method))
    actor = (kind._factory or kind)()
    if type(actor) is not kind or "_effects" in vars(actor):
        raise TypeError("the factory of %s must return a new instance of that class each time" % kind.__name__)
    effects = actor._effects = Effects(turn, ask)
    try:
        before = load(actor, turn["version"], turn["state"])
        known = set(vars(actor))
        result = getattr(actor, method)(*args, **named)
        if inspect.iscoroutine(result):
            result = finish(result, effects)
    finally:
        actor._effects = None
    for name in vars(actor).keys() - known:
        if not name.startswith("_"):
            raise TypeError("the attribute '%s' of %s cannot be stored: it has no annotation. Declare it in the class, "
                            "or begin its name with _. The call had no effect" % (name, kind.__name__))
    state = _changed(actor, _initial(kind) if effects.deleted else before)
    cancelled = [name for name in turn["reminders"] if name not in effects.due]
    if state is None and not (effects.deleted or cancelled or effects.reminders or effects.messages):
        return Outcome(result, None, [])
    return Outcome(result, {"deleted": effects.deleted, "version": kind._version, "state": state,
                            "reminders": list(effects.reminders.values()), "cancelled": cancelled,
                            "to_actors": [to_actor for _, to_actor in effects.messages]},
                   [message for message, _ in effects.messages])


def load(actor: Actor, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
    """Gives the actor a stored state. @return the same in the form of its own version"""
    try:
        if version > actor._version:
            raise TypeError("this one has version %d" % actor._version)
        restore(actor, actor.upgrade(version, state) if 0 < version < actor._version else state)
        return state_of(actor)
    except Exception as error:  # whatever upgrade() does
        raise Unfit("a class of %s that can take its state of version %d (%s: %s)"
                    % (actor._type, version, type(error).__name__, error)) from error


def _initial(kind: Type[Actor]) -> Dict[str, Any]:
    blank = object.__new__(kind)
    restore(blank, {})
    return state_of(blank)


def _changed(actor: Actor, before: Dict[str, Any]) -> Optional[Dict[str, Any]]:
    state = state_of(actor)
    exact = _exact(state)
    if len(exact) > _MOST_BYTES:
        largest = max(state, key=lambda name: len(_exact(state[name])))
        raise TooLarge("the state of %s has more than 1 MiB, the limit, most of it in the attribute '%s'; keep less in "
                       "one actor. The call had no effect" % (type(actor).__name__, largest))
    return None if exact == _exact(before) else state


def _exact(data: Any) -> bytes:
    """To compare states: 1 and True are equal, but different states. This format ignores the identity of objects."""
    return marshal.dumps(data, 2)


def _summary(thing: Any) -> str:
    return inspect.cleandoc(thing.__doc__ or "").split("\n\n")[0]
