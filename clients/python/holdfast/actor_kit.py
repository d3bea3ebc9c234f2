"""The released name of actors.kit."""
from .actors.kit import *  # noqa: F403
