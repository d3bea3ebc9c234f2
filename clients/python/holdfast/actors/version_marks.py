"""Reports the marks for versions that a class of actors has in places where they would have no effect."""
from typing import Any

from .._operations import ObjectOperations
from ..actor_names import SHARED_NAMES
from . import Actor
from .calls import renamed_methods
from .data.formerly import former_names, marks_in
from .data.hints import hints_of_class
from .data.values import attributes
from .entries import declared, has_downgrade


def check_marks(kind: Any) -> None:
    """@raises TypeError: for the first such mark"""
    ignored = [name for name, hint in hints_of_class(kind, with_marks=True).items()
               if name not in attributes(kind) and any(marks_in(hint))]
    for base in kind.__mro__:
        for name, member in vars(base).items():
            function = member.fget if type(member) is property else member.__func__ if type(member) in (
                classmethod, staticmethod) else member
            if name not in kind._methods and type(function) is type(check_marks) and former_names(function):
                ignored.append(name)
    if ignored:
        raise TypeError("Formerly would be ignored on '%s' of %s, which is neither an attribute of the state nor an "
                        "operation; remove the mark. Entries cannot be renamed" % (ignored[0], kind.__name__))
    for old, name in renamed_methods(kind).items():
        if old.startswith("_") or not old.isidentifier() or old not in SHARED_NAMES and hasattr(ObjectOperations, old):
            raise TypeError("%s.%s is marked Formerly(\"%s\"), but no operation can have had that name; correct it"
                            % (kind.__name__, name, old))
    for name, form in declared(kind).items():
        if form.upgrade and not form.downgrade and has_downgrade(kind):
            raise TypeError("%s: downgrade() cannot be used, because the entries '%s' have only an upgrade. Add "
                            "downgrade_with()" % (kind.__name__, name))
    if kind._version == 1:
        unused = ["the upgrade of the entries '%s'" % name for name, form in declared(kind).items() if form.upgrade]
        if next(base for base in kind.__mro__ if "upgrade" in vars(base)) is not Actor:
            unused.append("upgrade()")
        if has_downgrade(kind):
            unused.append("downgrade()")
        unused += ["the version of its base class %s" % base.__name__ for base in kind.__mro__
                   if issubclass(base, Actor) and base._version > 1 and not base._type]
        if unused:
            raise TypeError("%s: %s has no effect, because the class has version 1. Give it a higher version=, or "
                            "remove that" % (kind.__name__, unused[0]))
