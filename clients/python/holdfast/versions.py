"""The version of this client, and the oldest host that it works with."""
import functools
import re
from typing import Tuple

from .errors import Unavailable

OF_CLIENT = "1.0"  # the release whose protocol this client follows
OLDEST_HOST = "0.9"


@functools.lru_cache(maxsize=None)
def version() -> str:
    """That of the sources, or of the installed package."""
    import pathlib
    from importlib import metadata
    sources = pathlib.Path(__file__).resolve().parents[1] / "pyproject.toml"
    said = re.search('^name = "holdfast-client"\nversion = "(.*)"', sources.read_text(encoding="utf-8"), re.M) \
        if sources.is_file() else None
    return said.group(1) if said else metadata.version("holdfast-client")


def _numbers(text: str) -> Tuple[int, ...]:
    found = re.match(r"(?:holdfast/)?(\d{1,9})\.(\d{1,9})", text)
    return tuple(map(int, found.groups())) if found else ()


def require_recent_host(server: str) -> None:
    """@param server: what the host calls itself, such as holdfast/1.0.0. One without a number is not too old"""
    if () < _numbers(server) < _numbers(OLDEST_HOST):
        raise Unavailable("the host runs %.60s, which is too old for this client: upgrade the host to Holdfast %s or "
                          "later" % (server, OLDEST_HOST))
