"""Shared lists, dicts, queues, locks and your own classes, for many processes on many machines.

    import holdfast

    with holdfast.Manager("host:7870", authkey=key) as m:
        jobs = m.named("jobs").Queue(maxsize=10)
        jobs.put({"id": 1})
"""
from typing import TYPE_CHECKING, Any

from .actor_names import actor_name as actor_name
from .actor_proxies import returned as returned
from .calls import Answer, Fact, State, Successor, batch, guarded, idempotent, watch, within
from .dict_changes import DictChange as DictChange, DictListening as DictListening
from .errors import (BadArguments, Broken, Cancelled, Denied, Empty, Failed, Full, Gap, HoldfastError, NoSuchObject,
                     NoSuchOperation, NotOwner, ObjectGone, Outage, RemoteTraceback, ShutDown, StaleToken, Timeout,
                     TooLarge, Unavailable, Unknown, WrongType)
from .holds import Held
from .listeners import ListenerNotice as ListenerNotice
from .manager import Manager
from .proxy import Proxy, pinned
from .proxies import operations_of
from .removed_switches import refuse_removed_switches as _refuse_removed_switches
from .searches import AsyncSearch as AsyncSearch, Page as Page, Search as Search, Totals as Totals, search as search
from .state_calls import ActorState as ActorState
from .unreadable import Unreadable
from .versions import version as _version

if TYPE_CHECKING:
    from .actors import Actor as Actor, Message as Message, log_filter as log_filter, reads as reads
    from .actors import DoNotRetry as DoNotRetry, TaskAttempt as TaskAttempt, internal as internal, task as task
    from .actors.tasks import RetryAfter as RetryAfter, TaskContext as TaskContext, Throttled as Throttled
    from .actors import Formerly as Formerly, register_conversion as register_conversion
    from .actors.entries import Entries as Entries
    from .actors.kit import ActorKit as ActorKit

__all__ = [
    "Answer", "BadArguments", "Broken", "Cancelled", "Denied", "Empty", "Fact", "Failed", "Full", "Gap", "Held",
    "HoldfastError", "Manager", "NoSuchObject", "NoSuchOperation", "NotOwner", "ObjectGone", "Outage", "Proxy",
    "RemoteTraceback", "ShutDown", "StaleToken", "State", "Successor", "Timeout", "TooLarge", "Unavailable", "Unknown",
    "Unreadable", "WrongType", "batch", "guarded", "idempotent", "operations_of", "pinned", "watch", "within"]

_refuse_removed_switches()


def __getattr__(name: str) -> Any:
    if name == "__version__":
        return _version()
    if name == "aio":  # not every program needs asyncio, which takes longer to import than all of this
        import importlib
        return importlib.import_module("holdfast.aio")
    if name in ("RetryAfter", "TaskContext", "Throttled"):  # likewise
        import importlib
        return getattr(importlib.import_module("holdfast.actors.tasks"), name)
    if name in ("Actor", "ActorKit", "DoNotRetry", "Entries", "Formerly", "Message", "TaskAttempt", "internal",
                "log_filter", "reads", "register_conversion", "task"):  # likewise
        import importlib
        return getattr(importlib.import_module("holdfast.actors" + (".kit" if name == "ActorKit" else "")), name)
    raise AttributeError("module 'holdfast' has no attribute '%s'" % name)
