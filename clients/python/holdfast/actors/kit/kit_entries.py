"""What the test kit keeps of the entries of one actor, in the place of a host."""
import bisect
import copy
import itertools
from typing import Any, Dict, List

from ...errors import TooLarge
from ..entries import MOST_NAMES
from ..entries.entry_pages import Range, Stored

HEAVIEST_CHANGE = 16 << 20  # of an item for changes_to


class _Space:
    """The entries of one name."""

    def __init__(self) -> None:
        self.version = 0  # of the class that has changed them last
        self.keys: List[Any] = []  # sorted
        self.stored: Dict[Any, Stored] = {}


class KitEntries:
    def __init__(self) -> None:
        self._spaces: Dict[str, _Space] = {}  # none is empty

    def described(self) -> Dict[str, Dict[str, Any]]:
        """As a turn has them."""
        return {name: {"size": len(space.keys), "version": space.version, "text_keys": type(space.keys[0]) is str}
                for name, space in self._spaces.items()}

    def snapshot(self) -> "KitEntries":
        made = KitEntries()
        for name, space in self._spaces.items():
            own = made._spaces[name] = _Space()
            own.version, own.keys, own.stored = space.version, list(space.keys), dict(space.stored)
        return made

    def whole(self) -> Dict[str, List[Stored]]:
        return {name: [space.stored[key] for key in space.keys] for name, space in self._spaces.items()}

    def page(self, asked: Dict[str, Any]) -> Dict[str, Any]:
        space, limit = self._spaces[asked["name"]], asked["limit"]
        wanted = Range(*(asked[part] for part in ("from", "after", "through", "before", "prefix", "reverse")))
        keys = list(itertools.islice(wanted.of(space.keys), limit + 1))
        return {"entries": [space.stored[key] for key in keys[:limit]],
                "next": keys[limit - 1] if len(keys) > limit else None}

    def changed_by(self, effects: Dict[str, Any]) -> Dict[str, Any]:
        """The parts `entries` and `changed` of the message for changes_to, unless they are empty.

        @raises TooLarge: if the actor would have too many names"""
        spaces = {} if effects["deleted"] else self._spaces
        sizes = {name: len(space.keys) for name, space in spaces.items()}
        changed = {name: {"name": name, "cleared": True, "put": [], "removed": []}
                   for name in self._spaces if effects["deleted"]}
        for each in effects.get("entries", ()):
            name = each["name"]
            stored = spaces[name].stored if name in spaces and not each["cleared"] else {}
            removed = [key for key in each["removed"] if key in stored]
            sizes[name] = len(stored) - len(removed) + sum(key not in stored for key, _ in each["put"])
            if removed or each["put"] or each["cleared"]:
                changed[name] = {
                    "name": name, "cleared": name in changed or each["cleared"] or not sizes[name],
                    "put": [{"key": key, "version": effects["version"], "value": copy.deepcopy(value)}
                            for key, value in each["put"]], "removed": removed if sizes[name] else []}
        parts = {"entries": {name: size for name, size in sizes.items() if size},
                 "changed": [changed[name] for name in sorted(changed)]}
        if len(parts["entries"]) > MOST_NAMES:
            raise TooLarge("an actor has entries of at most %d names; put the name into the keys" % MOST_NAMES)
        return {name: part for name, part in parts.items() if part}

    def commit(self, effects: Dict[str, Any]) -> None:
        for each in self.changed_by(effects).get("changed", ()):
            if each["cleared"]:
                del self._spaces[each["name"]]
            if each["put"] or each["removed"]:
                space = self._spaces.setdefault(each["name"], _Space())
                space.version = effects["version"]
                for key in each["removed"]:
                    del space.stored[key], space.keys[bisect.bisect_left(space.keys, key)]
                for stored in each["put"]:
                    if stored["key"] not in space.stored:
                        bisect.insort(space.keys, stored["key"])
                    space.stored[stored["key"]] = stored
