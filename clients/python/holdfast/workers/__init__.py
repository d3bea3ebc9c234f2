"""The parts of worker.py. They need Python 3.8 or later, and import only backoff.py of this package, because
worker.py carries them for a Python that lacks the client or has another version of it. After a change, run
generate.py."""
# ruff: noqa: F403
import sys

from .base import *
from .calls import *
from .dev import *
from .forks import *
from .functions import *
from .keys import *
from .lending import *
from .links import *
from .objects import *
from .offers import *
from .option_files import *
from .pickles import *
from .pools import *
from .proxies import *
from .readiness import *
from .supervisor import *
from .tasks import *

# Functions of this package travel by name, and each worker may have loaded it under another one.
sys.modules.setdefault("holdfast_worker", sys.modules[__name__])
