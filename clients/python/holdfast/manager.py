"""The manager: where all shared objects come from."""
# mypy: disable-error-code="no-any-return"
import functools
import weakref
from typing import TYPE_CHECKING, Any, Callable, Dict, Iterable, Optional, Sequence, Tuple, Type, TypeVar, Union
from typing import List, Set, cast, overload

from ._operations import HostOperations
from .actor_names import Key, actor_at
from .actor_proxies import OwnActors, proxy_class
from .calls import guarded
from .comparisons import filling_of
from .errors import BadArguments, Denied, HoldfastError, RemoteTraceback, Unavailable
from .keys import given_key, key_for, key_of as key_of, trimmed  # programs know key_of from here
from .listeners import ListenerNotice
from .locks import WORKERS, acting_barrier
from .namesakes import actor_or_namesake, chosen_by, handler_or_namesake, run_or_namesake, share_or_namesake
from .objects import Objects
from .options import given as given_options, lifetime
from .outages import tell
from .pipelines import Pipeline
from .protocol import Address, Settings, addresses_of, prefix_of
from .proxies import Remote
from .proxy import HOST, Asked, Life, Proxy, adapted, classes, connected, move_guests, named, proxy_of, proxy_types
from .raised import as_remote_error
from .states import States
from .sync import Connection
from .times import Time, host_wait, in_seconds
from .together import Together
from .values import Reference

if TYPE_CHECKING:
    from .actors import Actor
    from .holds import Watched
    from .sharing import Share

A = TypeVar("A", bound="Actor")
M = TypeVar("M", bound="Manager")


class _Objects(Objects):
    """Objects whose proxies are for threads."""

    def _make(self, type: str, options: Dict[str, Any], fill: Optional[Tuple[Any, ...]] = None) -> Any:
        options = {**options, **self._lifetime}
        filling = None if fill is None else filling_of(type, fill, self._line.opener)
        made = HostOperations(self._line, HOST).create(type, self._name, options)
        at = Reference(made["type"], made["name"], made["incarnation"])
        if self._name is None:
            proxy = proxy_of(self._line, at, Life(self._line, at.name))
        else:
            proxy = named(self._line, at, Asked(type, options, filling, 0))
        if filling is not None and made["created"]:
            proxy._send(*filling)
        return proxy

    def _hosted(self, typeid: str, args: Tuple[Any, ...], named: Dict[str, Any]) -> Any:
        private = getattr(self._line.manager(), "_host", None)
        if private is not None:
            private.require_worker_for(typeid.removeprefix("worker:"))
        try:
            made = self._make(typeid, given_options(args=list(args) or None, named=named or None))
        except BadArguments as unknown:
            if args or named or self._name is not None:
                raise
            try:
                made = _found(self._line, typeid)
            except LookupError:
                raise unknown from None
        except Exception as error:
            if isinstance(error, HoldfastError) or not isinstance(error.__cause__, RemoteTraceback):
                raise
            raise as_remote_error(error) from error.__cause__
        self._line.has_hosted = True
        if typeid in getattr(self._line.registry, "_hidden", ()):
            _warn_of_hidden(typeid)
        return adapted(made, typeid)

    def _is_offered(self, typeid: str) -> bool:
        """Whether a worker has a class of this name."""
        try:
            return typeid in self._line.call(prefix_of(WORKERS), "offered", '"')["classes"]
        except (LookupError, Denied):  # no workers, at least for this user
            return False

    def _acting(self, parties: int, action: Callable[[], Any], timeout: Optional[float]) -> Any:
        if self._name is not None:
            raise TypeError("a barrier with an action has no name: it lives in a worker")
        return acting_barrier(self._line, parties, action, timeout)


@functools.lru_cache(maxsize=1_000)
def _warn_of_hidden(typeid: str) -> None:
    tell("%s() is called although it was registered with create_method=False. Remove that argument", typeid)


