"""What one call reads and changes of its actor's entries. Nothing is stored before the method has succeeded."""
import bisect
import heapq
import marshal
import threading
from typing import Any, Dict, Iterator, List, NamedTuple, Optional, Set, Tuple

from ...errors import TooLarge, Unavailable
from ..data.reading import Reader
from .entry_forms import EntryForm, is_immutable
from .entry_pages import Fetch, Pages, Range, Stored

MOST_CHANGES, MOST_BYTES = 100_000, 8 << 20  # of one call
MOST_WATCHED_BYTES = 16 << 20  # of the values that it has read, and could change in place
_AROUND_WATCHED = 32


class _Change(NamedTuple):
    data: Any  # None if the entry is removed
    weight: int
    tick: int  # since when the draft has had a value for the key
    is_back: bool  # whether it was removed until then


class Draft:
    """The entries of one name as the call sees them: its own changes above those that are stored. The lock is never
    held during a read, so a change does not wait for the host."""

    def __init__(self, call: "EntryEffects", form: EntryForm, stored: Dict[str, Any], is_cleared: bool = False) -> None:
        """@param stored: as a turn describes them; empty if there are none"""
        self._call, self.form, self.is_cleared = call, form, is_cleared
        self.pages = Pages(form.name, stored.get("size", 0), call.fetch, stored.get("ahead", ()))
        self._has_other_keys = bool(stored) and stored["text_keys"] != (form.keys is str)
        self.changes: Dict[Any, _Change] = {}
        self.bytes = 0  # of the changes
        self._put: List[Any] = []  # the keys of those that have a value, sorted
        self._replaced = 0  # changes of stored entries
        self._unknown: Set[Any] = set()  # changes that may be among those, but are not counted yet
        self._held: Dict[Any, Tuple[Any, Optional[bytes]]] = {}  # values, and if they can change, what they were
        self._tick = 0

    def key(self, given: Any) -> Any:
        self._require_keys()
        return self.form.key(given)

    def _require_keys(self) -> None:
        if self._has_other_keys:
            self._call.unfit = Unavailable("the stored keys of the entries %s are not of the type %s; declare them as "
                                           "they are, or clear them first" % (self.form, self.form.keys.__name__))
            raise self._call.unfit

    def write(self, key: Any, value: Any, data: Any) -> None:
        """@param data: of the value; None to remove the entry"""
        weight = self.form.weigh(key, data)
        if data is not None:
            self.form.require_readable(key, data, self._call.reader.kind)
        with self._call:
            before = self.changes.get(key)
            more_bytes = weight - (before.weight if before else 0)
            self._call.require_room(self.form, before is None, more_bytes)
            had = before is not None and before.data is not None
            if had and data is None:
                del self._put[bisect.bisect_left(self._put, key)]
            elif not had and data is not None:
                bisect.insort(self._put, key)
            if before is None and self.pages.size:
                self._unknown.add(key)
            self._tick += 1
            self.bytes += more_bytes
            self.changes[key] = (before._replace(data=data, weight=weight) if before and had
                                 else _Change(data, weight, self._tick, before is not None))
            self._held[key] = value, None if is_immutable(value) else _exact(data)

    def has(self, key: Any) -> bool:
        change = self.changes.get(key)
        return change.data is not None if change else self.pages.get(key) is not None

    def get(self, key: Any, stored: Optional[Stored] = None) -> Any:
        """None if there is no such entry. @param stored: if it has been read already"""
        if key in self._held:
            return self._held[key][0]
        stored = stored or self.pages.get(key)
        try:
            value, data = self.form.value(stored, self._call.reader) if stored else (None, None)
        except Unavailable as unfit:
            self._call.unfit = unfit
            raise
        if data is None:
            return value
        was = _exact(data)
        with self._call:
            return self._held.setdefault(key, (value, was))[0] if self._call.may_watch(self.form, was) else value

    def size(self) -> int:
        while True:
            with self._call:
                if not self._unknown:
                    return self.pages.size - self._replaced + len(self._put)
                unknown = list(self._unknown)
            found = self.pages.among(unknown)
            with self._call:
                self._replaced += sum(is_stored for key, is_stored in found.items() if key in self._unknown)
                self._unknown -= found.keys()

    def scan(self, wanted: Range, limit: Optional[int]) -> Iterator[Tuple[Any, Optional[Stored]]]:
        """The keys that are there when it begins, unless they are removed before their turn."""
        self._require_keys()
        began, changes = self._tick, self.changes
        own = ((key, None) for key in wanted.of(self._put) if changes[key].tick <= began)
        stored = ((each["key"], each) for each in self.pages.scan(wanted, limit, _Before(changes, began)))
        latest = None
        for key, found in heapq.merge(own, stored, key=_key_of, reverse=wanted.reverse):
            change = changes.get(key)
            if key != latest and not (change and (change.data is None or change.is_back and change.tick > began)):
                latest = key
                yield key, found

    def settle(self) -> Optional[Dict[str, Any]]:
        """The changes as a host takes them, with those that were made in place. None if there are none."""
        for key, (value, was) in list(self._held.items()):
            if was is not None and _exact(data := self.form.data(key, value)) != was:
                self.write(key, value, data)
        put = [[key, self.changes[key].data] for key in self._put]
        removed = sorted(self.changes.keys() - self._put) if self.pages.size and len(put) < len(self.changes) else []
        return {"name": self.form.name, "cleared": self.is_cleared, "put": put, "removed": removed} if (
            put or removed or self.is_cleared) else None


