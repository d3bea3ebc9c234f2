"""Programs call the classes of workers as methods of a manager, so each new method of it could hide one.

Such a method leaves to its namesake the calls that make no sense for itself. So `actor`, `run_actors` and the methods
for states keep a call that has an actor class, that fits them and names an actor type of the host, or that passes a
function to a method for states. If the host does not say within 2 s whether a name is an actor type, it counts as one.
`share` goes to a worker that offers that name, and after `Manager.register("actor")`, so does every `m.actor()`."""
import functools
import inspect
from typing import Any, Callable, Dict, Optional, Tuple, TypeVar, cast

from .actor_names import actor_at, is_actor_class
from .calls import within
from .errors import BadArguments, Denied, HoldfastError, NoSuchObject
from .proxies import Remote
from .questions import is_question
from .values import Reference

F = TypeVar("F", bound=Callable[..., Any])
Method = Callable[..., Any]
Args = Tuple[Any, ...]
Named = Dict[str, Any]

ASKING_S = 2.0  # while the host is away, a program still gets the proxy of an actor
NO_ACTOR = NoSuchObject, BadArguments, Denied  # what the host may say about a name that is none


def chosen_by(choose: Callable[[Any, Method, Args, Named], Any]) -> Callable[[F], F]:
    """The method keeps its signature for people and type checkers, but `choose` gets each call."""
    def decorate(method: F) -> F:
        @functools.wraps(method)
        def call(self: Any, /, *args: Any, **named: Any) -> Any:
            return choose(self, method, args, named)
        return cast(F, call)
    return decorate


def is_missing(refusal: HoldfastError) -> bool:
    """Whether `create` has failed because there is no such class, at least for this user."""
    return isinstance(refusal, Denied) or isinstance(refusal, BadArguments) and bool(refusal._about)


def actor_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    try:
        actor = method(manager, *args, **named)
    except TypeError:
        own = None if any(map(is_actor_class, args)) else _namesake(manager, method, args, named)
        if own is None:
            raise
        return own
    if type(actor) is not Remote:  # its type was given as a class
        return actor
    own = _instead_of(actor._at, manager, lambda: _namesake(manager, method, args, named))
    return actor if own is None else own


def run_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    own = None if any(map(is_actor_class, args)) else _namesake(manager, method, args, named)
    return method(manager, *args, **named) if own is None else own


def handler_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    is_own = len(args) + len(named) == 1 and callable(args[0] if args else named.get("handler"))
    own = None if is_own else _namesake(manager, method, args, named)
    return method(manager, *args, **named) if own is None else own


def share_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    is_own = is_for_share(method, args, named) and not manager._is_offered("share")
    own = None if is_own else _namesake(manager, method, args, named)
    return method(manager, *args, **named) if own is None else own


def is_for_share(method: Method, args: Args, named: Named) -> bool:
    try:
        return isinstance(inspect.signature(method).bind(None, *args, **named).arguments["name"], str)
    except TypeError:
        return False


def states_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    own = None
    if not has_code(args, named):
        at = actor_meant(method, args, named)
        make = functools.partial(_namesake, manager, method, args, named)
        own = make() if at is None else _instead_of(at, manager, make)
    return method(manager, *args, **named) if own is None else own


def has_code(args: Args, named: Named) -> bool:
    """Whether the arguments have a class of actors, a function after a type and a key, or a question for an actor."""
    return is_question(*args[:2]) or any(map(is_actor_class, (*args, *named.values()))) or any(
        map(inspect.isroutine, (*args[2:3], named.get("condition"), named.get("change"))))


def actor_meant(method: Method, args: Args, named: Named) -> Optional[Reference]:
    """An actor of the type that a method for states is called with; None if the arguments are not for that method."""
    try:
        given = inspect.signature(method).bind(None, *args, **named).arguments
        return actor_at(given["type"], given.get("key", 0))
    except TypeError:
        return None


def _instead_of(at: Reference, manager: Any, make: Callable[[], Any]) -> Any:
    """What `make` returns, if the host knows no such actor; else None."""
    if at.type in manager._actor_types:
        return None
    is_actor = is_denied = False
    try:
        is_actor = not within(manager.host, ASKING_S).find(at.name)["incarnation"]
    except NO_ACTOR as refusal:
        is_denied = isinstance(refusal, Denied)
    except HoldfastError:
        return None
    own = None if is_actor else make()
    if is_actor or is_denied and own is None:  # a user who may only call actors is not refused again and again
        manager._actor_types.add(at.type)
    return own


def _namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    """A new object of the class that is named as the method is; None if there is no such class."""
    try:
        return manager._hosted(method.__name__, args, named)
    except HoldfastError as refusal:
        if is_missing(refusal):
            return None
        raise
