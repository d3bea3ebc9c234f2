"""The released names of what is now in actors.values and actors.turns."""
from typing import Any, Dict

from .actors.turns import state_of as state_of
from .actors.values import DEEPEST as DEEPEST, attributes as attributes, fill, from_state


def restore(target: Any, state: Dict[str, Any]) -> None:
    fill(target, state, from_state)
