"""The released name of actors.worker.links."""
from .actors.worker.links import *  # noqa: F403
