"""Refuses the code of a program's proxy type where it cannot run. A method that only forwards its call works."""
import dis
import functools
import inspect
import types
from typing import Any, Callable, Dict, FrozenSet, List, NamedTuple, Optional, Tuple

IN_PIPELINE = "a pipeline calls the exposed methods directly. Make this call outside"
IN_BATCH = "a batch calls the exposed methods directly. Make this call outside"
WITH_ASYNCIO = ("its code would block the event loop. Use holdfast.Manager, or register the class without its proxy "
                "type and await the exposed methods")
OF_HOST = ("the object is the host's own %s. Attach a worker that offers this class, register it under another name, "
           "or register it with a proxy type of multiprocessing.managers")
_STANDARD = "multiprocessing.managers"
_HOOKS = ("__getattr__", "__setattr__", "__delattr__")
_NO_CALLS = frozenset((*dir(object), "__del__", "__deepcopy__", "__await__"))
_set_class = vars(object)["__class__"].__set__  # a proxy for asyncio hides this attribute


class _Refused(NamedTuple):
    """The parts of a proxy type that would be passed over."""

    proxytype: str
    why: str
    methods: FrozenSet[str]
    properties: FrozenSet[str]
    hooks: FrozenSet[str]
    unhooked: FrozenSet[str]  # the names for which its __getattr__ makes no difference
    reads_attributes: bool  # whether it takes all other names for attributes, as a NamespaceProxy does

    def error(self, name: str) -> TypeError:
        return TypeError("'%s' did not run: it needs code of the proxy type %s, but %s"
                         % (name, self.proxytype, self.why))


class _OnlyCalled:
    """A method whose name the proxy type would take for an attribute."""

    def __init__(self, method: Callable[..., Any], refuse: Callable[[], bool]) -> None:
        self._method, self._refuse = method, refuse

    def __call__(self, /, *args: Any, **named: Any) -> Any:
        return self._method(*args, **named)

    def __bool__(self) -> bool:
        return self._refuse()


def without_own_code(proxy: Any, proxytype: Any, why: str) -> Any:
    """Changes a new proxy so that it refuses what the proxy type would do in another way."""
    base: Any = type(proxy)
    refused = _refused(base, proxytype, why) if isinstance(proxytype, type) else None
    return proxy if refused is None else _changed(proxy, refused)


def _changed(proxy: Any, refused: _Refused) -> Any:
    base: Any = type(proxy)
    _set_class(proxy, _refusing(base, refused))
    return proxy


@functools.lru_cache(maxsize=1_000)
def _refused(base: Any, proxytype: Any, why: str) -> Optional[_Refused]:
    members: Dict[str, Any] = {}
    own: Dict[str, Any] = {}
    for kind in reversed(proxytype.__mro__[:-1]):
        if not kind.__module__.startswith("holdfast."):
            members.update(vars(kind))
            own = ({name: each for name, each in own.items() if name not in vars(kind)}
                   if kind.__module__ == _STANDARD else {**own, **vars(kind)})
    takes_any_name = base.__name__ == "Remote"
    offered = {name: each for name, each in members.items()
               if name[:1] != "_" or name[:2] == "__" and name not in (*_NO_CALLS, *_HOOKS) and hasattr(base, name)}
    methods = {name for name, each in offered.items() if inspect.isfunction(each)}
    forwarding = set() if "_callmethod" in own else {
        name for name in methods if name not in own or _only_forwards(own[name], name)}
    properties = {name for name in offered.keys() - methods
                  if name[:1] != "_" and (name in own or takes_any_name)}
    hooks = own.keys() & _HOOKS
    reads_attributes = takes_any_name and "__getattr__" in members.keys() - hooks
    if not (methods - forwarding or properties or hooks or reads_attributes):
        return None
    exposed = () if "__getattr__" in own or "_callmethod" in own else members.get("_exposed_", ())
    return _Refused(proxytype.__name__, why, frozenset(methods - forwarding), frozenset(properties), frozenset(hooks),
                    frozenset((*forwarding, *exposed)), reads_attributes)


def _only_forwards(method: Any, name: str) -> bool:
    """Whether its code is `self._callmethod(name, …)` with all its parameters in their order, and nothing else."""
    code: types.CodeType = method.__code__
    if code.co_names != ("_callmethod",) or method.__defaults__ or code.co_kwonlyargcount:
        return False
    steps: List[Tuple[str, Any]] = []
    for step in dis.get_instructions(code):
        if step.opname.startswith("LOAD_FAST"):
            steps += [("name", each) for each in (step.argval if type(step.argval) is tuple else [step.argval])]
        elif step.opname in ("LOAD_CONST", "LOAD_COMMON_CONSTANT"):
            steps += [("constant", step.argval)] * (step.argval != () or code.co_argcount > 1)
        elif step.opname not in ("RESUME", "NOP", "LOAD_ATTR"):
            steps.append((step.opname, step.arg if step.opname == "BUILD_TUPLE" else None))
    itself, *others = [("name", each) for each in code.co_varnames] or [("name", "")]
    call = [itself, ("constant", name), *others, *[("BUILD_TUPLE", len(others))] * (code.co_argcount > 1),
            ("CALL", None)]
    return steps[:-1] in (call, [*call, ("POP_TOP", None), ("constant", None)])


@functools.lru_cache(maxsize=1_000)
def _refusing(base: Any, refused: _Refused) -> Any:
    def refusal(name: str) -> Callable[..., Any]:
        def refuse(*args: Any, **named: Any) -> Any:
            raise refused.error(name)
        return refuse

    def hook(which: str) -> Callable[..., Any]:
        def hooked(proxy: Any, name: str, *value: Any) -> Any:
            if name[:1] != "_" and (which != "__getattr__" or name not in refused.unhooked):
                raise refused.error(name)
            if not hasattr(base, which):
                raise AttributeError(name)
            return getattr(base, which)(proxy, name, *value)
        return hooked

    def attribute(proxy: Any, name: str) -> Any:
        method = base.__getattr__(proxy, name)
        return method if name in refused.unhooked else _OnlyCalled(method, refusal(name))

    def reduce(proxy: Any) -> Tuple[Any, ...]:
        make, args, *more = base.__reduce__(proxy)
        return (_opened, (make, args, refused), *more)
    return type(base)(base.__name__, (base,), {
        "__slots__": (), "__module__": base.__module__, "__reduce__": reduce,
        **({"__getattr__": attribute} if refused.reads_attributes else {}),
        **{name: refusal(name) for name in refused.methods}, **{name: hook(name) for name in refused.hooks},
        **{name: property(refusal(name), refusal(name), refusal(name)) for name in refused.properties}})


def _opened(make: Callable[..., Any], args: Tuple[Any, ...], refused: _Refused) -> Any:
    return _changed(make(*args), refused)
