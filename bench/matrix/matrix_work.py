"""The function that Python's pools run."""
from typing import Any


def echo(value: Any) -> Any:
    return value