class _Before(NamedTuple):
    """Has the keys that were changed up to a tick."""

    changes: Dict[Any, _Change]
    tick: int

    def __contains__(self, key: Any) -> bool:
        return key in self.changes and self.changes[key].tick <= self.tick


def _key_of(pair: Tuple[Any, Any]) -> Any:
    return pair[0]


def _exact(data: Any) -> bytes:
    """In which 1 and True differ."""
    return marshal.dumps(data, 2)


class EntryEffects:
    """The drafts of one call. Change them inside `with`, because the method may have threads."""

    def __init__(self, forms: Dict[str, EntryForm], stored: Dict[str, Dict[str, Any]], fetch: Fetch, reader: Reader,
                 refusal: Optional[str] = None) -> None:
        """@param stored: as a turn has them; @param refusal: why nothing may be changed"""
        self.forms, self.fetch, self.reader, self.refusal = forms, fetch, reader, refusal
        self.unfit: Optional[Unavailable] = None  # why this version of the class could not read an entry
        self.loop_thread: Optional[int] = None  # that runs the method, if it is async
        self.drafts = {name: Draft(self, form, stored.get(name, {})) for name, form in forms.items()}
        self._lock = threading.RLock()
        self._watched_bytes = 0
        self._has_ended = False

    def __enter__(self) -> "EntryEffects":
        self._lock.acquire()
        if self._has_ended:
            self._lock.release()
            raise RuntimeError("the call that these entries belong to has ended; use them before the method returns, "
                               "and get them from self in each call")
        return self

    def __exit__(self, *error: Any) -> None:
        self._lock.release()

    def to_read(self, name: str) -> Draft:
        """It refuses the loop also if the answer is known. Else such code would work until there are entries."""
        if threading.get_ident() == self.loop_thread:
            raise RuntimeError("reading the entries '%s' would block the event loop of all async methods; write await "
                               "asyncio.to_thread(self.%s.get, key), or make the method a plain def" % (name, name))
        with self:
            return self.drafts[name]

    def to_change(self, name: str) -> Draft:
        with self:
            if self.refusal is not None:
                raise TypeError("the entries %s cannot be changed: %s" % (self.drafts[name].form, self.refusal))
            return self.drafts[name]

    def clear(self, name: str) -> None:
        with self:
            draft = self.to_change(name)
            self.drafts[name] = Draft(self, draft.form, {}, draft.is_cleared or draft.pages.size > 0)

    def delete(self) -> None:
        """The actor has deleted itself."""
        with self:
            self.drafts = {name: Draft(self, draft.form, {}) for name, draft in self.drafts.items()}

    def require_room(self, form: EntryForm, more: int, more_bytes: int) -> None:
        for each in self.drafts.values():
            more += len(each.changes)
            more_bytes += each.bytes
        if more > MOST_CHANGES or more_bytes > MOST_BYTES:
            raise TooLarge("one call of %s changes at most %d entries of %d bytes together; send the actor a message, "
                           "and change the rest there" % (form.owner, MOST_CHANGES, MOST_BYTES))

    def may_watch(self, form: EntryForm, was: bytes) -> bool:
        self._watched_bytes += _AROUND_WATCHED + len(was)
        if self._watched_bytes > MOST_WATCHED_BYTES and self.refusal is None:
            raise TooLarge("a method of %s has read more than %d bytes of entries that it could change in place; mark "
                           "it @holdfast.reads, or read the rest in a later call" % (form.owner, MOST_WATCHED_BYTES))
        return self._watched_bytes <= MOST_WATCHED_BYTES

    def end(self, has_succeeded: bool) -> List[Dict[str, Any]]:
        """@return the changes, as a host takes them"""
        with self._lock:
            try:
                return [*filter(None, map(Draft.settle, self.drafts.values()))] if has_succeeded else []
            finally:
                self._has_ended = True
                self.drafts = {}  # they refer to this, and only the garbage collector frees a cycle
