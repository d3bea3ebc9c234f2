"""Reads a container that does not fit a frame: docs/bridge-protocol.md, "Large containers"."""
from typing import Any, Dict, List, Optional, Tuple

from .errors import HoldfastError, TooLarge
from .values import as_json

LONGEST_PAGE = 10_000
READS = {"dict": ("copy", "keys", "values", "items", "reversed"), "set": ("copy", "members"),
         "list": ("copy", "reversed", "get_slice"), "array": ("tolist", "get_slice")}


class Pages:
    """Says which calls replace one that was too large, and makes its result of their answers. It does no I/O."""

    def __init__(self, type: str, op: str, args: Tuple[Any, ...], refusal: TooLarge) -> None:
        """Raises the refusal if pages cannot help."""
        if op not in READS.get(type, ()):
            raise refusal
        self._type, self._op = type, op
        self._keys_only = type == "dict" and op in ("keys", "reversed")
        # None as soon as the length has made offsets of it
        self._slice = slice(*(*args, None, None, None)[:3]) if op == "get_slice" else None
        self._step = -1 if op == "reversed" else 1
        self._first = 0
        self._offset: Optional[int] = None
        self._most = LONGEST_PAGE
        self._pages: List[List[Any]] = []
        self._changes: List[int] = []  # how many a sequence has had, before its pages and after them

    def next_call(self) -> Optional[Tuple[Any, ...]]:
        """The operation and its arguments; None when all is read."""
        if self._offset is not None:
            self._most = min(self._most, self._offset - self._first)
        if self._counts_changes():
            return ("describe",)
        if self._slice is not None:
            return ("length",)
        if self._most <= 0:
            return None
        return ("range_before", self._offset, self._most) + ((True,) if self._keys_only else ())

    def _counts_changes(self) -> bool:
        """Any change may move items from one page to another."""
        return self._type in ("list", "array") and len(self._changes) < (2 if self._most <= 0 else 1)

    def answered(self, answer: Any) -> None:
        """Takes the answer of that call."""
        if self._counts_changes():
            self._changes.append(answer["facts"])
            if self._changes[0] != self._changes[-1]:
                raise RuntimeError("the %s changed while it was read in pages; read it again, or let its readers and "
                                   "writers hold a lock" % self._type)
        elif self._slice is not None:
            wanted = range(answer)[self._slice]
            self._first, last = sorted((wanted[0], wanted[-1])) if wanted else (0, -1)
            self._offset, self._step, self._slice = last + 1, wanted.step, None
        else:
            start, page = answer
            self._pages.append(page[max(0, self._first - start):])  # it begins earlier if the list has shrunk
            self._offset, self._most = start, min(LONGEST_PAGE, self._most + self._most // 8 + 1)

    def failed(self, error: HoldfastError) -> None:
        """Returns if a shorter page may work."""
        if not isinstance(error, TooLarge) or self._most <= 1:
            raise error from None
        self._most = max(1, self._most // 4)

    def whole(self) -> Any:
        """The result of the operation."""
        items = [item for page in reversed(self._pages) for item in page]
        if self._type in ("dict", "set"):
            are_pairs = self._type == "dict" and not self._keys_only
            by_key: Dict[Any, Any] = {}
            for item in items:
                by_key.setdefault(_comparable(item[0] if are_pairs else item), item)
            items = list(by_key.values())
            if self._op == "copy":
                return dict(items) if are_pairs else set(items)
        return [value for _, value in items] if self._op == "values" else items[::self._step]


def _comparable(key: Any) -> Any:
    """The host compares instances by their contents, also if their class does not."""
    hashing: Any = type(key).__hash__
    return (Pages, as_json((key,))) if hashing is None or hashing is object.__hash__ else key
