"""The same as `namesakes`, for asyncio. A proxy is made without waiting, so the choice falls when it is used."""
import inspect
from typing import Any, AsyncIterator, Generator, Optional, Tuple

from .actor_names import is_actor_class
from .aio_proxies import Remote
from .aio_proxy import Found, Proxy
from .calls import within
from .errors import Denied, HoldfastError
from .namesakes import ASKING_S, NO_ACTOR, Args, Method, Named, actor_meant, has_code, is_for_share, is_missing
from .proxy import MOST_MADE
from .values import Reference


def actor_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    try:
        actor = method(manager, *args, **named)
    except TypeError as wrong:
        if any(map(is_actor_class, args)):
            raise
        return _namesake_or(wrong, manager._hosted(method.__name__, args, named))
    at = None if actor._making else actor._at
    if type(actor) is not Remote or at is not None and at.type in manager._actor_types:
        return actor
    either = _Either(actor._line, at, actor._making)
    either._doubt = manager, manager._hosted(method.__name__, args, named)
    return either


def run_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    if any(map(is_actor_class, args)):
        return method(manager, *args, **named)
    own = manager._hosted(method.__name__, args, named)
    if not args and not named:  # a list of classes may be empty, and then the program expects a coroutine
        return _made(own)
    return _namesake_or(TypeError("run_actors takes classes that extend holdfast.Actor; pass only these"), own)


def share_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    own = manager._hosted(method.__name__, args, named)
    if not is_for_share(method, args, named):
        return _namesake_or(TypeError("share takes a name and an instance, as in share('bob', employee)"), own)
    share = method(manager, *args, **named)
    share._namesake = own
    return share


def states_or_namesake(manager: Any, method: Method, args: Args, named: Named) -> Any:
    if has_code(args, named):
        return method(manager, *args, **named)
    own = manager._hosted(method.__name__, args, named)
    either = _StatesOrNamesake(own._line, None, own._making)
    either._doubt = manager, method, args, named
    return either


async def _made(own: Proxy) -> Optional[Proxy]:
    """None if there is no such class."""
    try:
        return await own
    except HoldfastError as refusal:
        if is_missing(refusal):
            return None
        raise


def _namesake_or(wrong: TypeError, own: Proxy) -> Remote:
    """The proxy of that object, which raises `wrong` if there is no such class."""
    async def make() -> Found:
        if await _made(own) is None:
            raise wrong
        return own._at, own._life, own._asked
    return Remote(own._line, None, make)


async def _is_meant(own: Proxy, manager: Any, at: Reference) -> bool:
    """Whether the host knows no such actor, and has made the other object."""
    if at.type in manager._actor_types:
        return False
    is_actor = is_denied = False
    try:
        is_actor = not (await within(manager.host, ASKING_S).find(at.name))["incarnation"]
    except NO_ACTOR as refusal:
        is_denied = isinstance(refusal, Denied)
    except HoldfastError:
        return False
    is_made = not is_actor and await _made(own) is not None
    if is_actor or is_denied and not is_made:
        manager._actor_types.add(at.type)
    return is_made


class _Either(Remote):
    """Means an actor. If it is awaited or called, and the host has no actors of that type, it turns to the namesake."""

    __slots__ = ("_doubt",)
    _doubt: Tuple[Any, Proxy]  # the manager, and the object of the namesake. Copies in a batch or pipeline have none

    def __await__(self) -> Generator[Any, Any, "_Either"]:
        yield from super().__await__()
        yield from self._turned().__await__()
        return self

    async def _run(self, op: str, rest: str, args: Tuple[Any, ...] = (), tries: int = MOST_MADE,
                   is_step: bool = False) -> Any:
        is_for_actor = self._making is not None or not self._at.incarnation
        try:
            return await super()._run(op, rest, args, tries, is_step)
        except NO_ACTOR:
            if not is_for_actor or self._making is not None or not await self._turned():
                raise
        return await super()._run(op, rest, args, tries, is_step)

    async def _turned(self) -> bool:
        if not hasattr(self, "_doubt"):
            return False
        manager, own = self._doubt
        if own._making is not None and not await _is_meant(own, manager, self._at):
            return False
        self._found((own._at, own._life, own._asked))
        return True

    def _with(self, **changes: Any) -> "_Either":
        other = super()._with(**changes)
        if hasattr(self, "_doubt"):
            other._doubt = self._doubt
        return other


class _StatesOrNamesake(Remote):
    """A call of one of its methods means the namesake, and a loop means states. If it is awaited, the host decides."""

    __slots__ = ("_doubt", "_states")
    _doubt: Tuple[Any, Method, Args, Named]
    _states: AsyncIterator[Any]

    def __await__(self) -> Generator[Any, Any, Any]:
        return self._either().__await__() if hasattr(self, "_doubt") else super().__await__()

    async def _either(self) -> Any:
        manager, method, args, named = self._doubt
        at, own = actor_meant(method, args, named), Remote(self._line, None, self._making)
        if self._making is None:
            return self
        if await _made(own) is not None if at is None else await _is_meant(own, manager, at):
            self._found((own._at, own._life, own._asked))
            return self
        if inspect.isasyncgenfunction(method):
            raise TypeError("m.%s() is not awaited; use it in 'async for'" % method.__name__)
        return await method(manager, *args, **named)

    def __aiter__(self) -> AsyncIterator[Any]:
        if not hasattr(self, "_states"):
            manager, method, args, named = self._doubt
            self._states = method(manager, *args, **named).__aiter__()
        return self._states

    def __anext__(self) -> Any:
        return self.__aiter__().__anext__()

    def __getattr__(self, name: str) -> Any:
        is_of_loop = name == "aclose" and hasattr(self, "_states")
        return getattr(self._states, name) if is_of_loop else super().__getattr__(name)
