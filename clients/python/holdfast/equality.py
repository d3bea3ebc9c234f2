"""What tells two proxies of one object apart."""
import re

from .protocol import IDEMPOTENCY_KEY

_KEY = re.compile(IDEMPOTENCY_KEY + r'"(?:\\.|[^"\\])*"')


def key_in(tail: str) -> str:
    """The idempotency key among the fields that a proxy adds to its calls; empty for none."""
    found = _KEY.search(tail) if tail else None
    return found[0] if found else ""
