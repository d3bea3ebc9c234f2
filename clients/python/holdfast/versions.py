"""The version of this client, and the only reader of the sentences in a host's errors.

An older host neither sends nor forwards the fields `about` and `late`."""
import functools
import os
import re
from typing import Tuple

from .errors import BadArguments, HoldfastError, ObjectGone

_UNKNOWN = re.compile(" has no (parameter|option|operation) |^no type is called ")
_CAME_LATE = re.compile("^this reference means an earlier object "
                        "|' is gone; ask for the name|' was lost with its node, ")


def keeps_proxies_of_0_7() -> bool:
    """Whether a proxy for asyncio equals only itself, and a worker's own exception arrives as a plain Failed."""
    return os.environ.get("HOLDFAST_PROXIES") == "0.7"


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
    found = re.match(r"(?:holdfast/)?(\d{1,9})\.(\d{1,9})\.(\d{1,9})", text)
    return tuple(map(int, found.groups())) if found else ()


def came_late(error: HoldfastError) -> bool:
    """Whether the object had ended before the call came, so that it cannot have run this time."""
    return isinstance(error, ObjectGone) and (error._late if error._about else bool(_CAME_LATE.search(str(error))))


def has_expired(error: BaseException) -> bool:
    """Whether the object has ended because its time to live was over."""
    return isinstance(error, ObjectGone) and "' has expired" in str(error)


def is_about(error: HoldfastError, name: str) -> bool:
    """Whether this is the object that is missing or gone."""
    return error._about == name if error._about else "'%s'" % name in str(error)


def lacks_type(error: HoldfastError) -> bool:
    """Whether the host does not know the type of the object that it was to create."""
    return isinstance(error, BadArguments) and (bool(error._about) or "no type is called " in str(error))


def explained_failure(message: str) -> str:
    """Only a host that cannot return children ends an error with these words."""
    if not message.endswith("or add getters. The operation has run"):
        return message
    return message + ". To return an object by reference, upgrade the host to version 0.8 or later"


def explained(message: str, server: str) -> str:
    """The message of a refusal. If the host does not know a name, and is older than this client, it says so.

    @param server: what the host calls itself, such as holdfast/0.1.0"""
    theirs = _numbers(server)
    if not theirs or not _UNKNOWN.search(message):
        return message
    try:
        ours = version()
    except ImportError:  # the package was copied, and not installed
        return message
    if theirs[:2] >= _numbers(ours)[:2]:
        return message
    return ("%s. If the name is right, the host is too old: it has version %s, and this client %s. Upgrade the host"
            % (message, ".".join(map(str, theirs)), ours))
