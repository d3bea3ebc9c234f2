"""Sorted maps that belong to one actor, and how a class declares them."""
import inspect
import re
import typing
from typing import (Any, Callable, Dict, ItemsView, Iterator, KeysView, MutableMapping, NoReturn, Optional, Tuple,
                    TypeVar, ValuesView, cast, overload)

from ...errors import BadArguments
from ..data.hints import hints_of_class
from ..data.values import cached, is_entries
from .entry_drafts import EntryEffects
from .entry_forms import EntryForm
from .entry_pages import Range

K = TypeVar("K")
V = TypeVar("V")
MOST_NAMES = 100
_KEYS, _VALUES, _ITEMS = "keys", "values", "items"


class Entries(MutableMapping[K, V]):
    """A sorted mapping of one actor, for data that is too large for its state: `posts: holdfast.Entries[int, Post]`.
    Keys are `str` or `int`. It lives on the host's disk. A call reads only the entries that it asks for, and writes
    only those that it changes. It also has `get`, `pop`, `setdefault` and `update`, as a dict does."""

    __slots__ = ("_call", "_name")
    _holdfast_is_entries = True
    _call: EntryEffects
    _name: str

    def __init__(self) -> None:
        raise TypeError("entries have no constructor; declare them in the class of an actor, without a default: "
                        "posts: holdfast.Entries[int, Post]")

    @staticmethod
    def upgrade_with(convert: Callable[[int, Any], Any]) -> Any:
        """Converts the values of earlier versions of the class, each time that one is read:
        `posts: Entries[int, Post] = Entries.upgrade_with(convert)`. The function gets that version and plain data."""
        if not callable(convert):
            raise TypeError("upgrade_with takes a function of a version and a value, not %r" % (convert,))
        return _Attribute("", convert)

    @staticmethod
    def downgrade_with(convert: Callable[[int, Any], Any]) -> Any:
        """Converts values to an earlier version for `holdfast migrate --to`, as the classmethod downgrade() converts
        the state: `Entries.upgrade_with(up).downgrade_with(down)`. The function gets that version and plain data."""
        return _Attribute("").downgrade_with(convert)

    def __getitem__(self, key: K) -> V:
        draft = self._call.to_read(self._name)
        value: Optional[V] = draft.get(draft.key(key))
        if value is None:
            raise KeyError(key)
        return value

    def __setitem__(self, key: K, value: V) -> None:
        draft = self._call.to_change(self._name)
        key = draft.key(key)
        draft.write(key, value, draft.form.data(key, value))

    def __delitem__(self, key: K) -> None:
        draft = self._call.to_change(self._name)
        if key not in self:
            raise KeyError(key)
        draft.write(draft.key(key), None, None)

    def __contains__(self, key: object) -> bool:
        draft = self._call.to_read(self._name)
        return draft.has(draft.key(key))

    def __len__(self) -> int:
        return self._call.to_read(self._name).size()

    def __iter__(self) -> Iterator[K]:
        return _Scan(self, _KEYS)

    def __reversed__(self) -> Iterator[K]:
        return _Scan(self, _KEYS, reverse=True)

    def __repr__(self) -> str:
        return "<the entries %s>" % (self._call.forms[self._name],)

    def __reduce__(self) -> NoReturn:
        raise TypeError("the entries %s cannot leave their method, nor can a view or an iterator of them; make a "
                        "list() or dict() of what you need" % (self._call.forms[self._name],))

    def clear(self) -> None:
        """Removes all entries. That takes no longer for a million than for one."""
        self._call.clear(self._name)

    def popitem(self) -> Tuple[K, V]:
        """Removes and returns the entry with the highest key."""
        for key in self.keys(reverse=True, limit=1):
            return key, self.pop(key)
        raise KeyError("the entries '%s' are empty" % self._name)

    @overload
    def items(self) -> "_Items[K, V]": ...

    @overload
    def items(self, *, start: Optional[K] = None, after: Optional[K] = None, through: Optional[K] = None,
              before: Optional[K] = None, prefix: Optional[str] = None, reverse: bool = False,
              limit: Optional[int] = None) -> Iterator[Tuple[K, V]]: ...

    def items(self, **bounds: Any) -> Any:
        """In the order of the keys, read page by page. `start` and `through` include their key, and `after` and
        `before` do not. It also takes `prefix`, `reverse` and `limit`. With any of these, it returns an iterator."""
        return _Scan(self, _ITEMS, **bounds) if bounds else _Items(self)

    @overload
    def keys(self) -> "_Keys[K]": ...

    @overload
    def keys(self, *, start: Optional[K] = None, after: Optional[K] = None, through: Optional[K] = None,
             before: Optional[K] = None, prefix: Optional[str] = None, reverse: bool = False,
             limit: Optional[int] = None) -> Iterator[K]: ...

    def keys(self, **bounds: Any) -> Any:
        """As items(), but only the keys."""
        return _Scan(self, _KEYS, **bounds) if bounds else _Keys(self)

    @overload
    def values(self) -> "_Values[V]": ...

    @overload
    def values(self, *, start: Optional[K] = None, after: Optional[K] = None, through: Optional[K] = None,
               before: Optional[K] = None, prefix: Optional[str] = None, reverse: bool = False,
               limit: Optional[int] = None) -> Iterator[V]: ...

    def values(self, **bounds: Any) -> Any:
        """As items(), but only the values."""
        return _Scan(self, _VALUES, **bounds) if bounds else _Values(self)


