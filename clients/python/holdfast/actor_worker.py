"""The released name of actors.worker, and worker.py of any version imports it."""
from .actors.worker import *  # noqa: F403
