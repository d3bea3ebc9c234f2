"""The released name of actors.turns."""
from .actors.turns import *  # noqa: F403