def check_standard_arguments(address: Any, authkey: Any, serializer: str) -> None:
    if serializer != "pickle":
        raise ValueError("a host has no serializer %r; leave 'serializer' out. Other languages need none to call its "
                         "objects" % (serializer,))
    if address is None and authkey is not None:
        tell("authkey is not used, because a private host has a key of its own, and serves only this program and its "
             "child processes. For other programs, run 'holdfast serve', and give its address")


def _found(line: Any, name: str) -> Proxy:
    made = HostOperations(line, HOST).find(name)
    return named(line, Reference(made["type"], made["name"], made["incarnation"]), Asked("", {}, None, 0))


class Named(_Objects):
    """Finds the object with a name, or makes it."""

    def __init__(self, line: Any, name: str, ttl: Optional[Time] = None, idle_ttl: Optional[Time] = None) -> None:
        self._line, self._name, self._lifetime = line, name, lifetime(ttl, idle_ttl)


def _workers_first(kind: type, typeid: str) -> Callable[..., Any]:
    """The method that makes an object of a worker's class if one offers it, and else of the host's type."""
    usual = getattr(kind, typeid, None)

    def make(self: Any, /, *args: Any, **named: Any) -> Any:
        if self._is_offered(typeid):
            return self._hosted("worker:" + typeid, args, named)
        if usual is None:
            return self._hosted(typeid, args, named)
        made = usual(self, *args, **named)
        if hasattr(type(made), "_making"):  # a proxy for asyncio
            return self._line.as_registered(made, typeid)
        return adapted(made, typeid) if type(made) in classes.values() else made
    return make


class Registry:
    """A manager class, and what was registered with it."""

    _office: Any = None  # the manager class of multiprocessing that has it
    _has_callables = False  # and so needs a worker
    _proxy_types: Dict[str, Any] = {}  # of all that it has registered; None if it was given none
    _hidden: Set[str] = set()  # the typeids that it has registered with create_method=False
    _named: Any  # the class of what named() returns
    _asks_workers = False  # whether it has registered the name of a type of the host, without a callable

    @classmethod
    def register(cls, typeid: str, callable: Optional[Callable[..., Any]] = None, proxytype: Any = None,
                 exposed: Optional[Sequence[str]] = None, method_to_typeid: Optional[Dict[str, str]] = None,
                 create_method: bool = True) -> None:
        """As BaseManager.register. A private host runs the callable in a process of this program. For other hosts, an
        attached worker has to offer it."""
        from multiprocessing.managers import SyncManager
        from . import registered  # noqa: F401 - it adds the adapter that gives proxies their registered types
        if "_office" not in vars(cls):
            cls._office = type(cls.__name__, (cls._office or SyncManager,), {})
        before = cls._office._registry.get(typeid)  # a client's declaration does not replace what a worker needs
        if callable is not None or before is None or before[0] is None and (proxytype or exposed or method_to_typeid):
            cls._office.register(typeid, callable, proxytype, exposed, method_to_typeid, create_method)
        cls._proxy_types = {**cls._proxy_types, typeid: proxytype}
        proxy_types[typeid] = proxytype or proxy_types.get(typeid)
        cls._hidden = cls._hidden - {typeid} if create_method else cls._hidden | {typeid}
        cls._has_callables |= callable is not None
        standard = vars(SyncManager)["_registry"].get(typeid, [None])[0]
        is_own_proxy = proxytype is not None and getattr(proxytype, "__module__", "") != SyncManager.__module__
        if callable is None or callable is standard and is_own_proxy:
            if create_method and (typeid in classes or hasattr(Objects, typeid)) and typeid != "Barrier":
                cls._asks_workers = True  # every worker offers Barrier, for those with an action
                cls._named = type("Named", (cls._named,), {typeid: _workers_first(cls._named, typeid)})
                setattr(cls, typeid, _workers_first(cls, typeid))
            elif create_method and (typeid in ("actor", "share") or typeid in vars(States)):
                # the program means a class or an object of its own
                setattr(cls, typeid, lambda self, /, *args, **named: self._hosted(typeid, args, named))
            return  # such a name is looked for when it is called
        if create_method and callable is not standard and (hasattr(cls, typeid) or typeid in classes):
            def make(self: Any, /, *args: Any, **named: Any) -> Any:
                return self._hosted("worker:" + typeid, args, named)

            setattr(cls, typeid, make)  # as in CPython, it replaces the standard type for this class of managers
            cls._named = type("Named", (cls._named,), {typeid: make})

    @classmethod
    def _registered(cls) -> Any:
        return cls._office


