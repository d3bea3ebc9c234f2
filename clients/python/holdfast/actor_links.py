"""The released name of actors.links."""
from .actors.links import *  # noqa: F403
