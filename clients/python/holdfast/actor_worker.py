"""The name by which worker.py imports actors.worker."""
from .actors.worker import *  # noqa: F403