class Manager(Registry, States, _Objects):
    """A connection to a Holdfast host, for all threads of this process.

    Without an address it starts a host that ends with the program, as multiprocessing.Manager() does."""

    _named: Type[Named] = Named

    def __init__(self, address: Union[None, str, Address, Sequence[Union[str, Address]]] = None,
                 authkey: Union[None, bytes, str] = None, serializer: str = "pickle", ctx: Any = None, *,
                 user: Optional[str] = None, tls: Any = None, lease: Time = 10.0, patience: Time = 30.0,
                 instances: Optional[bool] = None, name: str = "", idle: Optional[Time] = None,
                 wait_for_host: Time = 0.0, shutdown_timeout: Optional[Time] = 5.0) -> None:
        """
        @param address: "host:7870", or several, of which one is used at a time
        @param authkey: the host's key; by default the variable HOLDFAST_AUTHKEY, else the file data/authkey
        @param ctx: starts a private host's workers
        @param user: a user of the host, whose key it is then
        @param tls: a holdfast.tls.TlsFiles or an ssl.SSLContext, if the host has a certificate
        @param lease: for how many seconds the host keeps locks and waiting calls after the connection broke
        @param patience: how many seconds calls wait while no host answers
        @param instances: whether instances of any class are unpickled, which runs code of that class: say True only
            if you trust everybody who has the host's key. By default only for a host that this program has started
        @param name: what the host shows to people; by default the program's file and its process id
        @param idle: a background thread tells the host at least this often that the program lives. If it stops or hangs
            for longer, it loses its locks and the calls of its actors after the lease. Not for programs with long calls
            of native code, which may stop all threads
        @param wait_for_host: for how many seconds to try the first connection again while no host answers. A wrong key
            or a TLS failure ends the wait
        @param shutdown_timeout: seconds for a private worker's finalizers
        """
        check_standard_arguments(address, authkey, serializer)
        wait = host_wait(wait_for_host)
        self._actors = OwnActors()
        self._actor_types: Set[str] = set()  # about which the host need not be asked again
        self._shares: List["Share"] = []
        self._host: Any = None
        if address is None:
            from .private import PrivateHost
            self._host = PrivateHost(ctx, in_seconds(shutdown_timeout))
            address, authkey = self._host.bridge, self._host.key
        given = key_for(addresses_of(address), given_key(authkey))
        settings = Settings(addresses_of(address), trimmed(given), user, tls, in_seconds(lease), in_seconds(patience),
                            self._host is not None if instances is None else instances, self._host is not None, name,
                            in_seconds(idle))
        self._line = connected(Connection, settings)
        try:
            try:
                self._line.open(wait)
            except Unavailable as error:
                if self._host is None and self._has_callables:  # it may be the server of a program for BaseManager
                    error.args = ("%s. A manager with an address only connects. Leave the address out for a private "
                                  "host, or run 'holdfast serve' and 'holdfast worker MODULE:%s'"
                                  % (error, type(self).__name__),)
                raise
            self._line.manager, self._line.registry = weakref.ref(self), type(self)
            if self._host is not None:
                self._line.itself = None  # the host ends with the last proxy
                self._host.end_with(self._line, self._actors)
                if self._has_callables:
                    self._host.work(None, type(self)._registered)
        except BaseException:
            self.shutdown()
            raise

    @property
    def address(self) -> Address:
        """The first address of the host."""
        self._line.spread.is_anywhere = True
        return self._line.settings.addresses[0]

    @property
    def host(self) -> HostOperations:
        """The operations of the host itself, such as list() and status()."""
        return HostOperations(self._line, HOST)

    def named(self, name: str, *, ttl: Optional[Time] = None, idle_ttl: Optional[Time] = None) -> Named:
        """Objects with this name: `m.named("jobs").Queue(maxsize=10)`. All clients of the host find them.

        @param ttl: a new object ends after so many seconds
        @param idle_ttl: a new object ends when nobody has used it for so many seconds. The next call makes it again
        """
        return self._named(self._line, name, ttl, idle_ttl)

    def find(self, name: str) -> Any:
        """The object with this name, of any type. Fails with NoSuchObject if there is none."""
        return adapted(_found(self._line, name))

    @chosen_by(share_or_namesake)
    def share(self, name: str, instance: Any, *, exposed: Optional[Sequence[str]] = None) -> "Share":
        """Lets all clients call an instance of this process by a name: `with m.share("bob", employee):`. Its methods
        run one at a time, on a background thread. Fails with WrongType if the name is taken.

        @param exposed: the names of the methods to share; by default all public methods
        """
        from .sharing import Share
        return Share(self._line, self._shares, name, instance, exposed)._wait()

    @overload
    def actor(self, type: Type[A], key: Key) -> A: ...

    @overload
    def actor(self, type: str, key: Key) -> Remote: ...

    @chosen_by(actor_or_namesake)
    def actor(self, type: Union[str, Type[A]], key: Key) -> Any:
        """The actor of this type and key: `m.actor("cart", "42").add("tea", 2)`. Its first call makes it. With a
        class in place of the type, type checkers know its methods. A private host runs the program's own classes."""
        at = actor_at(type, key)
        if start := self._actors.starter(self._line.settings, self._host is not None):
            start()
        return (Remote if isinstance(type, str) else proxy_class(Remote, cast(Any, type)))(self._line, at)

    @chosen_by(run_or_namesake)
    def run_actors(self, *classes: Type["Actor"], grace: Time = 30.0) -> None:
        """Makes this program a worker for these classes until shutdown(). Their methods run on background threads.

        @param grace: for how many seconds shutdown(), SIGTERM and the end of the program wait for calls and tasks
        """
        self._actors.drain_within(grace, self._line.settings)
        self._actors.run(self._line.settings, classes)

    def Pool(self, processes: Optional[int] = None, initializer: Optional[Callable[..., Any]] = None,
             initargs: Iterable[Any] = (), maxtasksperchild: Optional[int] = None) -> Any:
        """A pool whose tasks run in the workers that are attached to the host. A private host starts its own."""
        from .pool import Pool
        if self._host is not None:
            self._host.work(processes)  # which may fork: before the pool has threads
        return Pool(self._line, processes, initializer, initargs, maxtasksperchild)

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
        return Pipeline(self._line)

    def connect(self) -> None:
        """Does nothing: a manager is connected from the beginning."""

    def start(self, initializer: Optional[Callable[..., Any]] = None, initargs: Iterable[Any] = ()) -> None:
        """Gives a private host the classes that were registered after the manager was made. Their process runs the
        initializer first. Call it before you make objects of these classes."""
        if initializer is not None and not callable(initializer):
            raise TypeError("initializer must be a callable")
        if initializer is not None and self._host is None:
            raise ValueError("only a private host runs an initializer; call it in the module of the host's worker")
        if self._host is not None and self._has_callables:
            self._host.renew_objects(self._line, type(self)._registered,
                                     initializer and functools.partial(initializer, *initargs))

    def join(self, timeout: Optional[Time] = None) -> None:
        """Does nothing: shutdown() waits."""

    def shutdown(self) -> None:
        """Ends the session: the host releases what this program held. Ends a private host."""
        try:
            with self._line.leaving_to_others():  # the calls and tasks that finish may use this manager
                for share in self._shares[:]:
                    share.close()
                self._actors.close()
        finally:
            self._line.close()
        if self._host is not None:
            self._host.stop()
        else:
            move_guests(self._line)

    def __repr__(self) -> str:
        return "<%s at %s%s>" % (type(self).__name__, self._line.settings, ", closed" if self._line.closed else "")

    def __enter__(self: M) -> M:
        Manager.start(self)
        return self

    def __exit__(self, *error: Any) -> None:
        self.shutdown()
