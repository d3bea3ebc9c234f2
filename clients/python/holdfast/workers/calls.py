"""Takes calls from the host, and hands in their answers."""
# mypy: ignore-errors
import collections
import pickle
import traceback
from multiprocessing import managers

from .pickles import Absent, Lacks, dumps


class Gone(Exception):
    """The host does not know this worker any more."""


def opened(task, loads=pickle.loads):
    """The arguments of a call: (args, named), and of a function that was sent along also the function."""
    if "problem" in task:
        raise ValueError(task["problem"])
    try:
        return loads(task["pickle"])
    except EOFError as error:
        raise pickle.UnpicklingError("the arguments cannot be unpickled: %s" % error) from error


def raised(error, sent=None):
    """An exception as the host takes it; a Python client raises it again, or what is sent in its place."""
    stack = "".join(traceback.format_exception(type(error), error, error.__traceback__))
    described = {"type": type(error).__name__, "message": str(error), "stack": stack}
    # a SystemExit should not end the client, which cannot import Lacks
    if isinstance(error, Exception) and not isinstance(error, Lacks):
        try:
            instance = dumps(error if sent is None else sent)
            if not isinstance(error, Absent):
                pickle.loads(instance)  # some exceptions can be pickled and not be opened again
            described["pickle"] = instance
        except Exception:
            pass  # the client gets a RemoteError with the stack
    return described


def refused(stack):
    """What the server itself says about a call that did not reach its method."""
    lines = stack.strip().splitlines()
    return {"type": "RemoteError", "message": lines[-1] if lines else "", "stack": stack}


class Taker:
    """Takes calls for a worker, and hands in each answer with the request for the next call.

    With the name of a thread it takes the calls of the objects of that thread."""

    def __init__(self, link, worker, thread=None):
        self.link, self.worker, self.thread = link, worker, thread
        self.done = collections.deque()  # which another thread may hand in

    def take(self, wait, most=1):
        done = []
        while self.done:
            done.append(self.done.popleft())
        try:
            return self.link.take(self.worker, done, most, wait, self.thread)
        except (managers.RemoteError, ValueError, TypeError) as error:
            is_remote = isinstance(error, managers.RemoteError)
            said = str(error.args[0] if is_remote else error)  # a RemoteError would add lines of dashes
            if is_remote and said.startswith("holdfast.ObjectGone:"):
                raise Gone() from error
            elif not done:
                raise
            problem = refused("the call has run, but the host refused its answer: %s" % said)
            return self.link.take(self.worker, [each if "unstarted" in each or "lacks" in each
                                                else dict(id=each["id"], error=problem)
                                                for each in done], most, wait, self.thread)

    def answer(self, task, **outcome):
        self.done.append(dict(outcome, id=task["id"]))
