"""Reads the instances in a result for a user of the host, who gets a description in place of each pickle.

Any user can write such a description. So it only becomes a stand-in, and the annotation decides what is made of it."""
import datetime
from typing import Any

from .pickles import stand_in


def is_described(data: Any) -> bool:
    return type(data) is dict and data.keys() == {"language", "type", "parts"} and data["language"] == "python"


def with_stand_ins(data: Any) -> Any:
    """The same object if it describes no instance. Raises some Exception if a description has another form."""
    if is_described(data):
        return _instance(data["type"], *data["parts"][2:])
    if type(data) not in (dict, list, tuple):
        return data
    before = data.values() if type(data) is dict else data
    parts = list(map(with_stand_ins, before))
    if all(new is old for new, old in zip(parts, before)):
        return data
    return dict(zip(data, parts)) if type(data) is dict else type(data)(parts)


def _instance(origin: str, arguments: Any, *steps: Any) -> Any:
    module, _, name = origin.rpartition(".")
    arguments = with_stand_ins(arguments)
    if origin == "pydantic_core._pydantic_core.TzInfo":
        return datetime.timezone(datetime.timedelta(seconds=arguments[0]))
    if origin in ("datetime.datetime", "datetime.time"):
        return getattr(datetime, name)(*arguments)
    made = stand_in(module, name)(*arguments)
    made.state = with_stand_ins(dict(steps).get("build"))
    return made
