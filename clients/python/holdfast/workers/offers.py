"""Finds what a module or a manager class offers."""
# mypy: ignore-errors
import functools
import importlib
import inspect
import pkgutil
import sys
from multiprocessing import managers

from .pools import Pool
from .proxies import proxy_types


def summary(thing):
    return (inspect.getdoc(thing) or "").split("\n\n")[0]


def described(type_):
    methods = {name: {"doc": summary(getattr(type_, name)), "reads": False} for name in managers.public_methods(type_)}
    return {"doc": summary(type_), "methods": methods}


def of_module(module):
    """The classes, as a registry, and the functions that the module itself defines."""
    own = {name: thing for name, thing in vars(module).items()
           if not name.startswith("_") and getattr(thing, "__module__", None) == module.__name__}
    actor = getattr(sys.modules.get("holdfast.actors"), "Actor", ())
    classes = {name: thing for name, thing in own.items()
               if inspect.isclass(thing) and not issubclass(thing, (BaseException, managers.BaseManager, actor))}
    registry = {name: (type_, managers.public_methods(type_), None, managers.AutoProxy)
                for name, type_ in classes.items()}
    return (registry, {name: described(type_) for name, type_ in classes.items()},
            {name: thing for name, thing in own.items() if inspect.isfunction(thing)})


def of_manager(type_):
    """What a manager class has registered beside the types that every SyncManager has."""
    if not issubclass(type_, managers.BaseManager):  # a holdfast.Manager, which has such a class for this
        type_ = type_._registered() or managers.SyncManager
    return of_registry(type_._registry)


def of_registry(registry):
    registry = {typeid: entry for typeid, entry in registry.items()
                if managers.SyncManager._registry.get(typeid) != entry}
    return registry, {typeid: {"doc": summary(entry[0]), "methods": {}} for typeid, entry in registry.items()
                      if entry[0] is not None}


def code_of(host, spec):
    """The registry of what is offered, its classes, those whose objects have a thread, and the functions."""
    module, _, manager = spec.partition(":")
    module = importlib.import_module(module)
    if manager:
        registry, classes = of_manager(getattr(module, manager))
        return with_pool(host, registry), classes, (), {}
    registry, classes, functions = of_module(module)
    return with_pool(host, registry), classes, set(classes), functions


def without_offers(spec: str) -> str:
    """What to tell of code that has no actors, classes or functions. It may be meant only for the tasks of pools."""
    name, _, manager = spec.partition(":")
    inside = [each.name for each in pkgutil.iter_modules(getattr(sys.modules[name], "__path__", []), name + ".")
              if not each.name.rpartition(".")[2].startswith("_")]
    if manager:
        step = "Register your classes with %s.register() when the module is imported" % manager
    elif inside:
        step = ("Name the module that defines them, or import the modules of your actors in the __init__.py of the "
                "package. It has %s" % ", ".join(inside[:5] + ["more"] * (len(inside) > 5)))
    else:
        step = "Name the module that defines them: what a module only imports, or names with _ first, is not offered"
    return "'%s' offers no actors, classes or functions, so this worker runs only the tasks of pools. %s" % (spec, step)


def with_pool(host, registry):
    """Also what every worker has: the types of multiprocessing that run functions."""
    standard = dict(managers.SyncManager._registry)
    standard["Pool"] = (functools.partial(Pool, host),) + tuple(standard["Pool"][1:])
    proxy_types.update({typeid: entry[3] for typeid, entry in registry.items() if entry[3]})
    return dict(standard, **registry)
