"""The proxies of registered classes. They are instances of the program's proxy type, or of an AutoProxy.

Such a class is written for `multiprocessing.managers`, and may use any part of BaseProxy. So all of that runs as it is,
over a serializer whose connections pass each request to a proxy of this package."""
import functools
import itertools
import keyword
import pickle
import re
import threading
from multiprocessing import managers
from typing import Any, Dict, List, Optional, Tuple

from ._operations import ObjectOperations
from .actor_names import for_method, proxy_type
from .bypassed import IN_PIPELINE, OF_HOST, without_own_code
from .errors import Denied, HoldfastError, NoSuchOperation
from .locks import WORKERS
from .protocol import prefix_of
from .proxies import Remote, _Method, description_of
from .proxy import FIELDS, Life, Proxy, adapters, can_be_pickled, proxy_types_of
from .values import encoded

standard: Any = managers  # its type stubs lack most of what is used here
SERIALIZER = "holdfast"
_OF_SERVER = ("__repr__", "__str__", "#GETVALUE")  # CPython's server has these methods for every object
_numbers = itertools.count(1)
Description = Dict[str, Any]


class _Thread(threading.local):
    def __init__(self) -> None:
        # The space tells it from the holder of a lock, which a signal handler cannot send over a spare connection.
        self.field = ', "holder":"thread:%d"' % next(_numbers)


_thread = _Thread()


class _Ident(str):
    """The id in a token. A connection gets only this with a request, so it knows how to call the object."""

    remote: Remote
    proxytype: Any
    described: Description
    operations: Dict[str, str]  # by the names of their methods

    def call(self, method: str, args: Any, named: Dict[str, Any]) -> Any:
        if method in _OF_SERVER and method not in self.operations:
            return self._ask_server(method)
        operation = self.operations.get(method, method)
        remote = for_method(self.remote, operation)
        if "in_worker" in self.described:
            remote = remote._with(_tail=remote._tail + _thread.field)
        try:
            result = _Method(remote, operation)(*args, **named)
        except NoSuchOperation as missing:
            raise NotExposed(*missing.args) from None
        except pickle.UnpicklingError as refusal:
            if method != "__iter__" or "_unopened" not in vars(refusal):
                raise
            return remote._line.session.opener.loads(vars(refusal)["_unopened"], functools.partial(_only_iter, refusal))
        if isinstance(result, RegisteredProxy) and result._id.described.get("returned_by") == [self, method]:
            child = result._id.remote
            child._life = Life(child._line, child._at.name)
        return result

    def _ask_server(self, method: str) -> Any:
        """These are not operations of the object, because they show all of its state. They need the right to invoke."""
        if "in_worker" in self.described:
            try:
                rest = '","args":' + encoded((self.described["in_worker"], method))
                return self.remote._line.call(prefix_of(WORKERS), "invoke", rest, self.remote._timeout)["result"]
            except (Denied, pickle.UnpicklingError, managers.RemoteError):
                if "copy" not in self.operations:
                    raise
        return self.remote._getvalue() if method == "#GETVALUE" else str(self.remote)


def _only_iter(refusal: Exception, module: str, name: str) -> Any:
    """The iterator of a set or a list is plain data. The real `iter` would also take a function, and call it."""
    def over(*items: Any) -> Any:
        if [type(each) for each in items] not in ([list], [tuple]):
            raise refusal
        return iter(items[0])
    if (module, name) != ("builtins", "iter"):
        raise refusal
    return over


class NotExposed(NoSuchOperation, managers.RemoteError):
    """The proxy type has called a method that is not exposed."""

    __str__ = NoSuchOperation.__str__


class _Requests:
    """What BaseProxy takes for its thread's connection."""

    def __init__(self, address: Any, authkey: Any = None) -> None:
        self._sent: List[Any] = []  # a signal handler may make a call between send and recv
        self.send = self._sent.append

    def recv(self) -> Tuple[str, Any]:
        ident, method, args, named = self._sent.pop()
        if ident is not None:
            return "#RETURN", ident.call(method, args, named)
        return "#RETURN", tuple(args[0].id.operations) if method == "get_methods" else None  # Life counts references

    def close(self) -> None:
        """The manager has the real connection."""


standard.listener_client[SERIALIZER] = None, _Requests


class RegisteredProxy(managers.BaseProxy, Proxy):
    """Comes between the program's proxy type and BaseProxy, and adds what all proxies of this package can do."""

    _id: Any

    def __getattr__(self, name: str) -> Any:
        ident = vars(self).get("_id")
        if ident is None or name[:1] == "_":
            raise AttributeError("%r object has no attribute %r" % (type(self).__name__, name))
        if name in ident.operations:
            return lambda *args, **named: ident.call(name, args, named)
        if ("in_worker" not in ident.described or name in vars(ObjectOperations)
                or _camel_case(name) in map(_camel_case, ident.operations.values())):
            return getattr(ident.remote, name)
        raise NoSuchOperation("%s has no exposed method '%s'; it has %s"
                              % (ident.remote._at.type, name, ", ".join(ident.operations) or "none"))

    def _with(self, **changes: Any) -> Any:
        ident = self._id
        remote = ident.remote._with(**changes)
        # The calls of a pipeline return answers, with which a proxy type cannot work. They must also stay in order.
        if hasattr(remote._line, "_unsent"):
            return without_own_code(remote, type(self).__bases__[0], IN_PIPELINE)
        return _made(remote, ident.proxytype, ident.described)

    def _holdfast_reference(self) -> Any:
        return self._id.remote._holdfast_reference()

    def __reduce__(self) -> Tuple[Any, ...]:
        ident = self._id
        return _opened, (ident.remote, ident.proxytype if can_be_pickled(ident.proxytype) else None, ident.described)

    __eq__, __hash__, __repr__ = Proxy.__eq__, Proxy.__hash__, Proxy.__repr__