class _Scan(Iterator[Any]):
    """Not a generator, so that it checks its arguments at once, and can say why it is no result."""

    def __init__(self, entries: Entries[Any, Any], part: str, *, start: Any = None, after: Any = None,
                 through: Any = None, before: Any = None, prefix: Optional[str] = None, reverse: bool = False,
                 limit: Optional[int] = None) -> None:
        self._entries, self._part, self._left = entries, part, limit
        self._has_begun = False
        with entries._call as call:
            draft = self._draft = call.drafts[entries._name]
        if limit is not None and (type(limit) is not int or limit < 0):
            raise BadArguments("limit is a whole number from 0, or None for all entries; not %r" % (limit,))
        if prefix is not None and draft.form.keys is not str:
            raise TypeError("the keys of the entries %s are numbers, so they have no prefix; use start and before"
                            % (draft.form,))
        bounds = [None if each is None else draft.key(each) for each in (start, after, through, before, prefix)]
        self._found = draft.scan(Range._make([*bounds, bool(reverse)]), limit)

    def __next__(self) -> Any:
        was_cleared = self._entries._call.to_read(self._entries._name) is not self._draft
        if was_cleared and not self._has_begun:
            raise RuntimeError("the entries %s were cleared before this range was read; make a list() of it first"
                               % (self._draft.form,))
        self._has_begun = True
        if was_cleared or self._left == 0:
            raise StopIteration
        key, stored = next(self._found)
        if self._left is not None:
            self._left -= 1
        if self._part == _KEYS:
            return key
        value = self._draft.get(key, stored)
        return value if self._part == _VALUES else (key, value)

    def __bool__(self) -> NoReturn:
        raise TypeError("a range of the entries %s does not know whether it is empty; make a list() of it, with limit=1"
                        % (self._draft.form,))

    def __reduce__(self) -> NoReturn:
        self._entries.__reduce__()


class _Keys(KeysView[K]):
    _mapping: Entries[K, Any]

    def __reversed__(self) -> Iterator[K]:
        return reversed(self._mapping)


class _Values(ValuesView[V]):
    _mapping: Entries[Any, V]

    def __iter__(self) -> Iterator[V]:
        return _Scan(self._mapping, _VALUES)

    def __reversed__(self) -> Iterator[V]:
        return _Scan(self._mapping, _VALUES, reverse=True)


class _Items(ItemsView[K, V]):
    _mapping: Entries[K, V]

    def __iter__(self) -> Iterator[Tuple[K, V]]:
        return _Scan(self._mapping, _ITEMS)

    def __reversed__(self) -> Iterator[Tuple[K, V]]:
        return _Scan(self._mapping, _ITEMS, reverse=True)


