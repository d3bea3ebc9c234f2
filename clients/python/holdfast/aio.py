"""Shared objects for asyncio: everything that `holdfast.Manager` has, with `await`.

    async with holdfast.aio.Manager("host:7870", authkey=key) as m:
        jobs = m.named("jobs").Queue(maxsize=10)
        await jobs.put({"id": 1})

A task that is cancelled cancels its call on the host. If the call had taken effect already, that is undone: the item of
a queue goes back, a lock is released."""
import asyncio
from typing import TYPE_CHECKING, Any, Callable, Dict, Iterable, List, Optional, Sequence, Tuple, Type, TypeVar, Union
from typing import Coroutine, Set, cast, overload

from ._aio_objects import Objects
from ._aio_operations import HostOperations
from .actor_names import Key, actor_at, proxy_type
from .actor_proxies import ActorProxy as ActorProxy, OwnActors, proxy_class
from .aio_connection import Connection
from .aio_holds import Held
from .aio_namesakes import actor_or_namesake, run_or_namesake, share_or_namesake
from .aio_pipelines import Answer, Pipeline
from .aio_proxies import Namespace, Remote, classes
from .aio_proxy import Found, Proxy, pinned
from .aio_sharing import Share
from .aio_states import States
from .calls import batch, guarded, idempotent, watch, within
from .comparisons import filling_of
from .errors import Denied, HoldfastError
from .keys import given_key, key_for, trimmed
from .listeners import ListenerNotice
from .locks import WORKERS
from .manager import Registry, check_standard_arguments
from .namesakes import chosen_by, handler_or_namesake
from .options import given as given_options, lifetime
from .protocol import Address, Settings, addresses_of, prefix_of
from .proxy import HOST, Asked, Life
from .times import Time, host_wait, in_seconds
from .together import Together
from .values import Reference

if TYPE_CHECKING:
    from .actors import Actor
    from .aio_pool import Pool
    from .holds import Watched

A = TypeVar("A", bound="Actor")
T = TypeVar("T")
M = TypeVar("M", bound="Manager")

MOST_UNMADE = 10_000  # a program may ask for any number of objects that it never uses


class _Objects(Objects):
    """Objects whose proxies are for asyncio."""

    def _make(self, type: str, options: Dict[str, Any], fill: Optional[Tuple[Any, ...]] = None) -> Any:
        line, name = self._line, self._name
        options = {**options, **self._lifetime}
        filling = None if fill is None else filling_of(type, fill, line.session.opener)
        making: List["asyncio.Future[Found]"] = []

        async def make() -> Found:
            if not making:  # of several first calls, one makes the object
                making.append(asyncio.ensure_future(create()))
            try:
                return await asyncio.shield(making[0])
            except HoldfastError:
                making.clear()  # the next call tries again
                raise

        async def create() -> Found:
            made = await HostOperations(line, HOST).create(type, name, options)
            at = Reference(made["type"], made["name"], made["incarnation"])
            if filling is not None and made["created"]:
                await Proxy(line, at)._send(*filling)
            if name is None:
                return at, Life(line, at.name), None
            line.unmade.pop(name, None)
            if "ttl_ms" in options:
                line.session.replacements.expires(name)  # for the other proxies of the name
            return at, None, Asked(type, options, filling, line.session.begun)

        if name is not None:
            line.unmade.pop(name, None)
            line.unmade[name] = make
            if len(line.unmade) > MOST_UNMADE:
                del line.unmade[next(iter(line.unmade))]
        return classes.get(type, classes[""])(line, None, make)

    def _hosted(self, typeid: str, args: Tuple[Any, ...], named: Dict[str, Any]) -> Any:
        made = self._make(typeid, given_options(args=list(args) or None, named=named or None))
        return self._line.as_registered(made, typeid)

    def _is_offered(self, typeid: str) -> bool:
        """Whether a worker had a class of this name when the manager connected: a proxy is made without waiting."""
        return typeid in self._line.offered

    def _acting(self, parties: int, action: Any, timeout: Optional[float]) -> Any:
        raise TypeError("a barrier for asyncio has no action; let the party for which wait() returns 0 run it")


