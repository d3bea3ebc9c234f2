"""What tells two proxies of one object apart."""
import re
from typing import FrozenSet

from .protocol import IDEMPOTENCY_KEY

_TEXT = r'"(?:\\.|[^"\\])*"'
_OF_EFFECT = re.compile(IDEMPOTENCY_KEY + _TEXT + r'|,"guard":\{"lock":' + _TEXT + r',"token":\d+\}')


def effect_of(tail: str) -> FrozenSet[str]:
    """The idempotency key and the guards among the fields that a proxy adds to its calls."""
    return frozenset(_OF_EFFECT.findall(tail) if tail else ())
