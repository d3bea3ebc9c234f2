"""Writes the value of a case in the forms that the manual gives for each listener."""
from __future__ import annotations

import json
from base64 import b64decode, b64encode
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any, Callable, Iterator
from uuid import UUID

from table import BEANS, MODELS, Case, Digits, Scalar

DURATIONS = {"PT1M30S": timedelta(seconds=90), "PT1M31S": timedelta(seconds=91)}
# The scalars that have a tag on the bridge.
NATIVE: dict[str, Callable[[Any], Any]] = {
    "decimal": Decimal, "price": Decimal, "bytes": b64decode, "buffer": b64decode, "day": date.fromisoformat,
    "clock": time.fromisoformat, "duration": DURATIONS.get, "uuid": UUID,
    **dict.fromkeys(("moment", "local", "offset", "old_date"), datetime.fromisoformat)}


def dumps(value: Any) -> str:
    if isinstance(value, dict):
        return "{" + ",".join(f"{json.dumps(key)}:{dumps(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(dumps, value)) + "]"
    return str(value) if isinstance(value, Digits) else json.dumps(value)


def word(value: Any) -> str:
    return str(value) if isinstance(value, str) else dumps(value)


def spelled(scalar: Scalar, spelling: str) -> Any:
    """A spelling is a column of the table, or numbers, short or wrong."""
    if spelling == "wrong":
        return [[{"wrong": "input"}]]
    if spelling == "numbers" and isinstance(scalar.typed, Digits):
        return scalar.typed
    found = getattr(scalar, spelling, None)
    return scalar.sample if found is None else found


def fields(case: Case, item: Any, spare: Any, spelling: str) -> dict[str, Any]:
    tag = case.containers[0].tag
    written = {**({tag: "one"} if tag else {}), "item": item, **({} if spelling == "short" else {"spare": spare})}
    return dict(reversed(written.items())) if spelling == "equal" else written


def plain(case: Case, spelling: str, in_model: bool = False) -> Any:
    """Plain JSON. With the spelling `typed`, it is JSON for the shell, which has tags for bytes and for odd keys."""
    if not case.containers:
        leaf = spelled(case.scalar, spelling)
        if case.has("bytes") and in_model and spelling != "wrong":  # pydantic's own rule
            return b64decode(leaf).decode()
        return {"$bytes": leaf} if spelling == "typed" and case.has("bytes", "buffer") else leaf
    outer = case.containers[0]
    names_member = outer.name in ("classes", "discriminated") and not in_model and spelling != "numbers"
    in_model = in_model or outer.name in MODELS
    item = plain(case.content, spelling, in_model)
    if outer.form == "fields":
        written = fields(case, item, plain(Case(case.language, (), case.scalar), spelling, in_model), spelling)
        return {"__type__": case.class_name, "value": written} if names_member else written
    if outer.form == "key":
        return tagged(data(case)) if spelling == "typed" and isinstance(item, (list, dict)) else {word(item): 1}
    return {"items": [item], "pair": [item, "end"], "value": {"k": item}, "itself": item}[outer.form]


def data(case: Case, spelling: str = "sample", is_key: bool = False) -> Any:
    """What a Python program sends that lacks the actor's classes."""
    leaf = NATIVE.get(case.scalar.name, lambda same: same)(spelled(case.scalar, spelling))
    if not case.containers:
        return leaf
    outer = case.containers[0]
    item = data(case.content, spelling, is_key or case.language == "java" and outer.name in ("key", "set"))
    if outer.form == "fields":
        if is_key and outer.name not in BEANS:
            return ("one", (item, leaf)) if outer.tag else (item, leaf)
        return fields(case, item, leaf, spelling)
    if outer.form == "key":
        return [[item, 1]] if isinstance(item, dict) else {item: 1}
    if outer.name.endswith("set") and not isinstance(item, dict):
        return frozenset([item]) if is_key or outer.name == "frozenset" else {item}
    return {"items": (item,) if is_key else [item], "pair": (item, "end"), "value": {"k": item},
            "itself": item}[outer.form]


def tagged(value: Any) -> Any:
    kind = type(value)
    if kind is dict:
        if all(isinstance(key, str) for key in value):
            return {key: tagged(item) for key, item in value.items()}
        return {"$dict": [[tagged(key), tagged(item)] for key, item in value.items()]}
    if kind in (list, tuple, set, frozenset):
        items = [tagged(item) for item in value]
        return items if kind is list else {"$" + kind.__name__: items}
    if kind in (Decimal, date, time, timedelta, UUID):
        parts = "PT%dM%dS" % divmod(value.seconds, 60) if kind is timedelta else str(value)
        return {"$foreign": {"language": "python", "type": f"{kind.__module__}.{kind.__name__}",
                             "parts": parts.removesuffix(":00")}}
    if kind is datetime:
        return {"$datetime": value.isoformat()}
    if kind is bytes:
        return {"$bytes": b64encode(value).decode()}
    return {"$int": str(value)} if kind is int and abs(value) >= 2 ** 53 else value


def meaning(value: Any, scalar: Scalar) -> Any:
    """Removes from plain JSON what an answer may choose: the scalar's spelling, and the names of members of unions."""
    if isinstance(value, list):
        return [meaning(item, scalar) for item in value]
    if not isinstance(value, dict):
        return dumps(scalar.sample if value is not None and value == scalar.equal else value)
    if value.keys() == {"__type__", "value"}:
        return meaning(value["value"], scalar)
    return {str(meaning(json.loads(key) if key[0] in '[{"' else key, scalar)).strip('"'): meaning(item, scalar)
            for key, item in sorted(value.items())}


def paths(case: Case, shown: Any, path: str) -> Iterator[str]:
    """Gives the path to each scalar that is no key. The state as it is shown says which unions have a `value`."""
    while isinstance(shown, dict) and "__type__" in shown:
        shown, path = shown["value"], path + ".value"
    if not case.containers:
        yield path
        return
    form = case.containers[0].form
    if form == "fields":
        yield path + ".spare"
    if form == "itself":
        yield from paths(case.content, shown, path)
    elif form != "key":
        step = {"fields": "item", "value": "k"}.get(form, 0)
        # A number behind a list would name an element of the list, so the list gets a position of its own.
        is_any = form == "items" and not case.content.has("tuple")
        if is_any or not case.names[0] == "set":
            yield from paths(case.content, shown[step], path if is_any else f"{path}.{step}")
