"""What the client says in the log of its program: the logger is called "holdfast"."""
from typing import Any


def tell(message: str, *parts: Any) -> None:
    """Writes a warning."""
    import logging  # not every program needs it
    logging.getLogger("holdfast").warning(message, *parts)
