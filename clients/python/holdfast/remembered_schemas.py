"""Gets a client the schemas of a type's other versions, but only if it meets a value that needs them."""
import functools
from typing import Any, Callable, Dict, NoReturn, Sequence, TypeVar

from .errors import HoldfastError

T = TypeVar("T")
OtherSchemas = Callable[[], Sequence[Dict[str, Any]]]


class _Needed(BaseException):
    """Interrupts a reader, which would take an Exception for a value that does not fit."""


def _interrupt() -> NoReturn:
    raise _Needed


def schemas_from(host: Any, kind: Any) -> OtherSchemas:
    """Empty if the host does not answer, or the user may not see them. The reader then declines what needs them."""
    @functools.lru_cache(maxsize=None)
    def fetch() -> Any:
        try:
            return host.actor_schemas(kind._type)["remembered"]
        except HoldfastError:
            return ()
    return fetch


async def with_schemas(host: Any, kind: Any, read: Callable[[OtherSchemas], T]) -> T:
    """The same for asyncio. A reader cannot await, so it begins again once the schemas are there."""
    try:
        return read(_interrupt)
    except _Needed:
        pass
    try:
        schemas = (await host.actor_schemas(kind._type))["remembered"]
    except HoldfastError:
        schemas = ()
    return read(lambda: schemas)
