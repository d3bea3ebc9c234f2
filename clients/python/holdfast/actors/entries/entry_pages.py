"""Reads the stored entries of one name, page by page. They do not change while a method of their actor runs."""
import bisect
import pickle
from typing import Any, Callable, Container, Dict, Iterable, Iterator, List, NamedTuple, Optional

Fetch = Callable[[Dict[str, Any]], Dict[str, Any]]  # takes a range, and gives a page, as in the workers' protocol
Stored = Dict[str, Any]  # key, version and value
FIRST_PAGE, LONGEST_PAGE = 16, 1_000
MOST_CACHED_BYTES = 8 << 20
_AROUND_CACHED = 64


class Range(NamedTuple):
    """The keys within all the bounds that are not None."""

    start: Any = None
    after: Any = None
    through: Any = None
    before: Any = None
    prefix: Optional[str] = None
    reverse: bool = False

    def beyond(self, key: Any) -> "Range":
        """What comes after this key, in the direction of the range."""
        if self.reverse:
            return self._replace(before=key if self.before is None else min(key, self.before))
        return self._replace(after=key if self.after is None else max(key, self.after))

    def first_in(self, keys: List[Any]) -> Any:
        """@param keys: sorted; @return None if the range has none of them"""
        low, high = 0, len(keys)
        for bound, find in ((self.start, bisect.bisect_left), (self.prefix, bisect.bisect_left),
                            (self.after, bisect.bisect_right)):
            low = low if bound is None else max(low, find(keys, bound))
        stem = (self.prefix or "").rstrip("\U0010ffff")
        above_prefix = stem[:-1] + chr(ord(stem[-1]) + 1) if stem else None
        for bound, find in ((self.before, bisect.bisect_left), (above_prefix, bisect.bisect_left),
                            (self.through, bisect.bisect_right)):
            high = high if bound is None else min(high, find(keys, bound))
        return None if low >= high else keys[high - 1 if self.reverse else low]

    def of(self, keys: List[Any]) -> Iterator[Any]:
        """The list may change meanwhile."""
        key = self.first_in(keys)
        while key is not None:
            yield key
            key = self.beyond(key).first_in(keys)


class Pages:
    """Threads may use it without a lock: all that it remembers stays true."""

    def __init__(self, name: str, size: int, fetch: Fetch, ahead: Iterable[Stored] = ()) -> None:
        """@param ahead: those that came with the turn, with the value None for a key that is not stored"""
        self.size, self._name, self._fetch = size, name, fetch
        self._cache: Dict[Any, Optional[Stored]] = {  # None for a key that is not stored
            each["key"]: None if each["value"] is None else each for each in ahead} if ahead else {}
        self._cached_bytes = 0
        self._top: Any = None  # no higher key is stored, so appending needs no read
        self._passed: Dict[bool, Any] = {}  # by direction: the method has changed all entries up to this key

    def get(self, key: Any) -> Optional[Stored]:
        if not self.size or self._top is not None and key > self._top:
            return None
        try:
            return self._cache[key]
        except KeyError:
            found: List[Stored] = self._page(Range(start=key, through=key), 1)["entries"]
        if not found:
            self._cache[key] = None
        return found[0] if found else None

    def among(self, keys: Iterable[Any]) -> Dict[Any, bool]:
        """Whether each key is stored. Pages grow while the keys are close to each other."""
        cache = self._cache
        known = {key: cache[key] is not None for key in keys if key in cache}
        wanted, limit = sorted((key for key in keys if key not in known), reverse=True), 1
        while wanted and self.size and (self._top is None or wanted[-1] <= self._top):
            page, before = self._page(Range(start=wanted[-1]), limit), len(wanted)
            found = {each["key"] for each in page["entries"]}
            if page["next"] is None:
                self._top = max(found, default=wanted[-1])
            while wanted and (page["next"] is None or wanted[-1] <= page["next"]):
                key = wanted.pop()
                known[key] = key in found
            limit = min(LONGEST_PAGE, 2 * (before - len(wanted)))
        return {**known, **dict.fromkeys(wanted, False)}

    def scan(self, wanted: Range, limit: Optional[int], changed: Container[Any]) -> Iterator[Stored]:
        """Leaves out the changed entries at its beginning. Else taking from one end would get ever slower.

        @param limit: how many will probably be needed; @param changed: the keys that were changed before it began"""
        is_at_end = wanted == Range(reverse=wanted.reverse)
        if wanted.reverse in self._passed:
            wanted = wanted.beyond(self._passed[wanted.reverse])
        left, more = limit or 0, FIRST_PAGE
        while self.size:
            page = self._page(wanted, min(LONGEST_PAGE, left if left > 0 else more))
            for each in page["entries"]:
                is_at_end = is_at_end and each["key"] in changed
                if is_at_end:
                    self._passed[wanted.reverse] = each["key"]
                elif each["key"] != wanted.after:
                    yield each
            if page["next"] is None:
                return
            wanted = wanted.beyond(page["next"])
            left, more = left - len(page["entries"]), more if left > 0 else 4 * more

    def _page(self, wanted: Range, limit: int) -> Dict[str, Any]:
        start, after = wanted.start, wanted.after
        if wanted.reverse and after is not None:  # for a host, "after" follows the direction
            start, after = after if start is None else max(start, after), None
        page = self._fetch({"name": self._name, "from": start, "after": after, "through": wanted.through,
                            "before": wanted.before, "prefix": wanted.prefix, "reverse": wanted.reverse,
                            "limit": limit})
        if self._cached_bytes > MOST_CACHED_BYTES:
            self._cache, self._cached_bytes = {}, 0
        self._cached_bytes += _AROUND_CACHED + len(pickle.dumps(page))
        self._cache.update({each["key"]: each for each in page["entries"]})
        return page