Remote.register(RegisteredProxy)


def _camel_case(name: str) -> str:
    """The host takes add_item for addItem, and the reverse."""
    return re.sub("_(.)", lambda found: found[1].upper(), name)


def as_registered(proxy: Any, typeid: Optional[str] = None) -> Any:
    """The proxy that the program has declared for this object; the given one if it has declared nothing.

    @param typeid: by which the program has asked for it"""
    types, at = proxy_types_of(proxy._line), proxy._at
    typeid = (typeid or proxy_type(at)).removeprefix("worker:")
    proxytype = types.get(typeid)
    if type(proxy) is not Remote:
        return without_own_code(proxy, proxytype, OF_HOST % at.type)
    usual = standard.SyncManager._registry.get(typeid)
    if proxytype is None and (at.name[:1] != "~" or typeid not in types and usual is None):
        return proxy
    try:
        whole = description_of(proxy)
        described = {key: whole[key] for key in ("operations", "renamed", "in_worker", "returned_by") if key in whole}
    except HoldfastError:  # the call that has returned this proxy has run, so it must not fail
        described = {}
    if typeid not in types and described.get("returned_by"):
        proxytype = usual[3]
    return _made(proxy, proxytype, described) if proxytype or described and typeid in types else proxy


adapters.append(as_registered)


def _opened(remote: Remote, proxytype: Any, described: Description) -> Any:
    declared = proxy_types_of(remote._line).get(remote._at.type.removeprefix("worker:"))
    return _made(remote, proxytype or declared, described)


def _made(remote: Remote, proxytype: Any, described: Description) -> Any:
    ident, renamed = _Ident(remote._at.name), described.get("renamed", {})
    ident.remote, ident.proxytype, ident.described = remote, proxytype, described
    ident.operations = {renamed.get(each, each): each for each in described.get("operations", ())}
    token = standard.Token(remote._at.type.removeprefix("worker:"), SERIALIZER, ident)
    # AutoProxy puts these names into source code.
    exposed = tuple(each for each in ident.operations if each.isidentifier() and not keyword.iskeyword(each))
    if proxytype is None or proxytype is standard.AutoProxy:
        if "__next__" in exposed:  # it is its own iterator, and __iter__ would return a copy
            exposed = tuple(each for each in exposed if each != "__iter__")
        proxytype = standard.MakeProxyType("AutoProxy[%s]" % token.typeid, exposed)
    if isinstance(proxytype, type) and issubclass(proxytype, managers.BaseProxy):
        made = _blank(proxytype, remote)
        made.__init__(token, SERIALIZER, manager=None, authkey=b"", exposed=exposed)
    else:
        plain = proxytype(token, SERIALIZER, manager=None, authkey=b"", exposed=exposed)
        if not isinstance(plain, managers.BaseProxy):
            return plain
        made = _blank(type(plain), remote)
        vars(made).update(vars(plain))
    vars(made)["_manager"] = remote._line.manager()
    return made


def _blank(proxytype: Any, remote: Remote) -> Any:
    made = object.__new__(_joined(proxytype))
    for name in FIELDS:
        vars(Proxy)[name].__set__(made, getattr(remote, name))
    return made


def _attribute(proxy: Any, name: str, of_proxytype: Any) -> Any:
    """A proxy type's own __getattr__ must hide neither the methods nor the operations that every object has."""
    is_method = name[:1] != "_" and name in getattr(vars(proxy).get("_id"), "operations", ())
    if not (is_method and of_proxytype is standard.NamespaceProxy.__getattr__):  # it would give the method of a copy
        try:
            return of_proxytype(proxy, name)
        except AttributeError:
            if not is_method and name not in vars(ObjectOperations):
                raise
    return RegisteredProxy.__getattr__(proxy, name)


@functools.lru_cache(maxsize=1_000)
def _joined(proxytype: Any) -> Any:
    members = {"__module__": proxytype.__module__}
    if hasattr(proxytype, "__next__") and not hasattr(proxytype, "__iter__"):
        members["__iter__"] = Remote.__iter__
    if hasattr(proxytype, "__getattr__"):
        members["__getattr__"] = lambda proxy, name: _attribute(proxy, name, proxytype.__getattr__)
    own = () if proxytype is managers.BaseProxy else (proxytype,)
    return type(proxytype)(proxytype.__name__, (*own, RegisteredProxy), members)
