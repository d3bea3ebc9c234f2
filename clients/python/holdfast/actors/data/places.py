"""Says where a value is in a class, and finds the same place in the schemas of the class's other versions."""
from typing import Any, Dict, Iterator, List, Optional, Sequence, Set, Tuple

from ...remembered_schemas import OtherSchemas as OtherSchemas
from .values import TAG

Schema = Dict[str, Any]
# The enclosing place, the kind of step, and its detail. It is a plain tuple because the reader makes many.
Place = Tuple[Any, str, Any]
SECTION = "section"  # a key of the document; the detail is a name followed by its former names
FIELD = "field"  # the detail is a shapes.Field
MEMBER = "member"  # of a union; the detail is its tag followed by its former tags
ITEM, KEY, VALUE = "item", "key", "value"  # the detail is a position or a key


def section(*steps: Any) -> Place:
    """Such as section("entries", "posts"). A step may be a tuple of a name and its former names."""
    place: Any = None
    for each in steps:
        place = place, SECTION, (each,) if isinstance(each, str) else each
    return place  # type: ignore[no-any-return]


STATE = section("state")


def path_of(place: Optional[Place], shows_keys: bool = False, shows_positions: bool = False) -> str:
    """Such as lines.*.price. Keys are a user's data, so by default they are left out."""
    parts = []
    while place is not None:
        place, step, detail = place
        if step not in (SECTION, MEMBER):
            is_shown = shows_keys or shows_positions and step == ITEM
            parts.append(detail.name if step == FIELD else str(detail) if is_shown else "*")
    return ".".join(reversed(parts))


def nodes_at(place: Optional[Place], document: Schema) -> List[Schema]:
    """What this schema allows at the place, with references resolved and one node for each member of a union."""
    if place is None:
        return [document]
    around, step, detail = place
    seen: Set[int] = set()
    return [each for node in nodes_at(around, document)
            for each in alternatives(_inside(node, step, detail), document, seen)]


def _inside(node: Schema, step: str, detail: Any) -> Any:
    if step == SECTION:
        return _named(node, detail)
    if step == FIELD:
        return _named(node.get("properties", {}), (detail.name, *detail.formerly))
    if step == MEMBER:
        return node["properties"].get("value") if set(tags_of(node)) & set(detail) else None
    if step == ITEM:
        return (node.get("prefixItems", [])[detail:] or [node.get("items")])[0]
    return node.get("propertyNames" if step == KEY else "additionalProperties")


def _named(nodes: Schema, names: Sequence[str]) -> Any:
    found = [nodes[name] for name in names if name in nodes] or [
        each for each in nodes.values() if isinstance(each, dict) and names[0] in each.get("x-formerly", ())]
    return found[0] if found else None


def alternatives(node: Any, document: Schema, seen: Set[int]) -> Iterator[Schema]:
    if not isinstance(node, dict) or id(node) in seen:
        return
    seen.add(id(node))
    if isinstance(node.get("$ref"), str):
        yield from alternatives(document.get("$defs", {}).get(node["$ref"].removeprefix("#/$defs/")), document, seen)
    elif isinstance(node.get("anyOf"), list):
        for each in node["anyOf"]:
            yield from alternatives(each, document, seen)
    else:
        yield node


def tags_of(node: Schema) -> List[str]:
    """The name of a member of a union, followed by its former names. Empty for any other node."""
    tag = node.get("properties", {}).get(TAG, {})
    return [tag["const"], *tag.get("x-formerly", ())] if "const" in tag else []


def properties_named(name: Any, nodes: List[Schema]) -> List[Schema]:
    """@param name: as it is stored, or as the pickle of a model with aliases has it"""
    return [each for node in nodes for stored, each in node.get("properties", {}).items()
            if name in (stored, each.get("x-attribute", stored))]