class Named(_Objects):
    """Finds the object with a name, or makes it."""

    def __init__(self, line: Any, name: str, ttl: Optional[Time] = None, idle_ttl: Optional[Time] = None) -> None:
        self._line, self._name, self._lifetime = line, name, lifetime(ttl, idle_ttl)


class Manager(Registry, States, _Objects):
    """A connection to a Holdfast host, for the event loop that enters it. The arguments are those of
    `holdfast.Manager`."""

    _named: Type[Named] = Named

    def __init__(self, address: Union[None, str, Address, Sequence[Union[str, Address]]] = None,
                 authkey: Union[None, bytes, str] = None, serializer: str = "pickle", ctx: Any = None, *,
                 user: Optional[str] = None, tls: Any = None, lease: Time = 10.0, patience: Time = 30.0,
                 instances: Optional[bool] = None, name: str = "", idle: Optional[Time] = None,
                 wait_for_host: Time = 0.0, shutdown_timeout: Optional[Time] = 5.0) -> None:
        check_standard_arguments(address, authkey, serializer)
        self._for_private = ctx, in_seconds(shutdown_timeout)
        self._host_wait = host_wait(wait_for_host)
        self._actors = OwnActors()
        self._actor_types: Set[str] = set()  # about which the host need not be asked again
        self._shares: List[Any] = []
        self._host: Any = None  # a private one
        settings = Settings((), b"", user, tls, in_seconds(lease), in_seconds(patience), bool(instances),
                            address is None, name, in_seconds(idle))
        if address is None:
            settings = settings._replace(instances=instances is not False)
        else:
            key = trimmed(key_for(addresses_of(address), given_key(authkey)))
            settings = settings._replace(addresses=addresses_of(address), key=key)
        self._line = Connection(settings)

    @property
    def address(self) -> Address:
        """The first address of the host."""
        self._line.spread.is_anywhere = True
        return self._line.settings.addresses[0]  # type: ignore[no-any-return]

    @property
    def host(self) -> HostOperations:
        """The operations of the host itself, such as list() and status()."""
        return HostOperations(self._line, HOST)

    def named(self, name: str, *, ttl: Optional[Time] = None, idle_ttl: Optional[Time] = None) -> Named:
        """Objects with this name. All clients of the host find them.

        @param ttl: a new object ends after so many seconds
        @param idle_ttl: a new object ends when nobody has used it for so many seconds. The next call makes it again
        """
        return self._named(self._line, name, ttl, idle_ttl)

    async def find(self, name: str) -> Any:
        """The object with this name, of any type. Fails with NoSuchObject if there is none."""
        made = await self.host.find(name)
        at = Reference(made["type"], made["name"], made["incarnation"])
        proxy = self._line.as_registered(classes.get(proxy_type(at), classes[""])(self._line, None), proxy_type(at))
        proxy._found((at, None, Asked("", {}, None, self._line.session.begun)))
        return proxy

    @chosen_by(share_or_namesake)
    def share(self, name: str, instance: Any, *, exposed: Optional[Sequence[str]] = None) -> Share:
        """Lets all clients call an instance of this process by a name: `async with m.share("bob", employee):`. Its
        methods run one at a time, on this event loop. Fails with WrongType if the name is taken.

        @param exposed: the names of the methods to share; by default all public methods
        """
        return Share(self, name, instance, exposed)

    @overload
    def actor(self, type: Type[A], key: Key) -> A: ...

    @overload
    def actor(self, type: str, key: Key) -> Remote: ...

    @chosen_by(actor_or_namesake)
    def actor(self, type: Union[str, Type[A]], key: Key) -> Any:
        """The actor of this type and key: `await m.actor("cart", "42").add("tea", 2)`. Its first call makes it."""
        at, kind = actor_at(type, key), Remote if isinstance(type, str) else proxy_class(Remote, cast(Any, type))
        start: Any = self._actors.starter(self._line.settings, self._host is not None)

        async def offered() -> Found:
            await asyncio.to_thread(start)
            return at, None, None
        proxy = kind(self._line, at)
        proxy._making = None if start is None else offered
        return proxy

    @chosen_by(run_or_namesake)
    async def run_actors(self, *classes: Type["Actor"], grace: Time = 30.0) -> None:
        """Makes this program a worker for these classes until shutdown(). Their methods run on background threads.

        @param grace: for how many seconds shutdown(), SIGTERM and the end of the program wait for calls and tasks
        """
        self._actors.drain_within(grace, self._line.settings)
        await asyncio.to_thread(self._actors.run, self._line.settings, classes)

    def Pool(self, processes: Optional[int] = None, initializer: Optional[Callable[..., Any]] = None,
             initargs: Iterable[Any] = (), maxtasksperchild: Optional[int] = None) -> "Pool":
        """A pool whose tasks run in the workers that are attached to the host. A private host starts its own."""
        from .aio_pool import Pool
        return Pool(self._line, self._host, processes, initializer, initargs, maxtasksperchild)

    def batch(self, guard: Optional["Watched"] = None) -> Together:
        """Runs calls of several objects together, all or none; see Together. `guard` is a lock that the program holds:
        if it has lost the lock, the batch fails with StaleToken."""
        return Together(self.host if guard is None else guarded(self.host, guard))

    @chosen_by(handler_or_namesake)
    def on_listener_notice(self, handler: Callable[[ListenerNotice], Any]) -> None:
        """Sets the function that hears when a listener that you have passed to an object has missed events, or has
        ended. It runs as that listener does. Without one, the client logs a warning."""
        if not callable(handler):
            raise TypeError("on_listener_notice needs a function, such as lambda notice: …")
        self._line.listeners.on_notice = handler

    def pipeline(self) -> Pipeline:
        """Sends many calls without waiting for each answer; see Pipeline."""
        return Pipeline()

    async def connect(self: M) -> M:
        """Connects, as `async with` does. After shutdown() a manager can be connected again, also in another loop."""
        if self._line.closed:
            self._line = Connection(self._line.settings)
        self._line.proxy_types = dict(self._proxy_types)
        if self._line.settings.private:
            from . import aio_private, private
            self._host = await aio_private.on_thread(lambda: private.PrivateHost(*self._for_private))
            self._line.at(addresses_of(self._host.bridge), self._host.key)
            self._host.end_with(self._line, self._actors)
        try:
            await self._line.open(self._host_wait)
            if self._host is not None and self._has_callables:
                await aio_private.work(self._host, None, type(self)._registered)
            if self._asks_workers:
                self._line.offered = await self._offered()
        except BaseException:
            await self.shutdown()
            raise
        return self

    start = connect

    async def _offered(self) -> Tuple[str, ...]:
        try:
            return tuple((await self._line.call(prefix_of(WORKERS), "offered", '"'))["classes"])
        except (LookupError, Denied):
            return ()  # no workers, at least for this user

    async def join(self, timeout: Optional[Time] = None) -> None:
        """Does nothing: shutdown() waits."""

    async def shutdown(self) -> None:
        """Ends the session: the host releases what this program held."""
        for share in self._shares[:]:
            await asyncio.to_thread(share.close)
        if self._actors.are_running():
            await asyncio.to_thread(self._actors.close)
            self._actors.close()  # only the main thread can give SIGTERM its default action back
        await self._line.close()
        if self._host is not None:
            host, self._host = self._host, None
            from .aio_private import on_thread
            await on_thread(host.stop)

    def __repr__(self) -> str:
        state = ", closed" if self._line.closed else "" if self._line.loop is not None else ", not connected"
        return "<aio.%s at %s%s>" % (type(self).__name__, self._line.settings or "a host of its own", state)

    async def __aenter__(self: M) -> M:
        return await self.connect()

    async def __aexit__(self, *error: Any) -> None:
        await self.shutdown()


@overload
async def returned(call: Coroutine[Any, Any, T]) -> T: ...


@overload
async def returned(call: T) -> T: ...


async def returned(call: Any) -> Any:
    """Awaits the call of an actor's method. It tells a type checker that this is right for one that is not async."""
    return await call


def operations_of(namespace: Namespace) -> Namespace:
    """The namespace itself: its methods are its operations here."""
    return namespace


__all__ = ["Answer", "Held", "Manager", "Proxy", "batch", "guarded", "idempotent", "operations_of", "pinned", "watch",
           "within"]


def __dir__() -> List[str]:
    return __all__