class _Attribute:
    """Stands in the class for the entries of one name."""

    def __init__(self, name: str, upgrade: Optional[Callable[[int, Any], Any]] = None,
                 downgrade: Optional[Callable[[int, Any], Any]] = None) -> None:
        self._name, self.upgrade, self.downgrade = name, upgrade, downgrade

    def upgrade_with(self, convert: Callable[[int, Any], Any]) -> Any:
        return _Attribute("", Entries.upgrade_with(convert).upgrade, self.downgrade)

    def downgrade_with(self, convert: Callable[[int, Any], Any]) -> Any:
        if not callable(convert):
            raise TypeError("downgrade_with takes a function of a version and a value, not %r" % (convert,))
        return _Attribute("", self.upgrade, convert)

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name

    def __get__(self, actor: Any, owner: Optional[type] = None) -> Any:
        if actor is None:
            return self
        if "_holdfast_entries" not in vars(actor):
            raise RuntimeError("only a method of %s can use its entries '%s', while its call runs; neither __init__ "
                               "nor a copy of the state has them" % (type(actor).__name__, self._name))
        made = object.__new__(Entries)
        made._call, made._name = actor._holdfast_entries, self._name
        return made

    def __set__(self, actor: Any, value: Any) -> None:
        if value is not self:  # which the __init__ of a dataclass takes for a default
            self.__delete__(actor)

    def __delete__(self, actor: Any) -> NoReturn:
        raise TypeError("the entries '%s' of %s cannot be replaced; use clear() and update()"
                        % (self._name, type(actor).__name__))


class _DataclassFields(Dict[str, Any]):
    """The fields of a dataclass with entries. A copy of the state has no entries, so asdict() must not ask for them."""

    def __get__(self, actor: Any, owner: type) -> Dict[str, Any]:
        if actor is None or "_holdfast_entries" in vars(actor):
            return self
        return {name: field for name, field in self.items() if name not in declared(owner)}


@cached
def declared(kind: Any) -> Dict[str, EntryForm]:
    """The entries of a class of actors, by name. It gets their attributes only now, because annotations may name
    classes that come later. @raises TypeError: if one is declared wrongly"""
    forms = {name: _form(kind, name, hint) for name, hint in hints_of_class(kind).items() if _mentions(hint)}
    if len(forms) > MOST_NAMES:
        raise TypeError("%s declares entries of more than %d names; put the name into the keys"
                        % (kind.__name__, MOST_NAMES))
    for name in dir(kind):
        if name not in forms and isinstance(inspect.getattr_static(kind, name, None), _Attribute):
            raise TypeError("'%s' of %s needs an annotation such as holdfast.Entries[int, Post], or else a default of "
                            "its own" % (name, kind.__name__))
    for name, form in forms.items():
        setattr(kind, name, _Attribute(name, form.upgrade, form.downgrade))
    if forms.keys() & getattr(kind, "__dataclass_fields__", {}):
        kind.__dataclass_fields__ = _DataclassFields(kind.__dataclass_fields__)
    return forms


def _mentions(hint: Any) -> bool:
    return is_entries(hint) or any(map(_mentions, typing.get_args(hint)))


def _form(kind: Any, name: str, hint: Any) -> EntryForm:
    def refusal(why: str) -> TypeError:
        return TypeError("the entries '%s' of %s %s" % (name, kind.__name__, why))

    keys, values = typing.get_args(hint) if is_entries(hint) and typing.get_args(hint) else (None, None)
    while hasattr(keys, "__supertype__"):  # a NewType
        keys = cast(Any, keys).__supertype__
    if keys not in (str, int) or _mentions(values):
        raise refusal("need the annotation holdfast.Entries[K, V], with nothing around it. K is str or int, and V has "
                      "no entries")
    if not re.fullmatch(r"[^\W_]\w{0,99}", name):
        raise refusal("need a name of up to 100 letters, digits and underscores, a letter first")
    owner = next((base for base in kind.__mro__ if name in vars(base)), object)
    member = vars(owner).get(name)
    if name in kind._methods or "_holdfast_method" in vars(owner):
        raise refusal("have the name of a method; rename them")
    field = getattr(kind, "__dataclass_fields__", {}).get(name)
    if field and field.init and not isinstance(field.default, _Attribute) and kind._factory is None:
        raise refusal("are no argument of a dataclass; declare them with = field(init=False)")
    # The default of a base class does not count if that has the name in its state.
    if not isinstance(member, _Attribute) and is_entries(hints_of_class(owner).get(name)):
        raise refusal("cannot have a default: they begin empty. Remove it")
    own = member if isinstance(member, _Attribute) else _Attribute(name)
    if own.downgrade and (kind._version == 1 or not has_downgrade(kind)):
        raise refusal("have a downgrade that never runs; give the class a higher version= and the classmethod "
                      "downgrade()")
    return EntryForm(name, kind.__name__, kind._version, cast(type, keys), values, own.upgrade, own.downgrade)


def has_downgrade(kind: Any) -> bool:
    """A plain method of that name is an operation, as it may be in a class of subscriptions."""
    return isinstance(inspect.getattr_static(kind, "downgrade", None), (classmethod, staticmethod))
